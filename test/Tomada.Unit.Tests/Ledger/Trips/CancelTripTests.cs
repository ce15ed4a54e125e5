using Tomada.Ledger.Tests.Charging;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Trips;

public class CancelTripTests
{
    private static readonly EvseId s_evse = LedgerWorld.Evse(LedgerWorld.B);
    private static readonly EvseId s_other = LedgerWorld.Evse(LedgerWorld.C);

    private readonly LedgerWorld _world = LedgerWorld.WithStations();

    [Fact]
    public void A_held_trip_is_taken_back_as_a_whole_and_its_windows_are_free()
    {
        TripId id = _world.Hold(
            LedgerWorld.A, LedgerWorld.Leg(s_evse, 2), LedgerWorld.Leg(s_other, 4));
        Refused(OutcomeCode.WrongState, "as a whole", LedgerWorld.A, new CancelTrip(id, 1));

        TransactionEntry entry = _world.Submit(LedgerWorld.A, new CancelTrip(id));

        Assert.Equal([new TripEnded(id, TripState.Canceled)], entry.Effects);
        Assert.All(
            _world.State.Trips[id].Legs, leg => Assert.Equal(LegState.Released, leg.State));
        Assert.Empty(_world.State.Holds);
        Assert.Empty(_world.State.Calendar);
        Refused(OutcomeCode.WrongState, "Canceled", LedgerWorld.A, new CancelTrip(id));
        Assert.Equal(
            OutcomeCode.WrongState,
            _world.Submit(LedgerWorld.B, new AnswerLeg(new LegId(id, 1), null)).Outcome.Code);
    }

    [Fact]
    public void One_leg_or_all_that_are_left_are_taken_back_at_no_fee()
    {
        TripId id = Confirmed();

        TransactionEntry first = _world.Submit(LedgerWorld.A, new CancelTrip(id, 2));
        Assert.Equal([new LegEnded(new LegId(id, 2), LegState.Canceled)], first.Effects);
        Assert.Equal(TripState.Confirmed, _world.State.Trips[id].State);
        Assert.False(_world.State.Calendar.ContainsKey(s_other));

        TransactionEntry rest = _world.Submit(LedgerWorld.A, new CancelTrip(id));
        Assert.Equal(
            [
                new LegEnded(new LegId(id, 1), LegState.Canceled),
                new TripEnded(id, TripState.Canceled),
            ],
            rest.Effects);
        Assert.Empty(_world.State.Holds);
        Assert.Empty(_world.State.Accounts);
    }

    [Fact]
    public void From_the_lead_on_a_leg_is_given_up_and_its_owner_frees_it()
    {
        TripId id = Confirmed();
        LegId first = new(id, 1);
        Timestamp from = LedgerWorld.Slot(2).From;
        _world.AppendAt(new Timestamp(from.UnixMs - Rules.Default.LeadMs));

        // The later leg is taken back with it, as before.
        Assert.Equal(
            [new LegGivenUp(first), new LegEnded(new LegId(id, 2), LegState.Canceled)],
            _world.Submit(LedgerWorld.A, new CancelTrip(id)).Effects);
        Refused(OutcomeCode.WrongState, "leg 1", LedgerWorld.A, new CancelTrip(id, 1));
        Assert.True(_world.State.Calendar.ContainsKey(s_evse));

        LegBreak said = new(first, s_evse, BreakReason.NotUsed, _world.State.Time);
        Assert.Equal(
            [new LegEnded(first, LegState.Unused), new TripEnded(id, TripState.Partial)],
            _world.Submit(LedgerWorld.B, new BreakLeg(said, null)).Effects);
        Assert.False(_world.State.Calendar.ContainsKey(s_evse));
    }

    [Fact]
    public void A_car_that_comes_all_the_same_charges_and_one_that_does_not_lapses()
    {
        TripId other = _world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_other, 2));
        Plug plug = Plug.Confirmed(_world, LedgerWorld.A, s_evse, 2);
        _world.Submit(LedgerWorld.A, new CancelTrip(plug.Id.Leg.Trip));
        _world.Submit(LedgerWorld.A, new CancelTrip(other));
        plug.Begin();

        _world.AppendAt(new Timestamp(
            LedgerWorld.Slot(2).Until.UnixMs + Rules.Default.SessionGraceMs));
        Assert.Equal(
            (TripState.Completed, TripState.Partial),
            (_world.State.Trips[plug.Id.Leg.Trip].State, _world.State.Trips[other].State));
    }

    [Fact]
    public void In_edition_1_a_leg_is_not_taken_back_from_its_lead_on()
    {
        LedgerWorld first = LedgerWorld.WithStations(Rules.Default with { Edition = null });
        TripId id = first.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2));
        first.AppendAt(new Timestamp(LedgerWorld.Slot(2).From.UnixMs - Rules.Default.LeadMs));
        TransactionEntry entry = first.Submit(LedgerWorld.A, new CancelTrip(id));
        Assert.Equal(OutcomeCode.WrongState, entry.Outcome.Code);
    }

    [Fact]
    public void One_leg_gives_its_place_to_another_trip_and_the_other_stands()
    {
        TripId old = Confirmed();
        ProposeTrip instead = LedgerWorld.Trip(LedgerWorld.Leg(LedgerWorld.Evse(
            LedgerWorld.C, 2), 4)) with
        {
            Replaces = old,
            ReplacedLeg = 2,
        };
        TripId made = Assert.IsType<TripHeld>(Assert.Single(
            _world.Submit(LedgerWorld.A, instead).Effects)).Trip;
        Assert.Equal(LegState.Confirmed, _world.State.Trips[old].Legs[1].State);
        _world.Submit(LedgerWorld.C, new AnswerLeg(new LegId(made, 1), null));
        Assert.Equal(
            [LegState.Confirmed, LegState.Replaced],
            _world.State.Trips[old].Legs.Select(leg => leg.State));

        // It is gone, and there is no third one.
        Refused(OutcomeCode.WrongState, "leg 2", LedgerWorld.A, instead);
        Refused(OutcomeCode.NotFound, "leg:", LedgerWorld.A, instead with { ReplacedLeg = 3 });
    }

    [Fact]
    public void Only_the_home_takes_back_what_there_is()
    {
        TripId id = Confirmed();
        Refused(OutcomeCode.NotAllowed, "home company", LedgerWorld.B, new CancelTrip(id));
        Refused(OutcomeCode.NotFound, "trip:", LedgerWorld.A, new CancelTrip(id, 3));
        Refused(
            OutcomeCode.NotFound, "trip:", LedgerWorld.A,
            new CancelTrip(new TripId(Digest.Of([9]))));
    }

    [Fact]
    public void A_trip_that_replaces_another_takes_its_place_in_one_block_or_not_at_all()
    {
        TripId old = Confirmed();
        ProposeTrip refused = Instead(old, 6);
        TransactionEntry held = _world.Submit(LedgerWorld.A, refused);
        LegId asked = new(new TripId(IdOf(held)), 1);
        _world.Submit(LedgerWorld.B, new AnswerLeg(asked, RefusalReason.Occupied));
        Assert.All(
            _world.State.Trips[old].Legs, leg => Assert.Equal(LegState.Confirmed, leg.State));

        held = _world.Submit(LedgerWorld.A, Instead(old, 8));
        asked = new(new TripId(IdOf(held)), 1);
        TransactionEntry accepted = _world.Submit(LedgerWorld.B, new AnswerLeg(asked, null));

        Assert.Equal(
            [
                new TripConfirmed(asked.Trip),
                new LegEnded(new LegId(old, 1), LegState.Replaced),
                new LegEnded(new LegId(old, 2), LegState.Replaced),
                new TripEnded(old, TripState.Canceled),
            ],
            accepted.Effects);
        Assert.Equal(
            OutcomeCode.WrongState, _world.Submit(LedgerWorld.A, Instead(old, 9)).Outcome.Code);
    }

    [Fact]
    public void A_leg_whose_car_charges_is_not_replaced()
    {
        Plug plug = Plug.Confirmed(_world, LedgerWorld.A, s_evse, 2);
        plug.Begin();
        TransactionEntry held = _world.Submit(LedgerWorld.A, Instead(plug.Id.Leg.Trip, 8));
        _world.Submit(LedgerWorld.B, new AnswerLeg(new LegId(new TripId(IdOf(held)), 1), null));

        Assert.Equal(LegState.Charging, _world.State.Trips[plug.Id.Leg.Trip].Legs[0].State);
    }

    [Fact]
    public void Nobody_replaces_a_foreign_trip_or_one_that_there_is_not()
    {
        TripId old = Confirmed();
        Assert.Equal(
            OutcomeCode.NotAllowed, _world.Submit(LedgerWorld.B, Instead(old, 8)).Outcome.Code);
        Assert.Equal(
            OutcomeCode.NotFound,
            _world.Submit(
                LedgerWorld.A, Instead(new TripId(Digest.Of([9])), 8)).Outcome.Code);
    }

    private static Digest IdOf(TransactionEntry entry)
    {
        Assert.True(entry.Outcome.IsApplied, entry.Outcome.Detail);
        Assert.True(
            SignedTransaction.TryDecode(
                entry.Transaction, out SignedTransaction? signed, out string? why), why);
        return signed!.Id.Digest;
    }

    private static ProposeTrip Instead(TripId old, int slot) =>
        LedgerWorld.Trip(LedgerWorld.Leg(s_evse, slot)) with { Replaces = old };

    private TripId Confirmed() => _world.Confirm(
        LedgerWorld.A, LedgerWorld.Leg(s_evse, 2), LedgerWorld.Leg(s_other, 4));

    private void Refused(OutcomeCode code, string detail, CompanyId sender, Body body)
    {
        TransactionEntry entry = _world.Submit(sender, body);
        Assert.Equal(code, entry.Outcome.Code);
        Assert.Contains(detail, entry.Outcome.Detail, StringComparison.Ordinal);
        Assert.Empty(entry.Effects);
    }
}
