using Microsoft.Extensions.Time.Testing;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Handlers;
using Tomada.Node.Handlers.Charging;
using Tomada.Node.Handlers.Conflicts;
using Tomada.Node.Handlers.Stations;
using Tomada.Node.Keys;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Cpo.Reservations;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Tests.Conflicts;

/// <summary>The keeper of reservations with stations, in a company that is also the eMSP.</summary>
public sealed class StationConflictTests : IAsyncLifetime
{
    private static readonly EvseId s_evse = EvseId.Parse("br-aaa/dc-1");
    private static readonly EvseId s_near = EvseId.Parse("br-aaa/dc-2");

    private readonly FakeTimeProvider _wall =
        new(DateTimeOffset.Parse("2026-11-23T12:01:00Z", null));

    private readonly LocalLedger _ledger;
    private readonly Ed25519Key _key = new(Digest.Of([9]).ToArray());
    private BrokerWorld _world = null!;
    private StationHandler _stations = null!;
    private ChargingHandler _charging = null!;
    private ReservationKeeper _keeper = null!;
    private StationReservations _reservations = null!;
    private BrokenLegNotices _notices = null!;
    private StationOrders _orders = null!;
    private int _said;

    public StationConflictTests() =>
        _ledger = new LocalLedger(BrokerWorld.Company, Rules.Default, _wall);

    public async ValueTask InitializeAsync()
    {
        Publish();
        _world = await BrokerWorld.StartAsync();
        _world.Devices.Database.Write(db => db.Execute(LegDelays.Migration));
        StartHandlers();
        _stations.OnBoot(BrokerWorld.Station, new BootRequest("m", "1", [s_evse, s_near]));
    }

    public async ValueTask DisposeAsync()
    {
        await _world.DisposeAsync();
        _ledger.Dispose();
        _key.Dispose();
    }

    [Fact]
    public async Task A_lasting_fault_breaks_the_leg_and_the_car_is_offered_what_is_near()
    {
        using TestClient car = await _world.ConnectAsync(BrokerWorld.Car);
        await car.SubscribeAsync(BrokerWorld.Car.DownPrefix + "event/#");
        LegId leg = Confirm(minutesAhead: 10);
        MessageId request = _world.Broker.NewId();
        _world.Devices.PutReservation(BrokerWorld.Car.User, request, new byte[] { 48 });
        _world.Devices.SetTrip(BrokerWorld.Car.User, request, leg.Trip);

        Show(EvseStatus.OUTOFORDER, leg, signed: true);
        Work();
        Assert.Equal(LegState.Confirmed, StateOf(leg));
        _wall.Advance(ChargingLimits.StationTroubleDelay);
        Work();

        BrokenLeg broken = _ledger.State.Of(Tables.BrokenLegs)[leg];
        Assert.Equal((BreakReason.Faulted, true), (broken.Reason, broken.IsSigned));
        _notices.On(new LegBroken(broken), _ledger.State);
        Work();
        (string topic, string payload) = await car.NextAsync();
        Assert.EndsWith("dn/event/leg-broken", topic, StringComparison.Ordinal);
        JsonNode body = JsonNode.Parse(payload)!["body"]!;
        Assert.Equal("FAULTED", (string?)body["reason"]);
        JsonNode other = Assert.Single(body["alternatives"]!.AsArray())!;
        Assert.Equal(s_near.ToString(), (string?)other["evse"]);
        Assert.Equal(1_000, (long?)other["price"]!["amount"]);
        Assert.True(
            Timestamp.Parse((string)other["window"]!["from"]!) > _ledger.Now(), payload);

        // An external broker does not say that a car was offline, so its return repeats the event.
        _notices.Repeat(BrokerWorld.Car);
        Work();
        Assert.Equal(topic, (await car.NextAsync()).Topic);
    }

    [Fact]
    public async Task A_node_that_starts_offers_nothing_for_a_leg_that_was_replaced()
    {
        using TestClient car = await _world.ConnectAsync(BrokerWorld.Car);
        await car.SubscribeAsync(BrokerWorld.Car.DownPrefix + "event/#");
        LegId replaced = Broken(minutesAhead: 100);
        Confirm(minutesAhead: 200, replaced.Trip);
        _notices.Start(_ledger.State);
        Work();
        LegId lost = Broken(minutesAhead: 300);
        _notices.On(new LegBroken(_ledger.State.Of(Tables.BrokenLegs)[lost]), _ledger.State);
        Work();

        (_, string payload) = await car.NextAsync();
        Assert.Equal(lost.ToString(), (string?)JsonNode.Parse(payload)!["body"]!["leg"]);

        LegId Broken(int minutesAhead)
        {
            LegId leg = Confirm(minutesAhead);
            MessageId request = _world.Broker.NewId();
            _world.Devices.PutReservation(BrokerWorld.Car.User, request, new byte[] { 48 });
            _world.Devices.SetTrip(BrokerWorld.Car.User, request, leg.Trip);
            _ledger.Submit(new BreakLeg(
                new LegBreak(leg, s_evse, BreakReason.Faulted, _ledger.State.Time), null));
            return leg;
        }
    }

    [Fact]
    public void A_fault_that_passes_or_is_far_ahead_breaks_nothing()
    {
        LegId soon = Confirm(minutesAhead: 10);
        Show(EvseStatus.OUTOFORDER, null);
        Work();
        _wall.Advance(ChargingLimits.StationTroubleDelay / 2);
        Show(EvseStatus.Reserved, soon);
        Work();
        Show(EvseStatus.OUTOFORDER, null);
        Work();
        _wall.Advance(ChargingLimits.StationTroubleDelay / 2);
        Work();
        Assert.Equal(LegState.Confirmed, StateOf(soon));

        LegId late = Confirm(minutesAhead: 120);
        _wall.Advance(ChargingLimits.StationTroubleDelay);
        Work();
        Assert.Equal((LegState.Broken, LegState.Confirmed), (StateOf(soon), StateOf(late)));
    }

    [Fact]
    public void A_cancellation_at_a_faulted_evse_breaks_the_leg_even_without_a_fee()
    {
        LegId leg = Confirm(minutesAhead: 10);
        Show(EvseStatus.OUTOFORDER, leg);
        _ledger.Submit(new CancelTrip(leg.Trip, null));
        Work();
        Assert.Equal(BreakReason.Faulted, _ledger.State.Of(Tables.BrokenLegs)[leg].Reason);
    }

    [Fact]
    public async Task The_old_station_gets_the_release_of_a_moved_leg_until_it_acknowledges()
    {
        using TestClient station = await _world.ConnectAsync(BrokerWorld.Station);
        await station.SubscribeAsync(BrokerWorld.Station.DownPrefix + "command/release");
        await station.SubscribeAsync(BrokerWorld.Station.DownPrefix + "command/stop");
        MoveAfterFault();
        StartHandlers();
        _stations.OnBoot(BrokerWorld.Station, new BootRequest("m", "1", [s_evse, s_near]));
        Show(EvseStatus.OUTOFORDER, null);

        Repeat();
        Repeat();
        await station.NextAsync();
        JsonNode release = JsonNode.Parse((await station.NextAsync()).Payload)!;
        Assert.Equal(s_evse.ToString(), (string?)release["body"]!["evse"]);
        Say(
            new UpTopic.Ack(CommandOp.Release), Reply.Done(MessageId.Parse((string)release["id"]!)),
            TimeSpan.Zero);
        Repeat();
        _world.Broker.TrySend(
            BrokerWorld.Station, new DownTopic.Command(CommandOp.Stop), _world.Broker.NewId(),
            new StopCommand(s_evse, "nothing more was sent"));
        Assert.EndsWith("stop", (await station.NextAsync()).Topic, StringComparison.Ordinal);

        void Repeat()
        {
            _wall.Advance(HandlerLimits.CommandRetry);
            _stations.Work(TestContext.Current.CancellationToken);
        }
    }

    [Fact]
    public void A_denied_leg_is_broken_after_a_restart_even_if_no_station_returns()
    {
        LegId leg = CancelAtFault();
        _wall.Advance(TimeSpan.FromHours(23));
        StartHandlers();
        _stations.Work(TestContext.Current.CancellationToken);
        Work();
        Assert.Equal(LegState.Confirmed, StateOf(leg));

        _wall.Advance(TimeSpan.FromMinutes(90));
        Work();
        Assert.Equal(BreakReason.Faulted, _ledger.State.Of(Tables.BrokenLegs)[leg].Reason);
        _keeper.Watches.Prune((_, _) => true);
        Assert.Empty(_world.Devices.Database.Read(db => LegWatches.Read(db)));
    }

    [Theory]
    [InlineData(30, 5)]
    [InlineData(4, 2)]
    public void A_node_that_starts_late_in_the_grace_period_first_waits_for_its_stations(
        int minutesLeft, int minutesWaited)
    {
        LegId leg = CancelAtFault();
        PassUntil(WindowOf(leg).Until.Plus(
            TimeSpan.FromMilliseconds(Rules.Default.SessionGraceMs - (minutesLeft * 60_000))));
        StartHandlers();
        _stations.Work(TestContext.Current.CancellationToken);
        _wall.Advance(TimeSpan.FromMinutes(minutesWaited - 1));
        Work();
        Assert.Equal(LegState.Confirmed, StateOf(leg));

        _wall.Advance(TimeSpan.FromMinutes(1));
        Work();
        Assert.Equal(LegState.Broken, StateOf(leg));
    }

    [Fact]
    public void A_leg_moves_back_to_the_evse_where_its_session_started()
    {
        LegId leg = MoveAfterFault();
        StartAt(s_evse, leg);
        Bill();

        Assert.Equal(s_evse, _ledger.State.Sessions[new SessionId(leg, 1)].Evse);
    }

    [Fact]
    public void A_session_at_the_new_evse_is_billed_although_the_old_evse_has_one_too()
    {
        LegId leg = MoveAfterFault();
        StartAt(s_evse, leg);
        StartAt(s_near, leg);
        Bill();

        Assert.Equal(s_near, _ledger.State.Sessions[new SessionId(leg, 1)].Evse);
    }

    [Fact]
    public void A_start_without_the_secret_moves_no_leg()
    {
        LegId leg = MoveAfterFault();
        StartAt(s_evse, leg, Digest.Of([1]).ToArray());
        Bill();

        Assert.Equal(s_near, _ledger.State.FindLeg(leg)!.Request.Evse);
    }

    [Fact]
    public void A_leg_that_cannot_move_back_to_its_session_costs_no_penalty()
    {
        LegId leg = MoveAfterFault();
        PassUntil(WindowOf(leg).Until.Plus(TimeSpan.FromMinutes(1)));
        StartAt(s_evse, leg);

        // Any block will do: a status is valid for an hour after the last one.
        _ledger.Submit(new CancelTrip(new TripId(Digest.Zero)));
        Show(EvseStatus.Available, null, evse: s_near);
        Bill();
        _wall.Advance(ChargingLimits.LateSessionWait);
        Show(EvseStatus.Available, null, evse: s_near);
        Bill();

        Assert.Equal(LegState.Confirmed, StateOf(leg));
    }

    [Fact]
    public async Task After_a_restart_an_evse_between_two_moves_is_released_too()
    {
        using TestClient station = await _world.ConnectAsync(BrokerWorld.Station);
        await station.SubscribeAsync(BrokerWorld.Station.DownPrefix + "command/release");
        await station.SubscribeAsync(BrokerWorld.Station.DownPrefix + "command/stop");
        LegId leg = MoveAfterFault();
        Assert.Equal(Outcome.Applied, _ledger.Submit(new MoveLeg(leg, s_evse)).Outcome);
        StartHandlers();
        _stations.OnBoot(BrokerWorld.Station, new BootRequest("m", "1", [s_evse, s_near]));
        Show(EvseStatus.Available, null);
        _stations.Work(TestContext.Current.CancellationToken);
        _world.Broker.TrySend(
            BrokerWorld.Station, new DownTopic.Command(CommandOp.Stop), _world.Broker.NewId(),
            new StopCommand(s_evse, "nothing more was sent"));

        JsonNode release = JsonNode.Parse((await station.NextAsync()).Payload)!;
        Assert.Equal(s_near.ToString(), (string?)release["body"]!["evse"]);
        Assert.EndsWith("stop", (await station.NextAsync()).Topic, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_station_that_rejects_the_release_of_a_moved_leg_is_asked_for_its_session()
    {
        using TestClient station = await _world.ConnectAsync(BrokerWorld.Station);
        await station.SubscribeAsync(BrokerWorld.Station.DownPrefix + "command/release");
        await station.SubscribeAsync(BrokerWorld.Station.DownPrefix + "command/resend");
        await station.SubscribeAsync(BrokerWorld.Station.DownPrefix + "command/stop");
        MoveAfterFault();
        _stations.Start(_ledger.State);
        _stations.Work(TestContext.Current.CancellationToken);
        JsonNode release = JsonNode.Parse((await station.NextAsync()).Payload)!;
        Say(
            new UpTopic.Ack(CommandOp.Release),
            Reply.Refused(MessageId.Parse((string)release["id"]!), ReplyCode.Conflict, "in use"),
            TimeSpan.Zero);
        _world.Broker.TrySend(
            BrokerWorld.Station, new DownTopic.Command(CommandOp.Stop), _world.Broker.NewId(),
            new StopCommand(s_evse, "nothing more was sent"));

        Assert.EndsWith("resend", (await station.NextAsync()).Topic, StringComparison.Ordinal);
    }

    [Fact]
    public void Only_the_time_since_the_first_start_can_count_as_an_outage()
    {
        Timestamp first = _ledger.Now();
        _wall.Advance(TimeSpan.FromHours(1));

        Assert.Equal(
            first, new LegWatches(_world.Devices.Database, _ledger.Desk)[Confirm(10)].UsableAt);
    }

    [Fact]
    public void A_forged_word_breaks_the_leg_without_the_stations_signature()
    {
        LegId leg = Confirm(minutesAhead: 10);
        using Ed25519Key other = new(Digest.Of([3]).ToArray());
        Show(EvseStatus.OUTOFORDER, leg, signed: true, key: other);
        Work();
        _wall.Advance(ChargingLimits.StationTroubleDelay);
        Work();
        Assert.False(_ledger.State.Of(Tables.BrokenLegs)[leg].IsSigned);
    }

    [Fact]
    public void Another_car_in_the_window_breaks_the_leg_after_a_while()
    {
        LegId leg = Confirm(minutesAhead: 10);
        _wall.Advance(TimeSpan.FromMinutes(10));
        Show(EvseStatus.Charging, null);
        Work();
        _wall.Advance(ChargingLimits.TakenFor);
        Show(EvseStatus.Charging, null);
        Work();
        Assert.Equal(LegState.Confirmed, StateOf(leg));

        // Three heartbeats would make it silent; it says so again.
        _wall.Advance(TimeSpan.FromMinutes(5));
        Show(EvseStatus.Charging, null);
        Work();
        Assert.Equal(BreakReason.Occupied, _ledger.State.Of(Tables.BrokenLegs)[leg].Reason);
    }

    [Fact]
    public void A_walk_in_hears_when_to_leave_and_no_start_overlaps_a_reservation()
    {
        LegId leg = Confirm(minutesAhead: 60);
        Reply may = Ask(BrokerWorld.Station);
        Assert.True(may.TryRead(out StartReply? start, out string? why), why);
        TimeWindow window = _ledger.State.Trips[leg.Trip].Legs[0].Request.Window;
        Assert.Equal(new Timestamp(window.From.UnixMs - Rules.Default.LeadMs), start.LeaveBy);
        Assert.Equal(leg, start.Next);

        _wall.Advance(TimeSpan.FromMinutes(40));
        Reply close = Ask(BrokerWorld.Station);
        Assert.Equal(ReplyCode.Occupied, close.Code);
        Assert.Contains(window.ToString(), close.Why, StringComparison.Ordinal);
        Assert.Equal(ReplyCode.NotFound, Ask(BrokerWorld.Station with { Id = "two" }).Code);
    }

    [Fact]
    public async Task A_station_whose_clock_is_wrong_is_told_the_time_but_not_again_and_again()
    {
        using TestClient station = await _world.ConnectAsync(BrokerWorld.Station);
        await station.SubscribeAsync(BrokerWorld.Station.DownPrefix + "#");
        await station.NextAsync();
        Say(new UpTopic.Heartbeat(), new HeartbeatBody(), TimeSpan.FromMinutes(-2));
        Say(new UpTopic.Heartbeat(), new HeartbeatBody(), TimeSpan.FromMinutes(2));
        _world.Broker.TrySend(
            BrokerWorld.Station, new DownTopic.Command(CommandOp.Resend), _world.Broker.NewId(),
            new ResendCommand(default, 0));
        Assert.EndsWith("dn/node", (await station.NextAsync()).Topic, StringComparison.Ordinal);
        Assert.EndsWith("resend", (await station.NextAsync()).Topic, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_session_that_the_ledger_lacks_is_asked_of_its_station_a_few_times()
    {
        using TestClient station = await _world.ConnectAsync(BrokerWorld.Station);
        await station.SubscribeAsync(BrokerWorld.Station.DownPrefix + "command/#");
        SessionId session = new(Confirm(minutesAhead: 10), 1);
        MissingSessions lost = new(_ledger.Desk, _stations, _wall);
        _wall.Advance(TimeSpan.FromMinutes(75));
        for (int i = 0; i < 4 * HandlerLimits.MissingSessionsAsksMax; i++)
        {
            Timestamp now = _ledger.Now();
            Say(
                new UpTopic.EvseState(s_evse.Name),
                new EvseStateBody(
                    EvseStatus.Available, TransactionPhase.Idle, now,
                    now.Plus(TimeSpan.FromHours(1))),
                TimeSpan.Zero);
            lost.Work(_ => false);
            _wall.Advance(HandlerLimits.MissingSessionsAfter);
        }

        _world.Broker.TrySend(
            BrokerWorld.Station, new DownTopic.Command(CommandOp.Stop), _world.Broker.NewId(),
            new StopCommand(s_evse, "nothing more was sent"));
        for (int i = 0; i < HandlerLimits.MissingSessionsAsksMax; i++)
        {
            (string topic, string payload) = await station.NextAsync();
            Assert.EndsWith("command/resend", topic, StringComparison.Ordinal);
            Assert.True(Envelope.TryDecode(
                System.Text.Encoding.UTF8.GetBytes(payload), out Envelope? said, out _));
            Assert.True(said.TryRead(out ResendCommand? resend, out string? why), why);
            Assert.Equal(new ResendCommand(session, 0), resend);
        }

        Assert.EndsWith(
            "command/stop", (await station.NextAsync()).Topic, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_gap_in_a_session_is_requested_at_growing_intervals()
    {
        using TestClient station = await _world.ConnectAsync(BrokerWorld.Station);
        await station.SubscribeAsync(BrokerWorld.Station.DownPrefix + "command/#");
        LegId leg = Confirm(minutesAhead: 10);
        PassUntil(WindowOf(leg).From);
        MeterReading meter = new(new(leg, 1), 1, _ledger.Now(), 10);
        SessionBody reading = new(
            SessionEvent.Updated, 1, meter.Session, s_evse, meter.At, meter.MeterWh, false,
            _key.Sign(meter.SignedMessage(_ledger.State.Network)));
        Say(new UpTopic.Session(reading.Session), reading, TimeSpan.Zero);

        for (int second = 0; second < 100; second++)
        {
            _charging.Work(TestContext.Current.CancellationToken);
            _wall.Advance(TimeSpan.FromSeconds(1));
        }

        _world.Broker.TrySend(
            BrokerWorld.Station, new DownTopic.Command(CommandOp.Stop), _world.Broker.NewId(),
            new StopCommand(s_evse, "nothing more was sent"));
        int requests = 0;
        while ((await station.NextAsync()).Topic.EndsWith("resend", StringComparison.Ordinal))
        {
            requests++;
        }

        // At 0, 2, 6, 14, 30, 60 and 90 seconds.
        Assert.Equal(7, requests);
    }

    [Fact]
    public void Among_many_EVSEs_one_with_a_near_reservation_is_checked_in_every_tick()
    {
        _stations.OnBoot(
            new(BrokerWorld.Company, DeviceKind.Station, "many"),
            new("m", "1", [.. Enumerable.Range(0, 900).Select(i => EvseId.Parse($"br-aaa/{i}"))]));
        Confirm(minutesAhead: 10);

        for (int tick = 0; tick < 5; tick++)
        {
            _stations.Tick();
            Assert.Contains(s_evse, _stations.Due.Now);
            Work();
        }

        Assert.DoesNotContain(s_near, _stations.Due.Now);
    }

    private void StartHandlers()
    {
        HandlerLedger ledger =
            _ledger.Desk with { Submit = (body, _) => Task.FromResult(_ledger.Submit(body)) };
        Database database = _world.Devices.Database;
        LegDelays delays = new(
            database, ledger, new MemoryCalls(_wall).Join(ledger.Self),
            (_, _) => Task.FromResult(true),
            _ => []);
        _keeper = new(ledger, new LegWatches(database, ledger), new(), delays.Find);
        _stations = new(ledger, _world.Broker, _keeper.Answers, _wall);
        _charging = new(ledger, new(ledger), _stations, _wall);
        _reservations = new(ledger, _keeper, _stations, _charging, _wall);
        _notices = new(ledger, _world.Broker, _world.Devices, delays, _ => null);
        _orders = new(ledger, _world.Broker, _stations, _wall);
        _stations.Start(_ledger.State);
    }

    /// <summary>The station has just been offline, so the node cannot break the leg yet.</summary>
    private LegId CancelAtFault()
    {
        LegId leg = Confirm(minutesAhead: 10);
        Work();
        _wall.Advance(TimeSpan.FromSeconds(1));
        Show(EvseStatus.OUTOFORDER, null);
        _ledger.Submit(new CancelTrip(leg.Trip));
        Work();
        return leg;
    }

    private LegId MoveAfterFault()
    {
        LegId leg = Confirm(minutesAhead: 10);
        Show(EvseStatus.Available, null, evse: s_near);
        Show(EvseStatus.OUTOFORDER, null);
        Work();
        _wall.Advance(ChargingLimits.StationTroubleDelay);
        Work();
        Assert.Equal(s_near, _ledger.State.FindLeg(leg)!.Request.Evse);
        return leg;
    }

    /// <summary>Reports a session that started with the leg's window.</summary>
    private void StartAt(EvseId evse, LegId leg, byte[]? secret = null)
    {
        PassUntil(WindowOf(leg).From);
        SessionStart start = new(new(leg, 1), evse, secret ?? new byte[32], WindowOf(leg).From, 0);
        SessionBody body = new(
            SessionEvent.Started, 0, start.Session, evse, start.At, 0, false,
            _key.Sign(start.SignedMessage(_ledger.State.Network)), Secret: start.Secret);
        Say(new UpTopic.Session(start.Session), body, TimeSpan.Zero);
    }

    private void Bill()
    {
        Work();
        _charging.Work(TestContext.Current.CancellationToken);
    }

    private void PassUntil(Timestamp time) =>
        _wall.Advance(time > _ledger.Now() ? time.Since(_ledger.Now()) : TimeSpan.Zero);

    private TimeWindow WindowOf(LegId leg) => _ledger.State.FindLeg(leg)!.Request.Window;

    private Reply Ask(DeviceAddress from) =>
        _orders.Answer(from, _world.Broker.NewId(), new StartRequest(s_evse));

    private LegState StateOf(LegId leg) => _ledger.State.Trips[leg.Trip].Legs[0].State;

    private void Work()
    {
        _reservations.Work(TestContext.Current.CancellationToken);
        _keeper.Watches.Save();
        _notices.Work();
    }

    private void Show(
        EvseStatus status, LegId? leg, bool signed = false, Ed25519Key? key = null,
        EvseId? evse = null)
    {
        Timestamp now = _ledger.State.Time;
        byte[]? signature = !signed ? null : (key ?? _key).Sign(
            new LegBreak(leg!.Value, s_evse, BreakReason.Faulted, now)
                .SignedMessage(_ledger.State.Network));
        EvseStateBody body = new(
            status, TransactionPhase.Idle, now, now.Plus(TimeSpan.FromHours(1)), leg, null,
            signature);
        Say(new UpTopic.EvseState((evse ?? s_evse).Name), body, TimeSpan.Zero);
    }

    private void Say<T>(UpTopic topic, T body, TimeSpan ahead)
        where T : class, IDeviceBody<T>
    {
        Timestamp now = new(_wall.GetUtcNow().Add(ahead).ToUnixTimeMilliseconds());
        byte[] payload = Envelope.Encode(_world.Broker.NewId(), now, 1, ++_said, body);
        Assert.True(Envelope.TryDecode(payload, out Envelope? envelope, out string? why), why);
        Received message = new(BrokerWorld.Station, topic, envelope, null);
        _stations.On(message);
        _orders.On(message);
        _charging.On(message);
    }

    private LegId Confirm(int minutesAhead, TripId? replaces = null)
    {
        long gridMs = Rules.Default.GridMs;
        long ahead = _ledger.Now().UnixMs + (minutesAhead * 60_000L);
        Timestamp from = new(ahead / gridMs * gridMs);
        LegRequest request = new(
            s_evse, new TimeWindow(from, from.Plus(TimeSpan.FromMinutes(60))), 5_000,
            _ledger.State.TariffHashes.Values.Single(), new Money(5_000, Currency.Brl),
            LegRequest.HashSecret(new byte[32]));
        Submission held = _ledger.Submit(
            new ProposeTrip(Digest.Of([7]), PriorityClass.Normal, 60_000, [request], replaces));
        LegId leg = new(new TripId(held.Id.Digest), 1);
        Assert.Equal(Outcome.Applied, _ledger.Submit(new AnswerLeg(leg, null)).Outcome);
        return leg;
    }

    private void Publish()
    {
        LocationId site = LocationId.Parse("br-aaa/site");
        TariffId day = TariffId.Parse("br-aaa/day");
        Tariff tariff = new(
            Currency.Brl,
            [new TariffElement([new PriceComponent(TariffDimension.Energy, 2_000_000, 1)])]);
        List<Body> bodies =
        [
            new PutLocation(
                site, "Posto", "BR-101", "Salvador", -12_970_000, -38_500_000, "America/Bahia"),
            new PutTariff(day, tariff),
        ];
        foreach (EvseId evse in (EvseId[])[s_evse, s_near])
        {
            bodies.Add(new PutEvse(
                evse, site, _key.Public,
                [new Connector(1, ConnectorStandard.Iec62196T2Combo, PowerType.Dc, 60_000)], day));
            bodies.Add(new SetEvseAvailability(
                evse, Availability.Available, _ledger.Now().Plus(TimeSpan.FromDays(10))));
        }

        Assert.All(bodies, body => Assert.Equal(Outcome.Applied, _ledger.Submit(body).Outcome));
    }
}
