using System.Collections.Immutable;
using Microsoft.Extensions.Time.Testing;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Handlers.Charging;
using Tomada.Node.Handlers.Stations;
using Tomada.Node.Keys;
using Tomada.Node.Roaming.Cpo.Reservations;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Tests;

/// <summary>Single desks, given by hand what a device said.</summary>
public sealed class DeskTests : IDisposable
{
    private const int Factor = 300;

    private static readonly EvseId s_evse = EvseId.Parse("br-aaa/dc-1");

    private readonly LocalLedger _ledger = new(
        BrokerWorld.Company,
        Rules.Default with { ClockFactor = Factor },
        new FakeTimeProvider(DateTimeOffset.Parse("2026-11-23T12:01:00Z", null)));

    private readonly Ed25519Key _station = new(Digest.Of([9]).ToArray());
    private readonly List<Body> _submitted = [];
    private readonly byte[] _secret = Digest.Of([8]).ToArray();

    public DeskTests() => Publish();

    public void Dispose()
    {
        _ledger.Dispose();
        _station.Dispose();
    }

    [Fact]
    public void A_start_waits_for_the_end_of_the_session_before_it()
    {
        SessionId first = Confirm(1);
        SessionId second = Confirm(2);
        SessionBody started = Started(first, Grid(1));
        Assert.Equal(Outcome.Applied, _ledger.Submit(ChargingHandler.BodyOf(started)).Outcome);

        ChargingHandler desk = Charging(Grid(2));
        desk.Start([Logged(Started(second, Grid(2)))]);
        desk.Work(TestContext.Current.CancellationToken);
        Assert.Empty(_submitted);

        End(first);
        desk.Work(TestContext.Current.CancellationToken);
        Assert.Equal(second, Assert.IsType<StartSession>(Assert.Single(_submitted)).Start.Session);
    }

    [Fact]
    public async Task A_session_that_waits_behind_very_many_others_is_taken_up_at_a_start()
    {
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        SessionId done = Confirm(1);
        SessionBody started = Started(done, Grid(1));
        Assert.Equal(Outcome.Applied, _ledger.Submit(ChargingHandler.BodyOf(started)).Outcome);
        End(done);
        SessionId waits = Confirm(2);
        LoggedMessage again = Logged(started);
        world.Devices.Append(
            [Logged(Started(waits, Grid(2))), .. Enumerable.Repeat(again, 20_000)]);

        ChargingHandler desk = Charging(Grid(2));
        desk.Recover(world.Devices);
        desk.Work(TestContext.Current.CancellationToken);
        Assert.Equal(waits, Assert.IsType<StartSession>(Assert.Single(_submitted)).Start.Session);
    }

    /// <summary>
    /// After a later session of the EVSE the ledger refuses the earlier one for ever. All of them
    /// wait when a node starts that was away; their ids say nothing of their order.
    /// </summary>
    [Fact]
    public void Sessions_of_one_evse_begin_on_the_ledger_in_their_order()
    {
        SessionId[] sessions = [Confirm(1), Confirm(2), Confirm(3)];
        ChargingHandler desk = Charging(Grid(4));
        desk.Start(sessions.Select((each, i) => Logged(Started(each, Grid(i + 1)))).Reverse());
        desk.Work(TestContext.Current.CancellationToken);
        StartSession first = Assert.IsType<StartSession>(Assert.Single(_submitted));
        Assert.Equal(sessions[0], first.Start.Session);

        Assert.Equal(Outcome.Applied, _ledger.Submit(first).Outcome);
        End(sessions[0]);
        desk.Work(TestContext.Current.CancellationToken);
        Assert.Equal(2, _submitted.Count);
        Assert.Equal(
            sessions[1], Assert.IsType<StartSession>(_submitted[^1]).Start.Session);
    }

    [Fact]
    public void A_session_that_was_refused_keeps_no_later_one_waiting()
    {
        SessionId[] sessions = [Confirm(1), Confirm(2)];
        LedgerSubmitter submitter = Submitter();
        ChargingHandler desk = new(
            _ledger.Desk with { Now = () => Grid(3) }, submitter, null!, TimeProvider.System);
        desk.Start(sessions.Select((each, i) => Logged(Started(each, Grid(i + 1)))));
        desk.Work(TestContext.Current.CancellationToken);
        Body first = Assert.Single(_submitted);
        submitter.End(
            $"session {sessions[0]} 0", first, new Submission(
                default, Outcome.Refused(OutcomeCode.OutOfRules, "at"), "refused"));
        desk.Work(TestContext.Current.CancellationToken);
        Assert.Equal(
            sessions[1], Assert.IsType<StartSession>(_submitted[^1]).Start.Session);
    }

    /// <summary>
    /// A leg has one session: another one is refused for ever, and so is one that comes after the
    /// leg's end. Neither may keep the place of one that is owed.
    /// </summary>
    [Fact]
    public void What_comes_of_a_leg_after_its_end_is_not_brought_to_the_ledger()
    {
        SessionId first = Confirm(1);
        SessionId second = first with { Attempt = 2 };
        ChargingHandler waiting = Charging(Grid(2));
        waiting.Start([Logged(Started(second, Grid(2)))]);
        Assert.Equal(
            Outcome.Applied,
            _ledger.Submit(ChargingHandler.BodyOf(Started(first, Grid(1)))).Outcome);
        End(first);
        waiting.Work(TestContext.Current.CancellationToken);
        Assert.Empty(_submitted);
        Assert.Equal(0, waiting.Count);

        ChargingHandler later = Charging(Grid(2));
        later.Start([Logged(Started(second, Grid(2)))]);
        Assert.Equal(0, later.Count);
    }

    [Fact]
    public void A_session_that_its_evse_did_not_sign_takes_nobodys_place()
    {
        SessionBody genuine = Started(Confirm(1), Grid(1));
        SessionBody forged = genuine with { Signature = [.. genuine.Signature.Reverse()] };
        ChargingHandler desk = Charging(Grid(1));
        desk.Start([Logged(forged), Logged(genuine)]);
        desk.Work(TestContext.Current.CancellationToken);
        StartSession sent = Assert.IsType<StartSession>(Assert.Single(_submitted));
        Assert.Equal(genuine.Signature, sent.StationSignature);
    }

    [Fact]
    public void A_session_from_a_clock_far_ahead_waits_instead_of_being_refused_for_good()
    {
        ChargingHandler desk = Charging(_ledger.Now());
        Timestamp tomorrow = _ledger.Now().Plus(TimeSpan.FromDays(1));
        desk.Start([Logged(Started(Confirm(1), tomorrow))]);
        desk.Work(TestContext.Current.CancellationToken);
        Assert.Empty(_submitted);
    }

    [Fact]
    public async Task A_car_that_claims_an_evse_is_no_station()
    {
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        StationHandler desk = new(_ledger.Desk, world.Broker, Answers(), TimeProvider.System);
        Boot(desk, BrokerWorld.Car, s_evse);
        Assert.Empty(desk.Describe());
    }

    [Fact]
    public async Task A_station_takes_no_evse_from_one_that_lives()
    {
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        StationHandler desk = new(_ledger.Desk, world.Broker, Answers(), TimeProvider.System);
        DeviceAddress second = BrokerWorld.Station with { Id = "two" };
        EvseId foreign = EvseId.Parse("br-bbb/dc-1");
        Boot(desk, BrokerWorld.Station, s_evse);
        Boot(desk, second, s_evse, foreign);

        ImmutableList<StationShown> shown = desk.Describe();
        Assert.Equal(s_evse, Assert.Single(shown[0].Evses).Evse);
        Assert.Empty(shown[1].Evses);
    }

    [Fact]
    public async Task A_hold_that_was_refused_while_the_node_was_down_is_undone_at_its_start()
    {
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        using TestClient station = await world.ConnectAsync(BrokerWorld.Station);
        await station.SubscribeAsync(BrokerWorld.Station.DownPrefix + "#");
        // The process before this one asked the station to hold it.
        LegId leg = Propose(1);
        Assert.Equal(
            Outcome.Applied,
            _ledger.Submit(new AnswerLeg(leg, RefusalReason.Occupied)).Outcome);
        Assert.Equal(TripState.Refused, _ledger.State.Trips[leg.Trip].State);

        StationHandler desk = new(_ledger.Desk, world.Broker, Answers(), TimeProvider.System);
        desk.Start(_ledger.State);
        Boot(desk, BrokerWorld.Station, s_evse);
        desk.Work(TestContext.Current.CancellationToken);
        // What comes before this has been said by the desk.
        DownTopic last = new DownTopic.Command(CommandOp.Resend);
        world.Broker.TrySend(
            BrokerWorld.Station, last, world.Broker.NewId(), new ResendCommand(new(leg, 1), 0));
        List<string> said = [];
        do
        {
            (string topic, string payload) = await station.NextAsync();
            said.Add($"{topic} {payload}");
        }
        while (!said[^1].Contains("command/resend", StringComparison.Ordinal));

        Assert.Contains(said, each => each.Contains("command/release", StringComparison.Ordinal)
            && each.Contains(leg.ToString(), StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_trip_that_is_canceled_before_its_station_is_back_is_released_there()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        using TestClient station = await world.ConnectAsync(BrokerWorld.Station);
        await station.SubscribeAsync(BrokerWorld.Station.DownPrefix + "command/#");

        // The previous process sent this reservation to the station.
        LegId leg = Propose(1);
        Assert.Equal(Outcome.Applied, _ledger.Submit(new AnswerLeg(leg, null)).Outcome);
        StationHandler desk = new(_ledger.Desk, world.Broker, Answers(), TimeProvider.System);
        desk.Start(_ledger.State);
        desk.Work(stop);
        Assert.Equal(Outcome.Applied, _ledger.Submit(new CancelTrip(leg.Trip)).Outcome);
        desk.On(new TripEnded(leg.Trip, TripState.Canceled));
        desk.Work(stop);

        Boot(desk, BrokerWorld.Station, s_evse);
        desk.Work(stop);
        world.Broker.TrySend(
            BrokerWorld.Station, new DownTopic.Command(CommandOp.Resend), world.Broker.NewId(),
            new ResendCommand(new(leg, 1), 0));
        (string topic, string payload) = await station.NextAsync();
        Assert.EndsWith("command/release", topic);
        Assert.Contains(leg.ToString(), payload);
    }

    /// <summary>A desk whose ledger clock stands.</summary>
    private ChargingHandler Charging(Timestamp now) => new(
        _ledger.Desk with { Now = () => now }, Submitter(), null!, TimeProvider.System);

    private static void Boot(StationHandler desk, DeviceAddress from, params EvseId[] evses)
    {
        BootRequest boot = new("model", "1.0", [.. evses]);
        byte[] payload = Envelope.Encode(
            new MessageId(Guid.CreateVersion7()), BrokerWorld.Node.Now, 1, 1, boot);
        Assert.True(Envelope.TryDecode(payload, out Envelope? envelope, out string? why), why);
        desk.On(new Received(from, new UpTopic.Request(RequestOp.Boot), envelope, null));
        desk.OnBoot(from, boot);
    }

    private static LoggedMessage Logged(SessionBody body) => new(
        BrokerWorld.Station.User,
        new UpTopic.Session(body.Session).Path,
        Envelope.Encode(
            new MessageId(Guid.CreateVersion7()), body.At, 1, 1, body));

    private LegAnswers Answers() => new(Undecided());

    private LedgerSubmitter Submitter() => new(Undecided());

    /// <summary>Remembers what is submitted; nothing of it ends.</summary>
    private HandlerLedger Undecided() => _ledger.Desk with
    {
        Submit = (body, ct) =>
        {
            _submitted.Add(body);
            return new TaskCompletionSource<Submission>().Task.WaitAsync(ct);
        },
    };

    /// <summary>Points of the grid from the next one on; the first is number 1.</summary>
    private Timestamp Grid(int number)
    {
        long gridMs = Rules.Default.GridMs;
        long next = (_ledger.State.Genesis.Draft.Time.UnixMs / gridMs) + 1;
        return new Timestamp((next + number) * gridMs);
    }

    private SessionBody Started(SessionId session, Timestamp at)
    {
        SessionStart start = new(session, s_evse, _secret, at, 0);
        return new SessionBody(
            SessionEvent.Started, 0, session, s_evse, at, 0, false,
            _station.Sign(start.SignedMessage(_ledger.State.Network)), start.Secret);
    }

    /// <summary>The ledger has the end of a session that began at the first point.</summary>
    private void End(SessionId session)
    {
        SessionEnd end = new(
            session, 1, Grid(1).Plus(TimeSpan.FromSeconds(1)), 1_000, EndReason.Driver);
        byte[] signature = _station.Sign(end.SignedMessage(_ledger.State.Network));
        Assert.Equal(Outcome.Applied, _ledger.Submit(new EndSession(end, signature)).Outcome);
    }

    /// <summary>A confirmed trip of one leg from a point of the grid to the next.</summary>
    private SessionId Confirm(int number)
    {
        LegId leg = Propose(number);
        Assert.Equal(Outcome.Applied, _ledger.Submit(new AnswerLeg(leg, null)).Outcome);
        return new SessionId(leg, 1);
    }

    private LegId Propose(int number)
    {
        LegRequest request = new(
            s_evse,
            new TimeWindow(Grid(number), Grid(number + 1)),
            5_000,
            _ledger.State.TariffHashes.Values.Single(),
            new Money(5_000, Currency.Brl),
            LegRequest.HashSecret(_secret));
        Submission held = _ledger.Submit(
            new ProposeTrip(Digest.Of([7]), PriorityClass.Normal, 60_000, [request]));
        Assert.Equal(Outcome.Applied, held.Outcome);
        return new LegId(new TripId(held.Id.Digest), 1);
    }

    private void Publish() =>
        _ledger.Offer(s_evse, _station.Public, _ledger.Now().Plus(TimeSpan.FromDays(10)));
}
