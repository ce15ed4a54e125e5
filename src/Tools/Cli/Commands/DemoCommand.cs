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
        Paxos leader is killed, the other two carry on, and an auditor replays the blockchain and
        catches a forged amount.

        The network then stays up until you press Ctrl-C. The printed link opens a live page, where
        you can follow the checks, stop or add a company, tamper with a block, and use the driver
        and staff apps.

        On a slow machine the demo takes longer. It fails if a check fails or a process exits. With
        --once, it also fails after 10 minutes without any progress.

        Examples:
          tomada demo
          tomada demo --once --ocpi
          tomada demo --once --companies 10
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
            Description = "Also kill the node of C, the third company, during a reservation.",
        };
        kill.AcceptOnlyFromAmong("C");
        Option<FileInfo?> json = new("--json") { Description = JsonHelp };
        Option<int> factor = Factor();
        Option<int> companies = Companies();
        Option<bool> keep = Keep();
        Option<bool> ocpp = new("--ocpp")
        {
            Description = "Connect the second company's stations by OCPP 1.6, and tap a card.",
        };
        Option<bool> ocpi = new("--ocpi")
        {
            Description = "Like --ocpp, and also connect two companies' backends by OCPI.",
        };
        Option<bool> strict = new("--strict")
        {
            Description = "Run the checks of --json, and also fail if a speed target is missed.",
        };
        Command command = new("demo", Help)
        {
            once, companies, kill, json, factor, keep, ocpp, ocpi, strict,
        };
        // Both kill a founder, after which the others need chargers that a simulated car can use.
        RejectTogether(command, kill, ocpi);
        RejectTogether(command, companies, ocpi);
        // Ctrl-C waits only for an action that has returned its task; processes start after that.
        command.SetAction((parsed, stop) => Task.Run(
            () => DemoRun.RunAsync(
                new DemoOptions(
                    parsed.GetValue(once),
                    parsed.GetValue(kill) is not null,
                    parsed.GetValue(json),
                    parsed.GetValue(once) && parsed.GetResult(factor) is not { Implicit: false }
                        ? LedgerLimits.ClockFactorMax
                        : parsed.GetValue(factor),
                    parsed.GetValue(keep),
                    parsed.GetValue(ocpp) || parsed.GetValue(ocpi),
                    parsed.GetValue(strict),
                    parsed.GetValue(ocpi),
                    parsed.GetValue(companies)),
                stop),
            CancellationToken.None));
        return command;
    }

    public static Option<bool> Keep() => new("--keep")
    {
        Description = "Keep the data directories and logs, and print their location.",
    };

    private static Option<int> Factor() => Ranges.Between(
        DemoOptions.ClockFactorMin, LedgerLimits.ClockFactorMax, new Option<int>("--factor")
        {
            Description = "Highest speed of the ledger clock during the drive, as a multiple of "
                + "real time; 60 to 7,200. Default: 1,800, or 7,200 with --once.",
            DefaultValueFactory = _ => DemoOptions.DefaultClockFactor,
        });

    private static Option<int> Companies() => Ranges.Between(
        DemoOptions.Founders, DemoOptions.CompaniesMax, new Option<int>("--companies")
        {
            HelpName = "N",
            Description = "Admit more companies until there are this many; 3 to 10. Then kill "
                + "as many as may fail, and reserve, charge and settle without them.",
            DefaultValueFactory = _ => DemoOptions.Founders,
        });

    private static void RejectTogether(Command command, Option first, Option second) =>
        command.Validators.Add(given =>
        {
            if (given.GetResult(first) is { Implicit: false }
                && given.GetResult(second) is { Implicit: false })
            {
                given.AddError(
                    $"{first.Name} cannot be combined with {second.Name}. Run the demo twice.");
            }
        });
}
