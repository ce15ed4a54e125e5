using System.CommandLine;
using Tomada.Demo.Fleet;
using Tomada.Ledger;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada fleet</c>: a load test with simulated devices.</summary>
internal static class FleetCommand
{
    private const string Help = $"""
        Load-test a running node with simulated stations and cars.

        Publishes one EVSE for each station at a node on this machine, and enrolls all devices. The
        cars then reserve and charge until --charges or --for is reached. The command waits for
        every session to reach the ledger, and compares the ledger with the stations' journals. It
        exits with code 1 if they differ. Ctrl-C stops it without that check.

        {TroubleOptions.Help}

        Example: tomada fleet --data aratu --stations 1000 --cars 200 --for 180 \
                   --trouble power-cut=2:3 --trouble offline=6:20 --json fleet.json
        """;

    private const int SecondsMax = 7 * 24 * 3_600;

    public static Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<int> stations = Bounded("--stations", "Number of stations", 10, 1);
        Option<int> cars = Bounded("--cars", "Number of cars", 2, 0);
        Option<int?> charges = new("--charges")
        {
            Description = "Start no new trips after this many charges. Default: no limit.",
        };
        Option<int?> seconds = Ranges.Between(1, SecondsMax, new Option<int?>("--for")
        {
            Description = $"Start no new trips after this many seconds; 1 to {SecondsMax}. "
                + "Default: no limit.",
        });
        Option<int?> factor = Ranges.Between(
            1, LedgerLimits.ClockFactorMax, new Option<int?>("--clock-factor")
            {
                Description = "Set the ledger clock to this multiple of real time; 1 to 7,200. At "
                    + "the end it runs at top speed until every reservation has ended. Needs a "
                    + "simulated network with one member. Default: leave the clock unchanged.",
            });
        Option<DirectoryInfo?> folder = new("--folder")
        {
            Description = "Directory for the devices' files. Default: a new temporary one.",
        };
        Option<FileInfo?> json =
            new("--json") { Description = "Also write the results to this file as JSON." };
        TroubleOptions trouble = new();
        Command command = new("fleet", Help)
        {
            data, stations, cars, charges, seconds, factor, folder, json,
        };
        trouble.AddTo(command);
        command.SetAction((parsed, stop) => Task.Run(
            () => new FleetRun(new FleetOptions
            {
                Data = parsed.GetRequiredValue(data).FullName,
                Stations = parsed.GetValue(stations),
                Cars = parsed.GetValue(cars),
                Seed = parsed.GetValue(trouble.Seed),
                Troubles = trouble.PlanOf(parsed),
                Folder = parsed.GetValue(folder)?.FullName
                    ?? Directory.CreateTempSubdirectory("tomada-fleet-").FullName,
                Charges = parsed.GetValue(charges),
                For = parsed.GetValue(seconds) is { } given ? TimeSpan.FromSeconds(given) : null,
                ClockFactor = parsed.GetValue(factor),
                ClockOffset = trouble.OffsetOf(parsed),
                DriftPpm = parsed.GetValue(trouble.DriftPpm),
                JsonFile = parsed.GetValue(json),
            }).RunAsync(stop),
            CancellationToken.None));
        return command;
    }

    private static Option<int> Bounded(string name, string what, int otherwise, int min) =>
        Ranges.Between(min, FleetOptions.DevicesMax, new Option<int>(name)
        {
            Description = $"{what}; {min} to {FleetOptions.DevicesMax}.",
            DefaultValueFactory = _ => otherwise,
        });
}
