using Tomada.Ledger;
using Tomada.Settlement.Banks;

namespace Tomada.Settlement.Tests.Banks;

/// <summary>References are found as banks and people change them, and are never guessed.</summary>
public class PaymentReferenceTests
{
    private const string Network = "1a2b3c4d";
    private const string Short = "RF581A2B3C4D002S0C";

    [Fact]
    public void The_short_form_has_the_check_digits_of_iso_11649()
    {
        Assert.True(CheckDigits.AreValid("RF18539007547034"));
        Assert.Equal(Short, new PaymentReference(Network, 100, 12).Short);
        PaymentReference last =
            new(Network, LedgerLimits.PeriodMax, LedgerLimits.PeriodPaymentsMax);
        Assert.True(PaymentReference.TryFind(last.Short, out PaymentReference? found));
        Assert.Equal(last, found);
    }

    [Theory]
    [InlineData("Dec. TOMADA-1a2b\n3c4d-100-12", "100-12")]
    [InlineData("tom ada-1A2B3C4D-1 00-\n12, thanks", "100-12")]
    [InlineData("TOMADA 1a2b3c4d 4 1", "4-1")]
    [InlineData("TOMADA1A2B3C4D41", "4-1")]
    [InlineData("TOMADA1A2B3C4D412", "4-12 or 41-2")]
    [InlineData("TOMADA-1a2b3c4d-3-1\n2", "3-1 or 3-12")]
    [InlineData("TOMADA-1a2b3c4d-3-1 2026", "3-1")]
    [InlineData("TOMADA-1a2b3c4d-3-1+TOMADA-1a2b3c4d-4-2 TOMADA-1a2b3c4d-3-1", "3-1, 4-2")]
    [InlineData("PIX" + Short + "0001", "100-12")]
    [InlineData("rf58 1a2b 3c4d 002s 0c", "100-12")]
    [InlineData("TOMADA-1a2b3c4d-100-1 2 " + Short, "100-12")]
    [InlineData("TOMADA-1a2b3c4d-100-12 RF581A2B3C4D00", "100-12")]
    [InlineData("TOMADA-1a2b3c4d-12", "damaged")]
    [InlineData("TOMADA 1a2b3c4d 12", "damaged")]
    [InlineData("TOMADA-1a2b", "damaged")]
    [InlineData("TOMADA-1a2b3c4e-3-1", "damaged")]
    [InlineData("TOMDA-1a2b3c4d-3-1", "damaged")]
    [InlineData("TOMADA-99999999-3-1 RF18539007547034 Tomada de preços", "")]
    [InlineData("KREF+TOMADA-1a2b3c4d-0b5b833cbab3-EUR", "")]
    public void A_text_gives_the_payments_that_it_can_mean(string text, string expected) =>
        Assert.Equal(expected, string.Join(", ", PaymentReference.FindAll([text], Network).Select(
            found => found.IsDamaged
                ? "damaged"
                : string.Join(" or ", found.Readings.Select(x => $"{x.Period}-{x.Number}")))));

    [Fact]
    public void A_short_form_that_is_cut_or_has_a_wrong_digit_is_damaged()
    {
        IEnumerable<string> mistyped =
            from at in Enumerable.Range(2, Short.Length - 2)
            from other in char.IsAsciiDigit(Short[at]) ? "0123456789" : "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
            where other != Short[at]
            select Short[..at] + other + Short[(at + 1)..];
        Assert.All(
            mistyped.Concat(Enumerable.Range(8, 10).Select(length => Short[..length])),
            text => Assert.True(
                Assert.Single(PaymentReference.FindAll([text], Network)).IsDamaged));
    }
}
