namespace Tomada.Node.Handlers.Plans;

/// <summary>Limits of a node's trip planning.</summary>
public static class TripPlanLimits
{
    /// <summary>
    /// Maximum distance from a position to the nearest place in the road graph. The planner ignores
    /// a location that is farther away, and rejects such a start, via point or destination.
    /// </summary>
    public const double SiteDistanceMaxM = 60_000;

    /// <summary>
    /// Locations that a node plans with. Of more, it uses the most powerful ones in each area.
    /// </summary>
    public const int SitesUsedMax = 5_000;

    /// <summary>Points in the paths of one plan. With more, the paths are simplified.</summary>
    public const int PathPointsMax = 1_500;

    /// <summary>
    /// Drives between locations that a member or standby keeps for <c>POST /v1/plans</c>, at 32
    /// bytes each. A car that needs more gets 422.
    /// </summary>
    public const int MemberDrivesMax = 2_000_000;

    /// <summary>The same limit on a follower.</summary>
    public const int FollowerDrivesMax = 32_000_000;

    /// <summary>Planning results in the cache. The least recently used is dropped.</summary>
    public const int AnswersKept = 256;

    /// <summary>
    /// Road sections per drive in a reply. With more, sections of the same highway and speed are
    /// merged.
    /// </summary>
    public const int EdgesShownMax = 100;

    /// <summary>
    /// How long an occupied or blocked EVSE is assumed to stay unavailable, in addition to its
    /// reservations.
    /// </summary>
    public static TimeSpan OccupiedAssumed { get; } = TimeSpan.FromMinutes(30);
}
