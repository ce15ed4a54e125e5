using System.CommandLine;
using Tomada.Common;

namespace Tomada.Cli.Help;

/// <summary>Finds the command or option that an unknown word probably means.</summary>
internal static class Suggestion
{
    /// <summary>A longer list would not be a suggestion.</summary>
    private const int NamesMax = 3;

    /// <summary>Returns a question that starts with a space, or "" if nothing is similar.</summary>
    /// <param name="command">The command after which the word was typed.</param>
    /// <param name="word">The unknown word.</param>
    public static string For(Command command, string word)
    {
        string typed = word.Split('=')[0].ToLowerInvariant();
        string[] options =
            [.. HelpText.OptionsOf(command).Select(each => each.Name).Append("--help")];
        string[] commands = [.. Visible(command).Select(each => each.Name)];
        IEnumerable<string>[] guesses = typed.StartsWith('-')
            ? [NearestOptions(options, typed), Completed(options, typed)]
            :
            [
                commands.Where(each => each == typed),
                Visible(command).SelectMany(Below).Where(each => each.Name == typed)
                    .Select(HelpText.PathOf),
                Spelling.AllNearest(typed, commands),
                Completed(commands, typed),
                options.Where(each => each == $"--{typed}"),
            ];
        string[]? names = guesses.Select(each => each.Where(name => name != word).ToArray())
            .FirstOrDefault(each => each.Length is > 0 and <= NamesMax);
        return names is null ? "" : $" Did you mean '{string.Join("' or '", names)}'?";
    }

    private static IEnumerable<Command> Visible(Command command) =>
        command.Subcommands.Where(each => !each.Hidden);

    private static IEnumerable<Command> Below(Command command) =>
        Visible(command).SelectMany(each => Below(each).Prepend(each));

    private static IEnumerable<string> Completed(string[] names, string typed) => names.Where(
        each => typed.TrimStart('-').Length > 0
            && each.StartsWith(typed, StringComparison.Ordinal));

    private static IEnumerable<string> NearestOptions(string[] options, string typed) =>
        Spelling.AllNearest(typed.TrimStart('-'), options.Select(each => each.TrimStart('-')))
            .Select(name => $"--{name}");
}
