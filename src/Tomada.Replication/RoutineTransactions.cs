using Tomada.Ledger;

namespace Tomada.Replication;

/// <summary>
/// The transactions that may wait to share a block (<see cref="BlockDelay"/>). Their company must
/// also allow it for each one, because only it knows whether somebody waits for the result.
/// </summary>
public static class RoutineTransactions
{
    /// <summary>Returns whether this kind may wait. Nothing that reserves belongs here.</summary>
    public static bool Includes(Body body) => body
        is ReportCharge
        or ReportLeg
        or ReportMeter
        or AcknowledgeCdr
        or AcceptCdr;

    /// <summary>
    /// Returns whether every member knows the wait. A release that ends at edition 3 would replace
    /// a leader that waits.
    /// </summary>
    internal static bool MayWait(LedgerState state, SignedTransaction transaction) =>
        state.Edition.Number >= 4 && Includes(transaction.Content.Body);
}
