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

    /// <summary>The EVSE of the MQTT station.</summary>
    public static EvseId MqttEvse { get; } = Evse(A, 5);

    /// <summary>Its second EVSE, which the story withdraws.</summary>
    public static EvseId WithdrawnEvse { get; } = Evse(A, 6);

    private RunningNode Cpo => network.Cpo;

    public async Task RunAsync()
    {
        await network.FoundAsync(Rules.Default with { ArchiveThreshold = 0 }, Limits);
        await network.PublishAsync(MqttEvse, WithdrawnEvse);
        await AddPlansAsync(network.Emsp);
        await network.ImportRoadsAsync();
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
    public static async Task AddPlansAsync(RunningNode emsp)
    {
        await emsp.EnrolAsync("car", "ana");
        await emsp.ControlAsync("cards", new { id = Card, driver = "ana", label = "1001" });
        await emsp.ControlAsync("cards", new { id = FleetCard, label = "fleet" });
        await emsp.ControlAsync("cards/sharing", new { all = true });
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
        JsonNode fleet = (await emsp.ControlAsync("cards/search", new { })).Items("cards")
            .Single(each => each.Text("label") == "fleet");
        await emsp.ControlAsync("plans/assigned", new { plan = "Basic", driver = "ana" });
        await emsp.ControlAsync("plans/assigned", new { plan = "Fleet", card = fleet["number"] });

        Task PutPlanAsync(string name, params object[] rules) =>
            emsp.ControlAsync("plans", new { name, rules });
    }
}
