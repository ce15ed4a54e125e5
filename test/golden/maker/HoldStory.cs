using Tomada.OcpiSimulator;
using static Tomada.Golden.BillingStory;
using static Tomada.Golden.World;

namespace Tomada.Golden;

/// <summary>Leaves held and waiting sessions of each protocol, and two running ones.</summary>
internal sealed class HoldStory(CompanyNetwork network, MqttStation station)
{
    // This costs 30.00 BRL, and the eMSP signs for at most 20.00.
    private const int TooMuchWh = 15_000;
    private const string Waits = "it waits for its eMSP: ";

    private readonly JsonObject _sessions = [];
    private readonly JsonObject _facts = [];

    /// <summary>Returns the sessions' IDs, and what the stations and the backend remember.
    /// </summary>
    public async Task<JsonObject> RunAsync()
    {
        _facts["sessions"] = _sessions;
        await HoldOverOcppAsync();
        await HoldOverMqttAsync();
        await HoldOverOcpiAsync();
        await StartOverOcpp201Async();
        return _facts;
    }

    private async Task HoldOverMqttAsync()
    {
        await station.ReportAsync(MqttEvse, Card, MinutesAgo(200), 1_000, "the meter jumped");
        await NameAsync("mqtt-doubt", "held", "the energy is in doubt");
        await station.ReportAsync(MqttEvse, FleetCard, MinutesAgo(180), TooMuchWh);
        await NameAsync("mqtt-waiting", "reporting", Waits);
        await station.ReportAsync(MqttEvse, Card, MinutesAgo(178), 1_100, "the meter fell");
        await NameAsync("mqtt-two-causes", "held", "; also, ");
        await station.ReportAsync(MqttEvse, null, MinutesAgo(160), 1_200);
        await NameAsync("mqtt-no-payer", "held", "nobody pays");

        string request = await RequestAsync("mqtt-rejected", 140, 1_300);
        await network.Emsp.ControlAsync(
            $"session-requests/{request}/reject", new { note = "not our driver" });
        _sessions.Remove("mqtt-rejected");
        await NameAsync("mqtt-rejected", "held", "did not accept it");
        await RequestAsync("mqtt-requested", 120, 1_400);
    }

    /// <summary>Asks the eMSP's staff to accept a session, and returns the request's ID.</summary>
    private async Task<string> RequestAsync(string name, int minutesAgo, int energyWh)
    {
        await station.ReportAsync(MqttEvse, null, MinutesAgo(minutesAgo), energyWh);
        await NameAsync(name, "held", "nobody pays");
        await network.Cpo.ControlAsync($"cpo-sessions/{_sessions[name]}/bill", new { card = Card });
        return (await network.Emsp.FindAsync(
            "session-requests", "items", each => each.Number("energyWh") == energyWh)).Text("id")!;
    }

    private async Task HoldOverOcppAsync()
    {
        OcppCharger charger = network.Charger;
        await charger.StopAsync(await StartAsync(1, 50_000, 30), 50_000 + TooMuchWh, default);
        await NameAsync("ocpp-waiting", "reporting", Waits);
        await charger.StopAsync(await StartAsync(2, 50_000, 20), 950_000, default);
        await NameAsync("ocpp-doubt", "held", "the energy is in doubt");

        await charger.ReportAsync(1, "Available", default);
        await Eventually.UntilAsync(() => charger.IsAuthorizedAsync(Card, default));
        _facts["cardTransaction"] = await StartAsync(1, 50_000 + TooMuchWh, 0);
        _facts["charger"] = CompanyNetwork.ChargerName;
        _facts["password"] = network.ChargerPassword;
        await charger.ReportAsync(1, "Charging", default);
        await NameAsync("ocpp-running", "charging");

        Task<int> StartAsync(int connector, int meterWh, int minutesAgo)
        {
            JsonObject start = OcppCharger.Start(connector, Card, meterWh);
            start["timestamp"] = $"{MinutesAgo(minutesAgo)}";
            return charger.StartAsync(start, default);
        }
    }

    private async Task StartOverOcpp201Async()
    {
        await network.PublishAsync(Evse(A, 3));
        (OcppCharger charger, string password) =
            await network.AddChargerAsync("CP-2", OcppCharger.Version201, Evse(A, 3));
        JsonObject started = OcppCharger.Event("Started", 0, 70_000, OcppCharger.Now);
        started["idToken"] = new JsonObject { ["idToken"] = FleetCard, ["type"] = "ISO14443" };
        await charger.CallAsync("TransactionEvent", started, default);
        await NameAsync("ocpp201-running", "charging");
        _facts["password201"] = password;
    }

    private async Task HoldOverOcpiAsync()
    {
        SimulatedCpo backend = network.CpoBackend.Cpo;
        await Eventually.UntilAsync(() => backend.Tokens.Find(FleetCard) is not null
            && network.EmspBackend.Emsp.Locations.Count == 3);
        _facts["overlappedCdr"] = (await ChargeAsync(FleetCard, "LOC1", 200, 2)).DeepClone();
        await network.Emsp.FindAsync(
            "session-history", "items",
            each => each.Number("energyWh") == 2_000 && each.Text("state") == "ACCEPTED");
        await ChargeAsync(Card, "LOC1", 190, 2.1m);
        await NameAsync("ocpi-overlap", "held", "overlaps it at this EVSE");
        await ChargeAsync(Card, "LOC2", 200, TooMuchWh / 1_000);
        await NameAsync("ocpi-waiting", "reporting", Waits);
        _facts["backendCdr"] = await ChargeAsync(Card, "LOC2", 100, 2.2m, sendCdr: false);
        await NameAsync("ocpi-no-cdr", "reporting");

        async Task<JsonObject> ChargeAsync(
            string card, string location, int minutesAgo, decimal kwh, bool sendCdr = true)
        {
            SimulatedSession session = await backend.StartOfflineAsync(
                card, location, $"{location}-1", MinutesAgo(minutesAgo).ToDateTimeOffset());
            await session.ChargeAsync(kwh, TimeSpan.FromHours(1));
            return await session.StopAsync(sendCdr);
        }
    }

    /// <summary>Waits for a new session in a state, and stores its ID under a name.</summary>
    private async Task NameAsync(string name, string state, string review = "")
    {
        JsonNode session = await network.Cpo.FindAsync("cpo-sessions", "items", each =>
            each.Text("state") == state
            && $"{each["review"]}".Contains(review, StringComparison.Ordinal)
            && (state == "held" || each["cap"] is not null)
            && _sessions.All(known => $"{known.Value}" != each.Text("id")));
        _sessions[name] = session.Text("id");
        Console.WriteLine($"{name}: {session["review"]}");
    }
}
