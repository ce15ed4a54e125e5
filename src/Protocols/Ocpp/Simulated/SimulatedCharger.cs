using System.Collections.Concurrent;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Tomada.Common;
using Tomada.Devices;

namespace Tomada.Ocpp;

/// <summary>What a simulated charger needs.</summary>
public sealed record SimulatedChargerOptions
{
    /// <summary>Where the gateway listens: ws://ADDRESS:PORT/.</summary>
    public required Uri Gateway { get; init; }

    /// <summary>As the gateway has it.</summary>
    public required ChargerConfig Charger { get; init; }

    /// <summary>The password for HTTP Basic authentication; null sends none.</summary>
    public string? Password { get; init; }

    /// <summary>Where cars of this machine find its sockets.</summary>
    public required string CableFolder { get; init; }

    /// <summary>Told what happens, for people; default: nobody.</summary>
    public Action<string> Tell { get; init; } = _ => { };

    /// <summary>Between two readings of its meter, in wall time.</summary>
    public TimeSpan MeterPause { get; init; } = TimeSpan.FromMilliseconds(250);

    /// <summary>The wall clock.</summary>
    public TimeProvider Wall { get; init; } = TimeProvider.System;
}

/// <summary>
/// A charger of OCPP 1.6 without hardware: simulated cars plug in on cables. What it must say of a
/// transaction it says until it is answered, over as many connections as that takes.
/// </summary>
public sealed class SimulatedCharger(SimulatedChargerOptions options) : IDisposable
{
    private static readonly TimeSpan s_connectPause = TimeSpan.FromMilliseconds(200);

    private readonly HttpClient _http = new(new SocketErrorHandler());
    private string? _told;
    private readonly ConcurrentDictionary<int, TaskCompletionSource<string>> _starts = [];
    private readonly ConcurrentDictionary<int, string> _earlyStarts = [];
    private readonly ConcurrentDictionary<int, TaskCompletionSource> _stops = [];
    private TaskCompletionSource<OcppLink> _connected = New<OcppLink>();

    /// <summary>Works until cancelled.</summary>
    public Task RunAsync(CancellationToken ct) => Task.WhenAll(
        [ConnectAsync(ct), .. options.Charger.Evses.Select(each => ServeAsync(each, ct))]);

    public void Dispose() => _http.Dispose();

    /// <summary>Waits until the gateway has told a connector to start: with which tag.</summary>
    internal Task<string> ToldToStartAsync(int connector, CancellationToken ct) =>
        (_starts[connector] = New<string>()).Task.WaitAsync(ct);

    /// <summary>The car no longer waits for a remote start.</summary>
    internal void StopWaiting(int connector) => _starts.TryRemove(connector, out _);

    /// <summary>Returns the tag of a remote start that came before the car, once.</summary>
    internal string? TakeEarlyStart(int connector) =>
        _earlyStarts.TryRemove(connector, out string? tag) ? tag : null;

    /// <summary>Ends when the gateway stops a transaction.</summary>
    internal Task ToldToStopAsync(int transaction) => _stops.GetOrAdd(
        transaction,
        _ => new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)).Task;

    /// <summary>Says something until it is answered.</summary>
    internal async Task<JsonElement> SayAsync(
        string action, JsonObject payload, CancellationToken ct)
    {
        while (true)
        {
            OcppLink link = await _connected.Task.WaitAsync(ct).ConfigureAwait(false);
            CallEnd end = await link.CallAsync(
                action, payload.DeepClone().AsObject(), OcppLimits.CallMax).ConfigureAwait(false);
            if (end.Payload is { } answer)
            {
                return answer;
            }

            await Task.Delay(s_connectPause, options.Wall, ct).ConfigureAwait(false);
        }
    }

    internal Task StatusAsync(int connector, string status, CancellationToken ct) => SayAsync(
        "StatusNotification",
        new JsonObject
        {
            ["connectorId"] = connector,
            ["errorCode"] = "NoError",
            ["status"] = status,
        },
        ct);

    /// <summary>Shows a leg's secret at the gateway's page, as a car does.</summary>
    internal async Task<PlugReply> ShowAsync(
        ChargerEvse evse, string secret, CancellationToken ct)
    {
        UriBuilder page = new(options.Gateway)
        {
            Scheme = options.Gateway.Scheme == "wss" ? "https" : "http",
            Path = $"plug/{evse.Id}",
        };
        using StringContent body = new(JsonSerializer.Serialize(
            new PlugBody(Secret: secret), PlugJson.Default.PlugBody));
        try
        {
            using HttpResponseMessage response =
                await _http.PostAsync(page.Uri, body, ct).ConfigureAwait(false);
            return JsonSerializer.Deserialize(
                await response.Content.ReadAsStringAsync(ct).ConfigureAwait(false),
                PlugJson.Default.PlugReply)!;
        }
        catch (Exception failure) when (!ct.IsCancellationRequested
            && failure is HttpRequestException or OperationCanceledException or JsonException)
        {
            return new PlugReply("UNREACHABLE", "the gateway did not respond");
        }
    }

    private async Task ServeAsync(ChargerEvse evse, CancellationToken ct)
    {
        await using CableSocket socket = new(options.CableFolder, evse.Id);
        long registerWh = 0;
        while (true)
        {
            await using IPlug plug = await socket.NextAsync(ct).ConfigureAwait(false);
            SimulatedTurn turn = new(this, options, evse, plug, registerWh);
            registerWh = await turn.RunAsync(ct).ConfigureAwait(false);
        }
    }

    private async Task ConnectAsync(CancellationToken ct)
    {
        while (true)
        {
            try
            {
                await ConnectOnceAsync(ct).ConfigureAwait(false);
                TellOnce("disconnected from the gateway");
            }
            catch (Exception away) when (!ct.IsCancellationRequested)
            {
                // The gateway is away, whatever says so first; cars go on charging.
                TellOnce($"cannot reach the gateway at {options.Gateway}: {away.Message}");
            }

            await Task.Delay(s_connectPause, options.Wall, ct).ConfigureAwait(false);
        }
    }

    private async Task ConnectOnceAsync(CancellationToken ct)
    {
        using ClientWebSocket socket = new();
        socket.Options.AddSubProtocol("ocpp1.6");
        if (options.Password is { } password)
        {
            byte[] credentials = Encoding.UTF8.GetBytes($"{options.Charger.Id}:{password}");
            socket.Options.SetRequestHeader(
                "Authorization", $"Basic {Convert.ToBase64String(credentials)}");
        }

        await socket.ConnectAsync(
            new Uri(options.Gateway, $"ocpp/{Uri.EscapeDataString(options.Charger.Id)}"), ct)
            .ConfigureAwait(false);
        using OcppSocket messages = new(socket);
        using OcppLink link = new(messages, options.Wall, (_, _) => { });
        Task running = link.RunAsync(call => Task.FromResult(Answer(call)), ct);
        _connected.TrySetResult(link);
        TellOnce($"connected to {options.Gateway}");
        try
        {
            await link.CallAsync(
                "BootNotification",
                new JsonObject
                {
                    ["chargePointVendor"] = "Tomada",
                    ["chargePointModel"] = "simulated",
                },
                OcppLimits.CallMax).ConfigureAwait(false);
            await running.ConfigureAwait(false);
        }
        finally
        {
            _connected = New<OcppLink>();
        }
    }

    /// <summary>It tries again and again: the same is told once.</summary>
    private void TellOnce(string said)
    {
        if (said != _told)
        {
            _told = said;
            options.Tell(said);
        }
    }

    private byte[] Answer(OcppFrame.Call call)
    {
        if (call.Action == "RemoteStartTransaction")
        {
            int connector = call.Payload.Int("connectorId") ?? 1;
            string tag = call.Payload.Text("idTag") ?? string.Empty;
            if (!_starts.TryRemove(connector, out TaskCompletionSource<string>? start)
                || !start.TrySetResult(tag))
            {
                _earlyStarts[connector] = tag;
            }
        }
        else if (call.Action == "RemoteStopTransaction"
            && call.Payload.Int("transactionId") is { } number)
        {
            _ = ToldToStopAsync(number);
            _stops[number].TrySetResult();
        }

        return OcppMessages.Result(call.Id, new JsonObject { ["status"] = "Accepted" });
    }

    private static TaskCompletionSource<T> New<T>() =>
        new(TaskCreationOptions.RunContinuationsAsynchronously);
}
