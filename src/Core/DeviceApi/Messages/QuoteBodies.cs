using System.Text.Json.Serialization.Metadata;
using Tomada.DeviceApi.Json;
using Tomada.Primitives;

namespace Tomada.DeviceApi;

/// <summary>Asks what charging at a connector would cost now. It changes nothing.</summary>
/// <param name="Evse">The EVSE.</param>
/// <param name="Connector">The connector's number.</param>
/// <param name="EnergyWh">The energy at which charging should stop.</param>
public sealed record QuoteRequest(EvseId Evse, int Connector, long EnergyWh)
    : IDeviceBody<QuoteRequest>
{
    public static JsonTypeInfo<QuoteRequest> Json => DeviceJson.Default.QuoteRequest;

    public static BodyRules<QuoteRequest> Rules { get; } = new BodyRules<QuoteRequest>()
        .Long("connector", x => x.Connector, 1, DeviceLimits.ConnectorMax)
        .Long("energyWh", x => x.EnergyWh, 1, DeviceLimits.EnergyWhMax);
}

/// <summary>The terms of a session, as the driver sees them before the start.</summary>
/// <param name="Tariff">The hash of the tariff.</param>
/// <param name="EnergyWh">Charging stops at the first meter reading with this much energy.</param>
/// <param name="Maximum">The most that the session can cost, taxes included.</param>
/// <param name="Plan">The version of the driver's retail plan, if they have one.</param>
public sealed record Quote(Digest Tariff, long EnergyWh, Money Maximum, Digest? Plan = null)
{
    public static BodyRules<Quote> Rules { get; } = new BodyRules<Quote>()
        .Long("energyWh", x => x.EnergyWh, 1, DeviceLimits.EnergyWhMax);
}

/// <summary>The price of a session that starts now.</summary>
/// <param name="Quote">The terms. Send them unchanged in request/start.</param>
/// <param name="Estimate">The cost of the energy at the connector's full power, taxes included.
/// </param>
/// <param name="DurationMs">The time that the energy takes at that power.</param>
/// <param name="CanStart">Always true.</param>
/// <param name="LeaveBy">The ledger time at which charging stops for the next reservation.</param>
/// <param name="Leg">The driver's reservation that is due at this EVSE. The terms are then those of
/// the reservation, so start it by its leg and without a quote.</param>
public sealed record QuoteReply(
    Quote Quote,
    Money Estimate,
    long DurationMs,
    bool CanStart,
    Timestamp? LeaveBy = null,
    LegId? Leg = null) : IDeviceBody<QuoteReply>
{
    public static JsonTypeInfo<QuoteReply> Json => DeviceJson.Default.QuoteReply;

    public static BodyRules<QuoteReply> Rules { get; } = new BodyRules<QuoteReply>()
        .Part("quote", x => x.Quote, Quote.Rules);
}
