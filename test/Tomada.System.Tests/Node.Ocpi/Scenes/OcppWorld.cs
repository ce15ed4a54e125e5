using System.Net;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ocpp;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests.Scenes;

/// <summary>An OCPP 1.6 charging station behind the gateway.</summary>
internal sealed class OcppWorld : SceneWorld
{
    private const string Name = "cp";

    private readonly JumpingClock _clock = new();
    private Gateway _gateway = null!;
    private OcppCharger? _charger;
    private int _evses;
    private Timestamp? _chargedAt;

    public override Task ChargeAsync() => ReportSessionAsync(TimeSpan.Zero);

    public override Task ChargeOfflineAsync()
    {
        _chargedAt = Ledger.Now().Plus(TimeSpan.FromMinutes(1));
        return ShowAsync(EvseStatus.Unknown);
    }

    protected override async Task ConnectAsync(int evses)
    {
        _evses = evses;
        using (StationKey key = StationKey.LoadOrCreate(Gateway.FolderOf(Folder, Name)))
        {
            Publish(evses, key.Public);
        }

        ChargerConfig charger = new(
            Name, Name, Handlers.Registry.Enroll(DeviceKind.Station, Name),
            [.. Enumerable.Range(1, evses).Select(x => new ChargerEvse(EvseOf(x), 60_000, [x]))],
            ChargerPassword.HashOf(Name), FreeCharging: true);
        IPEndPoint listen = Ports.ReserveAddress();
        GatewayConfig config =
            new(Cpo, $"{listen}", $"{Handlers.Embedded.EndPoint}", null, null, [charger]);
        string file = Path.Combine(Folder, GatewayConfig.FileName);
        await File.WriteAllBytesAsync(file, GatewayConfig.Codec.EncodeJson(config), Stop);
        _gateway = new Gateway(
            new GatewayOptions { ConfigFile = file, Listen = listen, Wall = _clock },
            new Progress<ChargerEvent>());
        Run(_gateway.RunAsync);
        await Eventually.UntilAsync(() => _gateway.EndPoint is not null);
        await SetAsync(EvseStatus.Available);
    }

    protected override async Task SetAsync(EvseStatus status)
    {
        if (status == EvseStatus.Unknown)
        {
            await CloseAsync();
            await Eventually.UntilAsync(async () =>
            {
                _clock.Skip(OcppLimits.SilenceMax);
                return !(await Handlers.StationsAsync(Stop))[0].IsOnline;
            });
            return;
        }

        _charger ??=
            (await OcppCharger.ConnectAsync(new($"ws://{_gateway.EndPoint}"), Name, Name, Stop))!;
        if (status == EvseStatus.Charging)
        {
            await _charger.StartAsync(OcppCharger.Start(1, "ANOTHER", 0), Stop);
        }

        for (int number = 1; number <= _evses; number++)
        {
            string shown = (number, status) switch
            {
                (1, EvseStatus.OUTOFORDER) => "Faulted",
                (1, EvseStatus.Charging) => "Charging",
                _ => "Available",
            };
            await _charger.ReportAsync(number, shown, Stop);
        }

        if (_chargedAt is not { } at)
        {
            return;
        }

        if (await HasLearnedTimeAsync())
        {
            await ReportSessionAsync(Ledger.Now().Since(at));
            return;
        }

        // A status that overtook the node's time is sent again only on a new connection.
        await SetAsync(EvseStatus.Unknown);
        await SetAsync(status);
    }

    protected override async Task WaitForSecretAsync()
    {
        await Eventually.UntilAsync(async () => (await Handlers.StationsAsync(Stop))[0].Evses.Any(
            each => each.Evse == Leg.Request.Evse && each.Shown.Reservation == Id));
        await Eventually.UntilAsync(() => _charger!.IsAuthorizedAsync(Code, Stop), "the code");
    }

    protected override ValueTask CloseAsync() =>
        Interlocked.Exchange(ref _charger, null)?.DisposeAsync() ?? ValueTask.CompletedTask;

    /// <summary>Returns whether the gateway knew how much time had passed when it sent the status.
    /// </summary>
    private async Task<bool> HasLearnedTimeAsync() => (await Eventually.UntilAsync(
        async () => (await Handlers.StationsAsync(Stop))[0].Evses[0].Shown,
        shown => shown.Status != EvseStatus.Unknown, "the status")).Since >= _chargedAt;

    private async Task ReportSessionAsync(TimeSpan age)
    {
        string at = $"{TimeProvider.System.GetUtcNow() - age:O}";
        JsonObject start = OcppCharger.Start(Number, Code, 0);
        start["timestamp"] = at;
        JsonObject stop = new()
        {
            ["transactionId"] = await _charger!.StartAsync(start, Stop),
            ["meterStop"] = EnergyWh,
            ["timestamp"] = at,
        };
        await _charger.CallAsync("StopTransaction", stop, Stop);
    }
}
