using System.Collections.Immutable;
using Tomada.Api;
using Tomada.Ledger;
using Tomada.Node.Backup;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Chain;
using Tomada.Node.Chargers;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Configuration;
using Tomada.Node.Devices;
using Tomada.Node.Handlers;
using Tomada.Node.Hosting.Features;
using Tomada.Node.Keys;
using Tomada.Node.PublicApi;
using Tomada.Node.Sqlite;
using Tomada.Node.Standby;
using Tomada.Node.Storage;
using Tomada.Node.Storage.Outages;
using Tomada.Node.Telemetry;

namespace Tomada.Node.Hosting;

/// <summary>The entry point of a node: it composes the features and runs them.</summary>
public static class NodeHost
{
    /// <summary>The tables that the features keep in <c>node.db</c>.</summary>
    internal static ImmutableArray<StoreExtension> Extensions =>
    [
        .. new ServiceCollection().AddFeatures()
            .Select(each => each.ImplementationInstance).OfType<StoreExtension>(),
    ];

    /// <summary>Runs the node of a data directory until it is stopped.</summary>
    /// <param name="dataDirectory">A directory that <c>tomada init</c> created.</param>
    /// <param name="stop">Stops the node.</param>
    /// <param name="takesOver">Whether to replace any other copy of this node.</param>
    /// <exception cref="DataDirectoryException">The directory is invalid or in use.</exception>
    /// <exception cref="StoreFailedException">A write failed, so the node must stop.</exception>
    public static Task RunAsync(
        string dataDirectory, CancellationToken stop, bool takesOver = false) =>
        RunAsync(dataDirectory, takesOver, TimeProvider.System, null, stop);

    /// <summary>Runs a node on a clock, and passes its services to a test after each start.
    /// </summary>
    internal static async Task RunAsync(
        string dataDirectory, bool takesOver, TimeProvider clock, Action<IServiceProvider>? started,
        CancellationToken stop)
    {
        if (UnfinishedSetup.IsIn(dataDirectory))
        {
            throw new DataDirectoryException(
                $"The set-up of {dataDirectory} has not finished. Run 'tomada init' or 'tomada "
                + "start' again.");
        }

        if (!NodeConfig.TryLoad(dataDirectory, out NodeConfig? config, out string? why))
        {
            throw new DataDirectoryException(why);
        }

        OtlpSignals signals = OtlpSignals.Read(Environment.GetEnvironmentVariable);
        using ILoggerFactory logs = NodeLogging.Create(config.Log);
        using OtlpExport? otlp = signals.IsAny ? new(signals, config.Company, logs) : null;
        NodeLogging.LogEnvironment(logs);
        CopyCheck.Run(dataDirectory, takesOver, clock);
        NodeSettings settings = new(dataDirectory, config, clock, SnapshotLook.Default, takesOver);
        if (config.Standby is { } standby)
        {
            using PairServices pair = new(settings, logs, started);
            await pair.RunAsync(standby, stop);
            return;
        }

        StandbyDirectory.RequireActive(dataDirectory);
        await RunVoterAsync(settings, logs, started, stop);
    }

    /// <summary>Runs all features of an active node until it is stopped.</summary>
    internal static async Task RunVoterAsync(
        NodeSettings settings, ILoggerFactory logs, Action<IServiceProvider>? started,
        CancellationToken stop)
    {
        (string dataDirectory, NodeConfig config) = (settings.DataDirectory, settings.Config);
        using CancellationTokenSource ending =
            CancellationTokenSource.CreateLinkedTokenSource(stop);
        // The gateway outlives restarts of the features, so charging stations stay connected.
        EmbeddedGateway embedded = new(
            dataDirectory, config, settings.Clock, logs.CreateLogger("Tomada.Node.Ocpp"));
        await using PublicPort? port = config.Page is null ? null : new(
            config, embedded.ServePublicAsync, settings.Clock, logs.CreateLogger<PublicApiHost>());
        settings.Port = port;

        // It listens only once cards can be checked. Until then, stations use their offline rules.
        Task? gateway = null;
        started += _ => gateway ??= embedded.RunAsync(ending.Token);
        try
        {
            // The features restart after a change of the identity or TLS key, at edition 4, and
            // when the node is far behind. Startup loads a snapshot, so no feature has to handle
            // skipped blocks. They keep their ports, because devices know those addresses.
            while (await RunFeaturesAsync(settings, embedded, logs, started, stop) is { } bound)
            {
                settings = new(
                    dataDirectory, config.ListeningAt(bound), settings.Clock,
                    SnapshotLook.After(settings.Clock))
                {
                    Port = port,
                    HasReplayFailed = settings.HasReplayFailed,
                    IsCopyOld = settings.IsCopyOld,
                };
            }
        }
        finally
        {
            await ending.CancelAsync();
            await (gateway ?? Task.CompletedTask)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    internal static bool IsMachineClock(TimeProvider clock) => clock == TimeProvider.System;

    /// <summary>Opens the node's database with the tables of all features.</summary>
    public static NodeStore OpenStore(string dataDirectory) =>
        NodeStore.Open(dataDirectory, Extensions);

    /// <summary>Creates the container of one start of the features, without starting them.
    /// </summary>
    internal static ServiceProvider Compose(
        NodeSettings settings, EmbeddedGateway gateway, Supervisor tasks, ILoggerFactory logs) =>
        FeatureList.Create(tasks, logs)
            .AddSingleton(gateway)
            .AddSharedServices(settings)
            .AddFeatures()
            .BuildServiceProvider();

    /// <summary>Adds the services that are created when something first asks for them.</summary>
    private static IServiceCollection AddSharedServices(
        this IServiceCollection services, NodeSettings settings) => services
        .AddSingleton(settings)
        .AddSingleton(settings.Config)
        .AddSingleton(_ => NodeKeys.Load(settings.DataDirectory))
        .AddSingleton(all => NodeStore.OpenWithLog(
            settings.DataDirectory, [.. all.GetServices<StoreExtension>()],
            all.GetRequiredService<ILogger<NodeStore>>()))
        .AddSingleton(_ => new OutageLog(settings.DataDirectory))
        .AddSingleton(_ => new ChainWatch(settings.Config.Company))
        .AddSingleton<CounterTotals>()
        .AddSingleton<NodeMetrics>()
        .AddSingleton<NodeGauges>()
        .AddSingleton(all => new DiskWatch(
            settings.DataDirectory, all.GetRequiredService<NodeStore>().Syncs, settings.Clock))
        .AddSingleton(all => new PostgresSource(
            settings.Config.Postgres, all.GetRequiredService<LedgerClient>));

    /// <summary>Features start in this order, and are disposed in the reverse order.</summary>
    private static IServiceCollection AddFeatures(this IServiceCollection services) => services
        .AddFeature<DataDirectoryFeature>()
        .AddFeature<PostgresCheckFeature>()
        .AddFeature<DiskWatchFeature>()
        .Add(HealthFeature.Register)
        .AddFeature<DataCheckFeature>()
        .Add(RestoreFeature.Register)
        .Add(PeerFeature.Register)
        .Add(ControlApiFeature.Register)
        .AddFeature<TelemetryFeature>()
        .AddFeature<BootstrapFeature, Genesis>() // waits until the network exists
        .Add(LedgerFeature.Register)
        .AddFeature<ConsensusFeature>()
        .AddFeature<EditionFeature, DailyWork>()
        .AddFeature<CopyAgeFeature>()
        .AddFeature<LedgerHealthFeature>()
        .Add(PublishingFeature.Register)
        .Add(PartnerFeature.Register)
        .Add(BusinessFeature.Register)
        .Add(FinanceFeature.Register)
        .Add(BusinessFeature.RegisterSessions)
        .Add(MapFeature.Register)
        .Add(DeviceFeature.Register)
        .Add(OcpiFeature.Register)
        .Add(DriverAppFeature.Register)
        .Add(FinanceFeature.RegisterOutside)
        .Add(EvseMonitorFeature.Register)
        .AddFeature<ShippingFeature, EventShipper?>()
        .AddFeature<UptimeFeature, UptimeReport>()
        .Add(MembershipFeature.Register)
        .Add(PublicApiFeature.Register)
        .AddStarted(all => DevicesOf(all.GetRequiredService<DeviceHandlers>()))
        .AddFeature<EvidenceFeature>()
        .AddFeature<JudgeFeature>()
        .AddFeature<BackupFeature, LastBackup>()
        .Add(NotificationFeature.Register)
        .AddFeature<PostgresFeature>()
        .AddFeature<PruningFeature>()
        .AddFeature<ReadyFeature>();

    private static CompanyDevices DevicesOf(DeviceHandlers handlers) => new(
        handlers.Registry, handlers.StationsAsync, handlers.Timeline.TripsOf,
        handlers.Timeline.Find);

    /// <returns>The bound addresses if the features must restart; otherwise null.</returns>
    private static async Task<NodeEndpoints?> RunFeaturesAsync(
        NodeSettings settings, EmbeddedGateway gateway, ILoggerFactory logs,
        Action<IServiceProvider>? started, CancellationToken stop)
    {
        using Supervisor tasks = new(settings.Clock, logs.CreateLogger<Supervisor>(), stop);
        await using ServiceProvider services = Compose(settings, gateway, tasks, logs);
        // This takes the directory's lock. Without it, endpoints.json is another process's file.
        DataDirectoryFeature directory = services.GetRequiredService<DataDirectoryFeature>();
        try
        {
            // It counts only what happens after it is created.
            services.GetRequiredService<CounterTotals>();
            await services.StartFeaturesAsync(stop);
            started?.Invoke(services);
            bool restarts = await RunWorkersAsync(tasks, services.GetRequiredService<NodeStore>());
            if (restarts)
            {
                settings.HasReplayFailed =
                    services.GetRequiredService<ReplicationLoop>().LacksFirstBlock;
                return directory.Endpoints;
            }

            // A handover must not wait for a snapshot.
            directory.WritesSnapshotAtStop = settings.Config.Standby is null;
            return null;
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return null;
        }
        finally
        {
            directory.Unpublish();
        }
    }

    /// <returns>Whether the features must restart.</returns>
    private static async Task<bool> RunWorkersAsync(Supervisor tasks, NodeStore store)
    {
        try
        {
            return await tasks.RunAsync(CancellationToken.None);
        }
        catch (Exception) when (store.Failed.IsFaulted)
        {
            // A failed write makes many workers fail, and any of them may be the first.
            await store.Failed;
            throw;
        }
    }
}
