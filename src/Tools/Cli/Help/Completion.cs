using System.CommandLine;
using Tomada.Common;

namespace Tomada.Cli.Help;

/// <summary>
/// <c>tomada completion</c>. Each script asks the program for candidates, so it stays correct after
/// an upgrade. If there are none, the shell completes file names.
/// </summary>
internal static class Completion
{
    /// <summary>The first word of a request from a script. The typed words follow it.</summary>
    public const string Request = "__complete";

    private const string Bash = $$"""
        _tomada() {
          local program=${COMP_WORDS[0]/#\~/$HOME}
          mapfile -t COMPREPLY < <(
            "$program" {{Request}} "${COMP_WORDS[@]:1:COMP_CWORD}" 2> /dev/null | cut -f 1)
        }
        complete -o default -F _tomada tomada
        """;

    private const string Zsh = $$"""
        #compdef tomada
        _tomada() {
          local -a found
          found=(${(f)"$(${~words[1]} {{Request}} "${(@)words[2,CURRENT]}" 2> /dev/null)"})
          found=("${(@)found//$'\t'/:}")
          _describe tomada found || _files
        }
        if [[ $funcstack[1] == _tomada ]]; then _tomada; else compdef _tomada tomada; fi
        """;

    private const string Fish = $$"""
        function __tomada
          set -l words (commandline -opc)
          set -l current (commandline -ct)
          $words[1] {{Request}} $words[2..-1] "$current" 2> /dev/null | string match -e ''
          or __fish_complete_path "$current"
        end
        complete -c tomada -f -a '(__tomada)'
        """;

    public static Command Create()
    {
        Argument<string> shell = new("shell") { Description = "bash, zsh or fish." };
        shell.AcceptOnlyFromAmong("bash", "zsh", "fish");
        Command command = new("completion", """
            Print a shell completion script.

            To complete commands and options with the Tab key, add the line for your shell to
            ~/.bashrc, ~/.zshrc (after compinit) or ~/.config/fish/config.fish.

            Examples:
              source <(tomada completion bash)
              source <(tomada completion zsh)
              tomada completion fish | source
            """)
        {
            shell,
        };
        command.SetAction(parsed =>
        {
            Console.WriteLine(parsed.GetRequiredValue(shell) switch
            {
                "bash" => Bash,
                "zsh" => Zsh,
                _ => Fish,
            });
            return ExitCodes.Passed;
        });
        return command;
    }

    /// <summary>Lists candidates for the last word, each with a tab and its summary.</summary>
    public static IEnumerable<string> Candidates(Command program, IReadOnlyList<string> words)
    {
        Command command = program;
        Option? awaitsValue = null;
        int arguments = 0;
        foreach (string word in words.SkipLast(1))
        {
            if (awaitsValue is not null)
            {
                // Bash splits --option=value into three words.
                awaitsValue = word == "=" ? awaitsValue : null;
            }
            else if (word.StartsWith('-'))
            {
                awaitsValue = HelpText.OptionsOf(command).Where(HelpText.TakesValue)
                    .FirstOrDefault(each => each.Name == word || each.Aliases.Contains(word));
            }
            else if (command.Subcommands.FirstOrDefault(
                each => each.Name == word || each.Aliases.Contains(word)) is { } inner)
            {
                command = inner;
            }
            else
            {
                arguments++;
            }
        }

        string typed = words.Count > 0 ? words[^1] : "";
        return Candidates(command, awaitsValue, arguments, typed)
            .Where(each => each.StartsWith(typed, StringComparison.Ordinal));
    }

    private static IEnumerable<string> Candidates(
        Command command, Option? awaitsValue, int arguments, string typed)
    {
        if (awaitsValue is not null)
        {
            return Values(awaitsValue);
        }

        if (typed.StartsWith('-'))
        {
            return [.. HelpText.OptionsOf(command).Select(Line), "--help\tShow help."];
        }

        return
        [
            .. command.Subcommands.Where(each => !each.Hidden && arguments == 0).Select(Line),
            .. command.Arguments.Skip(arguments).Take(1).SelectMany(Values),
        ];
    }

    private static IEnumerable<string> Values(Symbol symbol) =>
        HelpText.Choices(symbol).Select(each => each.ToLowerInvariant());

    private static string Line(Symbol symbol) => $"{symbol.Name}\t{HelpText.Summary(symbol)}";
}
