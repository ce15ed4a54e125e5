using Tomada.Ledger.Tests.Charging;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Retiring;

public class RetiringTests
{
    private static readonly Rules s_first = Rules.Default with { Edition = null };

    private readonly LedgerWorld _world = LedgerWorld.WithStations();

    [Fact]
    public void A_settled_trip_leaves_with_all_that_hung_on_it_and_the_block_tells_what_it_was()
    {
        Plug plug = Settled(_world);
        (Trip trip, Session session, Cdr cdr) =
            (_world.State.Trips[plug.Id.Leg.Trip], plug.Session, plug.Cdr);

        _world.AppendAt(Leaves(-1));
        Assert.Equal(trip, _world.State.Trips[trip.Id]);
        AppliedBlock block = _world.Append();

        RetiredTrip retired = Assert.Single(block.Retired.Trips);
        Assert.Equal(trip, retired.Trip);
        Assert.Equal(session, Assert.Single(retired.Sessions));
        Assert.Equal(cdr, Assert.Single(retired.Cdrs));
        Assert.Empty(_world.State.Trips);
        Assert.Empty(_world.State.Sessions);
        Assert.Empty(_world.State.Cdrs);
        byte[] bytes = RetiredTrip.Codec.Encode(retired);
        Assert.Equal(bytes, RetiredTrip.Codec.Encode(RetiredTrip.Codec.Decode(bytes)));
    }

    [Fact]
    public void A_trip_stays_while_money_for_it_is_open()
    {
        Plug plug = Plug.Charged(_world, LedgerWorld.A, LedgerWorld.Evse(LedgerWorld.B), 0);
        _world.AppendAt(_world.State.Time.Plus(TimeSpan.FromDays(400)));
        _world.Append();

        Assert.True(_world.State.Trips.ContainsKey(plug.Id.Leg.Trip));
        Assert.Equal(CdrState.Accepted, plug.Cdr.State);
    }

    [Fact]
    public void A_refused_trip_leaves_a_while_after_its_deadline()
    {
        TripId trip = _world.Hold(
            LedgerWorld.A, LedgerWorld.Leg(LedgerWorld.Evse(LedgerWorld.B), 0));
        Timestamp decideBy = _world.State.Trips[trip].DecideBy;
        _world.Submit(LedgerWorld.B, new AnswerLeg(new LegId(trip, 1), RefusalReason.Occupied));

        _world.AppendAt(new Timestamp(decideBy.UnixMs + LedgerLimits.EndedStaysMs - 1));
        Assert.True(_world.State.Trips.ContainsKey(trip));
        _world.Append();
        Assert.Empty(_world.State.Trips);
    }

    [Fact]
    public void A_final_period_leaves_after_the_last_that_it_settled()
    {
        Settled(_world);
        _world.AppendAt(Leaves(0));
        Assert.Equal([1, 2], _world.State.Periods.Keys);

        AppliedBlock block = _world.Append();

        Assert.Equal(1, Assert.Single(block.Retired.Periods).Number);
        Assert.Equal([2], _world.State.Periods.Keys);
        TransactionEntry late = _world.Submit(
            LedgerWorld.A, new ReportPayment(1, 1, Digest.Of([1])));
        Assert.Equal(ReasonCode.PeriodUnknown, late.Outcome.Reason?.Code);
    }

    [Fact]
    public void A_plug_remembers_until_when_it_was_in_use()
    {
        Plug plug = Settled(_world);
        Timestamp until = plug.Session.LastAt;
        _world.AppendAt(Leaves(0));

        Assert.Empty(_world.State.Of(Tables.NewestSessions));
        Assert.Equal(until, _world.State.Of(Tables.ChargedUntil)[plug.Start.Evse]);
    }

    [Fact]
    public void A_late_session_never_overlaps_one_that_has_left_the_state()
    {
        Rules patient = Rules.Default with { SessionGraceMs = 30L * 24 * 60 * 60 * 1_000 };
        LedgerWorld world = LedgerWorld.WithStations(patient);
        EvseId evse = LedgerWorld.Evse(LedgerWorld.B);
        TripId next = world.Confirm(LedgerWorld.C, LedgerWorld.Leg(evse, 1));

        // The first car stays ten minutes into the window of the next.
        Plug first = Plug.Confirmed(world, LedgerWorld.A, evse, 0);
        Assert.Equal(Outcome.Applied, first.Begin().Outcome);
        world.AppendAt(first.At(minutes: 41));
        Assert.Equal(Outcome.Applied, first.End(1, first.At(minutes: 40), 20_000).Outcome);
        Settle(world, first);
        world.AppendAt(Leaves(24 * 60 * 60 * 1_000));
        world.Append();
        Assert.False(world.State.Sessions.ContainsKey(first.Id));

        Plug second = Plug.Of(world, new LegId(next, 1), evse, 1);
        Assert.Equal(ReasonCode.PlugWasInUse, second.Begin().Outcome.Reason?.Code);
        Assert.Equal(
            Outcome.Applied,
            second.Begin(second.Start with { At = second.At(minutes: 10) }).Outcome);
    }

    [Fact]
    public void A_block_lets_go_of_a_bounded_number()
    {
        const int Trips = LedgerLimits.RetiringMax + 1;
        LedgerWorld world = LedgerWorld.WithStations(
            Rules.Default with { CreditLimit = Money.AmountMax, Edition = 2 });
        world.Append([.. Enumerable.Range(0, Trips).Select(i => world.Transaction(
            LedgerWorld.A,
            LedgerWorld.Trip(LedgerWorld.Leg(
                LedgerWorld.Evse(LedgerWorld.B, 1 + (i % 2)), i / 2))))]);
        Assert.Equal(Trips, world.State.Trips.Count);
        Timestamp expired = world.State.Time.Plus(TimeSpan.FromMinutes(2));
        world.AppendAt(expired);
        world.Append();

        world.AppendAt(new Timestamp(expired.UnixMs + LedgerLimits.EndedStaysMs));
        Assert.Single(world.State.Trips);
        world.Append();
        Assert.Empty(world.State.Trips);
    }

    [Fact]
    public void A_price_list_leaves_when_no_leg_and_no_company_names_it()
    {
        Tariff dearer = LedgerWorld.Price with { Currency = Currency.Eur };
        Plug plug = Settled(_world);
        foreach (CompanyId company in LedgerWorld.Companies)
        {
            _world.Submit(company, new PutTariff(LedgerWorld.TariffOf(company), dearer));
        }

        _world.Append();
        Assert.Equal(2, _world.State.Tariffs.Count);
        Assert.Equal(LedgerWorld.Price.Hash(), plug.Cdr.Tariff);

        _world.AppendAt(Leaves(0));
        AppliedBlock block = _world.Append();

        Assert.Equal(LedgerWorld.Price.Hash(), Assert.Single(block.Retired.Tariffs).Hash());
        Assert.Equal([dearer.Hash()], _world.State.Tariffs.Keys);
    }

    [Fact]
    public void Edition_1_lets_nothing_go_until_a_quorum_raises_it()
    {
        LedgerWorld world = LedgerWorld.WithStations(s_first);
        Settled(world);
        world.AppendAt(Leaves(0));
        world.Append();
        Assert.Single(world.State.Trips);
        Assert.Equal(2, world.State.Periods.Count);

        Rules next = s_first with { Version = 2, Edition = 2 };
        world.Submit(LedgerWorld.A, new SetRules(next));
        world.Submit(LedgerWorld.B, new SetRules(next));
        Assert.Single(world.State.Trips);
        world.Append();
        Assert.Empty(world.State.Trips);
        world.Append();
        Assert.Single(world.State.Periods);
        Snapshots.AssertComesBack(world);
    }

    /// <summary>One charged session, accepted, netted and paid.</summary>
    private static Plug Settled(LedgerWorld world)
    {
        Plug plug = Plug.Charged(world, LedgerWorld.A, LedgerWorld.Evse(LedgerWorld.B), 0);
        Settle(world, plug);
        return plug;
    }

    private static void Settle(LedgerWorld world, Plug plug)
    {
        world.Submit(LedgerWorld.A, new AcknowledgeCdr(plug.Id));
        world.Submit(LedgerWorld.A, new AcceptCdr(plug.Id));
        world.Submit(LedgerWorld.C, new ClosePeriod(1));
        Digest reference = Digest.Of([1]);
        world.Submit(LedgerWorld.A, new ReportPayment(1, 1, reference));
        world.Submit(LedgerWorld.B, new ConfirmPayment(1, 1, reference));
        Assert.Equal(PeriodState.Final, world.State.Periods[1].State);
    }

    /// <summary>Its window ends after its period was closed.</summary>
    private static Timestamp Leaves(long laterMs) =>
        new(LedgerWorld.Slot(0).Until.UnixMs + LedgerLimits.EndedStaysMs + laterMs);
}
