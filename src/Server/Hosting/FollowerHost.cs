using Tomada.Api;
using Tomada.Api.Public;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Configuration;
using Tomada.Node.Control;
using Tomada.Node.Following;
using Tomada.Node.Hosting.Features;
using Tomada.Node.Hosting.Follower;
using Tomada.Node.Postgres;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Telemetry;
using Tomada.Replication;

namespace Tomada.Node.Hosting;

/// <summary>The entry point of a follower, which verifies and serves the chain without voting.
/// </summary>
public static class FollowerHost
{
    /// <summary>Runs a follower until it is stopped.</summary>
    /// <exception cref="DataDirectoryException">The directory is in use or a company's, or a source
    /// belongs to another network.</exception>
    /// <exception cref="UserException">It is the first start, and no source works.</exception>
    /// <exception cref="StoreFailedException">A write failed, so the follower must stop.
    /// </exception>
    public static async Task RunAsync(FollowerOptions options, CancellationToken stop)
    {
        OtlpSignals signals = OtlpSignals.Read(Environment.GetEnvironmentVariable);
        using ILoggerFactory logs = NodeLogging.Create(options.Log);
        using OtlpExport? otlp = signals.IsAny ? new(signals, FollowerAnswer.Self, logs) : null;
        await RunAsync(options, TimeProvider.System, logs, null, stop);
    }

    /// <summary>Runs a follower until it is stopped or one of its tasks ends.</summary>
    /// <param name="options">The settings.</param>
    /// <param name="clock">The clock of all timers.</param>
    /// <param name="logs">Creates its loggers.</param>
    /// <param name="started">Receives the services after the start.</param>
    /// <param name="stop">Stops it.</param>
    /// <returns>The newest state, for <see cref="NodeSettings.Warm"/>; null if there is none. The
    /// databases are closed by then.</returns>
    internal static async Task<StartPoint?> RunAsync(
        FollowerOptions options, TimeProvider clock, ILoggerFactory logs,
        Action<IServiceProvider>? started, CancellationToken stop)
    {
        try
        {
            using SourceList sources = new(options, clock, logs.CreateLogger<FollowLoop>());
            Genesis? fetched = await FollowerStart.CheckAsync(options, sources, stop);
            bool isNew =
                !options.IsCompanyDirectory && FollowerMark.Read(options.DataDirectory) is null;
            if (isNew)
            {
                await CheckPostgresAsync(options, fetched!, stop);
                // The mark comes first, because a database without it counts as a company's.
                using DataLock held = DataLock.Take(options.DataDirectory);
                FollowerMark.Write(options.DataDirectory, fetched!.NetworkId);
            }

            using NodeStore store = NodeHost.OpenStore(options.DataDirectory);
            Genesis genesis = FollowerStart.Keep(store, fetched);
            // A standby must be able to take over while the database is down.
            if (!isNew && !options.IsCompanyDirectory)
            {
                await CheckPostgresAsync(options, genesis, stop);
            }

            using Supervisor tasks = new(clock, logs.CreateLogger<Supervisor>(), stop);
            IServiceCollection services = FeatureList.Create(tasks, logs)
                .AddSingleton(options).AddSingleton(sources).AddSingleton(store)
                .AddSingleton(genesis);
            AddFeatures(services, store, clock);
            await using ServiceProvider features = services.BuildServiceProvider();
            return await RunFeaturesAsync(features, options, started, stop);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return null;
        }
    }

    private static async Task CheckPostgresAsync(
        FollowerOptions options, Genesis genesis, CancellationToken stop)
    {
        if (options.Postgres is { } config)
        {
            await using PostgresTarget target = new(config, options.DataDirectory);
            await PostgresSchema.CheckAsync(target, genesis, stop);
        }
    }

    /// <summary>Features start in this order, and are disposed in the reverse order.</summary>
    private static void AddFeatures(
        IServiceCollection services, NodeStore store, TimeProvider clock) => services
        .AddSingleton<NodeMetrics>()
        .AddSingleton<HealthSources>()
        .AddSingleton<HealthMonitor>()
        .AddSingleton<NodePhase>()
        .AddSingleton(_ => new DiskWatch(store.DataDirectory, store.Syncs, clock))
        .AddSingleton(all => new PostgresSource(
            all.GetRequiredService<FollowerOptions>().Postgres,
            () => all.GetRequiredService<FollowFeature>().Client)
        {
            IsCurrent = () => all.GetRequiredService<FollowFeature>().Loop.IsCurrent,
        })
        .AddFeature<DiskWatchFeature>()
        .AddFeature<FollowFeature>()
        .AddFeature<PostgresFeature>()
        .AddFeature<FollowerTelemetryFeature>()
        .AddFeature<FollowerApiFeature>();

    private static async Task<StartPoint?> RunFeaturesAsync(
        IServiceProvider services, FollowerOptions options, Action<IServiceProvider>? started,
        CancellationToken stop)
    {
        NodeEndpoints.Remove(options.DataDirectory);
        bool isStarted = false;
        try
        {
            await services.StartFeaturesAsync(stop);
            isStarted = services.GetRequiredService<NodePhase>().HasStarted = true;
            started?.Invoke(services);
            await services.GetRequiredService<Supervisor>().RunAsync(CancellationToken.None);
        }
        catch (OperationCanceledException) when (isStarted && stop.IsCancellationRequested)
        {
            // The state is still returned.
        }
        finally
        {
            NodeEndpoints.Remove(options.DataDirectory);
        }

        // After a failed write the executed state is ahead of the stored one.
        FollowedChain chain = services.GetRequiredService<FollowFeature>().Chain;
        return chain.StartPoint is { } newest && newest.State.Height == chain.Client.State.Height
            ? newest
            : null;
    }
}
