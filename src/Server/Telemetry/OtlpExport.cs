using System.Diagnostics.Tracing;
using Microsoft.Extensions.DependencyInjection.Extensions;
using OpenTelemetry;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Telemetry;

/// <summary>
/// Sends traces, metrics and logs to an OTLP receiver. The SDK exports on its own threads from
/// bounded queues, so a slow or missing receiver never delays the node.
/// </summary>
internal sealed partial class OtlpExport : IDisposable
{
    // A receiver would merge the series of a node and its standby, or of all followers.
    private static readonly Guid s_instance = Guid.NewGuid();

    private readonly OpenTelemetrySdk _sdk;
    private readonly FailureListener _failures;

    /// <summary>Starts to export traces and logs, for the life of the process.</summary>
    /// <exception cref="DataDirectoryException">The SDK rejected a variable.</exception>
    public OtlpExport(OtlpSignals signals, CompanyId company, ILoggerFactory logs)
    {
        _sdk = Create(signals with { Metrics = false }, company);
        ILogger logger = logs.CreateLogger(NodeLogging.Category);
        _failures = new FailureListener(logger);
        if (signals.Logs)
        {
            logs.AddProvider(new Forwarder(_sdk.GetLoggerFactory()));
        }

        LogStarted(logger, signals.Traces, signals.Metrics, signals.Logs);
    }

    /// <summary>The meters that are exported: the node's, and those of .NET itself.</summary>
    public static string[] Meters => [NodeMetrics.MeterName, "System.Runtime"];

    /// <summary>
    /// Starts to export the metrics. They restart with the node's features, which count stored
    /// sessions again at each start.
    /// </summary>
    public static IDisposable StartMetrics(CompanyId company) =>
        Create(new OtlpSignals(Traces: false, Metrics: true, Logs: false), company);

    /// <summary>Names the node. OTEL_SERVICE_NAME and OTEL_RESOURCE_ATTRIBUTES win.</summary>
    public static void Describe(ResourceBuilder resource, CompanyId company) => resource
        .AddService("tomada", null, NodeGauges.Version, false, $"{company}/{s_instance}")
        .AddAttributes([new("tomada.company", company.Value)])
        .AddEnvironmentVariableDetector();

    /// <summary>Sends what is still queued, for a few seconds at most.</summary>
    public void Dispose()
    {
        _sdk.Dispose();
        _failures.Dispose();
    }

    private static OpenTelemetrySdk Create(OtlpSignals signals, CompanyId company)
    {
        try
        {
            return OpenTelemetrySdk.Create(builder => Configure(builder, signals, company));
        }
        catch (Exception invalid) when (invalid
            is ArgumentException or FormatException or NotSupportedException or IOException
            or InvalidOperationException or System.Security.Cryptography.CryptographicException)
        {
            // The exception's text can quote a header, which is usually a secret.
            throw new DataDirectoryException(
                $"The OTLP exporter rejected its settings ({invalid.GetType().Name}). Check the "
                + "OTEL_* variables: headers have the form name=value, and certificate files must "
                + "be readable.");
        }
    }

    private static void Configure(
        IOpenTelemetryBuilder builder, OtlpSignals signals, CompanyId company)
    {
        builder
            .ConfigureResource(resource => Describe(resource, company))
            .WithTracing(traces => traces.AddSource(signals.Traces ? [NodeMetrics.MeterName] : []))
            .WithMetrics(metrics => metrics.AddMeter(Meters))
            .WithLogging(null, options => options.IncludeFormattedMessage = true)
            .UseOtlpExporter();

        // The node's own filters have already applied.
        builder.Services.Configure<LoggerFilterOptions>(all => all.MinLevel = LogLevel.Trace);

        // Only UseOtlpExporter reads the variables of each signal, and it always adds all three.
        // Unused traces and logs send nothing, but unused metrics would send empty requests.
        if (!signals.Metrics)
        {
            builder.Services.RemoveAll<MeterProvider>();
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Exporting by OTLP: traces {Traces}, metrics {Metrics}, logs {Logs}")]
    private static partial void LogStarted(ILogger logger, bool traces, bool metrics, bool logs);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "An OTLP export failed ({Reason}), and its data is lost. Check the receiver, "
            + "OTEL_EXPORTER_OTLP_ENDPOINT and OTEL_EXPORTER_OTLP_PROTOCOL")]
    private static partial void LogFailed(ILogger logger, string? reason);

    /// <summary>Passes the node's log to the SDK, after the node's own level filters.</summary>
    private sealed class Forwarder(ILoggerFactory target) : ILoggerProvider
    {
        public ILogger CreateLogger(string categoryName) => target.CreateLogger(categoryName);

        public void Dispose()
        {
            // The SDK owns the factory.
        }
    }

    /// <summary>Logs failed exports, which the SDK reports only as events.</summary>
    private sealed class FailureListener(ILogger logger) : EventListener
    {
        private long _quietUntilMs;

        protected override void OnEventSourceCreated(EventSource eventSource)
        {
            if (eventSource.Name == "OpenTelemetry-Exporter-OpenTelemetryProtocol")
            {
                EnableEvents(eventSource, EventLevel.Warning);
            }
        }

        protected override void OnEventWritten(EventWrittenEventArgs eventData)
        {
            long nowMs = Environment.TickCount64;
            long quietMs = Volatile.Read(ref _quietUntilMs);
            long nextMs = nowMs + (long)TelemetryLimits.ExportWarningInterval.TotalMilliseconds;
            // Each signal fails on a thread of its own, and only one of them may log.
            if (nowMs < quietMs
                || Interlocked.CompareExchange(ref _quietUntilMs, nextMs, quietMs) != quietMs)
            {
                return;
            }

            // Only the name: the payload has the receiver's URL and response.
            LogFailed(logger, eventData.EventName);
        }
    }
}
