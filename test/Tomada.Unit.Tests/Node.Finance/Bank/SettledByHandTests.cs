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

    [Theory]
    [InlineData(0, 95, 0, 95)]
    [InlineData(0, 95, -95, 0)]
    [InlineData(0, 95, 25, 120)]
    [InlineData(30, 0, 0, 30)]
    [InlineData(30, 30, 0, 30)]
    [InlineData(30, 30, -30, 0)]
    [InlineData(30, 0, 50, 80)]
    [InlineData(30, 0, 100, 100)]
    [InlineData(100, 60, 60, 100)]
    public void What_was_received_counts_each_transfer_once(
        int recorded, int earlier, int later, int received)
    {
        using TestBank bank = new() { ByHand = new(100 * recorded, new DateOnly(2026, 12, 10)) };
        Booking[] both = [new(earlier, TestBank.One, "1", 9), new(later, TestBank.One, "2", 20)];

        bank.Import([.. both.Where(each => each.Amount != 0), new(1, "Interest", "3")]);

        Assert.Equal(100 * received, bank.Session.Match().Payments[0].Received);
    }

    [Fact]
    public void A_possible_return_withholds_a_transfer_until_it_is_dismissed()
    {
        using TestBank bank = new();
        bank.Import([new Booking(100, TestBank.One, "1", 9), new(-100, "Other", "2", 11)]);
        Assert.Equal(0, bank.Session.Match().Payments[0].Received);

        bank.Decide("DISMISS", bank[TestBank.One].Entries[^1].Id);

        Assert.Equal(10_000, bank.Session.Match().Payments[0].Received);
    }

    [Theory]
    [InlineData(20, 80, "PAID")]
    [InlineData(20, 100, "PAID")]
    [InlineData(20, 79, "UNDERPAID")]
    [InlineData(-20, 120, "PAID")]
    [InlineData(-20, 121, "OVERPAID")]
    public void A_transfer_may_allow_for_a_set_off(int setOff, int amount, string result)
    {
        using TestBank bank = new() { IsOutside = true, SetOff = 100 * setOff };

        bank.Import(new Booking(amount, TestBank.One, "1"));

        Assert.Equal((result, "NONE"), (bank[TestBank.One].Result, bank[TestBank.One].Step));
    }

    [Fact]
    public void A_partner_pays_any_part_of_two_invoices_with_one_transfer()
    {
        using TestBank bank = new() { IsOutside = true };

        bank.Import(new Booking(180, $"{TestBank.One} {TestBank.Two}", "1"));

        Assert.Equal([10_000, 8_000, 0], bank.Session.Match().Payments.Select(x => x.Received));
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
