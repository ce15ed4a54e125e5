using System.Globalization;
using System.Text;
using Tomada.Primitives;

namespace Tomada.Common;

/// <summary>
/// Formats rows of CSV (RFC 4180). Values use the invariant culture, and null is an empty field.
/// Exports and statements are released formats, so the output must not change.
/// </summary>
public static class Csv
{
    public const string LineEnd = "\r\n";

    /// <summary>Excel reads a file as UTF-8 only if it begins with this.</summary>
    public const string ByteOrderMark = "\uFEFF";

    private const string FormulaStarts = "=+-@\t\r\n＝＋－＠";

    /// <summary>
    /// Formats a row with its line end. Text that a spreadsheet would run as a formula gets a
    /// leading apostrophe (OWASP, CSV injection). A number never does, so pass numbers as numbers.
    /// <see cref="Money"/> is a number with the decimals of its currency.
    /// </summary>
    public static string Row(params ReadOnlySpan<object?> fields)
    {
        StringBuilder row = new();
        for (int i = 0; i < fields.Length; i++)
        {
            object? field = fields[i] is Money money ? Display.Units(money) : fields[i];
            string text = Convert.ToString(field, CultureInfo.InvariantCulture) ?? "";
            bool isNumber = field is int or long or decimal;
            row.Append(i == 0 ? "" : ",").Append(Quote(isNumber ? text : Guard(text)));
        }

        return row.Append(LineEnd).ToString();
    }

    /// <summary>Puts an apostrophe before text that a spreadsheet would run as a formula.</summary>
    public static string Guard(string text) =>
        text.Length > 0 && FormulaStarts.Contains(text[0]) ? "'" + text : text;

    /// <summary>Puts quotes around a field that needs them. It does not guard formulas.</summary>
    public static string Quote(string text) => text.AsSpan().ContainsAny(",\"\r\n")
        ? $"\"{text.Replace("\"", "\"\"", StringComparison.Ordinal)}\""
        : text;
}
