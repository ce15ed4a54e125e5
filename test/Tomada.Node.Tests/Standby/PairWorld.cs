using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.DependencyInjection;
using Tomada.Api;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Backup;
using Tomada.Node.Chain;
using Tomada.Node.Configuration;
using Tomada.Node.Devices;
using Tomada.Node.Hosting;
using Tomada.Node.Hosting.Features;
using Tomada.Node.Keys;
using Tomada.Node.Standby;
using Tomada.Node.Storage;
using Tomada.Node.Tests.Backup;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Tests.Standby;

/// <summary>Whole nodes in the test process. The first company has two machines.</summary>
internal sealed class PairWorld : IAsyncDisposable
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(3);

    private readonly TempDirectory _root = new();

    public static CompanyId Company { get; } = CompanyId.Parse("br-aaa");

    public static CancellationToken Stop => TestContext.Current.CancellationToken;

    /// <summary>The machine that is active at first.</summary>
    public PairMachine First { get; private set; } = null!;

    /// <summary>The machine that is the standby at first.</summary>
    public PairMachine Second { get; private set; } = null!;

    /// <summary>The other companies' nodes.</summary>
    public List<PairMachine> Others { get; } = [];

    public static async Task<PairWorld> StartAsync(int companies)
    {
        PairWorld world = new();
        IPEndPoint any = new(IPAddress.Loopback, 0);
        IPEndPoint[] ports = FreeAddresses(companies + 3);
        ImmutableArray<HostPort> seeds = [.. ports[2..].Select(HostOf)];
        NetworkConfig network =
            new("pair", null, InvitationHash.Of("pair", "abra-te-sesamo"), companies, true);
        PairMachine Add(int at, CompanyId company, StandbyConfig? standby)
        {
            string data = Path.Combine(world._root.Path, $"{at}");
            new NodeConfig(
                company, company.Value, network, null, new(ports[at + 2]),
                new(MqttMode.Embedded, any), new(any), new(any), seeds, Standby: standby)
                .Save(data);
            return new PairMachine(data);
        }

        world.First = Add(0, Company, new(ports[0], HostOf(ports[1])));
        world.Second = Add(companies, Company, new(ports[1], HostOf(ports[0])));
        NodeKeys.Create(world.First.Data, Company, TimeProvider.System).Dispose();
        DeviceKeys.Create(Company, world.First.Data, TimeProvider.System);
        for (int at = 1; at < companies; at++)
        {
            CompanyId other = CompanyId.Parse($"br-{new string((char)('a' + at), 3)}");
            world.Others.Add(Add(at, other, null));
            NodeKeys.Create(world.Others[^1].Data, other, TimeProvider.System).Dispose();
        }

        await Task.WhenAll(
            world.Others.Append(world.First).Select(each => each.Start().ServesAsync()));
        await world.First.DecideAsync();
        world.CreateStandby(world.Second, world.First);
        await world.Second.Start().ReadyAsync();
        return world;
    }

    public static Task UntilAsync(
        Func<bool> condition, [CallerArgumentExpression(nameof(condition))] string what = "") =>
        UntilAsync(() => Task.FromResult(condition()), what);

    public static async Task UntilAsync(
        Func<Task<bool>> condition, [CallerArgumentExpression(nameof(condition))] string what = "")
    {
        long started = TimeProvider.System.GetTimestamp();
        using PeriodicTimer poll = new(TimeSpan.FromMilliseconds(50));
        while (!await condition())
        {
            Assert.True(
                TimeProvider.System.GetElapsedTime(started) < s_timeout, $"Timed out: {what}");
            await poll.WaitForNextTickAsync(Stop);
        }
    }

    public string BackUp(PairMachine machine)
    {
        string archive = Path.Combine(_root.Path, $"{Guid.NewGuid():N}.backup");
        new BackupMaker(machine.Data, BackupSite.Silent, TimeProvider.System).Run(archive, null);
        return archive;
    }

    public void CreateStandby(PairMachine standby, PairMachine active)
    {
        using Restoration restoration = Restoration.Stage(
            BackUp(active), null, standby.Data, replace: true, BackupSite.Silent, keepsLinks: true);
        Assert.True(StandbyDirectory.Install(restoration, standby.Data));
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(Others.Append(First).Append(Second).Select(each => each.StopAsync()));
        _root.Dispose();
    }

    private static HostPort HostOf(IPEndPoint address) => HostPort.Parse(address.ToString());

    /// <summary>Its own loopback address keeps other tests away from the freed ports.</summary>
    private static IPEndPoint[] FreeAddresses(int count)
    {
        IPAddress own =
            new([127, 41, (byte)Random.Shared.Next(256), (byte)Random.Shared.Next(2, 255)]);
        TcpListener[] listeners =
            [.. Enumerable.Range(0, count).Select(_ => new TcpListener(own, 0))];
        Array.ForEach(listeners, each => each.Start());
        IPEndPoint[] free = [.. listeners.Select(each => (IPEndPoint)each.LocalEndpoint)];
        Array.ForEach(listeners, each => each.Dispose());
        return free;
    }
}

/// <summary>One data directory and the node that runs on it.</summary>
internal sealed class PairMachine(string data)
{
    private Func<Task> _stop = () => Task.CompletedTask;
    private volatile IServiceProvider? _services;

    public string Data => data;

    public Task Running { get; private set; } = Task.CompletedTask;

    public IServiceProvider Services => _services!;

    public LedgerClient Ledger => Services.GetRequiredService<LedgerFeature>().Client;

    public NodeStore Store => Services.GetRequiredService<NodeStore>();

    public DeviceRegistry Devices =>
        Services.GetRequiredService<DeviceFeature>().Handlers.Registry;

    public PublicKey VotingKey => Ledger.State.Members[PairWorld.Company].VotingKey;

    public PairRole Role => RoleFile.Read(data).Role;

    /// <summary>Whether it listens for peers, which only an active node does.</summary>
    public bool IsVoter => NodeEndpoints.TryLoad(data)?.Peer is not null;

    public PairMachine Start()
    {
        CancellationTokenSource stop = new();
        _services = null;
        Running = Task.Run(
            () => NodeHost.RunAsync(data, false, all => _services = all, stop.Token),
            CancellationToken.None);
        _stop = async () =>
        {
            await stop.CancelAsync();
            await Running;
            stop.Dispose();
        };
        return this;
    }

    public Task StopAsync() => Interlocked.Exchange(ref _stop, () => Task.CompletedTask)();

    /// <summary>Blocks every write to node.db until the result is disposed.</summary>
    public IDisposable StallDisk()
    {
        Stall stall = new();
        TaskCompletionSource begun = new();
        new Thread(() => Store.Write(_ => begun.TrySetResult() && stall.Ended.Task.Result)).Start();
        begun.Task.Wait(PairWorld.Stop);
        return stall;
    }

    /// <summary>Waits for the node to exit by itself with an error.</summary>
    public async Task<string> FailsAsync()
    {
        await PairWorld.UntilAsync(() => Running.IsCompleted);
        return (await Assert.ThrowsAsync<Node.Common.DataDirectoryException>(StopAsync)).Message;
    }

    public async Task ServesAsync()
    {
        await PairWorld.UntilAsync(() => _services is not null || Running.IsCompleted);
        await (Running.IsCompleted ? Running : Task.CompletedTask);
    }

    public Task ReadyAsync() => UntilAsync(x => x is { Role: PairRole.Standby, Problem: null });

    public Task UntilAsync(Func<PairStatus, bool> condition) => PairWorld.UntilAsync(async () =>
    {
        await (Running.IsCompleted ? Running : Task.CompletedTask);
        try
        {
            return condition(await StandbyDirectory.StatusAsync(data, PairWorld.Stop));
        }
        catch (UserException starting) when (starting.ExitCode == ExitCodes.Unreachable)
        {
            return false;
        }
    });

    public Task<Promoted> PromoteAsync(bool force = false, bool review = false) =>
        StandbyDirectory.PromoteAsync(data, new PromoteRequest(force, review), PairWorld.Stop);

    /// <summary>Submits a transaction that the ledger records but rejects.</summary>
    public Task<TransactionResult> SubmitAsync(CancellationToken stop) =>
        Ledger.SubmitUntilCertainAsync(new SetRules(Ledger.State.Rules with { Version = 9 }), stop);

    public async Task DecideAsync() =>
        Assert.Equal(TransactionEnd.Decided, (await SubmitAsync(PairWorld.Stop)).End);

    private sealed class Stall : IDisposable
    {
        public TaskCompletionSource<bool> Ended { get; } = new();

        public void Dispose() => Ended.TrySetResult(true);
    }
}
