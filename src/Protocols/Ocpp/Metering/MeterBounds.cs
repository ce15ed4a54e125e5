using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ocpp;

/// <summary>What the EVSE of a transaction can deliver, and how its meter counts.</summary>
/// <param name="Connector">The transaction's OCPP 1.6 connector or OCPP 2.0.1 EVSE.</param>
/// <param name="PowerMaxW">The EVSE's maximum power.</param>
/// <param name="ClockFactor">How much faster than real time the ledger clock runs.</param>
/// <param name="UnitWh">1,000 for a station that was added with --meter-kwh, otherwise 1.</param>
internal sealed record MeterSettings(
    int Connector, int PowerMaxW, int ClockFactor = 1, int UnitWh = 1);

/// <summary>Decides which steps of a register are physically possible.</summary>
internal sealed class MeterBounds(
    MeterSettings settings, DateTimeOffset startedAt, ImmutableArray<DateTimeOffset> reboots)
{
    // Longer than any session, and short enough for a ledger timestamp at any clock factor.
    private const long ElapsedMaxMs = 366L * 24 * 60 * 60 * 1_000;

    public DateTimeOffset StartedAt => startedAt;

    /// <summary>Returns the most energy between two times. The eMSP applies the same bound.
    /// </summary>
    public long MostWh(DateTimeOffset from, DateTimeOffset until)
    {
        long elapsedMs = Math.Clamp((long)(until - from).TotalMilliseconds, 1, ElapsedMaxMs);
        TimeWindow period = new(new Timestamp(0), new Timestamp(elapsedMs * settings.ClockFactor));
        return Ledger.EnergyCheck.MostWh(settings.PowerMaxW, period, settings.ClockFactor);
    }

    /// <summary>Returns whether a reading can be the next one of a run.</summary>
    public bool Follows(RegisterRun run, RegisterPoint point) =>
        point.Wh >= run.Last.Wh
        && point.Wh - run.Last.Wh <= MostWh(run.Last.At, point.At)
        && Reaches(run, point);

    /// <summary>Returns whether a run can reach a reading, ignoring the readings between.</summary>
    public bool Reaches(RegisterRun run, RegisterPoint point) =>
        point.Wh >= run.First.Wh
        && point.Wh - run.First.Wh <= MostWh(run.First.At, point.At)
        && run.With(point).TotalWh() <= MostWh(startedAt, point.At);

    public bool HasRebooted(DateTimeOffset from, DateTimeOffset until) => reboots.Any(
        at => at >= from - MeterLimits.SameMoment && at <= until + MeterLimits.SameMoment);
}
