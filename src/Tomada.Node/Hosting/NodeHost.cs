using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using Tomada.Api;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Control;
using Tomada.Node.Control.Chargers;
using Tomada.Node.Devices;
using Tomada.Node.Hosting.Features;
using Tomada.Node.Keys;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Roaming.Disputes;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Node.Sqlite;
using Tomada.Node.Standby;
using Tomada.Node.Storage;
using Tomada.Node.Telemetry;

namespace Tomada.Node.Hosting;

/// <summary>The entry point of a node: it composes the features and runs them.</summary>
public static class NodeHost
{
    /// <summary>The tables that the features keep in <c>node.db</c>.</summary>
    internal static ImmutableArray<StoreExtension> Extensions =>
    [
        DeviceStore.Extension, CpoStore.Extension, SignedValueStore.Extension,
        DriverApp.AppSettings.Extension,
        DisputeStatements.Extension,
    ];

    /// <summary>Runs the node of a data directory until it is stopped.</summary>
    /// <param name="dataDirectory">A directory that <c>tomada init</c> created.</param>
    /// <param name="stop">Stops the node.</param>
    /// <param name="takesOver">Whether to replace any other copy of this node.</param>
    /// <exception cref="DataDirectoryException">The directory is invalid or in use.</exception>
    /// <exception cref="StoreFailedException">A write failed, so the node must stop.</exception>
    public static Task RunAsync(
        string dataDirectory, CancellationToken stop, bool takesOver = false) =>
        RunAsync(dataDirectory, takesOver, null, stop);

    /// <summary>Runs a node, and passes its services to a test after each start.</summary>
    internal static async Task RunAsync(
        string dataDirectory, bool takesOver, Action<IServiceProvider>? started,
        CancellationToken stop)
    {
        if (!NodeConfig.TryLoad(dataDirectory, out NodeConfig? config, out string? why))
        {
            throw new DataDirectoryException(why);
        }

        OtlpSignals signals = OtlpSignals.Read(Environment.GetEnvironmentVariable);
        using ILoggerFactory logs = NodeLogging.Create(config.Log);
        using OtlpExport? otlp = signals.IsAny ? new(signals, config.Company, logs) : null;
        NodeLogging.LogEnvironment(logs);
        NodeSettings settings = new(dataDirectory, config, SnapshotLook.Default, takesOver);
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
        Task gateway = new EmbeddedGateway(
            dataDirectory, config.Ocpp?.Listen, config.Mqtt, logs.CreateLogger("Tomada.Node.Ocpp"))
            .RunAsync(ending.Token);
        try
        {
            // The features restart after a change of the identity or TLS key, and when the node is
            // far behind. Startup loads a snapshot, so no feature has to handle skipped blocks.
            // They keep their ports, because devices know those addresses.
            while (await RunFeaturesAsync(settings, logs, started, stop) is { } bound)
            {
                settings = new(
                    dataDirectory,
                    config.ListeningAt(bound),
                    SnapshotLook.After(TimeProvider.System));
            }
        }
        finally
        {
            await ending.CancelAsync();
            await gateway.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Opens the node's database with the tables of all features.</summary>
    internal static NodeStore OpenStore(string dataDirectory) =>
        NodeStore.Open(dataDirectory, Extensions);

    /// <summary>Features start in this order, and are disposed in the reverse order.</summary>
    private static void AddFeatures(IServiceCollection services, NodeSettings settings) => services
        .AddSingleton(settings)
        .AddSingleton(settings.Config)
        .AddSingleton(TimeProvider.System)
        .AddSingleton(_ => NodeKeys.Load(settings.DataDirectory))
        .AddSingleton(_ => OpenStore(settings.DataDirectory))
        .AddSingleton(_ => new Storage.Outages.OutageLog(settings.DataDirectory))
        .AddSingleton<CounterTotals>()
        .AddSingleton<NodeMetrics>()
        .AddSingleton<NodeGauges>()
        .AddSingleton<HealthSources>()
        .AddSingleton<HealthMonitor>()
        .AddSingleton(all => new DiskWatch(
            settings.DataDirectory, all.GetRequiredService<NodeStore>().Syncs,
            TimeProvider.System))
        .AddSingleton(all => ActivatorUtilities.CreateInstance<NodeStatus>(
            all, settings.Config.Company))
        .AddSingleton(all => new PostgresSource(
            settings.Config.Postgres, () => all.GetRequiredService<LedgerFeature>().Client))
        .AddFeature<DataDirectoryFeature>()
        .AddFeature<PostgresCheckFeature>()
        .AddFeature<DiskWatchFeature>()
        .AddFeature<HealthFeature>()
        .AddFeature<RestoreFeature>()
        .AddFeature<PeerFeature>()
        .AddFeature<ControlApiFeature>()
        .AddFeature<TelemetryFeature>()
        .AddFeature<BootstrapFeature>() // waits until the network exists
        .AddFeature<LedgerFeature>()
        .AddFeature<LedgerHealthFeature>()
        .AddFeature<CardFeature>()
        .AddFeature<SignedValueFeature>()
        .AddFeature<DisputeFeature>()
        .AddFeature<EmspFeature>()
        .AddFeature<DeviceFeature>()
        .AddFeature<OcpiFeature>()
        .AddFeature<DriverAppFeature>()
        .AddFeature<EvseMonitorFeature>()
        .AddFeature<ShippingFeature>()
        .AddFeature<UptimeFeature>()
        .AddFeature<MembershipFeature>()
        .AddFeature<PublicApiFeature>() // reports that the node is ready
        .AddFeature<EvidenceFeature>()
        .AddFeature<BackupAgeFeature>()
        .AddFeature<PostgresFeature>()
        .AddFeature<PruningFeature>();

    internal static IServiceCollection AddFeature<
        [DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicConstructors)] T>(
        this IServiceCollection services)
        where T : NodeFeature =>
        services.AddSingleton<T>().AddHostedService(all => all.GetRequiredService<T>());

    /// <returns>The bound addresses if the features must restart; otherwise null.</returns>
    private static async Task<NodeEndpoints?> RunFeaturesAsync(
        NodeSettings settings, ILoggerFactory logs, Action<IServiceProvider>? started,
        CancellationToken stop)
    {
        using NodeTasks tasks = new(stop);
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddSingleton(logs).AddSingleton(tasks).AddSingleton<IHostLifetime>(tasks);
        AddFeatures(builder.Services, settings);
        IHost host = builder.Build();
        await using IAsyncDisposable features = (IAsyncDisposable)host;
        // This takes the directory's lock. Without it, endpoints.json is another process's file.
        DataDirectoryFeature directory = host.Services.GetRequiredService<DataDirectoryFeature>();
        bool isStarted = false;
        try
        {
            await host.StartAsync(stop);
            isStarted = true;
            started?.Invoke(host.Services);
            return await tasks.RunAsync() ? directory.Endpoints : null;
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return null;
        }
        finally
        {
            directory.Unpublish();
            // The host throws if it is stopped after an early failure, which would hide the cause.
            await (isStarted ? host.StopAsync(CancellationToken.None) : Task.CompletedTask);
        }
    }
}
