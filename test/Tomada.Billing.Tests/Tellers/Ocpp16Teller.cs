using System.Text.Json.Nodes;
using Tomada.Billing.Tests.Stories;
using Tomada.Billing.Tests.Truth;
using Tomada.Billing.Tests.World;

namespace Tomada.Billing.Tests.Tellers;

/// <summary>Writes the messages of OCPP 1.6.</summary>
internal sealed class Ocpp16Teller(SimulatedNetwork network) : OcppTeller(network, "ocpp1.6")
{
    private readonly Dictionary<int, int> _ids = [];

    protected override JsonObject Boot =>
        new() { ["chargePointVendor"] = "V", ["chargePointModel"] = "M" };

    protected override JsonObject DescribeCard(string card) => new() { ["idTag"] = card };

    protected override JsonObject DescribeStatus(int evse, string status) => new()
    {
        ["connectorId"] = evse,
        ["errorCode"] = "NoError",
        ["status"] = status,
        ["timestamp"] = OcpiObjects.Time(Now),
    };

    protected override Task SendStartAsync(TrueSession session, long registerWh, string status)
    {
        JsonObject start = DescribeCard(SimulatedNetwork.CardOf(session.Visit.Driver));
        start["connectorId"] = session.Visit.Evse;
        start["meterStart"] = registerWh;
        start["timestamp"] = OcpiObjects.Time(Now);

        return SendAsync(async () => _ids[session.Number] =
            (int)(await CallAsync(session, "StartTransaction", start))!["transactionId"]!);
    }

    protected override Task SendReadingAsync(TrueSession session, long registerWh, string? status)
    {
        JsonObject values = new()
        {
            ["connectorId"] = session.Visit.Evse,
            ["meterValue"] = new JsonArray(new JsonObject
            {
                ["timestamp"] = OcpiObjects.Time(Now),
                ["sampledValue"] = new JsonArray(new JsonObject { ["value"] = $"{registerWh}" }),
            }),
        };

        // Without a reading or a status, no message would show that charging paused.
        return SendAsync(
            Prepare("MeterValues", session, values),
            mayBeLost: status is null || !Episode.IsDelayed);
    }

    protected override Task SendStopAsync(TrueSession session, long registerWh, string reason)
    {
        JsonObject stop = DescribeCard(SimulatedNetwork.CardOf(session.Visit.Driver));
        stop["meterStop"] = registerWh;
        stop["reason"] = reason;
        stop["timestamp"] = OcpiObjects.Time(Now);
        return SendAsync(Prepare("StopTransaction", session, stop));
    }

    /// <summary>Some stations send -1 in messages that they queued without the ID.</summary>
    private Func<Task> Prepare(string action, TrueSession session, JsonObject payload)
    {
        bool lacksId = Episode.Has(Distortion.LacksIds) && !_ids.ContainsKey(session.Number);
        return () =>
        {
            payload["transactionId"] = lacksId ? -1 : _ids[session.Number];
            return CallAsync(session, action, payload);
        };
    }
}
