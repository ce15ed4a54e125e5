using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>Prices sessions as the ledger will, and decides when the CPO stops them.</summary>
public abstract class SessionCosts
{
    private const long HourMs = 60 * 60 * 1_000;

    /// <summary>Returns a pinned tariff, which may have left the ledger's state.</summary>
    public abstract TariffContent TariffOf(Offer offer);

    public static ReportedPeriods PeriodsOf(CpoSession session) =>
        PeriodsOf(session.Start, session.Readings());

    /// <summary>Returns the session with its cost. A failed attempt is free.</summary>
    public CpoSession Priced(CpoSession session)
    {
        if (session.Offer is null)
        {
            return session;
        }

        Money cost = Price(session, session.Readings());
        if (session is { Report.Reason: not null, IsBillable: false })
        {
            return session with { Cost = Money.Zero(cost.Currency) };
        }

        bool isLowered = session.Most?.Currency == cost.Currency
            && session.Most?.Amount < cost.Amount;
        return session with { Cost = isLowered ? session.Most : cost };
    }

    /// <summary>Estimates the cost some meter intervals from now, at the present power.</summary>
    public Money CostAhead(CpoSession session, int intervals)
    {
        ImmutableArray<EnergyReading> readings = session.Readings();
        ImmutableArray<EnergyReading> reported = session.Report.Readings;
        EnergyReading before = reported is { IsDefault: false, Length: > 1 }
            ? reported[^2]
            : new EnergyReading(session.Start, 0);
        EnergyReading last = readings[^1];
        long gapMs = Math.Max(1, last.At.UnixMs - before.At.UnixMs);
        long powerW = Math.Min(
            session.Offer!.PowerW,
            Math.Max(
                session.Report.PowerW ?? 0, (last.EnergyWh - before.EnergyWh) * HourMs / gapMs));
        long aheadMs =
            intervals * Math.Min(gapMs, (long)ChargingLimits.MeterIntervalMax.TotalMilliseconds);
        EnergyReading ahead = new(
            new(last.At.UnixMs + aheadMs), last.EnergyWh + (powerW * aheadMs / HourMs));
        return Price(session, readings.Add(ahead));
    }

    /// <summary>Returns the most that a session without a voucher may cost.</summary>
    public Money OfflineLimit(Offer offer, string timeZone, Timestamp start)
    {
        EnergyReading end =
            new(start.Plus(ChargingLimits.OfflineLimitTime), ChargingLimits.OfflineLimitWh);
        return ReportPricing.Price(TariffOf(offer), timeZone, PeriodsOf(start, [end]));
    }

    /// <inheritdoc cref="OfflineLimit(Offer, string, Timestamp)"/>
    public Money OfflineLimit(CpoSession session) =>
        OfflineLimit(session.Offer!, session.TimeZone, session.Start);

    /// <summary>Returns why a running session must stop, or null.</summary>
    /// <param name="state">The ledger.</param>
    /// <param name="session">The session.</param>
    /// <param name="failingSince">Since when the calls to its eMSP have failed.</param>
    /// <param name="now">The ledger time.</param>
    /// <param name="extended">The result of <see cref="StandingPolicy.Extend"/>.</param>
    public string? WhyStop(
        LedgerState state, CpoSession session, Timestamp? failingSince, Timestamp now,
        StandingCover? extended = null)
    {
        // After a restart, a station's reports can arrive before the link to the eMSP is up.
        if (now < failingSince?.Plus(ChargingLimits.RetryBeforeStop))
        {
            return null;
        }

        LegRequest? own = state.FindLeg(session.Leg)?.Request;
        if (session.Cost?.Amount > 0 && session.Cost?.Amount >= own?.PriceCap.Amount)
        {
            return $"the reservation's price cap of {own!.PriceCap} is reached";
        }

        if (session.Offer is { } offer && PriceGaps.List(
            TariffOf(offer).Ocpi, session.TimeZone, new(now, new(now.UnixMs + 1))) is not [])
        {
            return AdHocPolicy.NoPrice;
        }

        // A station keeps its own calendar, but a backend does not know the reservations.
        LegId? held = session.Leg ?? session.Grant?.InPlaceOf;
        if (session.Backend is not null && !(now < own?.Window.Until)
            && AdHocPolicy.FindNext(state, session.Report.Evse, Capabilities.Backend, now, held)
                is ({ } next, var leaveBy)
            && leaveBy <= now
            && state.FindLeg(next.Leg)!.State == LegState.Confirmed)
        {
            return $"the EVSE is reserved from {next.Window.From}";
        }

        if (session.Grant is not { } grant)
        {
            return null;
        }

        Money limit = extended?.Limit
            ?? session.Voucher?.Cap ?? grant.Standing?.Limit ?? OfflineLimit(session);
        if (CostAhead(session, intervals: 1).Amount <= limit.Amount)
        {
            return null;
        }

        return session.Voucher is null || extended is not null
            ? $"{grant.Home} is unreachable, and the offline limit of {limit} is reached"
            : $"the limit of {limit} that {grant.Home} set is reached";
    }

    private static ReportedPeriods PeriodsOf(Timestamp start, IEnumerable<EnergyReading> all) =>
        ReportedPeriods.Of(start, all.Select(ToLedger));

    private static TimedReading ToLedger(EnergyReading reading) => new(
        reading.At, reading.EnergyWh,
        reading.Time switch
        {
            TimeUse.Charging => Activity.Charging,
            TimeUse.Unbilled => Activity.Unbilled,
            _ => null,
        });

    private Money Price(CpoSession session, ImmutableArray<EnergyReading> readings) =>
        ReportPricing.Price(
            TariffOf(session.Offer!), session.TimeZone, PeriodsOf(session.Start, readings));
}
