using System.Text.Json;
using System.Text.Json.Nodes;
using Tomada.Common;
using Tomada.Import.Ocpi;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Cli.Publish;

/// <summary>
/// What 'company put-ocpi-tariff' takes: the ledger's own form, or a Tariff as OCPI writes it.
/// </summary>
internal static class OcpiTariffContent
{
    /// <summary>Whether a text is OCPI's Tariff and not the ledger's form.</summary>
    public static bool IsOcpi(byte[] content)
    {
        using JsonDocument json = SavedJson.Parse(content);
        return json.RootElement.ValueKind == JsonValueKind.Object
            && !json.RootElement.TryGetProperty("tariff", out _);
    }

    /// <summary>The price list of a company under the id that OCPI gives it.</summary>
    /// <exception cref="UserException">It has none, is another company's, or cannot be priced
    /// exactly.</exception>
    public static PutOcpiTariff Read(byte[] content, string name, CompanyId company)
    {
        (JsonObject tariff, OcpiTariff prices) =
            TariffFile.Read(OcpiFeed.Parse(content, name), name);
        string owner = $"{tariff.Text("country_code")}-{tariff.Text("party_id")}";
        Timestamp now = new(TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds());
        PriceList list = PriceList.Of(tariff, default, prices);
        return owner.Length > 1 && !owner.Equals(company.Value, StringComparison.OrdinalIgnoreCase)
            ? throw Wrong($"country_code and party_id say {owner}, and this is {company}")
            : !list.IsForRoaming
                ? throw Wrong($"type: {list.Type} is for drivers who come without a contract")
            : list.Until is not null || !list.HoldsAt(now)
                ? throw Wrong("start_date_time, end_date_time: on the ledger a price list holds "
                    + "from now until another takes its place; publish it without them then")
            : StationList.NameOf(tariff.Text("id")) is { } id
                ? new PutOcpiTariff(new TariffId(company, id), prices)
                : throw Wrong("id: is missing");

        UserException Wrong(string why) => new(ExitCodes.Usage, $"{name}: {why}");
    }
}
