using System.CommandLine;
using Tomada.Common;
using Tomada.Import;

namespace Tomada.Cli.Import;

/// <summary>Prints import reports.</summary>
internal static class ReportOutput
{
    private const int LineMax = 100;
    private const int CountWidth = 8;

    public static Option<FileInfo?> JsonOption() =>
        new("--json") { Description = "Also write the report to this file as JSON." };

    /// <summary>Prints a report, and writes it to a JSON file if one is given.</summary>
    public static void Write(ImportReport report, FileInfo? json)
    {
        Console.WriteLine(
            $"Read {Display.Count(report.Read, report.What.TrimEnd('s'))}: "
            + $"{report.Written:N0} imported, {report.Refused:N0} rejected.");
        foreach ((string name, long value) in report.Results)
        {
            Console.WriteLine($"  {name}: {value:N0}");
        }

        WriteSection("Corrected or skipped", report.Corrections);
        WriteSection("Rejected", report.Refusals);
        WriteSection("Fields without effect", report.NotApplied);
        foreach (ReportEntry warning in report.Warnings)
        {
            Console.Error.WriteLine($"warning: {warning.Rule} ({warning.First})");
        }

        if (json is not null)
        {
            File.WriteAllBytes(json.FullName, report.ToJson());
        }
    }

    /// <summary>Prints a titled list of reasons with their counts, unless it is empty.</summary>
    public static void WriteCounts(string title, IReadOnlyDictionary<string, int> counts)
    {
        if (counts.Count > 0)
        {
            Console.WriteLine($"{title}:");
        }

        foreach ((string reason, int count) in counts.OrderBy(
            each => each.Key, StringComparer.Ordinal))
        {
            Console.WriteLine(Row(count, reason));
        }
    }

    private static void WriteSection(string title, IReadOnlyList<ReportEntry> entries)
    {
        if (entries.Count > 0)
        {
            Console.WriteLine($"{title}:");
        }

        foreach (ReportEntry entry in entries)
        {
            string row = Row(entry.Count, entry.Rule);
            string first = $"(first: {entry.First})";
            bool fits = row.Length + 1 + first.Length <= LineMax;
            Console.WriteLine(fits ? $"{row} {first}" : $"{row}\n{"",CountWidth}  {first}");
        }
    }

    private static string Row(long count, string text) => $"{count,CountWidth:N0}  {text}";
}
