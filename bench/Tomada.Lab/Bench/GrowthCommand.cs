using System.CommandLine;
using Tomada.Common;

namespace Tomada.Lab.Bench;

/// <summary><c>tomada bench growth</c>: the options, and which parts run.</summary>
internal static class GrowthCommand
{
    public static Command Create()
    {
        Option<int> trips = BenchCommand.Number(
            "--trips", 1_000_000, 1_000, 10_000_000, "Total trips across ten companies");
        Option<int> days = BenchCommand.Number(
            "--days", 365, 100, 3_650, "Days of ledger time that the trips cover");
        Option<bool> node = new("--node")
        {
            Description = "Also write a data directory (5 GB for 1,000,000 trips) and measure "
                + "its node's startup and response times.",
        };
        Option<int> evses = BenchCommand.Number(
            "--evses", 200_000, 0, 1_000_000, "EVSEs in the network of 30 companies");
        Option<int> sessions = BenchCommand.Number(
            "--sessions", 12_000, 0, 200_000, "Sessions of each kind in that network");
        Option<string?> only = new("--only")
        {
            Description = "Run only the year of trips, the sizes with 30 companies, or a node "
                + "of a national network, which does not run by default.",
        };
        only.AcceptOnlyFromAmong("year", "sizes", "national");
        Option<FileInfo> program = BenchCommand.Program();
        program.Description += " It applies only to --only national.";
        Option<FileInfo?> json = BenchCommand.Json();
        json.Description += " It contains the year, or the sizes with --only sizes.";
        Command command = new(
            "growth", "Measure how the state grows with history, EVSEs and sessions.")
        {
            trips, days, node, evses, sessions, only, program, json,
        };
        command.SetAction((parsed, stop) => Task.Run(
            async () =>
            {
                string? part = parsed.GetValue(only);
                if (part == "national")
                {
                    await NationalBench.RunAsync(
                        Math.Max(1_000, parsed.GetValue(evses)),
                        Math.Max(1_000, parsed.GetValue(sessions)),
                        parsed.GetValue(program)?.FullName, stop);
                    return ExitCodes.Passed;
                }

                FileInfo? file = parsed.GetValue(json);
                int exitCode = part == "sizes" ? ExitCodes.Passed : await GrowthBench.RunAsync(
                    parsed.GetValue(trips), parsed.GetValue(days), parsed.GetValue(node), file,
                    stop);
                if (part != "year")
                {
                    await SizeBench.RunAsync(
                        parsed.GetValue(evses), parsed.GetValue(sessions),
                        part is null ? null : file, stop);
                }

                return exitCode;
            },
            CancellationToken.None));
        return command;
    }
}
