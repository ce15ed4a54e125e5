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

    /// <summary>In Maceió, so that the planner finds it on the way to Recife.</summary>
    public static PutLocation Site { get; } = Location(A, "America/Maceio") with
    {
        City = "Maceió",
        LatitudeE6 = -9_649_000,
        LongitudeE6 = -35_709_000,
    };

    public RunningNode Cpo { get; private set; } = null!;

    public RunningNode Emsp { get; private set; } = null!;

    public SimulatedBackend CpoBackend { get; private set; } = null!;

    public SimulatedBackend EmspBackend { get; private set; } = null!;

    public OcppCharger Charger { get; private set; } = null!;

    public string ChargerPassword { get; private set; } = "";

    public string this[string name] => Path.Combine(folder, name);

    public async Task StartAsync()
    {
        string events = Directory.CreateDirectory(this["events"]).FullName;
        // A variable keeps the path out of tomada.json and the backup.
        Cpo = new RunningNode(await InitAsync(A), ("TOMADA_BACKUP_SHIP_TO", events));
        Emsp = new RunningNode(await InitAsync(B));
        foreach (RunningNode node in (RunningNode[])[Cpo, Emsp])
        {
            await Eventually.UntilAsync(node.StatusAsync, status => status is not null);
            await node.ApplyAsync(
                new SetRules(Rules.Default with { Version = 2, GridMs = 60_000 }));
        }

        CpoBackend = await ConnectAsync(Cpo, BackendRoles.Cpo, CpoPort);
        EmspBackend = await ConnectAsync(Emsp, BackendRoles.Emsp, EmspPort);
        await AddChargerAsync();
    }

    public async ValueTask DisposeAsync()
    {
        Cpo?.Dispose();
        Emsp?.Dispose();
        foreach (IAsyncDisposable? each in (IAsyncDisposable?[])[Charger, CpoBackend, EmspBackend])
        {
            await (each?.DisposeAsync() ?? ValueTask.CompletedTask);
        }
    }

    private async Task<string> InitAsync(CompanyId company)
    {
        const string AnyPort = "127.0.0.1:0";
        await ReleasedProgram.RunAsync(
            "init", "--data", this[company.Value], "--company", company.Value,
            "--name", $"Company {company}", "--network", "golden-companies",
            "--code", "golden-companies-invitation-code", "--founders", "2", "--interface", "lo",
            "--group", "239.255.77.8", "--port", "27708",
            "--peer", AnyPort, "--mqtt", AnyPort, "--http", AnyPort, "--control", AnyPort);
        return this[company.Value];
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

    private async Task AddChargerAsync()
    {
        Timestamp until = Timestamp.Parse(OcppCharger.Now).Plus(TimeSpan.FromDays(20));
        await Cpo.ApplyAsync(Site);
        await Cpo.ApplyAsync(new PutTariff(TariffOf(A), PerKwh(2_000_000)));
        foreach (EvseId evse in (EvseId[])[Evse(A), Evse(A, 2)])
        {
            await Cpo.ApplyAsync(Plug(evse));
            await Cpo.ApplyAsync(new SetEvseAvailability(evse, Availability.Available, until));
        }

        await Cpo.ControlAsync("ocpp/gateway", new { listen = $"127.0.0.1:{GatewayPort}" });
        ChargerPassword = (await Cpo.RunAsync(
            "ocpp", "add", ChargerName, "--evse", $"{Evse(A)}", "--evse", $"{Evse(A, 2)}"))
            .Trim().Split(' ')[^1];
        await Eventually.UntilAsync(
            () => Cpo.ControlAsync("ocpp/gateway"), gateway => (bool)gateway["isListening"]!);
        Charger = (await Eventually.UntilAsync(
            () => OcppCharger.ConnectAsync(
                new Uri($"ws://127.0.0.1:{GatewayPort}/"), ChargerName, ChargerPassword, default),
            charger => charger is not null))!;
        await Charger.ReportAsync(1, "Available", default);
        await Charger.ReportAsync(2, "Available", default);
    }
}
