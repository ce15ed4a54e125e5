using System.CommandLine;
using System.Net;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Node.Configuration;
using Tomada.Node.Devices;
using Tomada.Node.Devices.Broker;
using Tomada.Node.Storage;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada broker</c>: sets up an external MQTT broker.</summary>
internal static class BrokerCommand
{
    private const string MosquittoHelp =
        """
        Write a Mosquitto 2 configuration for the company's devices.

        Writes the configuration, access rules, passwords and certificates to broker/ in the data
        directory, and prints the settings to put in tomada.json. Running it again keeps the
        existing passwords.

        Example: tomada broker mosquitto-conf --data aratu
        """;

    public static Command Create() => new(
        "broker", "Set up an external MQTT broker.")
    {
        MosquittoConfiguration(),
    };

    private static Command MosquittoConfiguration()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<IPEndPoint> node = Listen("--node", "127.0.0.1:1884", "the node, unencrypted");
        Option<IPEndPoint> tls = Listen(
            "--tls", "0.0.0.0:8883", "devices with a secret or token, over TLS");
        Option<IPEndPoint> certificates = Listen(
            "--certificates", "0.0.0.0:8884", "devices with a client certificate");
        Option<IPEndPoint?> plain = new("--plain")
        {
            Description = "The IP:port for unencrypted device connections. Default: off.",
            CustomParser = result => OptionValue.Parse(result, IPEndPoint.Parse),
        };
        Option<IPEndPoint?> nodeTls = new("--node-tls")
        {
            Description = "The IP:port for a node on another machine, over TLS. Set "
                + "mqtt.external.authority to broker/authority.pem on that node. Default: off.",
            CustomParser = result => OptionValue.Parse(result, IPEndPoint.Parse),
        };
        Option<IPEndPoint?> webSocket = new("--websocket")
        {
            Description = "The IP:port for unencrypted MQTT over WebSocket, to which a reverse "
                + "proxy can route /mqtt. Default: off, and the node relays /mqtt to the broker.",
            CustomParser = result => OptionValue.Parse(result, IPEndPoint.Parse),
        };
        Command command = new("mosquitto-conf", MosquittoHelp)
        {
            data, node, nodeTls, tls, certificates, plain, webSocket,
        };
        command.SetAction(parsed => Write(
            parsed.GetRequiredValue(data).FullName,
            new MosquittoListeners(
                parsed.GetRequiredValue(node), parsed.GetRequiredValue(tls),
                parsed.GetRequiredValue(certificates), parsed.GetValue(plain),
                parsed.GetValue(nodeTls), parsed.GetValue(webSocket))));
        return command;
    }

    private static int Write(string directory, MosquittoListeners listen)
    {
        NodeConfig config = NodeConfig.Load(directory);

        // A new authority here would hide the loss of the old one from the node's check.
        if (DeviceKeys.Missing(directory) is [{ } missing, ..]
            && File.Exists(Path.Combine(directory, StoreFile.Name)))
        {
            throw UserException.Configuration(
                $"{missing} is missing or incomplete. Restore it from a backup, or run 'tomada "
                + "device reset-keys'.");
        }

        string folder = MosquittoConf.Write(
            config.Company, directory, listen, config.DeviceNames, TimeProvider.System);
        string file = Path.Combine(folder, MosquittoConf.FileName);

        // The operator chose this address for the listener without TLS.
        string plain = IPAddress.IsLoopback(listen.Node.Address)
            ? ""
            : "\n      \"allowUnencrypted\": true,";
        Console.WriteLine($$"""
            Start the broker as the current user: mosquitto -c {{ShellWord.Of(file)}}
            Replace "mqtt" in {{NodeConfig.FileName}} with the following, then restart the node:
              "mqtt": {
                "mode": "external",
                "external": {
                  "address": "{{listen.Node}}",{{plain}}
                  "user": "{{MosquittoConf.NodeUser}}",
                  "passwordFile": "{{MosquittoFiles.FolderName}}/{{MosquittoConf.NodePasswordFile}}"
                }
              }
            """);
        return ExitCodes.Passed;
    }

    private static Option<IPEndPoint> Listen(string name, string usual, string what) => new(name)
    {
        HelpName = "address",
        Description = $"The IP:port for {what}.",
        DefaultValueFactory = _ => IPEndPoint.Parse(usual),
        CustomParser = result => OptionValue.Parse(result, IPEndPoint.Parse),
    };
}
