using System.CommandLine;
using System.Text;
using System.Text.RegularExpressions;
using Tomada.Cli.Help;
using Xunit;

namespace Tomada.Tidy.Tests.Reference;

/// <summary>Generates the command reference from the help, without its repetitions.</summary>
public partial class CommandReferenceTests
{
    [Fact]
    public void The_command_reference_is_current()
    {
        CommandGroup[] groups = [.. CommandGroups.Of(Programs.Checkout())];
        Row[] global = Repeated(
            from top in groups.SelectMany(each => each.Commands)
            from row in RowsUnder(top).Distinct()
            where row.Name.StartsWith('-')
            select row);
        StringBuilder text = new();
        foreach (CommandGroup group in groups)
        {
            IEnumerable<string> links =
                group.Commands.Select(each => $"[`{each.Name}`](#tomada-{each.Name})");
            text.Append($"## {group.Title}\n\n{Markdown.Paragraph(string.Join(", ", links))}");
            text.AppendJoin("", group.Commands.SelectMany(top => Sections(top, global)));
        }

        text.Append($"## Shared options\n\n{Block([Table(global)])}");
        GeneratedPage.AssertCurrent("docs/reference/commands.md", text.ToString());
    }

    /// <summary>Describes a top-level command and all commands below it.</summary>
    private static IEnumerable<string> Sections(Command top, Row[] global)
    {
        // A name must lead to one description, so a group never redefines a global one.
        Row[] own = Repeated(RowsUnder(top).Where(row => global.All(x => x.Name != row.Name)));
        foreach (Command command in Programs.Walk(top))
        {
            yield return $"{(command == top ? "###" : "####")} {HelpText.PathOf(command)}\n\n";
            List<string> parts = IsForDevelopers(top)
                ? [HelpText.Summary(command)]
                : Parts(command, [.. global, .. own]);
            if (command == top && own.Length > 0)
            {
                parts.Add($"Shared in this group:\n{Table(own)}");
            }

            yield return Block(parts);
        }
    }

    /// <summary>
    /// Leaves out the list of subcommands, which follow, and a single example, which repeats the
    /// usage line.
    /// </summary>
    private static List<string> Parts(Command command, Row[] shared)
    {
        string[] help = HelpText.Of(command).TrimEnd().Split("\n\n");
        int at = Array.FindIndex(help, each => Begins(each, "Usage: "));
        string usage = GroupUsage().Replace(help[at], "").TrimEnd();
        List<string> parts = [.. help[..at]];
        if (usage.Length > 0)
        {
            Row[] rows = [.. RowsOf(command)];
            string names = string.Join(", ", rows.Intersect(shared).Select(each => each.Name)
                .Where(name => !usage.Contains(name, StringComparison.Ordinal)));
            parts.Add($"{usage}\n{Table([.. rows.Except(shared)])}".TrimEnd()
                + (names.Length == 0 ? "" : $"\n{Wrap("  Shared: ", names)}"));
        }

        return [.. parts, .. help.SkipWhile(each => !Begins(each, "Examples:"))];
    }

    /// <summary>Returns the most frequent description of each name, if it is repeated.</summary>
    private static Row[] Repeated(IEnumerable<Row> rows) =>
    [
        .. rows.GroupBy(row => row).Where(same => same.Count() > 1)
            .OrderByDescending(same => same.Count()).Select(same => same.Key)
            .DistinctBy(row => row.Name).OrderBy(row => row.Name, StringComparer.Ordinal),
    ];

    private static bool IsForDevelopers(Command top) => top.Name is "sim" or "bench";

    private static IEnumerable<Row> RowsUnder(Command top) =>
        IsForDevelopers(top) ? [] : Programs.Walk(top).SelectMany(RowsOf);

    private static IEnumerable<Row> RowsOf(Command command) =>
        from part in HelpText.Of(command).Split("\n\n")
        where Begins(part, "Arguments:\n") || Begins(part, "Options:\n")
        from row in RowStart().Split(part.TrimEnd()).Skip(1)
        let cells = Gap().Split(row)
        select new Row(cells[0], string.Join(' ', cells[1..]));

    private static bool Begins(string text, string start) =>
        text.StartsWith(start, StringComparison.Ordinal);

    private static string Block(IEnumerable<string> parts) =>
        $"```text\n{string.Join("\n\n", parts)}\n```\n\n";

    private static string Table(Row[] rows) => string.Join('\n', rows.Select(row =>
        Wrap($"  {row.Name.PadRight(rows.Max(each => each.Name.Length))}  ", row.Text)));

    private static string Wrap(string start, string text) =>
        HelpText.Wrap(start, text, hanging: start.Length);

    [GeneratedRegex(@"^(Usage:)? +tomada[a-z -]* COMMAND \[options\][\s\S]*",
        RegexOptions.Multiline)]
    private static partial Regex GroupUsage();

    [GeneratedRegex(@"\n  (?=\S)")]
    private static partial Regex RowStart();

    [GeneratedRegex(@"\s{2,}")]
    private static partial Regex Gap();

    /// <summary>An option or an argument.</summary>
    private sealed record Row(string Name, string Text);
}
