using System.Text.Json.Nodes;
using Tomada.Import;
using Tomada.Import.Ocpi;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol.Versions;

namespace Tomada.Node.Ocpi.Sites;

/// <summary>A backend's tariff, as its connection's settings make it apply.</summary>
/// <param name="Json">The tariff to publish.</param>
/// <param name="Type">The type that the backend gave it; REGULAR if it gave none.</param>
/// <param name="Prices">Null if it cannot be priced.</param>
/// <param name="Why">Why it cannot.</param>
/// <param name="HadNegativePrice">Whether a price was raised to zero.</param>
internal sealed record BackendTariff(
    JsonObject Json, string Type, OcpiTariff? Prices, string? Why, bool HadNegativePrice)
{
    public static BackendTariff Of(OcpiConnection connection, JsonObject stored)
    {
        JsonObject json = stored.DeepClone().AsObject();
        string type = json.Text("type")?.Trim().ToUpperInvariant() ?? SiteSettings.Regular;
        if (SiteSettings.IsSecondChoice(type))
        {
            json.Remove("type");
        }

        // Without tax_included, a missing vat means that no tax applies.
        List<JsonObject> components =
            [.. json.Items("elements").SelectMany(each => each.Items("price_components"))];
        if (json.Text("tax_included")?.Trim().ToUpperInvariant() is "YES" or "NO"
            && components.TrueForAll(each => each["vat"] is null))
        {
            Tariffs211.AddVat(connection, json);
        }

        // Spot prices fall below zero for some hours, which must not close the EVSEs all day.
        List<JsonObject> negative = components.FindAll(each => each.Number("price") < 0);
        if (components.Exists(each => each.Number("price") > 0))
        {
            negative.ForEach(each => each["price"] = 0);
        }

        OcpiTariff? prices = TariffNormalizer.Normalize(
            json.DeepClone().AsObject(), new RecordLog(new ImportReport("tariffs"), ""),
            out string? why);
        why ??= WhyUnusable(prices!);
        return new BackendTariff(json, type, why is null ? prices : null, why, negative.Count > 0);
    }

    private static string? WhyUnusable(OcpiTariff prices)
    {
        // Some backends write 0 for a field that is not set.
        List<OcpiElement> paid =
            [.. prices.Elements.Where(each => each.Components.Any(x => x.PriceMicros > 0))];
        if (paid.Count > 0 && prices.MaxPrice is { BeforeTaxesMicros: 0 })
        {
            return "max_price: 0 makes every session free; omit the field";
        }

        if (paid.Count > 0 && paid.TrueForAll(each => each.Restrictions
            is { MaxWh: 0 } or { MaxPowerW: 0 } or { MaxCurrentMa: 0 } or { MaxDurationS: 0 }))
        {
            return "restrictions: a max_kwh, max_power, max_current or max_duration of 0 makes "
                + "every session free; omit the field";
        }

        return prices.Elements.Any(each => each.Restrictions is { NeedsCurrent: true })
            ? "min_current and max_current are not supported; use min_power and max_power"
            : null;
    }
}
