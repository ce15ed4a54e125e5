using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>What a station's meter showed at a time.</summary>
/// <param name="At">The time of the reading.</param>
/// <param name="MeterWh">The reading, in Wh.</param>
/// <param name="Activity">What happened since the previous reading, if the CPO stated it.</param>
public sealed record TimedReading(Timestamp At, long MeterWh, Activity? Activity = null)
{
    public static Codec<TimedReading> Codec { get; } = RecordCodec<TimedReading>.Part()
        .Field(1, "at", x => x.At, Timestamp.Codec)
        .Field(2, "meterWh", x => x.MeterWh, Codecs.Long(0, LedgerLimits.MeterWhMax))
        .OptionalValue(3, "activity", x => x.Activity, Codecs.Enum<Activity>());
}

/// <summary>
/// The signed readings of a session that an OCPI tariff prices, where the time of each Wh counts.
/// </summary>
/// <param name="TimeZone">The location's zone when the session started.</param>
/// <param name="Readings">From the start on, ascending, up to
/// <see cref="LedgerLimits.ReadingsMax"/>. Beyond it, two periods are joined; before edition 4,
/// those are always the last two.</param>
public sealed record SessionReadings(string TimeZone, ImmutableArray<TimedReading> Readings)
{
    public static Codec<SessionReadings> Codec { get; } = RecordCodec<SessionReadings>.Versioned(1)
        .Field(1, "timeZone", x => x.TimeZone, Codecs.Text(1, 64))
        .Field(
            2,
            "readings",
            x => x.Readings,
            Codecs.List(TimedReading.Codec, 1, LedgerLimits.ReadingsMax));

    /// <summary>With a reading at or after the newest.</summary>
    internal SessionReadings With(Timestamp at, long meterWh, Activity? activity = null)
    {
        bool replaces = Readings.Length > 1
            && (Readings.Length == LedgerLimits.ReadingsMax || Readings[^1].At == at);
        ImmutableArray<TimedReading> kept =
            replaces ? Readings.RemoveAt(Readings.Length - 1) : Readings;
        if (replaces && (Readings[^1].At == at || Readings[^1].Activity == Activity.Unbilled))
        {
            activity = Readings[^1].Activity;
        }

        return this with { Readings = kept.Add(new TimedReading(at, meterWh, activity)) };
    }

    /// <summary>Does the same, but makes room where the price depends least on a reading.</summary>
    internal SessionReadings WithRoomFor(TimedReading next)
    {
        if (Readings.Length < LedgerLimits.ReadingsMax || Readings[^1].At == next.At)
        {
            return With(next.At, next.MeterWh, next.Activity);
        }

        ImmutableArray<TimedReading> all = Readings.Add(next);
        List<ReportedPeriod> periods = [.. Readings.Select((from, i) => ReportedPeriods.PeriodOf(
            from.At, all[i + 1].MeterWh - from.MeterWh, all[i + 1].Activity))];
        int at = ReportedPeriods.JoinShortest(periods, next.At);
        Activity? stated = periods[at].Activity == Activity.Parking ? null : periods[at].Activity;
        return this with
        {
            Readings = all.SetItem(at + 2, all[at + 2] with { Activity = stated }).RemoveAt(at + 1),
        };
    }

    /// <summary>
    /// As if it had ended by then: with all the energy that flowed, for time alone can be left out.
    /// </summary>
    internal SessionReadings EndingBy(Timestamp at) => Readings[^1].At <= at
        ? this
        : this with
        {
            Readings =
            [
                .. Readings.Where(each => each.At < at),
                new TimedReading(
                    at, Readings[^1].MeterWh, Readings.First(each => each.At >= at).Activity),
            ],
        };

    /// <summary>
    /// The session as a tariff sees it: reserved from the window's start until it began, charging
    /// between readings that differ, parking between those that do not.
    /// </summary>
    public PricedSession Priced(TimeWindow window)
    {
        ImmutableArray<ChargingPeriod>.Builder periods =
            ImmutableArray.CreateBuilder<ChargingPeriod>();
        if (Readings[0].At > window.From)
        {
            periods.Add(new ChargingPeriod(
                new TimeWindow(window.From, Readings[0].At), Activity.Reserved, 0));
        }

        for (int i = 1; i < Readings.Length; i++)
        {
            long energyWh = Readings[i].MeterWh - Readings[i - 1].MeterWh;
            periods.Add(new ChargingPeriod(
                new TimeWindow(Readings[i - 1].At, Readings[i].At),
                ReportedPeriods.ActivityOf(energyWh, Readings[i].Activity),
                energyWh));
        }

        return new PricedSession(periods.ToImmutable(), false, TimeZone);
    }
}

/// <summary>
/// The price breakdown of a session under an OCPI tariff. The CDR has the amount that is owed,
/// which is the sum after taxes, limited by the leg's caps.
/// </summary>
/// <param name="Session">The session id.</param>
/// <param name="Lines">The priced lines.</param>
/// <param name="BeforeTaxes">The sum before taxes, rounded once.</param>
/// <param name="AfterTaxes">The sum including taxes, rounded once.</param>
/// <param name="Limit">The price limit of the tariff that was applied.</param>
public sealed record CdrPrice(
    SessionId Session,
    ImmutableArray<PriceLine> Lines,
    Money BeforeTaxes,
    Money AfterTaxes,
    MetLimit Limit)
{
    public static Codec<CdrPrice> Codec { get; } = RecordCodec<CdrPrice>.Versioned(1)
        .Field(1, "session", x => x.Session, SessionId.Codec)
        .Field(
            2, "lines", x => x.Lines, Codecs.List(PriceLine.Codec, 0, LedgerLimits.OcpiPricesMax))
        .Field(3, "beforeTaxes", x => x.BeforeTaxes, Money.Codec)
        .Field(4, "afterTaxes", x => x.AfterTaxes, Money.Codec)
        .Field(5, "limit", x => x.Limit, Codecs.Enum<MetLimit>());

    internal static CdrPrice Of(SessionId session, SessionPrice price) =>
        new(session, price.Lines, price.BeforeTaxes, price.AfterTaxes, price.Limit);
}
