using System.CommandLine;

namespace Tomada.Cli.Cards;

/// <summary>Output that the card commands share.</summary>
internal static class CardOutput
{
    public static Option<bool> Json() =>
        new("--json") { Description = "Print JSON instead of a table." };

    /// <summary>Turns a constant such as NOT_SHARED into words.</summary>
    public static string Words(string constant) =>
        string.Concat(constant.Select(each => each == '_' ? ' ' : char.ToLowerInvariant(each)));

    public static void WriteTable(string[] header, IEnumerable<string[]> body)
    {
        string[][] rows = [header, .. body];
        int[] widths = [.. header.Select((_, column) => rows.Max(row => row[column].Length))];
        foreach (string[] row in rows)
        {
            IEnumerable<string> cells = row.Zip(widths, (text, width) => text.PadRight(width));
            Console.WriteLine(string.Join("  ", cells).TrimEnd());
        }
    }
}
