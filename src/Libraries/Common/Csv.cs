using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Tomada.Primitives;

namespace Tomada.Common;

/// <summary>
/// Formats rows of CSV (RFC 4180). Values use the invariant culture, and null is an empty field.
/// </summary>
public static partial class Csv
{
    public const string LineEnd = "\r\n";

    /// <summary>Excel reads a file as UTF-8 only if it begins with this.</summary>
    public const string ByteOrderMark = "\uFEFF";

    private const string FormulaStarts = "=+-@\t\r\n＝＋－＠";

    /// <summary>
    /// Formats a row with its line end. Only <see cref="Text"/> is guarded, so pass numbers as
    /// numbers. <see cref="Money"/> is a number with the decimals of its currency.
    /// </summary>
    public static string Row(params ReadOnlySpan<object?> fields) => Join(fields, x => Text(x));

    /// <summary>Formats a row of the log's export, which auditors compare byte for byte.</summary>
    public static string LogRow(params ReadOnlySpan<object?> fields) =>
        Join(fields, text => Quote(Guard(text), isQuoted: false));

    /// <summary>
    /// Formats text as one cell that is no formula (OWASP, CSV injection), even if commas,
    /// semicolons and tabs all separate. A spreadsheet that splits only at a wrong separator does
    /// not see the quotes, so a formula after such a character gets an apostrophe too.
    /// </summary>
    public static string Text(string text, char separator = ',', bool isQuoted = false) => Quote(
        Guard(BeforeFormula().Replace(text, x => x.Value[0] == separator ? x.Value : $"{x}'")),
        isQuoted || text.AsSpan().ContainsAny(';', '\t'));

    private static string Join(ReadOnlySpan<object?> fields, Func<string, string> formatText)
    {
        StringBuilder row = new();
        for (int i = 0; i < fields.Length; i++)
        {
            object? field = fields[i] is Money money ? Display.Units(money) : fields[i];
            string text = Convert.ToString(field, CultureInfo.InvariantCulture) ?? "";
            bool isNumber = field is int or long or decimal;
            row.Append(i == 0 ? "" : ",").Append(isNumber ? text : formatText(text));
        }

        return row.Append(LineEnd).ToString();
    }

    private static string Guard(string text) =>
        text.Length > 0 && FormulaStarts.Contains(text[0]) ? "'" + text : text;

    private static string Quote(string text, bool isQuoted) =>
        isQuoted || text.AsSpan().ContainsAny(",\"\r\n")
            ? $"\"{text.Replace("\"", "\"\"", StringComparison.Ordinal)}\""
            : text;

    [GeneratedRegex("""[,;\t\r\n](?=[ \t"]*[-=+@＝＋－＠])""")]
    private static partial Regex BeforeFormula();
}
