using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// The details of a session that began with UseLeg. Its CPO reports it, and no charging station
/// signs it.
/// </summary>
/// <param name="TimeZone">The location's time zone when the session started.</param>
/// <param name="Periods">The reported periods. Empty until the report.</param>
/// <param name="Witness">The source of the energy and the times. Absent until the report.</param>
/// <param name="RevokedAt">The block time at which the CPO revoked the CDR.</param>
/// <param name="Dispute">The eMSP's dispute that was unanswered at the revocation. It continues
/// against the next CDR of this leg.</param>
/// <param name="Most">The most that the CPO asked, taxes included.</param>
public sealed record BackendSession(
    string TimeZone,
    ImmutableArray<ReportedPeriod> Periods,
    ChargeWitness? Witness = null,
    Timestamp? RevokedAt = null,
    DisputeCdr? Dispute = null,
    Money? Most = null)
{
    public static Codec<BackendSession> Codec { get; } = RecordCodec<BackendSession>.Part()
        .Field(1, "timeZone", x => x.TimeZone, Codecs.Text(1, 64))
        .Field(
            2,
            "periods",
            x => x.Periods,
            Codecs.List(ReportedPeriod.Codec, 0, VoucherLimits.PeriodsMax))
        .OptionalValue(3, "witness", x => x.Witness, Codecs.Enum<ChargeWitness>())
        .OptionalValue(4, "revokedAt", x => x.RevokedAt, Timestamp.Codec)
        .Optional(5, "dispute", x => x.Dispute, DisputeCdr.Codec)
        .OptionalValue(6, "most", x => x.Most, Money.Codec);

    public bool IsReported => !Periods.IsEmpty;

    /// <summary>
    /// Returns the session as an OCPI tariff prices it, if it had ended at a time with all its
    /// energy. The time from the start of the window until the session is reserved time.
    /// </summary>
    internal PricedSession Priced(Session session, TimeWindow window, Timestamp end)
    {
        Timestamp start = session.Start.At;
        ImmutableArray<ReportedPeriod> periods = IsReported
            ? [.. Periods.Where(each => each.From < end)]
            : [new ReportedPeriod(start, Activity.Charging, 0)];
        long laterWh = session.EnergyWh - periods.Sum(each => each.EnergyWh);
        if (laterWh > 0)
        {
            periods = periods.SetItem(periods.Length - 1, ReportedPeriods.PeriodOf(
                periods[^1].From, periods[^1].EnergyWh + laterWh, periods[^1].Activity));
        }

        PricedSession priced = new ReportedPeriods(periods, end).Priced(TimeZone);
        return start <= window.From ? priced : priced with
        {
            Periods = priced.Periods.Insert(
                0, new ChargingPeriod(new TimeWindow(window.From, start), Activity.Reserved, 0)),
        };
    }
}
