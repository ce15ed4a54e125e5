using System.Net;
using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.Node.Configuration;
using Tomada.Node.Standby;
using Tomada.Testing;

namespace Tomada.Lab.Bench;

/// <summary>A second process for one company, set up with the network's own program.</summary>
internal sealed class BenchStandby(TomadaSystem system, int node, string folder) : IAsyncDisposable
{
    private ChildProcess? _process;

    public string DataDirectory => Path.Combine(folder, "standby");

    public int ProcessId => _process!.Id;

    private string LogFile => $"{DataDirectory}.log";

    /// <summary>Restarts the active node with its link, and starts the standby.</summary>
    /// <param name="change">Changes the active node's files while it is stopped.</param>
    /// <param name="stop">Cancels the work.</param>
    public async Task StartAsync(Action change, CancellationToken stop)
    {
        string active = system.Companies[node].DataDirectory;
        string backup = Path.Combine(folder, "backup");
        (IPEndPoint first, IPEndPoint second) = (Ports.ReserveAddress(), Ports.ReserveAddress());
        await system.RestartAsync(
            node, change + (() => Pair(active, first, second, config => config)), stop);
        await RunAsync(["backup", "--data", active, "--out", backup], stop);
        await RunAsync(["standby", "create", backup, "--data", DataDirectory], stop);
        File.Delete(backup);
        Pair(DataDirectory, second, first, WithFreePorts);
        await RestartAsync();
    }

    public async Task RestartAsync()
    {
        await DisposeAsync();
        _process = Start("node", "--data", DataDirectory);
    }

    /// <summary>Waits until a directory's node is ready, and has all data up to now.</summary>
    public async Task WaitUntilCurrentAsync(string data, CancellationToken stop)
    {
        DateTimeOffset now = TimeProvider.System.GetUtcNow();
        await system.WaitAsync("the standby to be ready", IsCurrentAsync, stop);

        async Task<bool> IsCurrentAsync()
        {
            try
            {
                PairStatus status = await StandbyDirectory.StatusAsync(data, stop);
                return status.Problem is null && status.DataUntil >= now;
            }
            catch (UserException) when (!_process!.HasExited)
            {
                return false;
            }
        }
    }

    /// <summary>Returns the age of the standby's data; null if it does not report one.</summary>
    public async Task<TimeSpan?> MeasureLagAsync(CancellationToken stop)
    {
        try
        {
            PairStatus status = await StandbyDirectory.StatusAsync(DataDirectory, stop);
            return TimeProvider.System.GetUtcNow() - status.DataUntil;
        }
        catch (UserException) when (!_process!.HasExited)
        {
            return null;
        }
    }

    public ValueTask DisposeAsync() =>
        Interlocked.Exchange(ref _process, null)?.DisposeAsync() ?? ValueTask.CompletedTask;

    private static void Pair(
        string data, IPEndPoint listen, IPEndPoint partner, Func<NodeConfig, NodeConfig> change)
    {
        if (!NodeConfig.TryLoadFile(data, out NodeConfig? config, out string? why))
        {
            throw UserException.Configuration(why);
        }

        StandbyConfig link = new(listen, HostPort.Parse(partner.ToString()));
        change(config with { Standby = link }).Save(data);
    }

    private static NodeConfig WithFreePorts(NodeConfig config)
    {
        ListenConfig any = new(new IPEndPoint(IPAddress.Loopback, 0));
        return config with
        {
            Peer = any,
            Http = any,
            Control = any,
            Mqtt = config.Mqtt with { Listen = any.Listen },
        };
    }

    private ChildProcess Start(params string[] arguments) =>
        ChildProcess.StartBuild(system.Program?.FullName, [], LogFile, arguments);

    private async Task RunAsync(string[] arguments, CancellationToken stop)
    {
        await using ChildProcess command = Start(arguments);
        string name = $"'tomada {arguments[0]}'";
        await system.WaitAsync(name, () => Task.FromResult(command.HasExited), stop);
        if (command.ExitCode != 0)
        {
            throw UserException.Failed($"{name} failed. Its output is in {LogFile}.");
        }
    }
}
