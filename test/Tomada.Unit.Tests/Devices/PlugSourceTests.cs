using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices.Tests;

/// <summary>
/// A station whose plugs are not cables: a charger's meter is read now and then, and what happened
/// while nobody heard it is told afterwards.
/// </summary>
public class PlugSourceTests
{
    private const long PromisedWh = 20_000;
    private static readonly CableLine s_plug = new(CableKind.Plug, Secret: SocketWorld.Secret);

    [Fact]
    public async Task A_session_runs_through_a_plug_in_memory()
    {
        MemoryPlugs plugs = new();
        await using SocketWorld world = new(PromisedWh, factor: 1, plugs);
        world.Advance(TimeSpan.FromMinutes(35));
        MemoryPlug plug = new();
        plugs.PutIn(plug);
        plug.Say(s_plug);
        await plug.HearAsync(CableKind.Started);
        world.Advance(TimeSpan.FromMinutes(6));
        plug.Say(new CableLine(CableKind.Draw, EnergyWh: 5_000, PowerW: 50_000));
        await world.EventAsync<StationEvent.Metered>();
        world.Advance(TimeSpan.FromMinutes(4));
        plug.Say(new CableLine(CableKind.Unplug, EnergyWh: 8_000));
        Assert.Equal(8_000, (await plug.HearAsync(CableKind.Ended)).EnergyWh);

        SessionBody[] said = await world.AllAsync();
        Assert.Equal([0, 5_000, 8_000], said.Select(each => each.MeterWh));
        Assert.Equal(SessionEndReason.Driver, said[^1].Reason);
        Assert.Equal(TimeSpan.FromMinutes(10), said[^1].At.Since(said[0].At));
    }

    [Fact]
    public async Task A_meter_that_shows_more_than_was_promised_stops_the_charger_and_counts()
    {
        MemoryPlugs plugs = new();
        await using SocketWorld world = new(PromisedWh, factor: 1, plugs);
        world.Advance(TimeSpan.FromMinutes(35));
        MemoryPlug plug = new();
        plugs.PutIn(plug);
        plug.Say(s_plug);
        await plug.HearAsync(CableKind.Started);
        plug.Say(new CableLine(CableKind.Draw, EnergyWh: 15_000, PowerW: 50_000));
        plug.Say(new CableLine(CableKind.Draw, EnergyWh: 20_700, PowerW: 50_000));
        await plug.HearAsync(CableKind.Stop);
        plug.Say(new CableLine(CableKind.Unplug, EnergyWh: 20_900));
        await plug.HearAsync(CableKind.Ended);

        SessionBody last = await world.LastAsync();
        Assert.Equal((20_900, SessionEndReason.Complete), (last.MeterWh, last.Reason!.Value));
    }

    [Fact]
    public async Task A_charger_that_failed_says_so_of_the_session()
    {
        MemoryPlugs plugs = new();
        await using SocketWorld world = new(PromisedWh, factor: 1, plugs);
        world.Advance(TimeSpan.FromMinutes(35));
        MemoryPlug plug = new();
        plugs.PutIn(plug);
        plug.Say(s_plug);
        plug.Say(new CableLine(CableKind.Unplug, EnergyWh: 100)
        {
            Reason = SessionEndReason.Fault,
        });
        await plug.HearAsync(CableKind.Ended);
        Assert.Equal(SessionEndReason.Fault, (await world.LastAsync()).Reason);
    }

    [Fact]
    public async Task A_session_that_is_over_is_signed_with_its_own_times_and_never_shown()
    {
        MemoryPlugs plugs = new();
        await using SocketWorld world = new(PromisedWh, factor: 1, plugs);
        world.Advance(TimeSpan.FromHours(5));
        world.Socket.Hear(new SocketReport(Fault: "no power since this morning"));
        Timestamp from = SocketWorld.Window.From;
        MemoryPlug plug = new(isPast: true);
        plug.Say(s_plug with { AtMs = from.UnixMs });
        plug.Say(new CableLine(
            CableKind.Draw, EnergyWh: 4_000, AtMs: from.Plus(TimeSpan.FromMinutes(6)).UnixMs));
        plug.Say(new CableLine(
            CableKind.Unplug, EnergyWh: 7_000, AtMs: from.Plus(TimeSpan.FromMinutes(9)).UnixMs));
        plugs.PutIn(plug);
        await plug.HearAsync(CableKind.Ended);

        SessionBody[] said = await world.AllAsync();
        Assert.Equal([0, 4_000, 7_000], said.Select(each => each.MeterWh));
        Assert.Equal(
            [from, from.Plus(TimeSpan.FromMinutes(6)), from.Plus(TimeSpan.FromMinutes(9))],
            said.Select(each => each.At));

        world.Socket.Hear(new SocketReport());
        EvseStatus[] shown =
            [EvseStatus.Available, EvseStatus.OUTOFORDER, EvseStatus.Available];
        Assert.Equal(shown, await world.ShownAsync(shown.Length));
    }

    [Fact]
    public async Task A_car_that_stands_there_without_a_session_blocks_the_place()
    {
        await using SocketWorld world = new(PromisedWh, factor: 1, new MemoryPlugs());
        world.Socket.Hear(new SocketReport(Standing: TransactionPhase.EvConnected));
        world.Socket.Hear(new SocketReport(IsOff: true));
        world.Socket.Hear(new SocketReport());
        EvseStatus[] shown =
        [
            EvseStatus.Available, EvseStatus.Blocked, EvseStatus.Inoperative, EvseStatus.Available,
        ];
        Assert.Equal(shown, await world.ShownAsync(shown.Length));
    }
}
