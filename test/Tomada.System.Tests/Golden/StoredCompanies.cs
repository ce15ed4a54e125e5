using System.Net;
using System.Security.Cryptography;
using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;
using Tomada.OcpiSimulator;

namespace Tomada.Golden.Tests;

/// <summary>
/// Runs the two companies that a release stored with today's program. Whatever the date, their
/// clock shows a fixed time after the release's nodes stopped.
/// </summary>
internal sealed class StoredCompanies : IAsyncDisposable
{
    public const string Archive = "companies.tar.br";

    private const string StoredHost = "127.0.0.1";

    private readonly Unpacked _files;
    private readonly List<SimulatedBackend> _backends = [];

    // Nodes and backends have stored each other's ports. On a loopback address of their own, they
    // can use those ports while other tests run.
    private readonly IPAddress _host = new([127, 77, .. RandomNumberGenerator.GetBytes(2)]);

    public StoredCompanies(string release, string archive = Archive, int minutesLater = 10)
    {
        _files = Release.Of(release).Unpack(archive);
        Facts = JsonNode.Parse(File.ReadAllText(this["facts.json"]))!;
        DateTimeOffset resumed = ((DateTimeOffset)Facts["stoppedAt"]!).AddMinutes(minutesLater);
        Clock = StartupHook.ShiftedClock.StartAt(resumed);
        Company[] both = StoredNodes.Prepare(_files, Clock);
        (Cpo, Emsp) = (both[0], both[1]);
        string multicast = $"{JsonNode.Parse(File.ReadAllText(Cpo.Configuration))!["multicast"]}";
        foreach (Company company in both)
        {
            company.Variables = [.. Clock.Variables, ("TOMADA_MULTICAST", multicast)];
        }
    }

    public Company Cpo { get; }

    public Company Emsp { get; }

    /// <summary>What the charging station and the backends remember.</summary>
    public JsonNode Facts { get; }

    public StartupHook.ShiftedClock Clock { get; }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public string this[string name] => _files[name];

    /// <summary>Calls the control API, with POST if there is a body. It must succeed.</summary>
    public static async Task<JsonNode> ControlAsync(
        Company company, string path, string? body = null)
    {
        Answer answer = await company.ControlAsync($"/control/v1/{path}", body, Stop);
        Assert.True(answer.Status == HttpStatusCode.OK, $"{path}: {answer}");
        return answer.Json;
    }

    /// <summary>Waits only until they run, because a restored node lacks a quorum.</summary>
    public async Task StartAsync(params Company[] companies)
    {
        MoveToOwnHost(companies);
        Array.ForEach(companies, each => each.Launch());
        await Task.WhenAll(companies.Select(each => each.RunningAsync(Stop)));
    }

    /// <summary>Prepares their data directories for a start.</summary>
    public void MoveToOwnHost(params Company[] companies)
    {
        MoveToOwnHost(Path.Combine(Cpo.Data, "ocpp", "listen"));
        MoveToOwnHost(Path.Combine(Cpo.Data, "ocpp", "gateway.json"));
        Array.ForEach(companies, MoveConnections);
    }

    /// <summary>Replaces the CPO's data directory with its backup. A release stored either
    /// a manual one, or the daily one beside the events.</summary>
    public async Task RestoreCpoAsync(params string[] options)
    {
        string backup = Assert.Single(
            Directory.GetFiles(_files.Path, $"{Cpo.Id}*.backup", SearchOption.AllDirectories));
        Directory.Delete(Cpo.Data, recursive: true);
        await using OutsideProcess restore = OutsideProcess.Start(
            Cpo.Program,
            [
                "restore", backup, "--data", Cpo.Data,
                "--passphrase-file", this["passphrase.txt"], .. options,
            ],
            Cpo.Variables);
        Ended ended = await restore.EndAsync(Stop);
        Assert.True(ended.ExitCode == 0, $"{ended}");
    }

    /// <summary>Starts a backend that has its registration and no object of the node.</summary>
    public Task<SimulatedBackend> StartBackendAsync(Company company) =>
        StartBackendAsync(company.Id, company == Cpo ? BackendRoles.Cpo : BackendRoles.Emsp);

    /// <summary>The same for any party, such as a roaming partner.</summary>
    public async Task<SimulatedBackend> StartBackendAsync(string party, BackendRoles roles)
    {
        string state = this[$"{party}.backend.json"];
        MoveToOwnHost(state);
        _backends.Add(await SimulatedBackend.StartAsync(new BackendOptions
        {
            Party = party.ToUpperInvariant(),
            Roles = roles,
            Listen = new IPEndPoint(_host, 0),
            StateFile = state,
            Time = Clock,
        }));
        return _backends[^1];
    }

    /// <summary>Logs the charging station in with its stored password.</summary>
    public Task<OcppCharger> ConnectChargerAsync() =>
        ConnectChargerAsync($"{Facts["charger"]}", $"{Facts["password"]}", OcppCharger.Version16);

    public async Task<OcppCharger> ConnectChargerAsync(string name, string password, string version)
    {
        JsonNode gateway = await Eventually.UntilAsync(
            () => ControlAsync(Cpo, "ocpp/gateway"), gateway => (bool)gateway["isListening"]!);
        return Assert.IsType<OcppCharger>(await OcppCharger.ConnectAsync(
            new Uri($"ws://{gateway["listen"]}/"), name, password, version, Stop));
    }

    /// <summary>Ends the OCPP 1.6 transaction that has this name in the facts.</summary>
    public Task StopAsync(OcppCharger charger, string transaction, int meterWh) =>
        charger.CallAsync(
            "StopTransaction",
            new JsonObject
            {
                ["transactionId"] = (int)Facts[transaction]!,
                ["meterStop"] = meterWh,
                ["timestamp"] = Clock.GetUtcNow(),
                ["reason"] = "EVDisconnected",
            },
            Stop);

    public async ValueTask DisposeAsync()
    {
        foreach (IAsyncDisposable each in (IAsyncDisposable[])[Cpo, Emsp, .. _backends])
        {
            await each.DisposeAsync();
        }

        _files.Dispose();
    }

    private void MoveToOwnHost(string file) => File.WriteAllText(
        file, File.ReadAllText(file).Replace(StoredHost, $"{_host}", StringComparison.Ordinal));

    private void MoveConnections(Company company)
    {
        // Any other connection would leave the pages with outdated checksums.
        using SqliteConnection db =
            SqliteFiles.Connect(Path.Combine(company.Data, "ocpi.db"), SqliteOpenMode.ReadWrite);
        using SqliteCommand update = new(
            $"""
            UPDATE connections SET json = replace(json, '{StoredHost}', $host);
            UPDATE listener SET listen = replace(listen, '{StoredHost}', $host);
            """,
            db);
        update.Parameters.AddWithValue("$host", $"{_host}");
        update.ExecuteNonQuery();
    }
}
