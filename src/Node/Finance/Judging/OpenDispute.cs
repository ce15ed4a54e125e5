using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Judging;

/// <summary>A dispute, and the time at which the ledger decides it.</summary>
internal sealed record OpenDispute(Dispute Dispute, Timestamp Until, LedgerState State)
{
    /// <summary>The part of the charge that the debtor does not admit.</summary>
    public Money Amount => (Dispute.Lowered ?? Dispute.Total) - Dispute.Admitted;

    /// <summary>
    /// When the creditor's node responds for its staff. A quarter of the time is left, so that an
    /// outage of the node loses nothing. Null if the ledger proves that the debtor is right, and
    /// for a price of ten times the usual one, on which only a person may insist.
    /// </summary>
    public Timestamp? UpheldAt => Dispute.IsProven || IsOverpriced
        ? null
        : new Timestamp(Until.UnixMs - ((Until.UnixMs - Dispute.At.UnixMs) / 4));

    /// <summary>The usual price may have risen since the debtor admitted it.</summary>
    private bool IsOverpriced =>
        Dispute is { Reason: DisputeReason.WrongPrice, Session.Session: { } id }
        && State.Cdrs.TryGetValue(id, out Cdr? cdr)
        && new UsualPrices(isCreditor: true).FindFairTotal(State, cdr)?.Amount
            <= Dispute.Admitted.Amount * UsualPrices.FairFactor;

    /// <summary>Lists the disputes in one state, the most urgent first.</summary>
    public static IEnumerable<OpenDispute> List(LedgerState state, DisputeState waiting) =>
        from charge in state.Of(Tables.DisputedCharges).Keys
        let dispute = state.Of(Tables.Disputes)[charge]
        where dispute.State == waiting
        let until = Deadlines.Find(state, DeadlineKind.Dispute, $"{charge}")
        where until is not null
        orderby until
        select new OpenDispute(dispute, until.Value, state);
}
