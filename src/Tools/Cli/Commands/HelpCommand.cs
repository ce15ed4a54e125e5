using System.CommandLine;
using Tomada.Cli.Help;
using Tomada.Common;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada help</c>: shows the help of a command, or lists all commands.</summary>
internal sealed class HelpCommand : Command
{
    public const string Word = HelpText.CommandName;

    private const string Help =
        """
        Show the help of a command, or list every command.

        Examples:
          tomada help company cdrs
          tomada help --all
        """;

    private readonly Argument<string[]> _words = new("command")
    {
        Description = "The words of a command, such as 'company cdrs'.",
    };

    private readonly Option<bool> _all = new("--all") { Description = "List every command." };

    public HelpCommand()
        : base(Word, Help)
    {
        Add(_words);
        Add(_all);
        SetAction(Show);
    }

    private int Show(ParseResult parsed)
    {
        string[] words = parsed.GetValue(_words) ?? [];
        Command command = parsed.RootCommandResult.Command;
        foreach (string word in words)
        {
            command = command.Subcommands
                .FirstOrDefault(each => each.Name == word || each.Aliases.Contains(word))
                ?? throw UserException.Usage(
                    $"'{HelpText.PathOf(command)}' has no command '{word}'."
                    + $"{Suggestion.For(command, word)} {HelpText.Pointer(command)}");
            if (command is LabCommand lab)
            {
                return lab.Run([.. words, "--help"]);
            }
        }

        parsed.InvocationConfiguration.Output.Write(HelpText.Of(command, parsed.GetValue(_all)));
        return ExitCodes.Passed;
    }
}
