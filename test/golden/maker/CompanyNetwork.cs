using System.Net;
using Tomada.Ledger;
using Tomada.OcpiSimulator;
using Tomada.Primitives;
using static Tomada.Golden.World;

namespace Tomada.Golden;

/// <summary>
/// Two running companies with an OCPI backend each. The CPO also has an OCPP charging station, and
/// ships its local events.
/// </summary>
internal sealed class CompanyNetwork(string folder) : IAsyncDisposable
{
    public const string ChargerName = "CP-1";

    // Below the range of ephemeral ports. Tests use the same ports on another loopback address.
    private const int GatewayPort = 17_400;
    private const int CpoPort = 17_401;
    private const int EmspPort = 17_403;
    private const int FirstPartnerPort = 17_405;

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

    private readonly List<OcppCharger> _chargers = [];
    private readonly List<SimulatedBackend> _partners = [];

    /// <summary>In Maceió, so that the planner finds it on the way to Recife.</summary>
    public static PutLocation Site { get; } = Location(A, "America/Maceio") with
    {
        City = "Maceió",
        LatitudeE6 = -9_649_000,
        LongitudeE6 = -35_709_000,
    };

    public RunningNode Cpo { get; private set; } = null!;

    public RunningNode Emsp { get; private set; } = null!;

    public RunningNode[] Nodes => [Cpo, Emsp];

    public SimulatedBackend CpoBackend { get; private set; } = null!;

    public SimulatedBackend EmspBackend { get; private set; } = null!;

    public OcppCharger Charger { get; private set; } = null!;

    public string ChargerPassword { get; private set; } = "";

    /// <summary>Whether the CPO writes daily backups beside its events, from its next start.
    /// </summary>
    public bool BacksUpDaily { get; set; }

    public string this[string name] => Path.Combine(folder, name);

    /// <summary>Starts the nodes, and publishes the CPO's location and tariff.</summary>
    /// <param name="rules">The network's rules.</param>
    /// <param name="limits">The eMSP's setting <c>sessions</c>, as JSON.</param>
    public async Task FoundAsync(Rules rules, string? limits = null)
    {
        await Task.WhenAll(InitAsync(A), InitAsync(B));
        if (limits is not null)
        {
            string file = this[$"{B}/tomada.json"];
            JsonNode config = JsonNode.Parse(await File.ReadAllTextAsync(file))!;
            config["sessions"] = JsonNode.Parse(limits);
            await File.WriteAllTextAsync(file, $"{config}\n");
        }

        await LaunchAsync();
        foreach (RunningNode node in Nodes)
        {
            await node.ApplyAsync(new SetRules(rules with { Version = 2, GridMs = 60_000 }));
        }

        await Cpo.ApplyAsync(Site);
        await Cpo.ApplyAsync(new PutTariff(TariffOf(A), PerKwh(2_000_000)));
    }

    /// <summary>Connects both backends and the OCPP 1.6 station.</summary>
    public async Task ConnectAsync()
    {
        CpoBackend = await ConnectAsync(Cpo, BackendRoles.Cpo, CpoPort);
        EmspBackend = await ConnectAsync(Emsp, BackendRoles.Emsp, EmspPort);
        await PublishAsync(Evse(A), Evse(A, 2));
        await Cpo.ControlAsync("ocpp/gateway", new { listen = $"127.0.0.1:{GatewayPort}" });
        (Charger, ChargerPassword) =
            await AddChargerAsync(ChargerName, OcppCharger.Version16, Evse(A), Evse(A, 2));
        await ReportAvailableAsync();
    }

    public async Task PublishAsync(params EvseId[] evses)
    {
        Timestamp until = Timestamp.Parse(OcppCharger.Now).Plus(TimeSpan.FromDays(20));
        foreach (EvseId evse in evses)
        {
            await Cpo.ApplyAsync(Plug(evse));
            await Cpo.ApplyAsync(new SetEvseAvailability(evse, Availability.Available, until));
        }
    }

    public async Task<(OcppCharger Charger, string Password)> AddChargerAsync(
        string name, string version, params EvseId[] evses)
    {
        string password = (await Cpo.RunAsync(
            ["ocpp", "add", name, .. evses.Select(each => $"--evse={each}")]))
            .Trim().Split(' ')[^1];
        return (await ConnectChargerAsync(name, password, version), password);
    }

    /// <summary>Moves the clock of the maker, its backends and every node that starts later.
    /// </summary>
    public static void MoveClock(TimeSpan later)
    {
        StartupHook.ShiftedClock clock = (StartupHook.ShiftedClock)TimeProvider.System;
        clock.Seconds += (long)later.TotalSeconds;
        foreach ((string name, string value) in clock.Variables)
        {
            Environment.SetEnvironmentVariable(name, value);
        }
    }

    /// <summary>Restarts the nodes at a later time. The first OCPP station reconnects.</summary>
    /// <param name="later">How long the nodes are stopped.</param>
    /// <param name="losesJournal">Whether the eMSP must restore its <c>drivers.db</c> from a backup
    /// of the time of the stop. That leaves a gap.</param>
    public async Task RestartAsync(TimeSpan later, bool losesJournal = false)
    {
        await Task.WhenAll(Nodes.Select(each => each.StopAsync()));
        Array.ForEach(Nodes, each => each.Dispose());
        string backup = this["br-bbb.backup"];
        if (losesJournal)
        {
            await Emsp.RunAsync("backup", "--out", backup);
        }

        MoveClock(later);
        if (losesJournal)
        {
            Array.ForEach(Directory.GetFiles(this[B.Value], "drivers.db*"), File.Delete);
            Console.WriteLine(await Emsp.RunAsync("recover", "--backup", backup, "--yes"));
            File.Delete(backup);
        }

        await LaunchAsync();
        if (losesJournal)
        {
            await Emsp.RunAsync("restore", "confirm", "--cars", "--cards");
        }

        // A decision proves that the nodes have found each other.
        await Cpo.ApplyAsync(Site);
        if (Charger is not null)
        {
            Charger =
                await ConnectChargerAsync(ChargerName, ChargerPassword, OcppCharger.Version16);
            await ReportAvailableAsync();
        }
    }

    /// <summary>Connects an eMSP or a hub outside the network to the CPO.</summary>
    /// <param name="name">The name of the connection.</param>
    /// <param name="party">The partner's party.</param>
    /// <param name="kind"><c>EMSP</c> or <c>HUB</c>.</param>
    public async Task<SimulatedBackend> AddPartnerAsync(string name, string party, string kind)
    {
        SimulatedBackend partner = await SimulatedBackend.StartAsync(new BackendOptions
        {
            Party = party,
            Roles = BackendRoles.Emsp,
            Cards = 1,
            Listen = new IPEndPoint(IPAddress.Loopback, FirstPartnerPort + _partners.Count),
            StateFile = this[$"{party.ToLowerInvariant()}.backend.json"],
        });
        _partners.Add(partner);
        await Cpo.ControlAsync("ocpi/connections", new
        {
            name,
            parties = (string[])[party],
            partner = kind,
            url = partner.VersionsUrl,
            token = partner.TokenA,
        });
        return partner;
    }

    /// <summary>Imports two invented roads into the CPO's data directory.</summary>
    public async Task ImportRoadsAsync()
    {
        await File.WriteAllTextAsync(this["roads.osm"], Roads);
        await ReleasedProgram.RunAsync(
            "import", "osm", this["roads.osm"], "--out", this["br-aaa/roads.graph"]);
    }

    public Task WritePassphraseAsync() =>
        File.WriteAllTextAsync(this["passphrase.txt"], "the passphrase of golden data\n");

    public async Task BackUpAsync()
    {
        await WritePassphraseAsync();
        await Cpo.RunAsync(
            "backup", "--out", this["br-aaa.backup"], "--passphrase-file", this["passphrase.txt"]);
    }

    /// <summary>Stops the eMSP, kills the CPO after its last shipment, and returns the time.
    /// </summary>
    public async Task<DateTimeOffset> StopAsync()
    {
        DateTimeOffset recorded = TimeProvider.System.GetUtcNow();
        await Eventually.UntilAsync(
            () => Cpo.ControlAsync("shipping"),
            shipping => (DateTimeOffset?)shipping["shippedUntil"] > recorded);
        await Emsp.StopAsync();
        await Cpo.KillAsync();
        return TimeProvider.System.GetUtcNow();
    }

    public async ValueTask DisposeAsync()
    {
        Cpo?.Dispose();
        Emsp?.Dispose();
        foreach (IAsyncDisposable? each in
            (IAsyncDisposable?[])[.. _chargers, .. _partners, CpoBackend, EmspBackend])
        {
            await (each?.DisposeAsync() ?? ValueTask.CompletedTask);
        }
    }

    private async Task<OcppCharger> ConnectChargerAsync(
        string name, string password, string version)
    {
        await Eventually.UntilAsync(
            () => Cpo.ControlAsync("ocpp/gateway"), gateway => (bool)gateway["isListening"]!);
        _chargers.Add((await Eventually.UntilAsync(
            () => OcppCharger.ConnectAsync(
                new Uri($"ws://127.0.0.1:{GatewayPort}/"), name, password, version, default),
            charger => charger is not null))!);
        return _chargers[^1];
    }

    private async Task ReportAvailableAsync()
    {
        await Charger.ReportAsync(1, "Available", default);
        await Charger.ReportAsync(2, "Available", default);
    }

    private async Task InitAsync(CompanyId company)
    {
        const string AnyPort = "127.0.0.1:0";
        await ReleasedProgram.RunAsync(
            "init", "--data", this[company.Value], "--company", company.Value,
            "--name", $"Company {company}", "--network", "golden-companies",
            "--code", "golden-companies-invitation-code", "--founders", "2", "--interface", "lo",
            "--group", "239.255.77.8", "--port", "27708",
            "--peer", AnyPort, "--mqtt", AnyPort, "--http", AnyPort, "--control", AnyPort);
    }

    private async Task<SimulatedBackend> ConnectAsync(RunningNode node, BackendRoles role, int port)
    {
        SimulatedBackend backend = await SimulatedBackend.StartAsync(new BackendOptions
        {
            Party = node.Company.ToUpperInvariant(),
            Roles = role,
            Listen = new IPEndPoint(IPAddress.Loopback, port),
            StateFile = this[$"{node.Company}.backend.json"],
        });
        await node.ControlAsync("ocpi/listener", new { listen = $"127.0.0.1:{port + 1}" });
        await node.ControlAsync("ocpi/connections", new
        {
            name = "backend",
            parties = (string[])[backend.Options.Party],
            role = $"{role}",
            url = backend.VersionsUrl,
            token = backend.TokenA,
        });
        return backend;
    }

    private async Task LaunchAsync()
    {
        string events = Directory.CreateDirectory(this["events"]).FullName;
        // Variables keep the paths out of tomada.json and the backup.
        List<(string, string)> variables = [("TOMADA_BACKUP_SHIP_TO", events)];
        if (BacksUpDaily)
        {
            variables.Add(("TOMADA_BACKUP_PASSPHRASE_FILE", this["passphrase.txt"]));
        }

        Cpo = new RunningNode(this[A.Value], [.. variables]);
        Emsp = new RunningNode(this[B.Value]);
        foreach (RunningNode node in Nodes)
        {
            await Eventually.UntilAsync(
                node.StatusAsync, status => status?["reachable"]!.AsArray().Count == 1);
        }
    }
}
