using System.Net;
using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>
/// Company A makes a backup, revokes and enrolls devices, and loses its disk. It is then restored
/// as the manual describes. Its drivers charge at B.
/// </summary>
public sealed class RestoreTests : IAsyncDisposable
{
    private const string Blocked = "04AA000001";
    private const string Valid = "04AA000002";

    private static readonly Site s_own = OutsideNetwork.SiteOf(0);
    private static readonly Site s_other = OutsideNetwork.SiteOf(1);

    private readonly OutsideNetwork _network = new();
    private readonly List<IAsyncDisposable> _started = [];
    private readonly string _events;
    private readonly string _backup;

    public RestoreTests()
    {
        _events = _network.NewFolder();
        _backup = Path.Combine(_network.NewFolder(), "aratu.backup");
    }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private Company A => _network.A;

    private Company B => _network.B;

    [Fact(Timeout = Waiting.TestMs)]
    public async Task Shipped_events_keep_revocations_enrollments_and_reservations()
    {
        CheckLevel.RequireTool("mosquitto-clients", MosquittoCar.CanRun);
        await StartAsync(_network.All, TestContext.Current.CancellationToken);
        await OpenAsync(s_other, B);
        MosquittoCar revoked = await CarAsync("revoked");
        await RunAsync("card", "add", Blocked);
        await RunAsync("backup", "--out", _backup);

        string token = (await RunAsync("token", "create", "monitor")).Trim();
        await RunAsync("device", "revoke", "car/revoked");
        await RunAsync("card", "block", Blocked);
        await OpenAsync(s_own, A);
        MosquittoCar late = await CarAsync("late");
        string trip = await ReserveAsync(late, 1);
        await ShippedAsync();

        string output = await RestoreAsync("--events", _events);
        Assert.DoesNotContain("confirm", output, StringComparison.Ordinal);
        Assert.Contains("bad user name", await LoginAsync(revoked), StringComparison.Ordinal);
        Assert.Equal("", await LoginAsync(late));
        Assert.Contains(trip, (await ControlAsync("cars/late/trips")).ToJsonString());
        Assert.True(await WorksAsync(token));
        Assert.Contains("BLOCKED", await RunAsync("card", "list", "--json"));
        await OnlineAsync(A);
        await _network.OneRootAsync(Stop);
        await ShippedAsync();
    }

    [Fact(Timeout = Waiting.TestMs, Explicit = true)]
    public async Task Without_events_nothing_spends_money_until_the_operator_confirms_it()
    {
        RequireTools();
        await StartAsync(_network.All, TestContext.Current.CancellationToken);
        await OpenAsync(s_other, B);
        await OpenAsync(s_own, A);
        MosquittoCar revoked = await CarAsync("revoked");
        MosquittoCar kept = await CarAsync("kept");
        await RunAsync("card", "add", Blocked);
        await RunAsync("card", "add", Valid);
        string token = (await RunAsync("token", "create", "monitor")).Trim();
        await RunAsync("backup", "--out", _backup);

        await RunAsync("device", "revoke", "car/revoked");
        await RunAsync("card", "block", Blocked);
        string trip = await ReserveAsync(kept, 1);
        using CardReader reader = await AddChargerAsync();
        await ChargeAsync(reader, cdrs: 1);

        string output = await RestoreAsync();
        Assert.Contains("tomada restore confirm --stations", output, StringComparison.Ordinal);
        Assert.Contains("unavailable", await LoginAsync(revoked), StringComparison.Ordinal);
        Assert.Contains("unavailable", await LoginAsync(kept), StringComparison.Ordinal);
        await HealthAsync("restore-unconfirmed", isFailing: true);
        await Eventually.UntilAsync(
            () => ControlAsync("restore"),
            seen => seen["lostTrips"]!.AsArray().Count == 1
                && seen["lostSessions"]!.AsArray().Count == 1,
            "the lost trip and session");
        Assert.Contains(trip, await RunAsync("restore", "status"), StringComparison.Ordinal);
        await _network.OneRootAsync(Stop);
        Assert.False(await reader.AuthorizeAsync(Blocked, Stop));
        Assert.False(await reader.AuthorizeAsync(Valid, Stop));
        Assert.Equal(1, CountBlockedAtB());
        Assert.False(await WorksAsync(token));

        await RunAsync("restore", "confirm", "--stations");
        await OnlineAsync(A);
        await RunAsync("device", "revoke", "car/revoked");
        await RunAsync("card", "block", Blocked);
        Assert.Equal(1, (await A.RunAsync(Stop, "restore", "confirm", "car/revoked")).ExitCode);
        await RunAsync("restore", "confirm", "car/kept", "--cards");
        await RunAsync("staff", "confirm");
        Assert.True(await WorksAsync(token));
        await HealthAsync("restore-unconfirmed", isFailing: false);
        Assert.Contains("bad user name", await LoginAsync(revoked), StringComparison.Ordinal);
        Assert.Equal("", await LoginAsync(kept));
        Assert.False(await reader.AuthorizeAsync(Blocked, Stop));
        await ChargeAsync(reader, cdrs: 2);
    }

    [Fact(Timeout = Waiting.TestMs, Explicit = true)]
    public async Task A_charge_that_ends_during_the_outage_is_billed_once_after_the_restore()
    {
        RequireTools();
        await StartAsync(_network.All, TestContext.Current.CancellationToken);
        await RunAsync("backup", "--out", _backup);

        // Only the events have the charging station, its transaction and the voucher.
        Assert.Equal(0, (await B.RunAsync(Stop, "card", "add", Valid)).ExitCode);
        using CardReader reader = await OcppSite.AddAsync(A, Stop);
        await reader.BootAsync(Stop);
        Task restored = Task.CompletedTask;
        reader.Midway = async () =>
        {
            await ShippedAsync();
            await A.KillAsync();
            restored = RestoreLostAsync("--events", _events);
        };
        await ChargeAsync(reader, cdrs: 1, energyWh: 101);
        await restored;

        reader.Midway = () => Task.CompletedTask;
        await ChargeAsync(reader, cdrs: 2, energyWh: 102);
        await _network.OneRootAsync(Stop);
        JsonNode cdrs = (await B.ControlAsync("/control/v1/cdrs", null, Stop)).Json;
        Assert.Equal(
            [101, 102], cdrs["items"]!.AsArray().Select(each => (int)each!["energyWh"]!).Order());
    }

    [Fact(Timeout = Waiting.TestMs, Explicit = true)]
    public async Task A_hung_shipment_delays_nothing_and_a_sole_member_gets_its_blocks_back()
    {
        RequireTools();
        await StartAsync([A], TestContext.Current.CancellationToken);
        await RunAsync("backup", "--out", _backup);
        await ShippedAsync();

        // Opening a named pipe blocks the shipper, as a hung mount does.
        string invoices = Directory.CreateDirectory(Path.Combine(A.Data, "invoices")).FullName;
        string pipe = Path.Combine(invoices, "hung");
        await using (OutsideProcess create = OutsideProcess.Start("mkfifo", [pipe]))
        {
            Assert.Equal(0, (await create.EndAsync(Stop)).ExitCode);
        }

        await HealthAsync("shipping-behind", isFailing: true);
        await OpenAsync(s_own, A);
        Assert.Equal(1, (await A.RunAsync(Stop, "backup", "shipping")).ExitCode);
        File.Delete(pipe);
        await A.UpdateAsync(OutsideProcess.Today, Stop);
        await ShippedAsync();
        JsonNode before = await A.StatusAsync(Stop);

        Assert.Contains(" blocks", await RestoreAsync("--events", _events));
        Assert.Equal(
            (string?)before["stateRoot"], (string?)(await A.StatusAsync(Stop))["stateRoot"]);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (IAsyncDisposable each in _started)
        {
            await each.DisposeAsync();
        }

        await _network.DisposeAsync();
    }

    private static void RequireTools()
    {
        CheckLevel.RequireTool("mosquitto-clients", MosquittoCar.CanRun);
    }

    private static async Task ConfigureAsync(Company company, string part, JsonObject value)
    {
        JsonNode root = JsonNode.Parse(await File.ReadAllTextAsync(company.Configuration, Stop))!;
        root[part] = value;
        await File.WriteAllTextAsync(company.Configuration, root.ToJsonString(), Stop);
    }

    /// <summary>Returns the client's error in lower case; empty if the login succeeds.</summary>
    private static async Task<string> LoginAsync(MosquittoCar car) => (await car.PublishAsync(
        car.Topic("up/request/history"), car.Envelope("{}", MosquittoCar.NewId()), Stop))
        .Errors.ToLowerInvariant();

    private static async Task<string> ReserveAsync(MosquittoCar car, int number)
    {
        JsonObject leg = new()
        {
            ["evse"] = $"br-bbb/{s_other.Name}-{number}",
            ["window"] = Moment.Window(120, 30),
            ["energyWh"] = 10_000,
        };
        JsonNode reply = await Eventually.UntilAsync(
            () => car.AskAsync("reserve", $$"""{"legs":[{{leg.ToJsonString()}}]}""", Stop),
            seen => (bool)seen["ok"]!,
            "a confirmed reservation");
        return (string)reply["body"]!["trip"]!;
    }

    private static Task<JsonNode> OnlineAsync(Company company) => Eventually.UntilAsync(
        async () => (await company.ControlAsync("/control/v1/stations", null, Stop)).Json,
        seen => seen.AsArray().Any(station => (bool)station!["online"]!),
        $"the charging station of {company.Id} to be online");

    private async Task StartAsync(IReadOnlyList<Company> companies, CancellationToken stop)
    {
        foreach (Company company in companies)
        {
            await company.InitAsync(stop, _network.InitOptions(companies.Count));
        }

        foreach ((Company company, string listen) in
            companies.Zip(OcppSite.FreeAddresses(companies.Count)))
        {
            await ConfigureAsync(company, "ocpp", new() { ["listen"] = listen });
        }

        await ConfigureAsync(A, "backup", new() { ["shipTo"] = _events });
        await TestNetwork.StartAsync(companies, stop);
    }

    private async Task OpenAsync(Site site, Company owner)
    {
        _started.Add(await site.OpenAsync(owner, _network.NewFolder(), Stop));
        await OnlineAsync(owner);
    }

    private async Task<MosquittoCar> CarAsync(string id)
    {
        MosquittoCar car = await MosquittoCar.EnrolAsync(A, id, Stop);
        _started.Add(car);
        return car;
    }

    private async Task<CardReader> AddChargerAsync()
    {
        await B.PublishAsync("PutEvse", s_other.EvseOf(B, 3, new string('1', 64)), Stop);
        Answer added = await B.ControlAsync(
            "/control/v1/ocpp/chargers",
            $$"""{"charger":"CP1","evses":["{{s_other.Evse(B, 3)}}"]}""",
            Stop);
        await B.PublishAsync("SetEvseAvailability", s_other.OfferOf(B, 3), Stop);
        string listen = new Uri((string)added.Json["address"]!).Authority;
        CardReader reader =
            new("CP1", new Uri($"ws://{listen}/ocpp/CP1"), (string)added.Json["password"]!);
        await reader.BootAsync(Stop);
        return reader;
    }

    private async Task ChargeAsync(CardReader reader, int cdrs, int energyWh = 100)
    {
        await Eventually.UntilAsync(
            () => reader.ChargeAsync(Valid, energyWh, Stop), done => done, "a card session");
        await Eventually.UntilAsync(
            () => ControlAsync("cdrs"),
            page => page["items"]?.AsArray().Count == cdrs,
            $"{cdrs} CDRs");
    }

    private async Task<string> RunAsync(params string[] command)
    {
        Ended ended = await A.RunAsync(Stop, command);
        Assert.True(ended.ExitCode == 0, ended.Output + ended.Errors);
        return ended.Output;
    }

    private async Task<bool> WorksAsync(string token) =>
        (await A.SendAsync(HttpMethod.Get, "control", "/control/v1/status", null, token, Stop))
        .Status == HttpStatusCode.OK;

    /// <summary>Reads B's copy of A's card list, which decides about offline starts.</summary>
    private long CountBlockedAtB()
    {
        using SqliteConnection cards =
            new($"Data Source={Path.Combine(B.Data, "cards.db")};Mode=ReadOnly;Pooling=false");
        cards.Open();
        return cards.Select("SELECT sum(is_blocked) FROM listed", row => row.GetInt64(0))[0];
    }

    private async Task<JsonNode> ControlAsync(string path) =>
        (await A.ControlAsync($"/control/v1/{path}", null, Stop)).Json;

    private Task<JsonNode> ShippedAsync()
    {
        DateTimeOffset now = DateTimeOffset.UtcNow;
        return Eventually.UntilAsync(
            () => ControlAsync("shipping"),
            seen => (DateTimeOffset?)seen["shippedUntil"] > now,
            "the events to be shipped");
    }

    private Task<JsonNode> HealthAsync(string code, bool isFailing) => Eventually.UntilAsync(
        () => A.StatusAsync(Stop),
        seen => seen["health"]!.AsArray().Any(each => (string?)each!["code"] == code) == isFailing,
        $"{code} to {(isFailing ? "fail" : "pass")}");

    /// <summary>Destroys A's data directory, restores it and starts the node.</summary>
    private async Task<string> RestoreAsync(params string[] options)
    {
        await A.KillAsync();
        return await RestoreLostAsync(options);
    }

    private async Task<string> RestoreLostAsync(params string[] options)
    {
        Directory.Delete(A.Data, recursive: true);
        string output = await RunAsync(["restore", _backup, .. options]);
        A.Launch();
        await A.RunningAsync(Stop);
        await A.LogsAsync("restored or repaired, so it may lack votes");
        return output;
    }
}
