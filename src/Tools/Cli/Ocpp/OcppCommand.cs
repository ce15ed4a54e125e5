using System.CommandLine;
using Tomada.Common;
using Tomada.Demo;
using Tomada.Ocpp;

namespace Tomada.Cli.Ocpp;

/// <summary>Defines <c>tomada ocpp</c>.</summary>
internal static class OcppCommand
{
    private const string Help =
        """
        Connect charging stations over OCPP 1.6-J or 2.0.1.

        The node runs a gateway if its tomada.json has "ocpp": {"listen": "ADDRESS:PORT"}. Publish a
        station's EVSE, add the station, and enter the printed values in the station's settings:
          key=$(tomada ocpp key ALP-0012 --data aratu)
          tomada company sample evse --data aratu --key $key > evse.json
          tomada company put-evse --data aratu evse.json
          tomada ocpp add ALP-0012 --data aratu --evse br-aaa/posto-1-1

        For many stations, run the gateway as its own process with --config instead. It prints
        events as JSON lines until you press Ctrl-C.

        Example: tomada ocpp --config aratu/ocpp/gateway.json
        """;

    public static Argument<string> ChargerArgument() => new("charger")
    {
        Description = "The charging station's OCPP identity (charge point ID), "
            + $"1 to {ChargerConfig.IdMax} characters.",
    };

    public static Command Create()
    {
        Option<FileInfo?> config = new("--config")
        {
            Description = "Run a gateway with this file. 'tomada ocpp add' writes it.",
        };
        Option<string?> trace = new("--trace")
        {
            HelpName = "station",
            Description = "Also print every OCPP message of the station with this identity.",
        };
        Command command = new("ocpp", Help)
        {
            config, trace, ChargerKey.Create(), AddCharger.Create(), ListChargers.Create(),
            RemoveCharger.Create(), TraceCharger.Create(), SimulateChargers.Create(),
        };
        Command[] operations =
        [
            .. OrderCharger.Create(), .. ConfigureCharger.Create(), .. ChargerTransfers.Create(),
            .. PowerLimitCommands.Create(), SendToChargers.Create(),
        ];
        Array.ForEach(operations, command.Add);
        command.SetAction((parsed, stop) => RunAsync(
            parsed.GetValue(config) ?? throw UserException.Usage(
                "give a subcommand or --config. See 'tomada ocpp --help'."),
            parsed.GetValue(trace),
            stop));
        return command;
    }

    private static async Task<int> RunAsync(FileInfo config, string? trace, CancellationToken stop)
    {
        PrivateFiles.MakeDefault();
        Gateway gateway = new(
            new GatewayOptions
            {
                ConfigFile = config.FullName,
                IsTraced = id => string.Equals(id, trace, StringComparison.OrdinalIgnoreCase),
            },
            new Lines());
        try
        {
            await gateway.RunAsync(stop);
        }
        catch (GatewayConfigException wrong)
        {
            throw UserException.Configuration(wrong.Message);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // Cancellation is the normal way to stop.
        }

        return ExitCodes.Passed;
    }

    /// <summary>Prints events. Station events look the same as in <c>tomada station</c>.</summary>
    private sealed class Lines : IProgress<ChargerEvent>
    {
        public void Report(ChargerEvent value)
        {
            object payload = value is ChargerEvent.Station station ? station.Said : value;
            EventLines.Write(payload.GetType().Name, payload);
        }
    }
}
