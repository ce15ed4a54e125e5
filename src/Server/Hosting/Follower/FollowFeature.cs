using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Chain.Recovery;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Following;
using Tomada.Node.Hosting.Features;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Follower;

/// <summary>Loads a follower's ledger and keeps it current.</summary>
internal sealed class FollowFeature(
    FollowerOptions options,
    Genesis genesis,
    SourceList sources,
    NodeStore store,
    NodeMetrics metrics,
    HealthSources health,
    HealthMonitor monitor,
    PostgresFeature postgres,
    Supervisor tasks,
    TimeProvider clock,
    ILogger<FollowLoop> logger) : NodeFeature
{
    public FollowedChain Chain { get; private set; } = null!;

    public FollowLoop Loop { get; private set; } = null!;

    public LedgerClient Client => Chain.Client;

    /// <summary>Returns the codes of the failed health checks that make the data old.</summary>
    public string[] ListOutages() =>
        Loop.IsCurrent ? monitor.ListOutages() : [HealthCodes.FollowerBehind];

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        RecoveryStore.Accept(store, options.AcceptedBreaks);
        Chain = new FollowedChain(
            genesis, store, metrics, clock, logger, options.SnapshotEntriesMin);
        FollowerDownloads downloads = new(Chain, sources, store, clock, logger);
        await downloads.LoadSnapshotAsync(options.SnapshotGapMin, cancellationToken);
        Lockout lockout = new(Client, store, clock, logger);
        if (sources.IsAnyDenied)
        {
            lockout.Close();
        }

        Loop = new FollowLoop(Chain, sources, lockout, metrics, clock, logger);
        // Only the public log reads every block from memory.
        Client.ExpectFollowers(1);
        health.Add(Loop.CheckHealth);
        health.Add(tasks.Check);
        tasks.Add(Worker.Loop("following", FollowAsync, () => Loop.IsIdle));
        tasks.Add(Worker.Loop("public log", Chain.Log.RunAsync, () => Chain.Log.IsIdle));
        tasks.Add(downloads.CreateRepairWorker());
        tasks.Add(downloads.CreateArchiveWorker());
        tasks.Add(downloads.CreateForecastWorker(() => Loop.IsCurrent));
        tasks.Add(new HistoryFill(Client, store, clock, logger).CreateWorker());
        tasks.Add(store.CreateCheck());
        tasks.Watch(store.Failed);
        if (options.KeepBlocksFor is { } retention)
        {
            OldBlocks old = new(Client, store, Chain.Log, retention, clock, logger)
            {
                FirstNeeded = () => postgres.FirstNeeded,
            };
            tasks.Add(old.CreateWorker());
        }

        Own(new PeriodicThread(HealthLimits.Period, monitor.Evaluate));
    }

    private async Task FollowAsync(CancellationToken stop)
    {
        try
        {
            await Loop.RunAsync(stop);
        }
        finally
        {
            // The database is closed next, so nothing may write to it any more.
            await Chain.SnapshotWriting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

            // A standby must be able to take over at once.
            if (stop.IsCancellationRequested && !options.IsCompanyDirectory)
            {
                Chain.WriteSnapshotAtStop(clock);
            }
        }
    }
}
