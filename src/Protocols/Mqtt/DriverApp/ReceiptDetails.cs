using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Journal;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.DriverApp;

/// <summary>Explains the amount of a receipt: its prices with tax, and the reason for a fee.
/// </summary>
internal static class ReceiptDetails
{
    public static AppDetails? Of(
        SessionSources sources, CompanyCharge charge, DriverSession? session, RetiredTrip? trip)
    {
        charge = new ChargePricer(sources).Price(charge);
        if (charge.IsEstimate || ChargeAmounts.Of(charge, sources.Self).Sale is not { } sale)
        {
            return null;
        }

        Leg? leg = trip?.Trip.Legs[charge.Leg!.Value.Number - 1];
        BrokenLeg? fee = charge.IsSession ? null : trip!.Broken.First(x => x.Leg == charge.Leg);

        // A fee is credited when its reason turns out to be wrong.
        string? reason = fee is null || charge.Remaining?.Amount == 0 ? null : ReasonOf(leg!, fee);
        return new AppDetails(
            charge.Plan is null ? ListLines() : [],
            sale.Parts.Where(x => x.Net.Amount > 0)
                .Sum(x => Scale(x.EnergyNet.Amount, x.Total.Amount, x.Net.Amount)),
            sale.Parts.Sum(x => x.Tax.Amount), reason,
            fee is null ? null : $"{leg!.GivenUpAt ?? leg.Request.Window.Until}");

        AppLine[] ListLines()
        {
            if (session?.Voucher?.Voucher is not { } voucher)
            {
                OcpiTariff? pinned = sources.History.OcpiTariff(leg!.Request.Tariff);
                Cdr? cdr = trip!.Cdrs.FirstOrDefault(x => $"{x.Session}" == charge.Id);
                return WithTax(pinned, cdr?.Lines ?? [], fee is not null && pinned is not null
                    ? NoShowRules.PriceOf(pinned, leg, fee)?.Lines
                    : trip.Prices.FirstOrDefault(x => x.Session == cdr?.Session)?.Lines);
            }

            TariffContent[] tariffs = sources.Emsp!.Plans.TariffsOf(voucher);
            if (session.Cdr is { } billed && sources.History.Report(billed.Session) is { } report)
            {
                return WithTax(
                    Array.Find(tariffs, x => x.Matches(report.Cdr.Tariff))?.Ocpi,
                    report.Cdr.Lines, report.Price?.Lines);
            }

            if (!Digest.TryParse(charge.Id, out Digest id) || sources.Cpo!.Find(id) is not { } own)
            {
                return [];
            }

            (ReportedPeriods periods, TariffContent tariff, _) = OwnSale.Of(session, own, tariffs);
            var priced = ReportPricing.PriceInDetail(tariff, voucher.TimeZone, periods);
            return WithTax(tariff.Ocpi, priced.Lines, priced.Price?.Lines);
        }
    }

    public static string ReasonOf(Leg leg, BrokenLeg fee) =>
        !(leg.GivenUpAt < leg.Request.Window.Until) ? "NO_SHOW"
        : leg.ReplacedBy is not null ? "REPLACED"
        : leg.GivenUpAt == fee.At ? "FREED"
        : "CANCELED";

    private static AppLine[] WithTax(
        OcpiTariff? tariff, ImmutableArray<CdrLine> simple, ImmutableArray<PriceLine>? lines) =>
    [
        .. from x in lines ?? [.. simple.Select(x => new PriceLine(
               (PriceDimension)x.Type, null, 1, default, 0,
               x.Volume * (x.Type == TariffDimension.Time ? 1_000 : 1), x.PriceMicros, null,
               x.CostMicros))]
           let rate = 1_000_000 + (tariff?.TaxIncluded == TaxIncluded.No ? x.VatMicros ?? 0 : 0)
           select new AppLine(
               EnumNames.UpperSnake($"{x.Type}"),
               x.Reservation is { } kind ? EnumNames.UpperSnake($"{kind}") : null, x.Billed,
               Scale(x.PriceMicros, rate, 1_000_000), Scale(x.CostMicros, rate, 1_000_000)),
    ];

    private static long Scale(long amount, long part, long whole) =>
        (long)((((Int128)amount * part) + (whole / 2)) / whole);
}
