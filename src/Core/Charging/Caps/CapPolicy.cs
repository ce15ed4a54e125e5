using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>
/// The live state of a session. The CPO repeats the final one until the eMSP has replied.
/// </summary>
/// <param name="Authorization">The voucher's id, for an ad hoc session.</param>
/// <param name="Leg">The leg, for a reserved session.</param>
/// <param name="Evse">The EVSE.</param>
/// <param name="StartedAt">The start, in ledger time.</param>
/// <param name="At">The time of the latest reading.</param>
/// <param name="EnergyWh">The energy so far.</param>
/// <param name="Cost">The price so far, before any cap.</param>
/// <param name="IsEnded">Whether the session is over.</param>
/// <param name="PowerW">The present power.</param>
/// <param name="SocPermille">The car's state of charge.</param>
/// <param name="Needed">The cost that the CPO expects two meter readings later. The cap should
/// cover it, or the session is stopped.</param>
/// <param name="Details">What the eMSP's backend gets with the CDR.</param>
public sealed record ProgressCall(
    Digest? Authorization, LegId? Leg, EvseId Evse, Timestamp StartedAt, Timestamp At,
    long EnergyWh, Money Cost, bool IsEnded, int? PowerW, int? SocPermille, Money? Needed = null,
    CdrDetails? Details = null)
{
    public static Codec<ProgressCall> Codec { get; } = RecordCodec<ProgressCall>.Versioned(1)
        .OptionalValue(1, "authorization", x => x.Authorization, Digest.Codec)
        .OptionalValue(2, "leg", x => x.Leg, LegId.Codec)
        .Field(3, "evse", x => x.Evse, EvseId.Codec)
        .Field(4, "startedAt", x => x.StartedAt, Timestamp.Codec)
        .Field(5, "at", x => x.At, Timestamp.Codec)
        .Field(6, "energyWh", x => x.EnergyWh, Codecs.Long(0, DeviceLimits.EnergyWhMax))
        .Field(7, "cost", x => x.Cost, Money.Codec)
        .Field(8, "isEnded", x => x.IsEnded, Codecs.Bool)
        .OptionalValue(9, "powerW", x => x.PowerW, Codecs.Int(0, DeviceLimits.PowerWMax))
        .OptionalValue(10, "socPermille", x => x.SocPermille, Codecs.Int(0, 1_000))
        .OptionalValue(11, "needed", x => x.Needed, Money.Codec)
        .Optional(12, "details", x => x.Details, CdrDetails.Codec);
}

/// <summary>A voucher's cap, and the limit that keeps it below what the session needs.</summary>
public sealed record CapResult(Money Cap, LimitBreach? Breach = null);

/// <summary>
/// Computes the cap of a voucher. A CPO could invent a session or its cost, so a cap never runs far
/// ahead of what the EVSE's power and the elapsed time make plausible.
/// </summary>
/// <param name="Tariffs">The tariffs that the voucher accepts, all in one currency.</param>
/// <param name="PowerW">The highest power of the EVSEs.</param>
/// <param name="Limits">The company's limits in that currency.</param>
/// <param name="ClockFactor">The speed of the ledger clock.</param>
/// <param name="Quote">The terms that the driver accepted, if any.</param>
public sealed record CapPolicy(
    IReadOnlyList<TariffContent> Tariffs, int PowerW, SpendingLimits Limits, int ClockFactor,
    Quote? Quote = null)
{
    /// <summary>What was signed for the CPO today, in minor units. Null if no budget applies.
    /// </summary>
    public long? SignedToday { get; init; }

    /// <summary>Present if the debt to the CPO is so high that nothing more is signed.</summary>
    public LimitBreach? NoCredit { get; init; }

    public TimeSpan Ahead => ChargingLimits.Scaled(ChargingLimits.CapAhead, ClockFactor);

    private Currency Currency => Tariffs[0].Currency;

    private long AheadWh => Math.Min(
        Limits.StopAtWh, (long)PowerW * (Ahead.Ticks / TimeSpan.TicksPerSecond) / 3_600);

    /// <summary>Returns what a session can cost until its first meter reading.</summary>
    public static Money Least(TariffContent tariff, string timeZone, int powerW, Timestamp start)
    {
        long energyWh = powerW * (ChargingLimits.FirstReading.Ticks / TimeSpan.TicksPerSecond);
        TimedReading first = new(start.Plus(ChargingLimits.FirstReading), energyWh / 3_600);
        return ReportPricing.Price(tariff, timeZone, ReportedPeriods.Of(start, [first]));
    }

    /// <summary>Returns the cap of a new voucher. With a breach, none may be signed.</summary>
    public CapResult First(Timestamp start, string timeZone)
    {
        long least = Tariffs.Max(each => Least(each, timeZone, PowerW, start).Amount);
        Money cap = Limited(Math.Max(least, Most(start, Ahead, AheadWh)));
        LimitBreach? breach = Tariffs.Select(Limits.Check).FirstOrDefault(x => x is not null)
            ?? Limits.CheckSession(new Money(least, Currency))
            ?? CheckBudget(cap.Amount);
        return new CapResult(cap, breach);
    }

    /// <summary>Returns the cap that a session needs now. It never falls.</summary>
    /// <param name="voucher">The newest voucher.</param>
    /// <param name="progress">The CPO's report.</param>
    /// <param name="now">The ledger time.</param>
    /// <param name="energyPaidUntil">Present if the session was told to stop.</param>
    public CapResult Next(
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
                progress.Needed?.Amount ?? 0, cost, cost + (ChargingLimits.NeededAheadMax * ahead));

            // A quarter of the cost keeps the raise ahead of a CPO that asks at 90 % of the cap.
            margin = Math.Max(ahead, cost / 4);
        }

        long signed = voucher.Cap.Amount;
        long affordable = NoCredit is null
            ? signed + (Limits.Daily.Amount - SignedToday) ?? long.MaxValue
            : signed;
        bool isNear = signed - cost < (margin + 1) / 2;
        long wanted = isNear ? Math.Min(Limited(cost + margin).Amount, affordable) : signed;
        Money cap = new(Math.Max(signed, wanted), Currency);

        // The maximum of a quote is the driver's choice, and no breach.
        Money needed = new(Math.Min(cost, Quote?.Maximum.Amount ?? cost), Currency);
        return needed.Amount <= cap.Amount
            ? new CapResult(cap)
            : new(cap, Limits.CheckSession(needed) ?? CheckBudget(needed.Amount - signed));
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

        if (progress.EnergyWh >= Limits.StopAtWh)
        {
            return $"the session reached your provider's limit of {Limits.StopAtWh / 1_000} kWh";
        }

        if (progress.At.Since(progress.StartedAt) >= Limits.StopAfter)
        {
            return "the session reached your provider's limit of "
                + $"{(int)Limits.StopAfter.TotalHours} hours";
        }

        return progress.Cost.Amount >= Limits.Session.Amount
            ? $"the session reached your provider's limit of {Limits.Session}"
            : null;
    }

    private LimitBreach? CheckBudget(long more) => NoCredit
        ?? (SignedToday is { } signed ? Limits.CheckDay(new Money(signed + more, Currency)) : null);

    /// <summary>Returns the most that the reported session can really have cost.</summary>
    private long Plausible(
        Voucher voucher, ProgressCall progress, Timestamp now, Timestamp? energyPaidUntil)
    {
        Timestamp from = new(Math.Clamp(
            progress.StartedAt.UnixMs, voucher.Start.From.UnixMs, voucher.Start.Until.UnixMs));
        long untilMs = Math.Min(
            Math.Min(progress.At.UnixMs, now.Plus(ChargingLimits.ClockSlack * ClockFactor).UnixMs),
            from.Plus(Limits.StopAfter + Ahead).UnixMs);
        long flowedUntilMs = Math.Min(untilMs, energyPaidUntil?.UnixMs ?? untilMs);
        long energyWh = Math.Min(
            Math.Min(progress.EnergyWh, Limits.StopAtWh + AheadWh),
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
        Math.Clamp(Math.Min(amount, Quote?.Maximum.Amount ?? amount), 1, Limits.Session.Amount),
        Currency);
}
