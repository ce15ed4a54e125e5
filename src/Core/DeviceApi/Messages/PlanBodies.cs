using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Tomada.DeviceApi.Json;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.DeviceApi;

/// <summary>What the driver wants least of.</summary>
[JsonConverter(typeof(OcpiEnumConverter<PlanObjective>))]
public enum PlanObjective
{
    Unknown = 0,
    Fastest = 1,
    Cheapest = 2,
    FewestStops = 3,
    Greenest = 4,
}

/// <summary>Asks for plans of a journey.</summary>
/// <param name="From">The start: a place id of the node's road map, or "latitude,longitude" in
/// degrees.</param>
/// <param name="To">The destination, in the same form.</param>
/// <param name="StartSocPermille">State of charge at departure, 0 to 1000.</param>
/// <param name="Vehicle">The ID of a built-in car model, which 'tomada cars' lists, or a whole
/// model: id, name, batteryWh, consumption, dcCurve, acPowerMaxW, acPhases and connectors.</param>
/// <param name="Departure">Ledger time; default: now.</param>
/// <param name="ReserveSocPermille">The lowest charge on the way; 0 to 900, default 100. A car with
/// a low battery can reach its first stop with less.</param>
/// <param name="ChargeMaxPermille">Never charged above this; 100 to 1000, default 1000.</param>
/// <param name="Objective">FASTEST (default), CHEAPEST, FEWEST_STOPS or GREENEST; all but the first
/// take at most half as long again as it.</param>
/// <param name="AvoidCompanies">Whose EVSEs are not used.</param>
/// <param name="Via">Places to pass, in this order; up to 8.</param>
/// <param name="ArrivalSocPermille">Left at the end; 0 to 1000, default the reserve.</param>
/// <param name="Connectors">OCPI ConnectorTypes to use; default all that fit.</param>
/// <param name="PreferCompanies">Whose EVSEs are liked: a stop elsewhere must be worth ten
/// minutes.</param>
/// <param name="PriceMax">Most that the plan may cost; its currency is the plan's.</param>
/// <param name="PricePerKwhMax">Most that a kWh may cost at any stop.</param>
/// <param name="PayloadKg">Load beside the driver; 0 to 5,000, default 150.</param>
/// <param name="TemperatureC">Outside; -40 to 55. Default: a cold night for the latitude and month,
/// or a hot day where it is warm.</param>
/// <param name="PlansMax">Most plans of the reply; 1 to 5, default 3.</param>
/// <param name="WaitMaxMs">Longest wait for a free EVSE at one stop; up to 24 h, default
/// 2 h.</param>
/// <param name="SpeedMaxKmh">The driver's top speed; 20 to 150, default 130.</param>
/// <param name="BatteryWh">The usable battery, if it differs from the model's; 1,000 to 1,000,000.
/// </param>
/// <param name="AllowUnreserved">True to allow stops without a reservation if no fully reservable
/// plan exists. Such a stop has keeps NONE, and must be left out of request/reserve.</param>
/// <param name="MixCurrencies">True to allow stops in different currencies in one plan.</param>
public sealed record PlanRequest(
    string From,
    string To,
    int StartSocPermille,
    JsonElement Vehicle,
    Timestamp? Departure = null,
    int? ReserveSocPermille = null,
    int? ChargeMaxPermille = null,
    PlanObjective? Objective = null,
    ImmutableArray<string>? AvoidCompanies = null,
    ImmutableArray<ViaBody>? Via = null,
    int? ArrivalSocPermille = null,
    ImmutableArray<string>? Connectors = null,
    ImmutableArray<string>? PreferCompanies = null,
    Money? PriceMax = null,
    Money? PricePerKwhMax = null,
    int? PayloadKg = null,
    int? TemperatureC = null,
    int? PlansMax = null,
    long? WaitMaxMs = null,
    int? SpeedMaxKmh = null,
    int? BatteryWh = null,
    bool? AllowUnreserved = null,
    bool? MixCurrencies = null) : IDeviceBody<PlanRequest>
{
    public static JsonTypeInfo<PlanRequest> Json => DeviceJson.Default.PlanRequest;

    public static BodyRules<PlanRequest> Rules { get; } = new BodyRules<PlanRequest>()
        .Text("from", x => x.From)
        .Text("to", x => x.To)
        .Long("startSocPermille", x => x.StartSocPermille, 0, 1000)
        .Long("reserveSocPermille", x => x.ReserveSocPermille, 0, 900)
        .Long("chargeMaxPermille", x => x.ChargeMaxPermille, 100, 1000)
        .Count("avoidCompanies", x => x.AvoidCompanies?.Length ?? 0, 0, 100)
        .Known("objective", x => x.Objective)
        .Count("via", x => x.Via?.Length ?? 0, 0, DeviceLimits.ViasMax)
        .Each("via", x => x.Via ?? [], ViaBody.Rules)
        .Long("arrivalSocPermille", x => x.ArrivalSocPermille, 0, 1000)
        .Count("connectors", x => x.Connectors?.Length ?? 0, 0, 20)
        .Count("preferCompanies", x => x.PreferCompanies?.Length ?? 0, 0, 100)
        .Long("payloadKg", x => x.PayloadKg, 0, 5_000)
        .Long("temperatureC", x => x.TemperatureC, -40, 55)
        .Long("plansMax", x => x.PlansMax, 1, DeviceLimits.PlansMax)
        .Long("waitMaxMs", x => x.WaitMaxMs, 0, 86_400_000)
        .Long("speedMaxKmh", x => x.SpeedMaxKmh, 20, 150)
        .Long("batteryWh", x => x.BatteryWh, 1_000, 1_000_000);
}

/// <summary>A place to pass.</summary>
/// <param name="Place">A place id, or "latitude,longitude" in degrees.</param>
/// <param name="StayMs">How long the car stays there; up to 48 h, default 0.</param>
public sealed record ViaBody(string Place, long? StayMs = null)
{
    internal static BodyRules<ViaBody> Rules { get; } = new BodyRules<ViaBody>()
        .Text("place", x => x.Place)
        .Long("stayMs", x => x.StayMs, 0, 172_800_000);
}

/// <summary>
/// One to five plans, the best first. Alternatives that would not fit into the message are left
/// out, and stretches of one highway at one speed may be joined.
/// </summary>
/// <param name="Plans">The plans.</param>
/// <param name="Snapped">The places that were used for the request's coordinates.</param>
public sealed record PlanReply(
    ImmutableArray<PlanBody> Plans,
    ImmutableArray<SnappedBody>? Snapped = null) : IDeviceBody<PlanReply>
{
    public static JsonTypeInfo<PlanReply> Json => DeviceJson.Default.PlanReply;

    public static BodyRules<PlanReply> Rules { get; } = new BodyRules<PlanReply>()
        .Count("plans", x => x.Plans.IsDefault ? 0 : x.Plans.Length, 1, DeviceLimits.PlansMax);
}

/// <summary>The place of the road map that is nearest to a position in the request.</summary>
/// <param name="Field">from, to or via.</param>
/// <param name="Place">The place's id.</param>
/// <param name="Name">The name of the place, or of its road.</param>
/// <param name="DistanceM">The straight-line distance to the map's roads. The plans include an
/// estimate of that way.</param>
/// <param name="Index">For via: the position in the list, from 0.</param>
public sealed record SnappedBody(
    string Field, string Place, string Name, int DistanceM, int? Index = null);

/// <summary>A journey: drives and stops in turn; one more drive than stops.</summary>
/// <param name="Departure">When the car leaves.</param>
/// <param name="Arrival">When it arrives.</param>
/// <param name="ArrivalSocPermille">Charge then.</param>
/// <param name="Price">The stops' prices together.</param>
/// <param name="Drives">The drives.</param>
/// <param name="Stops">The stops.</param>
/// <param name="DrivenWh">What driving takes.</param>
/// <param name="ConfidencePermille">How likely every stop can be had as planned: a rough
/// figure.</param>
/// <param name="Vias">When the car is at the places to pass.</param>
/// <param name="Prices">The total in each currency. Present only if the stops use several, and
/// price is then the first of them.</param>
/// <param name="TemperatureC">The outside temperature that the plan assumes.</param>
/// <param name="PayloadKg">The load that the plan assumes.</param>
public sealed record PlanBody(
    Timestamp Departure,
    Timestamp Arrival,
    int ArrivalSocPermille,
    Money Price,
    ImmutableArray<DriveBody> Drives,
    ImmutableArray<StopBody> Stops,
    int? DrivenWh = null,
    int? ConfidencePermille = null,
    ImmutableArray<PassedBody>? Vias = null,
    ImmutableArray<Money>? Prices = null,
    int? TemperatureC = null,
    int? PayloadKg = null)
{
    /// <summary>Returns the length of the ways that the map lacks.</summary>
    public long SumEstimatedM() => Drives.SelectMany(drive => drive.Edges)
        .Where(edge => edge.Estimated == true).Sum(edge => (long)edge.LengthM);
}

/// <summary>A place on the way.</summary>
/// <param name="Place">Where.</param>
/// <param name="Arrival">When the car comes.</param>
/// <param name="Departure">When it drives on.</param>
/// <param name="SocPermille">Charge then.</param>
public sealed record PassedBody(
    string Place, Timestamp Arrival, Timestamp Departure, int SocPermille);

/// <summary>A drive, edge by edge.</summary>
/// <param name="From">The place where it starts.</param>
/// <param name="To">The place where it ends.</param>
/// <param name="Edges">The road sections.</param>
/// <param name="Path">Its course for a map, as an encoded polyline with five decimals.</param>
public sealed record DriveBody(
    string From, string To, ImmutableArray<EdgeBody> Edges, string? Path = null)
{
    [JsonIgnore]
    public long LengthM => Edges.Sum(edge => (long)edge.LengthM);
}

/// <summary>One road as it is driven.</summary>
/// <param name="To">The place that it leads to.</param>
/// <param name="Highway">Its sign or name.</param>
/// <param name="LengthM">Metres.</param>
/// <param name="SpeedKmh">The planned average.</param>
/// <param name="Toll">True where it costs a toll, which is in no price here.</param>
/// <param name="Ferry">True where a ferry carries the car: the battery gives nothing.</param>
/// <param name="RiseM">Metres gained in height, added up; absent: none, or nobody knows.</param>
/// <param name="FallM">Metres lost: the same.</param>
/// <param name="Estimated">True where the map lacks the way, so that its length is an estimate on
/// the safe side.</param>
public sealed record EdgeBody(
    string To,
    string Highway,
    int LengthM,
    int SpeedKmh,
    bool? Toll = null,
    bool? Ferry = null,
    int? RiseM = null,
    int? FallM = null,
    bool? Estimated = null);

/// <summary>One charging stop of a plan.</summary>
/// <param name="Evse">Where; its company is the owner.</param>
/// <param name="Location">The site.</param>
/// <param name="Place">The site's place on the road graph.</param>
/// <param name="Standard">OCPI ConnectorType.</param>
/// <param name="PowerType">OCPI PowerType.</param>
/// <param name="PowerMaxW">The connector's.</param>
/// <param name="Window">What to reserve.</param>
/// <param name="Arrival">When the car arrives.</param>
/// <param name="ArrivalSocPermille">Charge then.</param>
/// <param name="ChargeUntil">When charging ends.</param>
/// <param name="Departure">When the car drives on.</param>
/// <param name="DepartureSocPermille">Charge then.</param>
/// <param name="EnergyWh">What is charged.</param>
/// <param name="Price">The estimate, by the tariff at the time of the stop.</param>
/// <param name="ChargeFrom">When charging starts.</param>
/// <param name="WaitMs">How long the car waits for the EVSE.</param>
/// <param name="ConfidencePermille">How likely the stop can be had as planned.</param>
/// <param name="Others">EVSEs that could serve instead while the other stops stay.</param>
/// <param name="Connector">Number of the plug to reserve, where plugs of the EVSE differ in price.
/// </param>
/// <param name="Keeps">PROMISED if the EVSE cannot lock itself for a reservation, so that the CPO
/// may have to move it. NONE if the stop is not to be reserved. Absent means LOCKED.</param>
/// <param name="TimeZone">The location's IANA time zone, in which to show its times.</param>
public sealed record StopBody(
    EvseId Evse,
    LocationId Location,
    string Place,
    string Standard,
    string PowerType,
    int PowerMaxW,
    TimeWindow Window,
    Timestamp Arrival,
    int ArrivalSocPermille,
    Timestamp ChargeUntil,
    Timestamp Departure,
    int DepartureSocPermille,
    long EnergyWh,
    Money Price,
    Timestamp? ChargeFrom = null,
    long? WaitMs = null,
    int? ConfidencePermille = null,
    ImmutableArray<OtherStopBody>? Others = null,
    int? Connector = null,
    string? Keeps = null,
    string? TimeZone = null);

/// <summary>Another EVSE for a stop.</summary>
/// <param name="Evse">Where.</param>
/// <param name="Location">Its site.</param>
/// <param name="Window">What to reserve there.</param>
/// <param name="EnergyWh">What is charged.</param>
/// <param name="Price">The estimate.</param>
/// <param name="LaterMs">How much later the car is at the next stop; negative: earlier.</param>
/// <param name="Keeps">As for the stop.</param>
public sealed record OtherStopBody(
    EvseId Evse,
    LocationId Location,
    TimeWindow Window,
    long EnergyWh,
    Money Price,
    long LaterMs,
    string? Keeps = null);
