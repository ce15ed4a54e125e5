using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Trips;

/// <summary>A driver wants more of a stop that is his.</summary>
public class ExtendTests
{
    private static readonly EvseId s_evse = LedgerWorld.Evse(LedgerWorld.B);

    private LedgerWorld _world = LedgerWorld.WithStations();

    [Fact]
    public void A_reserved_stop_gets_free_time_behind_it_and_nobody_else_gets_that()
    {
        LegId leg = new(_world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2)), 1);
        TransactionEntry entry = _world.Submit(LedgerWorld.A, More(leg, 3));

        Assert.Equal(Outcome.Applied, entry.Outcome);
        TimeWindow both = new(LedgerWorld.Slot(2).From, LedgerWorld.Slot(3).Until);
        Assert.Equal([new LegExtended(leg, both)], entry.Effects);
        LegRequest request = _world.State.Trips[leg.Trip].Legs[0].Request;
        Assert.Equal((both, 40_000, 9_000), (
            request.Window, request.EnergyWh, request.PriceCap.Amount));
        Assert.Equal(9_000, _world.State.Holds[leg].Amount.Amount);
        Assert.Equal(
            ReasonCode.WindowTaken,
            Ask(LedgerWorld.C, LedgerWorld.Trip(LedgerWorld.Leg(s_evse, 3))));

        // It is kept for the car until the end of its new window, and no longer.
        _world.AppendAt(LedgerWorld.Slot(3).From);
        Assert.Equal(LegState.Confirmed, StateOf(leg));
        _world.AppendAt(new Timestamp(both.Until.UnixMs + _world.State.Rules.SessionGraceMs));
        Assert.Equal(LegState.Unused, StateOf(leg));
    }

    [Fact]
    public void A_running_charge_goes_on_and_is_priced_as_one()
    {
        LegId leg = new(_world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_evse, 0)), 1);
        SessionId session = new(leg, 1);
        _world.AppendAt(LedgerWorld.Slot(0).From);
        SessionStart start = new(
            session, s_evse, LedgerWorld.Secret(0), LedgerWorld.Slot(0).From, 1_000);
        Assert.Equal(Outcome.Applied, _world.Submit(LedgerWorld.B, new StartSession(
            start, Signed(start.SignedMessage(_world.State.Network)))).Outcome);
        Assert.Equal(Outcome.Applied, _world.Submit(LedgerWorld.A, More(leg, 1)).Outcome);

        // The grace of the first window passes without an end by silence.
        _world.AppendAt(LedgerWorld.Slot(1).Until.Plus(TimeSpan.FromMinutes(-1)));
        SessionEnd end = new(session, 1, _world.State.Time, 36_000, EndReason.Driver);
        TransactionEntry ended = _world.Submit(LedgerWorld.B, new EndSession(
            end, Signed(end.SignedMessage(_world.State.Network))));

        // 35 kWh at 2.00: above the first cap of 50.00, within the new one.
        Cdr cdr = Assert.Single(ended.Effects.OfType<CdrIssued>()).Cdr;
        Assert.Equal((7_000, null), (cdr.Total.Amount, cdr.IdlePermille));
    }

    [Fact]
    public void What_is_somebody_elses_or_no_more_than_before_is_refused()
    {
        LegRequest second = LedgerWorld.Leg(LedgerWorld.Evse(LedgerWorld.C), 4);
        TripId trip = _world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2), second);
        LegId leg = new(trip, 1);
        ExtendLeg more = More(leg, 3);
        Assert.Equal(ReasonCode.LegUnknown, Ask(LedgerWorld.A, more with { Leg = new(trip, 3) }));
        Assert.Equal(ReasonCode.TripOfOther, Ask(LedgerWorld.C, more));
        Assert.Equal(ReasonCode.LegsOverlap, Ask(LedgerWorld.A, More(leg, 4)));
        Assert.Equal(ReasonCode.WindowOffGrid, Ask(LedgerWorld.A, more with
        {
            Until = more.Until.Plus(TimeSpan.FromSeconds(1)),
        }));
        Assert.Equal(ReasonCode.WindowTooFar, Ask(LedgerWorld.A, more with
        {
            Until = LedgerWorld.Slot(2).Until.Plus(TimeSpan.FromDays(30)),
        }));
        Assert.Equal(ReasonCode.CreditExceeded, Ask(LedgerWorld.A, more with
        {
            PriceCap = new Money(_world.State.Rules.CreditLimit, Currency.Brl),
        }));
        Assert.All(
            new[]
            {
                more with { Until = LedgerWorld.Slot(1).Until },
                more with { EnergyWh = 1 },
                more with { PriceCap = new Money(4_999, Currency.Brl) },
                more with { PriceCap = new Money(9_000, Currency.Eur) },
                more with { Until = LedgerWorld.Slot(2).Until, EnergyWh = 20_000 },
            },
            less => Assert.Equal(ReasonCode.NothingMore, Ask(LedgerWorld.A, less)));

        TripId next = _world.Hold(LedgerWorld.C, LedgerWorld.Leg(s_evse, 3));
        Assert.Equal(ReasonCode.WindowTaken, Ask(LedgerWorld.A, more));
        Assert.Equal(LedgerWorld.Leg(s_evse, 2), _world.State.Trips[trip].Legs[0].Request);
        Assert.Equal(
            ReasonCode.LegNotExtendable, Ask(LedgerWorld.C, More(new LegId(next, 1), 4)));

        // A hold that nobody answered is in nobody's way.
        _world.AppendAt(_world.State.Trips[next].DecideBy);
        Assert.Null(Ask(LedgerWorld.A, more));
    }

    [Fact]
    public void What_it_may_cost_more_counts_against_what_its_owner_lets_the_home_owe()
    {
        LegId leg = new(_world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_evse, 2)), 1);
        _world.Submit(LedgerWorld.B, new SetCreditLimit(LedgerWorld.A, Currency.Brl, 8_999));
        Assert.Equal(ReasonCode.CreditorLimitExceeded, Ask(LedgerWorld.A, More(leg, 3)));

        _world.Submit(LedgerWorld.B, new SetCreditLimit(LedgerWorld.A, Currency.Brl, 9_000));
        Assert.Contains(
            _world.Submit(LedgerWorld.A, More(leg, 3)).Effects, each => each is CreditNearLimit);
    }

    [Fact]
    public void In_edition_2_no_stop_gets_longer_than_the_horizon()
    {
        _world = LedgerWorld.WithStations(Rules.Default with { Edition = 2 });
        LegId leg = new(_world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_evse, 0)), 1);
        TimeSpan horizon = TimeSpan.FromMilliseconds(_world.State.Rules.HorizonMs, 0);
        ExtendLeg longest = More(leg, 1) with { Until = LedgerWorld.Slot(0).From.Plus(horizon) };
        _world.AppendAt(LedgerWorld.Slot(0).From.Plus(TimeSpan.FromMinutes(10)));
        Assert.Equal(
            ReasonCode.WindowTooFar,
            Ask(LedgerWorld.A, longest with
            {
                Until = longest.Until.Plus(TimeSpan.FromMinutes(5)),
            }));
        Assert.Null(Ask(LedgerWorld.A, longest));
    }

    [Fact]
    public void A_window_that_is_over_gets_no_more()
    {
        LegId leg = new(_world.Confirm(LedgerWorld.A, LedgerWorld.Leg(s_evse, 0)), 1);
        _world.AppendAt(LedgerWorld.Slot(0).Until);
        Assert.Equal(ReasonCode.ExtendedTooLate, Ask(LedgerWorld.A, More(leg, 1)));
    }

    private static ExtendLeg More(LegId leg, int untilSlot) =>
        new(leg, LedgerWorld.Slot(untilSlot).Until, 40_000, new Money(9_000, Currency.Brl));

    private static byte[] Signed(byte[] message) =>
        LedgerWorld.Sign(LedgerWorld.StationKey(s_evse), message);

    private LegState StateOf(LegId leg) =>
        _world.State.Trips[leg.Trip].Legs[leg.Number - 1].State;

    private ReasonCode? Ask(CompanyId company, Body body) =>
        _world.Submit(company, body).Outcome.Reason?.Code;
}
