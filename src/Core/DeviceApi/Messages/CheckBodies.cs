using System.Collections.Immutable;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Tomada.DeviceApi.Json;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.DeviceApi;

/// <summary>
/// Asks whether the car can drive the rest of a trip. With an arrival or endedAt, it also reports
/// when the car reaches each reserved stop. It changes no reservation.
/// </summary>
/// <param name="Plan">The request that the trip was planned with. Its departure can be in the past.
/// </param>
/// <param name="Stops">The remaining stops in driving order; 0 to 16.</param>
/// <param name="Started">True if charging has started at the first stop. The check then begins
/// there, with plan.startSocPermille as the charge on arrival.</param>
/// <param name="Move">True to get new windows for the stops without a leg that the car would reach
/// too late.</param>
/// <param name="EndedAt">With started: the time at which that session ended. The first stop's
/// departureSocPermille is then the charge that the car left with.</param>
/// <param name="Preview">True if the driver is only trying out a change, so nothing is reported.
/// </param>
public sealed record CheckRequest(
    PlanRequest Plan, ImmutableArray<CheckStopBody> Stops, bool? Started = null, bool? Move = null,
    Timestamp? EndedAt = null, bool? Preview = null) : IDeviceBody<CheckRequest>
{
    public static JsonTypeInfo<CheckRequest> Json => DeviceJson.Default.CheckRequest;

    public static BodyRules<CheckRequest> Rules { get; } = new BodyRules<CheckRequest>()
        .Part("plan", x => x.Plan, PlanRequest.Rules)
        .Count("stops", x => x.Stops.IsDefault ? 0 : x.Stops.Length, 0, DeviceLimits.LegsMax)
        .Each("stops", x => x.Stops, CheckStopBody.Rules)
        .Also(x => x is { Started: true, Stops: [] or [{ Instead: not null }, ..] }
            ? "started: true; expected a first stop without instead"
            : null)
        .Also(x => x is { EndedAt: not null, Started: not true }
            ? "endedAt: expected only with started"
            : null);
}

/// <summary>A stop, and what the driver intends to do there.</summary>
/// <param name="Evse">The reserved EVSE.</param>
/// <param name="Window">The reservation window.</param>
/// <param name="EnergyWh">The energy at which charging stops.</param>
/// <param name="DepartureSocPermille">The planned charge on departure.</param>
/// <param name="ViasBefore">The number of via points that come before this stop; default 0.</param>
/// <param name="ExtraWh">Energy that the driver added to the planned charge; default 0.</param>
/// <param name="StayUntil">The earliest departure; default: when charging ends.</param>
/// <param name="Instead">Another EVSE at which to make this stop, as soon as it is free.</param>
/// <param name="Leg">The stop's reservation. With it, the reply lists the change that it needs.
/// </param>
/// <param name="Arrival">The time at which the driver expects to be there; default: computed.
/// </param>
/// <param name="Unreserved">True for a stop without a reservation. Its window is then ignored.
/// </param>
public sealed record CheckStopBody(
    EvseId Evse,
    TimeWindow Window,
    long EnergyWh,
    int DepartureSocPermille,
    int? ViasBefore = null,
    long? ExtraWh = null,
    Timestamp? StayUntil = null,
    EvseId? Instead = null,
    LegId? Leg = null,
    Timestamp? Arrival = null,
    bool? Unreserved = null)
{
    internal static BodyRules<CheckStopBody> Rules { get; } = new BodyRules<CheckStopBody>()
        .Long("energyWh", x => x.EnergyWh, 0, DeviceLimits.EnergyWhMax)
        .Long("departureSocPermille", x => x.DepartureSocPermille, 0, 1000)
        .Long("viasBefore", x => x.ViasBefore, 0, DeviceLimits.ViasMax)
        .Long("extraWh", x => x.ExtraWh, 0, DeviceLimits.EnergyWhMax);
}

/// <summary>The rest of the trip as the car would drive it.</summary>
/// <param name="Stops">The stops that the car can make, in the order of the request.</param>
/// <param name="Arrival">The arrival at the destination. Absent if the car gets no further.</param>
/// <param name="ArrivalSocPermille">The charge then.</param>
/// <param name="Problem">The first problem. Absent if the trip can be driven.</param>
/// <param name="Changes">The changes that the stops with a leg need, in driving order. The other
/// fields describe the trip after them.</param>
public sealed record CheckReply(
    ImmutableArray<CheckedStopBody> Stops,
    Timestamp? Arrival = null,
    int? ArrivalSocPermille = null,
    CheckProblemBody? Problem = null,
    ImmutableArray<StopChangeBody>? Changes = null) : IDeviceBody<CheckReply>
{
    public static JsonTypeInfo<CheckReply> Json => DeviceJson.Default.CheckReply;

    public static BodyRules<CheckReply> Rules { get; } = new BodyRules<CheckReply>()
        .Count("stops", x => x.Stops.IsDefault ? 0 : x.Stops.Length, 0, DeviceLimits.LegsMax);
}

/// <summary>A stop as the car would make it.</summary>
/// <param name="Evse">The EVSE.</param>
/// <param name="Window">The reservation window.</param>
/// <param name="ArrivalSocPermille">The charge on arrival.</param>
/// <param name="Departure">The time at which the car drives on.</param>
/// <param name="DepartureSocPermille">The charge then.</param>
/// <param name="EnergyWh">The energy that is charged.</param>
/// <param name="Price">The estimate for that energy. Present only if the stop is replaced or moved,
/// and must be reserved anew.</param>
/// <param name="Connector">The connector to reserve, if it has its own price.</param>
/// <param name="Arrival">The time at which the car gets there.</param>
public sealed record CheckedStopBody(
    EvseId Evse,
    TimeWindow Window,
    int ArrivalSocPermille,
    Timestamp Departure,
    int DepartureSocPermille,
    long EnergyWh,
    Money? Price = null,
    int? Connector = null,
    Timestamp? Arrival = null);

/// <summary>Why a trip cannot be driven as planned.</summary>
[JsonConverter(typeof(OcpiEnumConverter<CheckProblem>))]
public enum CheckProblem
{
    Unknown = 0,
    LowBattery = 1,
    OutOfRange = 2,
    Late = 3,
    Unavailable = 4,
}

/// <summary>A problem on the way to a stop, or at it.</summary>
/// <param name="Reason">The problem.</param>
/// <param name="Stop">The index of the stop, from 0. The destination follows the last stop.</param>
/// <param name="SocPermille">For LOW_BATTERY: the charge that is left.</param>
public sealed record CheckProblemBody(CheckProblem Reason, int Stop, int? SocPermille = null);
