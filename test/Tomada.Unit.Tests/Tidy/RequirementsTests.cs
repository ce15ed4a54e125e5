using System.CommandLine;
using System.Text.RegularExpressions;

namespace Tomada.Tidy.Tests;

/// <summary>
/// Each requirement has a manual page, a source file and a command that runs as it is written.
/// <see cref="ManualTests"/> checks the headings to which the rows link.
/// </summary>
public partial class RequirementsTests
{
    private const string English = "docs/reference/requirements.md";
    private const string Portuguese = "docs/reference/requirements.pt-BR.md";

    [Theory]
    [InlineData(English)]
    [InlineData(Portuguese)]
    public void Every_requirement_has_a_page_a_source_file_and_a_command(string page)
    {
        RootCommand program = Programs.Checkout();
        string[][] rows = [.. Manual.Rows(page)];
        Assert.InRange(rows.Length, 45, 100);
        Faults.AssertNone(
            from row in rows
            from fault in FaultsOf(program, page, row)
            select $"{page}, '{row[0]}': {fault}");
    }

    [Fact]
    public void Both_languages_have_the_same_rows()
    {
        Assert.Equal(Evidence(English), Evidence(Portuguese));

        static IEnumerable<string> Evidence(string page) =>
            from row in Manual.Rows(page)
            select string.Join(' ', Manual.Links(page, string.Concat(row))) + row[^1];
    }

    [Theory]
    [InlineData("[a](../README.md)", "[b](../../src/Tools/Cli/Program.cs)", "`./tomada demo`", 0)]
    [InlineData("[a](none.md)", "[b](../../src/None.cs)", "`./tomada demo`", 2)]
    [InlineData("a", "[b](../README.md)", "demo", 3)]
    [InlineData("a", "b", "`./tomada plan salvador`", 3)]
    [InlineData("a", "b", "`./check Tidy -- -class '*.ManualTests'`", 2)]
    [InlineData("a", "b", "`./check Ledger -- -class '*.ManualTests'`", 3)]
    public void A_wrong_cell_is_found(string manual, string source, string command, int faults) =>
        Assert.Equal(
            faults,
            FaultsOf(Programs.Checkout(), English, ["", "", manual, source, command]).Count());

    private static IEnumerable<string> FaultsOf(RootCommand program, string page, string[] row)
    {
        if (row is not [_, _, string manual, string source, string command])
        {
            yield return $"the row has {row.Length} cells instead of 5";
            yield break;
        }

        if (!Manual.Links(page, manual).Any(link => Manual.Pages.Contains(link.Path)))
        {
            yield return $"{manual} is no page of the manual";
        }

        if (!Manual.Links(page, source).Any(link => IsSourceFile(link.Path)))
        {
            yield return $"{source} is no source file";
        }

        if (!Runs(program, command))
        {
            yield return $"{command} is no valid command";
        }
    }

    private static bool IsSourceFile(string path) =>
        Path.GetExtension(path) is ".cs" or ".ts" or ".svelte"
        && File.Exists(Path.Combine(Repository.Root, path));

    /// <summary>Returns whether the program parses a command, or its test class exists.</summary>
    private static bool Runs(RootCommand program, string command)
    {
        if (ProgramCall().Match(command) is { Success: true } call)
        {
            return program.Parse(call.Groups[1].Value).Errors.Count == 0;
        }

        return TestCall().Match(command) is { Success: true, Groups: var names }
            && Repository.Files($"test/Tomada.Unit.Tests/{names[1].Value}", ".cs")
                .Concat(Repository.Files($"test/Tomada.System.Tests/{names[1].Value}", ".cs"))
                .Any(file => Path.GetFileNameWithoutExtension(file) == names[2].Value);
    }

    [GeneratedRegex(@"^`\./tomada ([^`]+)`$")]
    private static partial Regex ProgramCall();

    [GeneratedRegex(@"^`\./check ([\w.]+) -- -class '\*\.(\w+)'`$")]
    private static partial Regex TestCall();
}
