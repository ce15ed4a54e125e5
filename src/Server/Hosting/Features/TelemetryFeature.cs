using System.Net;
using Tomada.Node.Configuration;
using Tomada.Node.Control;
using Tomada.Node.Telemetry;

namespace Tomada.Node.Hosting.Features;

/// <summary>Exports the metrics if that is configured, also before the network exists.</summary>
internal sealed partial class TelemetryFeature(
    NodeConfig config,
    NodeGauges gauges,
    HealthReport health,
    DataDirectoryFeature directory,
    ILoggerFactory logs) : NodeFeature
{
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        gauges.Publish();
        Exporters exporters = Own(new Exporters());
        if (OtlpSignals.Read(Environment.GetEnvironmentVariable).Metrics)
        {
            exporters.Otlp = OtlpExport.StartMetrics(config.Company);
        }

        if (config.Metrics is not { Listen: var listen })
        {
            return;
        }

        ILogger logger = logs.CreateLogger(NodeLogging.Category);
        if (OtlpSignals.IsSdkDisabled(Environment.GetEnvironmentVariable))
        {
            LogDisabled(logger);
            return;
        }

        exporters.Server = new MetricsServer(listen, config.Company, health.Probes, logger);
        IPEndPoint bound = await exporters.Server.StartAsync(null, cancellationToken);
        directory.Publish(directory.Endpoints with { Metrics = bound.ToString() });
        LogServing(logger, bound);
    }

    [LoggerMessage(LogLevel.Information, "Serving metrics at http://{Address}/metrics")]
    private static partial void LogServing(ILogger logger, IPEndPoint address);

    [LoggerMessage(
        LogLevel.Warning,
        "Not serving /metrics, because OTEL_SDK_DISABLED is true. Unset it and restart the node")]
    private static partial void LogDisabled(ILogger logger);

    private sealed class Exporters : IAsyncDisposable
    {
        public IDisposable? Otlp { get; set; }

        public MetricsServer? Server { get; set; }

        public ValueTask DisposeAsync()
        {
            Otlp?.Dispose();
            return Server?.DisposeAsync() ?? ValueTask.CompletedTask;
        }
    }
}
