using Tomada.Ledger.Tests.Charging;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>A CDR names its period when it is accepted, and the cut-off nets sums.</summary>
public class DueCdrsTests
{
    private static readonly CompanyId A = LedgerWorld.A;
    private static readonly CompanyId B = LedgerWorld.B;
    private static readonly CompanyId C = LedgerWorld.C;

    private LedgerWorld _world = LedgerWorld.WithStations();

    [Fact]
    public void The_cut_off_settles_a_CDR_without_writing_it()
    {
        Plug plug = Accepted(A, B, 0);
        var rows = _world.State.Cdrs;
        Assert.Equal((CdrState.Accepted, 1, null), Told(plug));

        Period closed = Close(1);

        Assert.Same(rows, _world.State.Cdrs);
        Assert.Equal((CdrState.Settled, null, 1), Told(plug));
        Assert.Equal(plug.Cdr.Total, Assert.Single(closed.Payments).Amount);
        Assert.Empty(Close(2).Positions);
    }

    [Fact]
    public void A_disputed_one_leaves_the_sums_and_names_the_period_in_which_it_stands()
    {
        _world = LedgerWorld.WithStations(Rules.Default with { Edition = 3 });
        Plug stays = Accepted(A, B, 0);
        Plug disputed = Accepted(C, B, 1);
        _world.Submit(C, new DisputeCdr(
            disputed.Id, DisputeReason.LessTime, Digest.Zero, new Money(1, Currency.Brl)));

        Assert.Equal([A, B], Close(1).Positions.Select(each => each.Company));
        _world.Submit(C, new WithdrawDispute(disputed.Id));
        Assert.Equal([B, C], Close(2).Positions.Select(each => each.Company));
        Assert.Equal((1, 2), (stays.Cdr.SettledIn, disputed.Cdr.SettledIn));
    }

    [Fact]
    public void What_edition_1_accepted_is_netted_with_what_names_the_period()
    {
        _world = LedgerWorld.WithStations(Rules.Default with { Edition = null });
        Plug old = Accepted(A, B, 0);
        Assert.Equal((CdrState.Accepted, null, null), Told(old));
        _world.Submit(A, new SetRules(Rules.Default with { Version = 2, Edition = 2 }));
        _world.Submit(B, new SetRules(Rules.Default with { Version = 2, Edition = 2 }));
        Plug named = Accepted(A, B, 1);
        Assert.Equal(1, named.Cdr.DueIn);
        OpenPeriod forecast = OpenPeriod.Of(_world.State);

        Period closed = Close(1);

        Assert.Equal(old.Cdr.Total + named.Cdr.Total, Assert.Single(closed.Payments).Amount);
        Assert.Equal(forecast.Positions, closed.Positions);
        Assert.Equal((1, 1), (old.Cdr.SettledIn, named.Cdr.SettledIn));
    }

    [Fact]
    public void In_edition_2_a_period_is_named_while_it_has_room_for_the_positions()
    {
        _world = LedgerWorld.WithStations(Rules.Default with { Edition = 2 });
        Working state = new(_world.State, _world.State.Time);
        for (int i = 0; i < LedgerLimits.PeriodPositionsMax / 2; i++)
        {
            Assert.Equal(1, DueCdrs.Add(state, new Claim(A, B, One(i))));
        }

        Assert.Null(DueCdrs.Add(state, new Claim(A, C, One(7))));
        Assert.Equal(1, DueCdrs.Add(state, new Claim(B, A, One(7))));
        DueCdrs.Remove(state, new Claim(A, B, One(8)));
        Assert.Equal(1, DueCdrs.Add(state, new Claim(A, C, One(7))));

        static Money One(int currency) => new(
            1, Currency.Parse($"{(char)('A' + (currency / 26))}{(char)('A' + (currency % 26))}X"));
    }

    [Fact]
    public void One_beyond_the_range_of_money_names_none_and_is_settled_by_the_next_with_room()
    {
        Plug plug = Plug.Charged(_world, A, LedgerWorld.Evse(B), 0);
        _world.Submit(A, new AcknowledgeCdr(plug.Id));
        Working state = new(_world.State, _world.State.Time);
        Claim most = new(C, B, new Money(Money.AmountMax, Currency.Brl));
        Debts.Add(state, most);
        Assert.Equal(1, DueCdrs.Add(state, most));

        CdrRules.Accept(state, plug.Id);
        PeriodClosing.Begin(state, state.Periods.Get(1));
        Assert.Null(state.Cdrs.Get(plug.Id).NettedBy);
        PeriodClosing.Begin(state, state.Periods.Get(2));

        Assert.Equal(most.Amount, Assert.Single(state.Periods.Get(1).Payments).Amount);
        Assert.Equal(plug.Cdr.Total, Assert.Single(state.Periods.Get(2).Payments).Amount);
        Assert.Equal(2, state.Cdrs.Get(plug.Id).SettledIn);
    }

    [Fact]
    public void Its_trip_stays_while_the_period_is_open_and_for_a_week_after_the_cut_off()
    {
        Accepted(A, B, 0);
        _world.AppendAt(_world.State.Time.Plus(TimeSpan.FromDays(30)));
        Timestamp cutOff = Close(1).Until!.Value;

        _world.AppendAt(new Timestamp(cutOff.UnixMs + LedgerLimits.EndedStaysMs - 1));
        Assert.Single(_world.State.Trips);
        _world.Append();
        Assert.Empty(_world.State.Trips);
    }

    [Fact]
    public void A_trip_that_stays_longer_holds_up_none_of_a_later_period()
    {
        Plug disputed = Accepted(A, B, 0);
        Close(1);
        Accepted(A, B, 1);
        Timestamp cutOff = Close(2).Until!.Value;
        _world.AppendAt(cutOff.Plus(TimeSpan.FromDays(1)));
        _world.Submit(A, new DisputeCdr(
            disputed.Id, DisputeReason.LessTime, Digest.Zero, new Money(1, Currency.Brl)));
        _world.Submit(A, new WithdrawDispute(disputed.Id));

        _world.AppendAt(cutOff.Plus(TimeSpan.FromDays(7.5)));

        Assert.Equal([disputed.Id.Leg.Trip], _world.State.Trips.Keys);
    }

    private static (CdrState, int? DueIn, int? SettledIn) Told(Plug plug) =>
        (plug.Cdr.State, plug.Cdr.DueIn, plug.Cdr.SettledIn);

    private Plug Accepted(CompanyId home, CompanyId owner, int slot)
    {
        Plug plug = Plug.Charged(_world, home, LedgerWorld.Evse(owner), slot);
        _world.Submit(home, new AcknowledgeCdr(plug.Id));
        _world.Submit(home, new AcceptCdr(plug.Id));
        return plug;
    }

    private Period Close(int number)
    {
        Assert.Equal(Outcome.Applied, _world.Submit(C, new ClosePeriod(number)).Outcome);
        return _world.State.Periods[number];
    }
}
