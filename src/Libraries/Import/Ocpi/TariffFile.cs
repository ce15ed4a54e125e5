using System.Text.Json.Nodes;
using Tomada.Common;
using Tomada.Ledger;

namespace Tomada.Import.Ocpi;

/// <summary>Reads a file with a single OCPI tariff.</summary>
public static class TariffFile
{
    /// <summary>Returns the tariff and its prices, and prints a note for each correction.</summary>
    /// <param name="feed">The file's content.</param>
    /// <param name="name">The file's name, for messages.</param>
    /// <exception cref="UserException">It has no tariff that can be priced exactly.</exception>
    public static (JsonObject Tariff, OcpiTariff Prices) Read(OcpiFeed feed, string name)
    {
        JsonObject[] all = [.. feed.Records.Where(JsonFields.IsWellFormed)
            .OfType<JsonObject>().Where(OcpiImport.IsTariff)];
        if (all is not [var only])
        {
            throw UserException.Configuration(all.Length == 0
                ? $"{name}: no tariff found. Expected an object with 'currency' and 'elements'."
                : $"{name}: found {all.Length} tariffs. Put the one you want in its own file.");
        }

        ImportReport report = new("tariffs");
        JsonObject tariff = only.DeepClone().AsObject();
        if (TariffNormalizer.Normalize(tariff, new RecordLog(report, name), out string? why)
            is not { } prices)
        {
            throw UserException.Configuration($"{name}: {why}");
        }

        foreach (ReportEntry entry in report.Corrections)
        {
            Console.Error.WriteLine($"note: {entry.Rule}");
        }

        foreach (ReportEntry entry in report.NotApplied)
        {
            Console.Error.WriteLine($"note: field without effect: {entry.Rule}");
        }

        return (tariff, prices);
    }
}
