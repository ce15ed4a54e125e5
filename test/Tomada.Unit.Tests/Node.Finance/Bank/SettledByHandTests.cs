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

    [Fact]
    public void A_recorded_transfer_that_the_bank_books_a_day_later_counts_once()
    {
        using TestBank bank = new() { ByHand = new(8_000, new DateOnly(2026, 12, 10)) };

        bank.Import([new Booking(60, TestBank.One, "1", 9), new(20, TestBank.One, "2", 11)]);

        Assert.Equal("UNDERPAID", bank[TestBank.One].Result);
    }

    [Fact]
    public void One_transfer_pays_the_rest_of_two_payments()
    {
        using TestBank bank = new() { ByHand = new(3_000, new DateOnly(2026, 12, 10)) };

        bank.Import([new Booking(140, $"{TestBank.One} {TestBank.Two}", "1", 20)]);

        Assert.Equal(("PAID", "PAID"), (bank[TestBank.One].Result, bank[TestBank.Two].Result));
    }
}
