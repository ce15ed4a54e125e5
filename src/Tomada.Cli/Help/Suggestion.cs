using System.CommandLine;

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
            ? [Nearest(options, $"--{typed.TrimStart('-')}"), Completed(options, typed)]
            :
            [
                commands.Where(each => each == typed),
                Visible(command).SelectMany(Below).Where(each => each.Name == typed)
                    .Select(HelpText.PathOf),
                Nearest(commands, typed),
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

    /// <summary>Allows one mistake, or two in a word of more than five letters.</summary>
    private static IEnumerable<string> Nearest(string[] names, string typed)
    {
        int mistakesMax = typed.TrimStart('-').Length > 5 ? 2 : 1;
        return names.Where(each => Math.Abs(each.Length - typed.Length) <= mistakesMax)
            .GroupBy(each => CountMistakes(typed, each))
            .Where(same => same.Key <= mistakesMax).MinBy(same => same.Key)
            ?? Enumerable.Empty<string>();
    }

    /// <summary>Counts missing, extra, wrong and swapped letters (Damerau-Levenshtein).</summary>
    private static int CountMistakes(string typed, string name)
    {
        int[][] costs = new int[typed.Length + 1][];
        costs[0] = [.. Enumerable.Range(0, name.Length + 1)];
        for (int i = 1; i <= typed.Length; i++)
        {
            int[] row = costs[i] = new int[name.Length + 1];
            row[0] = i;
            for (int j = 1; j <= name.Length; j++)
            {
                int replaced = costs[i - 1][j - 1] + (typed[i - 1] == name[j - 1] ? 0 : 1);
                row[j] = Math.Min(replaced, Math.Min(costs[i - 1][j], row[j - 1]) + 1);
                if (i > 1 && j > 1 && typed[i - 1] == name[j - 2] && typed[i - 2] == name[j - 1])
                {
                    row[j] = Math.Min(row[j], costs[i - 2][j - 2] + 1);
                }
            }
        }

        return costs[typed.Length][name.Length];
    }
}
