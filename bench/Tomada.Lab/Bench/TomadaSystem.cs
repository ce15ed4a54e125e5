using System.Diagnostics;
using System.Net;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Primitives;

namespace Tomada.Lab.Bench;

/// <summary>
/// Companies that create a network on loopback, each a <c>tomada node</c> process. They find each
/// other by multicast, or connect through relays if there is a <see cref="Link"/>.
/// </summary>
internal sealed class TomadaSystem : IBenchSystem
{
    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan s_stepPoll = TimeSpan.FromMilliseconds(250);

    /// <summary>A step that takes longer has hung.</summary>
    private static readonly TimeSpan s_stepMax = TimeSpan.FromMinutes(20);

    private readonly DemoCompany[] _companies;
    private LinkRelays? _relays;

    public TomadaSystem(string folder, int nodes) => _companies =
        [.. Enumerable.Range(0, nodes).Select(i => new DemoCompany(
            CompanyId.Parse($"br-{new string((char)('a' + i), 3)}"), $"Company {i + 1}", folder))];

    public string Name { get; init; } =
        $"tomada {typeof(DemoCompany).Assembly.GetName().Version?.ToString(2)}";

    /// <summary>Whether the nodes serve /metrics.</summary>
    public bool HasMetrics { get; init; }

    /// <summary>The nodes' program, a .dll or an executable; null for this build.</summary>
    public FileInfo? Program { get; init; }

    /// <summary>Changes the settings of each node, given its index.</summary>
    public Func<int, NodeConfig, NodeConfig> Configure { get; init; } = (_, config) => config;

    /// <summary>The simulated links between the nodes; null connects them directly.</summary>
    public LinkShape? Link { get; init; }

    /// <summary>The proxies at which the simulated links end; null for the peer ports.</summary>
    public CaddyProxies? Proxies { get; init; }

    /// <summary>Whether submitters that connect from now on send large transactions.</summary>
    public bool HasLargeBodies { get; set; }

    public int Nodes => _companies.Length;

    public IReadOnlyList<DemoCompany> Companies => _companies;

    private bool HasProbe => Program is null or { Extension: ".dll" };

    public int ProcessId(int node) => _companies[node].NodeProcessId;

    public async Task StartAsync(CancellationToken stop)
    {
        (NetworkConfig network, MulticastConfig multicast) =
            LoopbackNetwork.Draw("bench", Nodes, simulated: false);
        _relays = Link is null ? null : new LinkRelays(Nodes, Link, TargetOf);
        foreach ((int node, DemoCompany company) in _companies.Index())
        {
            company.Init(network, multicast, HasMetrics, config => Route(node, config));
            Proxies?.Start(node, $"{company.DataDirectory}-caddy");
            StartNode(company);
        }

        await WaitUntilConnectedAsync(stop);
    }

    /// <summary>Starts the nodes of an earlier run. They get a new multicast group, so that they
    /// do not meet a copy of themselves.</summary>
    public async Task ResumeAsync(CancellationToken stop)
    {
        (_, MulticastConfig multicast) = LoopbackNetwork.Draw("bench", Nodes, simulated: false);
        foreach ((int node, DemoCompany company) in _companies.Index())
        {
            if (!NodeConfig.TryLoadFile(company.DataDirectory, out NodeConfig? old, out var why))
            {
                throw UserException.Configuration(why);
            }

            Configure(node, old with { Multicast = multicast }).Save(company.DataDirectory);
            NodeEndpoints.Remove(company.DataDirectory);
            StartNode(company);
        }

        await WaitUntilConnectedAsync(stop);
    }

    /// <summary>Lifts the credit limit, and lets a reservation start in any minute.</summary>
    public async Task LiftLimitsAsync(CancellationToken stop)
    {
        Rules rules = (await _companies[0].Control.RulesAsync(stop)).Rules;
        SetRules vote = new(rules with
        {
            Version = rules.Version + 1,
            GridMs = 60_000,
            CreditLimit = Money.AmountMax,
        });
        foreach (DemoCompany company in _companies.Take((Nodes / 2) + 1))
        {
            await company.SubmitAsync(vote, stop);
        }
    }

    private async Task WaitUntilConnectedAsync(CancellationToken stop)
    {
        foreach (DemoCompany company in _companies)
        {
            await UntilAsync(
                () => Task.FromResult(
                    NodeEndpoints.TryLoad(company.DataDirectory) is { Http: not null }),
                stop);
        }

        foreach (DemoCompany company in _companies)
        {
            await UntilAsync(
                async () => (await company.Control.StatusAsync(stop)).Reachable.Length == Nodes - 1,
                stop);
        }
    }

    /// <exception cref="UserException">Two nodes are not connected through a relay.</exception>
    public void RequireRelayed()
    {
        if (_relays is { CarriesAll: false })
        {
            throw UserException.Failed(
                "Two nodes are not connected through the simulated link, so the figures would be "
                + "wrong. Check the nodes' logs for disconnects.");
        }
    }

    /// <summary>Waits until no transaction of an earlier load is pending.</summary>
    public async Task DrainAsync(CancellationToken stop)
    {
        foreach (DemoCompany company in _companies)
        {
            await UntilAsync(
                async () => (await company.Control.StatusAsync(stop)).Pending == 0, stop);
        }
    }

    public async Task<int> LeaderAsync(CancellationToken stop)
    {
        var newest = await _companies[0].Public.Blocks(max: 1).FirstOrDefaultAsync(stop);
        return Math.Max(0, Array.FindIndex(_companies, each => each.Id == newest?.Proposer));
    }

    public async Task<long?> HeightAsync(int node, CancellationToken stop) =>
        (await _companies[node].Control.StatusAsync(stop)).Height;

    public async Task<long?> AllocatedAsync(int node, CancellationToken stop) =>
        HasProbe ? await AllocationProbe.ReadAsync(_companies[node].NodeProcess, stop) : null;

    public async Task<ISubmitter> ConnectAsync(int node, int slot, CancellationToken stop)
    {
        DemoCompany company = _companies[node];
        (byte[] json, int numberAt) = BenchBody.Of(company.Id, slot, HasLargeBodies);
        return await HttpSubmitter.ConnectAsync(
            IPEndPoint.Parse(company.Endpoints.Control!),
            ControlConnection.TransactionsPath,
            ControlToken.LoadOrCreate(company.DataDirectory),
            json,
            head => (request, number) => BenchBody.WriteNumber(
                request.Slice(head + numberAt, BenchBody.NumberDigits), number),
            stop);
    }

    public Task KillAsync(int node) => _companies[node].KillNodeAsync();

    /// <summary>Kills a node, changes its files, and waits until it is connected again.</summary>
    public async Task RestartAsync(int node, Action change, CancellationToken stop)
    {
        DemoCompany company = _companies[node];
        await company.KillNodeAsync();
        NodeEndpoints.Remove(company.DataDirectory);
        change();
        StartNode(company);
        await UntilAsync(
            async () => NodeEndpoints.TryLoad(company.DataDirectory) is { Http: not null }
                && (await company.Control.StatusAsync(stop)).Reachable.Length == Nodes - 1,
            stop);
    }

    /// <summary>Polls until a condition holds.</summary>
    /// <exception cref="UserException">A node has exited, or the step hangs.</exception>
    public async Task WaitAsync(string what, Func<Task<bool>> isSo, CancellationToken stop)
    {
        long started = Stopwatch.GetTimestamp();
        using PeriodicTimer timer = new(s_stepPoll);
        while (!await isSo())
        {
            foreach (DemoCompany company in _companies)
            {
                company.RequireRunning();
            }

            if (Stopwatch.GetElapsedTime(started) > s_stepMax)
            {
                throw UserException.Failed(
                    $"Waited {s_stepMax.TotalMinutes:0} minutes for {what}. Check the logs.");
            }

            await timer.WaitForNextTickAsync(stop);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_companies.Select(company => company.DisposeAsync().AsTask()));
        _relays?.Dispose();
    }

    private NodeConfig Route(int node, NodeConfig config)
    {
        NodeConfig relayed = _relays?.Route(node, config) ?? config;
        return Configure(node, Proxies?.Route(node, relayed) ?? relayed);
    }

    private IPEndPoint? TargetOf(int node) => Proxies?.AddressOf(node) ?? ListenerOf(node);

    private IPEndPoint? ListenerOf(int node) =>
        NodeEndpoints.TryLoad(_companies[node].DataDirectory)?.Peer is { } address
            ? IPEndPoint.Parse(address)
            : null;

    private void StartNode(DemoCompany company) =>
        company.StartNode(Program?.FullName, HasProbe ? [AllocationProbe.Variable] : []);

    private async Task UntilAsync(Func<Task<bool>> isSo, CancellationToken stop)
    {
        do
        {
            // All of them: one that ended is who the others wait for.
            Array.ForEach(_companies, each => each.RequireRunning());
            await Task.Delay(s_poll, stop);
        }
        while (!await isSo());
    }
}
