using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Tomada.Api.Control;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Node.Roaming;
using Tomada.Node.Storage;
using Tomada.Ocpp;
using Tomada.Primitives;

namespace Tomada.Api.Tests.Control;

/// <summary>Staff import spreadsheets, find the records, and change many at once.</summary>
public sealed class SpreadsheetTests : IAsyncLifetime
{
    private const string Stations = """
        Station;Connector;Plug;Power (kW);Location;Address;City;Latitude;Longitude;EVSE;Password
        A-1;1;CCS 2;60;Posto São João;BR-324, km 12;Salvador;-12,9;-38,4;dual;
        A-1;2;chademo;50 kW;;;SALVADOR;;;dual;
        A-2;;Tipo 2;7,4;posto sao joao;;;;;;old-secret

        """;

    private const string Columns =
        "Station,Location,Address,City,Latitude,Longitude,Connector,Plug,kW,EVSE ID\n";

    private const string Mall = "Mall,Road 1,Salvador,-12.9756,-38.5129";

    private const string Drivers = """
        Driver ID,Name,Plan,Card ID,Card label,Expires,Blocked
        C 1,Ana Conceição,basic,04:A2:2B:7A,Fleet 1001,01/02/2099,
        C 1,,,04A22B7B,04A22B7B,31/12/2099,yes
        ,Bia Lima,,04A22B7C,,,

        """;

    private static readonly TariffId s_tariff = TariffId.Parse("br-aaa/standard");

    private ControlNode _node = null!;
    private ControlClient _control = null!;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private GatewayConfig Gateway => GatewayFile.Load(GatewayFile.PathOf(_node.DataDirectory));

    public async ValueTask InitializeAsync()
    {
        _node = await ControlNode.StartAsync();
        _control = ControlClient.Open(_node.DataDirectory);
        Tariff tariff = new(Currency.Brl, [new([new(TariffDimension.Energy, 1_990_000, 1)])]);
        await _control.SubmitAsync(new PutTariff(s_tariff, tariff), Stop);
        await _node.CallAsync("POST /plans", """
            {"name":"Basic","rules":[
              {"currency":"BRL","energyBasisPoints":12000,"otherBasisPoints":10000}]}
            """);
    }

    public async ValueTask DisposeAsync()
    {
        _control.Dispose();
        await _node.DisposeAsync();
    }

    [Fact]
    public async Task Stations_are_imported_once_and_keep_their_passwords()
    {
        await RejectAsync(Stations + "A-1;2;CCS2;60", 5, "Connector");
        await RejectAsync(Stations + "A_1;1;CCS2;60;Posto São João", 5, "Station");
        await RejectAsync(Stations + "1,2E+11;1;CCS2;60;Posto São João", 5, "Station");
        await RejectAsync(Stations + "B;1;CCS;60;Posto São João", 5, "Plug");
        await RejectAsync(Stations + "B;1;Type 2;3700;Posto São João", 5, "Power (kW)");
        await RejectAsync(Stations + "B;1;CCS2;60;Posto São João;;;-130", 5, "Latitude");
        Assert.Equal(
            ["5 Address", "5 City", "5 Latitude", "5 Longitude"],
            await ProblemsAsync(Stations + "B;1;CCS2;60;Praia"));
        Assert.Equal("LOCATIONS 1+0, EVSES 2+0, STATIONS 2+0", await ChangesAsync(Stations));

        string[] access = (await ImportAsync(Stations))!.Split("\r\n")[1].Split(',');
        Assert.EndsWith("/ocpp/A-1", access[1], StringComparison.Ordinal);
        Assert.Equal([1, 2], Gateway.Chargers[0].Evses.Single().Connectors.ToArray());
        Assert.Equal("", await ChangesAsync(Stations));

        const string Stronger = "Station,Connector,kW\na-1,2,100";
        Assert.Equal("EVSES 0+1, STATIONS 0+1", await ChangesAsync(Stronger));
        await ImportAsync(Stronger);
        Assert.Equal(100_000, Gateway.Chargers[0].Evses.Single().PowerMaxW);
        Assert.Equal(
            [ChargerPassword.HashOf(access[2]), ChargerPassword.HashOf("old-secret")],
            Gateway.Chargers.Select(each => each.PasswordHash!.Value));
        await RejectAsync("Station,Location\nA-2,Praia", 2, "Location");
        await RejectAsync("Station,kW\nA-1,100", 2, "Connector");
        await RejectAsync("Station,EVSE\nB,dual", 2, "EVSE");
        await _node.CallAsync("POST /devices", """{"kind":"station","id":"mqtt"}""");
        await RejectAsync(Stations + "MQTT;1;CCS2;60;Posto São João", 5, "Station");
        Assert.Equal("A-2", Assert.Single((await SearchAsync("joao a-2")).Evses).Station);

        // An import that is interrupted before its last step leaves this state.
        GatewayFile.Save(_node.DataDirectory, Gateway, [Gateway.Chargers[0]]);
        Assert.Equal("EVSES 0+1, STATIONS 1+1", await ChangesAsync(Stations));
        await ImportAsync(Stations);
        Assert.Equal("", await ChangesAsync(Stations));

        PutEvse draft = new(
            EvseId.Parse("br-aaa/draft"), LocationId.Parse("br-aaa/posto-sao-joao"),
            StationKeys.None, [new(1, ConnectorStandard.Chademo, PowerType.Dc, 50_000)], s_tariff);
        await _control.SubmitAsync(draft, Stop);
        await ImportAsync("Station,EVSE\nC,br-aaa/draft");
        Assert.Equal("C", Assert.Single((await SearchAsync("draft")).Evses).Station);
    }

    [Fact]
    public async Task A_row_takes_a_published_EVSE_only_while_no_enrolled_station_serves_it()
    {
        const string File = "Station,EVSE,Location,Password\nB,lost,Posto São João,old-secret";
        await ImportAsync(Stations);
        EvseId id = EvseId.Parse("br-aaa/lost");
        JsonElement enrolled =
            await _node.CallAsync("POST /devices", """{"kind":"station","id":"mqtt"}""");
        string folder = Path.Combine(_node.DataDirectory, "..", "mqtt");
        LinkOptions link = new()
        {
            Address = new(id.Company, DeviceKind.Station, "mqtt"),
            Secret = enrolled.GetProperty("secret").GetString()!,
            Broker = IPEndPoint.Parse(NodeEndpoints.TryLoad(_node.DataDirectory)!.Mqtt!),
            Folder = folder,
        };
        await using Station station = new(
            new StationOptions { Link = link, Evses = [new(id, 50_000)], CableFolder = folder },
            new Progress<StationEvent>());
        await _control.SubmitAsync(
            new PutEvse(
                id, LocationId.Parse("br-aaa/posto-sao-joao"), station.PublicKey,
                [new(1, ConnectorStandard.Chademo, PowerType.Dc, 50_000)], s_tariff),
            Stop);
        using CancellationTokenSource unplugged = new();
        Task running = station.RunAsync(unplugged.Token);
        await Eventually.UntilAsync(
            () => _control.StationsAsync(Stop), all => all.Any(each => each.Evses.Length > 0));
        await unplugged.CancelAsync();
        await running.ConfigureAwait(
            ConfigureAwaitOptions.SuppressThrowing
                | ConfigureAwaitOptions.ContinueOnCapturedContext);
        await RejectAsync(File, 2, "EVSE");

        // A restore also leaves the EVSE on the ledger, with the key of an unknown station.
        await _control.RevokeAsync("station", "mqtt", Stop);
        await RejectAsync("Station,EVSE,Location,Address\nB,lost,Praia,Rua 1", 2, "Location");
        Assert.Contains("new signing key", string.Concat((await PreviewAsync(File)).Warnings));
        await ImportAsync(File);

        ChargerConfig added = Gateway.Chargers.Single(each => each.Id == "B");
        Assert.Equal(id, added.Evses.Single().Id);
        Assert.Equal(ChargerPassword.HashOf("old-secret"), added.PasswordHash);
        Assert.Equal("", await ChangesAsync(File));
        Assert.Empty((await PreviewAsync(File)).Warnings);
    }

    [Fact]
    public async Task Details_for_partners_are_imported_and_edited_without_opening_a_port()
    {
        const string Header = "Station,Connector,Postcode,Owner,Official EVSE ID\n";
        const string Details = Header + "A-1,1,40020-000,Shopping Sul,br*abc*e1\n";
        await ImportAsync(Stations);
        await RejectAsync(Details + "A-2,1,40020-001", 3, "Postcode");
        await RejectAsync(Details + "A-2,1,,,BRABCE1", 3, "Official EVSE ID");
        await RejectAsync(Header + "A-2,1,,,BR*AAA*EDUAL", 2, "Official EVSE ID");
        Assert.Equal("DETAILS 3+0", await ChangesAsync(Details));
        await ImportAsync(Details);
        Assert.Equal("", await ChangesAsync(Details));

        await SetAsync(""" "postcode":"40020-000-1" """, 400);
        await SetAsync(""" "evse":"br-aaa/a-2-1","officialId":"BR*ABC*1" """, 400);
        await SetAsync(""" "evse":"br-aaa/none","officialId":"BR*ABC*E2" """, 400);
        await SetAsync(""" "postcode":"1","evse":"br-aaa/a-2-1","officialId":"BRABCE1" """, 422);
        LocationDetailsAnswer now = (await SetAsync(""" "owner":"" """, 200))
            .Deserialize(ControlJson.Default.LocationDetailsAnswer)!;

        Assert.Equal("40020-000", now.Postcode);
        Assert.Null(now.Owner);
        Assert.Equal("BR*ABC*E1", string.Concat(now.Evses.Select(each => each.OfficialId)));
        Assert.Null((await _node.CallAsync("GET /ocpi")).GetProperty("listen").GetString());

        Task<JsonElement> SetAsync(string fields, int status) => _node.CallAsync(
            "POST /location-details", $$"""{ {{fields}},"location":"br-aaa/posto-sao-joao"}""",
            status);
    }

    [Fact]
    public async Task Drivers_are_imported_once_and_never_get_the_card_of_another()
    {
        await RejectAsync(Drivers + ",Caio,Gold", 5, "Plan");
        await RejectAsync(Drivers + ",Caio,,04a22b7a", 5, "Card ID");
        await RejectAsync(Drivers + ",Caio,,1.23E+10", 5, "Card ID");
        await RejectAsync(Drivers + ",Bia Lima,,04A22B7D", 5, "Driver ID");
        await RejectAsync("Name,Card,Expires\nCaio,04A22B7D,01/02/2099", 2, "Expires");
        await _node.CallAsync("POST /spreadsheets", "Name,Card,Lost\nCaio,04A22B7D,yes", 400);
        Assert.Equal("DRIVERS 2+0, CARDS 3+0", await ChangesAsync(Drivers));

        await ImportAsync(Drivers);
        JsonElement entry = (await _node.CallAsync("GET /audit-log")).GetProperty("items")[0];
        Assert.Equal("2 drivers", entry.GetProperty("subject").GetString());
        Assert.Equal(2, Assert.Single((await SearchAsync("conceica\u0303o ana")).Drivers).Cards);
        Assert.Equal(2, Assert.Single((await SearchAsync("fleet")).Cards).ExpiresAt?.Month);
        await RejectAsync("Name,Card\nCaio,04A22B7A", 2, "Card");
        await RejectAsync("Name,Card\nBia Lima,04A22B7D", 2, "Driver ID");

        await _node.CallAsync("POST /cards/blocked", """{"drivers":["c-1"]}""");
        await _node.CallAsync(
            "POST /plans/assigned", """{"plan":null,"drivers":["c-1","nobody"]}""", 400);
        Assert.Equal("", await ChangesAsync(Drivers));
        await _node.CallAsync("POST /cards/unblocked", """{"numbers":[1,2]}""");
        await _node.CallAsync("POST /plans/assigned", """{"plan":null,"drivers":["c-1"]}""");
        Assert.Equal("DRIVERS 0+1, CARDS 0+1", await ChangesAsync(Drivers));

        await _node.CallAsync("POST /cards", """{"id":"04A22B7E"}""");
        await _node.CallAsync("POST /plans/assigned", """{"plan":"Basic","card":4}""");
        await RejectAsync("Name,Card\nCaio,04A22B7E", 2, "Plan");
        Assert.Equal(
            "DRIVERS 1+0, CARDS 0+1", await ChangesAsync("Name,Card,Plan\nCaio,04A22B7E,Basic"));

        await _node.UseRoleAsync("operate");
        await RejectAsync(Drivers, 2, "Plan");
        Assert.Equal("****7B", Assert.Single((await SearchAsync("04A22B7B")).Cards).Id);
        await _node.UseRoleAsync("look");
        Assert.Empty((await SearchAsync("04A22B7B")).Cards);
        await _node.CallAsync("POST /spreadsheets/preview", Drivers, 403);
        await _node.CallAsync("POST /spreadsheets", Drivers, 403);
    }

    [Fact]
    public async Task A_location_keeps_its_first_position_and_names_the_rows_far_from_it()
    {
        const string File = Columns + $"""
            A,{Mall},1,CCS2,60
            A,,,,-12.9757,-38.5129,2,CCS2,60
            B,Mall,,,-12.97572,-38.5129,1,CCS2,60
            C,Mall,,,-12.99,-38.5129,1,CCS2,60
            """;

        Assert.Equal("LOCATIONS 1+0, EVSES 4+0, STATIONS 3+0", await ChangesAsync(File));
        Assert.StartsWith("Row 5:", await WarningAsync(File, "250 m"), StringComparison.Ordinal);
        Assert.All(
            (await PreviewAsync(File)).Rows, row => Assert.Contains("-12.9756,", row.Details[0]));
        await ImportAsync(File);
        Assert.Equal("", await ChangesAsync(File));
    }

    [Fact]
    public async Task A_position_gives_the_time_zone_and_doubtful_rows_are_named()
    {
        const string File = Columns + """
            A,A,Road,Goiânia,-16.68,-49.25,1,CCS2,60
            B,B,Road,Três Lagoas,-20.79,-51.70,1,CCS2,60
            C,C,Road,Lisboa,38.72,-9.14,1,CCS,60
            """;
        const string Zoned = "Station,Location,Address,City,Lat,Lon,Plug,kW,Time zone\n";

        SheetRowAnswer[] rows = (await PreviewAsync(File)).Rows;
        Assert.EndsWith("America/Sao_Paulo", rows[0].Details[0], StringComparison.Ordinal);
        Assert.EndsWith("Europe/Lisbon", rows[2].Details[0], StringComparison.Ordinal);
        Assert.Contains("CCS2", rows[2].Details[1]);
        Assert.Contains("Row 3:", await WarningAsync(File, "border"));
        Assert.Contains("Row 4:", await WarningAsync(File, "country"));
        await RejectAsync(Columns + "A,A,Road,Salvador,12.97,-38.51,1,CCS2,60", 2, "Latitude");
        await RejectAsync(Columns + "A,A,Road,Natal,-5.79,-15.21,1,CCS2,60", 2, "Latitude");
        await RejectAsync(Columns + "A,A,Road,Belém,-1.45,48.49,1,CCS2,60", 2, "Longitude");
        Assert.Contains(
            "Row 2:",
            await WarningAsync(Zoned + "A,A,Road,Salvador,0,0,CCS2,60,America/Bahia", "minus"));
    }

    [Fact]
    public async Task Rows_with_one_number_are_the_plugs_of_one_EVSE()
    {
        const string File = Columns + $"""
            A,{Mall},1,CCS2,50,dc
            A,,,,,,1,CHAdeMO,50,
            A,,,,,,2,Type 2,22,ac
            """;
        await RejectAsync(File + "\nA,,,,,,1,Schuko,3,other", 5, "Connector");
        await RejectAsync(File + "\nA,,,,,,1,CCS2,50,dc", 5, "Connector");
        Assert.Contains("Row 2:", await WarningAsync(Stations, "OCPP 2.0.1"));

        await ImportAsync(File);
        Assert.Equal(
            ["dc=1", "ac=2"],
            Gateway.Chargers[0].Evses.Select(x => $"{x.Id.Name}={string.Concat(x.Connectors)}"));
        Assert.Equal("", await ChangesAsync(File));

        const string Weaker = "Station,Connector,Plug,kW\nA,1,CHAdeMO,25";
        Assert.Contains(
            "CCS2 (DC, 50 kW), CHAdeMO (DC, 25 kW)", await PlugsAsync(Weaker));
        await RejectAsync("Station,Connector,kW\nA,1,25", 2, "Plug");
    }

    [Fact]
    public async Task A_cell_can_list_plugs_and_the_address_can_name_the_location()
    {
        const string File = """
            Station;Address;City;Lat;Lon;Plug
            A;Road 1;Salvador;-12.97;-38.51;2x Combo Typ 2 150 kW, Schuko 2,3 kW
            """;

        Assert.Equal("LOCATIONS 1+0, EVSES 3+0, STATIONS 1+0", await ChangesAsync(File));
        Assert.Contains("Row 2:", await WarningAsync(File, "several plugs"));
        await ImportAsync(File);
        Assert.Equal(
            [150_000, 150_000, 2_300], Gateway.Chargers[0].Evses.Select(each => each.PowerMaxW));
        Assert.Equal("", await ChangesAsync(File));
    }

    [Fact]
    public async Task A_list_counts_its_plugs_and_gives_a_household_socket_its_own_power()
    {
        const string Row = $"Station,Location,Address,City,Lat,Lon,Plug,kW,Current\nA,{Mall},";
        foreach (string two in (string[])["\"Type 2 (x2, both free)\"", "2 conectores Tipo 2"])
        {
            Assert.Contains("EVSES 2+0", await ChangesAsync(Row + two + ",22,"));
        }

        const string Both = Row + "Type 2 + Schuko,11,AC3";
        Assert.StartsWith("Row 2:", await WarningAsync(Both, "3.7 kW"));
        await ImportAsync(Both);
        Assert.Equal([11_000, 3_700], Gateway.Chargers[0].Evses.Select(each => each.PowerMaxW));
        await RejectAsync(Row + "2x Schuko,11,", 2, "kW");
    }

    [Fact]
    public async Task An_official_ID_in_the_column_EVSE_is_the_one_that_partners_get()
    {
        await ImportAsync(Columns + $"A,{Mall},1,CCS2,60");
        const string File = Columns + $"""
            A,{Mall},1,CCS2,60,DE*XYZ*E7
            B,{Mall},1,CCS2,60,BR*AAA*E1001*1
            B,{Mall},2,CCS2,60,BRAAAE10012
            B,{Mall},3,CCS2,60,garage1
            B,{Mall},4,CCS2,60,FRXYZE12
            """;
        Assert.Contains("Row 6:", await WarningAsync(File, "Official EVSE ID"));

        await ImportAsync(File);
        LocationDetailsAnswer now =
            (await _node.CallAsync("GET /location-details?location=br-aaa/mall"))
                .Deserialize(ControlJson.Default.LocationDetailsAnswer)!;
        Assert.Equal(
            ["BR*AAA*E1001*1", "BRAAAE10012", "DE*XYZ*E7"],
            now.Evses.Select(x => x.OfficialId).OfType<string>().Order(StringComparer.Ordinal));
        Assert.Equal("", await ChangesAsync(File));
    }

    [Fact]
    public async Task More_official_IDs_than_a_location_stores_are_rejected_before_any_write()
    {
        string file = Columns.Replace("EVSE ID", "Official EVSE ID", StringComparison.Ordinal)
            + string.Concat(Enumerable.Range(0, 1_000)
                .Select(n => $"A{n},{Mall},1,CCS2,60,BR*ABC*E{n}\n"));

        Assert.Contains("too many", Assert.Single((await PreviewAsync(file)).Problems).Remedy);
    }

    [Fact]
    public async Task A_problem_is_reported_once_for_its_column_or_value()
    {
        string rows = string.Concat(
            Enumerable.Range(0, 300).Select(n => $"A{n},{Mall},1,fast {n % 2},60\n"));

        SheetPreviewAnswer values = await PreviewAsync(Columns + rows);
        SheetPreviewAnswer column = await PreviewAsync("Remark" + Columns[7..] + rows);

        Assert.Equal(["fast 0", "fast 1"], values.Problems.Select(each => each.Value));
        Assert.Equal((2, 3), (values.ProblemCount, column.ProblemCount));
        Assert.Equal(["", "fast 0", "fast 1"], column.Problems.Select(each => each.Value));
        Assert.Contains("Add this column", column.Problems[0].Remedy);
    }

    [Fact]
    public async Task Cards_are_read_with_short_years_marks_and_the_headings_of_a_card_file()
    {
        const string Export = "id,visualID,name,Expires,Blocked,whitelist\n"
            + "04A22B7A,1001,Ana,12/31/35,✓,never";
        SheetPreviewAnswer preview = await PreviewAsync(Export);
        Assert.Empty(preview.OtherColumns);
        Assert.Equal(
            "Card 04A22B7A · 1001 · until 31 Dec 2035 · blocked", preview.Rows[0].Details[0]);

        // A customer number is not a card.
        Assert.Equal(["ID"], (await PreviewAsync("ID,Name\n1001,Ana")).OtherColumns);
        Assert.Equal(["ID"], (await PreviewAsync("ID,Name,Card\n12345678,Ana,CAFE")).OtherColumns);
        await RejectAsync("Name,Card,Active\nAna,CAFE01,✓\nBia,CAFE02,", 3, "Active");
    }

    [Fact]
    public async Task Industrial_and_domestic_plugs_are_decided_by_the_power_and_the_country()
    {
        (string Plug, string Kw, string Meaning)[] cells =
        [
            ("Industrial", "3.68", "CEE 16 A (single-phase AC, 3.68 kW)"),
            ("CEE Rot 11 kW", "", "CEE 3x16 A (three-phase AC, 11 kW)"),
            ("IEC 60309", "22", "CEE 3x32 A (three-phase AC, 22 kW)"),
            ("CEE red 32A", "7", "CEE 3x32 A (three-phase AC, 7 kW)"),
            ("CEE 7/4", "2.3", "Schuko (single-phase AC, 2.3 kW)"),
            ("Tomada doméstica", "2.2", "Domestic N (single-phase AC, 2.2 kW)"),
        ];
        foreach ((string plug, string kw, string meaning) in cells)
        {
            string file = Columns + $"A,{Mall},1,{plug},{kw}";
            Assert.Contains(meaning, await PlugsAsync(file));
            Assert.StartsWith("Row 2:", await WarningAsync(file, "is read as"));
        }

        await RejectAsync(Columns + $"A,{Mall},1,CEE,7.4", 2, "Plug");
        await RejectAsync(Columns + $"A,{Mall},1,CEE blue,11", 2, "Plug");
        await RejectAsync(Columns + $"A,{Mall},1,Schuko,22", 2, "kW");
    }

    [Fact]
    public async Task The_current_of_a_row_does_not_silently_contradict_a_plug()
    {
        const string Row = $"Station,Location,Address,City,Lat,Lon,Plug,kW,Current\nA,{Mall},";

        Assert.DoesNotContain("Type 2 (DC", await PlugsAsync(Row + "CCS2+Type 2 22 kW,50,DC"));
        Assert.StartsWith("Row 2:", await WarningAsync(Row + "CCS2,50,AC3", "unusual"));
        Assert.StartsWith("Row 2:", await WarningAsync(Row + "Type 2,22,DC", "unusual"));
    }

    [Fact]
    public async Task A_lower_power_keeps_the_stored_phases()
    {
        await ImportAsync(Columns + $"A,{Mall},1,Type 2,22");
        await ImportAsync("Station,kW\nA,7");

        Assert.Equal("", await ChangesAsync("Station,Current\nA,AC3"));
    }

    [Fact]
    public async Task The_position_stands_in_for_an_empty_address_with_a_warning()
    {
        const string File = """
            Station,Address,City,Lat,Lon,Plug,kW
            A,,Salvador,-12.97,-38.51,CCS2,60
            B,,Salvador,-12.97,-38.51,CCS2,60
            C,,Salvador,-12.9,-38.4,CCS2,60
            """;
        Assert.Equal("LOCATIONS 2+0, EVSES 3+0, STATIONS 3+0", await ChangesAsync(File));
        Assert.StartsWith("Rows 2, 4:", await WarningAsync(File, "no address"));
        await RejectAsync(
            "Station,Location,City,Lat,Lon,Plug,kW\nA,Mall,Salvador,-12.9,-38.4,CCS2,60", 2,
            "Address");

        await ImportAsync(File);
        Assert.Equal("", await ChangesAsync(File));
    }

    [Fact]
    public async Task Without_a_column_of_cities_an_address_can_end_with_one()
    {
        const string Row = "Station;Location;Lat;Lon;Plug;kW;Address\nA;Mall;-12.9;-38.4;CCS2;60;";
        const string File = Row + "Rua Chile, 10, 40020-000 Salvador";

        Assert.StartsWith("Row 2:", await WarningAsync(File, "as the city"));
        Assert.Contains("Salvador, Salvador ·", (await PreviewAsync(File)).Rows[0].Details[0]);
        await RejectAsync(Row + "BR-324, km 12", 2, "City");
    }

    [Fact]
    public async Task A_changed_location_is_named_with_its_old_values()
    {
        await ImportAsync(Columns + $"A,{Mall},1,CCS2,60");

        Assert.Matches(
            "^Row 2: .*Mall, Road 1.*→.*Mall, Road 2",
            await WarningAsync("Station,Location,Address\nA,Mall,Road 2", "→"));
    }

    [Fact]
    public async Task A_position_far_from_the_rest_of_its_city_is_named()
    {
        const string Published = Columns + """
            A,A,Road,Manaus,-3.10,-60.02,1,CCS2,60
            B,B,Road,Manaus,-3.05,-60.00,1,CCS2,60
            """;
        const string Lost = "\nC,C,Road,Manaus,3.11,-60.03,1,CCS2,60";

        Assert.StartsWith("Row 4:", await WarningAsync(Published + Lost, "its city"));
        await ImportAsync(Published);
        Assert.StartsWith("Row 3:", await WarningAsync(Columns + Lost, "its city"));
    }

    [Fact]
    public async Task Short_passwords_and_the_IDs_of_other_operators_are_named()
    {
        Assert.StartsWith("Row 4:", await WarningAsync(Stations, "fewer than 16"));
        Assert.StartsWith(
            "Row 3:",
            await WarningAsync(
                Columns + $"A,{Mall},1,CCS2,60,BR*AAA*E1\nB,{Mall},1,CCS2,60,BR*XYZ*E1",
                "another operator"));
    }

    [Fact]
    public async Task A_formula_error_and_an_ambiguous_CCS_have_their_own_remedies()
    {
        (string File, string Remedy)[] cases =
        [
            (Columns + $"A,{Mall},1,CCS,60", "CCS1 or CCS2"),
            (Columns + $"A,{Mall},1,#N/A,60", "formula"),
            (Columns + "A,#REF!,Road 1,Salvador,-12.97,-38.51,1,CCS2,60", "formula"),
            ("Name,Card,Blocked\nAna,CAFE01,#N/D", "formula"),
        ];
        foreach ((string file, string remedy) in cases)
        {
            Assert.Contains(remedy, Assert.Single((await PreviewAsync(file)).Problems).Remedy);
        }

        Assert.Empty((await PreviewAsync("Name,Notes\nAna,#N/A")).Problems);
    }

    [Fact]
    public async Task A_preview_lists_every_mistake_under_its_own_column()
    {
        const string File = """
            Station,Location,Address,City,Lat,Lon,Connector,Plug,kW,Tariff,Current,Postcode
            A,Mall,Road 1,,12.97,-38.51,1,CSS,sixty,cheap,,
            A,,,,,,x,Type 2,,,AC5,
            B,Mall,,,,,1,CCS,3O,,,
            1.2E+11,Mall,,,,,1,Tesla 9,60,,,40020-000-111
            C,Beach,Road 2,Natal,95,x,1,2x CCS2,many,cheap,,
            """;
        string[] stations =
        [
            "2 City", "2 Lat", "2 Plug", "2 Tariff", "2 kW", "3 Connector", "3 Current", "3 kW",
            "4 kW", "5 Plug", "5 Postcode", "5 Station", "6 Lat", "6 Lon", "6 Tariff", "6 kW",
        ];
        Assert.Equal(stations, await ProblemsAsync(File));
        await _node.CallAsync("POST /spreadsheets", File, 400);

        Assert.Equal(
            ["2 Blocked", "2 Card", "2 Driver ID", "2 Expires", "2 Plan", "3 Expires"],
            await ProblemsAsync("""
                Driver ID,Name,Plan,Card,Expires,Blocked
                1.2E+11,Ana,Gold,1.23E+10,soon,maybe
                1.2E+11,,,04A22B7A,never,no
                """));
    }

    [Fact]
    public async Task A_preview_of_drivers_names_each_match_that_is_not_exact()
    {
        const string Header = "Driver ID,Name,Card,Blocked\n";
        await ImportAsync(Header + "c-1002,Ana,00123456,yes\n0042,Bia,04A22B7A,no");
        const string File = Header + "C.1002,Ana,04A22B7B,no\n42,Bia,123456,no";

        Assert.Equal(
            "Row 2: 'C.1002' is read as c-1002 (Ana).", await WarningAsync(File, "is read as"));
        Assert.StartsWith("Row 2:", await WarningAsync(File, "are blocked"));
        Assert.StartsWith("Row 3:", await WarningAsync(File, "fewer than 8"));
        Assert.StartsWith("Row 2:", await WarningAsync(Header + "42,Bia,,", "same one"));
        Assert.StartsWith("Row 2:", await WarningAsync(Header + "x,Caio,123456,no", "same one"));
        Assert.Equal("0042", Assert.Single((await SearchAsync("****7a")).Cards).Driver);
    }

    [Fact]
    public async Task A_known_card_is_found_whatever_characters_its_ID_has()
    {
        const string File = "Driver ID,Name,Card\nana,Ana,\"a\"\"b\\c+d'1\"";
        await ImportAsync(File);

        Assert.Equal("", await ChangesAsync(File));
    }

    [Theory]
    [InlineData(Stations, "Tipo 2 (CA monofásica, 7,4 kW)")]
    [InlineData(Stations, "CCS2 (CC, 60 kW)")]
    [InlineData(Drivers, "até 01/02/2099")]
    public async Task A_preview_is_in_the_language_of_its_reader(string file, string text)
    {
        using HttpRequestMessage request = new(HttpMethod.Post, "/control/v1/spreadsheets/preview");
        request.Content = new StringContent(file);
        request.Headers.AcceptLanguage.ParseAdd("pt-BR");

        using HttpResponseMessage response = await _node.SendAsync(request);

        SheetPreviewAnswer preview = JsonSerializer.Deserialize(
            await response.Content.ReadAsStringAsync(Stop),
            ControlJson.Default.SheetPreviewAnswer)!;
        Assert.Contains(text, string.Concat(preview.Rows.SelectMany(each => each.Details)));
    }

    [Fact]
    public async Task The_search_finds_an_EVSE_by_its_address_and_by_its_official_ID()
    {
        await ImportAsync(Columns + $"""
            A,{Mall},1,CCS2,60,BR*ABC*E77
            B,Beach,Rua Chile 5,Salvador,-12.9,-38.4,1,CCS2,60,garage
            """);

        Assert.Equal("B", await FindAsync("rua chile 5, salvador"));
        Assert.Equal("A", await FindAsync("br*abc*e77"));
        Assert.Equal("B", await FindAsync("BR*AAA*EGARAGE"));

        // Partners know this EVSE only by its own official ID.
        Assert.Equal("B", await FindAsync("BR*AAA*E"));

        async Task<string> FindAsync(string text) =>
            string.Concat((await SearchAsync(text)).Evses.Select(each => each.Station));
    }

    [Fact]
    public async Task An_uptime_is_marked_if_a_restore_lies_in_its_range()
    {
        await ImportAsync(Stations);
        Assert.Equal("False False False", await MarksAsync());
        long atMs = DateTimeOffset.UtcNow.AddDays(-10).ToUnixTimeMilliseconds();

        _node.Services.GetRequiredService<NodeStore>().Gaps.Add(new(atMs, atMs, true, true));

        Assert.Equal("False True True", await MarksAsync());

        async Task<string> MarksAsync() => string.Join(' ', await Task.WhenAll(
            from route in (string[])["overview?days=7", "overview?days=30", "evses"]
            select IsMarkedAsync(route)));

        async Task<bool> IsMarkedAsync(string route) => $"{await _node.CallAsync($"GET /{route}")}"
            .Contains("\"uptimeSince\":\"", StringComparison.Ordinal);
    }

    private async Task<string[]> ProblemsAsync(string file) =>
    [
        .. (await PreviewAsync(file)).Problems
            .SelectMany(each => each.Lines!, (each, line) => $"{line} {each.Column}")
            .Order(StringComparer.Ordinal),
    ];

    private async Task<string> PlugsAsync(string file) =>
        string.Concat(Assert.Single((await PreviewAsync(file)).Rows).Details);

    private async Task<string> WarningAsync(string file, string words) => Assert.Single(
        (await PreviewAsync(file)).Warnings, x => x.Contains(words, StringComparison.Ordinal));

    private async Task<StaffSearchAnswer> SearchAsync(string text) =>
        (await _node.CallAsync("POST /search", $$"""{"text":"{{text}}"}"""))
            .Deserialize(ControlJson.Default.StaffSearchAnswer)!;

    private async Task<SheetPreviewAnswer> PreviewAsync(string file) =>
        (await _node.CallAsync("POST /spreadsheets/preview", file))
            .Deserialize(ControlJson.Default.SheetPreviewAnswer)!;

    /// <summary>Lists the added and the changed records of each kind.</summary>
    private async Task<string> ChangesAsync(string file)
    {
        SheetPreviewAnswer preview = await PreviewAsync(file);
        Assert.Empty(preview.Problems);
        return string.Join(", ", preview.Counts.Where(each => each.Added + each.Changed > 0)
            .Select(each => $"{each.Kind} {each.Added}+{each.Changed}"));
    }

    private async Task RejectAsync(string file, int line, string column)
    {
        SheetProblemAnswer problem = Assert.Single((await PreviewAsync(file)).Problems);
        Assert.Equal((line, column), (problem.Line, problem.Column));
        await _node.CallAsync("POST /spreadsheets", file, 400);
    }

    private async Task<string?> ImportAsync(string file)
    {
        JsonElement started = await _node.CallAsync("POST /spreadsheets", file);
        ImportRunAnswer run = await Eventually.UntilAsync(
            () => new SetupClient(_control).ImportAsync(Stop), each => each.State != "RUNNING");
        Assert.Empty(run.Failures);
        Assert.Equal("DONE", run.State);
        return started.GetProperty("access").GetString();
    }
}
