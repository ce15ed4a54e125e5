using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.OcpiSimulator;

namespace Tomada.Node.Ocpi.Tests;

/// <summary>A network of real nodes in the test process, and their simulated backends.</summary>
internal sealed class OcpiWorld : IAsyncDisposable
{
    /// <summary>The default name of a node's connection.</summary>
    public const string Connection = "backend";

    private readonly TestNetwork _network;
    private readonly List<SimulatedBackend> _backends = [];

    private OcpiWorld(int companies) => _network = new TestNetwork(companies);

    public static CancellationToken Stop => TestContext.Current.CancellationToken;

    /// <summary>The nodes of br-aaa, br-bbb and so on.</summary>
    public List<WorldNode> Nodes { get; } = [];

    /// <summary>The nodes' clocks.</summary>
    public List<PatientClock> Clocks { get; } = [];

    public WorldNode A => Nodes[0];

    public WorldNode B => Nodes[1];

    /// <summary>Creates a network. With two members, it decides only while both run.</summary>
    /// <param name="companies">The number of members.</param>
    /// <param name="configure">Changes each node's configuration.</param>
    public static async Task<OcpiWorld> StartAsync(
        int companies = 2, Func<NodeConfig, NodeConfig>? configure = null)
    {
        OcpiWorld world = new(companies);
        for (int at = 0; at < companies; at++)
        {
            world.Clocks.Add(new PatientClock());
            InProcessNode node = world._network.Own(
                new InProcessNode(world._network.CreateData(configure), world.Clocks[at]));
            world.Nodes.Add(new WorldNode(TestNetwork.CompanyAt(at), node, world));
        }

        await world._network.StartAsync(Stop);
        return world;
    }

    /// <summary>Starts a backend with its company's party ID, and connects it.</summary>
    /// <param name="node">The company's node.</param>
    /// <param name="roles">The backend's roles.</param>
    /// <param name="settings">Options of <c>tomada ocpi add</c>, such as ("keeps", "none").</param>
    public async Task<SimulatedBackend> ConnectAsync(
        WorldNode node, BackendRoles roles, params (string Name, string Value)[] settings)
    {
        SimulatedBackend backend = await StartBackendAsync(
            new BackendOptions { Party = node.Company.Value.ToUpperInvariant(), Roles = roles });
        await ConnectAsync(node, backend, request => request with
        {
            Settings = [.. settings.Select(each => new OcpiSettingValue(each.Name, each.Value))],
        });
        return backend;
    }

    /// <summary>Lets the node start the handshake, and waits until the backend is online.</summary>
    public static async Task ConnectAsync(
        WorldNode node, SimulatedBackend backend,
        Func<AddOcpiRequest, AddOcpiRequest>? change = null)
    {
        BackendRoles roles = backend.Options.Roles;
        AddOcpiRequest request = new(
            Connection, [backend.Options.Party],
            Role: roles == BackendRoles.Both ? null : roles.ToString(),
            Url: backend.VersionsUrl.AbsoluteUri, Token: backend.TokenA);
        request = change?.Invoke(request) ?? request;
        if (node.Ocpi.Bridge?.Listener.Listen is null)
        {
            await node.Control.ListenOcpiAsync(new($"{Ports.ReserveAddress()}"), Stop);
        }

        await node.Control.AddOcpiAsync(request, Stop);
        await Eventually.UntilAsync(() => node.Partner(request.Name).IsReachable);
    }

    /// <summary>Starts a backend that is not connected yet. The world disposes it.</summary>
    public async Task<SimulatedBackend> StartBackendAsync(BackendOptions options)
    {
        SimulatedBackend backend =
            await SimulatedBackend.StartAsync(options with { WaitTimeout = Eventually.Timeout });
        _backends.Add(backend);
        return backend;
    }

    /// <summary>Lets all members vote for changed rules, such as a clock factor.</summary>
    public async Task SetRulesAsync(Func<Rules, Rules> change)
    {
        Rules rules = change(A.State.Rules) with { Version = A.State.Rules.Version + 1 };
        foreach (WorldNode node in Nodes)
        {
            await node.Ledger.Submit(new SetRules(rules), Stop);
        }

        await Eventually.UntilAsync(
            () => Nodes.All(each => each.State.Rules.Version == rules.Version));
    }

    public async ValueTask DisposeAsync()
    {
        try
        {
            Nodes.ForEach(each => each.Dispose());
            await _network.DisposeAsync();
        }
        finally
        {
            await Task.WhenAll(_backends.Select(each => each.DisposeAsync().AsTask()));
        }
    }
}
