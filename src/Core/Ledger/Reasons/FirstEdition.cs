using System.Collections.Frozen;

namespace Tomada.Ledger;

/// <summary>
/// Edition 1 wrote its refusals as English text into the blocks. These texts are therefore bytes
/// that stored chains hash: <b>none may ever change, not by a comma</b>. What people read today
/// stands in <see cref="ReasonSentences"/>; reasons that came later have no text here.
/// </summary>
internal static class FirstEdition
{
    private static readonly (ReasonCode, OutcomeCode, string)[] s_membership =
    [
        (ReasonCode.NotVotedOn, OutcomeCode.OutOfRules, "{field}: {kind} is not voted on"),
        (ReasonCode.KeyWaits, OutcomeCode.WrongState,
            "key: another key of this company waits for its turn"),
        (ReasonCode.LeavesAlready, OutcomeCode.AlreadyExists,
            "it waits already for those who stay"),
        (ReasonCode.NoQuorumYet, OutcomeCode.WrongState, "proposal: no quorum stands behind it"),
        (ReasonCode.NoMemberAfter, OutcomeCode.NotAllowed,
            "proposal: {company} is no member after it"),
        (ReasonCode.TipNotBefore, OutcomeCode.OutOfRules, "tip: it is not before this block"),
        (ReasonCode.TipOfOther, OutcomeCode.OutOfRules, "tip: block {height} is {tip}"),
        (ReasonCode.TipTooOld, OutcomeCode.OutOfRules,
            "tip: {ageMs} ms old; {mostMs} ms are allowed"),
        (ReasonCode.NotMember, OutcomeCode.OutOfRules, "company: {company} is not a member"),
        (ReasonCode.MembersOutOfRange, OutcomeCode.OutOfRules,
            "{count} members are not between 1 and {most}"),
        (ReasonCode.MemberAlready, OutcomeCode.OutOfRules, "member: {company} is a member already"),
        (ReasonCode.MemberWithOtherKey, OutcomeCode.OutOfRules,
            "member: {company} was a member with another identity key"),
        (ReasonCode.MemberKeyTaken, OutcomeCode.OutOfRules,
            "member: {company} has the same identity or TLS key"),
        (ReasonCode.VotingKeyUsed, OutcomeCode.OutOfRules,
            "member: its voting key was used before"),
        (ReasonCode.KeyTaken, OutcomeCode.OutOfRules,
            "key: it is or was somebody's on this ledger"),
        (ReasonCode.NoProposal, OutcomeCode.NotFound, "proposal: none of this id is open"),
        (ReasonCode.MemberNotSigned, OutcomeCode.OutOfRules,
            "member: not signed by its own identity key"),
        (ReasonCode.ProposalsExceeded, OutcomeCode.LimitExceeded,
            "{own} proposals of {company} and {open} in all are open"),
        (ReasonCode.KeyNotProven, OutcomeCode.OutOfRules, "key: the new key did not sign for it"),
        (ReasonCode.RulesVersion, OutcomeCode.OutOfRules,
            "version: {asked} does not follow {version}"),
        (ReasonCode.ClockOnlySimulated, OutcomeCode.OutOfRules,
            "clockFactor: only 1 in a network that is not simulated"),
    ];

    private static readonly (ReasonCode, OutcomeCode, string)[] s_evidence =
    [
        (ReasonCode.VotesInHarmony, OutcomeCode.OutOfRules,
            "evidence: the votes do not contradict each other"),
        (ReasonCode.GuiltKnown, OutcomeCode.AlreadyExists,
            "evidence: {guilt} is on the ledger already"),
        (ReasonCode.GuiltsExceeded, OutcomeCode.LimitExceeded,
            "evidence: so many proofs against {company} are on the ledger already"),
        (ReasonCode.NoVotingKeyThen, OutcomeCode.NotFound,
            "evidence: {company} had no voting key at that height"),
        (ReasonCode.NeverItsKey, OutcomeCode.NotFound, "identityKey: {company} never had this key"),
        (ReasonCode.VotesOfOtherNetwork, OutcomeCode.OutOfRules,
            "evidence: network: the votes are of another network"),
        (ReasonCode.HeadsOfOtherNetwork, OutcomeCode.OutOfRules,
            "evidence: network: the heads are of another network"),
        (ReasonCode.HeadsInHarmony, OutcomeCode.OutOfRules,
            "evidence: heads: they do not contradict each other"),
        (ReasonCode.FirstNotSigned, OutcomeCode.OutOfRules,
            "evidence: first: not signed by this key"),
        (ReasonCode.SecondNotSigned, OutcomeCode.OutOfRules,
            "evidence: second: not signed by this key"),
    ];

    private static readonly (ReasonCode, OutcomeCode, string)[] s_stations =
    [
        (ReasonCode.NotOwn, OutcomeCode.NotAllowed, "{field}: {id} is not the sender's"),
        (ReasonCode.NotPublished, OutcomeCode.NotFound, "{field}: {id} is not on the ledger"),
        (ReasonCode.ZoneOfBookedSite, OutcomeCode.WrongState,
            "timeZone: it stays {zone} while an EVSE there has bookings"),
        (ReasonCode.ZonesOfOtherVersion, OutcomeCode.OutOfRules, "timeZones: allowed is {version}"),
        (ReasonCode.NeedsCurrent, OutcomeCode.OutOfRules,
            "restrictions: a station's readings state no current"),
        (ReasonCode.OfferOutOfRange, OutcomeCode.OutOfRules,
            "validUntil: {until} is not within the 30 days after {now}"),
        (ReasonCode.ConnectorsUnordered, OutcomeCode.OutOfRules,
            "connectors: number {number} does not ascend"),
        (ReasonCode.EvseCannotMove, OutcomeCode.AlreadyExists,
            "location: {evse} stands at {location} and cannot move"),
    ];

    private static readonly (ReasonCode, OutcomeCode, string)[] s_proposals =
    [
        (ReasonCode.DecisionTooLong, OutcomeCode.OutOfRules,
            "decideWithinMs: {asked} is more than {most}"),
        (ReasonCode.ReplacedUnknown, OutcomeCode.NotFound, "replaces: it is not on the ledger"),
        (ReasonCode.ReplacedOfOther, OutcomeCode.NotAllowed,
            "replaces: its home company is {home}"),
        (ReasonCode.ReplacedNotConfirmed, OutcomeCode.WrongState, "replaces: the trip is {state}"),
        (ReasonCode.WindowOffGrid, OutcomeCode.OutOfRules,
            "leg {leg}: window {window} is not on the grid of {minutes} min"),
        (ReasonCode.WindowBegan, OutcomeCode.OutOfRules,
            "leg {leg}: window {window} does not begin after {now}"),
        (ReasonCode.WindowTooFar, OutcomeCode.OutOfRules,
            "leg {leg}: window {window} ends more than {days} days ahead"),
        (ReasonCode.LegsOverlap, OutcomeCode.OutOfRules,
            "leg {leg}: window {window} begins before leg {before} ends"),
        (ReasonCode.EvseUnknown, OutcomeCode.NotFound,
            "leg {leg}: evse {evse} is not on the ledger"),
        (ReasonCode.OwnerLeft, OutcomeCode.NotAvailable, "leg {leg}: {owner} is a member no more"),
        (ReasonCode.EvseNotOffered, OutcomeCode.NotAvailable,
            "leg {leg}: evse {evse} is not offered (last said until {until})"),
        (ReasonCode.TariffChanged, OutcomeCode.TariffChanged,
            "leg {leg}: the tariff of {evse} is now {tariff}"),
        (ReasonCode.PriceCapWrong, OutcomeCode.OutOfRules,
            "leg {leg}: price cap {cap} is not zero or more in {currency}"),
        (ReasonCode.WindowTaken, OutcomeCode.WindowTaken,
            "leg {leg}: {evse} is taken within {window}"),
        (ReasonCode.CreditExceeded, OutcomeCode.LimitExceeded,
            "{company} has {owed} outstanding; {asked} more exceed its limit of {limit}"),
    ];

    private static readonly (ReasonCode, OutcomeCode, string)[] s_legs =
    [
        (ReasonCode.LegUnknown, OutcomeCode.NotFound, "leg: it is not on the ledger"),
        (ReasonCode.LegOfOther, OutcomeCode.NotAllowed, "leg {leg}: its owner is {owner}"),
        (ReasonCode.LegDecided, OutcomeCode.WrongState,
            "leg {leg}: trip is {trip}, leg is {state}"),
        (ReasonCode.AnsweredTooLate, OutcomeCode.WrongState, "leg {leg}: the trip expired at {at}"),
        (ReasonCode.TripUnknown, OutcomeCode.NotFound,
            "trip: it is not on the ledger, or has no such leg"),
        (ReasonCode.TripOfOther, OutcomeCode.NotAllowed, "trip: its home company is {home}"),
        (ReasonCode.CanceledAsWhole, OutcomeCode.WrongState,
            "leg: the trip is not confirmed yet; it is canceled as a whole"),
        (ReasonCode.CanceledTooLate, OutcomeCode.WrongState, "trip: it expired at {at}"),
        (ReasonCode.LegNotCancelable, OutcomeCode.WrongState,
            "leg {leg} is {state}; a leg is canceled while it is confirmed and its "
            + "lead has not begun"),
        (ReasonCode.TripNotCancelable, OutcomeCode.WrongState,
            "the trip is {state}; a leg is canceled while it is confirmed and its "
            + "lead has not begun"),
        (ReasonCode.BrokenElsewhere, OutcomeCode.OutOfRules, "evse: leg {leg} is booked at {evse}"),
        (ReasonCode.BrokenAfterGrace, OutcomeCode.WrongState,
            "leg {leg}: its window's grace is over"),
        (ReasonCode.BrokenWhileHeld, OutcomeCode.WrongState,
            "leg {leg}: it is not confirmed; its owner refuses it by AnswerLeg"),
        (ReasonCode.BrokenWhileAccepted, OutcomeCode.WrongState,
            "leg {leg}: it is not confirmed; the trip still waits for other owners"),
        (ReasonCode.BrokenWhileCharging, OutcomeCode.WrongState,
            "leg {leg}: its session runs, and ends by EndSession with reason FAULT"),
        (ReasonCode.BrokenAfterEnd, OutcomeCode.WrongState, "leg {leg}: it has ended, {state}"),
        (ReasonCode.BrokenBeforeTrip, OutcomeCode.OutOfRules,
            "at: {at} is before the trip was proposed, {proposed}"),
        (ReasonCode.SignedUnreachable, OutcomeCode.OutOfRules,
            "stationSignature: a station that signs is reachable"),
    ];

    private static readonly (ReasonCode, OutcomeCode, string)[] s_charging =
    [
        (ReasonCode.TimeAhead, OutcomeCode.OutOfRules, "at: {at} lies ahead of {now}"),
        (ReasonCode.NotByStation, OutcomeCode.WrongStationSignature,
            "stationSignature: it is not by the station key of {evse}"),
        (ReasonCode.SessionWithoutLeg, OutcomeCode.NotFound,
            "session: its leg is not on the ledger"),
        (ReasonCode.SessionAtOther, OutcomeCode.NotAllowed, "session: the leg's owner is {owner}"),
        (ReasonCode.SessionElsewhere, OutcomeCode.OutOfRules, "evse: the leg is booked at {evse}"),
        (ReasonCode.SessionOfLegNotConfirmed, OutcomeCode.WrongState,
            "session: the leg is {state}"),
        (ReasonCode.SessionAfterGrace, OutcomeCode.WrongState,
            "session: the window's grace is over"),
        (ReasonCode.AttemptWrong, OutcomeCode.OutOfRules,
            "session: attempt is {asked}, not {next}"),
        (ReasonCode.SecretWrong, OutcomeCode.WrongSecret,
            "secret: it does not match the leg's secretHash"),
        (ReasonCode.StartOutsideWindow, OutcomeCode.OutOfRules, "at: {at} is outside {window}"),
        (ReasonCode.PlugInUse, OutcomeCode.WrongState,
            "evse: the session of leg {leg} of trip {trip} has not ended there"),
        (ReasonCode.PlugWasInUse, OutcomeCode.NotMonotonic, "at: the session before ended at {at}"),
        (ReasonCode.SessionOfOther, OutcomeCode.NotAllowed, "session: its owner is {owner}"),
        (ReasonCode.SessionEnded, OutcomeCode.WrongState, "session: it has ended"),
        (ReasonCode.SequenceGap, OutcomeCode.NotMonotonic,
            "sequence: {asked} does not follow {last}"),
        (ReasonCode.MeterFell, OutcomeCode.NotMonotonic,
            "meterWh: {meterWh} is less than the last {last}"),
        (ReasonCode.TooMuchEnergy, OutcomeCode.OutOfRules,
            "meterWh: {energyWh} Wh in one session exceed {most}"),
        (ReasonCode.SessionUnknown, OutcomeCode.NotFound, "session: it is not on the ledger"),
        (ReasonCode.NotLater, OutcomeCode.NotMonotonic, "at: {at} does not come after {last}"),
    ];

    private static readonly (ReasonCode, OutcomeCode, string)[] s_clearing =
    [
        (ReasonCode.NoCdr, OutcomeCode.NotFound, "session: it has no CDR on the ledger"),
        (ReasonCode.CdrOfOther, OutcomeCode.NotAllowed, "session: its home company is {home}"),
        (ReasonCode.CdrInOtherState, OutcomeCode.WrongState,
            "session: its CDR is {state}, not {needed}"),
        (ReasonCode.OnlyMembersClose, OutcomeCode.NotAllowed, "only a member closes a period"),
        (ReasonCode.PeriodNotOpen, OutcomeCode.WrongState, "period: it is {state}"),
        (ReasonCode.LastPeriod, OutcomeCode.OutOfRules, "period: no other one can follow it"),
        (ReasonCode.PeriodTooSoon, OutcomeCode.LimitExceeded,
            "period: {period} may be closed from {from} on; many were closed before it"),
        (ReasonCode.OtherReference, OutcomeCode.OutOfRules,
            "referenceHash: the debtor reported {reference}…"),
        (ReasonCode.PeriodUnknown, OutcomeCode.NotFound, "period: {period} is not on the ledger"),
        (ReasonCode.PaymentUnknown, OutcomeCode.NotFound,
            "number: period {period} has {count} payments"),
        (ReasonCode.PaymentOfOther, OutcomeCode.NotAllowed, "number: that word is {company}'s"),
        (ReasonCode.PaymentInOtherState, OutcomeCode.WrongState,
            "number: the payment is {state}, not {needed}"),
    ];

    public static FrozenDictionary<ReasonCode, ReasonForm> Forms { get; } =
        new[] { s_membership, s_evidence, s_stations, s_proposals, s_legs, s_charging, s_clearing }
            .SelectMany(group => group)
            .ToFrozenDictionary(
                ((ReasonCode Code, OutcomeCode, string) each) => each.Code,
                each => new ReasonForm(each.Item2, each.Item3));
}
