namespace Tomada.Node.Handlers.Plans;

/// <summary>Limits of a node's trip planning.</summary>
public static class TripPlanLimits
{
    /// <summary>Locations without a road that a health warning names.</summary>
    public const int UnreachableNamedMax = 10;

    /// <summary>Points in the paths of one plan. With more, the paths are simplified.</summary>
    public const int PathPointsMax = 1_500;

    /// <summary>How far ahead a departure can be. A later one is rejected.</summary>
    public static TimeSpan DepartureAheadMax { get; } = TimeSpan.FromDays(3_650);

    /// <summary>
    /// Road sections per drive in a reply that would be too large. With more, neighboring sections
    /// are merged.
    /// </summary>
    public const int EdgesShownMax = 100;

    /// <summary>
    /// Time to reserve a plan before its first window can begin. The ledger rejects a trip of
    /// several legs after that.
    /// </summary>
    public static TimeSpan ReserveWithin { get; } = TimeSpan.FromMinutes(1);

    /// <summary>
    /// How long an occupied or blocked EVSE is assumed to stay unavailable, in addition to its
    /// reservations.
    /// </summary>
    public static TimeSpan OccupiedAssumed { get; } = TimeSpan.FromMinutes(30);
}
