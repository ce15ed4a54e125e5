using Tomada.DeviceApi;
using Tomada.Devices;

namespace Tomada.Node.Ocpi.Tests.Scenes;

/// <summary>The simulated station, connected by MQTT.</summary>
internal sealed class MqttWorld : SceneWorld
{
    private readonly MemoryPlugs[] _plugs = [new(), new()];
    private Station _station = null!;

    public override async Task ChargeAsync()
    {
        MemoryPlug plug =
            await PlugAsync(Number, Convert.ToHexStringLower(PlugCode.SecretOf(Code)));
        plug.Say(new CableLine(CableKind.Unplug, EnergyWh: EnergyWh));
        await plug.HearAsync(CableKind.Ended);
    }

    public override async Task ChargeOfflineAsync()
    {
        await ShowAsync(EvseStatus.Unknown);
        await ChargeAsync();
    }

    protected override Task ConnectAsync(int evses)
    {
        StationOptions options = new()
        {
            Link = new LinkOptions
            {
                Address = new DeviceAddress(Cpo, DeviceKind.Station, "one"),
                Secret = Handlers.Registry.Enroll(DeviceKind.Station, "one"),
                Broker = Handlers.Embedded.EndPoint,
                Folder = Path.Combine(Folder, "station"),
                Wall = new PatientClock(),
            },
            Evses = [.. Enumerable.Range(1, evses).Select(x => new StationEvse(EvseOf(x), 60_000))],
            Plugs = evse => _plugs[evse == EvseOf(1) ? 0 : 1],
        };
        _station = new Station(options, new Progress<StationEvent>());
        Publish(evses, _station.PublicKey);
        Run(_station.RunAsync);
        return Task.CompletedTask;
    }

    protected override async Task SetAsync(EvseStatus status)
    {
        _station.SetFault(EvseOf(1), status == EvseStatus.OUTOFORDER ? "ground failure" : null);
        _station.Restore();
        await (status switch
        {
            EvseStatus.Unknown => _station.CutNetworkAsync(),
            EvseStatus.Charging => PlugAsync(1, secret: null),
            _ => Task.CompletedTask,
        });
    }

    protected override Task WaitForSecretAsync() => Eventually.UntilAsync(() =>
        _station.WhyNot(Leg.Request.Evse, PlugCode.SecretOf(Code), _station.Clock.Now) is null);

    protected override ValueTask CloseAsync() => _station.DisposeAsync();

    private async Task<MemoryPlug> PlugAsync(int number, string? secret)
    {
        MemoryPlug plug = new();
        _plugs[number - 1].PutIn(plug);
        plug.Say(new CableLine(CableKind.Plug, secret, SocPermille: 300));
        await plug.HearAsync(CableKind.Started);
        return plug;
    }
}
