using Xunit;

namespace Tomada.Ledger.Tests.Clearing;

public sealed class UnpaidPeriodsTests
{
    [Fact]
    public void A_debtor_with_many_periods_does_not_delay_the_search_of_the_others() =>
        Assert.Equal(
            [1, 7, 8, 2, 9, 3, 4], UnpaidPeriods.InTurns([[1, 2, 3, 4], [], [7], [8, 9]]));
}
