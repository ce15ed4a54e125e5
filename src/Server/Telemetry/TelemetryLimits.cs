namespace Tomada.Node.Telemetry;

/// <summary>Limits of the log and of the metrics listener.</summary>
internal static class TelemetryLimits
{
    /// <summary>
    /// Log lines that wait for standard output. Further lines are dropped and counted, so that a
    /// stuck log reader cannot stop the node.
    /// </summary>
    public const int LogLinesWaitingMax = 20_000;

    /// <summary>Connections to the metrics listener. A further one is closed.</summary>
    public const int MetricsConnectionsMax = 64;

    /// <summary>Minimum time between two warnings about failed OTLP exports.</summary>
    public static readonly TimeSpan ExportWarningInterval = TimeSpan.FromMinutes(1);
}
