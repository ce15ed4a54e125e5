using System.Diagnostics.Metrics;

namespace Tomada.Node.Common;

/// <summary>The node's latency histograms. They cost nothing while no exporter is on.</summary>
internal static class DurationMetrics
{
    private static readonly Meter s_meter = new(NodeMetrics.MeterName);

    private static readonly InstrumentAdvice<double> s_seconds = new()
    {
        HistogramBucketBoundaries =
            [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2, 3, 5, 10, 30, 60],
    };

    private static readonly Histogram<double> s_decisions = s_meter.CreateHistogram(
        "tomada.decision.duration", "s",
        "Time from submitting a transaction until its result.", null, s_seconds);

    private static readonly Histogram<double> s_reservations = s_meter.CreateHistogram(
        "tomada.reservation.duration", "s",
        "Time from a driver's reservation request until the final reply, by reply code.", null,
        s_seconds);

    public static void RecordDecision(TimeSpan took) => s_decisions.Record(took.TotalSeconds);

    public static void RecordReservation(TimeSpan took, string code) =>
        s_reservations.Record(took.TotalSeconds, new KeyValuePair<string, object?>("code", code));
}
