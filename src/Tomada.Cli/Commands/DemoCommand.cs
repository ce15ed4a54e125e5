using System.CommandLine;
using Tomada.Demo.Scenario;
using Tomada.Ledger;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada demo</c>: three companies, one trip, on this machine.</summary>
internal static class DemoCommand
{
    private const string Help = """
        Run a three-company network and check one trip from end to end.

        Starts three nodes with simulated charging stations and cars on this machine. A car reserves
        a trip across all three companies and charges at each. The companies settle the bill. The
        Paxos leader is killed, the other two carry on, and an auditor replays the ledger.

        The network then stays up until you press Ctrl-C. The printed link opens a live page, where
        you can watch it, stop a company, and use the driver and staff apps.

        On a slow machine the demo takes longer. It fails if a check fails or a process exits. With
        --once, it also fails after 10 minutes without any progress.

        Examples:
          tomada demo
          tomada demo --once --ocpi
          tomada demo --once --kill C --json results.json
        """;

    private const string JsonHelp = "Also time 20 more trips, check a bank's mistakes, and write "
        + "the results to this file as JSON.";

    public static Command Create()
    {
        Option<bool> once = new("--once")
        {
            Description = "Exit after the results, with code 0 if every check passed.",
        };
        Option<string?> kill = new("--kill")
        {
            HelpName = "letter",
            Description = "Also kill the third company's node in the middle of a reservation.",
        };
        kill.AcceptOnlyFromAmong("C");
        Option<FileInfo?> json = new("--json") { Description = JsonHelp };
        Option<int> factor = Ranges.Between(
            DemoOptions.ClockFactorMin, LedgerLimits.ClockFactorMax, new Option<int>("--factor")
            {
                Description = "Speed of the ledger clock during the drive, as a multiple of real "
                    + "time; 60 to 7,200.",
                DefaultValueFactory = _ => DemoOptions.DefaultClockFactor,
            });
        Option<bool> keep = Keep();
        Option<bool> ocpp = new("--ocpp")
        {
            Description = "Connect the second company's stations by OCPP 1.6, and tap a card.",
        };
        Option<bool> ocpi = new("--ocpi")
        {
            Description = "Like --ocpp, and also connect two companies' backends by OCPI. Limits "
                + "--factor to 1,800.",
        };
        Option<bool> strict = new("--strict")
        {
            Description = "Run the checks of --json, and also fail if a speed target is missed.",
        };
        Command command = new("demo", Help) { once, kill, json, factor, keep, ocpp, ocpi, strict };
        command.Validators.Add(given =>
        {
            if (given.GetResult(kill) is not null && given.GetResult(ocpi) is { Implicit: false })
            {
                given.AddError("--kill cannot be combined with --ocpi. Run the demo twice.");
            }
        });
        // Ctrl-C waits only for an action that has returned its task; processes start after that.
        command.SetAction((parsed, stop) => Task.Run(
            () => DemoRun.RunAsync(
                new DemoOptions(
                    parsed.GetValue(once),
                    parsed.GetValue(kill) is not null,
                    parsed.GetValue(json),
                    parsed.GetValue(factor),
                    parsed.GetValue(keep),
                    parsed.GetValue(ocpp) || parsed.GetValue(ocpi),
                    parsed.GetValue(strict),
                    parsed.GetValue(ocpi)),
                stop),
            CancellationToken.None));
        return command;
    }

    public static Option<bool> Keep() => new("--keep")
    {
        Description = "Keep the data directories and logs, and print their location.",
    };
}
