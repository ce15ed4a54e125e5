using System.CommandLine;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Demo.Scenario;
using Tomada.Devices;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada car</c>: a simulated car that a person or a script drives.</summary>
internal static class CarCommand
{
    private static string Help =>
        $"""
        Drive a simulated car, interactively or from a script.

        The car plans and reserves trips at its company, drives in ledger time, charges at simulated
        stations, and saves receipts that anyone can verify. It stores its battery level, trips,
        plug secrets and receipts in its folder. If the reply to a reservation is lost, the car
        repeats the request with the same id at its next start.

        Shell commands ('COMMAND --help' shows the options of each):
        {CarGrammar.Summary}

        A script has one command per line, and stops at the first line that fails:
          plan salvador recife --reserve 12%     # plan 1 is the best
          expect owners = 3
          reserve 1 --within 20                  # all stops or none
          expect OCCUPIED reserve 1              # the stops are taken now
          wait receipts = 1
          drive
          wait state = COMPLETED --within 120
          receipts trust http://127.0.0.1:8090   # save the trust policy
          receipts verify                        # works offline

        Examples:
          tomada car --config car.json
          tomada car --config car.json --script trip.txt
          echo 'receipts verify' | tomada car --config car.json --script -
        """;

    public static Command Create()
    {
        Option<FileInfo> config = new("--config")
        {
            Description =
                "The car's JSON file, with company, broker, id, secret, folder, cables, vehicle "
                + "and startSocPermille.",
        };
        Option<DirectoryInfo> data = new("--data")
        {
            Description = "Instead of a file, drive the demo's car as a customer of this data "
                + "directory's company. Its network must be simulated.",
        };
        Option<string?> script = new("--script")
        {
            HelpName = "file",
            Description =
                "Run the commands in this file, or - for standard input. Exits with code 1 at the "
                + "first line that fails, or 4 if it cannot connect.",
        };
        Option<bool> events = new("--events")
        {
            Description = "Print events and results as JSON lines.",
        };
        Option<FileInfo?> json = new("--json")
        {
            Description = "Also write the result of each command to this file as JSON.",
        };
        Option<int> timeout = Ranges.Between(1, 3_600, new Option<int>("--timeout", "--patience")
        {
            Description = "Seconds to wait for the connection with --script or --events; 1 to "
                + "3,600.",
            DefaultValueFactory = _ => 60,
        });
        Command command = new("car", Help)
        {
            config, data, script, events, json, timeout,
            CarLinkCommand.Create(), CarPlugCommand.Create(), CarPlugCommand.CreateTap(),
        };
        command.SetAction(async (parsed, stop) => await new CarRun(new CarRunOptions(
            await ReadAsync(parsed.GetValue(config), parsed.GetValue(data), stop),
            parsed.GetValue(script),
            parsed.GetValue(events),
            parsed.GetValue(json),
            TimeSpan.FromSeconds(parsed.GetRequiredValue(timeout)))).RunAsync(stop));
        return command;
    }

    private static async Task<CarConfig> ReadAsync(
        FileInfo? config, DirectoryInfo? data, CancellationToken stop) => (config, data) switch
        {
            (not null, null) => Texts.Read(config.FullName, CarConfig.Codec),
            (null, not null) => await DemoDevices.EnrollCarAsync(data.FullName, stop),
            _ => throw UserException.Usage("Give either --config or --data."),
        };
}
