using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Backup;
using Tomada.Node.Chain;
using Tomada.Node.Configuration;
using Tomada.Node.Devices;
using Tomada.Node.Handlers;
using Tomada.Node.Standby;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Operations.Tests.Standby;

/// <summary>Whole nodes in the test process. The first company has two machines.</summary>
internal sealed class PairWorld : IAsyncDisposable
{
    private readonly TestNetwork _network;

    private PairWorld(int companies) => _network = new TestNetwork(companies);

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
        PairWorld world = new(companies);
        IPEndPoint[] ports =
            [.. Enumerable.Range(0, companies + 3).Select(_ => Ports.ReserveAddress())];
        PairMachine Add(int at, CompanyId company, StandbyConfig? standby) =>
            world._network.Own(new PairMachine(world._network.CreateData(
                config => config with
                {
                    Company = company,
                    Name = company.Value,
                    Peer = new(ports[at + 2]),
                    Seeds = [.. ports[2..].Select(HostOf)],
                    Standby = standby,
                },
                hasKeys: at < companies)));

        world.First = Add(0, Company, new(ports[0], HostOf(ports[1])));
        world.Second = Add(companies, Company, new(ports[1], HostOf(ports[0])));
        DeviceKeys.Create(Company, world.First.Data, TimeProvider.System);
        for (int at = 1; at < companies; at++)
        {
            world.Others.Add(Add(at, TestNetwork.CompanyAt(at), null));
        }

        await TestNetwork.StartAsync([.. world.Others, world.First], Stop);
        await world.First.DecideAsync();
        world.CreateStandby(world.Second, world.First);
        await world.Second.Start().StandsByAsync();
        return world;
    }

    public string BackUp(PairMachine machine)
    {
        string archive = Path.Combine(_network.Folder, $"{Guid.NewGuid():N}.backup");
        new BackupMaker(machine.Data, BackupSite.Silent, TimeProvider.System).Run(archive, null);
        return archive;
    }

    public void CreateStandby(PairMachine standby, PairMachine active)
    {
        using Restoration restoration = Restoration.Stage(
            BackUp(active), null, standby.Data, replace: true, BackupSite.Silent, keepsLinks: true);
        Assert.True(StandbyDirectory.Install(restoration, standby.Data));
    }

    public ValueTask DisposeAsync() => _network.DisposeAsync();

    private static HostPort HostOf(IPEndPoint address) => HostPort.Parse(address.ToString());
}

/// <summary>One data directory and the node that runs on it.</summary>
internal sealed class PairMachine(string data) : InProcessNode(data)
{
    public NodeStore Store => Services.GetRequiredService<NodeStore>();

    public DeviceRegistry Devices =>
        Services.GetRequiredService<DeviceHandlers>().Registry;

    public PublicKey VotingKey => Ledger.State.Members[PairWorld.Company].VotingKey;

    public PairRole Role => RoleFile.Read(Data).Role;

    /// <summary>Whether it listens for peers, which only an active node does.</summary>
    public bool IsVoter => Addresses?.Peer is not null;

    public PairMachine Start()
    {
        Launch();
        return this;
    }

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
        await Eventually.UntilAsync(() => HasExited);
        return (await Assert.ThrowsAsync<Node.Common.DataDirectoryException>(StopAsync)).Message;
    }

    public Task StandsByAsync() =>
        UntilAsync(x => x is { Role: PairRole.Standby, Problem: null });

    public Task UntilAsync(Func<PairStatus, bool> condition) => Eventually.UntilAsync(async () =>
    {
        await AssertAliveAsync();
        try
        {
            return condition(await StandbyDirectory.StatusAsync(Data, PairWorld.Stop));
        }
        catch (UserException starting) when (starting.ExitCode == ExitCodes.Unreachable)
        {
            return false;
        }
    });

    public Task<Promoted> PromoteAsync(bool force = false, bool review = false) =>
        Stalls.RepeatIfStalledAsync(
            () => StandbyDirectory.PromoteAsync(Data, new(force, review), PairWorld.Stop),
            failure => failure.Message.Contains("does not respond", StringComparison.Ordinal));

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
