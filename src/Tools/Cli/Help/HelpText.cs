using System.CommandLine;
using System.CommandLine.Completions;
using System.CommandLine.Help;
using System.CommandLine.Invocation;
using System.Text.RegularExpressions;
using Tomada.Common;

namespace Tomada.Cli.Help;

/// <summary>
/// Prints <c>--help</c> in System.CommandLine's layout. A command's description is a one-line
/// summary, then details, then examples from a line that starts with "Example". Lists of commands
/// show only the summary, and the examples come last.
/// </summary>
internal sealed partial class HelpText : SynchronousCommandLineAction
{
    public const int Columns = 100;

    /// <summary>The command that lists all others, so that the overview need not.</summary>
    public const string CommandName = "help";

    private const string MoreCommands =
        "More commands operate a node, run a charging business, simulate cars and audit the "
        + "ledger.\nTo list them, run: tomada help --all";

    public override bool ClearsParseErrors => true;

    public static T AddTo<T>(T program)
        where T : Command
    {
        program.Options.OfType<HelpOption>().Single().Action = new HelpText();
        return program;
    }

    public override int Invoke(ParseResult parseResult)
    {
        parseResult.InvocationConfiguration.Output.Write(Of(parseResult.CommandResult.Command));
        return ExitCodes.Passed;
    }

    /// <summary>Returns the words that run a command, such as "tomada network status".</summary>
    public static string PathOf(Command command) =>
        command.Parents.OfType<Command>().FirstOrDefault() is { } parent
            ? $"{PathOf(parent)} {command.Name}"
            : "tomada";

    public static string Summary(Symbol symbol) => (symbol.Description ?? "").Split('\n')[0];

    /// <summary>Returns the last sentence of a usage error, which names the help to read.</summary>
    public static string Pointer(Command command) => $"See '{PathOf(command)} --help'.";

    /// <summary>Returns the help of a command.</summary>
    /// <param name="command">The command, or the program itself.</param>
    /// <param name="listsAll">Whether the program's help goes beyond its first group.</param>
    public static string Of(Command command, bool listsAll = false)
    {
        string[] description = Examples().Split(command.Description ?? "", 2);
        bool isShort = !listsAll && command.Subcommands.Any(each => each.Name == CommandName);
        CommandGroup[] groups = [.. CommandGroups.Of(command).Take(isShort ? 1 : int.MaxValue)];
        string[] parts = Print(command, description[0], groups.SelectMany(each => each.Commands))
            .Split("\n\nCommands:");
        string list = groups.Aggregate(parts.ElementAtOrDefault(1) ?? "", (text, group) =>
            text.Insert(
                text.IndexOf($"\n  {group.Commands[0].Name} ", StringComparison.Ordinal),
                $"\n\n{group.Title}:"));
        string[] sections = [parts[0] + list, isShort ? MoreCommands : "", .. description[1..]];
        return string.Join("\n\n", sections.Where(each => each.Length > 0)) + "\n";
    }

    /// <summary>Lists the options that apply to a command, without --help.</summary>
    public static IEnumerable<Option> OptionsOf(Command command) =>
        command.Options
            .Where(each => !each.Hidden && each is not HelpOption)
            .Concat(command.Parents.OfType<Command>().Take(1).SelectMany(OptionsOf)
                .Where(each => each.Recursive));

    public static bool TakesValue(Option option) =>
        option.Arity.MaximumNumberOfValues > 0
        && (Nullable.GetUnderlyingType(option.ValueType) ?? option.ValueType) != typeof(bool);

    /// <summary>Lists the values that an option or argument accepts, if they are fixed.</summary>
    public static IEnumerable<string> Choices(Symbol symbol) =>
        symbol.GetCompletions(CompletionContext.Empty).Select(each => each.Label);

    /// <summary>The library prints whole descriptions, so it gets a shortened copy.</summary>
    private static string Print(Command command, string description, IEnumerable<Command> listed)
    {
        string[] path = PathOf(command).Split(' ');
        Command copy = new(path[^1], description.TrimEnd());
        listed.Select(each => new Command(each.Name, Summary(each))).ToList().ForEach(copy.Add);
        foreach (Argument argument in command.Arguments)
        {
            argument.HelpName ??= argument.Name;
            DescribeChoices(argument);
            copy.Add(argument);
        }

        foreach (Option option in OptionsOf(command))
        {
            if (TakesValue(option))
            {
                option.HelpName ??= ValueName(option);
                DescribeChoices(option);
            }

            // The library would list --version only by its alias.
            copy.Add(option is VersionOption
                ? new Option<bool>(option.Name) { Description = option.Description }
                : option);
        }

        Command root = path.SkipLast(1).Reverse()
            .Aggregate(copy, (inner, name) => new Command(name) { inner });
        using StringWriter text = new() { NewLine = "\n" };
        ParseResult parsed = root.Parse(path[1..]);
        parsed.InvocationConfiguration.Output = text;
        new HelpAction { MaxWidth = Columns }.Invoke(parsed);
        return string.Join('\n', text.ToString().TrimEnd().Split('\n').Select(x => x.TrimEnd()));
    }

    /// <summary>Beside the name, the library would break a long list within a word.</summary>
    private static void DescribeChoices(Symbol symbol)
    {
        string text = symbol.Description ?? "";
        if (Choices(symbol).Any(each => !text.Contains(each, StringComparison.OrdinalIgnoreCase)))
        {
            symbol.Description =
                $"{text} One of: {string.Join(", ", Choices(symbol)).ToLowerInvariant()}.";
        }
    }

    private static string ValueName(Option option)
    {
        Type type = option.ValueType.GetElementType() ?? option.ValueType;
        return (Nullable.GetUnderlyingType(type) ?? type).Name switch
        {
            nameof(DirectoryInfo) => "dir",
            nameof(FileInfo) => "file",
            nameof(Uri) => "url",
            nameof(Int32) or nameof(Int64) or nameof(UInt64) or nameof(Double) => "n",
            _ => option.Name.Split('-')[^1],
        };
    }

    [GeneratedRegex(@"^(?=Examples?:)", RegexOptions.Multiline)]
    private static partial Regex Examples();
}
