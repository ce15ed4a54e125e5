using Microsoft.Extensions.Time.Testing;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Handlers;
using Tomada.Node.Handlers.Stations;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Tests;

/// <summary>However much a node repeats, a station at its rate limit takes new reservations.
/// </summary>
public sealed class RepeatedCommandTests : IAsyncDisposable
{
    private static readonly EvseId s_evse = EvseId.Parse("br-aaa/dc-1");

    private readonly FakeTimeProvider _wall =
        new(DateTimeOffset.Parse("2026-11-23T12:01:00Z", null));

    /// <summary>The reservations that the station keeps.</summary>
    private readonly Dictionary<LegId, TimeWindow> _kept = [];

    private readonly LocalLedger _ledger;
    private readonly QueueBroker _broker;
    private readonly StationHandler _handler;
    private int _blocksSeen;

    public RepeatedCommandTests()
    {
        _ledger = new LocalLedger(BrokerWorld.Company, Rules.Default, _wall);
        _ledger.Offer(s_evse, new(Digest.Of([9])), _ledger.Now().Plus(TimeSpan.FromDays(10)));
        _broker = new QueueBroker(_wall);
        _handler = new StationHandler(_ledger.Desk, _broker, new(_ledger.Desk), _wall);
    }

    public ValueTask DisposeAsync()
    {
        _ledger.Dispose();
        return _broker.DisposeAsync();
    }

    [Theory]
    [InlineData(10)]
    [InlineData(400)]
    public async Task A_window_that_was_canceled_while_the_node_was_down_can_be_reserved(int trips)
    {
        for (int slot = 1; slot <= trips; slot++)
        {
            Cancel(Confirm(slot));
        }

        Start();
        Run(HandlerLimits.StationsReturn);

        LegId wanted = Propose(trips);
        Run(HandlerLimits.HoldAnswer + TimeSpan.FromSeconds(1));
        Trip trip = await Eventually.UntilAsync(
            () => _ledger.State.Trips[wanted.Trip], each => each.State != TripState.Held);
        Run(TimeSpan.FromSeconds(trips / HandlerLimits.RepeatsPerSecond));

        Assert.Equal(TripState.Confirmed, trip.State);
        Assert.Equal([wanted], _kept.Keys);
    }

    [Fact]
    public void Releases_that_an_offline_station_missed_do_not_arrive_all_at_once()
    {
        const int Trips = 2 * DeviceLimits.RateBurst;
        LegId[] legs = [.. Enumerable.Range(1, Trips).Select(Confirm)];
        Start();
        Run(TimeSpan.FromSeconds(Trips / HandlerLimits.RepeatsPerSecond));
        _broker.IsOnline = false;
        Assert.All(legs, Cancel);
        Run(HandlerLimits.CommandRetry);

        _broker.IsOnline = true;
        Run(HandlerLimits.Tick);

        Assert.InRange(_broker.Sent.Count, 1, DeviceLimits.RateBurst);
        Run(TimeSpan.FromSeconds(Trips / HandlerLimits.RepeatsPerSecond));
        Assert.Empty(_kept);
    }

    private void Start()
    {
        _blocksSeen = _ledger.Blocks.Count;
        _handler.Start(_ledger.State);
        _handler.OnBoot(BrokerWorld.Station, new BootRequest("model", "1.0", [s_evse]));
    }

    private LegId Confirm(int slot)
    {
        LegId leg = Propose(slot);
        _kept[leg] = _ledger.State.FindLeg(leg)!.Request.Window;
        Assert.Equal(Outcome.Applied, _ledger.Submit(new AnswerLeg(leg, null)).Outcome);
        return leg;
    }

    private void Cancel(LegId leg) =>
        Assert.Equal(Outcome.Applied, _ledger.Submit(new CancelTrip(leg.Trip)).Outcome);

    private void Run(TimeSpan time)
    {
        int perTick = (int)(DeviceLimits.RatePerSecond * HandlerLimits.Tick.TotalSeconds);
        for (TimeSpan passed = TimeSpan.Zero; passed < time; passed += HandlerLimits.Tick)
        {
            AppliedBlock[] blocks = [.. _ledger.Blocks.Skip(_blocksSeen)];
            _blocksSeen += blocks.Length;
            blocks.SelectMany(each => each.Entries).SelectMany(x => Entry.EffectsOf(x))
                .ToList().ForEach(_handler.On);
            for (int i = 0; i < perTick && _broker.Sent.TryDequeue(out Outgoing? command); i++)
            {
                Obey(command);
            }

            _handler.Tick();
            _handler.Work(TestContext.Current.CancellationToken);
            _wall.Advance(HandlerLimits.Tick);
        }
    }

    private void Obey(Outgoing message)
    {
        Assert.True(Envelope.TryDecode(message.Payload, out Envelope? command, out _));
        CommandOp op = Enum.Parse<CommandOp>(message.Topic.Split('/')[^1], ignoreCase: true);
        Reply reply = Reply.Done(command.Id);
        if (op == CommandOp.Release && command.TryRead(out ReleaseCommand? release, out _))
        {
            _kept.Remove(release.Leg);
        }
        else if (op == CommandOp.Reserve && command.TryRead(out ReserveCommand? reserve, out _))
        {
            _kept[reserve.Leg] = reserve.Window;
        }
        else if (command.TryRead(out HoldCommand? hold, out _)
            && _kept.Values.Any(hold.Window.Overlaps))
        {
            reply = Reply.Refused(command.Id, ReplyCode.Occupied, "taken");
        }

        byte[] payload = Envelope.Encode(_broker.NewId(), _ledger.Now(), 1, 1, reply);
        Assert.True(Envelope.TryDecode(payload, out Envelope? ack, out _));
        _handler.On(new Received(BrokerWorld.Station, new UpTopic.Ack(op), ack, null));
    }

    private LegId Propose(int slot)
    {
        long gridMs = Rules.Default.GridMs;
        long fromMs = ((_ledger.State.Genesis.Draft.Time.UnixMs / gridMs) + 10 + slot) * gridMs;
        LegRequest request = new(
            s_evse, new TimeWindow(new(fromMs), new(fromMs + gridMs)), 5_000,
            _ledger.State.TariffHashes.Values.Single(), new Money(5_000, Currency.Brl),
            LegRequest.HashSecret(Digest.Of([8]).ToArray()));
        Submission held = _ledger.Submit(
            new ProposeTrip(Digest.Of([7]), PriorityClass.Normal, 60_000, [request]));
        Assert.Equal(Outcome.Applied, held.Outcome);
        return new LegId(new TripId(held.Id.Digest), 1);
    }

    private sealed class QueueBroker(TimeProvider wall) : DeviceBroker(() => BrokerWorld.Node, wall)
    {
        public Queue<Outgoing> Sent { get; } = [];

        public bool IsOnline { get; set; } = true;

        public override string Address => "";

        public override bool KeepsOrder => true;

        public override void AnnounceNode()
        {
        }

        public override ValueTask DisposeAsync() => default;

        protected override bool TrySend(DeviceAddress to, Outgoing message)
        {
            if (IsOnline)
            {
                Sent.Enqueue(message);
            }

            return IsOnline;
        }
    }
}
