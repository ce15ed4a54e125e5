using System.Globalization;
using System.Text;

namespace Tomada.Common;

/// <summary>
/// Formats rows of CSV (RFC 4180). Values use the invariant culture, and null is an empty field.
/// Exports and statements are released formats, so the output must not change.
/// </summary>
public static class Csv
{
    public const string LineEnd = "\r\n";

    private const string FormulaStarts = "=+-@\t\r\n＝＋－＠";

    /// <summary>
    /// Formats a row of ids, times and numbers, with its line end. Negative amounts stay numbers.
    /// </summary>
    public static string Row(params ReadOnlySpan<object?> fields) => Join(fields, guard: false);

    /// <summary>
    /// Formats a row that may contain text from outside, with its line end. A field that a
    /// spreadsheet would run as a formula gets a leading apostrophe (OWASP, CSV injection).
    /// </summary>
    public static string GuardedRow(params ReadOnlySpan<object?> fields) =>
        Join(fields, guard: true);

    private static string Join(ReadOnlySpan<object?> fields, bool guard)
    {
        StringBuilder row = new();
        for (int i = 0; i < fields.Length; i++)
        {
            string text = Convert.ToString(fields[i], CultureInfo.InvariantCulture) ?? "";
            if (guard && text.Length > 0 && FormulaStarts.Contains(text[0]))
            {
                text = "'" + text;
            }

            if (text.AsSpan().ContainsAny(",\"\r\n"))
            {
                text = $"\"{text.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";
            }

            row.Append(i == 0 ? "" : ",").Append(text);
        }

        return row.Append(LineEnd).ToString();
    }
}
