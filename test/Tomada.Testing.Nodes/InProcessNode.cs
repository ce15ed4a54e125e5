using Microsoft.Extensions.DependencyInjection;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Hosting;

namespace Tomada.Testing.Nodes;

/// <summary>A node in the test process. It logs to the standard output of the tests.</summary>
internal class InProcessNode(string data, TimeProvider? clock = null) : TestNode(data)
{
    private CancellationTokenSource? _stop;
    private Task _running = Task.CompletedTask;
    private volatile IServiceProvider? _services;

    /// <summary>The services of the latest start, such as <c>DeviceHandlers</c>.</summary>
    public IServiceProvider Services =>
        _services ?? throw new InvalidOperationException($"The node in {Data} has not started.");

    /// <summary>The ledger of the latest start. Its state stays readable after a stop.</summary>
    public LedgerClient Ledger { get; private set; } = null!;

    /// <summary>The background work of the latest start.</summary>
    public Supervisor Tasks { get; private set; } = null!;

    /// <summary>Whether its features have started, and the test has not stopped it.</summary>
    public bool IsStarted => _services is not null && _stop is not null;

    public Exception? Failure => _running.Exception?.InnerException;

    public override bool HasExited => _running.IsCompleted;

    protected override bool IsRunning => _services is not null && base.IsRunning;

    public override void Launch()
    {
        Assert.True(HasExited, $"The node in {Data} is already running.");
        _services = null;
        _stop = new CancellationTokenSource();
        CancellationToken stop = _stop.Token;
        TimeProvider wall = clock ?? new StallProofClock();
        _running = Task.Run(
            () => NodeHost.RunAsync(Data, false, wall, OnStarted, stop), CancellationToken.None);
    }

    /// <summary>Stops the node. If it has failed, this throws its exception once.</summary>
    public override async Task StopAsync()
    {
        using CancellationTokenSource? stop = Interlocked.Exchange(ref _stop, null);
        if (stop is not null)
        {
            await stop.CancelAsync();
            await _running.WaitAsync(Eventually.Timeout, CancellationToken.None);
        }
    }

    public override async ValueTask DisposeAsync() => await StopAsync();

    protected override Task<string> DescribeExitAsync() => Task.FromResult($"{Failure}");

    private void OnStarted(IServiceProvider services)
    {
        Ledger = services.GetRequiredService<LedgerClient>();
        Tasks = services.GetRequiredService<Supervisor>();

        // The node turns this on only for the machine's clock, because others may stand still.
        Ledger.SharesBlocks |= clock is null;
        _services = services;
    }
}
