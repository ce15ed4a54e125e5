using System.Globalization;
using System.Text.Json.Nodes;
using Tomada.Node.Ocpi.Connections;
using Tomada.Settlement.Statements;

namespace Tomada.Node.Ocpi.Protocol.Versions;

/// <summary>Translates the tariffs of OCPI 2.1.1, which have no taxes and no limits.</summary>
internal static class Tariffs211
{
    private const string Unknown = "unknown";
    private const string NoTax = "none";

    public static OcpiSetting Vat { get; } = new(
        "vat",
        "The tax of a CPO backend's prices: 19, 20-of-total for Brazil's ICMS, or none. It applies "
        + "to every tariff of OCPI 2.1.1, and to a later tariff that has tax_included YES or NO, "
        + "but no vat.",
        Unknown,
        value => value is Unknown or NoTax || TaxRate.Parse(value) is not null
            ? null
            : $"Use none, {TaxRate.Forms}.");

    public static bool HasVatSetting(OcpiConnection connection) => connection.Get(Vat) != Unknown;

    /// <summary>Adds the connection's tax to each price that has none.</summary>
    public static void AddVat(OcpiConnection connection, JsonObject tariff)
    {
        if (TaxRate.Parse(connection.Get(Vat))?.PercentOfNet is { } percent)
        {
            ComponentsOf(tariff).ForEach(component => component["vat"] ??= percent);
        }
    }

    public static JsonObject Read(OcpiConnection connection, JsonObject tariff)
    {
        AddVat(connection, tariff);
        Locations211.RenameImpacts(tariff, "source", "category");
        return tariff;
    }

    /// <summary>Writes a tariff, and describes in its text what this version cannot express.
    /// </summary>
    /// <param name="tariff">Its prices are before taxes.</param>
    /// <param name="isOwn">Whether the backend sent it, and so needs no description.</param>
    public static JsonObject Write(JsonObject tariff, bool isOwn = false)
    {
        List<string> notes = [.. DescribeAmounts(tariff)];

        // Without its restriction, such an element would apply to every session.
        if (tariff["elements"] is JsonArray elements && elements.RemoveAll(HasLaterRestriction) > 0)
        {
            notes.Add("Other prices apply to reservations or depend on the current.");
            if (elements.Count == 0)
            {
                JsonObject free = new() { ["type"] = "FLAT", ["price"] = 0, ["step_size"] = 1 };
                elements.Add(
                    (JsonNode)new JsonObject { ["price_components"] = new JsonArray(free) });
            }
        }

        if (notes.Count > 0 && !isOwn)
        {
            tariff["tariff_alt_text"] = new JsonArray(
                new JsonObject { ["language"] = "en", ["text"] = string.Join(' ', notes) });
        }

        ComponentsOf(tariff).ForEach(component => component.Remove("vat"));
        Locations211.RenameImpacts(tariff, "category", "source");
        return tariff.Drop(
            "country_code party_id type min_price max_price start_date_time end_date_time");
    }

    private static List<JsonObject> ComponentsOf(JsonObject tariff) =>
        [.. tariff.Each("elements").SelectMany(element => element.Each("price_components"))];

    private static bool HasLaterRestriction(JsonNode? element) =>
        (element as JsonObject)?["restrictions"] is JsonObject limits
        && (limits["reservation"] ?? limits["min_current"] ?? limits["max_current"]) is not null;

    private static IEnumerable<string> DescribeAmounts(JsonObject tariff)
    {
        decimal[] rates = [.. ComponentsOf(tariff).Select(x => x.Amount("vat") ?? 0).Distinct()];
        if (rates.Any(rate => rate > 0))
        {
            string bound = rates.Length > 1 ? "up to " : "";
            yield return $"Prices exclude {bound}{Format(rates.Max())}% tax.";
        }

        foreach ((string name, string bound) in
            new[] { ("min_price", "least"), ("max_price", "most") })
        {
            if (tariff[name].Amount("excl_vat") is { } limit)
            {
                yield return
                    $"A session costs at {bound} {Format(limit)} {tariff["currency"]} before tax.";
            }
        }
    }

    private static string Format(decimal number) =>
        number.ToString("0.######", CultureInfo.InvariantCulture);
}
