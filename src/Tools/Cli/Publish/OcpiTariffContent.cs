using System.Text.Json;
using System.Text.Json.Nodes;
using Tomada.Common;
using Tomada.Import.Ocpi;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Cli.Publish;

/// <summary>
/// Reads a tariff file in OCPI's own format.
/// </summary>
internal static class OcpiTariffContent
{
    /// <summary>Whether the file is an OCPI Tariff rather than the ledger's format.</summary>
    public static bool IsOcpi(byte[] content)
    {
        using JsonDocument json = SavedJson.Parse(content);
        return json.RootElement.ValueKind == JsonValueKind.Object
            && !json.RootElement.TryGetProperty("tariff", out _);
    }

    /// <summary>Reads the company's tariff under its OCPI ID.</summary>
    /// <exception cref="UserException">The tariff cannot be published as it is.</exception>
    public static PutOcpiTariff Read(byte[] content, string name, CompanyId company)
    {
        (JsonObject tariff, OcpiTariff prices) =
            TariffFile.Read(OcpiFeed.Parse(content, name), name);
        string owner = $"{tariff.Text("country_code")}-{tariff.Text("party_id")}";
        Timestamp now = new(TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds());
        PriceList list = PriceList.Of(tariff, default, prices);
        if (owner.Length > 1 && !owner.Equals(company.Value, StringComparison.OrdinalIgnoreCase))
        {
            throw Wrong(
                $"country_code and party_id name {owner}, but you are {company}; correct or remove "
                + "them");
        }

        if (!list.IsForRoaming)
        {
            throw Wrong($"type: {list.Type} is not a roaming tariff; use REGULAR or omit the type");
        }

        if (list.Until is not null || !list.HoldsAt(now))
        {
            throw Wrong(
                "start_date_time, end_date_time: a tariff on the ledger is valid from now until "
                + "you replace it; remove these fields, and publish it when it starts");
        }

        return StationList.NameOf(tariff.Text("id")) is { } id
            ? new PutOcpiTariff(new TariffId(company, id), prices)
            : throw Wrong("id: is missing; add one, such as \"id\": \"dc\"");

        UserException Wrong(string why) => new(ExitCodes.Usage, $"{name}: {why}");
    }
}
