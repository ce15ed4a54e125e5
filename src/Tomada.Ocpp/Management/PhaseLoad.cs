namespace Tomada.Ocpp;

/// <summary>
/// The most load that a station's share puts on each grid phase. A load is three times the power on
/// the phase, so that a balanced station's load equals its share and needs no rounding.
/// </summary>
/// <param name="Spread">The number of phases over which its share is certain to be spread.</param>
/// <param name="PhaseMaxW">The most that it can draw from one phase; null for no such bound.
/// </param>
/// <param name="GridPhase">Its only phase. If it is null, the station counts on every phase.
/// </param>
public sealed record PhaseLoad(int Spread, long? PhaseMaxW = null, int? GridPhase = null)
{
    public const int Phases = 3;

    public static PhaseLoad Balanced { get; } = new(Phases);

    public static PhaseLoad Of(ChargerConfig charger, PowerState state)
    {
        int phases = charger.Phases ?? Phases;
        if (charger.PhaseMaxW is null && phases is 0 or Phases)
        {
            return Balanced;
        }

        // A limit in amperes applies to each phase, but one in watts could be drawn from one.
        return new PhaseLoad(
            state.IsAmperes == true && phases > 0 ? phases : 1, charger.PhaseMaxW,
            charger.GridPhase);
    }

    /// <summary>Returns the load on the phase that has most.</summary>
    public static long Highest(IReadOnlyList<(PhaseLoad Load, long ShareW)> stations) =>
        Enumerable.Range(1, Phases)
            .Max(phase => stations.Sum(each => each.Load.On(phase, each.ShareW)));

    /// <summary>Returns the load of a share on phase 1, 2 or 3.</summary>
    public long On(int phase, long shareW) => (GridPhase ?? phase) != phase
        ? 0
        : Math.Min(((Phases * shareW) + Spread - 1) / Spread, Phases * PhaseMaxW ?? long.MaxValue);
}
