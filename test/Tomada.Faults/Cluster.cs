using System.Net;
using Tomada.Api.Public;
using Tomada.Demo.Scenario;
using Tomada.Faults.Lan;
using Tomada.Node.Configuration;
using Tomada.Node.Devices;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Faults;

/// <summary>The companies of a run and the network between them. It needs a sandbox.</summary>
public sealed class Cluster : IAsyncDisposable
{
    internal const string Bridge = "clients";

    private const int SpareNumber = 250;

    private readonly List<Site> _sites = [];

    /// <summary>Creates the machines and the active nodes' data directories.</summary>
    /// <param name="folder">An existing folder for logs and disks.</param>
    /// <param name="companies">The number of companies.</param>
    /// <param name="standbys">How many of them have a second machine.</param>
    /// <param name="seed">Decides which packets a degraded link drops.</param>
    public Cluster(string folder, int companies, int standbys, int seed)
    {
        Sandbox.RequireInside();
        Folder = folder;
        Switch = new TunSwitch(seed);
        // A bridge without a fixed MAC address changes it when a port is added.
        Tool.Run(
            "ip", "link", "add", "name", Bridge, "address", "02:00:00:00:00:01", "up",
            "type", "bridge");
        Tool.Run("ip", "addr", "add", $"{HostAddress}/24", "dev", Bridge);
        for (int i = 0; i < companies; i++)
        {
            CompanyId id = CompanyOf(i);
            _sites.Add(new Site(
                id,
                [
                    .. Enumerable.Range(1, i < standbys ? 2 : 1).Select(each =>
                        new Machine($"{id}-{each}", (10 * (i + 1)) + each, folder, Switch)),
                ]));
        }

        Spare = new Machine("spare", SpareNumber, folder, Switch);
        NetworkConfig network = LoopbackNetwork.Draw("faults", companies, simulated: true).Network;
        _sites.ForEach(site => Initialize(site, network));
    }

    /// <summary>The address at which nodes reach servers that this process starts.</summary>
    public static IPAddress HostAddress { get; } = IPAddress.Parse("10.78.0.1");

    public string Folder { get; }

    public TunSwitch Switch { get; }

    public IReadOnlyList<Site> Sites => _sites;

    /// <summary>A machine of no company, on which an operator can start a second copy.</summary>
    public Machine Spare { get; }

    public IEnumerable<Machine> Machines => _sites.SelectMany(x => x.Machines).Append(Spare);

    public static CompanyId CompanyOf(int number) =>
        CompanyId.Parse($"br-{new string((char)('a' + number), 3)}");

    /// <summary>Starts the active nodes and waits until they have created the network.</summary>
    public async Task StartAsync(CancellationToken stop)
    {
        _sites.ForEach(each => each.Active.Start());
        await Task.WhenAll(_sites.Select(each => each.ReadyAsync(stop)));
    }

    /// <summary>Returns the company that proposed the newest block.</summary>
    public async Task<Site> LeaderAsync(CancellationToken stop)
    {
        using PublicClient client = PublicClient.Open(_sites[0].DataDirectory);
        BlockSummaryAnswer newest = await client.Blocks(1).FirstAsync(stop);
        return _sites.Find(each => each.Id == newest.Proposer) ?? _sites[0];
    }

    /// <summary>Waits until all active nodes have the same block and nothing is pending.</summary>
    public Task SettledAsync(CancellationToken stop) => Wait.UntilAsync(
        "all nodes to reach the same block",
        async limit =>
        {
            Api.Control.StatusAnswer?[] all =
                await Task.WhenAll(_sites.Select(each => each.Active.TryStatusAsync(limit)));
            return all.All(each => each is { Pending: 0 } && each.Tip == all[0]!.Tip);
        },
        stop);

    /// <summary>Kills all nodes, and copies their data directories to <c>data</c>.</summary>
    public async Task SaveDataAsync()
    {
        await Task.WhenAll(Machines.Select(each => each.KillAsync()));
        string data = Directory.CreateDirectory(Path.Combine(Folder, "data")).FullName;
        foreach (Machine each in Machines.Where(each => Directory.Exists(each.DataDirectory)))
        {
            Tool.Run("cp", "-a", each.DataDirectory, Path.Combine(data, each.Name));
        }
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(Machines.Select(each => each.KillAsync()));
        _sites.ForEach(each => each.Dispose());
        Switch.Dispose();
        foreach (Machine each in Machines)
        {
            each.Disk.Unmount();
        }

        Directory.Delete(Path.Combine(Folder, "disks"), recursive: true);
    }

    private void Initialize(Site site, NetworkConfig network)
    {
        Machine machine = site.Active;
        string events = Directory.CreateDirectory(Operator.EventsFolder(site)).FullName;
        new NodeConfig(
            site.Id,
            $"Company {site.Id}",
            network,
            null,
            new ListenConfig(machine.Peer),
            new MqttConfig(MqttMode.Embedded, machine.Mqtt),
            new ListenConfig(machine.Http),
            new ListenConfig(machine.Control),
            Seeds: [.. Machines.Except([Spare]).Select(each => HostPort.Parse($"{each.Peer}"))],
            Backup: new BackupConfig(ShipTo: events))
            .Save(machine.DataDirectory);
        DeviceKeys.Create(site.Id, machine.DataDirectory, TimeProvider.System);
        NodeKeys.Create(machine.DataDirectory, site.Id, TimeProvider.System).Dispose();
        Operator.NamePartner(site, machine);
    }
}
