namespace Tomada.Routing;

/// <summary>
/// Limits of road data and the trip planner. Input that exceeds a limit is rejected, and the error
/// names the field.
/// </summary>
public static class RoutingLimits
{
    /// <summary>Maximum number of places in a road graph.</summary>
    public const int PlacesMax = 500_000;

    /// <summary>Maximum number of roads in a road graph.</summary>
    public const int RoadsMax = 1_500_000;

    /// <summary>Maximum number of nodes in a graph file of version 2 or 3.</summary>
    public const int GraphNodesMax = 2_000_000;

    /// <summary>Maximum number of edges in such a file, counting each direction.</summary>
    public const int GraphEdgesMax = 5_000_000;

    /// <summary>Maximum number of towns in a graph file. An import keeps the largest.</summary>
    public const int TownsMax = 100_000;

    /// <summary>Maximum length of a town's name in UTF-8. An import skips a longer one.</summary>
    public const int TownNameBytesMax = 80;

    /// <summary>Points after which a road continues as a new line on the map.</summary>
    public const int LinePointsMax = 1_000;

    /// <summary>Towns of the same name within this distance are shown as one.</summary>
    public const int SameTownM = 25_000;

    /// <summary>Words in a search for an address. Further ones are ignored.</summary>
    public const int SearchWordsMax = 16;

    /// <summary>Maximum length of a road's number or name in UTF-8.</summary>
    public const int HighwayBytesMax = 40;

    /// <summary>Maximum length of one road.</summary>
    public const int RoadLengthMaxM = 2_000_000;

    /// <summary>Maximum total ascent or descent of one road.</summary>
    public const int RiseMaxM = 100_000;

    /// <summary>Lowest typical speed of a road.</summary>
    public const int SpeedMinKmh = 5;

    /// <summary>Highest typical speed of a road.</summary>
    public const int SpeedMaxKmh = 150;

    /// <summary>Maximum number of locations that the planner reads from files.</summary>
    public const int SitesMax = 1_000_000;

    /// <summary>
    /// Distance from an imported road up to which a location can be reached. Plans leave out a
    /// location that is farther away, and its CPO is notified.
    /// </summary>
    public const int SiteOffRoadMaxM = 500;

    /// <summary>
    /// Distance from the map beyond which a start, via point or destination is rejected. On the
    /// built-in map, it also applies to locations.
    /// </summary>
    public const int OffMapMaxM = 60_000;

    /// <summary>Length of a way that the map lacks, relative to the straight line.</summary>
    public const int EstimatedWayPermille = 1_500;

    /// <summary>Speed assumed on a way that the map lacks.</summary>
    public const int EstimatedWayKmh = 50;

    /// <summary>
    /// Candidate stops that one attempt at a plan takes along the route. If the network has no more
    /// locations than this, all of them are candidates.
    /// </summary>
    public const int CandidatesAlongMax = 160;

    /// <summary>
    /// Candidate stops that the first attempt takes from the area around the route. Each further
    /// attempt takes three times as many, from a wider area.
    /// </summary>
    public const int CandidatesAroundMax = 40;

    /// <summary>
    /// Estimates of stops for one trip. After these, only the most promising locations of each area
    /// are examined, even if none of them is free.
    /// </summary>
    public const int CandidateEstimatesMax = 200_000;

    /// <summary>Range of a car beyond which the area of its candidate stops does not grow.
    /// </summary>
    public const int CandidateRangeMaxM = 900_000;

    /// <summary>
    /// Time that a location must save to join the candidates of a journey whose drives are cached.
    /// </summary>
    public static TimeSpan NewCandidateSavingMin { get; } = TimeSpan.FromMinutes(15);

    /// <summary>Candidates that a journey keeps. With more, they are chosen afresh.</summary>
    public const int CandidatesKeptMax = 400;

    /// <summary>Attempts with more candidates before a trip is found to have no plan.</summary>
    public const int CandidateRoundsMax = 3;

    /// <summary>Maximum number of EVSEs per location.</summary>
    public const int EvsesPerSiteMax = 200;

    /// <summary>Maximum number of connectors per EVSE.</summary>
    public const int ConnectorsPerEvseMax = 8;

    /// <summary>Maximum power of a connector.</summary>
    public const int PowerMaxW = 1_500_000;

    /// <summary>Maximum usable battery capacity.</summary>
    public const int BatteryMaxWh = 1_000_000;

    /// <summary>Maximum number of points in a DC charging curve.</summary>
    public const int CurvePointsMax = 64;

    /// <summary>
    /// Partial plans (labels) in one search. At the limit, it returns its best plan so far.
    /// </summary>
    public const int LabelsMax = 200_000;

    /// <summary>
    /// Steps of work for all searches of one request, which take about two seconds. At the limit,
    /// the request gets the best plan so far, or fails as too complex if there is none.
    /// </summary>
    public const long PlanStepsMax = 250_000_000;

    /// <summary>Share of the remaining steps that a search leaves for a possible retry.</summary>
    public const int RetrySharePermille = 300;

    /// <summary>Steps after which a search checks whether its client has left.</summary>
    public const int CancelCheckSteps = 500_000;

    /// <summary>Maximum number of plans in one result.</summary>
    public const int PlansMax = 5;

    /// <summary>
    /// Maximum number of alternatives for a lost stop. Those that finish charging first are kept.
    /// </summary>
    public const int AlternativesMax = 3;

    /// <summary>
    /// Maximum straight-line distance to an alternative for a lost stop. Farther ones are left out.
    /// </summary>
    public const int AlternativeDistanceMaxM = 60_000;

    /// <summary>Maximum number of stops in one plan, the same as the legs of one trip.</summary>
    public const int StopsMax = 16;

    /// <summary>Longest wait at an alternative. One that becomes free later is left out.</summary>
    public static TimeSpan AlternativeWaitMax { get; } = TimeSpan.FromHours(2);

    /// <summary>
    /// Planned windows start and end on multiples of this time, counted from 1970 in UTC.
    /// </summary>
    public static TimeSpan Grid { get; } = TimeSpan.FromMinutes(5);

    /// <summary>
    /// Minimum part of a window before charging starts, in case the car is early. The slack of the
    /// stop before can take its place.
    /// </summary>
    public static TimeSpan SlackBefore { get; } = TimeSpan.FromMinutes(5);

    /// <summary>Minimum part of a window after charging ends, in case the car is late.</summary>
    public static TimeSpan SlackAfter { get; } = TimeSpan.FromMinutes(20);

    /// <summary>
    /// Further slack after charging, as a share of the driving time before the stop. A window gets
    /// it as far as the EVSE is free.
    /// </summary>
    public const int SlackGrowthPermille = 100;

    /// <summary>Most of that further slack at one stop.</summary>
    public static TimeSpan SlackGrowthMax { get; } = TimeSpan.FromMinutes(90);

    /// <summary>Slack after charging below which the check of a trip extends a window.</summary>
    public static TimeSpan SlackKept { get; } = TimeSpan.FromMinutes(10);

    /// <summary>Charging time that must be left in a window, or the car has missed it.</summary>
    public static TimeSpan ChargeMin { get; } = TimeSpan.FromMinutes(1);

    /// <summary>
    /// How long before its window a session may end, and still use a stop that follows a waypoint.
    /// </summary>
    public static TimeSpan UsedEarlyMax { get; } = TimeSpan.FromMinutes(15);

    /// <summary>Longest wait for the new window of a stop that the car has missed.</summary>
    public static TimeSpan MoveWaitMax { get; } = TimeSpan.FromHours(12);

    /// <summary>
    /// Share of the expected time by which a car may be early. The check of a trip gives up no
    /// window that such a car could still use.
    /// </summary>
    public const int EarlyPermille = 300;

    /// <summary>
    /// Energy that a changed reservation allows beyond the expected charge, as a share of the
    /// battery.
    /// </summary>
    public const int LimitSparePermille = 100;

    /// <summary>
    /// Time assumed from arrival until charging starts, for parking, plugging in and authorization.
    /// </summary>
    public static TimeSpan PlugIn { get; } = TimeSpan.FromMinutes(3);

    /// <summary>Time assumed from the end of charging until departure.</summary>
    public static TimeSpan PlugOut { get; } = TimeSpan.FromMinutes(2);

    /// <summary>Longest planned window. An EVSE that needs a longer one is not used.</summary>
    public static TimeSpan WindowMax { get; } = TimeSpan.FromHours(12);

    /// <summary>The driver's top speed if the request names none.</summary>
    public const int DefaultTopSpeedKmh = 130;

    /// <summary>Lowest top speed that is advised when no plan exists.</summary>
    public const int AdvisedSpeedMinKmh = 60;

    /// <summary>
    /// Energy that a plan adds to every drive, because real cars can use more than their model.
    /// </summary>
    public const int EnergyMarginPermille = 100;

    /// <summary>
    /// Charge that a stop adds beyond the next drive's need, as a share of the battery. Without
    /// it, a plan could stop for a few Wh, and a rounded battery level would miss the reserve.
    /// </summary>
    public const int MarginPermille = 20;

    /// <summary>
    /// The drive to the first stop may use the reserve if it needs at most the reserve plus this
    /// share of the battery.
    /// </summary>
    public const int ShortDrivePermille = 100;

    /// <summary>
    /// Maximum duration of a plan that is optimized for something other than time, relative to the
    /// fastest plan.
    /// </summary>
    public const int OtherDurationPermille = 1500;

    /// <summary>Optimality gap that is allowed in the search for alternative plans.</summary>
    public const int AlternativeGapPermille = 30;

    /// <summary>Maximum number of waypoints in a journey.</summary>
    public const int ViasMax = 8;

    /// <summary>Longest stay at a waypoint.</summary>
    public static TimeSpan StayMax { get; } = TimeSpan.FromHours(48);

    /// <summary>
    /// Longest drive from a waypoint to an EVSE at which the car charges during the stay. At a
    /// farther one, it charges before or after the stay.
    /// </summary>
    public static TimeSpan StayDriveMax { get; } = TimeSpan.FromSeconds(30);

    /// <summary>Longest drive without a stop. A longer one is not planned.</summary>
    public static TimeSpan DriveMax { get; } = TimeSpan.FromDays(7);

    /// <summary>Maximum load in addition to the driver.</summary>
    public const int PayloadMaxKg = 5_000;

    /// <summary>Lowest outside temperature.</summary>
    public const int TemperatureMinC = -40;

    /// <summary>Highest outside temperature.</summary>
    public const int TemperatureMaxC = 55;

    /// <summary>
    /// Time penalty for a stop at a company that is not among the preferred ones.
    /// </summary>
    public static TimeSpan PreferenceWorth { get; } = TimeSpan.FromMinutes(10);

    /// <summary>Time penalty for a stop at an EVSE whose availability is uncertain.</summary>
    public static TimeSpan DoubtWorth { get; } = TimeSpan.FromMinutes(10);

    /// <summary>
    /// Time penalty for a stop at an EVSE that only promises its reservations. It breaks ties in
    /// favor of EVSEs that lock themselves.
    /// </summary>
    public static TimeSpan PromisedPenalty { get; } = TimeSpan.FromSeconds(1);

    /// <summary>Time penalty for a stop that cannot be reserved.</summary>
    public static TimeSpan UnreservedPenalty { get; } = TimeSpan.FromHours(1);

    /// <summary>
    /// Tables of drives between stops in the cache. The least recently used is dropped.
    /// </summary>
    public const int LegTablesMax = 256;

    /// <summary>Estimated memory of those tables. The newest one is always kept.</summary>
    public const int LegTableBytesMax = 96 * 1024 * 1024;

    /// <summary>
    /// Stops of the best plan that are excluded, one at a time, to find alternative plans. Later
    /// stops are not excluded.
    /// </summary>
    public const int LeftOutMax = 6;

    /// <summary>Maximum number of other EVSEs that are suggested for a stop.</summary>
    public const int OtherStopsMax = 3;

    /// <summary>
    /// Arrival times within one such interval count as equal in a search that optimizes more than
    /// time.
    /// </summary>
    public static TimeSpan AlikeTimeStep { get; } = TimeSpan.FromMinutes(15);
}
