using System.Globalization;
using System.Text.RegularExpressions;

namespace Tomada.Settlement.Books;

/// <summary>The decimal separator.</summary>
public enum DecimalMark
{
    Comma = ',',
    Point = '.',
}

/// <summary>
/// Amounts as people and spreadsheets write them: <c>1.234,50</c>, <c>R$ 12.5</c>, <c>(3,00)</c>.
/// </summary>
/// <param name="mark">The decimal separator of the whole file.</param>
public sealed partial class AmountReader(DecimalMark mark)
{
    /// <summary>Longest text that can be an amount; matching a longer one would take long.
    /// </summary>
    private const int AmountLengthMax = 100;

    /// <summary>Detects the decimal separator that all amounts of a file use.</summary>
    /// <exception cref="FormatException">The amounts differ, or all are ambiguous.</exception>
    public static AmountReader For(IEnumerable<BookedRow> rows)
    {
        BookedRow? unclear = null;
        (DecimalMark Mark, BookedRow Row)? known = null;
        foreach (BookedRow row in rows)
        {
            (DecimalMark? found, bool isUnclear) = MarkOf(Digits(row.Amount));
            unclear ??= isUnclear ? row : null;
            if (found is { } mark && known is { } before && before.Mark != mark)
            {
                throw new FormatException(
                    $"line {before.Row.Line} has '{before.Row.Amount}' and line {row.Line} "
                    + $"'{row.Amount}': their decimal separators differ; use the same one for all "
                    + "amounts");
            }

            known ??= found is { } first ? (first, row) : null;
        }

        return known is null && unclear is not null
            ? throw new FormatException(
                $"line {unclear.Line}: '{unclear.Amount}' could have a decimal or a thousands "
                + "separator; add --decimal comma or --decimal point")
            : new AmountReader(known?.Mark ?? DecimalMark.Point);
    }

    /// <summary>Reads the amount of a row.</summary>
    /// <exception cref="FormatException">The text is not an amount.</exception>
    public decimal Read(BookedRow row)
    {
        string[] parts = Digits(row.Amount).Split((char)mark);
        if (parts.Length > 2 || !Whole().IsMatch(parts[0])
            || !parts.Skip(1).All(decimals => decimals.All(char.IsAsciiDigit))
            || !decimal.TryParse(
                $"{parts[0].Replace(".", "", StringComparison.Ordinal)
                    .Replace(",", "", StringComparison.Ordinal)}.{parts.ElementAtOrDefault(1)}",
                NumberStyles.AllowDecimalPoint,
                CultureInfo.InvariantCulture,
                out decimal amount))
        {
            throw new FormatException(
                $"line {row.Line}: '{row.Amount}' is not an amount; write it like 12.50");
        }

        return row.Amount.AsSpan().ContainsAny('-', '\u2212', '(') ? -amount : amount;
    }

    /// <summary>The number without its sign, currency and spaces; empty when there is none.
    /// </summary>
    private static string Digits(string text) => text.Length > AmountLengthMax
        ? ""
        : Spaces().Replace(Amount().Match(text).Groups[1].Value, "");

    private static (DecimalMark? Mark, bool IsUnclear) MarkOf(string digits)
    {
        int last = digits.LastIndexOfAny([',', '.']);
        if (last < 0)
        {
            return (null, false);
        }

        DecimalMark mark = (DecimalMark)digits[last];
        DecimalMark other = mark == DecimalMark.Comma ? DecimalMark.Point : DecimalMark.Comma;
        return digits.IndexOf(digits[last], StringComparison.Ordinal) < last
            ? (other, false)
            : digits.Contains((char)other, StringComparison.Ordinal)
                || digits.Length - last != 4 || last is 0 or > 3 || digits[0] == '0'
            ? (mark, false)
            : (null, true);
    }

    [GeneratedRegex(@"^\d*$|^\d{1,3}([.,]\d{3})+$")]
    private static partial Regex Whole();

    [GeneratedRegex(
        @"^[-\u2212+(\s]*(?:R\$|[A-Z]{3}|[€$£])?[-\u2212+\s]*([\d.,\s'’]*\d)"
        + @"\s*(?:[A-Z]{3}|€)?[-)\s]*$")]
    private static partial Regex Amount();

    [GeneratedRegex(@"[\s'’]")]
    private static partial Regex Spaces();
}
