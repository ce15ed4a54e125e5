using System.Collections.Immutable;
using System.Text.Json.Serialization.Metadata;
using Tomada.DeviceApi.Json;
using Tomada.Primitives;

namespace Tomada.DeviceApi;

/// <summary>What a stop cost, as every company computes it.</summary>
/// <param name="Session">Its CDR is on the ledger under this id.</param>
/// <param name="Evse">Where.</param>
/// <param name="Period">From the start to the end of the session.</param>
/// <param name="EnergyWh">What flowed.</param>
/// <param name="Price">Taxes included.</param>
/// <param name="Authorization">Identifies an ad hoc session, which belongs to no trip.</param>
public sealed record PriceBody(
    SessionId Session, EvseId Evse, TimeWindow Period, long EnergyWh, Money Price,
    Digest? Authorization = null) : IDeviceBody<PriceBody>
{
    public static JsonTypeInfo<PriceBody> Json => DeviceJson.Default.PriceBody;

    public static BodyRules<PriceBody> Rules { get; } = new BodyRules<PriceBody>()
        .Long("energyWh", x => x.EnergyWh, 0, DeviceLimits.EnergyWhMax);
}

/// <summary>
/// A reserved stop does not work now. It may be mended in time, and stays reserved: the driver may
/// replace his trip, or wait.
/// </summary>
/// <param name="Leg">A confirmed leg of this car.</param>
/// <param name="Evse">Where it is.</param>
/// <param name="Reason">What its owner says of it: OUT_OF_ORDER or INOPERATIVE.</param>
/// <param name="Alternatives">As of a broken leg; nothing of them is held.</param>
public sealed record PlanAdviceBody(
    LegId Leg, EvseId Evse, string Reason, ImmutableArray<AlternativeBody> Alternatives)
    : IDeviceBody<PlanAdviceBody>
{
    public static JsonTypeInfo<PlanAdviceBody> Json => DeviceJson.Default.PlanAdviceBody;

    public static BodyRules<PlanAdviceBody> Rules { get; } = new BodyRules<PlanAdviceBody>()
        .Text("reason", x => x.Reason)
        .Count(
            "alternatives",
            x => x.Alternatives.IsDefault ? 0 : x.Alternatives.Length,
            0,
            DeviceLimits.AlternativesMax);
}
