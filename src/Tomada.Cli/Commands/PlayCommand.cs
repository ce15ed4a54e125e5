using System.CommandLine;
using Tomada.Demo.Scenario;
using Tomada.Ledger;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada play</c>: a small living network to try things on, alone.</summary>
internal static class PlayCommand
{
    private const int UsualFactor = 60;

    public static Command Create()
    {
        Option<int> factor = new("--factor")
        {
            Description = "How much faster the ledger clock runs than yours; 1 to "
                + $"{LedgerLimits.ClockFactorMax}. At 60 an hour on the road takes a minute.",
            DefaultValueFactory = _ => UsualFactor,
        };
        factor.Validators.Add(result =>
        {
            if (result.Tokens is [{ } token] && int.TryParse(token.Value, out int given)
                && given is < 1 or > LedgerLimits.ClockFactorMax)
            {
                result.AddError($"--factor is 1 to {LedgerLimits.ClockFactorMax}.");
            }
        });
        Option<bool> keep =
            new("--keep") { Description = "Keep the data directories and logs, and say where." };
        Command command = new("play", """
            Starts a small network on this machine that lives until you end it: three companies with
            stations, cars that come and go, a fast clock, and a car that you command. Its page
            shows what happens, and each company's data directory is there for every other command.

            Example: tomada play
              car-1 90 % > plan salvador recife
              car-1 90 % > reserve 1
              car-1 90 % > drive
            and in another terminal, with a directory that it prints:
              tomada company money --data DIR
            """)
        {
            factor, keep,
        };
        // Ctrl-C waits only for an action that has returned its task; processes start after that.
        command.SetAction((parsed, stop) => Task.Run(
            () => PlayRun.RunAsync(parsed.GetValue(factor), parsed.GetValue(keep), stop),
            CancellationToken.None));
        return command;
    }
}
