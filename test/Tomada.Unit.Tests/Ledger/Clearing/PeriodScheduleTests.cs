using Tomada.Ledger.Tests.Charging;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Clearing;

/// <summary>The time of a period's end has come: what the rules do depends on what they find.
/// </summary>
public class PeriodScheduleTests
{
    private readonly LedgerWorld _world = LedgerWorld.WithStations();

    public PeriodScheduleTests()
    {
        Plug plug = Plug.Charged(_world, LedgerWorld.A, LedgerWorld.Evse(LedgerWorld.B), 0);
        _world.Submit(LedgerWorld.A, new AcknowledgeCdr(plug.Id));
        _world.Submit(LedgerWorld.A, new AcceptCdr(plug.Id));
    }

    [Fact]
    public void A_period_with_something_to_net_ends()
    {
        Working state = End(_ => { });
        Assert.Equal(PeriodState.Closed, state.Periods.Get(1).State);
        Assert.Equal(PeriodState.Open, state.Periods.Get(2).State);
    }

    [Fact]
    public void An_empty_one_goes_on()
    {
        Working state = End(state => DueCdrs.Take(state));
        Assert.Equal(PeriodState.Open, state.Periods.Get(1).State);
        Assert.Null(NextEnd(state));
    }

    [Fact]
    public void It_waits_for_the_next_block_while_the_one_before_is_netted()
    {
        Working state = End(state =>
        {
            Period first = state.Periods.Get(1);
            state.Periods.Put(2, first with { Number = 2 });
            state.Of(Tables.OpenPeriod).Put(Tables.OnlyRow, 2);
            state.Periods.Put(1, first with { State = PeriodState.CutOff, Until = state.Time });
        });
        Assert.Equal(PeriodState.Open, state.Periods.Get(2).State);
        Assert.Equal(state.Time, NextEnd(state));
    }

    [Fact]
    public void It_waits_for_its_turn_where_periods_came_too_fast()
    {
        int number = LedgerLimits.PeriodsAheadMax + 5;
        Working state = End(state => Renumber(state, number));
        Assert.Equal(PeriodState.Open, state.Periods.Get(number).State);
        Assert.Equal(LedgerWorld.Start.Plus(TimeSpan.FromHours(5)), NextEnd(state));
    }

    [Fact]
    public void The_last_one_never_ends()
    {
        Working state = new(_world.State, Timestamp.Parse("2200-01-01T00:00:00Z"));
        Renumber(state, LedgerLimits.PeriodMax);
        PeriodSchedule.End(state);
        Assert.Equal(PeriodState.Open, state.Periods.Get(LedgerLimits.PeriodMax).State);
        Assert.Null(NextEnd(state));
    }

    private static void Renumber(Working state, int number)
    {
        Period first = state.Periods.Get(1);
        state.Periods.Remove(1);
        state.Periods.Put(number, first with { Number = number });
        state.Of(Tables.OpenPeriod).Put(Tables.OnlyRow, number);
    }

    private static Timestamp? NextEnd(Working state) =>
        Deadlines.Find(state, DeadlineKind.PeriodEnd, "open");

    private Working End(Action<Working> before)
    {
        Working state = new(_world.State, _world.State.Time.Plus(TimeSpan.FromSeconds(1)));
        before(state);
        PeriodSchedule.End(state);
        return state;
    }
}
