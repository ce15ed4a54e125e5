using System.Text;
using System.Text.RegularExpressions;
using Tomada.Node.Handlers.Conflicts;

namespace Tomada.Devices.Tests.Conflicts;

/// <summary>
/// The tables in docs/reference/mqtt-api.md match the code. REWRITE=1 regenerates them.
/// </summary>
public partial class ConflictDocumentTests
{
    [Fact]
    public void The_tables_for_readers_are_those_of_the_code()
    {
        string path = Path.Combine(FindRoot(), "docs", "reference", "mqtt-api.md");
        string written = File.ReadAllText(path);
        string made = Table().Replace(written, match =>
            $"<!-- made {match.Groups[1].Value} -->\n{Make(match.Groups[1].Value)}<!-- end -->");
        if (Environment.GetEnvironmentVariable("REWRITE") == "1")
        {
            File.WriteAllText(path, made);
        }
        else
        {
            Assert.Equal(made, written);
        }

        Assert.Equal(3, Table().Count(written));
    }

    private static string Make(string table) => table switch
    {
        "legs" => Lines(
            ["Case", "Ledger", "Station status", "When", "Action of the node"],
            ConflictTable.Rows.Select(row => (string[])
                [row.Name, row.Ledger, row.Device, row.When, row.Does])),
        "walk-ins" => Lines(
            ["Case", "When", "Reply"],
            WalkInTable.Rows.Select(row => (string[])[row.Name, row.When, row.Does])),
        "clocks" => Lines(
            ["Case", "When", "Action of the node"],
            ClockTable.Rows.Select(row => (string[])[row.Name, row.When, row.Does])),
        _ => throw new InvalidOperationException($"'{table}' is nothing that can be made."),
    };

    private static string Lines(string[] heads, IEnumerable<string[]> rows)
    {
        StringBuilder text = new();
        text.Append($"| {string.Join(" | ", heads)} |\n");
        text.Append($"|{string.Concat(heads.Select(_ => "---|"))}\n");
        foreach (string[] row in rows)
        {
            text.Append($"| {string.Join(" | ", row)} |\n");
        }

        return text.ToString();
    }

    private static string FindRoot()
    {
        string? folder = AppContext.BaseDirectory;
        while (folder is not null && !File.Exists(Path.Combine(folder, "Tomada.slnx")))
        {
            folder = Path.GetDirectoryName(folder);
        }

        return folder ?? throw new InvalidOperationException("Tomada.slnx is in no folder above.");
    }

    [GeneratedRegex("<!-- made ([a-z-]+) -->\n(.*?)<!-- end -->", RegexOptions.Singleline)]
    private static partial Regex Table();
}
