using System.CommandLine;
using Tomada.Common;
using Tomada.Demo;
using Tomada.Devices;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada station</c>: simulated stations as MQTT clients of their company.</summary>
internal static class StationCommand
{
    private const string Help = $"""
        Run simulated charging stations from a file.

        The stations connect to their company's MQTT broker, print events as JSON lines, and run
        until you press Ctrl-C. Each stores its key, meters and signed readings in its folder. After
        an outage it delivers the missed messages in order.

        {TroubleOptions.Help}

        Example: tomada station --config stations.json
        """;

    public static Command Create()
    {
        Option<FileInfo> config = new("--config")
        {
            Description =
                "The stations' JSON file, with company, broker, cables and "
                + "stations [{id, secret, folder, evses [{id, powerMaxW}]}].",
            Required = true,
        };
        Option<int> meterSeconds = Ranges.Between(1, 86_400, new Option<int>("--meter-seconds")
        {
            Description = "Seconds of ledger time between two meter readings; 1 to 86,400.",
            DefaultValueFactory = _ => 300,
        });
        TroubleOptions trouble = new();
        Command command = new("station", Help) { config, meterSeconds };
        trouble.AddTo(command);
        command.Add(StationKeys.Create());
        command.SetAction(async (parsed, stop) =>
        {
            FleetConfig fleet =
                Texts.Read(parsed.GetRequiredValue(config).FullName, FleetConfig.Codec);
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
}
