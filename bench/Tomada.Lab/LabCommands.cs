using System.CommandLine;
using System.CommandLine.Help;
using Tomada.Cli.Help;
using Tomada.Lab.Bench;
using Tomada.Lab.Sim;

namespace Tomada.Lab;

/// <summary>The development commands, which <c>tomada</c> forwards to this program.</summary>
internal static class LabCommands
{
    /// <summary>Creates the root command, named "tomada" so that help shows that name.</summary>
    public static Command Create() => HelpText.AddTo(new Command("tomada")
    {
        SimCommand.Create(),
        BenchCommand.Create(),
        new HelpOption(),
    });
}
