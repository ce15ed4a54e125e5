using System.Collections.Immutable;

namespace Tomada.Ocpp;

/// <summary>The newest reading of one connector.</summary>
/// <param name="At">When it arrived.</param>
/// <param name="PowerW">Its power.</param>
/// <param name="CurrentW">The share that its highest phase current needs, or 0.</param>
internal readonly record struct ConnectorDraw(TimeSpan At, long PowerW, long CurrentW = 0);

/// <summary>
/// Decides from a station's readings whether it ignores its limit. It is immutable and does no IO.
/// </summary>
/// <param name="PeakW">The most that it has drawn while it ignores its limit. Otherwise null.
/// </param>
internal sealed record MeasuredDraw(long? PeakW = null)
{
    /// <summary>Some registers rise only in steps of this size.</summary>
    private const int RegisterStepWh = 100;

    /// <summary>With fewer such steps, the error of one would hide an overload.</summary>
    private const int StepsMin = 5;

    /// <summary>Its draw above the limit, while that is too little to count as ignoring it.
    /// </summary>
    public ExcessDraw Excess { get; init; }

    private ImmutableDictionary<int, ConnectorDraw> Connectors { get; init; } = [];

    private TimeSpan? AboveSince { get; init; }

    /// <summary>When it last drew more than its limit.</summary>
    private TimeSpan? AboveAt { get; init; }

    /// <summary>Returns whether a coarse register needs more time to show its power.</summary>
    public static bool IsTooSoon(MeterSample? before, MeterSample after) =>
        (before?.Register, after.Register) is ({ } first, { } last)
        && StepOf(first.Wh, last.Wh) == RegisterStepWh
        && last.Wh - first.Wh is >= 0 and < StepsMin * RegisterStepWh
        && after.At - before!.At < ManagementLimits.DrawMemory;

    /// <summary>Returns the least power between two readings of a meter that reports none.
    /// </summary>
    public static long? PowerBetween(MeterSample? before, MeterSample after, int meterFactor)
    {
        if (before?.Register is not { } first || after.Register is not { } last)
        {
            return null;
        }

        if (after.At - before.At is not { TotalSeconds: >= 1 } time)
        {
            return null;
        }

        int factor = last.IsKwh ? 1 : meterFactor;
        decimal wh = ((last.Wh - first.Wh) * factor) - StepOf(first.Wh * factor, last.Wh * factor);
        decimal seconds = (decimal)time.Ticks / TimeSpan.TicksPerSecond;
        return (long)Math.Clamp(wh * TimeSpan.SecondsPerHour / seconds, 0, int.MaxValue);
    }

    /// <summary>Applies a reading that arrived while the station had a limit.</summary>
    public MeasuredDraw After(int connector, ConnectorDraw reading, long limitW)
    {
        ImmutableDictionary<int, ConnectorDraw> all = Connectors.SetItem(connector, reading);
        long mostW = limitW + Math.Max(
            ManagementLimits.DrawToleranceW, limitW * ManagementLimits.DrawTolerancePercent / 100);
        if (Total(all.Values) <= mostW)
        {
            // A car that pauses does not show that its station has begun to obey.
            bool isPause = Total(all.Values) < limitW / 2
                && reading.At - AboveAt < ManagementLimits.DrawMemory;
            return this with
            {
                Connectors = all,
                AboveSince = null,
                PeakW = isPause ? PeakW : null,
                Excess = Excess.After(reading.At, Total(all.Values), limitW, mostW),
            };
        }

        // Earlier readings prove nothing: a car needs time to follow, and a queue arrives at once.
        TimeSpan since = AboveSince ?? reading.At;
        long provenW =
            Total([.. all.Values.Where(each => each.At - since >= ManagementLimits.DrawGrace)]);
        return new MeasuredDraw(provenW > mostW ? Math.Max(provenW, PeakW ?? 0) : PeakW)
        {
            Connectors = all,
            AboveSince = since,
            AboveAt = reading.At,
            Excess = provenW > mostW ? default : Excess,
        };
    }

    /// <summary>Forgets all connectors except those that have a session.</summary>
    public MeasuredDraw Keep(int[] inUse) => inUse.Length == 0
        ? new MeasuredDraw()
        : this with { Connectors = Connectors.RemoveRange(Connectors.Keys.Except(inUse)) };

    private static int StepOf(decimal first, decimal last) => Array.Find<int>(
        [RegisterStepWh, 10, 1], step => step == 1 || (first % step == 0 && last % step == 0));

    /// <summary>Currents are not added, because each connector may use other grid phases.</summary>
    private static long Total(IEnumerable<ConnectorDraw> readings)
    {
        (long powerW, long currentW) = (0, 0);
        foreach (ConnectorDraw each in readings)
        {
            (powerW, currentW) = (powerW + each.PowerW, Math.Max(currentW, each.CurrentW));
        }

        return Math.Max(powerW, currentW);
    }
}
