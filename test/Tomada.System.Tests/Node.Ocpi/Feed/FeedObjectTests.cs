using System.Text.Json;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Sqlite;
using Tomada.OcpiSimulator;
using Tomada.Primitives;
using static Tomada.Node.Ocpi.Tests.Feed.FeedWorld;

namespace Tomada.Node.Ocpi.Tests.Feed;

public sealed class FeedObjectTests
{
    private const string FullTariff =
        """
        {"currency":"EUR","tax_included":"YES","min_price":{"excl_vat":1,"incl_vat":1.19},
         "max_price":{"excl_vat":80.5},"elements":[
          {"price_components":[{"type":"ENERGY","price":0.595,"vat":19,"step_size":100}],
           "restrictions":{"start_time":"22:00","end_time":"06:30","start_date":"2027-01-01",
            "end_date":"2028-01-01","min_kwh":0.5,"max_kwh":90,"min_power":3.7,"max_power":150,
            "min_duration":60,"max_duration":7200,"day_of_week":["MONDAY","SUNDAY"]}},
          {"price_components":[{"type":"PARKING_TIME","price":6,"step_size":60}]},
          {"price_components":[{"type":"FLAT","price":2,"vat":7.7,"step_size":1}],
           "restrictions":{"reservation":"RESERVATION_EXPIRES"}}]}
        """;

    [Fact]
    public void A_full_tariff_is_read_back_unchanged_from_its_form_for_230()
    {
        OcpiTariff tariff = Read(FullTariff);

        JsonObject sent = Write(new TariffContent(null, tariff), is230: true);

        Assert.Equal(tariff.Hash(), Read(sent.ToJsonString()).Hash());
    }

    [Fact]
    public void Prices_that_include_taxes_are_sent_before_taxes_in_221()
    {
        JsonObject sent = Write(new TariffContent(null, Read(FullTariff)), is230: false);

        AssertValid("2.2.1", "Tariff", sent);
        Assert.Null(sent["tax_included"]);
        Assert.Equal(
            [0.5m, 6m, 1.857010m],
            sent["elements"]!.AsArray()
                .Select(x => (decimal)x!["price_components"]![0]!["price"]!));
    }

    [Fact]
    public void A_simple_tariff_keeps_only_the_components_that_the_ledger_uses()
    {
        Tariff tariff = new(
            Currency.Brl,
            [
                new([new(TariffDimension.Energy, 1_990_000, 1), new(TariffDimension.Energy, 5, 1)]),
                new([new(TariffDimension.Time, 600_000, 60), new(TariffDimension.Flat, 1, 1)]),
            ]);

        JsonObject sent = Write(new TariffContent(tariff, null), is230: false);

        AssertValid("2.2.1", "Tariff", sent);
        AssertHas(
            """
            {"currency":"BRL","elements":[{"price_components":[
              {"type":"ENERGY","price":1.99,"step_size":1},
              {"type":"TIME","price":0.6,"step_size":60},
              {"type":"FLAT","price":0.000001,"step_size":1}]}]}
            """,
            sent);
    }

    [Theory]
    [InlineData("2.2.1", new[] { "TESLA_S" })]
    [InlineData("2.3.0", new[] { "SAE_J3400", "MCS" })]
    public void A_location_without_details_is_valid(string version, string[] standards)
    {
        using LocalLedger ledger = new(Aratu, Rules.Default);
        LocationId id = new(Aratu, "site");
        TimeWindow holiday = new(new(1_800_000_000_000), new(1_800_086_400_000));
        PutLocation location = new(
            id, "Posto", "Ruta 5", new string('c', 44) + "🔌", -34_000_000, 500,
            "America/Montevideo",
            new OpenHours([new(Weekday.Sunday, 480, 1_440)], [], [holiday]));
        PutEvse evse = new(
            new(Aratu, "a-1"), id, null,
            [
                new(1, ConnectorStandard.SaeJ3400, PowerType.Ac2PhaseSplit, 11_520),
                new(2, ConnectorStandard.Mcs, PowerType.Dc, 1_000_000),
            ],
            new(Aratu, "day"), "A label that is too long", Keeps: ReservationGuarantee.None);
        FeedView view = new(new OcpiConnection("app", OcpiParty.Parse("BR-TOM"), [])
        {
            Version = OcpiVersions.Parse(version)!.Value,
        });

        JsonObject sent = view.Write(
            new LocationRow(
                1, id, false, 0, 1, 1,
                LocationJson.Write(ledger.State, location, []).ToJsonString()),
            [new(1, evse.Evse, "UNKNOWN", 0, 0, 1, LocationJson.Write(evse, []).ToJsonString())]);

        AssertValid(version, "Location", sent);
        AssertHas(
            """
            {"country":"URY","coordinates":{"latitude":"-34.000000","longitude":"0.000500"},
             "opening_times":{"twentyfourseven":false,
              "regular_hours":[{"weekday":7,"period_begin":"08:00","period_end":"23:59"}],
              "exceptional_closings":[
               {"period_begin":"2027-01-15T08:00:00Z","period_end":"2027-01-16T08:00:00Z"}]}}
            """,
            sent);
        JsonNode first = sent["evses"]![0]!;
        AssertHas(
            """
            {"evse_id":"BR*AAA*EA*1","capabilities":["RFID_READER","REMOTE_START_STOP_CAPABLE"]}
            """,
            first);
        Assert.Equal(
            standards, first["connectors"]!.AsArray().Select(x => (string?)x!["standard"]));
        Assert.Equal(48, (int)first["connectors"]![0]!["max_amperage"]!);
    }

    [Fact]
    public void IDs_keep_their_form()
    {
        Assert.Equal("BRBBB-posto-1", OutgoingIds.Of(new LocationId(Baoba, "posto-1")));
        Assert.Equal("BRBBB_2aded86c553dab827335875375cc32", OutgoingIds.Of(Baoba, "cdr/1"));
        Assert.Equal([8, null, null, null], ((string[])["8", "9", "0", "01"])
            .Select(OutgoingIds.FindConnector));
    }

    [Fact]
    public async Task Details_are_keyed_by_ledger_IDs_stored_once_and_cut_to_their_limit()
    {
        await using FeedWorld world = new();
        LocationId id = new(Baoba, "site");
        JsonObject location = JsonNode.Parse(
            """
            {"postal_code":"40000-000","publish_allowed_to":[{"uid":"04AABBCC"}],"evses":[
              {"uid":"CP_1*1","status":"CHARGING","evse_id":"BR*BBB*E1","connectors":[
                {"id":"A","max_voltage":400},{"id":"B","max_voltage":920}]}]}
            """)!.AsObject();
        SiteEvse[] evses =
            [new(new(Baoba, "e1"), "cp_1*1", new Dictionary<int, string> { [1] = "B" })];
        const string Expected =
            """
            {"postal_code":"40000-000",
             "evses":{"e1":{"evse_id":"BR*BBB*E1","connectors":{"1":{"max_voltage":920}}}}}
            """;
        Database database = world.BaobaDatabase;
        Assert.True(database.Write(db => SiteDetails.Put(db, id, location, evses)));

        location["directions"] = new JsonArray([.. Enumerable.Range(0, 150).Select(_ =>
            new JsonObject { ["language"] = "en", ["text"] = new string('x', 500) })]);
        Assert.False(database.Write(db => SiteDetails.Put(db, id, location, evses)));

        Assert.True(JsonNode.DeepEquals(
            JsonNode.Parse(Expected),
            JsonNode.Parse(database.Read(db => SiteDetails.Find(db, id))!)));
        Assert.Equal(
            1, Assert.Single(database.Read(db => SiteDetails.ChangesOf(db, Baoba, 0))).Number);
    }

    [Fact]
    public void Status_changes_come_in_pages_and_each_EVSE_comes_once()
    {
        using LocalLedger ledger = new(Aratu, Rules.Default);
        const int Count = FeedLimits.ChangesPerCallMax + 2;
        OwnStatuses statuses = new(Aratu);
        StationEvseShown[] evses =
            [.. Enumerable.Range(1, Count).Select(each => Show(each, EvseStatus.Available))];
        statuses.Update([new("s", true, evses)], ledger.State, default, isFull: false);

        // None is on the ledger yet, so none can start a session.
        Assert.Equal(new("e1", EvseStatus.Inoperative), statuses.ChangesAfter(0)[0].Change);
        evses[0] = Show(1, EvseStatus.Charging);
        statuses.Update([new("s", true, evses[..^1])], ledger.State, default, isFull: true);

        long cursor = statuses.ChangesAfter(0)[^1].Number;

        Assert.Equal(
            [new("e1", EvseStatus.Charging), new StatusChange($"e{Count}", EvseStatus.Unknown)],
            statuses.ChangesAfter(cursor).Select(each => each.Change));
        Assert.Empty(statuses.ChangesAfter(statuses.Last));

        static StationEvseShown Show(int number, EvseStatus status) => new(
            new(Aratu, $"e{number}"), new(status, null, default, default, StatusSource.Station),
            []);
    }

    /// <summary>Checks an object by the simulator's reading of the specification.</summary>
    internal static void AssertValid(string version, string kind, JsonNode json) =>
        Assert.Empty(Schema.Of(version).Check(kind, JsonNode.Parse(json.ToJsonString())));

    internal static void AssertHas(string fields, JsonNode json) =>
        Assert.All(JsonNode.Parse(fields)!.AsObject(), each => Assert.Equal(
            each.Value!.ToJsonString(), json[each.Key]?.ToJsonString()));

    private static JsonObject Write(TariffContent content, bool is230) =>
        OutgoingTariff.Write(content, "T1", "BR", "TOM", DateTimeOffset.UnixEpoch, is230);

    private static OcpiTariff Read(string json)
    {
        JsonElement element = JsonElement.Parse(json);
        Assert.True(OcpiTariffJson.TryRead(element, out OcpiTariff? tariff, out string? why), why);
        return tariff;
    }
}
