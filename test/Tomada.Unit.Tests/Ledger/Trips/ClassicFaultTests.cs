using System.Collections.Immutable;
using Tomada.Ledger.Tests.Charging;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Trips;

/// <summary>What naive booking systems get wrong, one test each.</summary>
public class ClassicFaultTests
{
    private static readonly EvseId s_evse = LedgerWorld.Evse(LedgerWorld.B);

    private readonly LedgerWorld _world = LedgerWorld.WithStations();

    [Fact]
    public void The_same_station_twice_in_one_request() => Assert.Equal(
        ReasonCode.LegsOverlap,
        Refusal(LedgerWorld.A, LedgerWorld.Trip(
            LedgerWorld.Leg(s_evse, 2), LedgerWorld.Leg(s_evse, 2))));

    [Fact]
    public void Paying_before_charging()
    {
        TripId trip = _world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_evse, 1));
        Assert.Empty(_world.State.Accounts);
        Assert.Equal(
            ReasonCode.NoCdr,
            Refusal(LedgerWorld.A, new AcceptCdr(new SessionId(new LegId(trip, 1), 1))));
    }

    [Fact]
    public void Cancelling_while_charging()
    {
        Plug plug = Charging();
        Assert.Equal(
            ReasonCode.TripNotCancelable, Refusal(LedgerWorld.A, new CancelTrip(plug.Id.Leg.Trip)));
        Assert.Equal(Outcome.Applied, plug.End(1, plug.At(minutes: 5), 1_000).Outcome);
        Assert.True(plug.Cdr.Total.Amount > 0);
    }

    [Fact]
    public void A_reservation_that_never_expires()
    {
        TripId silent = _world.Hold(LedgerWorld.A, LedgerWorld.Leg(s_evse, 1));
        TripId unused = _world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2));
        _world.AppendAt(new Timestamp(
            LedgerWorld.Slot(2).Until.UnixMs + Rules.Default.SessionGraceMs));
        Assert.Equal(TripState.Expired, _world.State.Trips[silent].State);
        Assert.Equal(TripState.Partial, _world.State.Trips[unused].State);
        Assert.Empty(_world.State.Calendar);
        Assert.Empty(_world.State.Holds);
    }

    [Fact]
    public void A_window_that_availability_ignores()
    {
        _world.Submit(LedgerWorld.B, new SetEvseAvailability(
            s_evse, Availability.Inoperative, _world.State.Time.Plus(TimeSpan.FromDays(1))));
        Assert.Equal(
            ReasonCode.EvseNotOffered,
            Refusal(LedgerWorld.A, LedgerWorld.Trip(LedgerWorld.Leg(s_evse, 2))));
    }

    [Fact]
    public void Another_companys_registration_overwritten()
    {
        PutEvse theirs = LedgerWorld.Plug(s_evse);
        Assert.Equal(ReasonCode.NotOwn, Refusal(LedgerWorld.C, theirs));
        Assert.Equal(
            theirs.StationKey, _world.State.Evses[s_evse].Published.StationKey);
    }

    [Fact]
    public void A_failure_without_a_trace()
    {
        TripId held = _world.Hold(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2));
        SignedTransaction taken = _world.Transaction(
            LedgerWorld.C, LedgerWorld.Trip(LedgerWorld.Leg(s_evse, 2)));
        AppliedBlock block = _world.Append(taken);
        TransactionEntry entry = Assert.IsType<TransactionEntry>(Assert.Single(block.Entries));
        Assert.Equal(taken.Bytes.ToArray(), entry.Transaction);
        Assert.Equal(ReasonCode.WindowTaken, entry.Outcome.Reason!.Code);
        Assert.Equal(TripState.Held, _world.State.Trips[held].State);
    }

    [Fact]
    public void A_stale_replay()
    {
        SignedTransaction once = _world.Transaction(
            LedgerWorld.A, LedgerWorld.Trip(LedgerWorld.Leg(s_evse, 2)));
        Assert.Single(_world.Append(once).Entries);
        Assert.Empty(_world.Append(once).Entries);
        _world.AppendAt(once.Content.ValidUntil);
        Assert.Empty(_world.Append(_world.Transaction(
            LedgerWorld.A, once.Content.Body, 0, 50, once.Content.ValidUntil)).Entries);
    }

    [Fact]
    public void A_forged_answer()
    {
        LegId leg = new(_world.Hold(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2)), 1);
        Assert.Equal(ReasonCode.LegOfOther, Refusal(LedgerWorld.C, new AnswerLeg(leg, null)));
        SignedTransaction honest = _world.Transaction(LedgerWorld.C, new AnswerLeg(leg, null));
        SignedTransaction forged = SignedTransaction.Sign(
            honest.Content with { Company = LedgerWorld.B, Number = 99 },
            message => LedgerWorld.Sign(LedgerWorld.KeyOf(LedgerWorld.C), message));
        Assert.Empty(_world.Append(forged).Entries);
        Assert.Equal(TripState.Held, _world.State.Trips[leg.Trip].State);
    }

    [Fact]
    public void An_answer_after_the_deadline()
    {
        TripId trip = _world.Hold(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2));
        _world.AppendAt(
            _world.State.Trips[trip].DecideBy,
            _world.Transaction(LedgerWorld.B, new AnswerLeg(new LegId(trip, 1), null)));
        Assert.Equal(TripState.Expired, _world.State.Trips[trip].State);
        Assert.Empty(_world.State.Calendar);
    }

    [Fact]
    public void Two_homes_that_want_the_same_window_in_one_block()
    {
        ImmutableArray<Entry> entries = _world.Append(
            _world.Transaction(LedgerWorld.A, LedgerWorld.Trip(LedgerWorld.Leg(s_evse, 2))),
            _world.Transaction(LedgerWorld.C, LedgerWorld.Trip(LedgerWorld.Leg(s_evse, 2))))
            .Entries;
        Assert.Equal(
            [OutcomeCode.Applied, OutcomeCode.WindowTaken],
            entries.Cast<TransactionEntry>().Select(each => each.Outcome.Code));
        Assert.Single(_world.State.Calendar[s_evse]);
    }

    private ReasonCode Refusal(CompanyId sender, Body body) =>
        _world.Submit(sender, body).Outcome.Reason!.Code;

    private Plug Charging()
    {
        TripId trip = _world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_evse, 1));
        Plug plug = Plug.Of(_world, new LegId(trip, 1), s_evse, 1);
        _world.AppendAt(plug.At(minutes: 2));
        plug.Begin();
        _world.AppendAt(plug.At(minutes: 10));
        return plug;
    }
}
