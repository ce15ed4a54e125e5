using System.Text.RegularExpressions;

namespace Tomada.Tidy.Tests.Reference;

/// <summary>Builds the text of the reference pages.</summary>
internal static partial class Markdown
{
    /// <summary>Returns a table, followed by an empty line.</summary>
    public static string Table(string[] columns, IEnumerable<string[]> rows) =>
        $"{Row(columns)}|{string.Concat(columns.Select(_ => "---|"))}\n"
        + $"{string.Concat(rows.Select(Row))}\n";

    /// <summary>Returns text wrapped at 100 columns, followed by an empty line.</summary>
    public static string Paragraph(string text) => $"{Line().Replace(text, "$1\n")}\n";

    private static string Row(string[] cells) => $"| {string.Join(" | ", cells.Select(Cell))} |\n";

    private static string Cell(string text) => text.Replace("|", "\\|", StringComparison.Ordinal);

    [GeneratedRegex("(.{1,100})(?: |$)")]
    private static partial Regex Line();
}
