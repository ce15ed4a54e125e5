using Tomada.Ledger;
using Tomada.OcpiSimulator;
using Tomada.Primitives;
using static Tomada.Golden.World;

namespace Tomada.Golden;

/// <summary>
/// Leaves two companies with retail plans, rebates, archived records, a road graph, and sessions
/// that are held or waiting.
/// </summary>
internal sealed class BillingStory(CompanyNetwork network)
{
    public const string Card = "04B2B3C4D5E680";
    public const string FleetCard = "04B2B3C4D5E681";

    // If the standing voucher had announced the same cap, a session above it would not wait.
    private const string Limits = """
        {"costMax": [{"amount": 2000, "currency": "BRL"}],
         "offlineBudget": [{"amount": 1500, "currency": "BRL"}]}
        """;

    private const string Roads = """
        <?xml version="1.0" encoding="UTF-8"?>
        <osm version="0.6">
        <node id="1" lat="-9.649" lon="-35.709"/><node id="2" lat="-9.600" lon="-35.700"/>
        <node id="3" lat="-9.550" lon="-35.650"/><node id="4" lat="-9.590" lon="-35.760"/>
        <way id="1"><nd ref="1"/><nd ref="2"/><nd ref="3"/><tag k="highway" v="primary"/>
        <tag k="name" v="Avenida Dourada"/><tag k="maxspeed" v="80"/></way>
        <way id="2"><nd ref="2"/><nd ref="4"/><tag k="highway" v="secondary"/>
        <tag k="name" v="Rua São João"/><tag k="incline" v="3%"/></way>
        </osm>
        """;

    /// <summary>The EVSE of the MQTT station.</summary>
    public static EvseId MqttEvse { get; } = Evse(A, 5);

    /// <summary>Its second EVSE, which the story withdraws.</summary>
    public static EvseId WithdrawnEvse { get; } = Evse(A, 6);

    private RunningNode Cpo => network.Cpo;

    private RunningNode Emsp => network.Emsp;

    public async Task RunAsync()
    {
        await network.FoundAsync(Rules.Default with { ArchiveThreshold = 0 }, Limits);
        await network.PublishAsync(MqttEvse, WithdrawnEvse);
        await AddPlansAsync();
        await File.WriteAllTextAsync(network["roads.osm"], Roads);
        await ReleasedProgram.RunAsync(
            "import", "osm", network["roads.osm"], "--out", network["br-aaa/roads.graph"]);
        using MqttStation station =
            new(await Cpo.EnrolAsync("station", MqttStation.Name), MqttEvse, WithdrawnEvse);
        await new RebateStory(network, station).RunAsync();

        // A restore gets the held and waiting sessions only from the shipped events.
        await network.ConnectAsync();
        await network.BackUpAsync();
        JsonObject facts = await new HoldStory(network, station).RunAsync();
        await new ResponseRecorder(network).StoreControlAsync(
            "cpo-sessions", "driver-sessions", "session-history", "plans", "agreements", "map",
            "statements/1/file?format=csv");
        facts["stoppedAt"] = await network.StopAsync();
        await File.WriteAllTextAsync(network["facts.json"], $"{facts}\n");
    }

    /// <summary>Gives a driver the second version of a plan, and a card another plan.</summary>
    private async Task AddPlansAsync()
    {
        await Emsp.EnrolAsync("car", "ana");
        await Emsp.ControlAsync("cards", new { id = Card, driver = "ana", label = "1001" });
        await Emsp.ControlAsync("cards", new { id = FleetCard, label = "fleet" });
        await Emsp.ControlAsync("cards/sharing", new { all = true });
        object markup = new
        {
            currency = "BRL",
            energyBasisPoints = 11_000,
            otherBasisPoints = 10_000,
            plusPerSessionMicros = 1_000_000,
        };
        object fixedPrice = new
        {
            currency = "BRL",
            current = "DC",
            energyPriceMicros = 2_500_000,
            listMaxPerKwhMicros = 3_000_000,
            otherBasisPoints = 10_000,
        };
        await PutPlanAsync("Fleet", markup);
        await PutPlanAsync("Basic", markup);
        await PutPlanAsync("Basic", fixedPrice, markup);
        JsonNode fleet = (await Emsp.ControlAsync("cards/search", new { })).Items("cards")
            .Single(each => each.Text("label") == "fleet");
        await Emsp.ControlAsync("plans/assigned", new { plan = "Basic", driver = "ana" });
        await Emsp.ControlAsync("plans/assigned", new { plan = "Fleet", card = fleet["number"] });

        Task PutPlanAsync(string name, params object[] rules) =>
            Emsp.ControlAsync("plans", new { name, rules });
    }
}
