namespace Tomada.Node.Finance.Tests.Bank;

/// <summary>A payment of 100.00 EUR, of which staff recorded a part on 10 December.</summary>
public sealed class SettledByHandTests
{
    [Theory]
    [InlineData(30, 70, 0, "PAID")]
    [InlineData(70, 0, 30, "PAID")]
    [InlineData(30, 30, 70, "PAID")]
    [InlineData(60, 25, 40, "PAID")]
    [InlineData(30, 0, 100, "OVERPAID")]
    [InlineData(50, 50, 0, "UNDERPAID")]
    [InlineData(50, 0, 50, "UNDERPAID")]
    [InlineData(60, 40, 0, "UNDERPAID")]
    public void Transfers_pay_the_rest_unless_the_recorded_part_may_include_them(
        int recorded, int earlier, int later, string result)
    {
        using TestBank bank = new() { ByHand = new(100 * recorded, new DateOnly(2026, 12, 10)) };
        Booking[] both = [new(earlier, TestBank.One, "1", 9), new(later, TestBank.One, "2", 20)];

        bank.Import(Array.FindAll(both, each => each.Amount > 0));

        Assert.Equal(result, bank[TestBank.One].Result);
    }
}
