using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Storage.History;

/// <summary>
/// What a block adds to the numbers of its day, apart from the <see cref="RevenueRows"/>.
/// </summary>
internal static class DayCounts
{
    public static IEnumerable<DaySum> Of(BlockView block)
    {
        int day = DayRows.DayOf(block.Seal.Time);
        return block.Entries.SelectMany(Of).Select(each => each with { Day = day });
    }

    /// <summary>The EVSE that a transaction offers or takes back, if it does.</summary>
    public static OfferChange? OfferIn(Body body, Timestamp at) => body switch
    {
        SetEvseAvailability said =>
            new OfferChange(said.Evse, at, said.Availability, said.ValidUntil),
        WithdrawEvse gone => new OfferChange(gone.Evse, at, null),
        _ => null,
    };

    private static IEnumerable<DaySum> Of(EntryView entry)
    {
        Transaction? content = entry.Transaction?.Content;
        if (content?.Body is ProposeTrip)
        {
            // Who snoozes a waiting trip and wakes it waits as before.
            if (((TransactionEntry)entry.Entry).Effects.Any(effect => effect is TripWaits))
            {
                yield return Count(content.Company, DayMeasure.TripsWaited);
            }

            yield return Count(content.Company, DayMeasure.TripsAsked);
            if (entry.Outcome is { IsApplied: false } refused)
            {
                yield return Count(
                    content.Company, DayMeasure.TripsRefused, EnumNames.UpperSnake(
                        refused.Code.ToString()));
            }
        }

        // A corrected report is the same session again.
        bool isCorrection = content?.Body is ReportLeg { Session.Attempt: > 1 }
            && !Entry.EffectsOf(entry.Entry).Any(effect => effect is LegEnded);
        foreach (DaySum each in Entry.EffectsOf(entry.Entry).Where(_ => !isCorrection)
            .SelectMany(effect => Of(effect, content?.Company)))
        {
            yield return each;
        }
    }

    /// <param name="effect">What changed.</param>
    /// <param name="sender">Whose transaction did it; null when the rules did.</param>
    private static IEnumerable<DaySum> Of(Effect effect, CompanyId? sender) => effect switch
    {
        CdrIssued { Cdr: { Voucher: not null, Session.Attempt: > 1 } } => [],
        CdrIssued issued => Of(issued.Cdr),
        TripServed => [Count(null, DayMeasure.TripsServed)],
        TripConfirmed => [Count(null, DayMeasure.TripsConfirmed)],
        TripExpired => [Count(null, DayMeasure.TripsExpired)],
        TripRefused refused =>
        [
            Count(
                sender, DayMeasure.LegsRefused,
                EnumNames.UpperSnake(refused.Reason.ToString())),
        ],
        LegEnded { End: LegState.Unused } => [Count(null, DayMeasure.LegsUnused)],
        PeriodClosed closed => closed.Period.Payments.Select(
            each => Sum(null, DayMeasure.Paid, each.Amount)),
        _ => [],
    };

    private static IEnumerable<DaySum> Of(Cdr cdr)
    {
        long chargingMs = cdr.Period.Until.UnixMs - cdr.Period.From.UnixMs;
        yield return Count(cdr.Owner, DayMeasure.Sessions);
        yield return new DaySum(0, cdr.Owner, DayMeasure.EnergyWh, string.Empty, cdr.EnergyWh);
        yield return new DaySum(0, cdr.Owner, DayMeasure.ChargingMs, string.Empty, chargingMs);
        if (cdr.Home != cdr.Owner)
        {
            yield return Count(cdr.Owner, DayMeasure.RoamingSessions);
            yield return new DaySum(
                0, cdr.Owner, DayMeasure.RoamingEnergyWh, string.Empty, cdr.EnergyWh);
        }
    }

    private static DaySum Count(CompanyId? company, DayMeasure measure, string unit = "") =>
        new(0, company, measure, unit, 1);

    private static DaySum Sum(CompanyId? company, DayMeasure measure, Money money) =>
        new(0, company, measure, money.Currency.ToString(), money.Amount);
}
