namespace Tomada.Audit.Tests.Replay;

public sealed class FullCheckTests
{
    [Theory]
    [InlineData(100, 4_096)]
    [InlineData(1_000_000, 250_000)]
    public void A_larger_state_is_checked_less_often(long records, long blocks) =>
        Assert.Equal(blocks, Execution.BlocksUntilFullCheck(records));
}
