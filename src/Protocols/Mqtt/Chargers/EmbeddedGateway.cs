using System.Net;
using Tomada.Api;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Sqlite;
using Tomada.Ocpp;

namespace Tomada.Node.Chargers;

/// <summary>
/// Runs the OCPP gateway inside the node.
/// </summary>
/// <param name="dataDirectory">The node's data directory.</param>
/// <param name="node">The node's settings.</param>
/// <param name="wall">The node's clock.</param>
/// <param name="logger">Receives the events that an operator needs.</param>
internal sealed partial class EmbeddedGateway(
    string dataDirectory, NodeConfig node, TimeProvider wall, ILogger logger)
    : IProgress<ChargerEvent>
{
    private static readonly TimeSpan s_retry = TimeSpan.FromMilliseconds(500);

    private volatile string? _failure;
    private volatile Gateway? _gateway;

    public IEnumerable<HealthFinding> CheckHealth()
    {
        if (_failure is { } failure)
        {
            yield return new(
                HealthCodes.OcppGatewayDown, "",
                $"The OCPP gateway cannot start, so no charging station can connect: {failure}");
        }

        if (_gateway?.Damage.FirstOrDefault() is { } damage)
        {
            yield return new(HealthCodes.DataLost, "ocpp", $"The OCPP gateway {damage}");
        }

        if (_gateway?.CertificateProblem is { } problem)
        {
            yield return new(HealthCodes.OcppCertificate, "", problem);
        }
    }

    /// <summary>
    /// Serves charging stations until cancelled. A configuration error is logged once and retried,
    /// so that it does not stop the node.
    /// </summary>
    public async Task RunAsync(CancellationToken stop)
    {
        string file = GatewayFile.PathOf(dataDirectory);
        using PeriodicTimer retry = new(s_retry);
        while (await retry.WaitForNextTickAsync(stop))
        {
            RequestCopies();
            if (ReadListen() is not { } listen)
            {
                _failure = null;
                continue;
            }

            // The first 'ocpp add' creates the file, and the broker starts with the network.
            if (NodeEndpoints.TryLoad(dataDirectory)?.Mqtt is not { } broker || !File.Exists(file))
            {
                continue;
            }

            try
            {
                // An external broker may have separate listeners for the node and for devices.
                DeviceListener? external = DeviceListener.Find(dataDirectory, node.Mqtt);
                if (external is null && node.Mqtt.External is { } own
                    && !own.MaySkipTls(own.Address.Host)
                    && Gateway.Read(file).BrokerAuthority is null)
                {
                    throw new GatewayConfigException(
                        $"The secrets of stations would reach the broker at {own.Address} "
                        + "unencrypted. Set mqtt.external.devices and "
                        + "mqtt.external.devicesAuthority in tomada.json.");
                }

                GatewayOptions options = new()
                {
                    ConfigFile = file,
                    IsEmbedded = true,
                    IsBrokerInProcess = node.Mqtt.External is null,
                    Listen = listen,
                    Wall = wall,
                    Broker = external?.Address.ToString() ?? broker,
                    BrokerAuthority = external is null ? null : external.AuthorityFile ?? "",
                };
                await ServeAsync(options, stop);
            }
            catch (GatewayConfigException invalid)
            {
                if (invalid.Message != _failure)
                {
                    LogCannotStart(invalid.Message);
                }

                _failure = invalid.Message;
            }
        }
    }

    /// <summary>Serves a request to /ocpp or /plug at the public URL.</summary>
    public Task ServePublicAsync(HttpContext context) =>
        _gateway?.ServeAsync(context, station => StationAddress.IsPublic(node, station))
        ?? TypedResults.StatusCode(StatusCodes.Status503ServiceUnavailable).ExecuteAsync(context);

    public void Report(ChargerEvent value)
    {
        switch (value)
        {
            case ChargerEvent.Listening each:
                _failure = null;
                string address = StationAddress.Read(dataDirectory, node).IsOnlyPublic
                    ? PageAddress.WebSocketOf(node.Page!, StationAddress.Path)
                    : each.Address;
                LogListening(address);
                break;
            case ChargerEvent.Connected each:
                LogConnected(each.Charger, each.From, each.Version);
                break;
            case ChargerEvent.Gone each:
                LogDisconnected(each.Charger);
                break;
            case ChargerEvent.TurnedAway each:
                LogRejected(
                    each.Charger.Length > 0 ? $"'{each.Charger}'" : "an unnamed client",
                    each.From, each.Why);
                break;
            case ChargerEvent.Odd each:
                LogWarning(each.Charger.Length > 0 ? each.Charger : "gateway", each.Why);
                break;
            case ChargerEvent.Failed each:
                LogFailed(each.Charger, each.Why);
                break;
        }
    }

    private IPEndPoint? ReadListen() => GatewaySwitch.Find(dataDirectory, node);

    private void RequestCopies()
    {
        try
        {
            GatewayDatabase.RequestCopies(Path.Combine(dataDirectory, GatewayDatabase.Folder));
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            // The next check tries again, and each backup warns until one succeeds.
        }
    }

    /// <summary>Runs the gateway until staff choose another address or switch it off.</summary>
    private async Task ServeAsync(GatewayOptions options, CancellationToken stop)
    {
        using CancellationTokenSource moved = CancellationTokenSource.CreateLinkedTokenSource(stop);
        _gateway = new Gateway(options, this);
        Task serving = _gateway.RunAsync(moved.Token);
        using PeriodicTimer poll = new(s_retry);
        try
        {
            while (!serving.IsCompleted && options.Listen!.Equals(ReadListen()))
            {
                await poll.WaitForNextTickAsync(stop);
            }
        }
        finally
        {
            _gateway = null;
            await moved.CancelAsync();
            await serving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        if (serving.IsFaulted)
        {
            await serving;
        }
    }

    [LoggerMessage(
        LogLevel.Error,
        "ocpp: The gateway cannot start, and will start once you correct this: {Reason}")]
    private partial void LogCannotStart(string reason);

    [LoggerMessage(LogLevel.Information, "ocpp: Listening for charging stations at {Address}")]
    private partial void LogListening(string address);

    [LoggerMessage(LogLevel.Information, "ocpp: {Charger} connected from {From} using {Version}")]
    private partial void LogConnected(string charger, string from, string version);

    [LoggerMessage(LogLevel.Information, "ocpp: {Charger} disconnected")]
    private partial void LogDisconnected(string charger);

    [LoggerMessage(LogLevel.Warning, "ocpp: Rejected {Charger} from {From}: {Reason}")]
    private partial void LogRejected(string charger, string from, string reason);

    [LoggerMessage(LogLevel.Warning, "ocpp: {Charger}: {Reason}")]
    private partial void LogWarning(string charger, string reason);

    [LoggerMessage(LogLevel.Error, "ocpp: The handler for {Charger} failed and restarts: {Reason}")]
    private partial void LogFailed(string charger, string reason);
}
