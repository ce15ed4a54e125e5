using System.Text.Json.Serialization.Metadata;
using Tomada.DeviceApi.Json;
using Tomada.Primitives;

namespace Tomada.DeviceApi;

/// <summary>
/// The driver stands at a plug, of whichever company, and wants to charge now. His own company
/// vouches for him: it becomes a trip of one stop whose window has begun, and is answered like a
/// reservation.
/// </summary>
/// <param name="Evse">Where he stands.</param>
/// <param name="EnergyWh">How much he wants; 1 to 1,000,000.</param>
/// <param name="Connector">Number of his plug, where plugs differ in price; default: any, at the
/// EVSE's price.</param>
/// <param name="UntilFull">Whether the session may pass energyWh, as in request/reserve.</param>
/// <param name="Tariff">The expected tariff hash, as in a leg of request/reserve.</param>
/// <param name="Plan">The expected version of the retail plan, likewise.</param>
public sealed record ChargeRequest(
    EvseId Evse, long EnergyWh, int? Connector = null, bool? UntilFull = null,
    Digest? Tariff = null, Digest? Plan = null)
    : IDeviceBody<ChargeRequest>
{
    public static JsonTypeInfo<ChargeRequest> Json => DeviceJson.Default.ChargeRequest;

    public static BodyRules<ChargeRequest> Rules { get; } = new BodyRules<ChargeRequest>()
        .Long("connector", x => x.Connector, 1, DeviceLimits.ConnectorMax)
        .Long("energyWh", x => x.EnergyWh, 1, DeviceLimits.EnergyWhMax);
}
