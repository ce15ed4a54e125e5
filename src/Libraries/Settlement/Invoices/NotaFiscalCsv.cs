using System.Text;
using Tomada.Charging;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Settlement.Spreadsheets;
using Tomada.Settlement.Statements;

namespace Tomada.Settlement.Invoices;

/// <summary>
/// Exports what a Brazilian tax system needs for a nota fiscal: both companies, and the sums for
/// each location and tax rate, with energy apart from time and fees.
/// </summary>
internal static class NotaFiscalCsv
{
    private const string Header =
        "invoice,period,from,until,"
        + "sellerCnpj,sellerName,sellerAddress,sellerPostcode,sellerTown,sellerState,sellerCountry,"
        + "buyerCnpj,buyerName,buyerAddress,buyerPostcode,buyerTown,buyerState,buyerCountry,"
        + "kind,location,locationName,locationAddress,locationTown,correctsPeriod,correctsInvoice,"
        + "latitude,longitude,charges,kWh,energyNet,timeAndFeesNet,taxRate,tax,total,currency,"
        + "taxBase";

    public static void Write(Invoice invoice, Func<EvseId, PutLocation?> locationOf, Stream to)
    {
        // The byte order mark makes spreadsheets read the accents correctly.
        using StreamWriter file = new(to, new UTF8Encoding(true), leaveOpen: true);
        file.Write(Header + Csv.LineEnd);
        string common = Texts(
        [
            invoice.Number, invoice.Period, invoice.Charges.From, invoice.Charges.Until,
            .. Fields(invoice.Seller), .. Fields(invoice.Buyer),
        ]);
        var rows = invoice.Charges.Sales
            .Select(each => (
                Sale: each.Key, each.Value,
                Place: each.Key.Evse is { } evse ? locationOf(evse) : null))
            .GroupBy(each => (
                each.Sale.Corrects, each.Sale.Kind,
                Id: each.Place?.Location.ToString() ?? each.Sale.Evse?.ToString(),
                each.Sale.Rate))
            .OrderBy(each => (each.Key.Corrects ?? 0, each.Key.Kind))
            .ThenBy(each => each.Key.Id, StringComparer.Ordinal)
            .ThenBy(each => each.Key.Rate?.Percent);
        foreach (var row in rows)
        {
            PutLocation? place = row.First().Place;
            (TaxPart sum, Money taxBase) = RoundOnce(
                row.Select(each => each.Value.Sum).Aggregate((a, b) => a.Plus(b)), row.Key.Rate);
            file.Write(common);
            file.Write(Texts(
                EnumNames.UpperSnake(row.Key.Kind.ToString()), row.Key.Id,
                InvoiceParty.Clean(place?.Name), InvoiceParty.Clean(place?.Address),
                InvoiceParty.Clean(place?.City), row.Key.Corrects,
                invoice.Corrected.GetValueOrDefault(row.Key.Corrects ?? 0)?.Number));
            file.Write(CsvSheet.Row(
                place?.LatitudeE6 / 1_000_000m, place?.LongitudeE6 / 1_000_000m,
                row.Sum(each => each.Value.Count), sum.EnergyWh * 0.001m,
                sum.EnergyNet, sum.Net - sum.EnergyNet, row.Key.Rate?.Percent, sum.Tax, sum.Total,
                invoice.Currency, taxBase));
        }
    }

    /// <summary>
    /// The ledger rounds each charge's tax, but an NF-e is rejected unless its ICMS is its base
    /// times its rate (rejection 528). The larger net amount takes the difference.
    /// </summary>
    private static (TaxPart Sum, Money Base) RoundOnce(TaxPart sum, TaxRate? rate)
    {
        if (rate is not { IsOfTotal: true, Percent: var percent })
        {
            return (sum, sum.Net);
        }

        decimal tax = Math.Round(sum.Total.Amount * percent / 100, MidpointRounding.AwayFromZero);
        Money more = new((long)tax - sum.Tax.Amount, sum.Tax.Currency);
        bool isMostlyEnergy = Math.Abs(sum.EnergyNet.Amount) * 2 > Math.Abs(sum.Net.Amount);
        Money energy = isMostlyEnergy ? sum.EnergyNet - more : sum.EnergyNet;
        return (
            sum with { EnergyNet = energy, Net = sum.Net - more, Tax = sum.Tax + more }, sum.Total);
    }

    private static string Texts(params object?[] fields) =>
        CsvSheet.Row(fields)[..^Csv.LineEnd.Length] + ",";

    private static object?[] Fields(InvoiceParty party) =>
    [
        party.TaxId, party.Name, party.Address, party.Postcode, party.Town, party.State,
        party.Country,
    ];
}
