using Microsoft.Extensions.DependencyInjection;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Chain;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Peers;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests;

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

    /// <summary>The node's services, such as <c>DeviceHandlers</c>.</summary>
    public IServiceProvider Services => node.Services;

    public NodeStore Store => Services.GetRequiredService<NodeStore>();

    public CardService Cards => Services.GetRequiredService<CardService>();

    public CpoService Cpo => Services.GetRequiredService<CpoService>();

    public EmspService Emsp => Services.GetRequiredService<EmspService>();

    public PeerNetwork Peers => Services.GetRequiredService<PeerNetwork>();

    public OcpiService Ocpi => Services.GetRequiredService<OcpiService>();

    public EventShipper Shipper => Services.GetRequiredService<EventShipper>();

    public HandlerLedger Ledger => HandlerLedger.Of(node.Ledger);

    public LedgerState State => node.Ledger.State;

    public OcpiBridge Bridge => Ocpi.Bridge!;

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
