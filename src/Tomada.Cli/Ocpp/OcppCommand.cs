using System.CommandLine;
using Tomada.Common;
using Tomada.Ocpp;

namespace Tomada.Cli.Ocpp;

/// <summary><c>tomada ocpp</c>: chargers that a company already owns join as they are.</summary>
internal static class OcppCommand
{
    private const string Help = """
        Lets chargers that speak OCPP 1.6-J or 2.0.1 join the company as its stations.

        A charger's plug comes to the ledger, and then the charger itself:
          key=$(tomada ocpp key ALP-0012 --data aratu)
          tomada company sample evse --data aratu --key $key > evse.json
          tomada company put-evse --data aratu evse.json
          tomada ocpp add ALP-0012 --data aratu --evse br-aaa/posto-1-1

        It prints what to write into the charger's own web page. A few chargers are served by the
        node itself, when its tomada.json has "ocpp": {"listen": "ADDRESS:PORT"}. For many, run this
        command with --config beside the node: it works until Ctrl-C and prints what happens as JSON
        lines:  tomada ocpp --config=DIR/ocpp/gateway.json
        """;

    public static Command Create()
    {
        Option<FileInfo?> config = new("--config")
        {
            Description =
                "The gateway's file, as 'tomada ocpp add' writes it: DIR/ocpp/gateway.json.",
        };
        Option<string?> trace = new("--trace")
        {
            Description = "Also print every message of this charger, as it is on the wire.",
        };
        Command command = new("ocpp", Help)
        {
            config, trace, ChargerKey.Create(), AddCharger.Create(), ListChargers.Create(),
            RemoveCharger.Create(), TraceCharger.Create(), OrderCharger.CreateReset(),
            OrderCharger.CreateUnlock(), SimulateChargers.Create(),
        };
        command.SetAction((parsed, stop) => RunAsync(
            parsed.GetValue(config) ?? throw new UserException(
                ExitCodes.Usage, "--config is needed. See 'tomada ocpp --help'."),
            parsed.GetValue(trace),
            stop));
        return command;
    }

    private static async Task<int> RunAsync(FileInfo config, string? trace, CancellationToken stop)
    {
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
            // Being stopped is how a gateway ends.
        }

        return ExitCodes.Passed;
    }

    /// <summary>What a station tells has the same lines as of <c>tomada station</c>.</summary>
    private sealed class Lines : IProgress<ChargerEvent>
    {
        public void Report(ChargerEvent value)
        {
            object told = value is ChargerEvent.Station station ? station.Said : value;
            EventLines.Write(told.GetType().Name, told);
        }
    }
}
