using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices.Tests;

/// <summary>A reserved session behind a gateway ends when the car leaves, and not before.</summary>
public sealed class GatewaySessionTests : IAsyncDisposable
{
    private readonly MemoryPlugs _plugs = new();
    private readonly SocketWorld _world;

    public GatewaySessionTests()
    {
        _world = new SocketWorld(20_000, factor: 1, _plugs);
        _world.Advance(TimeSpan.FromMinutes(30));
    }

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Fact]
    public async Task A_short_fault_does_not_end_it()
    {
        MemoryPlug plug = await StartAsync();
        _world.Socket.Hear(new SocketReport(Fault: "HighTemperature"));
        _world.Socket.Hear(new SocketReport());
        plug.Say(Line(CableKind.Unplug, 300, minute: 0));
        Assert.Equal(SessionEndReason.Driver, (await _world.LastAsync()).Reason);
    }

    [Fact]
    public async Task Parking_after_the_window_lasts_until_the_car_is_unplugged()
    {
        MemoryPlug plug = await StartAsync();
        _world.Advance(TimeSpan.FromHours(1));
        await plug.HearAsync(CableKind.Stop);
        plug.Say(Line(CableKind.Draw, 2_000, minute: 31) with { IsParked = true });
        await _world.PhaseAsync(TransactionPhase.Finishing);
        plug.Say(Line(CableKind.Unplug, 2_010, minute: 41) with { Doubt = new("a gap", 2_500) });

        SessionBody[] signed = await _world.AllAsync();
        Assert.Equal(
            [(At(0), 0), (At(31), 2_000), (At(41), 2_010)],
            signed.Select(each => (each.At, each.MeterWh)));
        Assert.Equal(SessionEndReason.WindowEnded, signed[^1].Reason);
        Assert.Equal(2_500, signed[^1].Doubt!.ClaimedWh);
    }

    [Fact]
    public async Task A_reading_is_signed_wherever_the_use_of_the_time_changes()
    {
        MemoryPlug plug = await StartAsync();
        _world.Advance(TimeSpan.FromMinutes(10));
        plug.Say(new CableLine(CableKind.Draw, EnergyWh: 5, AtMs: At(0).UnixMs + 200));
        plug.Say(Line(CableKind.Draw, 5, minute: 6) with { Time = TimeUse.Unbilled });
        plug.Say(Line(CableKind.Unplug, 900, minute: 7));

        Assert.Equal(
            [(0, null), (5, null), (5, TimeUse.Unbilled), (900, null)],
            (await _world.AllAsync()).Select(each => (each.MeterWh, each.Time)));
    }

    [Fact]
    public async Task Readings_that_were_kept_offline_count_with_their_own_times()
    {
        MemoryPlug plug = await StartAsync();
        _world.Advance(TimeSpan.FromHours(5));
        await plug.HearAsync(CableKind.Stop);
        _world.Advance(TimeSpan.FromHours(5));
        plug.Say(Line(CableKind.Draw, 5_000, minute: 6));
        plug.Say(Line(CableKind.Unplug, 9_000, minute: 12));

        SessionBody[] signed = await _world.AllAsync();
        Assert.Equal(
            [(At(0), 0), (At(6), 5_000), (At(12), 9_000)],
            signed.Select(each => (each.At, each.MeterWh)));
        Assert.Equal(SessionEndReason.Driver, signed[^1].Reason);
    }

    [Theory]
    [InlineData(true, 99, true)]
    [InlineData(true, 100, false)]
    [InlineData(null, 0, false)]
    public async Task A_failed_attempt_leaves_the_reservation(
        bool? retries, long energyWh, bool isLeft)
    {
        _world.Reserve(retries);
        MessageId transaction = new(Guid.CreateVersion7());
        MemoryPlug first = await StartAsync(transaction);
        first.Say(Line(CableKind.Draw, energyWh, minute: 0) with { IsParked = true });
        await _world.PhaseAsync(TransactionPhase.Finishing);
        byte[] secret = Convert.FromHexString(SocketWorld.Secret);
        Assert.Equal(isLeft, _world.Socket.WhyNot(secret, At(1), isPast: false) is null);

        first.Say(Line(CableKind.Unplug, energyWh, minute: 0));
        Assert.Equal(isLeft, (await _world.LastAsync()).FailedAttempt == true);

        // The same transaction, offered again after a restart, is no new attempt.
        await Offer(transaction).HearAsync(CableKind.Ended);
        Assert.Equal(0, _world.Signed);

        _world.Advance(TimeSpan.FromMinutes(1));
        _world.Reserve(retries);
        CableLine answer = await Offer().HearAsync(isLeft ? CableKind.Started : CableKind.Refused);
        Assert.Equal(isLeft, answer.Session?.EndsWith('2') == true);
    }

    [Theory]
    [InlineData(20L, true)]
    [InlineData(99L, true)]
    [InlineData(100L, false)]
    [InlineData(null, false)]
    public async Task An_attempt_in_doubt_has_failed_if_the_claimed_energy_is_as_small(
        long? claimedWh, bool hasFailed)
    {
        _world.Reserve(true);
        MemoryPlug plug = await StartAsync();
        plug.Say(Line(CableKind.Unplug, 60, minute: 0) with { Doubt = new("a reset", claimedWh) });

        SessionBody end = (await _world.AllAsync())[^1];
        Assert.Equal((hasFailed, hasFailed), (end.FailedAttempt == true, end.Doubt is null));
    }

    [Fact]
    public async Task A_remote_start_opens_the_reservation_for_a_plug_without_a_secret()
    {
        _world.Socket.Invite(
            new StartCommand(_world.Socket.Id, Secret: Convert.FromHexString(SocketWorld.Secret)));
        MemoryPlug plug = new();
        plug.Say(new CableLine(CableKind.Plug));
        _plugs.PutIn(plug);
        Assert.Equal(20_000, (await plug.HearAsync(CableKind.Started)).EnergyWh);
    }

    private static Timestamp At(int minute) =>
        SocketWorld.Window.From.Plus(TimeSpan.FromMinutes(minute));

    private static CableLine Line(CableKind kind, long energyWh, int minute) =>
        new(kind, EnergyWh: energyWh, AtMs: At(minute).UnixMs);

    private MemoryPlug Offer(MessageId? transaction = null)
    {
        MemoryPlug plug = new();
        plug.Say(new CableLine(CableKind.Plug, Secret: SocketWorld.Secret)
        {
            Transaction = transaction ?? new MessageId(Guid.CreateVersion7()),
        });
        _plugs.PutIn(plug);
        return plug;
    }

    private async Task<MemoryPlug> StartAsync(MessageId? transaction = null)
    {
        MemoryPlug plug = Offer(transaction);
        Assert.Equal(SocketWorld.Secret, (await plug.HearAsync(CableKind.Started)).Secret);
        return plug;
    }
}
