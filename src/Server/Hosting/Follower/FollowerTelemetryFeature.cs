using System.Diagnostics.Metrics;
using System.Net;
using Tomada.Api.Public;
using Tomada.Node.Common;
using Tomada.Node.Control;
using Tomada.Node.Following;
using Tomada.Node.Hosting.Features;
using Tomada.Node.Storage;
using Tomada.Node.Telemetry;

namespace Tomada.Node.Hosting.Follower;

/// <summary>Publishes a follower's gauges, and exports the metrics if that is configured.</summary>
internal sealed class FollowerTelemetryFeature(
    FollowerOptions options, FollowFeature follow, SourceList sources, HealthMonitor health,
    DiskWatch disk, NodePhase phase, ILoggerFactory logs) : NodeFeature
{
    public HealthProbes Probes => new(() => [Role], ListNotReady);

    /// <summary>The address of <c>/metrics</c>; null if it is not served.</summary>
    public IPEndPoint? Endpoint { get; private set; }

    private string Role => options.IsCompanyDirectory ? "standby" : "follower";

    /// <summary>Returns why the follower does not serve current data; empty if it does.</summary>
    public string[] ListNotReady() =>
        phase.HasStarted ? follow.ListOutages() : [HealthProbes.Starting];

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        Exporters exporters = Own(new Exporters());
        Publish(exporters.Meter);
        if (OtlpSignals.Read(Environment.GetEnvironmentVariable).Metrics)
        {
            exporters.Otlp = OtlpExport.StartMetrics(FollowerAnswer.Self);
        }

        if (options.Metrics is { } listen)
        {
            exporters.Server = new MetricsServer(
                listen, FollowerAnswer.Self, Probes, logs.CreateLogger(NodeLogging.Category));
            Endpoint = await exporters.Server.StartAsync(
                options.IsCompanyDirectory ? null : "--metrics", cancellationToken);
        }
    }

    private void Publish(Meter meter)
    {
        NodeGauges.PublishHealth(meter, Role, health, disk);
        meter.CreateObservableGauge(
            "tomada.ledger.height", () => follow.Client.State.Height,
            description: "The newest block that this node has applied.");
        meter.CreateObservableGauge(
            "tomada.follower.blocks_behind", () => follow.Loop.Describe().BlocksBehind,
            description: "Blocks that the source reports and this follower has not applied.");
        NodeGauges.PublishSeconds(
            meter, "tomada.follower.lag",
            () => follow.Loop.LagMs is { } lagMs ? TimeSpan.FromMilliseconds(lagMs) : null,
            "Time since this follower last had every block of a member that was ready.");
        meter.CreateObservableCounter(
            "tomada.follower.switches", () => sources.Switches, "{switch}",
            "Changes of the source that this follower reads from.");
    }

    private sealed class Exporters : IAsyncDisposable
    {
        public Meter Meter { get; } = new(NodeMetrics.MeterName);

        public IDisposable? Otlp { get; set; }

        public MetricsServer? Server { get; set; }

        public ValueTask DisposeAsync()
        {
            Otlp?.Dispose();
            Meter.Dispose();
            return Server?.DisposeAsync() ?? ValueTask.CompletedTask;
        }
    }
}
