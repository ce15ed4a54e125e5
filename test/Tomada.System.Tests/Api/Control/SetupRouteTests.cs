using System.IO.Compression;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Imports;
using Tomada.Primitives;

namespace Tomada.Api.Tests.Control;

/// <summary>Staff import feeds, add drivers and start the gateway on a running node.</summary>
public sealed class SetupRouteTests : IAsyncLifetime
{
    private const string Tariff = "br-aaa/standard";

    private ControlNode _node = null!;
    private ControlClient _control = null!;
    private SetupClient _setup = null!;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        // As a node leaves it when it is killed during an import.
        _node = await ControlNode.StartAsync(data => File.WriteAllText(
            Path.Combine(data, ImportRun.FileName),
            """{"state":"INTERRUPTED","total":7,"published":0,"failures":[]}"""));
        _control = ControlClient.Open(_node.DataDirectory);
        _setup = new SetupClient(_control);
    }

    public async ValueTask DisposeAsync()
    {
        _control.Dispose();
        await _node.DisposeAsync();
    }

    [Fact]
    public async Task An_import_publishes_what_its_preview_shows_and_keeps_station_keys()
    {
        Assert.Equal("INTERRUPTED", (await _setup.ImportAsync(Stop)).State);
        await PublishTariffAsync();
        ImportPreviewAnswer foreign = await PreviewAsync(Feed("Praia"), adopt: false, Tariff);
        Assert.Equal(["br-ezv"], foreign.Parties);
        Assert.Empty(foreign.Rows);
        Assert.Equal(1, (await PreviewAsync(Feed("Praia"), adopt: true, null)).Unpriced);

        ImportPreviewAnswer preview = await PreviewAsync(Feed("Praia"), adopt: true, Tariff);
        Assert.Equal(new ImportCountsAnswer(1, 0, 0), preview.Evses);
        Assert.False((await _setup.ProgressAsync(Stop)).HasLocation);
        await Assert.ThrowsAsync<UserException>(() => _setup.StartImportAsync(foreign.Id, Stop));
        ImportRunAnswer run = await RunAsync(preview);
        Assert.Equal(("DONE", 2), (run.State, run.Published));

        await _control.AddChargerAsync(new("CP", ["br-aaa/m1"]), Stop);
        preview = await PreviewAsync(Feed("Praia Nova"), adopt: true, Tariff);
        Assert.Equal(new ImportCountsAnswer(0, 1, 0), preview.Locations);
        Assert.Equal(new ImportCountsAnswer(0, 0, 1), preview.Evses);
        Assert.Equal(1, (await RunAsync(preview)).Total);
        Assert.Equal(
            (await _setup.ChargerKeyAsync(new("CP"), Stop)).Text,
            (await _control.PublishedAsync(Stop)).OfType<PutEvse>().Single().StationKey.ToString());
    }

    [Fact]
    public async Task An_import_stores_the_valid_details_for_roaming_partners()
    {
        await PublishTariffAsync();
        JsonNode feed = JsonNode.Parse(Feed("Praia"))!;
        feed[0]!["postal_code"] = "not a postcode";
        feed[0]!["owner"] = new JsonObject { ["name"] = "Posto Sol" };
        feed[0]!["evses"]![0]!["evse_id"] = "BR*EZV*E77";
        ImportPreviewAnswer preview = await PreviewAsync($"{feed}", adopt: true, Tariff);
        Assert.Contains("invalid postal_code", string.Concat(preview.Corrected.AsEnumerable()));
        await RunAsync(preview);

        feed[0]!["postal_code"] = "57000-000";
        preview = await PreviewAsync($"{feed}", adopt: true, Tariff);
        Assert.Equal(new ImportCountsAnswer(0, 1, 0), preview.Locations);
        Assert.Equal("DONE", (await RunAsync(preview)).State);

        JsonNode stored = await GetAsync("/location-details?location=br-aaa/maceio-1");
        Assert.Equal(
            "57000-000 Posto Sol BR*EZV*E77",
            $"{stored["postcode"]} {stored["owner"]} {stored["evses"]![0]!["officialId"]}");
        preview = await PreviewAsync($"{feed}", adopt: true, Tariff);
        Assert.Equal(new ImportCountsAnswer(0, 0, 1), preview.Locations);
    }

    [Fact]
    public async Task A_connector_that_gets_the_default_tariff_is_not_listed_as_skipped()
    {
        const string Missing = "connector: refers to a missing tariff";
        await PublishTariffAsync();
        string feed = Feed("Praia").Replace(
            "\"format\"", "\"tariff_ids\": [\"gone\"], \"format\"", StringComparison.Ordinal);
        ImportPreviewAnswer unpriced = await PreviewAsync(feed, adopt: true, null);
        Assert.Contains(unpriced.Skipped, each => each.Reason == Missing);

        ImportPreviewAnswer preview = await PreviewAsync(feed, adopt: true, Tariff);
        Assert.Empty(preview.Skipped);
        Assert.Contains(preview.Corrected, each => each.Reason == Missing);
    }

    [Fact]
    public async Task An_imported_EVSE_is_no_problem_until_it_has_a_station()
    {
        await PublishTariffAsync();
        await RunAsync(await PreviewAsync(Feed("Praia"), adopt: true, Tariff));
        JsonNode overview = await GetAsync("/overview");
        Assert.Equal(1, (int)overview["withoutStation"]!);
        Assert.Empty(overview["problems"]!.AsArray());
        Assert.False((bool)(await GetAsync("/evses/m1"))["evse"]!["hasStation"]!);

        await _control.AddChargerAsync(new("CP", ["br-aaa/m1"]), Stop);
        overview = await GetAsync("/overview");
        Assert.Equal(0, (int)overview["withoutStation"]!);
        Assert.True((bool)Assert.Single(overview["problems"]!.AsArray())!["evse"]!["hasStation"]!);
    }

    [Fact]
    public async Task The_backup_checks_of_a_new_node_are_not_set_up() => Assert.Equal(
        ["backup-old", "shipping-behind", "standby-not-ready"],
        (await GetAsync("/health"))["checks"]!.AsArray()
            .Where(each => !(bool)each!["isSetUp"]!).Select(each => (string)each!["code"]!));

    [Fact]
    public async Task An_import_that_the_ledger_partly_rejects_names_the_failed_records()
    {
        await PublishTariffAsync();
        ImportPreviewAnswer preview = await PreviewAsync(Feed("Praia"), adopt: true, Tariff);
        await _control.SubmitAsync(new WithdrawTariff(TariffId.Parse(Tariff)), Stop);
        ImportRunAnswer run = await RunAsync(preview);
        Assert.Equal(("PARTIAL", 2, 1), (run.State, run.Total, run.Published));
        Assert.Equal("br-aaa/m1", Assert.Single(run.Failures).Record);
        ImportRun restarted = new(_node.DataDirectory, Stop);
        Assert.Equal(run.Failures, restarted.Read().Failures);

        await _node.CallAsync("POST /import/preview", Feed("Praia")[..100], 400);
        await _node.CallAsync("POST /import/preview?sizes=2,3", "[][]", 400);
        await _node.CallAsync("POST /import/preview?sizes=2,2", "[][]");
        await _node.CallAsync("POST /import/preview?tariff=br-aaa/none", "[]", 400);
        using MemoryStream large = new();
        await using (GZipStream gzip = new(large, CompressionLevel.Fastest, leaveOpen: true))
        {
            await gzip.WriteAsync(new byte[UploadLimits.ImportBytesMax + 1], Stop);
        }

        UserException error = await Assert.ThrowsAsync<UserException>(
            () => _setup.PreviewImportAsync(large.ToArray(), false, null, Stop));
        Assert.Contains("larger than 64 MiB", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_driver_has_a_name_until_the_car_is_erased()
    {
        DriverAnswer added = await _setup.SaveDriverAsync(new(" João da Conceição "), Stop);
        Assert.Matches("^d-[0-9a-f]{12}$", added.Id);
        await _setup.SaveDriverAsync(new("João da Silva"), Stop);
        await _control.AddCardAsync(new("04A1B2C3", Driver: added.Id), Stop);
        TextAnswer link = await _setup.DriverLinkAsync(new(added.Id), Stop);
        Assert.Matches($"^http://.*/drive#/link/br-aaa/{added.Id}/[0-9a-f]{{64}}$", link.Text);
        Assert.Equal(
            [new DriverAnswer(added.Id, "João da Conceição", "INVITED", 1)],
            (await _setup.DriversAsync(new("CONCEICAO"), Stop)).Drivers);
        Assert.Equal(
            added.Id,
            Assert.Single((await _setup.DriversAsync(new(Ids: [added.Id, "x"]), Stop)).Drivers).Id);
        await _node.CallAsync("POST /drivers", """{"name":" "}""", 400);
        await _node.CallAsync("POST /drivers", """{"name":"Ana","id":"nobody"}""", 404);

        await _control.RevokeAsync("car", added.Id, Stop);
        await _control.EraseAsync("car", added.Id, Stop);
        Assert.Equal(
            "João da Silva", Assert.Single((await _setup.DriversAsync(new(), Stop)).Drivers).Name);
    }

    [Fact]
    public async Task A_new_driver_is_saved_with_the_card_or_not_at_all()
    {
        DriverAnswer ana = await _setup.SaveDriverAsync(new("Ana", null, "04A1B2C3", "1"), Stop);

        UserException taken = await Assert.ThrowsAsync<UserException>(
            () => _setup.SaveDriverAsync(new("Bia", Card: "04:a1:b2:c3"), Stop));
        Assert.Contains("already registered as card 1", taken.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("--", taken.Message, StringComparison.Ordinal);
        await _node.CallAsync("POST /drivers", """{"name":"Bia","card":" "}""", 400);
        await _node.CallAsync("POST /drivers", """{"name":" ","card":"04A1B2C4"}""", 400);
        await _node.CallAsync("POST /drivers", """{"name":"Bia","cardLabel":"2"}""", 400);

        Assert.Equal(
            [new DriverAnswer(ana.Id, "Ana", "NONE", 1)],
            (await _setup.DriversAsync(new(), Stop)).Drivers);
        Assert.Equal(1, (await _control.CardStatusAsync(Stop)).Cards);
    }

    [Fact]
    public async Task The_gateway_starts_and_stops_without_a_restart()
    {
        Assert.Equal("OFF", (await _setup.GatewayAsync(Stop)).Mode);
        using TcpListener other = new(Ports.ReserveAddress());
        other.Start();
        string listen = other.LocalEndpoint.ToString()!;
        await _node.CallAsync("POST /ocpp/gateway", $$"""{"listen":"{{listen}}"}""", 409);
        await _node.CallAsync("POST /ocpp/gateway", """{"listen":"127.0.0.1:80"}""", 400);
        other.Stop();

        Assert.Equal("NODE", (await _setup.SetGatewayAsync(new(listen), Stop)).Mode);
        await Eventually.UntilAsync(() => _setup.GatewayAsync(Stop), each => each.IsListening);
        await _setup.SetGatewayAsync(new("off"), Stop);
        await Eventually.UntilAsync(
            () => Task.FromResult(IsFree(IPEndPoint.Parse(listen))), each => each);
    }

    private static bool IsFree(IPEndPoint listen)
    {
        try
        {
            using TcpListener trial = new(listen);
            trial.Start();
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    private async Task<JsonNode> GetAsync(string path) =>
        JsonNode.Parse((await _node.CallAsync($"GET {path}")).GetRawText())!;

    private static string Feed(string name) =>
        $$"""
        [{
          "country_code": "BR", "party_id": "EZV", "id": "Maceio_1", "publish": true,
          "name": "{{name}}", "address": "AL-101", "city": "Maceió", "country": "BRA",
          "coordinates": { "latitude": "-9.649000", "longitude": "-35.709000" },
          "time_zone": "America/Maceio",
          "evses": [{ "uid": "M1", "status": "AVAILABLE", "connectors": [{
            "id": "1", "standard": "IEC_62196_T2_COMBO", "format": "CABLE", "power_type": "DC",
            "max_voltage": 500, "max_amperage": 240, "max_electric_power": 120000 }] }]
        }]
        """;

    private Task<SubmitAnswer> PublishTariffAsync() => _control.SubmitAsync(
        new PutTariff(
            TariffId.Parse(Tariff),
            new Tariff(Currency.Brl, [new([new(TariffDimension.Energy, 1_990_000, 1)])])),
        Stop);

    private Task<ImportPreviewAnswer> PreviewAsync(string feed, bool adopt, string? tariff) =>
        _setup.PreviewImportAsync(Encoding.UTF8.GetBytes(feed), adopt, tariff, Stop);

    private async Task<ImportRunAnswer> RunAsync(ImportPreviewAnswer preview)
    {
        await _setup.StartImportAsync(preview.Id, Stop);
        return await Eventually.UntilAsync(
            () => _setup.ImportAsync(Stop), each => each.State != "RUNNING");
    }
}
