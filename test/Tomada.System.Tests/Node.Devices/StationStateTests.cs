using Microsoft.Extensions.Time.Testing;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Handlers;
using Tomada.Node.Handlers.Stations;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Tests;

/// <summary>What a company shows of an EVSE is true, or says UNKNOWN.</summary>
public sealed class StationStateTests : IAsyncDisposable
{
    private static readonly EvseId s_evse = EvseId.Parse("br-aaa/dc-1");

    private readonly FakeTimeProvider _wall =
        new(DateTimeOffset.Parse("2026-11-23T12:01:00Z", null));

    private readonly LocalLedger _ledger;
    private readonly PresenceBroker _broker;
    private readonly StationHandler _desk;

    public StationStateTests()
    {
        _ledger = new LocalLedger(BrokerWorld.Company, Rules.Default, _wall);
        _broker = new PresenceBroker(_wall);
        _desk = new StationHandler(_ledger.Desk, _broker, new(_ledger.Desk), _wall);
        _desk.OnBoot(BrokerWorld.Station, new BootRequest("model", "1.0", [s_evse]));
    }

    private Timestamp WallNow => new(_wall.GetUtcNow().ToUnixTimeMilliseconds());

    private (EvseStatus Status, StatusSource Source) Shown =>
        (_desk.Shown(s_evse).Status, _desk.Shown(s_evse).Source);

    public ValueTask DisposeAsync()
    {
        _ledger.Dispose();
        return _broker.DisposeAsync();
    }

    [Fact]
    public void Before_the_station_has_spoken_nothing_is_known() =>
        Assert.Equal((EvseStatus.Unknown, StatusSource.Nobody), Shown);

    [Fact]
    public void Three_missed_heartbeats_make_it_UNKNOWN_and_the_next_word_undoes_that()
    {
        Live(bs: 1);
        Assert.Equal((EvseStatus.Available, StatusSource.Station), Shown);
        Assert.Equal(
            WallNow.Plus(3 * DeviceLimits.HeartbeatInterval), _desk.Shown(s_evse).ValidUntil);
        _wall.Advance(3 * DeviceLimits.HeartbeatInterval);
        Assert.Equal((EvseStatus.Available, StatusSource.Station), Shown);
        _wall.Advance(TimeSpan.FromMilliseconds(1));
        Assert.Equal((EvseStatus.Unknown, StatusSource.Silence), Shown);
        Say(new UpTopic.Heartbeat(), 1, 9, new HeartbeatBody());
        Assert.Equal((EvseStatus.Available, StatusSource.Station), Shown);
    }

    [Fact]
    public void A_station_in_this_process_needs_no_heartbeats_while_it_is_connected()
    {
        _broker.IsConnected = true;
        Live(bs: 1);
        _wall.Advance(TimeSpan.FromMinutes(10));
        EvseShown shown = _desk.Describe()[0].Evses[0].Shown;
        Assert.Equal(
            (EvseStatus.Available, WallNow.Plus(3 * DeviceLimits.HeartbeatInterval)),
            (shown.Status, shown.ValidUntil));

        // Even if its will is lost.
        _broker.IsConnected = false;
        _wall.Advance((3 * DeviceLimits.HeartbeatInterval) + TimeSpan.FromMilliseconds(1));
        Assert.Equal(StatusSource.Silence, _desk.Describe()[0].Evses[0].Shown.Source);
    }

    [Fact]
    public void The_status_of_a_station_in_this_process_outlasts_a_clients_next_request()
    {
        _broker.IsConnected = true;
        Live(bs: 1);
        for (int second = 0; second < 100; second++)
        {
            _wall.Advance(TimeSpan.FromSeconds(1));
            TimeSpan left = _desk.Describe()[0].Evses[0].Shown.ValidUntil.Since(WallNow);
            Assert.True(left > 2 * DeviceLimits.HeartbeatInterval, $"{left} at second {second}");
        }
    }

    [Fact]
    public void The_list_of_stations_is_the_same_object_until_a_status_changes_or_expires()
    {
        Live(bs: 1);
        IReadOnlyList<StationShown> first = _desk.Describe();
        _wall.Advance(DeviceLimits.HeartbeatInterval);
        Assert.Same(first, _desk.Describe());

        _wall.Advance(3 * DeviceLimits.HeartbeatInterval);
        Assert.Equal(StatusSource.Silence, _desk.Describe()[0].Evses[0].Shown.Source);
        Say(new UpTopic.Heartbeat(), 1, 9, new HeartbeatBody());
        Assert.Equal(EvseStatus.Available, _desk.Describe()[0].Evses[0].Shown.Status);
    }

    [Fact]
    public void A_tick_checks_the_changed_EVSEs_and_each_other_one_once_in_a_sweep()
    {
        EvseId[] many = [.. Enumerable.Range(0, 2_000).Select(i => EvseId.Parse($"br-aaa/e{i}"))];
        _desk.OnBoot(
            new(BrokerWorld.Company, DeviceKind.Station, "many"), new("model", "1.0", [.. many]));
        _desk.Tick();
        Assert.InRange(_desk.Due.Round, HandlerLimits.Sweep * 0.9, HandlerLimits.Sweep);
        HashSet<EvseId> seen = [];
        for (int tick = 0; tick < _desk.Due.Round / HandlerLimits.Tick; tick++)
        {
            Live(bs: tick + 1);
            _desk.Tick();
            Assert.Contains(s_evse, _desk.Due.Now);
            Assert.InRange(_desk.Due.Now.Count, 1, 10);
            seen.UnionWith(_desk.Due.Now);
        }

        Assert.Superset(many.ToHashSet(), seen);
    }

    [Fact]
    public void A_will_makes_it_UNKNOWN_at_once()
    {
        Live(bs: 1);
        Say(new UpTopic.State(), 1, 2, new StateBody(false, "1", "connection lost"));
        Assert.Equal((EvseStatus.Unknown, StatusSource.Offline), Shown);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void A_late_will_does_not_overtake_the_rebirth(long bs)
    {
        Live(bs: 1);
        long seq = bs == 1 ? 10 : 1;
        Say(new UpTopic.State(), bs, seq, new StateBody(true, "1"));
        Say(new UpTopic.State(), 1, 2, new StateBody(false, "1", "connection lost"));
        Assert.Equal(StatusSource.Station, _desk.Shown(s_evse).Source);
    }

    [Fact]
    public void A_status_is_not_shown_past_its_own_end()
    {
        Live(bs: 1, validFor: TimeSpan.FromSeconds(5));
        Assert.Equal(WallNow.Plus(TimeSpan.FromSeconds(5)), _desk.Shown(s_evse).ValidUntil);
        _wall.Advance(TimeSpan.FromSeconds(5));
        Assert.Equal((EvseStatus.Unknown, StatusSource.Expired), Shown);
    }

    [Fact]
    public void What_an_earlier_start_said_does_not_come_back()
    {
        Live(bs: 2);
        Say(EvseState(), 1, 99, Status(EvseStatus.Charging, TimeSpan.FromHours(1)));
        Assert.Equal((EvseStatus.Available, StatusSource.Station), Shown);
    }

    private static UpTopic.EvseState EvseState() => new UpTopic.EvseState(s_evse.Name);

    private EvseStateBody Status(EvseStatus status, TimeSpan validFor) =>
        new(status, TransactionPhase.Idle, WallNow, WallNow.Plus(validFor));

    private void Live(long bs, TimeSpan? validFor = null)
    {
        Say(new UpTopic.State(), bs, 1, new StateBody(true, "1"));
        TimeSpan valid = validFor ?? TimeSpan.FromHours(1);
        Say(EvseState(), bs, 3, Status(EvseStatus.Available, valid));
    }

    private void Say<T>(UpTopic topic, long bs, long seq, T body)
        where T : class, IDeviceBody<T>
    {
        byte[] payload = Envelope.Encode(
            new MessageId(Guid.CreateVersion7()), WallNow, bs, seq, body);
        Assert.True(Envelope.TryDecode(payload, out Envelope? envelope, out string? why), why);
        _desk.On(new Received(BrokerWorld.Station, topic, envelope, null));
    }

    private sealed class PresenceBroker(TimeProvider wall)
        : DeviceBroker(() => BrokerWorld.Node, wall)
    {
        public bool IsConnected { get; set; }

        public override string Address => "none";

        public override bool KeepsOrder => true;

        public override void AnnounceNode() => throw new NotSupportedException();

        public override ValueTask DisposeAsync() => ValueTask.CompletedTask;

        internal override bool IsInProcess(DeviceAddress device) => IsConnected;

        protected override bool TrySend(DeviceAddress to, Outgoing message) => false;
    }
}
