using CsCheck;

namespace Tomada.Charging.Tests;

public sealed class SetOffTests
{
    [Fact]
    public void The_oldest_invoices_and_credits_are_set_off_first()
    {
        Assert.Equal([10, -25, 15, 0], SetOffs.Spread([10, -25, 40, 5]));
        Assert.Equal([-20, 30, -10], SetOffs.Spread([-20, 30, -50]));
    }

    [Fact]
    public void Set_offs_keep_the_balance_and_leave_only_debts_or_only_credits() =>
        Gen.Long[-50, 50].Array[0, 8].Sample(open =>
        {
            long[] rest = [.. open.Zip(SetOffs.Spread(open), (each, part) => each - part)];

            Assert.Equal(open.Sum(), rest.Sum());
            Assert.Equal(Math.Abs(open.Sum()), rest.Sum(Math.Abs));
            Assert.All(open.Zip(rest), each => Assert.InRange(
                each.Second, Math.Min(0, each.First), Math.Max(0, each.First)));
        });
}
