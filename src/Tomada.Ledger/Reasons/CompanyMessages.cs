namespace Tomada.Ledger;

/// <summary>
/// The part of <see cref="ReasonMessages"/> about members, evidence, stations and clearing.
/// </summary>
internal static class CompanyMessages
{
    private static readonly (ReasonCode, string)[] s_membership =
    [
        (ReasonCode.NotVotedOn,
            "A {kind} change is not put to a vote. The company that it concerns must submit it."),
        (ReasonCode.KeyWaits,
            "An earlier key rotation of this company is still pending. Wait until it has "
            + "finished, or cancel it with 'tomada keys cancel'."),
        (ReasonCode.LeavesAlready,
            "This company has already asked to leave. Wait until the remaining members are "
            + "ready."),
        (ReasonCode.NoQuorumYet,
            "The proposal does not have a quorum of votes yet. Wait until more members have "
            + "voted for it."),
        (ReasonCode.NoMemberAfter,
            "{company} would not be a member after this change, so it cannot report that it is "
            + "ready. No action is needed."),
        (ReasonCode.TipNotBefore,
            "The readiness report names a block that does not exist yet. Send it again with the "
            + "latest block."),
        (ReasonCode.TipOfOther,
            "The readiness report has the wrong hash for block {height}, which is {tip}. Check "
            + "the node's chain with 'tomada doctor --chain'."),
        (ReasonCode.TipTooOld,
            "The readiness report names a block that is {ageMs} ms old, and the limit is "
            + "{mostMs} ms. Wait until the node has caught up."),
        (ReasonCode.NotMember,
            "{company} is not a member of the network. Check the ID with 'tomada network "
            + "status'."),
        (ReasonCode.MembersOutOfRange,
            "The change would leave the network with {count} members. A network must have "
            + "between 1 and {most}."),
        (ReasonCode.MemberAlready,
            "{company} is already a member. A new company needs an ID of its own."),
        (ReasonCode.MemberWithOtherKey,
            "{company} was a member before, with a different identity key. Join with that key, "
            + "or ask the members to vote for new keys ('tomada keys replace')."),
        (ReasonCode.MemberKeyTaken,
            "{company} already uses this identity key or TLS key. Create new keys for the "
            + "joining company with 'tomada init'."),
        (ReasonCode.VotingKeyUsed,
            "The joining company's voting key has been used in this network before. Create a "
            + "new voting key and try again."),
        (ReasonCode.KeyTaken,
            "The new key is or was in use in this network. Create another key and try again."),
        (ReasonCode.NoProposal,
            "No open proposal has this ID. List the open ones with 'tomada network proposals'."),
        (ReasonCode.MemberNotSigned,
            "The joining company's record is not signed with its own identity key. Ask the "
            + "company to join again."),
        (ReasonCode.ProposalsExceeded,
            "Too many proposals are open: {own} from {company} and {open} in total. Wait until "
            + "one is decided or expires."),
        (ReasonCode.KeyNotProven,
            "The key rotation is not signed with the new key. Start it again with 'tomada keys "
            + "rotate'."),
        (ReasonCode.RulesVersion,
            "The vote is for version {asked} of the rules, but it must be for the version after "
            + "{version}. Check the current rules and vote again."),
        (ReasonCode.ClockOnlySimulated,
            "Only a simulated network can change the speed of its clock. Set the clock factor "
            + "to 1."),
        (ReasonCode.EditionSkipped,
            "The network cannot move from edition {edition} to edition {asked}. Raise it one "
            + "edition at a time with 'tomada network upgrade'."),
    ];

    private static readonly (ReasonCode, string)[] s_evidence =
    [
        (ReasonCode.VotesInHarmony,
            "The two votes do not conflict, so they prove no fault. Submit two conflicting "
            + "votes of one member."),
        (ReasonCode.GuiltKnown,
            "This proof is already on the ledger: {guilt}. No action is needed."),
        (ReasonCode.GuiltsExceeded,
            "The ledger already holds the maximum number of proofs against {company}. Vote to "
            + "suspend or remove the member instead."),
        (ReasonCode.NoVotingKeyThen,
            "{company} had no voting key at the height of these votes. Check the company and "
            + "the height in the evidence."),
        (ReasonCode.NeverItsKey,
            "{company} has never used this identity key. Check the company and the key in the "
            + "evidence."),
        (ReasonCode.VotesOfOtherNetwork,
            "The votes belong to another network. Submit the evidence there."),
        (ReasonCode.HeadsOfOtherNetwork,
            "The checkpoints belong to another network. Submit the evidence there."),
        (ReasonCode.HeadsInHarmony,
            "The two checkpoints do not conflict, so they prove no fault. Submit two "
            + "conflicting checkpoints of one member."),
        (ReasonCode.FirstNotSigned,
            "The first message in the evidence is not signed with the accused member's key. "
            + "Submit it exactly as it was received."),
        (ReasonCode.SecondNotSigned,
            "The second message in the evidence is not signed with the accused member's key. "
            + "Submit it exactly as it was received."),
    ];

    private static readonly (ReasonCode, string)[] s_stations =
    [
        (ReasonCode.NotOwn,
            "The {field} {id} belongs to another company. Use an ID that starts with your own "
            + "company ID."),
        (ReasonCode.NotPublished,
            "The {field} {id} is not on the ledger. Check the ID, or publish it first."),
        (ReasonCode.ZoneOfBookedSite,
            "The location's time zone cannot change from {zone} while it has reservations. Stop "
            + "offering its EVSEs, and publish it again after the last reservation has ended."),
        (ReasonCode.ZonesOfOtherVersion,
            "The tariff names a version of the time zone data that this network does not use. "
            + "Set timeZones to {version}."),
        (ReasonCode.NeedsCurrent,
            "The tariff depends on the charging current, which meter readings do not include. "
            + "Remove min_current and max_current, or restrict by power instead."),
        (ReasonCode.OfferOutOfRange,
            "The availability cannot end at {until}. Choose a time within 30 days after {now}."),
        (ReasonCode.ConnectorsUnordered,
            "Connector {number} is listed twice or out of order. List each connector once, in "
            + "ascending order."),
        (ReasonCode.EvseCannotMove,
            "The EVSE {evse} belongs to the location {location} and cannot be moved. Publish it "
            + "under a new ID at the new location."),
        (ReasonCode.EvseWithdrawn,
            "The EVSE {evse} has been withdrawn. Publish it again with 'tomada company "
            + "put-evse' first."),
        (ReasonCode.HoursReversed,
            "The opening hours for {day} run from minute {from} to minute {until}, so they do "
            + "not end after they start. Split hours that cross midnight into two days."),
        (ReasonCode.TariffInUse,
            "The tariff {tariff} is still in use (EVSEs: {count}). Give those EVSEs another "
            + "tariff, or withdraw them. A withdrawn EVSE counts until its last trips have left "
            + "the ledger, days after they ended."),
        (ReasonCode.SiteInUse,
            "The location {site} is still in use (EVSEs: {count}). Withdraw its EVSEs. The "
            + "location is removed with the last one."),
        (ReasonCode.TimeZoneUnknown,
            "'{zone}' is not a known time zone. Use an IANA name such as America/Sao_Paulo, or "
            + "an offset with hours and minutes such as UTC-03:00."),
        (ReasonCode.CurrencyUnknown,
            "'{currency}' is not an active ISO 4217 currency. Use a code such as BRL or EUR."),
        (ReasonCode.QuotaExceeded,
            "{company} has reached its limit of {limit} {kind}. Remove what you no longer need, "
            + "or try again later."),
    ];

    private static readonly (ReasonCode, string)[] s_clearing =
    [
        (ReasonCode.NoCdr,
            "The ledger's current state has no CDR for this session. The session is still "
            + "running, was settled too long ago, or has another ID. Check with 'tomada company "
            + "cdrs'."),
        (ReasonCode.CdrOfOther,
            "Only {home}, the eMSP that owes this CDR, can accept or dispute it."),
        (ReasonCode.CdrInOtherState,
            "The CDR is {state}, and this step needs a CDR that is {needed}. Check it with "
            + "'tomada company cdrs'."),
        (ReasonCode.OnlyMembersClose,
            "Only a current member can close a settlement period. Ask a member to close it."),
        (ReasonCode.PeriodNotOpen,
            "The period is already {state}. Find the open period with 'tomada company money'."),
        (ReasonCode.LastPeriod,
            "This is the last period number that the ledger supports, so the period cannot be "
            + "closed."),
        (ReasonCode.PeriodTooSoon,
            "Period {period} cannot be closed before {from}, because too many periods were "
            + "closed recently. Try again after that time."),
        (ReasonCode.OtherReference,
            "The reference hash differs from the one that the debtor reported, which starts "
            + "with {reference}. Confirm with 'tomada company confirm-payment REFERENCE', which "
            + "uses the reported hash."),
        (ReasonCode.PeriodUnknown,
            "Period {period} has not started, or was settled too long ago. Check the number "
            + "with 'tomada company money'."),
        (ReasonCode.PaymentUnknown,
            "Period {period} has no payment with this number (payments: {count}). List the open "
            + "payments with 'tomada company money'."),
        (ReasonCode.PaymentOfOther,
            "Only {company} can take this step for this payment. The debtor reports a payment "
            + "or withdraws its report, and the creditor confirms or denies it."),
        (ReasonCode.PaymentInOtherState,
            "The payment is {state}, and this step needs a payment that is {needed}. Check the "
            + "open payments with 'tomada company money'."),
        (ReasonCode.DebtorIsCreditor,
            "{company} cannot set a credit limit for itself. Name another member."),
        (ReasonCode.LimitCurrenciesExceeded,
            "You have already set credit limits for {company} in {count} currencies, which is "
            + "the maximum. Remove one first."),
        (ReasonCode.CreditorLimitExceeded,
            "{company} owes {creditor} {owed}, including reservations. Another {asked} would "
            + "exceed the credit limit of {limit} that {creditor} has set. Settle the debt, or "
            + "choose another operator's EVSE."),
        (ReasonCode.NothingToDispute,
            "No company owes another anything under this ID, so there is nothing to dispute. "
            + "Check the ID with 'tomada company cdrs'."),
        (ReasonCode.AdmittedOutOfRange,
            "You cannot admit {admitted} of a charge of {total}. Admit zero or more, less than "
            + "the total, in the same currency."),
        (ReasonCode.AdmittedBefore,
            "You have already admitted {admitted}. To change the dispute, admit a higher "
            + "amount."),
        (ReasonCode.DisputedTooLate,
            "The charge was settled in period {period} and could be disputed only until "
            + "{until}. Contact the other company directly."),
        (ReasonCode.NoDispute,
            "This charge is not disputed. List the open disputes with 'tomada company money'."),
        (ReasonCode.DisputeHasEnded,
            "The dispute has already ended ({state}) and cannot be changed, withdrawn or opened "
            + "again."),
        (ReasonCode.DisputeDecided,
            "The deadline for this dispute passed at {until}. Check the result with 'tomada "
            + "company money'."),
        (ReasonCode.DisputeOfOther,
            "Only {company} can take this step. The debtor opens or withdraws a dispute, and "
            + "the creditor credits or upholds the charge."),
        (ReasonCode.DisputeInOtherState,
            "The dispute is {state}, and this step needs a dispute that is {needed}. Check it "
            + "with 'tomada company money'."),
        (ReasonCode.PartyToDispute,
            "{company} cannot vote on this, because it is one of the two parties or is not a "
            + "member. The other members decide."),
        (ReasonCode.PaymentsLate,
            "{company} has overdue payments ({count}). Its drivers can reserve at other "
            + "companies again after it has paid and reported them."),
        (ReasonCode.PeriodStillNetted,
            "Period {period} is still being netted. Try again in a moment."),
        (ReasonCode.WriteOffByDebtor,
            "{company} owes this payment, so only the other members can vote to write it off."),
        (ReasonCode.WriteOffTooEarly,
            "The payment cannot be written off yet, because its loss can still be shared among "
            + "the debtor's creditors. Check again after {until}, and vote on the shares once "
            + "they exist."),
        (ReasonCode.PeriodTooShort,
            "Period {period} cannot be closed before {from}, because the network rules set a "
            + "period length. Wait until then, or vote for a shorter length."),
        (ReasonCode.AmountTooLarge,
            "Another {asked} would exceed the largest amount that the ledger can record for "
            + "{company}. Lower the price cap, or settle open debts first."),
        (ReasonCode.NoPaymentReport,
            "Payment {number} of period {period} has no report to withdraw. Check the open "
            + "payments with 'tomada company money'."),
        (ReasonCode.PeriodEndsWithMonth,
            "Period {period} cannot be closed by hand, because the network settles by calendar "
            + "month. It closes automatically when the month ends in {zone}."),
        (ReasonCode.TwoPeriodRules,
            "The rules set both a period length (periodMs) and calendar months (periodTimeZone). "
            + "Turn one of them off and vote again."),
    ];

    public static IEnumerable<(ReasonCode Code, string Text)> All =>
        [.. s_membership, .. s_evidence, .. s_stations, .. s_clearing];
}
