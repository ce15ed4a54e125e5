using System.Collections.Frozen;

namespace Tomada.Ledger;

/// <summary>Reasons about limits, disputes and payments that came after edition 1.</summary>
internal static class ClearingReasons
{
    public static FrozenDictionary<ReasonCode, ReasonForm> Forms { get; } =
        new Dictionary<ReasonCode, ReasonForm>
        {
            [ReasonCode.DebtorIsCreditor] = new(
                OutcomeCode.OutOfRules, "debtor: {company} cannot owe itself"),
            [ReasonCode.LimitCurrenciesExceeded] = new(
                OutcomeCode.LimitExceeded,
                "currency: {company} has limits in {count} others, the most there may be"),
            [ReasonCode.CreditorLimitExceeded] = new(
                OutcomeCode.LimitExceeded,
                "{creditor} lets {company} owe it {limit}; it owes {owed}, and {asked} more are "
                    + "too much"),
            [ReasonCode.NothingToDispute] = new(
                OutcomeCode.WrongState, "session: nobody owes anything for it"),
            [ReasonCode.AdmittedOutOfRange] = new(
                OutcomeCode.OutOfRules, "admitted: {admitted} is not from 0 to below {total}"),
            [ReasonCode.AdmittedBefore] = new(
                OutcomeCode.OutOfRules, "admitted: it is {admitted} already, and can only rise"),
            [ReasonCode.DisputedTooLate] = new(
                OutcomeCode.WrongState,
                "session: period {period} settled it; it could be disputed until {until}"),
            [ReasonCode.NoDispute] = new(OutcomeCode.NotFound, "session: it is not disputed"),
            [ReasonCode.DisputeHasEnded] = new(
                OutcomeCode.WrongState, "session: its dispute has ended, {state}"),
            [ReasonCode.DisputeDecided] = new(
                OutcomeCode.WrongState, "dispute: the time to speak about it ended at {until}"),
            [ReasonCode.DisputeOfOther] = new(
                OutcomeCode.NotAllowed, "session: that word is {company}'s"),
            [ReasonCode.DisputeInOtherState] = new(
                OutcomeCode.WrongState, "session: its dispute is {state}, not {needed}"),
            [ReasonCode.PartyToDispute] = new(
                OutcomeCode.NotAllowed, "dispute: {company} is no member, or a party to it"),
            [ReasonCode.PaymentsLate] = new(
                OutcomeCode.LimitExceeded, "{company} has overdue payments: {count}"),
            [ReasonCode.PeriodStillNetted] = new(
                OutcomeCode.WrongState, "period: {period} is still being netted; ask again soon"),
            [ReasonCode.WriteOffByDebtor] = new(
                OutcomeCode.NotAllowed,
                "payment: {company} owes it, so only the other members can vote to write it off"),
            [ReasonCode.WriteOffTooEarly] = new(
                OutcomeCode.WrongState,
                "payment: its loss can still be shared among the debtor's creditors; wait until it "
                    + "has been overdue for the payment time, which is not before {until}"),
            [ReasonCode.PeriodTooShort] = new(
                OutcomeCode.LimitExceeded,
                "period: the rules set a period length, so {period} cannot be closed by hand "
                    + "before {from}"),
            [ReasonCode.AmountTooLarge] = new(
                OutcomeCode.LimitExceeded,
                "priceCap: {asked} more would exceed what the ledger can record for {company}"),
            [ReasonCode.NoPaymentReport] = new(
                OutcomeCode.WrongState,
                "number: payment {number} of period {period} has no report to withdraw"),
            [ReasonCode.PeriodEndsWithMonth] = new(
                OutcomeCode.WrongState,
                "period: {period} closes automatically when the month ends in {zone}"),
            [ReasonCode.TwoPeriodRules] = new(
                OutcomeCode.OutOfRules, "rules: periodMs and periodTimeZone cannot both be set"),
        }.ToFrozenDictionary();
}
