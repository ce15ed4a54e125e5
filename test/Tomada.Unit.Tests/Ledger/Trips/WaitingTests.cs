using System.Collections.Immutable;
using CsCheck;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Trips;

/// <summary>Trips that wait for time that somebody else has.</summary>
public class WaitingTests
{
    private static readonly EvseId s_evse = LedgerWorld.Evse(LedgerWorld.B);
    private static readonly EvseId s_other = LedgerWorld.Evse(LedgerWorld.C);
    private static readonly EvseId s_spare = LedgerWorld.Evse(LedgerWorld.B, 2);

    private readonly LedgerWorld _world = LedgerWorld.WithStations();

    [Fact]
    public void A_released_window_goes_to_who_waited_longest_and_not_to_who_asks_now()
    {
        TripId holder = _world.Hold(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2));
        TripId first = Wait(LedgerWorld.C, LedgerWorld.Leg(s_evse, 2));
        TripId second = Wait(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2));
        Assert.Single(_world.State.Holds);

        SignedTransaction cancel = _world.Transaction(LedgerWorld.A, new CancelTrip(holder));
        AppliedBlock block = _world.Append(cancel);
        RuleEntry served = Assert.Single(block.Entries.OfType<RuleEntry>());
        Assert.Equal(new TripServed(first, 0), served.Effects[0]);
        Assert.IsType<TripHeld>(served.Effects[1]);
        Assert.Equal(TripState.Held, _world.State.Trips[first].State);
        Assert.Equal(TripState.Waiting, _world.State.Trips[second].State);
        Assert.Equal(
            OutcomeCode.WindowTaken,
            _world.Submit(LedgerWorld.B, LedgerWorld.Trip(LedgerWorld.Leg(s_evse, 2)))
                .Outcome.Code);

        // An owner's no passes it on.
        _world.Submit(LedgerWorld.B, new AnswerLeg(new LegId(first, 1), RefusalReason.Occupied));
        Assert.Equal(TripState.Refused, _world.State.Trips[first].State);
        Assert.Equal(TripState.Held, _world.State.Trips[second].State);
    }

    [Fact]
    public void Before_the_next_transaction_of_the_same_block_can_ask_for_it()
    {
        TripId holder = _world.Hold(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2));
        TripId waiting = Wait(LedgerWorld.C, LedgerWorld.Leg(s_evse, 2));
        // Flexible trips come last in a block.
        SignedTransaction late = _world.Transaction(
            LedgerWorld.B,
            LedgerWorld.Trip(LedgerWorld.Leg(s_evse, 2)) with
            {
                Priority = PriorityClass.Flexible,
            });
        AppliedBlock block = _world.Append(
            _world.Transaction(LedgerWorld.A, new CancelTrip(holder)), late);

        Assert.Equal(
            OutcomeCode.WindowTaken,
            Assert.IsType<TransactionEntry>(block.Entries[2]).Outcome.Code);
        Assert.Equal(TripState.Held, _world.State.Trips[waiting].State);
    }

    [Fact]
    public void All_legs_are_held_at_once_or_none()
    {
        TripId one = _world.Hold(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2));
        TripId two = _world.Hold(LedgerWorld.A, LedgerWorld.Leg(s_other, 4));
        TripId both = Wait(
            LedgerWorld.C, LedgerWorld.Leg(s_evse, 2), LedgerWorld.Leg(s_other, 4));
        TripId single = Wait(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2));

        _world.Submit(LedgerWorld.A, new CancelTrip(one));
        Assert.Equal(TripState.Waiting, _world.State.Trips[both].State);
        Assert.Equal(TripState.Held, _world.State.Trips[single].State);

        _world.Submit(LedgerWorld.A, new CancelTrip(single));
        Assert.Equal(TripState.Waiting, _world.State.Trips[both].State);
        _world.Submit(LedgerWorld.A, new CancelTrip(two));
        Assert.Equal(
            [LegState.Held, LegState.Held],
            _world.State.Trips[both].Legs.Select(leg => leg.State));
    }

    [Fact]
    public void Another_station_or_an_hour_later_will_do()
    {
        _world.Hold(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2));
        TransactionEntry atOnce = Ask(LedgerWorld.C, [LedgerWorld.Leg(s_spare, 2)], s_evse);
        TripId elsewhere = Assert.IsType<TripServed>(atOnce.Effects[0]).Trip;
        Assert.Equal(new TripServed(elsewhere, 1), atOnce.Effects[0]);
        Assert.Equal(s_spare, _world.State.Trips[elsewhere].Legs[0].Request.Evse);

        TripId later = _world.Hold(LedgerWorld.B, LedgerWorld.Leg(s_evse, 4));
        TripId waiting = Assert.IsType<TripWaits>(Assert.Single(
            Ask(LedgerWorld.C, [LedgerWorld.Leg(s_evse, 4)], s_evse).Effects)).Trip;
        _world.Submit(LedgerWorld.B, new CancelTrip(later));
        Assert.Equal(TripState.Held, _world.State.Trips[waiting].State);
        Assert.Equal(LedgerWorld.Slot(4), _world.State.Trips[waiting].Legs[0].Request.Window);
    }

    [Fact]
    public void Who_left_or_snoozes_or_came_too_late_gets_nothing_and_nobody_else_waits_for_it()
    {
        TripId holder = _world.Hold(LedgerWorld.A, LedgerWorld.Leg(s_evse, 4));
        TripId left = Wait(LedgerWorld.C, LedgerWorld.Leg(s_evse, 4));
        TripId snoozing = Wait(LedgerWorld.C, LedgerWorld.Leg(s_evse, 4));
        TripId expired = Assert.IsType<TripWaits>(Assert.Single(Ask(
            LedgerWorld.C, _world.State.Time.Plus(TimeSpan.FromSeconds(20)), [], s_evse, 4)
            .Effects)).Trip;
        TripId last = Wait(LedgerWorld.B, LedgerWorld.Leg(s_evse, 4));

        Assert.Equal(
            [new TripEnded(left, TripState.Canceled)],
            _world.Submit(LedgerWorld.C, new CancelTrip(left)).Effects);
        Timestamp awake = _world.State.Time.Plus(TimeSpan.FromMinutes(10));
        Assert.True(
            _world.Submit(LedgerWorld.C, new SnoozeTrip(snoozing, awake)).Outcome.IsApplied);
        _world.AppendAt(_world.State.Time.Plus(TimeSpan.FromSeconds(30)));
        Assert.Equal(TripState.Expired, _world.State.Trips[expired].State);

        _world.Submit(LedgerWorld.A, new CancelTrip(holder));
        Assert.Equal(TripState.Held, _world.State.Trips[last].State);
        Assert.Equal(TripState.Waiting, _world.State.Trips[snoozing].State);

        // Free while it sleeps, its time is taken when it wakes.
        _world.Submit(LedgerWorld.B, new CancelTrip(last));
        Assert.Equal(TripState.Waiting, _world.State.Trips[snoozing].State);
        _world.AppendAt(awake);
        Assert.Equal(TripState.Held, _world.State.Trips[snoozing].State);
        Assert.Empty(_world.State.Of(Tables.WaitingAt));
        Assert.Empty(_world.State.Of(Tables.FreeForWaiting));
    }

    [Fact]
    public void An_emergency_comes_first_and_takes_nothing_away()
    {
        TripId holder = _world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2));
        TripId normal = Wait(LedgerWorld.C, LedgerWorld.Leg(s_evse, 2));
        TransactionEntry urgent = _world.Submit(LedgerWorld.C, Waiting(
            [LedgerWorld.Leg(s_evse, 2)], []) with
        {
            Priority = PriorityClass.Emergency,
        });
        Assert.Equal(TripState.Confirmed, _world.State.Trips[holder].State);
        _world.Submit(LedgerWorld.A, new CancelTrip(holder));
        Assert.Equal(
            TripState.Held,
            _world.State.Trips[Assert.IsType<TripWaits>(Assert.Single(urgent.Effects)).Trip].State);
        Assert.Equal(TripState.Waiting, _world.State.Trips[normal].State);
    }

    [Fact]
    public void An_evse_that_is_offered_again_serves_who_waits_for_it()
    {
        TripId holder = _world.Hold(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2));
        TripId waiting = Wait(LedgerWorld.C, LedgerWorld.Leg(s_evse, 2));
        Offer(Availability.OutOfOrder);
        _world.Submit(LedgerWorld.A, new CancelTrip(holder));
        Assert.Equal(TripState.Waiting, _world.State.Trips[waiting].State);
        Offer(Availability.Available);
        Assert.Equal(TripState.Held, _world.State.Trips[waiting].State);

        void Offer(Availability availability) => _world.Submit(
            LedgerWorld.B,
            new SetEvseAvailability(
                s_evse, availability, _world.State.Time.Plus(TimeSpan.FromDays(20))));
    }

    [Fact]
    public void What_can_never_be_had_is_refused_and_does_not_wait()
    {
        Assert.Equal(
            ReasonCode.EvseUnknown,
            Refused(Waiting([LedgerWorld.Leg(LedgerWorld.Evse(LedgerWorld.B, 9), 2)], [])));
        _world.Hold(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2));
        Assert.Equal(
            ReasonCode.ChoicesDiffer,
            Refused(Waiting(
                [LedgerWorld.Leg(s_evse, 2)],
                [[LedgerWorld.Leg(s_evse, 3), LedgerWorld.Leg(s_other, 4)]])));
        Assert.Equal(
            ReasonCode.WindowTaken,
            Refused(Waiting([LedgerWorld.Leg(s_evse, 2)], []) with
            {
                Wait = new WaitRequest(_world.State.Time, []),
            }));
        TripId held = _world.Hold(LedgerWorld.A, LedgerWorld.Leg(s_other, 2));
        Assert.Equal(
            ReasonCode.CannotSnooze,
            _world.Submit(LedgerWorld.A, new SnoozeTrip(held, LedgerWorld.Slot(0).From))
                .Outcome.Reason!.Code);
    }

    [Fact]
    public void A_company_that_left_is_served_nothing()
    {
        TripId holder = _world.Hold(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2));
        TripId left = Wait(LedgerWorld.C, LedgerWorld.Leg(s_evse, 2));
        TripId next = Wait(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2));
        _world.Submit(LedgerWorld.C, new Leave());
        Digest leave = new MemberChange.Depart(LedgerWorld.C).Id;
        foreach (CompanyId company in new[] { LedgerWorld.A, LedgerWorld.B })
        {
            _world.Submit(company, new Ready(
                leave, _world.State.Height, _world.State.Tip, _world.State.Time));
        }

        Assert.DoesNotContain(LedgerWorld.C, _world.State.Members.Keys);
        _world.Submit(LedgerWorld.A, new CancelTrip(holder));
        Assert.Equal(TripState.Canceled, _world.State.Trips[left].State);
        Assert.Equal(TripState.Held, _world.State.Trips[next].State);
    }

    [Fact]
    public void One_company_cannot_fill_a_waiting_list()
    {
        _world.Hold(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2));
        AppliedBlock block = _world.Append([.. Enumerable.Range(
            0, LedgerLimits.WaitingPerCompanyMax + 1).Select(_ => _world.Transaction(
                LedgerWorld.C, Waiting([LedgerWorld.Leg(s_evse, 2)], [])))]);
        Assert.Equal(
            ReasonCode.WaitingExceeded,
            Assert.IsType<TransactionEntry>(block.Entries[^1]).Outcome.Reason!.Code);
        Wait(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2));
    }

    /// <summary>
    /// Against the plainest thing that could be right: after each step, who is first of those whose
    /// time is free has it.
    /// </summary>
    [Fact]
    public void Nobody_waits_for_what_is_free() => Gen.Select(
        Gen.Int[0, 2], Gen.Int[0, 1], Gen.Int[2, 5], Gen.Int[2, 5], Gen.Int[0, 3])
        .Array[1, 40].Sample(
        steps =>
        {
            LedgerWorld world = LedgerWorld.WithStations();
            foreach ((int home, int plug, int slot, int other, int what) in steps)
            {
                EvseId evse = plug == 0 ? s_evse : s_other;
                CompanyId company = LedgerWorld.Companies[home];
                Trip? held = world.State.Trips.Values.FirstOrDefault(
                    trip => trip.State == TripState.Held && trip.Home == company);
                world.Submit(company, what == 0 && held is not null
                    ? new CancelTrip(held.Id)
                    : new ProposeTrip(
                        Digest.Of([7]), PriorityClass.Normal, 600_000,
                        [LedgerWorld.Leg(evse, slot)], null,
                        new WaitRequest(
                            LedgerWorld.Slot(9).From, [[LedgerWorld.Leg(evse, other)]])));
                Assert.DoesNotContain(
                    world.State.Trips.Values.Where(trip => trip.State == TripState.Waiting),
                    trip => trip.Waiting!.Others.Append([trip.Legs[0].Request]).Any(legs =>
                        !world.State.Calendar.GetValueOrDefault(legs[0].Evse, []).Any(booked =>
                            booked.Window.Overlaps(legs[0].Window))));
            }
        },
        iter: 60);

    private static ProposeTrip Waiting(
        ImmutableArray<LegRequest> legs,
        ImmutableArray<ImmutableArray<LegRequest>> others) =>
        LedgerWorld.Trip([.. legs]) with
        {
            Wait = new WaitRequest(LedgerWorld.Slot(9).From, others),
        };

    private ReasonCode Refused(ProposeTrip body) =>
        _world.Submit(LedgerWorld.C, body).Outcome.Reason!.Code;

    private TripId Wait(CompanyId home, params LegRequest[] legs)
    {
        TransactionEntry entry = _world.Submit(home, Waiting([.. legs], []));
        return Assert.IsType<TripWaits>(Assert.Single(entry.Effects)).Trip;
    }

    private TransactionEntry Ask(
        CompanyId home, ImmutableArray<LegRequest> other, EvseId evse) =>
        Ask(home, LedgerWorld.Slot(9).From, [other], evse, 2);

    private TransactionEntry Ask(
        CompanyId home,
        Timestamp until,
        ImmutableArray<ImmutableArray<LegRequest>> others,
        EvseId evse,
        int slot) => _world.Submit(
        home,
        LedgerWorld.Trip(LedgerWorld.Leg(evse, slot)) with
        {
            Wait = new WaitRequest(until, others),
        });
}
