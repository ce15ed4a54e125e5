using Tomada.Primitives;
using static Tomada.Ledger.Tests.AdHoc.AdHocSession;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Clearing;

public sealed class UnpaidPeriodsTests
{
    [Fact]
    public void A_debtor_with_many_periods_does_not_delay_the_search_of_the_others() =>
        Assert.Equal(
            [1, 7, 8, 2, 9, 3, 4], UnpaidPeriods.InTurns([[1, 2, 3, 4], [], [7], [8, 9]]));

    [Fact]
    public void A_set_off_is_found_behind_more_unpaid_periods_than_one_search_reads()
    {
        // Reading a period with one payment takes two steps.
        const int Last = (ClearingLimits.SetOffSearchStepsMax / 2) + 10;
        LedgerState before = WithStations().State;
        Working state = new(before, before.Time);
        for (int number = 2; number <= Last; number++)
        {
            CompanyId debtor = number == Last ? B : A;
            Payment overdue = new(1, debtor, C, Brl(1), PaymentState.Overdue, null);
            Period empty = new(number, PeriodState.Closed, state.Time, state.Time, [], []);
            state.Periods.Put(number, empty);
            PeriodClosing.Put(state, empty with { Payments = [overdue] });
        }

        state.Of(Tables.LatePayments).Put(A, Last - 2);
        state.Of(Tables.LatePayments).Put(B, 1);

        SetOff found = Assert.Single(new SetOffs(state, 1).Take(new Claim(C, B, Brl(5))));
        Assert.Equal(new SetOff(new Claim(B, C, Brl(1)), new PaymentId(Last, 1)), found);
    }
}
