using System.Collections.Concurrent;
using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>Prices sessions as the ledger will, under the tariffs that they pinned.</summary>
internal sealed class SessionPricing(CpoStore store)
{
    private const long HourMs = 60 * 60 * 1_000;

    private readonly ConcurrentDictionary<Digest, TariffContent> _tariffs = [];

    /// <summary>Lists an EVSE's connectors, and stores their tariffs, which may later leave the
    /// ledger's state.</summary>
    public ImmutableArray<Offer> Pin(LedgerState state, EvseId evse)
    {
        ImmutableArray<Offer> offers = Offer.At(state, evse);
        foreach (Offer offer in offers)
        {
            TryPin(state, offer.Tariff);
        }

        return offers;
    }

    /// <summary>Stores a tariff. Returns false if it has already left the ledger's state.</summary>
    public bool TryPin(LedgerState state, Digest hash)
    {
        if (!_tariffs.ContainsKey(hash) && TariffContent.Find(state, hash) is { } tariff)
        {
            store.Save(hash, tariff);
            _tariffs[hash] = tariff;
        }

        return _tariffs.ContainsKey(hash);
    }

    public TariffContent TariffOf(Offer offer) =>
        _tariffs.GetValueOrDefault(offer.Tariff) ?? store.FindTariff(offer.Tariff)!;

    public static ReportedPeriods PeriodsOf(CpoSession session) =>
        PeriodsOf(session.Start, session.Readings());

    /// <summary>Returns the session with its cost. One that ended without energy is free.</summary>
    public CpoSession Priced(CpoSession session)
    {
        if (session.Offer is null)
        {
            return session;
        }

        Money cost = Price(session, session.Readings());
        bool isFree = session is { Report.Reason: not null, Total.EnergyWh: 0 };
        return session with { Cost = isFree ? Money.Zero(cost.Currency) : cost };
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
    public Money OfflineLimit(CpoSession session) => Price(
        session,
        [new(session.Start.Plus(ChargingLimits.OfflineLimitTime), ChargingLimits.OfflineLimitWh)]);

    private static ReportedPeriods PeriodsOf(Timestamp start, IEnumerable<EnergyReading> all) =>
        ReportedPeriods.Of(start, all.Select(x => new TimedReading(x.At, x.EnergyWh)));

    private Money Price(CpoSession session, ImmutableArray<EnergyReading> readings) =>
        ReportPricing.Price(
            TariffOf(session.Offer!), session.TimeZone, PeriodsOf(session.Start, readings));
}
