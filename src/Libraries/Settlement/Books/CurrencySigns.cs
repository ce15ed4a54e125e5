using System.Collections.Frozen;
using System.Text.RegularExpressions;
using Tomada.Primitives;

namespace Tomada.Settlement.Books;

/// <summary>Reads currency symbols and ISO 4217 codes.</summary>
internal static partial class CurrencySigns
{
    /// <summary>Matches a symbol or any three letters.</summary>
    public const string Pattern = @"R\$|US\$|[€$£¥]|[A-Za-z]{3}";

    // A symbol means the first of its currencies, unless the ledger has another of them.
    private static readonly FrozenDictionary<string, string[]> s_symbols =
        new Dictionary<string, string[]>
        {
            ["R$"] = ["BRL"],
            ["US$"] = ["USD"],
            ["€"] = ["EUR"],
            ["£"] = ["GBP"],
            ["¥"] = ["JPY", "CNY"],
            ["$"] = ["USD", "CAD", "AUD", "NZD", "MXN", "ARS", "CLP", "COP", "UYU", "SGD", "HKD"],
        }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>Returns the currency in a column's name, as in "Valor (R$)", or null.</summary>
    public static string? InHeader(string name) =>
        Header().Match(name) is { Success: true } found ? found.Value : null;

    /// <summary>Converts a symbol or code.</summary>
    /// <param name="sign">The symbol or code.</param>
    /// <param name="likely">The currency to prefer if several use the symbol.</param>
    /// <param name="line">The line of the file, for the error.</param>
    public static Currency Parse(string sign, Currency? likely, int line)
    {
        if (s_symbols.TryGetValue(sign, out string[]? codes))
        {
            return likely is { } known && codes.Contains(known.Code)
                ? known
                : Currency.Parse(codes[0]);
        }

        return sign.Length == 3 && sign.All(char.IsAsciiLetter)
            ? Currency.Parse(sign.ToUpperInvariant())
            : throw BooksFormatException.At(
                line,
                $"'{sign}' is not a currency; use an ISO 4217 code such as BRL",
                $"'{sign}' não é uma moeda; use um código ISO 4217, como BRL");
    }

    // Names also contain words such as VAT, so only known codes count.
    [GeneratedRegex(
        @"R\$|US\$|[€$£¥]|\b(?:BRL|EUR|USD|GBP|CHF|JPY|CNY|SEK|NOK|DKK|ISK|PLN|CZK|HUF|RON|BGN|CAD"
        + @"|AUD|NZD|MXN|ARS|CLP|COP|UYU|PYG)\b",
        RegexOptions.IgnoreCase)]
    private static partial Regex Header();
}
