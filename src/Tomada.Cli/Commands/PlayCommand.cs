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

        Example: tomada play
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
        Command command = new("play", Help) { factor, keep };
        // Ctrl-C waits only for an action that has returned its task; processes start after that.
        command.SetAction((parsed, stop) => Task.Run(
            () => PlayRun.RunAsync(parsed.GetValue(factor), parsed.GetValue(keep), stop),
            CancellationToken.None));
        return command;
    }
}
