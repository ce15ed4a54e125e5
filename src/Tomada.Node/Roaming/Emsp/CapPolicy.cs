using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>
/// Computes the cap of a voucher. A CPO could invent a session or its cost, so a cap never runs far
/// ahead of what the EVSE's power and the elapsed time make plausible.
/// </summary>
/// <param name="Tariffs">The tariffs that the voucher accepts, all in one currency.</param>
/// <param name="PowerW">The highest power of the EVSEs.</param>
/// <param name="Config">The company's limits for one session.</param>
/// <param name="ClockFactor">The speed of the ledger clock.</param>
/// <param name="Quote">The terms that the driver accepted, if any.</param>
internal sealed record CapPolicy(
    IReadOnlyList<TariffContent> Tariffs, int PowerW, SessionsConfig Config, int ClockFactor,
    Quote? Quote = null)
{
    public TimeSpan Ahead => EmspLimits.Scaled(EmspLimits.CapAhead, ClockFactor);

    private Currency Currency => Tariffs[0].Currency;

    private long AheadWh => Math.Min(
        Config.StopAtWh, (long)PowerW * (Ahead.Ticks / TimeSpan.TicksPerSecond) / 3_600);

    /// <summary>Returns the cap of a new voucher.</summary>
    public Money First(Timestamp now) => Limited(Most(now, Ahead, AheadWh));

    /// <summary>Returns the cap that a session needs now. It never falls.</summary>
    /// <param name="voucher">The newest voucher.</param>
    /// <param name="progress">The CPO's report.</param>
    /// <param name="now">The ledger time.</param>
    /// <param name="energyPaidUntil">Present if the session was told to stop.</param>
    public Money Next(
        Voucher voucher, ProgressCall progress, Timestamp now, Timestamp? energyPaidUntil)
    {
        long cost = Math.Clamp(
            progress.Cost.Amount, 0, Plausible(voucher, progress, now, energyPaidUntil));

        long margin = 0;
        if (!progress.IsEnded && energyPaidUntil is null)
        {
            // A station that reports rarely needs more, to last until its next readings.
            long ahead = Most(now, Ahead, AheadWh);
            cost = Math.Clamp(
                progress.Needed?.Amount ?? 0, cost, cost + (EmspLimits.NeededAheadMax * ahead));

            // A quarter of the cost keeps the raise ahead of a CPO that asks at 90 % of the cap.
            margin = Math.Max(ahead, cost / 4);
        }

        Money wanted = Limited(cost + margin);
        bool isNear = voucher.Cap.Amount - cost < (margin + 1) / 2;
        return isNear && wanted.Amount > voucher.Cap.Amount ? wanted : voucher.Cap;
    }

    /// <summary>Returns which limit a running session has reached, or null.</summary>
    public string? WhyStop(ProgressCall progress)
    {
        if (progress.EnergyWh >= Quote?.EnergyWh)
        {
            return "the session reached the energy that the driver chose";
        }

        // A flat fee or a minimum price can equal the maximum from the start.
        if (progress.Cost.Amount > Quote?.Maximum.Amount)
        {
            return $"the session reached its maximum price of {Quote.Maximum}";
        }

        if (progress.EnergyWh >= Config.StopAtWh)
        {
            return $"the session reached your provider's limit of {Config.StopAtWh / 1_000} kWh";
        }

        if (progress.At.Since(progress.StartedAt) >= Config.StopAfter)
        {
            return "the session reached your provider's limit of "
                + $"{(int)Config.StopAfter.TotalHours} hours";
        }

        Money most = new(Config.CostMaxIn(Currency), Currency);
        return progress.Cost.Amount >= most.Amount
            ? $"the session reached your provider's limit of {most}"
            : null;
    }

    /// <summary>Returns the most that the reported session can really have cost.</summary>
    private long Plausible(
        Voucher voucher, ProgressCall progress, Timestamp now, Timestamp? energyPaidUntil)
    {
        Timestamp from = new(Math.Clamp(
            progress.StartedAt.UnixMs, voucher.Start.From.UnixMs, voucher.Start.Until.UnixMs));
        long untilMs = Math.Min(
            Math.Min(progress.At.UnixMs, now.Plus(EmspLimits.ClockSlack * ClockFactor).UnixMs),
            from.Plus(Config.StopAfter + Ahead).UnixMs);
        long flowedUntilMs = Math.Min(untilMs, energyPaidUntil?.UnixMs ?? untilMs);
        long energyWh = Math.Min(
            Math.Min(progress.EnergyWh, Config.StopAtWh + AheadWh),
            EnergyCheck.MostWh(PowerW, Window(from, flowedUntilMs), ClockFactor));
        return Most(from, Window(from, untilMs).Length, energyWh);
    }

    private static TimeWindow Window(Timestamp from, long untilMs) =>
        new(from, new Timestamp(Math.Max(untilMs, from.UnixMs + 1_000)));

    private long Most(Timestamp from, TimeSpan length, long energyWh)
    {
        TimeWindow period = new(from, from.Plus(length));
        long wh = Math.Min(energyWh, LedgerLimits.EnergyWhMax);
        return Tariffs.Max(each => each.Ocpi is { } full
            ? TariffBook.Most(full, period, wh).Amount
            : TariffEngine.Price(each.Simple!, period, wh).Total.Amount);
    }

    // A free tariff still gets a cap above 0, so that a cost of 0 never reaches it.
    private Money Limited(long amount) => new(
        Math.Clamp(
            Math.Min(amount, Quote?.Maximum.Amount ?? amount), 1, Config.CostMaxIn(Currency)),
        Currency);
}
