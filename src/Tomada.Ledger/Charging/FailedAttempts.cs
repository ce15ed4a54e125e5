using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// A session that fails right after its start costs nothing and does not use up its reservation.
/// The station decides by the same conditions as the ledger.
/// </summary>
public static class FailedAttempts
{
    /// <summary>Returns whether a session can count as a failed attempt.</summary>
    /// <param name="attempt">The session's number within its leg, from 1.</param>
    /// <param name="start">The session's start.</param>
    /// <param name="end">The session's end.</param>
    /// <param name="energyWh">The energy that it delivered.</param>
    /// <param name="window">The reservation window.</param>
    public static bool Allows(
        int attempt, Timestamp start, Timestamp end, long energyWh, TimeWindow window) =>
        attempt <= LedgerLimits.FailedAttemptsMax
        && energyWh < LedgerLimits.FailedAttemptWh
        && end.UnixMs - start.UnixMs <= LedgerLimits.FailedAttemptMsMax
        && end < window.Until;
}
