using System.CommandLine;
using System.Text.RegularExpressions;
using Tomada.Cli.Commands;

namespace Tomada.Tidy.Tests;

/// <summary>
/// The manual leads somewhere, is found from the README, and tells true commands.
/// </summary>
public partial class ManualTests
{
    [Fact]
    public void Every_link_leads_to_a_file_and_its_heading() => Faults.AssertNone(
        from page in Manual.Pages
        from link in Manual.Links(page)
        let isThere = Exists(link.Path) && (link.Heading.Length == 0
            || Manual.Headings(link.Path).Contains(link.Heading))
        where !isThere
        select $"{page} links to {link.Path}#{link.Heading}, which is not there");

    [Fact]
    public void Every_page_is_found_from_the_readme()
    {
        HashSet<string> found = ["README.md"];
        Queue<string> open = new(found);
        while (open.TryDequeue(out string? page))
        {
            foreach ((string path, _) in Manual.Links(page).Where(link => found.Add(link.Path)))
            {
                if (path.EndsWith(".md", StringComparison.Ordinal) && Exists(path))
                {
                    open.Enqueue(path);
                }
            }
        }

        string[] all = [.. Manual.Pages.Union(Repository.Files("docs", string.Empty))];
        Assert.InRange(all.Length, 15, 200);
        Faults.AssertNone(all.Except(found).Select(file => $"no page links to {file}"));
    }

    [Fact]
    public void Files_name_only_pages_that_exist() => Faults.AssertNone(
        from file in Repository.Sources()
            .Concat(Repository.Files("web", ".ts"))
            .Concat(Manual.Pages)
        from line in Repository.Lines(file)
        from Match named in NamedPage().Matches(line)
        where !Exists(named.Value)
        select $"{file} names {named.Value}, which is not there");

    [Fact]
    public void Pages_about_the_code_name_only_what_is_in_it()
    {
        string[] pages =
            ["ARCHITECTURE.md", "CONTRIBUTING.md", .. Repository.Files("docs/internals", ".md")];
        HashSet<string> words =
        [
            .. from file in Repository.Sources()
               from line in Repository.Lines(file)
               from Match word in Word().Matches(line)
               select word.Value,
        ];
        Faults.AssertNone(
            from page in pages
            from code in Manual.Codes(page)
            where SourcePath().IsMatch(code)
                ? !Exists(code)
                : code.Split('/').Any(each => TypeName().IsMatch(each) && !words.Contains(each))
            select $"{page} names {code}, which is not in the code");
    }

    [Fact]
    public void Every_command_in_the_manual_is_one_of_the_program()
    {
        RootCommand program = Programs.Checkout();
        (string Page, string Command)[] told =
        [
            .. from page in Manual.Pages
               where page != "docs/reference/commands.md" // generated from the program
               from command in Manual.Commands(page)
               select (page, command),
        ];
        Assert.InRange(told.Length, 50, 2_000);
        Faults.AssertNone(
            from each in told
            from unknown in Unknown(program, each.Command)
            select $"{each.Page}: '{unknown}' is unknown in '{each.Command}'");
    }

    [Fact]
    public void Every_command_has_an_example_that_the_program_knows()
    {
        RootCommand program = CommandTree.Create();
        Faults.AssertNone(
            from command in Inner(program)
            let examples = ExampleLine().Matches(command.Description ?? "")
                .Select(each => each.Groups[1].Value.Split("  ")[0].Trim()).ToArray()
            from fault in examples.Length == 0
                ? [$"'{command.Name}' has no example"]
                : examples.SelectMany(each => Unknown(program, each)
                    .Select(word => $"'{word}' is unknown in '{each}'"))
            select fault);

        // The developer commands have their examples under docs/internals.
        static IEnumerable<Command> Inner(Command at) => at.Subcommands.Count == 0 ? [at]
            : at.Subcommands.Where(each => each.Name is not ("bench" or "sim")).SelectMany(Inner);
    }

    [Theory]
    [InlineData("tomada station --config stations.json")]
    [InlineData("tomada network status --data aratu")]
    [InlineData("tomada sim --replay 77")]
    [InlineData("tomada sim --reply 77", "--reply")]
    [InlineData("tomada device enrol [--token]")]
    [InlineData("tomada nettwork status", "nettwork")]
    [InlineData("tomada network stattus", "stattus")]
    [InlineData("tomada network status --dta aratu", "--dta")]
    public void An_unknown_word_of_a_command_is_found(string command, params string[] expected) =>
        Assert.Equal(expected, Unknown(Programs.Checkout(), command));

    /// <summary>The first word that the program does not know, if there is one.</summary>
    private static IEnumerable<string> Unknown(Command program, string command)
    {
        List<Command> path = [program];
        bool takesValue = false;
        foreach (string word in command.Split(' ').Skip(1).Select(each => each.Trim('[', ']')))
        {
            Command at = path[^1];
            bool isValue = takesValue;
            takesValue = false;
            if (word.StartsWith("--", StringComparison.Ordinal))
            {
                if (Options(path).FirstOrDefault(each => each.Name == word.Split('=')[0]) is not
                    { Option: var option })
                {
                    return [word];
                }

                takesValue = option.Arity.MaximumNumberOfValues > 0 && !word.Contains('=');
            }
            else if (isValue)
            {
                // It is what the option before it says.
            }
            else if (at.Subcommands.FirstOrDefault(each => each.Name == word) is { } inner)
            {
                path.Add(inner);
            }
            else if (at.Arguments.Count == 0 && at.Subcommands.Count > 0)
            {
                return [word];
            }
        }

        return [];
    }

    private static IEnumerable<OptionName> Options(List<Command> path) =>
        from command in path
        from option in command.Options
        where option.Recursive || command == path[^1]
        from name in option.Aliases.Append(option.Name)
        select new OptionName(name, option);

    private sealed record OptionName(string Name, Option Option);

    private static bool Exists(string path) =>
        Path.Exists(Path.Combine(Repository.Root, path));

    [GeneratedRegex(@"(?:^ *|: |\| )(tomada [a-z][^\n|>]*)", RegexOptions.Multiline)]
    private static partial Regex ExampleLine();

    [GeneratedRegex(@"\w+")]
    private static partial Regex Word();

    [GeneratedRegex(@"^(src|test|bench|web|eng)/[\w/.-]+$")]
    private static partial Regex SourcePath();

    [GeneratedRegex(@"^[A-Z][a-z]+[A-Za-z]*$")]
    private static partial Regex TypeName();

    [GeneratedRegex(@"\b(docs|spec)/[\w/.-]*\.(md|yaml|json)\b")]
    private static partial Regex NamedPage();
}
