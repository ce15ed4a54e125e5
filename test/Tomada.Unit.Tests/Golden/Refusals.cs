using System.Text.RegularExpressions;
using Tomada.Ledger;

namespace Tomada.Golden.Tests;

/// <summary>A way to be refused, as the texts of stored chains have it.</summary>
/// <param name="Code">The rule's answer.</param>
/// <param name="Text">Its text with a {name} in the place of each value.</param>
/// <param name="WhyNever">Why no chain can hold it; null for all that golden data must
/// have.</param>
internal sealed partial record Refusal(OutcomeCode Code, string Text, string? WhyNever = null)
{
    private readonly Regex _form = new(
        $"^{Value().Replace(Regex.Escape(Text), ".+?")}$", RegexOptions.CultureInvariant);

    public bool IsOf(Outcome outcome) => outcome.Code == Code && _form.IsMatch(outcome.Detail!);

    [GeneratedRegex(@"\\\{\w+}")]
    private static partial Regex Value();
}

/// <summary>Every text with which the first release refuses a transaction.</summary>
internal static class Refusals
{
    public static IEnumerable<Refusal> All =>
        [.. s_membership, .. s_evidence, .. s_stations, .. s_trips, .. s_legs, .. s_charging,
            .. s_clearing];

    private static readonly Refusal[] s_membership =
    [
        new(OutcomeCode.OutOfRules, "change: {kind} is not voted on"),
        new(OutcomeCode.OutOfRules, "proposal: {kind} is not voted on"),
        new(OutcomeCode.WrongState, "key: another key of this company waits for its turn"),
        new(OutcomeCode.AlreadyExists, "it waits already for those who stay"),
        new(OutcomeCode.NotFound, "proposal: none of this id is open"),
        new(OutcomeCode.WrongState, "proposal: no quorum stands behind it"),
        new(OutcomeCode.NotAllowed, "proposal: {company} is no member after it"),
        new(OutcomeCode.OutOfRules, "tip: it is not before this block"),
        new(OutcomeCode.OutOfRules, "tip: block {height} is {digest}"),
        new(OutcomeCode.OutOfRules, "tip: {age} ms old; {most} ms are allowed"),
        new(OutcomeCode.OutOfRules, "company: {company} is not a member"),
        new(OutcomeCode.OutOfRules, "{after} members are not between 1 and 100"),
        new(OutcomeCode.OutOfRules, "member: {company} is a member already"),
        new(OutcomeCode.OutOfRules, "member: {company} was a member with another identity key"),
        new(OutcomeCode.OutOfRules, "member: {company} has the same identity or TLS key"),
        new(OutcomeCode.OutOfRules, "member: its voting key was used before"),
        new(OutcomeCode.OutOfRules, "member: not signed by its own identity key"),
        new(OutcomeCode.OutOfRules, "key: it is or was somebody's on this ledger"),
        new(OutcomeCode.OutOfRules, "key: the new key did not sign for it"),
        new(OutcomeCode.LimitExceeded, "{own} proposals of {company} and {all} in all are open"),
        new(OutcomeCode.OutOfRules, "version: {asked} does not follow {version}"),
        new(OutcomeCode.OutOfRules, "clockFactor: only 1 in a network that is not simulated"),
    ];

    private static readonly Refusal[] s_evidence =
    [
        new(OutcomeCode.OutOfRules, "evidence: the votes do not contradict each other"),
        new(OutcomeCode.AlreadyExists, "evidence: {guilt} is on the ledger already"),
        new(
            OutcomeCode.LimitExceeded,
            "evidence: so many proofs against {company} are on the ledger already"),
        new(OutcomeCode.NotFound, "evidence: {company} had no voting key at that height"),
        new(OutcomeCode.NotFound, "identityKey: {company} never had this key"),
        new(OutcomeCode.OutOfRules, "evidence: network: the votes are of another network"),
        new(OutcomeCode.OutOfRules, "evidence: network: the heads are of another network"),
        new(
            OutcomeCode.OutOfRules,
            "evidence: votes: they do not contradict each other",
            "the rules look for the contradiction first, and say so in other words"),
        new(OutcomeCode.OutOfRules, "evidence: heads: they do not contradict each other"),
        new(OutcomeCode.OutOfRules, "evidence: first: not signed by this key"),
        new(OutcomeCode.OutOfRules, "evidence: second: not signed by this key"),
    ];

    private static readonly Refusal[] s_stations =
    [
        new(OutcomeCode.NotAllowed, "location: {id} is not the sender's"),
        new(OutcomeCode.NotAllowed, "tariff: {id} is not the sender's"),
        new(OutcomeCode.NotAllowed, "evse: {id} is not the sender's"),
        new(OutcomeCode.NotFound, "location: {id} is not on the ledger"),
        new(OutcomeCode.NotFound, "tariff: {id} is not on the ledger"),
        new(OutcomeCode.NotFound, "evse: {id} is not on the ledger"),
        new(OutcomeCode.WrongState, "timeZone: it stays {zone} while an EVSE there has bookings"),
        new(OutcomeCode.OutOfRules, "timeZones: allowed is {version}"),
        new(OutcomeCode.OutOfRules, "restrictions: a station's readings state no current"),
        new(OutcomeCode.OutOfRules, "validUntil: {until} is not within the 30 days after {now}"),
        new(OutcomeCode.OutOfRules, "connectors: number {number} does not ascend"),
        new(OutcomeCode.AlreadyExists, "location: {evse} stands at {location} and cannot move"),
    ];

    private static readonly Refusal[] s_trips =
    [
        new(OutcomeCode.OutOfRules, "decideWithinMs: {asked} is more than {most}"),
        new(OutcomeCode.NotFound, "replaces: it is not on the ledger"),
        new(OutcomeCode.NotAllowed, "replaces: its home company is {company}"),
        new(OutcomeCode.WrongState, "replaces: the trip is {state}"),
        new(
            OutcomeCode.OutOfRules,
            "leg {leg}: window {window} is not on the grid of {minutes} min"),
        new(OutcomeCode.OutOfRules, "leg {leg}: window {window} does not begin after {now}"),
        new(OutcomeCode.OutOfRules, "leg {leg}: window {window} ends more than {days} days ahead"),
        new(OutcomeCode.OutOfRules, "leg {leg}: window {window} begins before leg {other} ends"),
        new(OutcomeCode.NotFound, "leg {leg}: evse {evse} is not on the ledger"),
        new(OutcomeCode.NotAvailable, "leg {leg}: {company} is a member no more"),
        new(
            OutcomeCode.NotAvailable,
            "leg {leg}: evse {evse} is not offered (last said until {until})"),
        new(OutcomeCode.TariffChanged, "leg {leg}: the tariff of {evse} is now {digest}"),
        new(OutcomeCode.OutOfRules, "leg {leg}: price cap {cap} is not zero or more in {currency}"),
        new(OutcomeCode.WindowTaken, "leg {leg}: {evse} is taken within {window}"),
        new(
            OutcomeCode.LimitExceeded,
            "{company} has {owed} outstanding; {asked} more exceed its limit of {limit}"),
        new(OutcomeCode.NotFound, "trip: it is not on the ledger, or has no such leg"),
        new(OutcomeCode.NotAllowed, "trip: its home company is {company}"),
        new(
            OutcomeCode.WrongState,
            "leg: the trip is not confirmed yet; it is canceled as a whole"),
        new(OutcomeCode.WrongState, "trip: it expired at {time}"),
        new(
            OutcomeCode.WrongState,
            "leg {leg} is {state}; a leg is canceled while it is confirmed and its lead has not "
                + "begun"),
        new(
            OutcomeCode.WrongState,
            "the trip is {state}; a leg is canceled while it is confirmed and its lead has not "
                + "begun"),
    ];

    private static readonly Refusal[] s_legs =
    [
        new(OutcomeCode.NotFound, "leg: it is not on the ledger"),
        new(OutcomeCode.NotAllowed, "leg {leg}: its owner is {company}"),
        new(OutcomeCode.WrongState, "leg {leg}: trip is {trip}, leg is {state}"),
        new(OutcomeCode.WrongState, "leg {leg}: the trip expired at {time}"),
        new(OutcomeCode.OutOfRules, "evse: leg {leg} is booked at {evse}"),
        new(OutcomeCode.WrongState, "leg {leg}: its window's grace is over"),
        new(
            OutcomeCode.WrongState,
            "leg {leg}: it is not confirmed; its owner refuses it by AnswerLeg"),
        new(
            OutcomeCode.WrongState,
            "leg {leg}: it is not confirmed; the trip still waits for other owners"),
        new(
            OutcomeCode.WrongState,
            "leg {leg}: its session runs, and ends by EndSession with reason FAULT"),
        new(OutcomeCode.WrongState, "leg {leg}: it has ended, {state}"),
        new(OutcomeCode.OutOfRules, "at: {time} is before the trip was proposed, {proposed}"),
        new(OutcomeCode.OutOfRules, "stationSignature: a station that signs is reachable"),
    ];

    private static readonly Refusal[] s_charging =
    [
        new(OutcomeCode.OutOfRules, "at: {time} lies ahead of {now}"),
        new(
            OutcomeCode.WrongStationSignature,
            "stationSignature: it is not by the station key of {evse}"),
        new(OutcomeCode.NotFound, "session: its leg is not on the ledger"),
        new(OutcomeCode.NotAllowed, "session: the leg's owner is {company}"),
        new(OutcomeCode.OutOfRules, "evse: the leg is booked at {evse}"),
        new(OutcomeCode.WrongState, "session: the leg is {state}"),
        new(OutcomeCode.WrongState, "session: the window's grace is over"),
        new(OutcomeCode.OutOfRules, "session: attempt is {asked}, not {next}"),
        new(OutcomeCode.WrongSecret, "secret: it does not match the leg's secretHash"),
        new(OutcomeCode.OutOfRules, "at: {time} is outside {window}"),
        new(
            OutcomeCode.WrongState,
            "evse: the session of leg {leg} of trip {trip} has not ended there"),
        new(OutcomeCode.NotMonotonic, "at: the session before ended at {time}"),
        new(OutcomeCode.NotAllowed, "session: its owner is {company}"),
        new(OutcomeCode.WrongState, "session: it has ended"),
        new(OutcomeCode.NotMonotonic, "sequence: {asked} does not follow {last}"),
        new(OutcomeCode.NotMonotonic, "meterWh: {said} is less than the last {last}"),
        new(OutcomeCode.OutOfRules, "meterWh: {energy} Wh in one session exceed {most}"),
        new(OutcomeCode.NotFound, "session: it is not on the ledger"),
        new(OutcomeCode.NotMonotonic, "at: {time} does not come after {last}"),
    ];

    private static readonly Refusal[] s_clearing =
    [
        new(OutcomeCode.NotFound, "session: it has no CDR on the ledger"),
        new(OutcomeCode.NotAllowed, "session: its home company is {company}"),
        new(OutcomeCode.WrongState, "session: its CDR is {state}, not {needed}"),
        new(
            OutcomeCode.NotAllowed,
            "only a member closes a period",
            "nobody else's ClosePeriod may enter a block"),
        new(OutcomeCode.NotFound, "period: {period} is not on the ledger"),
        new(OutcomeCode.WrongState, "period: it is {state}"),
        new(
            OutcomeCode.OutOfRules,
            "period: no other one can follow it",
            "the millionth period is open after 114 years at the earliest"),
        new(
            OutcomeCode.LimitExceeded,
            "period: {period} may be closed from {from} on; many were closed before it"),
        new(OutcomeCode.NotFound, "number: period {period} has {count} payments"),
        new(OutcomeCode.NotAllowed, "number: that word is {company}'s"),
        new(OutcomeCode.WrongState, "number: the payment is {state}, not {needed}"),
        new(OutcomeCode.OutOfRules, "referenceHash: the debtor reported {digest}…"),
    ];
}
