using System.Collections.Immutable;
using System.Text.Json;
using System.Threading.Channels;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Handlers;
using Tomada.Node.Handlers.Plans;
using Tomada.Node.Handlers.Trips;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Tests;

/// <summary>Reservations that are asked for again, perhaps of another process.</summary>
public sealed class RequestHandlerTests : IDisposable
{
    private static readonly EvseId s_evse = EvseId.Parse("br-aaa/dc-1");

    private readonly FakeTimeProvider _wall = new(TimeProvider.System.GetUtcNow());
    private readonly LocalLedger _ledger;
    private readonly List<Transaction> _submitted = [];
    private readonly Channel<HandlerInput> _inputs = Channel.CreateUnbounded<HandlerInput>();

    // The transaction that makes a block on an idle ledger waits for this.
    private readonly TaskCompletionSource _probe = new();

    private OwnTrips _own = null!;
    private TripHandler _trips = null!;
    private ImmutableSortedSet<CompanyId> _unreachable = [];

    // What the desks see while the chain's newest blocks have not come to their node.
    private LedgerState? _behind;

    public RequestHandlerTests()
    {
        _ledger = new LocalLedger(BrokerWorld.Company, Rules.Default, _wall);
        _ledger.Offer(
            s_evse, new PublicKey(Digest.Of([9])), _ledger.Now().Plus(TimeSpan.FromDays(10)));
    }

    public void Dispose() => _ledger.Dispose();

    [Fact]
    public async Task A_window_of_years_is_refused_and_does_not_stop_the_desks()
    {
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        MessageId id = world.Broker.NewId();
        Ask(Desk(world), id, length: TimeSpan.FromDays(1_001));
        Reply reply = JsonSerializer.Deserialize(
            world.Devices.FindReply(BrokerWorld.Car.User, id)!.Reply, Reply.Json)!;
        Assert.Equal(ReplyCode.Invalid, reply.Code);
        Assert.StartsWith("body.legs[0].window", reply.Why, StringComparison.Ordinal);
        Assert.Empty(_submitted);
    }

    [Fact]
    public async Task Without_a_quorum_nothing_is_proposed_and_an_earlier_request_gets_the_reason()
    {
        const string Why = "the network has no quorum, because br-aaa cannot reach br-bbb";
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        using TestClient car = await ConnectAsync(world);
        RequestHandler handler = Desk(world);
        (MessageId earlier, MessageId later) = (world.Broker.NewId(), world.Broker.NewId());
        Ask(handler, earlier);
        _trips.Work();
        Assert.Equal(Reply.Pending(earlier), await SaidAsync(car));

        _unreachable = [CompanyId.Parse("br-bbb")];
        _trips.Work();
        _trips.Work();
        Ask(handler, later);

        Assert.Equal(Reply.Pending(earlier) with { Why = Why }, await SaidAsync(car));
        Reply rejected = await SaidAsync(car);
        Assert.Equal(
            (later, ReplyCode.Unavailable, "NO_QUORUM"),
            (rejected.Re, rejected.Code, rejected.Reason));
        Assert.Single(_submitted);
    }

    [Fact]
    public async Task A_request_whose_reply_is_forgotten_is_not_proposed_a_second_time()
    {
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        using TestClient car = await ConnectAsync(world);
        MessageId id = world.Broker.NewId();
        Ask(Desk(world), id);
        Assert.Equal(ReplyCode.Pending, (await SaidAsync(car)).Code);

        _wall.Advance(TimeSpan.FromDays(7));
        Timestamp nextWeek = new(_wall.GetUtcNow().ToUnixTimeMilliseconds());
        world.Devices.PutReply("car-other", id, new KeptReply(Digest.Zero, null), nextWeek);
        Assert.Null(world.Devices.FindReply(BrokerWorld.Car.User, id));
        _ledger.Submit(new CancelTrip(new TripId(Digest.Zero)));
        Ask(Desk(world), id);
        Assert.Equal(ReplyCode.Expired, (await FinalAsync(car)).Code);
        Assert.Single(_submitted);
    }

    /// <summary>
    /// The process before was killed before it saw the block, and this one has started before the
    /// chain has caught up, or is cut off.
    /// </summary>
    [Fact]
    public async Task A_trip_that_others_confirmed_is_not_denied_by_a_node_that_is_behind()
    {
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        using TestClient car = await ConnectAsync(world);
        MessageId id = world.Broker.NewId();
        Ask(Desk(world), id);
        Assert.Equal(ReplyCode.Pending, (await SaidAsync(car)).Code);

        _behind = _ledger.State;
        TripId trip = new(_ledger.Submit(Assert.Single(_submitted)).Id.Digest);
        Assert.Equal(
            Outcome.Applied, _ledger.Submit(new AnswerLeg(new LegId(trip, 1), null)).Outcome);
        _wall.Advance(TimeSpan.FromHours(1));
        Ask(Desk(world), id);
        Assert.Null(world.Devices.FindReply(BrokerWorld.Car.User, id)!.Reply);

        _behind = null;
        _probe.SetResult();
        Reply final = await FinalAsync(car);
        Assert.True(final.Ok, final.Why);
        Assert.Equal(trip, world.Devices.FindReservation(BrokerWorld.Car.User, id)!.Trip);
    }

    [Fact]
    public async Task A_trip_that_a_node_has_yet_to_see_again_is_not_denied_to_who_changes_it()
    {
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        using TestClient car = await ConnectAsync(world);
        MessageId reserved = world.Broker.NewId();
        TripId trip = new(Digest.Of([1]));
        world.Devices.PutReservation(BrokerWorld.Car.User, reserved, []);
        world.Devices.SetTrip(BrokerWorld.Car.User, reserved, trip);
        MessageId id = world.Broker.NewId();
        Give(Desk(world), id, RequestOp.Cancel, new CancelRequest(trip));
        Reply busy = await SaidAsync(car);
        Assert.Equal(ReplyCode.Busy, busy.Code);
        Assert.NotNull(busy.RetryAfterMs);
        Assert.Null(world.Devices.FindReply(BrokerWorld.Car.User, id));
    }

    /// <summary>
    /// Without a block of a later time nobody knows that the proposal came to nothing, and on an
    /// idle chain none comes by itself.
    /// </summary>
    [Fact]
    public async Task What_an_earlier_process_took_has_an_end_on_an_idle_chain_too()
    {
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        using TestClient car = await ConnectAsync(world);
        MessageId id = world.Broker.NewId();
        Ask(Desk(world), id);
        Assert.Equal(ReplyCode.Pending, (await SaidAsync(car)).Code);

        _wall.Advance(LedgerClient.Validity + TimeSpan.FromSeconds(1));
        long height = _ledger.State.Height;
        RequestHandler next = Desk(world);
        Ask(next, id);
        for (int i = 0; i < 3; i++)
        {
            Ask(next, id);
            Assert.Equal(ReplyCode.Pending, (await SaidAsync(car)).Code);
        }

        _probe.SetResult();
        Assert.Equal(ReplyCode.Expired, (await FinalAsync(car)).Code);
        Assert.IsType<ProposeTrip>(Assert.Single(_submitted).Body);
        Assert.Equal(height + 1, _ledger.State.Height);
        Assert.Empty(_ledger.Applied.OfType<CancelTrip>());
    }

    [Fact]
    public async Task What_was_taken_in_time_is_answered_also_after_its_exp()
    {
        await using BrokerWorld world = await BrokerWorld.StartAsync();
        using TestClient car = await ConnectAsync(world);
        MessageId id = world.Broker.NewId();
        Timestamp exp = new(_wall.GetUtcNow().AddSeconds(30).ToUnixTimeMilliseconds());
        RequestHandler desk = Desk(world);
        Ask(desk, id, exp: exp);
        Assert.Equal(ReplyCode.Pending, (await SaidAsync(car)).Code);

        _wall.Advance(TimeSpan.FromSeconds(30));
        Ask(desk, id, exp: exp);
        Assert.Equal(ReplyCode.Pending, (await SaidAsync(car)).Code);

        Reply kept = Reply.Done(id);
        world.Devices.PutReply(
            BrokerWorld.Car.User, id,
            new KeptReply(
                world.Devices.FindReply(BrokerWorld.Car.User, id)!.BodyHash,
                JsonSerializer.SerializeToUtf8Bytes(kept, Reply.Json)),
            exp);
        Ask(desk, id, exp: exp);
        Assert.True((await SaidAsync(car)).Ok);

        Ask(desk, world.Broker.NewId(), exp: exp);
        Assert.Equal(ReplyCode.Expired, (await SaidAsync(car)).Code);
        Assert.Single(_submitted);
    }

    private static async Task<TestClient> ConnectAsync(BrokerWorld world)
    {
        TestClient car = await world.ConnectAsync(BrokerWorld.Car);
        await car.SubscribeAsync(BrokerWorld.Car.DownPrefix + "reply/#");
        return car;
    }

    private static async Task<Reply> SaidAsync(TestClient car)
    {
        (string _, string payload) = await car.NextAsync();
        Assert.True(Envelope.TryDecode(
            System.Text.Encoding.UTF8.GetBytes(payload), out Envelope? envelope, out string? why),
            why);
        Assert.True(envelope.TryRead(out Reply? reply, out why), why);
        return reply;
    }

    /// <summary>Passes a transaction's end to the handlers, and returns their final reply.
    /// </summary>
    private async Task<Reply> FinalAsync(TestClient car)
    {
        Assert.Equal(ReplyCode.Pending, (await SaidAsync(car)).Code);
        CancellationToken stop = TestContext.Current.CancellationToken;
        HandlerInput end =
            await _inputs.Reader.ReadAsync(stop).AsTask().WaitAsync(Eventually.Timeout, stop);
        Assert.IsType<HandlerInput.Run>(end).Work();
        return await SaidAsync(car);
    }

    /// <summary>Asks for the EVSE from two hours after the ledger's beginning on.</summary>
    private void Ask(
        RequestHandler desk, MessageId id, TimeSpan? length = null, Timestamp? exp = null)
    {
        long gridMs = Rules.Default.GridMs;
        long begin = _ledger.State.Genesis.Draft.Time.Plus(TimeSpan.FromHours(2)).UnixMs;
        Timestamp from = new(begin / gridMs * gridMs);
        ReserveRequest request = new(
            [new LegBody(
                s_evse, new TimeWindow(from, from.Plus(length ?? TimeSpan.FromMinutes(30))),
                5_000)]);
        Give(desk, id, RequestOp.Reserve, request, exp);
    }

    private void Give<T>(
        RequestHandler desk, MessageId id, RequestOp op, T request, Timestamp? exp = null)
        where T : class, IDeviceBody<T>
    {
        byte[] payload = Envelope.Encode(id, BrokerWorld.Node.Now, 1, 1, request, exp);
        Assert.True(Envelope.TryDecode(payload, out Envelope? envelope, out string? why), why);
        UpTopic.Request topic = new(op);

        // The desks have taken every block that there is.
        _own.Start(_behind ?? _ledger.State);
        desk.On(
            new Received(BrokerWorld.Car, topic, envelope, null), topic,
            TestContext.Current.CancellationToken);
    }

    /// <summary>The desks of a process that has just started.</summary>
    private RequestHandler Desk(BrokerWorld world)
    {
        _ledger.Delay = _ => _probe.Task;
        HandlerLedger ledger = _ledger.Desk with
        {
            State = () => _behind ?? _ledger.State,

            // Remembers what is submitted; nothing of it ends.
            SubmitPrepared = (transaction, ct) =>
            {
                _submitted.Add(transaction);
                return new TaskCompletionSource<Submission>().Task.WaitAsync(ct);
            },
        };
        ReceiptHandler receipts = new(world.Broker, world.Devices, null);
        PlanHandler plans = new(ledger, null!, null, null, NullLogger.Instance);
        TripService trips = new(ledger, () => _unreachable, null!);
        HandlerLoop loop = new(_inputs.Writer);
        _own = new OwnTrips(ledger, world.Devices, world.Store.History);
        _trips = new(
            ledger, world.Broker, world.Devices, trips, loop, _wall, receipts,
            new ReplanHandler(plans, (_, _) => default), _own);
        return new RequestHandler(
            ledger, world.Broker, world.Devices, world.Registry, null!, _trips, plans, _wall,
            receipts, null!, null!, new ChangeHandler(
                ledger, world.Broker, world.Devices, trips, loop, _wall, _own), _own);
    }
}
