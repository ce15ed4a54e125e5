using System.CommandLine;
using Tomada.Common;
using Tomada.Demo;
using Tomada.Demo.Scenario;
using Tomada.Devices;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada station</c>: simulated stations as MQTT clients of their company.</summary>
internal static class StationCommand
{
    private const string Help = $"""
        Run simulated charging stations.

        The stations connect to their company's MQTT broker, print events as JSON lines, and run
        until you press Ctrl-C. Each stores its key, meters and signed readings in its folder. After
        an outage it delivers the missed messages in order.

        {TroubleOptions.Help}

        Examples:
          tomada station --config stations.json
          tomada station --demo 1 --data aratu
        """;

    public static Command Create()
    {
        Option<FileInfo> config = new("--config")
        {
            Description =
                "The stations' JSON file, with company, broker, cables and "
                + "stations [{id, secret, folder, evses [{id, powerMaxW}]}].",
        };
        Option<int> demo = Ranges.Between(1, DemoOptions.Founders, new Option<int>("--demo")
        {
            HelpName = "part",
            Description = "Instead of a file, publish and run part 1, 2 or 3 of the demo's "
                + "stations. They simulate a car after each remote start. It needs --data.",
        });
        Option<DirectoryInfo> data = new("--data")
        {
            Description = "With --demo: the data directory of a node in a simulated network.",
        };
        Option<int> meterSeconds = Ranges.Between(1, 86_400, new Option<int>("--meter-seconds")
        {
            Description = "Seconds of ledger time between two meter readings; 1 to 86,400.",
            DefaultValueFactory = _ => 300,
        });
        TroubleOptions trouble = new();
        Command command = new("station", Help) { config, demo, data, meterSeconds };
        trouble.AddTo(command);
        command.Add(StationKeys.Create());
        command.SetAction(async (parsed, stop) =>
        {
            FleetConfig fleet = await ReadAsync(
                parsed.GetValue(config), parsed.GetValue(demo), parsed.GetValue(data), stop);
            try
            {
                DriftingClock wall = new(
                    TimeProvider.System,
                    trouble.OffsetOf(parsed),
                    parsed.GetValue(trouble.DriftPpm));
                TimeSpan interval = TimeSpan.FromSeconds(parsed.GetValue(meterSeconds));
                await StationFleet.RunAsync(
                    [.. fleet.ToOptions().Select(each => each with
                    {
                        Link = each.Link with { Wall = wall },
                        MeterInterval = interval,
                    })],
                    trouble.PlanOf(parsed),
                    new EventLines<StationEvent>(),
                    stop);
            }
            catch (OperationCanceledException) when (stop.IsCancellationRequested)
            {
                // Ctrl-C is the normal way to end it.
            }

            return ExitCodes.Passed;
        });
        return command;
    }

    private static async Task<FleetConfig> ReadAsync(
        FileInfo? config, int demo, DirectoryInfo? data, CancellationToken stop) =>
        (config, demo, data) switch
        {
            (not null, 0, null) => Texts.Read(config.FullName, FleetConfig.Codec),
            (null, > 0, not null) =>
                await DemoDevices.PublishStationsAsync(data.FullName, demo, stop),
            _ => throw UserException.Usage(
                "Give either --config, or --demo and --data."),
        };
}
