using Tomada.Node.Handlers.Stations;

namespace Tomada.Node.Devices.Tests.Conflicts;

public class StationClockTests
{
    [Theory]
    [InlineData(0, false)]
    [InlineData(1_000, false)]
    [InlineData(1_001, true)]
    [InlineData(-1_000, false)]
    [InlineData(-1_001, true)]
    public void A_clock_is_wrong_if_it_is_more_than_a_second_off(int aheadMs, bool isWrong) =>
        Assert.Equal(isWrong, StationOrders.IsWrong(TimeSpan.FromMilliseconds(aheadMs)));
}
