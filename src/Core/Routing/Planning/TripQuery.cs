using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Routing;

/// <summary>What the driver wants least of; all but the first among plans that take at most half as
/// long again as the fastest, by arrivals to a quarter of an hour.</summary>
public enum Objective
{
    /// <summary>
    /// The earliest arrival; between ways equal in time and energy the lower price.
    /// </summary>
    Fastest = 1,

    /// <summary>The lowest price; at equal prices the earlier arrival.</summary>
    Cheapest = 2,

    /// <summary>The fewest charging stops; at as many the earlier arrival.</summary>
    FewestStops = 3,

    /// <summary>The least energy driven; at as much the earlier arrival.</summary>
    Greenest = 4,
}

/// <summary>A place that the journey must pass.</summary>
/// <param name="Place">Where.</param>
/// <param name="Stay">How long the car stays there: 0 to 48 h.</param>
/// <param name="Access">The way to a position near the place, if it is not there.</param>
public sealed record ViaPlace(PlaceId Place, TimeSpan Stay, RoadAccess? Access = null);

/// <summary>A journey that asks for charging stops.</summary>
public sealed record TripQuery
{
    public required PlaceId From { get; init; }

    public required PlaceId To { get; init; }

    /// <summary>The way from the start's exact position. Default: it is at its place.</summary>
    public RoadAccess? FromAccess { get; init; }

    /// <summary>The way to the destination's exact position.</summary>
    public RoadAccess? ToAccess { get; init; }

    /// <summary>Places to pass on the way, in this order; up to 8, default none.</summary>
    public ImmutableArray<ViaPlace> Vias { get; init; } = [];

    /// <summary>When the car leaves.</summary>
    public required Timestamp Departure { get; init; }

    /// <summary>No window starts before this time, nor before the departure.</summary>
    public Timestamp WindowsFrom { get; init; }

    public required VehicleModel Vehicle { get; init; }

    /// <summary>Load beside the driver: 0 to 5,000 kg. Default: a cautious preset.</summary>
    public int? PayloadKg { get; init; }

    /// <summary>Outside temperature: -40 to 55 °C. Default: a cautious preset.</summary>
    public int? TemperatureC { get; init; }

    /// <summary>State of charge when the car leaves: 0 to 1000 permille.</summary>
    public required int StartSocPermille { get; init; }

    /// <summary>
    /// The lowest charge at stops and via places: 0 to 900 permille, default 100. Only a short
    /// drive to the first stop can end below it.
    /// </summary>
    public int ReserveSocPermille { get; init; } = 100;

    /// <summary>
    /// Left at the end at least: 0 to 1000 permille, default what is never planned below.
    /// </summary>
    public int? ArrivalSocPermille { get; init; }

    /// <summary>Never charged above this: 100 to 1000 permille, default 1000.</summary>
    public int ChargeMaxPermille { get; init; } = 1000;

    public Objective Objective { get; init; } = Objective.Fastest;

    /// <summary>The plugs to use, of those that fit the car; default all of them.</summary>
    public ImmutableArray<ConnectorStandard> Connectors { get; init; } = [];

    /// <summary>The currency of the price caps, and the first one to plan in.</summary>
    public Currency Currency { get; init; } = Currency.Brl;

    /// <summary>The currencies to plan in if the first one gives no plan; default none.</summary>
    public ImmutableArray<Currency> OtherCurrencies { get; init; } = [];

    /// <summary>Whether one plan may have stops in any currencies; default no.</summary>
    public bool MixCurrencies { get; init; }

    /// <summary>
    /// Whether to use EVSEs that cannot be reserved if there is no plan without them; default no.
    /// </summary>
    public bool AllowUnreserved { get; init; }

    /// <summary>
    /// Companies that are liked: a stop at another one must be worth ten minutes. Default none.
    /// </summary>
    public ImmutableSortedSet<CompanyId> PreferCompanies { get; init; } = [];

    /// <summary>Companies whose EVSEs are not used; default none.</summary>
    public ImmutableSortedSet<CompanyId> AvoidCompanies { get; init; } = [];

    /// <summary>EVSEs that are not used; default none.</summary>
    public ImmutableSortedSet<EvseId> AvoidEvses { get; init; } = [];

    /// <summary>
    /// How much more than the best a plan may cost its objective, beside what is certain, of those
    /// that the planner knows: 0 to 100 permille, default 5. Zero is exact, and takes longer.
    /// </summary>
    public int GapPermille { get; init; } = 5;

    /// <summary>Most plans of the answer: 1 to 5, default 3.</summary>
    public int PlansMax { get; init; } = 3;

    /// <summary>Most stops: 0 to 16, default 16.</summary>
    public int StopsMax { get; init; } = RoutingLimits.StopsMax;

    /// <summary>Longest wait for a free EVSE at one stop: 0 to 24 h, default 2 h.</summary>
    public TimeSpan WaitMax { get; init; } = TimeSpan.FromHours(2);

    /// <summary>
    /// Most that the whole plan may cost, in <see cref="Currency"/>; default no cap.
    /// </summary>
    public Money? PriceMax { get; init; }

    /// <summary>
    /// Most that a kWh may cost at any stop, all that is paid there divided by the energy; default
    /// no cap.
    /// </summary>
    public Money? PricePerKwhMax { get; init; }

    /// <summary>The driver's top speed in km/h: 20 to 150, default 130.</summary>
    public int SpeedMaxKmh { get; init; } = RoutingLimits.DefaultTopSpeedKmh;

    /// <summary>Replaces the default of <see cref="FirstStopSocPermille"/>.</summary>
    internal int? RaisedFirstStopPermille { get; init; }

    /// <summary>
    /// The lowest charge at the first stop. A driver with a low battery cannot keep the reserve, so
    /// a short drive may use it. A longer one may not, because its estimate can be further off.
    /// </summary>
    internal int FirstStopSocPermille => RaisedFirstStopPermille ?? Math.Clamp(
        StartSocPermille - ReserveSocPermille - RoutingLimits.ShortDrivePermille,
        0, ReserveSocPermille);
}
