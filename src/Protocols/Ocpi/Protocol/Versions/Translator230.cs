using System.Text.Json.Nodes;
using Tomada.Node.Ocpi.Connections;

namespace Tomada.Node.Ocpi.Protocol.Versions;

/// <summary>
/// Translates OCPI 2.3.0, which differs from 2.2.1 in its amounts. Its added fields pass
/// unchanged. So do incoming tariffs, because the ledger reads both forms.
/// </summary>
internal sealed class Translator230 : OcpiTranslator
{
    private static readonly string[] s_costs =
    [
        "total_cost", "total_fixed_cost", "total_energy_cost", "total_time_cost",
        "total_parking_cost", "total_reservation_cost",
    ];

    public override JsonObject Read(
        OcpiConnection connection, ObjectKind kind, JsonObject wire, bool isPatch)
    {
        foreach (JsonObject price in CostsOf(kind, wire))
        {
            price.Rename("before_taxes", "excl_vat");
            if (price["taxes"] is JsonArray { Count: > 0 } taxes)
            {
                // One unreadable tax makes the sum invalid, so that it cannot count as zero.
                decimal? total = taxes.Aggregate(
                    price.Amount("excl_vat"), (sum, tax) => sum + tax.Amount("amount"));
                price["incl_vat"] = (JsonNode?)total ?? new JsonArray();
            }
        }

        return wire;
    }

    public override JsonObject Write(
        OcpiConnection connection, ObjectKind kind, JsonObject model, bool isPatch)
    {
        foreach (JsonObject price in CostsOf(kind, model))
        {
            // The backend's own objects still have their list of taxes.
            if (price.Amount("incl_vat") - price.Amount("excl_vat") is { } tax and not 0)
            {
                price["taxes"] ??=
                    new JsonArray(new JsonObject { ["name"] = "VAT", ["amount"] = tax });
            }

            price.Rename("excl_vat", "before_taxes").Drop("incl_vat");
        }

        List<JsonObject> tariffs = kind == ObjectKind.Tariff ? [model] : model.Each("tariffs");
        tariffs.ForEach(WriteTariff);
        return model;
    }

    public override string Explain(ObjectKind kind, OcpiFieldException invalid) =>
        invalid.Field switch
        {
            "total_cost.excl_vat" => invalid.MessageFor("total_cost.before_taxes"),
            "total_cost.incl_vat" => invalid.MessageFor("total_cost.taxes[].amount"),
            _ => invalid.Message,
        };

    private static IEnumerable<JsonObject> CostsOf(ObjectKind kind, JsonObject json) =>
        kind is ObjectKind.Session or ObjectKind.Cdr
            ? s_costs.Select(name => json[name]).OfType<JsonObject>()
            : [];

    /// <summary>Without <c>tax_included</c>, the model's prices are before taxes.</summary>
    private static void WriteTariff(JsonObject tariff)
    {
        bool hasVat = tariff.Each("elements").SelectMany(each => each.Each("price_components"))
            .Any(each => each["vat"] is not null);
        tariff["tax_included"] ??= hasVat ? "NO" : "N/A";
        foreach (string name in (string[])["min_price", "max_price"])
        {
            (tariff[name] as JsonObject)?
                .Rename("excl_vat", "before_taxes").Rename("incl_vat", "after_taxes");
        }
    }
}
