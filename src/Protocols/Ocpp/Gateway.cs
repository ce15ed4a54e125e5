using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Tomada.Common;
using Tomada.Node.Sqlite;

namespace Tomada.Ocpp;

/// <summary>A gateway's file cannot be used; the message says why.</summary>
public sealed class GatewayConfigException(string message) : Exception(message);

/// <summary>How a gateway runs.</summary>
public sealed record GatewayOptions
{
    /// <summary>
    /// A <see cref="GatewayConfig"/>; beside it each charger has a folder of its own.
    /// </summary>
    public required string ConfigFile { get; init; }

    /// <summary>Where the company's broker is, when the file's word does not count.</summary>
    public string? Broker { get; init; }

    /// <summary>Overrides the file's <c>brokerAuthority</c>. Empty turns TLS off.</summary>
    public string? BrokerAuthority { get; init; }

    /// <summary>Where to listen, when the file's word does not count.</summary>
    public IPEndPoint? Listen { get; init; }

    /// <summary>Whether it runs inside a node, and so on that node's machine.</summary>
    public bool IsEmbedded { get; init; }

    /// <inheritdoc cref="Devices.LinkOptions.IsBrokerInProcess"/>
    public bool IsBrokerInProcess { get; init; }

    /// <summary>Of which chargers every message is told; default: of none.</summary>
    public Func<string, bool> IsTraced { get; init; } = _ => false;

    /// <summary>How long it waits for chargers.</summary>
    public Patience Patience { get; init; } = new();

    /// <summary>How often a sign of life is sent that no charger has to answer.</summary>
    public TimeSpan PingInterval { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The wall clock.</summary>
    public TimeProvider Wall { get; init; } = TimeProvider.System;
}

/// <summary>
/// What chargers that speak OCPP connect to. To the company each of them is an ordinary station.
/// </summary>
public sealed class Gateway
{
    // A node reads the file every few seconds, and it can list thousands of stations.
    private static volatile ParsedFile? s_parsed;

    private readonly GatewayOptions _options;
    private readonly ConcurrentDictionary<string, Running> _chargers =
        new(StringComparer.OrdinalIgnoreCase);

    private volatile Dictionary<string, (string Charger, ChargerEvse Evse)> _plugs = [];
    private volatile Refusals? _refusals;
    private ImmutableArray<PowerLimit> _powerLimits = [];
    private string? _storeFailure;
    private string? _reloadFailure;
    private string? _copyFailure;

    /// <param name="options">How it runs.</param>
    /// <param name="progress">Told what happens; from any thread.</param>
    public Gateway(GatewayOptions options, IProgress<ChargerEvent> progress)
    {
        _options = options;
        Progress = progress;
    }

    /// <summary>Where chargers connect, once that is known.</summary>
    public IPEndPoint? EndPoint { get; private set; }

    /// <summary>Present if the certificate expires soon, or its files cannot be used.</summary>
    public string? CertificateProblem { get; private set; }

    /// <summary>Explains each damaged file of an earlier release that is still there.</summary>
    public IEnumerable<string> Damage => _chargers
        .SelectMany(each => each.Value.Charger.DamagedFiles)
        .Where(File.Exists)
        .Select(ReleasedFiles.Explain);

    internal IProgress<ChargerEvent> Progress { get; }

    internal CancellationToken Stopping { get; private set; }

    internal TimeSpan PingInterval => _options.PingInterval;

    private string Folder => Path.GetDirectoryName(Path.GetFullPath(_options.ConfigFile))!;

    /// <summary>Reads the file of a gateway.</summary>
    /// <exception cref="GatewayConfigException">It is missing or wrong.</exception>
    public static GatewayConfig Read(string path)
    {
        try
        {
            using FileStream file = File.OpenRead(path);
            byte[] hash = SHA256.HashData(file);
            if (s_parsed is { } parsed && parsed.Hash.SequenceEqual(hash))
            {
                return parsed.Config;
            }

            byte[] bytes = File.ReadAllBytes(path);
            using JsonDocument document = JsonDocument.Parse(
                bytes, new JsonDocumentOptions { AllowDuplicateProperties = false });
            if (!GatewayConfig.Codec.TryReadJson(
                document.RootElement, out GatewayConfig? config, out string? why))
            {
                throw new GatewayConfigException($"{path}: {why}");
            }

            s_parsed = new ParsedFile(SHA256.HashData(bytes), config);
            return config;
        }
        catch (Exception unreadable) when (unreadable
            is IOException or UnauthorizedAccessException or JsonException)
        {
            throw new GatewayConfigException(
                $"cannot read {path}: {unreadable.Message} 'tomada ocpp add' creates this file.");
        }
    }

    /// <summary>The folder of one charger.</summary>
    /// <param name="folder">Of the gateway's file.</param>
    /// <param name="station">The charger's name as a station.</param>
    public static string FolderOf(string folder, string station) =>
        Path.Combine(folder, GatewayDatabase.ChargersFolder, station);

    /// <summary>Serves until cancelled; takes up chargers that the file names meanwhile.</summary>
    /// <exception cref="GatewayConfigException">The file, a certificate or an address cannot be
    /// used.</exception>
    public async Task RunAsync(CancellationToken ct)
    {
        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(ct);
        Stopping = stop.Token;
        using FileStream own = TakeFolder();
        DateTime changed = File.GetLastWriteTimeUtc(_options.ConfigFile);
        GatewayConfig config = Read(_options.ConfigFile);
        using GatewayStore store =
            new(GatewayTables.Open(Folder, _options, Warn), OcppLimits.SyncPause);
        try
        {
            await ListenAsync(config, changed, store, stop).ConfigureAwait(false);
        }
        finally
        {
            await StopChargersAsync(stop).ConfigureAwait(false);
            Maintain(store);
            CopyRecords();
        }
    }

    private async Task ListenAsync(
        GatewayConfig config, DateTime changed, GatewayStore store, CancellationTokenSource stop)
    {
        CancellationToken ct = stop.Token;
        IPEndPoint listen = _options.Listen ?? ParseEndPoint("listen", config.Listen);
        await FollowAsync(config, store).ConfigureAwait(false);
        GatewayCertificate? certificate = config.Tls is { } tls ? new(Folder, tls) : null;
        await using WebApplication app =
            await StartAsync(listen, certificate, ct).ConfigureAwait(false);
        EndPoint = new IPEndPoint(listen.Address, new Uri(app.Urls.First()).Port);
        Progress.Report(new ChargerEvent.Listening(
            string.Empty, $"{(certificate is null ? "ws" : "wss")}://{EndPoint}/"));
        PowerSharing power = new(_options, Progress);
        LocalList localList = new(Folder);
        Task orders = OperatorOrders.ServeAsync(Folder, ExecuteAsync, Warn, ct);
        Task copying = Task.CompletedTask;
        try
        {
            using PeriodicTimer timer = new(OcppLimits.LookInterval);
            while (await timer.WaitForNextTickAsync(ct).ConfigureAwait(false))
            {
                DateTime now = File.GetLastWriteTimeUtc(_options.ConfigFile);
                if (now != changed && await TryReloadAsync(store).ConfigureAwait(false))
                {
                    changed = now;
                }

                Maintain(store);
                if (copying.IsCompleted)
                {
                    // A slow network share must not delay the power limits.
                    await copying.ConfigureAwait(false);
                    copying = Task.Run(CopyRecords, ct);
                }

                LookAt(certificate);
                power.Look(_powerLimits, _chargers.Select(each => each.Value.Charger));
                var cards = localList.Read();
                foreach ((_, Running each) in _chargers)
                {
                    each.Charger.Manager.Follow(cards);
                }
            }
        }
        finally
        {
            await Task.WhenAll(StopChargersAsync(stop), orders, copying)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task StopChargersAsync(CancellationTokenSource stop)
    {
        await stop.CancelAsync().ConfigureAwait(false);
        await Task.WhenAll(_chargers.Values.Select(each => each.Work))
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>A failure is logged once, and the next call tries again.</summary>
    private void Maintain(GatewayStore store)
    {
        try
        {
            store.Maintain();
            _storeFailure = null;
        }
        catch (IOException failure)
        {
            WarnOnce(ref _storeFailure, failure.Message);
        }
    }

    private void CopyRecords()
    {
        bool isWanted = !_options.IsEmbedded && GatewayDatabase.AreCopiesRequested(Folder);
        string? firstFailure = null;
        foreach ((_, Running each) in _chargers)
        {
            try
            {
                each.Charger.Copy.Update(isWanted);
            }
            catch (Exception failure) when (Files.IsFailure(failure))
            {
                firstFailure ??= $"cannot copy the records for backups: {failure.Message}";
            }
        }

        WarnOnce(ref _copyFailure, firstFailure);
    }

    /// <summary>Serves a request that another listener has accepted.</summary>
    /// <param name="context">A charging station's connection, or a request to /plug.</param>
    /// <param name="isAllowed">Returns whether that listener serves a charging station.</param>
    public Task ServeAsync(HttpContext context, Func<ChargerConfig, bool> isAllowed)
    {
        if (_refusals is { } refusals && !Stopping.IsCancellationRequested)
        {
            return GatewayServer.ServeSharedAsync(context, this, refusals, isAllowed);
        }

        context.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
        return Task.CompletedTask;
    }

    /// <summary>The charger that calls itself so; null when there is none.</summary>
    internal Charger? Find(string id) => _chargers.GetValueOrDefault(id)?.Charger;

    /// <summary>The EVSE of <c>/plug/COMPANY/EVSE</c>.</summary>
    internal (Charger Charger, ChargerEvse Evse)? FindEvse(string? path)
    {
        const string Prefix = "/plug/";
        if (path?.StartsWith(Prefix, StringComparison.Ordinal) != true)
        {
            return null;
        }

        string id = path[Prefix.Length..].TrimEnd('/');
        return _plugs.TryGetValue(id, out (string Charger, ChargerEvse Evse) plug)
            && Find(plug.Charger) is { } charger
                ? (charger, plug.Evse)
                : null;
    }

    /// <summary>
    /// Two gateways of the same chargers would each take away what the other one has begun.
    /// </summary>
    private FileStream TakeFolder()
    {
        try
        {
            return new FileStream(
                Path.Combine(Folder, GatewayDatabase.LockFileName), FileMode.OpenOrCreate,
                FileAccess.ReadWrite, FileShare.None);
        }
        catch (Exception taken) when (taken is IOException or UnauthorizedAccessException)
        {
            throw new GatewayConfigException(
                $"another gateway is using {Folder}. Stop the other 'tomada ocpp', or remove "
                + $"'ocpp' from the node's tomada.json. ({taken.Message})");
        }
    }

    private async Task<WebApplication> StartAsync(
        IPEndPoint listen, GatewayCertificate? certificate, CancellationToken ct)
    {
        try
        {
            (WebApplication app, _refusals) = await GatewayServer
                .StartAsync(listen, certificate, this, ct).ConfigureAwait(false);
            return app;
        }
        catch (Exception refused) when (refused is IOException or SocketException)
        {
            throw new GatewayConfigException(
                $"cannot listen on {listen}: {refused.Message} Change 'listen', or free the port.");
        }
    }

    private Task<OperatorAnswer> ExecuteAsync(string station, OperatorOrder order) =>
        _chargers.Values.FirstOrDefault(each => each.Charger.Config.Station == station)
            ?.Charger.Manager.ExecuteAsync(order)
        ?? Task.FromResult(OperatorAnswer.Failed("the charging station is not connected"));

    private void Warn(string why) => Progress.Report(new ChargerEvent.Odd(string.Empty, why));

    /// <summary>After a failure, the running stations continue, and the next check tries again.
    /// </summary>
    private async Task<bool> TryReloadAsync(GatewayStore store)
    {
        try
        {
            await FollowAsync(Read(_options.ConfigFile), store).ConfigureAwait(false);
            _reloadFailure = null;
            return true;
        }
        catch (GatewayConfigException wrong)
        {
            WarnOnce(ref _reloadFailure, wrong.Message);
            return false;
        }
    }

    private void WarnOnce(ref string? last, string? why)
    {
        if (why is not null && why != last)
        {
            Warn(why);
        }

        last = why;
    }

    private async Task FollowAsync(GatewayConfig config, GatewayStore store)
    {
        CompanyLine company = new(
            config.Company, ParseEndPoint("broker", _options.Broker ?? config.Broker),
            (_options.BrokerAuthority ?? config.BrokerAuthority) is [_, ..] pem
                ? ReadText(pem)
                : null)
        {
            IsBrokerInProcess = _options.IsBrokerInProcess,
        };
        List<Task> ending = [];
        ILookup<string, ChargerConfig> wanted = config.Chargers.ToLookup(each => each.Id);
        _powerLimits = config.PowerLimits ?? [];
        _plugs = config.Chargers.SelectMany(x => x.Evses, (x, evse) => (Charger: x.Id, Evse: evse))
            .DistinctBy(each => each.Evse.Id).ToDictionary(each => $"{each.Evse.Id}");
        foreach ((string id, Running running) in _chargers)
        {
            // A record with a list is never equal to another, so its text is compared.
            if (wanted[id].FirstOrDefault(each => TextOf(each) == running.Text) is { } same)
            {
                running.Charger.Config = same;
            }
            else
            {
                _chargers.TryRemove(id, out _);
                await running.Stop.CancelAsync().ConfigureAwait(false);
                ending.Add(running.Work);
            }
        }

        // A station's records are loaded only after their last user has ended.
        await Task.WhenAll(ending).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        foreach (ChargerConfig each in config.Chargers.Where(one => !_chargers.ContainsKey(one.Id)))
        {
            Stopping.ThrowIfCancellationRequested();
            Charger charger = Load(each, company, store);
            CancellationTokenSource stop =
                CancellationTokenSource.CreateLinkedTokenSource(Stopping);
            _chargers[each.Id] =
                new Running(charger, TextOf(each), stop, charger.RunAsync(stop.Token));
        }
    }

    private Charger Load(ChargerConfig config, CompanyLine company, GatewayStore store)
    {
        try
        {
            return new Charger(
                config, company, FolderOf(Folder, config.Station), store, _options, Progress);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new GatewayConfigException($"cannot load {config.Id}: {failure.Message}");
        }
    }

    /// <summary>Returns the settings whose change disconnects the charging station.</summary>
    private static string TextOf(ChargerConfig charger) =>
        System.Text.Encoding.UTF8.GetString(ChargerConfig.Codec.EncodeJson(
            charger with
            {
                FreeCharging = null,
                Location = null,
                Phases = null,
                PhaseMaxW = null,
                GridPhase = null,
            }));

    private static IPEndPoint ParseEndPoint(string name, string text) =>
        IPEndPoint.TryParse(text, out IPEndPoint? parsed)
        && text.Contains(':', StringComparison.Ordinal)
            ? parsed
            : throw new GatewayConfigException(
                $"{name}: '{text}' is not an IP address and port, such as 127.0.0.1:9000.");

    private void LookAt(GatewayCertificate? certificate)
    {
        certificate?.Refresh();
        string? problem = certificate?.FindProblem(_options.Wall.GetUtcNow());
        if (problem is not null && problem != CertificateProblem)
        {
            Warn(problem);
        }

        CertificateProblem = problem;
    }

    private string ReadText(string path)
    {
        try
        {
            return File.ReadAllText(Path.Combine(Folder, path));
        }
        catch (IOException unreadable)
        {
            throw new GatewayConfigException(unreadable.Message);
        }
    }

    private sealed record ParsedFile(byte[] Hash, GatewayConfig Config);

    private sealed record Running(
        Charger Charger, string Text, CancellationTokenSource Stop, Task Work);
}
