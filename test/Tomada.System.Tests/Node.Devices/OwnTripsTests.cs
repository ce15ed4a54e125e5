using System.Text;
using Microsoft.Extensions.Time.Testing;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Handlers;
using Tomada.Node.Handlers.Charging;
using Tomada.Node.Handlers.Stations;
using Tomada.Node.Handlers.Trips;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Tests;

/// <summary>What desks know of trips that the ledger's state has let go of, and how much of it they
/// look at.</summary>
public sealed class OwnTripsTests : IAsyncLifetime
{
    private static readonly EvseId s_evse = EvseId.Parse("br-aaa/dc-1");

    private static readonly TimeSpan s_long =
        TimeSpan.FromMilliseconds(LedgerLimits.EndedStaysMs + 3_600_000);

    private readonly LocalLedger _ledger = new(
        BrokerWorld.Company,
        Rules.Default,
        new FakeTimeProvider(DateTimeOffset.Parse("2026-11-23T12:01:00Z", null)));

    private readonly byte[] _secret = Digest.Of([8]).ToArray();
    private BrokerWorld _world = null!;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _world = await BrokerWorld.StartAsync(
            moment: () => new LogMoment(_ledger.State.Height, _ledger.Now()));
        _ledger.Offer(
            s_evse, new PublicKey(Digest.Of([9])), _ledger.Now().Plus(TimeSpan.FromDays(20)));
    }

    public async ValueTask DisposeAsync()
    {
        await _world.DisposeAsync();
        _ledger.Dispose();
    }

    [Fact]
    public void A_node_that_was_away_reads_in_its_history_how_trips_ended()
    {
        KeptReservation unused = Keep(Confirm(1));
        KeptReservation canceled = Keep(Confirm(2));
        KeptReservation refused = Keep(Propose(3));
        Apply(new CancelTrip(canceled.Trip!.Value));
        Apply(new AnswerLeg(new LegId(refused.Trip!.Value, 1), RefusalReason.Occupied));
        LetGo();

        OwnTrips own = Own();
        own.Start(_ledger.State);
        Assert.Equal(ReservationState.Unknown, own.FindEnd(unused)!.State);
        Assert.Equal(3, _world.Devices.ReadOpenTrips().Count);

        // They are below a snapshot, and come later.
        Store(_ledger.Blocks);
        for (int i = 0; i < HandlerLimits.EndsSearchTicks; i++)
        {
            own.Tick();
        }

        Assert.Equal(
            ["PARTIAL UNUSED", "CANCELED CANCELED", "REFUSED RELEASED"],
            new[] { unused, canceled, refused }.Select(kept => EndOf(own, kept)));
        Assert.Empty(_world.Devices.ReadOpenTrips());
        (Digest before, Digest after, _) = _world.Devices.Rebuild();
        Assert.Equal(before, after);
    }

    [Fact]
    public void An_end_is_kept_with_the_block_in_which_the_trip_leaves()
    {
        OwnTrips own = Own();
        own.Start(_ledger.State);
        KeptReservation kept = Keep(Confirm(1));
        int seen = Follow(own, 0);
        Assert.Null(own.FindEnd(kept));

        LetGo();

        // The desks have yet to take the block in which it leaves.
        Assert.Equal("CONFIRMED", own.FindEnd(kept)!.Legs[0]);
        Follow(own, seen);
        Assert.Equal("PARTIAL UNUSED", EndOf(own, kept));
    }

    [Fact]
    public void A_device_keeps_its_newest_trips_that_left_and_all_that_are_open()
    {
        KeptReservation open = Keep(new TripId(Digest.Of([0])));
        KeptReservation[] left =
        [
            .. Enumerable.Range(1, DeviceStore.HistoryMax + 2)
                .Select(number => Keep(new TripId(Digest.Of([1, (byte)number])))),
        ];
        _world.Devices.EndTrips([.. left.Select(kept => (kept.Trip!.Value, new byte[] { 1 }))]);
        Assert.Null(_world.Devices.FindReservation(left[1].Trip!.Value));
        Assert.NotNull(_world.Devices.FindReservation(left[2].Trip!.Value)!.End);
        Assert.Equal(open.Request, Assert.Single(_world.Devices.ReadOpenTrips()).Request);
        (Digest before, Digest after, _) = _world.Devices.Rebuild();
        Assert.Equal(before, after);
    }

    /// <summary>A hundred thousand trips cost what ten cost: nothing, while they rest.</summary>
    [Fact]
    public void Desks_look_at_a_trip_when_something_happened_to_it()
    {
        StationHandler desk =
            new(_ledger.Desk, _world.Broker, new(_ledger.Desk), TimeProvider.System);
        for (int i = 1; i <= 50; i++)
        {
            Confirm(i);
        }

        desk.Start(_ledger.State);
        desk.Work(Stop);
        Assert.Equal(50, desk.Looks);
        for (int i = 0; i < 10; i++)
        {
            desk.Tick();
            desk.Work(Stop);
        }

        Assert.Equal(50, desk.Looks);
        TripId next = Confirm(51);
        desk.On(new TripConfirmed(next));
        desk.Work(Stop);
        Assert.Equal(51, desk.Looks);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void What_a_station_says_of_a_trip_that_left_is_not_brought_to_the_ledger(bool archives)
    {
        using Node.Keys.Ed25519Key station = new(Digest.Of([10]).ToArray());
        EvseId evse = EvseId.Parse("br-aaa/dc-2");
        _ledger.Offer(evse, station.Public, _ledger.Now().Plus(TimeSpan.FromDays(20)));
        TripId trip = Confirm(1);
        Timestamp at = _ledger.State.Trips[trip].Legs[0].Request.Window.From;
        SessionStart start = new(new SessionId(new LegId(trip, 1), 1), evse, _secret, at, 0);
        SessionBody body = new(
            SessionEvent.Started, 0, start.Session, evse, at, 0, false,
            station.Sign(start.SignedMessage(_ledger.State.Network)), _secret);
        LoggedMessage said = new(
            BrokerWorld.Station.User, new UpTopic.Session(start.Session).Path,
            Envelope.Encode(new MessageId(Guid.CreateVersion7()), at, 1, 1, body));
        _world.Devices.Append([said]);
        List<Body> submitted = [];
        ChargingHandler waiting =
            new(_ledger.Desk, Submitter(submitted), null!, TimeProvider.System);
        waiting.Start([said]);
        Assert.Equal(1, waiting.Count);

        if (archives)
        {
            Archive(trip);
        }
        else
        {
            LetGo();
        }

        waiting.Work(Stop);
        ChargingHandler next = new(_ledger.Desk, Submitter(submitted), null!, TimeProvider.System);
        next.Recover(_world.Devices);
        next.Start([said]);
        next.Work(Stop);
        Assert.Equal((0, 0), (waiting.Count, next.Count));
        Assert.Empty(submitted);
    }

    private void Archive(TripId trip)
    {
        _ledger.Submit(new CancelTrip(trip));
        _ledger.Submit(new SetRules(Rules.Default with { Version = 2, ArchiveThreshold = 0 }));
        _ledger.Pass(TimeSpan.FromHours(2));
        _ledger.Submit(new ClosePeriod(1));
        Assert.Single(Ledger.Archive.Find(_ledger.State, trip));
    }

    private string EndOf(OwnTrips own, KeptReservation kept)
    {
        ReservationBody end = own.FindEnd(_world.Devices.FindReservation(kept.Trip!.Value)!)!;
        return $"{end.State.ToString().ToUpperInvariant()} {string.Join(' ', end.Legs)}";
    }

    private OwnTrips Own() => new(_ledger.Desk, _world.Devices, _world.Store.History);

    private int Follow(OwnTrips own, int seen)
    {
        foreach (AppliedBlock block in _ledger.Blocks.Skip(seen))
        {
            own.On(block);
            seen++;
        }

        return seen;
    }

    private LedgerSubmitter Submitter(List<Body> submitted) => new(
        _ledger.Desk with
        {
            Submit = (body, ct) =>
            {
                submitted.Add(body);
                return new TaskCompletionSource<Submission>().Task.WaitAsync(ct);
            },
        });

    /// <summary>After a long pause the first block ends what is due, and the next lets go of it.
    /// </summary>
    private void LetGo()
    {
        _ledger.Pass(s_long + TimeSpan.FromDays(2));
        for (int i = 0; i < 2; i++)
        {
            _ledger.Submit(new CancelTrip(new TripId(Digest.Zero)));
        }

        Assert.Empty(_ledger.State.Trips);
    }

    private KeptReservation Keep(TripId trip)
    {
        MessageId request = _world.Broker.NewId();
        _world.Devices.PutReservation(
            BrokerWorld.Car.User, request,
            Encoding.ASCII.GetBytes(Convert.ToHexStringLower(_secret)));
        _world.Devices.SetTrip(BrokerWorld.Car.User, request, trip);
        return _world.Devices.FindReservation(trip)!;
    }

    private void Store(IReadOnlyList<AppliedBlock> blocks)
    {
        foreach (AppliedBlock block in blocks)
        {
            _world.Store.History.Offer(block, isPatient: true);
        }
    }

    private TripId Confirm(int number)
    {
        TripId trip = Propose(number);
        Apply(new AnswerLeg(new LegId(trip, 1), null));
        return trip;
    }

    /// <summary>A trip of one leg in the half hour of that number.</summary>
    private TripId Propose(int number)
    {
        long gridMs = Rules.Default.GridMs;
        long hour = (_ledger.State.Genesis.Draft.Time.UnixMs / 3_600_000) + 1;
        Timestamp from = new((hour * 3_600_000) + (number * 2 * gridMs));
        LegRequest request = new(
            s_evse, new TimeWindow(from, new Timestamp(from.UnixMs + (2 * gridMs))), 5_000,
            _ledger.State.TariffHashes.Values.First(), new Money(5_000, Currency.Brl),
            LegRequest.HashSecret(_secret));
        return new TripId(Apply(
            new ProposeTrip(Digest.Of([7]), PriorityClass.Normal, 60_000, [request])).Id.Digest);
    }

    private Submission Apply(Body body)
    {
        Submission end = _ledger.Submit(body);
        Assert.Equal(Outcome.Applied, end.Outcome);
        return end;
    }
}
