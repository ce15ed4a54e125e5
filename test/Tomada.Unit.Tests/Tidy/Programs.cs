using System.CommandLine;
using Tomada.Cli.Commands;
using Tomada.Cli.Help;
using Tomada.Lab;

namespace Tomada.Tidy.Tests;

/// <summary>The command tree, for tests of the help and the manual.</summary>
internal static class Programs
{
    /// <summary>The program in a source checkout, with the commands of bench/Tomada.Lab.</summary>
    public static RootCommand Checkout()
    {
        RootCommand program = CommandTree.Create();
        foreach (Command command in LabCommands.Create().Subcommands)
        {
            Assert.True(program.Subcommands.Remove(
                program.Subcommands.Single(each => each.Name == command.Name)));
            program.Subcommands.Add(command);
        }

        return program;
    }

    /// <summary>A command and all visible commands below it, in the order of the help.</summary>
    public static IEnumerable<Command> Walk(Command command) =>
        CommandGroups.Of(command).SelectMany(each => each.Commands).SelectMany(Walk)
            .Prepend(command);
}
