using System.CommandLine;
using System.CommandLine.Completions;

namespace Tomada.Testing.Nodes;

/// <summary>
/// Lists the command tree behind <c>--help</c>, one fact per line. The maker stores the list of a
/// release, and a test compares today's list with it.
/// </summary>
internal static class CommandList
{
    /// <summary>Separates a command from an option or argument that it cannot omit.</summary>
    public const string Requires = ": requires ";

    public static string[] Of(Command program) =>
        [.. Facts("tomada", program).Distinct().Order(StringComparer.Ordinal)];

    private static IEnumerable<string> Facts(string path, Command command) =>
    [
        path,
        .. command.Options.SelectMany(option => Facts(path, option)),
        .. command.Arguments.SelectMany((argument, index) => Facts(path, argument, index + 1)),
        .. from inner in command.Subcommands
           from name in inner.Aliases.Append(inner.Name)
           from fact in Facts($"{path} {name}", inner)
           select fact,
    ];

    private static IEnumerable<string> Facts(string path, Option option)
    {
        bool isFlag = option.ValueType == typeof(bool) || option.Arity.MaximumNumberOfValues == 0;
        string[] forms = isFlag ? [""] : [" VALUE", .. Choices(option).Select(each => $"={each}")];
        return
        [
            .. from name in option.Aliases.Append(option.Name)
               from form in forms
               select $"{path} {name}{form}",
            .. option.Required ? (string[])[path + Requires + option.Name] : [],
        ];
    }

    private static IEnumerable<string> Facts(string path, Argument argument, int place) =>
    [
        $"{path} <{place}>",
        .. Choices(argument).Select(each => $"{path} <{place}>={each}"),
        .. argument is { Arity.MinimumNumberOfValues: > 0, HasDefaultValue: false }
            ? (string[])[$"{path}{Requires}<{place}>"]
            : [],
    ];

    private static IEnumerable<string> Choices(Symbol symbol) =>
        symbol.GetCompletions(CompletionContext.Empty).Select(each => each.Label);
}
