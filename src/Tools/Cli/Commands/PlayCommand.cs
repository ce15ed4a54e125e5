using System.CommandLine;
using Tomada.Demo.Scenario;
using Tomada.Ledger;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada play</c>: a local network to experiment with.</summary>
internal static class PlayCommand
{
    private const string Help = """
        Start a local network with a car that you control.

        Runs three companies with simulated charging stations and customers on a fast clock, and
        opens the car shell. Type 'plan salvador recife', 'reserve 1' and 'drive'. Type 'quit' or
        press Ctrl-C to stop everything. It prints links to the demo's live page and the web apps.
        It also prints each company's data directory for use with other commands, such as
        'tomada company money --data DIR'.

        Examples:
          tomada play
          tomada play --data sandbox
        """;

    public static Command Create()
    {
        Option<int> factor = Ranges.Between(
            1, LedgerLimits.ClockFactorMax, new Option<int>("--factor")
            {
                Description = "Speed of the ledger clock, as a multiple of real time; 1 to 7,200. "
                    + "At 60, an hour on the road takes a minute.",
                DefaultValueFactory = _ => PlayRun.DefaultClockFactor,
            });
        Option<bool> keep = DemoCommand.Keep();
        Option<DirectoryInfo> data = new("--data")
        {
            Description = "Keep the network in this directory, and continue it at the next start "
                + $"with the same ports and credentials. Its {PlayFolder.FileName} lists them. "
                + "Default: a temporary directory.",
        };
        Command command = new("play", Help) { factor, keep, data };
        // Ctrl-C waits only for an action that has returned its task; processes start after that.
        command.SetAction((parsed, stop) => Task.Run(
            () => PlayRun.RunAsync(
                parsed.GetValue(factor), parsed.GetValue(keep), parsed.GetValue(data)?.FullName,
                stop),
            CancellationToken.None));
        return command;
    }
}
