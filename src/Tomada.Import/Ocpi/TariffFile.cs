using System.Text.Json.Nodes;
using Tomada.Common;
using Tomada.Ledger;

namespace Tomada.Import.Ocpi;

/// <summary>A file with one price list as OCPI writes it.</summary>
public static class TariffFile
{
    /// <summary>The list and its prices; what was not plain in it is said.</summary>
    /// <param name="feed">What the file holds.</param>
    /// <param name="name">What it is called.</param>
    /// <exception cref="UserException">There is none, or none that can be priced exactly.
    /// </exception>
    public static (JsonObject Tariff, OcpiTariff Prices) Read(OcpiFeed feed, string name)
    {
        JsonObject[] all = [.. feed.Records.Where(JsonFields.IsWellFormed)
            .OfType<JsonObject>().Where(OcpiImport.IsTariff)];
        if (all is not [var only])
        {
            throw UserException.Configuration(all.Length == 0
                ? $"{name}: no price list is in it: an object with 'currency' and 'elements'"
                : $"{name}: {all.Length} price lists are in it; put one into a file of its own");
        }

        ImportReport report = new("tariffs");
        JsonObject tariff = only.DeepClone().AsObject();
        if (TariffNormalizer.Mend(tariff, new Mending(report, name), out string? why)
            is not { } prices)
        {
            throw UserException.Configuration($"{name}: {why}");
        }

        foreach ((string rule, long _) in report.Corrections)
        {
            Console.Error.WriteLine($"note: {rule}");
        }

        foreach ((string field, long _) in report.NotApplied)
        {
            Console.Error.WriteLine($"note: not applied: {field}");
        }

        return (tariff, prices);
    }
}
