using Microsoft.Extensions.DependencyInjection;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Control;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Connections;
using Tomada.Primitives;

namespace Tomada.Ocpi.Tests;

/// <summary>A whole node in the test process.</summary>
internal sealed class WorldNode(CompanyId company, InProcessNode node, OcpiWorld world)
    : IDisposable
{
    private ControlClient? _control;

    public TestNode Node => node;

    public CompanyId Company => company;

    public string DataDirectory => node.Data;

    public ControlClient Control => _control ??= ControlClient.Open(node.Data);

    public NodeEndpoints Endpoints => node.Addresses!;

    /// <summary>The node's features, such as <c>DeviceFeature</c>.</summary>
    public IServiceProvider Services => node.Services;

    public NodeStatus Status => Services.GetRequiredService<NodeStatus>();

    public HandlerLedger Ledger => HandlerLedger.Of(Status.RequireLedger());

    public LedgerState State => Status.RequireLedger().State;

    public OcpiBridge Bridge => Status.Ocpi!.Bridge!;

    public OcpiContext Context => Bridge.Context;

    public OcpiPartner Partner(string name = OcpiWorld.Connection) => Context.Partners.Find(name)!;

    /// <summary>Submits a transaction, and fails unless it is applied.</summary>
    public async Task SubmitAsync(Body body) =>
        Assert.Null((await Ledger.Submit(body, OcpiWorld.Stop)).Why);

    /// <summary>Starts the node on its earlier ports, and waits until it is ready.</summary>
    public Task StartAsync()
    {
        node.Launch();
        return TestNetwork.ReadyAsync([.. world.Nodes.Select(each => each.Node)], OcpiWorld.Stop);
    }

    public async Task RestartAsync()
    {
        await StopAsync();
        await StartAsync();
    }

    public Task StopAsync()
    {
        Dispose();
        return node.StopAsync();
    }

    public void Dispose() => Interlocked.Exchange(ref _control, null)?.Dispose();
}
