using System.Diagnostics;
using System.Net;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Faults.Lan;
using Tomada.Node.Configuration;

namespace Tomada.Faults;

/// <summary>
/// One machine of a company, with its own network namespace, disk and clock. It reaches other
/// machines through the switch. Clients reach it through a second link, which never fails.
/// </summary>
public sealed class Machine
{
    private const int CrashLinesMax = 30;

    private static readonly TimeSpan s_statusTimeout = TimeSpan.FromSeconds(10);

    private readonly NetworkNamespace _namespace;
    private readonly Lock _gate = new();
    private Process? _node;

    internal Machine(string name, int number, string folder, TunSwitch network)
    {
        Name = name;
        Address = IPAddress.Parse($"10.78.0.{number}");
        PeerAddress = IPAddress.Parse($"10.77.0.{number}");
        LogFile = Path.Combine(folder, $"{name}.log");
        Disk = new MachineDisk(Path.Combine(folder, "disks", name));
        Clock = new MachineClock(Path.Combine(folder, "disks", $"{name}.clock"));
        _namespace = NetworkNamespace.Create(name);
        network.Plug(_namespace, PeerAddress);
        Tool.Run(
            "ip", "link", "add", "name", name, "up", "master", Cluster.Bridge,
            "type", "veth", "peer", "name", "clients", "netns", name);
        Tool.Run("ip", "-n", name, "addr", "add", $"{Address}/24", "dev", "clients");
        Tool.Run("ip", "-n", name, "link", "set", "clients", "up");
    }

    /// <summary>The company and a number, such as br-aaa-1.</summary>
    public string Name { get; }

    /// <summary>Further environment variables of its processes, as NAME=VALUE.</summary>
    public IReadOnlyList<string> Variables { get; set; } = [];

    /// <summary>The address for clients.</summary>
    public IPAddress Address { get; }

    /// <summary>The address for other machines.</summary>
    public IPAddress PeerAddress { get; }

    public IPEndPoint Peer => new(PeerAddress, 7400);

    /// <summary>The listener for the company's other machine.</summary>
    public IPEndPoint Partner => new(PeerAddress, 7401);

    public IPEndPoint Http => new(Address, 8080);

    public IPEndPoint Control => new(Address, 8081);

    public IPEndPoint Mqtt => new(Address, 1883);

    public MachineDisk Disk { get; }

    public MachineClock Clock { get; }

    /// <summary>The installed program. A running node keeps the one that it started with.</summary>
    public string Program { get; set; } = TestedProgram.File;

    public string DataDirectory => Path.Combine(Disk.Folder, "node");

    /// <summary>The output of the node and of every command that ran on this machine.</summary>
    public string LogFile { get; }

    public bool IsRunning => _node is { HasExited: false };

    /// <summary>The exit code of a node that ended without being killed or stopped.</summary>
    public int? ExitCode => _node is { HasExited: true } node ? node.ExitCode : null;

    /// <summary>An exit code that the current fault explains.</summary>
    internal int? ExpectedExitCode { get; set; }

    /// <summary>Starts the node, unless it is running.</summary>
    public void Start() => StartWith();

    /// <summary>The same, with options of <c>tomada node</c>.</summary>
    public void StartWith(params string[] options)
    {
        lock (_gate)
        {
            _node = IsRunning ? _node : Launch(["node", "--data", DataDirectory, .. options]);
        }
    }

    /// <summary>Sends SIGKILL.</summary>
    public Task KillAsync() => EndAsync(node => node.Kill());

    /// <summary>Sends SIGTERM, as systemd does.</summary>
    public Task StopAsync() => EndAsync(node => Native.Signal(node.Id, Native.SignalTerminate));

    public void Pause() => Signal(Native.SignalStop);

    public void Resume() => Signal(Native.SignalContinue);

    /// <summary>Runs <c>tomada arguments…</c> on this machine, and requires success.</summary>
    /// <returns>What the machine's log gained meanwhile, with the command's output.</returns>
    public async Task<string> RunAsync(string[] arguments, CancellationToken stop)
    {
        (int exitCode, string output) = await TryRunAsync(arguments, stop);
        return exitCode == 0
            ? output
            : throw UserException.Failed(
                $"'tomada {arguments[0]}' on {Name} exited with code {exitCode}: {LastError()}");
    }

    public async Task<(int ExitCode, string Output)> TryRunAsync(
        string[] arguments, CancellationToken stop)
    {
        using StreamReader log = new(new FileStream(
            LogFile, FileMode.OpenOrCreate, FileAccess.Read, FileShare.ReadWrite));
        log.BaseStream.Seek(0, SeekOrigin.End);
        using Process command = Launch(arguments);
        await Wait.UntilAsync(
            $"'tomada {arguments[0]}' on {Name}",
            async limit =>
            {
                await command.WaitForExitAsync(limit);
                return true;
            },
            stop);
        return (command.ExitCode, await log.ReadToEndAsync(stop));
    }

    /// <summary>Returns the node's status, or null if the node does not respond.</summary>
    public async Task<StatusAnswer?> TryStatusAsync(CancellationToken stop)
    {
        using CancellationTokenSource limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(s_statusTimeout);
        try
        {
            using ControlClient control = ControlClient.Open(DataDirectory);
            return await control.StatusAsync(limit.Token);
        }
        catch (Exception failed) when (!stop.IsCancellationRequested
            && failed is UserException or IOException or OperationCanceledException)
        {
            return null;
        }
    }

    /// <summary>Changes tomada.json. The node reads it at its next start.</summary>
    public void Configure(Func<NodeConfig, NodeConfig> change)
    {
        if (!NodeConfig.TryLoadFile(DataDirectory, out NodeConfig? config, out string? why))
        {
            throw UserException.Configuration(why);
        }

        change(config).Save(DataDirectory);
    }

    public override string ToString() => Name;

    /// <summary>Returns the configuration with this machine's listeners.</summary>
    internal NodeConfig Listening(NodeConfig config) => config.ListeningAt(
        new NodeEndpoints($"{Peer}", $"{Control}", $"{Http}", $"{Mqtt}"));

    /// <summary>Starts a node that has exited by itself again, as systemd does.</summary>
    internal void RestartIfExited()
    {
        lock (_gate)
        {
            if (ExitCode is not null)
            {
                Start();
            }
        }
    }

    internal Task WaitForExitAsync(CancellationToken stop) =>
        _node?.WaitForExitAsync(stop) ?? Task.CompletedTask;

    internal string LastError()
    {
        string[] lines = [.. File.ReadLines(LogFile).TakeLast(200)];
        int last = Array.FindLastIndex(lines, each =>
            each.StartsWith("tomada:", StringComparison.Ordinal)
            || each.StartsWith("Unhandled", StringComparison.Ordinal));
        if (last < 0)
        {
            return lines[^1];
        }

        // The log may not outlive the run, so a crash is reported with its causes and its stack.
        bool isCrash = lines[last].StartsWith("Unhandled", StringComparison.Ordinal);
        return string.Join('\n', lines.Skip(last).Take(isCrash ? CrashLinesMax : 1));
    }

    private void Signal(int signal)
    {
        if (_node is { HasExited: false } node)
        {
            Native.Signal(node.Id, signal);
        }
    }

    private async Task EndAsync(Action<Process> end)
    {
        Process? node;
        lock (_gate)
        {
            (node, _node) = (_node, null);
        }

        if (node is { HasExited: false })
        {
            end(node);
            await node.WaitForExitAsync().WaitAsync(Wait.Timeout);
        }
    }

    // Each program replaces the previous one, so the process ID is the node's.
    private Process Launch(string[] arguments)
    {
        ProcessStartInfo start = new(
            "sh",
            [
                "-c", "exec < /dev/null >> \"$0\" 2>&1; echo \"$HEADING\"; exec \"$@\"", LogFile,
                "nsenter", $"--net=/run/netns/{_namespace.Name}", "env", .. Clock.Variables,
                .. Variables, .. TestedProgram.CommandOf(Program), .. arguments,
            ]);
        start.Environment["HEADING"] =
            $"--- {DateTime.UtcNow:HH:mm:ss.fff} tomada {string.Join(' ', arguments)}";
        start.Environment["TZ"] = "UTC";
        // Nodes restart often, and would otherwise spend much of their time recompiling code.
        start.Environment.TryAdd("DOTNET_TC_CallCountThreshold", "1000");
        foreach (Setting each in EnvironmentSettings.Overridden(EnvironmentSettings.ReadProcess())
            .Where(each => each.Path[0] != "log"))
        {
            start.Environment.Remove(each.Variable);
        }

        return Process.Start(start)!;
    }
}
