using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Configuration;
using Tomada.Node.Control;
using Tomada.Node.Hosting;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Connections;
using Tomada.Primitives;

namespace Tomada.Ocpi.Tests;

/// <summary>A whole node in the test process.</summary>
internal sealed class WorldNode(CompanyId company, string dataDirectory) : IAsyncDisposable
{
    private CancellationTokenSource? _stop;
    private Task _running = Task.CompletedTask;
    private TaskCompletionSource<IServiceProvider> _started = new();

    public CompanyId Company => company;

    public string DataDirectory => dataDirectory;

    public ControlClient Control { get; private set; } = null!;

    public NodeEndpoints Endpoints { get; private set; } = null!;

    /// <summary>The node's features, such as <c>DeviceFeature</c>.</summary>
    public IServiceProvider Services { get; private set; } = null!;

    public NodeStatus Status => Services.GetRequiredService<NodeStatus>();

    public HandlerLedger Ledger => HandlerLedger.Of(Status.RequireLedger());

    public LedgerState State => Status.RequireLedger().State;

    public OcpiBridge Bridge => Status.Ocpi!.Bridge!;

    public OcpiContext Context => Bridge.Context;

    public OcpiPartner Partner(string name = OcpiWorld.Connection) => Context.Partners.Find(name)!;

    /// <summary>Submits a transaction, and fails unless it is applied.</summary>
    public async Task SubmitAsync(Body body) =>
        Assert.Null((await Ledger.Submit(body, OcpiWorld.Stop)).Why);

    /// <summary>Starts the node on its earlier ports, and waits until it has the ledger.</summary>
    public async Task StartAsync()
    {
        await LaunchAsync();
        await WaitForLedgerAsync();
    }

    public async Task RestartAsync()
    {
        await StopAsync();
        await StartAsync();
    }

    public async ValueTask DisposeAsync() => await StopAsync();

    public async Task StopAsync()
    {
        if (_stop is { } stop)
        {
            _stop = null;
            Control?.Dispose();
            await stop.CancelAsync();
            await _running;
            stop.Dispose();
        }
    }

    /// <summary>Starts the node, and returns the address of its peer listener.</summary>
    public async Task<IPEndPoint> LaunchAsync()
    {
        _stop = new CancellationTokenSource();
        _started = new(TaskCreationOptions.RunContinuationsAsynchronously);
        CancellationToken stop = _stop.Token;
        _running = Task.Run(
            () => NodeHost.RunAsync(dataDirectory, false, all => _started.TrySetResult(all), stop),
            CancellationToken.None);
        await OcpiWorld.UntilAsync(
            () => _running.IsCompleted || NodeEndpoints.TryLoad(dataDirectory)?.Peer is not null);
        await (_running.IsCompleted ? _running : Task.CompletedTask);
        return IPEndPoint.Parse(NodeEndpoints.TryLoad(dataDirectory)!.Peer!);
    }

    public async Task WaitForLedgerAsync()
    {
        await await Task.WhenAny(_started.Task, _running)
            .WaitAsync(OcpiWorld.Timeout, OcpiWorld.Stop);
        Services = await _started.Task;
        Endpoints = NodeEndpoints.TryLoad(dataDirectory)!;
        Control = ControlClient.Open(dataDirectory);
        Assert.True(NodeConfig.TryLoadFile(dataDirectory, out NodeConfig? config, out _));
        config.ListeningAt(Endpoints).Save(dataDirectory);
    }
}
