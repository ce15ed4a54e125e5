using System.Globalization;
using Tomada.Primitives;

namespace Tomada.Settlement.Banks.Reading;

/// <summary>Reads the amounts of bank files.</summary>
public static class BankAmounts
{
    /// <summary>Reads an amount without a sign, written with a decimal point.</summary>
    /// <exception cref="FormatException">The amount or the currency is invalid.</exception>
    public static Money Parse(string text, string currency) =>
        TryParse(text, currency) ?? throw new FormatException(
            $"'{BankValues.Shorten(text, 40)}' is not an amount in the currency "
            + $"'{BankValues.Shorten(currency, 10)}'; ask your bank for a valid file");

    /// <summary>Returns null for an invalid amount, which includes a fraction of a cent.</summary>
    internal static Money? TryParse(string text, string code)
    {
        if (code.Length != 3 || code.AsSpan().ContainsAnyExceptInRange('A', 'Z'))
        {
            return null;
        }

        bool isNumber = decimal.TryParse(
            text.AsSpan().Trim(), NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture,
            out decimal value);
        if (!isNumber || value > Money.AmountMax)
        {
            return null;
        }

        Currency currency = Currency.Parse(code);
        for (int i = currency.Exponent; i > 0; i--)
        {
            value *= 10;
        }

        return value == decimal.Truncate(value) && value <= Money.AmountMax
            ? new Money((long)value, currency)
            : null;
    }
}
