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
}
