using System.Collections.Immutable;
using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Blocks;

/// <summary>The work of a block is bounded, and what does not fit is done later.</summary>
public class WorkLimitTests
{
    /// <summary>The limit, and the one transaction that may go beyond it.</summary>
    private const long StepsMax = LedgerLimits.BlockStepsMax + (2 * LedgerLimits.TripStepsMax);

    private static readonly EvseId s_evse = Evse(B);

    private readonly LedgerWorld _world = WithStations(
        Rules.Default with { DecisionMaxMs = Rules.DecisionMostMs });

    [Fact]
    public void A_flood_of_one_member_leaves_room_for_the_others()
    {
        // Trips of this class go last in a block.
        SignedTransaction last = _world.Transaction(
            C, Trip(Leg(s_evse, 0)) with { Priority = PriorityClass.Flexible });

        AppliedBlock block = _world.Append([.. Flood(A, 1_000), last]);

        Assert.InRange(block.Entries.Length, 400, 999);
        Assert.InRange(block.Steps, LedgerLimits.SharedStepsMax, LedgerLimits.BlockStepsMax);
        Assert.Equal(last.Id, block.Transactions[^1]!.Id);
    }

    [Fact]
    public void A_large_tariff_counts_for_more_than_its_bytes_even_if_it_is_rejected()
    {
        const int most = LedgerLimits.TariffElementsMax;
        PriceComponent flat = new(TariffDimension.Flat, 1, 1);
        Tariff tariff = new(Currency.Brl, [.. Enumerable.Repeat(
            new TariffElement([.. Enumerable.Repeat(flat, most)]), most)]);
        SignedTransaction put = _world.Transaction(A, new PutTariff(new TariffId(B, "x"), tariff));

        Assert.InRange(_world.Append([put]).Steps, most * most, 2 * most * most);
    }

    [Fact]
    public void A_block_with_more_work_than_the_limit_is_rejected()
    {
        LedgerState before = _world.State;
        SignedTransaction[] flood = Flood(A, 1_000);
        AppliedBlock full = _world.Append(flood);
        TransactionEntry extra = new(flood.MaxBy(each => each.Id)!.Encoded, Outcome.Applied, []);
        int count = full.Entries.Length;
        Block larger = new(full.Block.Entries.Insert(count, Entry.Codec.Encode(extra)));

        Assert.False(BlockExecution.TryApply(before, larger, Verify, out _, out string? why));
        Assert.Equal($"the rules make {count} entries of it, not {count + 1}", why);
    }

    [Fact]
    public void Deadlines_and_cleanup_that_fall_due_at_once_take_several_blocks()
    {
        _world.SubmitAll(A, Enumerable.Range(0, 600).Select(
            slot => Trip(Leg(Evse(B, 1 + (slot % 2)), slot / 2))));

        _world.AppendAt(_world.State.Time.Plus(TimeSpan.FromMinutes(1)));
        Assert.InRange(_world.Drain(), 2, 10);
        Assert.Empty(_world.State.Holds);

        _world.AppendAt(_world.State.Time.Plus(TimeSpan.FromDays(8)));
        Assert.InRange(_world.State.Trips.Count, 1, 599);
        _world.Append();
        Assert.Empty(_world.State.Trips);
    }

    [Fact]
    public void Costly_waiting_trips_delay_a_later_one_but_not_the_block()
    {
        _world.Submit(B, Site(B) with { Hours = ManySpans() });
        TripId holder = _world.Confirm(B, Leg(s_evse, 0));
        // Each choice is free but for the credit, which is checked last.
        ImmutableArray<LegRequest> costly = [Leg(s_evse, 0, capAmount: 100_000_001)];
        _world.SubmitAll(A, Enumerable.Repeat(
            Waiting(costly, LedgerLimits.ChoicesMax), LedgerLimits.WaitingPerCompanyMax));
        TripId honest = Assert.IsType<TripWaits>(Assert.Single(
            _world.Submit(C, Waiting([Leg(s_evse, 0)], 0)).Effects)).Trip;

        _world.Submit(B, new CancelTrip(holder));
        Assert.Equal(TripState.Waiting, _world.State.Trips[honest].State);
        Snapshots.AssertComesBack(_world);

        // A block that serves nobody still has an entry, or it would never be decided.
        Assert.IsType<DeadlineRan>(Assert.Single(
            Assert.IsType<RuleEntry>(Assert.Single(_world.Append().Entries)).Effects));
        while (_world.State.Of(Tables.PendingOffers).ContainsKey(s_evse))
        {
            _world.AppendAt(new Timestamp(_world.State.Time.UnixMs + 1));
        }

        Assert.Equal(TripState.Held, _world.State.Trips[honest].State);
        Assert.All(_world.Blocks, block => Assert.InRange(block.Steps, 0, StepsMax));
    }

    [Fact]
    public void A_crowd_is_served_in_its_order_over_several_blocks()
    {
        LegRequest day = Leg(s_evse, 0) with { Window = Slot(0) with { Until = Slot(47).Until } };
        TripId holder = _world.Confirm(B, day);
        foreach (CompanyId company in new[] { A, C })
        {
            _world.SubmitAll(company, Enumerable.Range(0, 96).Select(i => Waiting(
                [day with { Window = Quarter(i) }], 0)));
        }

        _world.Submit(B, new CancelTrip(holder));
        Assert.InRange(_world.Drain(), 1, 10);

        Assert.All(
            _world.State.Trips.Values.Where(trip => trip.Id != holder),
            trip => Assert.Equal(trip.Home == A ? TripState.Held : TripState.Waiting, trip.State));
    }

    [Fact]
    public void A_trip_that_takes_too_much_work_to_check_is_rejected()
    {
        _world.Submit(B, Site(B) with { Hours = ManySpans() });
        _world.Confirm(B, Leg(s_evse, 15));
        ImmutableArray<LegRequest> legs = [.. Enumerable.Range(0, 16).Select(i => Leg(s_evse, i))];

        Assert.Equal(
            ReasonCode.TripTooComplex,
            _world.Submit(A, Waiting(legs, LedgerLimits.ChoicesMax)).Outcome.Reason?.Code);
        Assert.Equal(Outcome.Applied, _world.Submit(A, Waiting(legs, 2)).Outcome);
    }

    [Fact]
    public void A_calendar_that_is_full_far_ahead_still_takes_bookings_for_today()
    {
        const int far = LedgerLimits.BoundedBookingsMax - LedgerLimits.NearBookingsReserved;
        LegRequest[] legs =
        [
            .. Enumerable.Range(200, far + 1)
                .Select(i => Leg(Evse(A), 0) with { Window = Quarter(i) }),
        ];
        _world.SubmitAll(A, legs[1..].Chunk(16).Select(
            some => Trip(some) with { DecideWithinMs = Rules.DecisionMostMs }));

        Assert.Equal(ReasonCode.WindowTaken, _world.Submit(A, Trip(legs[0])).Outcome.Reason?.Code);
        _world.Hold(C, Leg(Evse(A), 0));
    }

    [Fact]
    public void A_member_that_keeps_freeing_time_cannot_keep_the_last_waiting_trip_from_its_turn()
    {
        TripId holder = _world.Confirm(B, Leg(s_evse, 10));
        _world.Confirm(B, Leg(s_evse, 40));
        ImmutableArray<LegRequest> neverHeld =
            [.. Enumerable.Range(10, 16).Select(i => Leg(s_evse, i, i == 25 ? 0 : 5_000))];
        ProposeTrip costly = Trip([.. Enumerable.Range(40, 16).Select(i => Leg(s_evse, i))]) with
        {
            Wait = new WaitRequest(Slot(10).From, [.. Enumerable.Repeat(neverHeld, 12)]),
        };
        TripId[] blockers = [.. Enumerable.Range(0, 30).Select(_ => Wait(A, costly))];
        TripId honest = Wait(C, Waiting([Leg(s_evse, 10)], 0));

        _world.Submit(B, new CancelTrip(holder));
        for (int i = 0; i < 50 && _world.State.Trips[honest].State == TripState.Waiting; i++)
        {
            _world.Submit(A, new SnoozeTrip(blockers[0], _world.State.Time));
        }

        Assert.Equal(TripState.Held, _world.State.Trips[honest].State);
    }

    [Fact]
    public void The_work_of_a_block_is_the_same_for_its_leader_and_for_those_who_decode_it()
    {
        // The leader's two transactions share one array; decoded copies do not.
        PutLocation body = Site(A) with { Hours = ManySpans() };
        LedgerState follower = _world.State;
        for (int i = 0; i < 2; i++)
        {
            AppliedBlock built = _world.Append([_world.Transaction(A, body)]);
            Assert.True(BlockExecution.TryApply(
                follower, built.Block, Verify, out AppliedBlock? repeated, out _));
            Assert.Equal(built.Steps, repeated!.Steps);
            follower = repeated.After;
        }
    }

    private static TimeWindow Quarter(int number) => new(
        Slot(0).From.Plus(TimeSpan.FromMinutes(15 * number)),
        Slot(0).From.Plus(TimeSpan.FromMinutes(15 * (number + 1))));

    private static ProposeTrip Waiting(ImmutableArray<LegRequest> legs, int others) =>
        Trip([.. legs]) with
        {
            Wait = new WaitRequest(Slot(0).From, [.. Enumerable.Repeat(legs, others)]),
        };

    /// <summary>Open day and night, in as many overlapping spans as a location may have.</summary>
    private static OpenHours ManySpans() => new(
        [
            .. Enumerable.Range(0, LedgerLimits.OpenSpansMax).Select(
                i => new OpenSpan((Weekday)(1 + (i % 7)), i < 7 ? 0 : i, OpenSpan.DayMinutes)),
        ],
        [],
        []);

    private TripId Wait(CompanyId company, ProposeTrip trip) =>
        Assert.IsType<TripWaits>(_world.Submit(company, trip).Effects[0]).Trip;

    private SignedTransaction[] Flood(CompanyId company, int count) =>
        [.. Enumerable.Range(0, count).Select(_ => _world.Transaction(company, Site(company)))];
}
