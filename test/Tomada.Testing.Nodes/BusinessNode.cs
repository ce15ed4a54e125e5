using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Handlers;
using Tomada.Node.Hosting;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Testing.Nodes;

/// <summary>Runs a company's business services as a node does, but without consensus.</summary>
internal sealed class BusinessNode(
    NodeStore store, HandlerLedger ledger, SignMessage sign, TimeProvider clock) : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private Func<Body, string?> _findConflict = null!;
    private Task _running = Task.CompletedTask;

    /// <summary>Default: calls that reach only the company itself.</summary>
    public IPeerCalls? Calls { get; init; }

    public ILogger Log { get; init; } = NullLogger.Instance;

    public Func<BusinessOptions, BusinessOptions> Adjust { get; init; } = wired => wired;

    /// <summary>Configures the device handlers. Without it, the company serves no devices.
    /// </summary>
    public Func<DeviceHandlersOptions, DeviceHandlersOptions>? Devices { get; init; }

    /// <summary>Whether only the eMSP's own work runs, because the test does the rest itself.
    /// </summary>
    public bool RunsOnlyEmsp { get; init; }

    /// <summary>The ledger as the services see it.</summary>
    public HandlerLedger Ledger => field ??= ledger with { Submit = SubmitAsync };

    public HealthSources Health { get; } = new();

    public Supervisor Tasks { get; private set; } = null!;

    public BusinessServices Services { get; private set; } = null!;

    public DeviceHandlers Handlers => Services.Devices!;

    public bool IsStopped => _stop.IsCancellationRequested;

    public static NodeStore OpenStore(string folder) =>
        NodeStore.Open(folder, BusinessServices.Tables);

    /// <summary>Starts a company that has no restored data and opens no socket.</summary>
    public BusinessNode Start()
    {
        Task start = StartAsync();
        Assert.True(start.IsCompletedSuccessfully, $"The start is not complete. {start.Exception}");
        return this;
    }

    public async Task StartAsync()
    {
        Tasks = new Supervisor(clock, Log, _stop.Token);
        Services = await BusinessServices.StartAsync(Adjust(new BusinessOptions
        {
            Ledger = Ledger,
            GuardSubmissions = check => _findConflict = check,
            Sign = sign,
            Calls = Calls ?? new LocalCalls(ledger.Self, clock, Log, _stop.Token),
            Tasks = Tasks,
            Store = store,
            Sessions = new(),
            AcceptsCdrs = Devices is not null,
            Health = Health,
            Logs = new OneLogger(Log),
        }));
        if (Devices is not null)
        {
            await Services.ServeDevicesAsync(Devices);
        }

        _running = RunsOnlyEmsp
            ? Services.Emsp.RunAsync(_stop.Token)
            : Tasks.RunAsync(CancellationToken.None);
    }

    /// <summary>Stops the workers, and throws what has made one fail.</summary>
    public async Task StopAsync()
    {
        await (IsStopped ? Task.CompletedTask : _stop.CancelAsync());
        await _running;
    }

    /// <summary>Stops and closes the services. The store stays open.</summary>
    public async ValueTask DisposeAsync()
    {
        try
        {
            await StopAsync();
        }
        finally
        {
            await (Services?.Devices?.DisposeAsync() ?? ValueTask.CompletedTask);
            await (Services?.DisposeAsync() ?? ValueTask.CompletedTask);
            Tasks.Dispose();
            _stop.Dispose();
        }
    }

    private Task<Submission> SubmitAsync(Body body, CancellationToken ct) =>
        _findConflict(body) is { } conflict
            ? Task.FromResult(new Submission(default, null, conflict) { HasFailed = true })
            : ledger.Submit(body, ct);

    private sealed class OneLogger(ILogger logger) : ILoggerFactory
    {
        public ILogger CreateLogger(string categoryName) => logger;

        public void AddProvider(ILoggerProvider provider) => throw new NotSupportedException();

        public void Dispose()
        {
        }
    }
}
