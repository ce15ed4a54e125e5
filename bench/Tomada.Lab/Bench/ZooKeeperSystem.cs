using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Tomada.Demo.Scenario;

namespace Tomada.Lab.Bench;

/// <summary>
/// ZooKeeper as Debian's package installs it, each member with a data directory of its own and its
/// disk sync on. Submits with setData.
/// </summary>
internal sealed class ZooKeeperSystem : IBenchSystem
{
    private const string Library = "/usr/share/java/zookeeper.jar";
    private const int Members = EtcdSystem.Members;

    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(100);
    private readonly string _folder;
    private readonly IPEndPoint[] _clients;
    private readonly IPEndPoint[] _peers;
    private readonly IPEndPoint[] _elections;
    private readonly ChildProcess?[] _running = new ChildProcess?[Members];

    private ZooKeeperSystem(string folder, string version)
    {
        _folder = folder;
        Name = $"ZooKeeper {version}";
        IPEndPoint[] free = EtcdSystem.FreePorts(3 * Members);
        _clients = free[..Members];
        _peers = free[Members..^Members];
        _elections = free[^Members..];
    }

    public string Name { get; }

    public int Nodes => Members;

    /// <summary>The installed ZooKeeper; null, and how to install it, when there is none.</summary>
    public static ZooKeeperSystem? Find(string folder, out string missing)
    {
        missing = "zookeeper is not installed. Run: apt-get install zookeeper";
        if (!File.Exists(Library))
        {
            return null;
        }

        // The package's file is found by a link that names the version, too.
        string named = Directory
            .EnumerateFiles(Path.GetDirectoryName(Library)!, "zookeeper-?.*.jar")
            .FirstOrDefault("zookeeper-?");
        return new ZooKeeperSystem(
            folder, Path.GetFileNameWithoutExtension(named)["zookeeper-".Length..]);
    }

    public int ProcessId(int node) => _running[node]!.Id;

    public async Task StartAsync(CancellationToken stop)
    {
        for (int i = 0; i < Members; i++)
        {
            _running[i] = ChildProcess.StartProgram(
                "java",
                Path.Combine(_folder, $"zookeeper-{i}.log"),
                "-cp", Library,
                "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                await ConfigureAsync(i, stop));
        }

        while (await FindLeaderAsync(stop) is null)
        {
            await Task.Delay(s_poll, stop);
        }
    }

    public async Task<int> LeaderAsync(CancellationToken stop) =>
        await FindLeaderAsync(stop) ?? 0;

    public Task<long?> HeightAsync(int node, CancellationToken stop) =>
        Task.FromResult<long?>(null);

    public async Task<ISubmitter> ConnectAsync(int node, int slot, CancellationToken stop) =>
        await ZooKeeperSubmitter.ConnectAsync(
            _clients[node],
            "/" + (slot % BenchBody.Slots).ToString("D8", CultureInfo.InvariantCulture),
            stop);

    public Task KillAsync(int node) => _running[node]!.KillAsync();

    public async ValueTask DisposeAsync()
    {
        foreach (ChildProcess? each in _running)
        {
            if (each is not null)
            {
                await each.DisposeAsync();
            }
        }
    }

    /// <summary>Writes what one member needs; the answer is its configuration file.</summary>
    private async Task<string> ConfigureAsync(int member, CancellationToken stop)
    {
        string data = Path.Combine(_folder, $"zookeeper-{member}");
        Directory.CreateDirectory(data);
        await File.WriteAllTextAsync(Path.Combine(data, "myid"), $"{member + 1}", stop);
        string file = Path.Combine(_folder, $"zookeeper-{member}.cfg");
        await File.WriteAllLinesAsync(
            file,
            [
                "tickTime=2000",
                "initLimit=10",
                "syncLimit=5",
                "maxClientCnxns=0",
                "admin.enableServer=false",
                $"maxSessionTimeout={ZooKeeperSubmitter.SessionTimeoutMs}",
                $"dataDir={data}",
                $"clientPort={_clients[member].Port}",
                $"clientPortAddress={_clients[member].Address}",
                .. Enumerable.Range(0, Members).Select(i =>
                    $"server.{i + 1}={_peers[i]}:{_elections[i].Port}"),
            ],
            stop);
        return file;
    }

    private async Task<int?> FindLeaderAsync(CancellationToken stop)
    {
        for (int i = 0; i < Members; i++)
        {
            if (await AskAsync(_clients[i], stop) is { } answer
                && answer.Contains("Mode: leader", StringComparison.Ordinal))
            {
                return i;
            }
        }

        return null;
    }

    /// <summary>What a member says of itself; null while it does not listen.</summary>
    private static async Task<string?> AskAsync(IPEndPoint member, CancellationToken stop)
    {
        try
        {
            using TcpClient client = new();
            await client.ConnectAsync(member, stop);
            await client.GetStream().WriteAsync("srvr"u8.ToArray(), stop);
            using StreamReader reader = new(client.GetStream(), Encoding.ASCII);
            return await reader.ReadToEndAsync(stop);
        }
        catch (Exception unreachable) when (unreachable is SocketException or IOException)
        {
            return null;
        }
    }
}
