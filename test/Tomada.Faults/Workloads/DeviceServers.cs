using System.Diagnostics;
using System.Net;
using Tomada.Common;
using Tomada.Faults.Lan;
using Tomada.Node.Configuration;
using Tomada.Node.Devices.Broker;
using Tomada.Ocpp;

namespace Tomada.Faults.Workloads;

/// <summary>
/// A company's Mosquitto and its separate OCPP gateway, set up as in
/// docs/how-to/standby.md. Their files are in a folder that both of its machines share.
/// </summary>
public sealed class DeviceServers : IDisposable
{
    private static readonly string[] s_shared = [MosquittoFiles.FolderName, "ocpp"];

    private readonly string _folder;
    private readonly int _firstPort;
    private readonly List<Process> _processes = [];

    private DeviceServers(Cluster cluster, Site site)
    {
        Site = site;
        _folder = Path.Combine(cluster.Folder, $"{site}-shared");
        _firstPort = 20_000 + (10 * cluster.Sites.ToList().IndexOf(site));
    }

    /// <summary>The reason why this machine cannot run the servers, or null if it can.</summary>
    public static string? Missing { get; } = Tool.IsInstalled("mosquitto")
        ? null
        : "The command mosquitto is missing. Install the package mosquitto.";

    public Site Site { get; }

    /// <summary>Mosquitto's listener for devices.</summary>
    public IPEndPoint Broker => AddressOf(3);

    private string BrokerLog => Path.Combine(_folder, "mosquitto.log");

    private string GatewayLog => Path.Combine(_folder, "gateway.log");

    /// <summary>Configures the active node, which must not run yet, and starts Mosquitto.</summary>
    public static async Task<DeviceServers> StartAsync(
        Cluster cluster, Site site, CancellationToken stop)
    {
        DeviceServers servers = new(cluster, site);
        servers.Connect(site.Active);
        string folder = MosquittoConf.Write(
            site.Id, site.DataDirectory,
            new MosquittoListeners(
                servers.AddressOf(0), servers.AddressOf(1), servers.AddressOf(2), servers.Broker),
            [], TimeProvider.System);
        await servers.LaunchAsync(
            servers.BrokerLog, () => File.Exists(Path.Combine(folder, MosquittoFiles.PidFile)),
            ["mosquitto", "-c", Path.Combine(folder, MosquittoConf.FileName)], stop);
        return servers;
    }

    /// <summary>Links a new node to the shared folders, and sets its broker.</summary>
    private void Connect(Machine machine)
    {
        foreach (string name in s_shared)
        {
            Directory.CreateSymbolicLink(
                Path.Combine(machine.DataDirectory, name),
                Directory.CreateDirectory(Path.Combine(_folder, name)).FullName);
        }

        ExternalMqttConfig external = new(
            HostPort.Parse($"{AddressOf(0)}"), MosquittoConf.NodeUser,
            $"{MosquittoFiles.FolderName}/{MosquittoConf.NodePasswordFile}", Devices: Broker);
        machine.Configure(config => config with
        {
            Mqtt = new MqttConfig(MqttMode.External, null, External: external),
        });

        // The last release rejects this setting in tomada.json, but ignores its variable.
        foreach (Machine each in Site.Machines)
        {
            each.Variables = ["TOMADA_MQTT_EXTERNAL_ALLOW_UNENCRYPTED=true"];
        }
    }

    /// <summary>Counts the logins of cars and stations, including the gateway's.</summary>
    public int CountDeviceLogins() => File.ReadLines(BrokerLog).Count(line =>
        line.Contains("New client connected", StringComparison.Ordinal)
        && !line.Contains($"u'{MosquittoConf.NodeUser}'", StringComparison.Ordinal));

    public void Dispose()
    {
        foreach (Process each in _processes)
        {
            each.Kill();
            each.WaitForExit();
            each.Dispose();
        }
    }

    /// <summary>Starts the gateway for the stations that were added. Returns its URL.</summary>
    internal async Task<Uri> StartGatewayAsync(CancellationToken stop)
    {
        string file = GatewayFile.PathOf(_folder);
        GatewayConfig config = GatewayFile.Load(file) with { Listen = $"{AddressOf(4)}" };
        GatewayFile.Save(_folder, config, config.Chargers);
        await LaunchAsync(
            GatewayLog,
            () => File.ReadAllText(GatewayLog).Contains("Listening", StringComparison.Ordinal),
            [.. TestedProgram.CommandOf(Site.Active.Program), "ocpp", "--config", file],
            stop);
        return new Uri($"ws://{config.Listen}/");
    }

    private IPEndPoint AddressOf(int listener) => new(Cluster.HostAddress, _firstPort + listener);

    private async Task LaunchAsync(
        string log, Func<bool> isReady, string[] command, CancellationToken stop)
    {
        await File.WriteAllTextAsync(log, "", stop);
        Process process = Process.Start(
            "sh", ["-c", "exec \"$@\" < /dev/null >> \"$0\" 2>&1", log, .. command]);
        _processes.Add(process);
        await Wait.UntilAsync(
            $"the server that writes {log} to start",
            () => process.HasExited
                ? throw UserException.Failed($"{command[0]} exited: {File.ReadAllText(log)}")
                : isReady(),
            stop);
    }
}
