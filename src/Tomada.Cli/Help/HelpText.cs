using System.CommandLine;
using System.CommandLine.Completions;
using System.CommandLine.Help;
using System.CommandLine.Invocation;
using System.Globalization;
using System.Text.RegularExpressions;
using Tomada.Common;

namespace Tomada.Cli.Help;

/// <summary>
/// Lays out <c>--help</c>. A command's description is a one-line summary, then details, then
/// examples from a line that starts with "Example". Lists of commands show only the summary.
/// </summary>
internal sealed partial class HelpText : SynchronousCommandLineAction
{
    public const int Columns = 100;

    /// <summary>The command that lists all others, so that the overview need not.</summary>
    public const string CommandName = "help";

    /// <summary>A longer name gets a line of its own, above its description.</summary>
    private const int NameColumnsMax = 30;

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
        int width = groups.SelectMany(each => each.Commands)
            .Select(each => each.Name.Length).DefaultIfEmpty().Max();
        string[] sections =
        [
            Paragraphs(description[0]),
            Usage(command, groups.Length > 0),
            .. groups.Select(group => Table(
                group.Title,
                [.. group.Commands.Select(each => (each.Name, Summary(each)))],
                width)),
            isShort ? MoreCommands : "",
            Table("Arguments", [.. command.Arguments.Where(each => !each.Hidden).Select(Row)]),
            Table("Options", [.. OptionsOf(command).Select(Row)]),
            Paragraphs(description.ElementAtOrDefault(1) ?? ""),
        ];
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

    private static string Usage(Command command, bool hasCommands)
    {
        string path = PathOf(command);
        List<string> forms = [];
        if (command.Action is not null || !hasCommands)
        {
            Option[] options = [.. OptionsOf(command)];
            forms.Add(string.Join(' ', (string[])
            [
                path,
                .. command.Arguments.Where(each => !each.Hidden).Select(Placeholder),
                .. options.Where(each => each.Required).Select(Name),
                .. options.Any(each => !each.Required) ? (string[])["[options]"] : [],
            ]));
        }

        if (hasCommands)
        {
            forms.Add($"{path} COMMAND [options]    (for details: {path} COMMAND --help)");
        }

        return string.Join('\n', forms.Select(
            (form, at) => Wrap(at == 0 ? "Usage: " : "       ", form, hanging: 9)));
    }

    private static string Placeholder(Argument argument)
    {
        string name = Name(argument) + (argument.Arity.MaximumNumberOfValues > 1 ? "..." : "");
        bool isOptional = argument.Arity.MinimumNumberOfValues == 0 || argument.HasDefaultValue;
        return isOptional ? $"[{name}]" : name;
    }

    private static string Name(Argument argument) =>
        (argument.HelpName ?? argument.Name).ToUpperInvariant();

    private static string Name(Option option) =>
        TakesValue(option) ? $"{option.Name} {ValueName(option)}" : option.Name;

    private static string ValueName(Option option)
    {
        Type type = option.ValueType.GetElementType() ?? option.ValueType;
        type = Nullable.GetUnderlyingType(type) ?? type;
        return option.HelpName?.ToUpperInvariant() ?? type.Name switch
        {
            nameof(DirectoryInfo) => "DIR",
            nameof(FileInfo) => "FILE",
            nameof(Uri) => "URL",
            nameof(Int32) or nameof(Int64) or nameof(UInt64) or nameof(Double) => "N",
            _ => option.Name.Split('-')[^1].ToUpperInvariant(),
        };
    }

    private static (string, string) Row(Argument argument) => (
        Name(argument),
        Describe(argument, argument.HasDefaultValue ? argument.GetDefaultValue() : null));

    private static (string, string) Row(Option option)
    {
        object? value = option.HasDefaultValue ? option.GetDefaultValue() : null;
        string text = TakesValue(option) ? Describe(option, value) : option.Description ?? "";
        string aliases = string.Join(", ", option.Aliases);
        return (Name(option), aliases.Length == 0 ? text : $"{text} Alias: {aliases}.");
    }

    /// <summary>Adds the choices and the default, unless the description has them.</summary>
    private static string Describe(Symbol symbol, object? defaultValue)
    {
        string text = symbol.Description ?? "";
        string[] choices = [.. Choices(symbol).Select(each => each.ToLowerInvariant())];
        if (choices.Any(each => !text.Contains(each, StringComparison.OrdinalIgnoreCase)))
        {
            text += $" One of: {string.Join(", ", choices)}.";
        }

        string value = defaultValue switch
        {
            Enum choice => choice.ToString().ToLowerInvariant(),
            Array values => string.Join(", ", values.Cast<object>()),
            _ => Convert.ToString(defaultValue, CultureInfo.InvariantCulture) ?? "",
        };
        bool isStated = text.Contains("default", StringComparison.OrdinalIgnoreCase);
        return value.Length == 0 || isStated ? text : $"{text} Default: {value}.";
    }

    private static string Table(string title, (string Name, string Text)[] rows, int width = 0)
    {
        if (rows.Length == 0)
        {
            return "";
        }

        width = rows.Select(each => each.Name.Length).Where(each => each <= NameColumnsMax)
            .Append(width).Max();
        string indent = new(' ', width + 4);
        return $"{title}:\n" + string.Join('\n', rows.Select(row => row.Name.Length > width
            ? $"  {row.Name}\n{Wrap(indent, Flatten(row.Text), indent.Length)}"
            : Wrap($"  {row.Name.PadRight(width)}  ", Flatten(row.Text), indent.Length)));
    }

    private static string Flatten(string text) => Space().Replace(text.Trim(), " ");

    /// <summary>Keeps the author's line breaks, and breaks only lines that are too long.</summary>
    private static string Paragraphs(string text) =>
        string.Join('\n', text.Trim('\n').Split('\n').Select(line => Wrap("", line, hanging: 0)));

    /// <summary>Breaks a long line, and indents its continuations.</summary>
    public static string Wrap(string start, string text, int hanging)
    {
        string line = (start + text).TrimEnd();
        int at = line.Length <= Columns ? -1 : line.LastIndexOf(' ', Columns);
        if (at <= start.Length)
        {
            return line;
        }

        string rest = Wrap(new string(' ', hanging), line[(at + 1)..], hanging);
        return $"{line[..at].TrimEnd()}\n{rest}";
    }

    [GeneratedRegex(@"^(?=Examples?:)", RegexOptions.Multiline)]
    private static partial Regex Examples();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Space();
}
