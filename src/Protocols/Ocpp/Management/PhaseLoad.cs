namespace Tomada.Ocpp;

/// <summary>
/// The most load that a station's share puts on each grid phase. A load is the phase's current
/// times three times the location's voltage, so that a balanced station's load equals its share.
/// </summary>
/// <param name="Spread">The number of phases over which its share is certain to be spread.</param>
/// <param name="PhaseMaxW">The most that it can draw from one phase; null for no such bound.
/// </param>
/// <param name="GridPhase">Its only phase, or the digits of its two phases, such as 12. If it is
/// null, the station counts on every phase.</param>
/// <param name="PowerFactor">The power at the grid for each watt of its share.</param>
/// <param name="LoadFactor">The same for the load.</param>
public sealed record PhaseLoad(
    int Spread, long? PhaseMaxW = null, int? GridPhase = null, double PowerFactor = 1,
    double LoadFactor = 1)
{
    public const int Phases = 3;

    public const string GridPhasesAllowed = "1, 2 or 3, or 12, 23 or 31 between two phases";

    public static PhaseLoad Balanced { get; } = new(Phases);

    public static bool IsGridPhase(int value) => value is 1 or 2 or 3 or 12 or 23 or 31;

    /// <summary>Returns the load on the phase that has most.</summary>
    public static long Highest(IReadOnlyList<(PhaseLoad Load, long ShareW)> stations) =>
        Enumerable.Range(1, Phases)
            .Max(phase => stations.Sum(each => each.Load.On(phase, each.ShareW)));

    /// <summary>Returns the power that a share draws from the grid.</summary>
    public long GridW(long shareW) => RoundUp(shareW * PowerFactor);

    /// <summary>Returns the load of a share on phase 1, 2 or 3.</summary>
    public long On(int phase, long shareW) =>
        GridPhase is { } wired && wired % 10 != phase && wired / 10 != phase
            ? 0
            : RoundUp(
                Math.Min((double)shareW / Spread, PhaseMaxW ?? shareW) * Phases * LoadFactor);

    /// <summary>The error of a binary fraction must not cost a car its last ampere.</summary>
    private static long RoundUp(double watts) => (long)Math.Ceiling(watts - 0.001);
}
