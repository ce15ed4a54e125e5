using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Tomada.Ledger;

namespace Tomada.Import.Ocpi;

/// <summary>
/// Makes an OCPI 2.2.1 Tariff of what feeds and people call one. A price must be what its list
/// says: whatever has a say in it and is not understood makes the list none, by that field's name.
/// </summary>
internal static class TariffNormalizer
{
    /// <summary>As many decimals as a price has on the ledger.</summary>
    private const int PriceDigits = 6;

    /// <summary>What a binary fraction adds to a number with so few decimals.</summary>
    private const decimal Noise = 0.000_000_001m;

    private static readonly HashSet<string> s_types = new(StringComparer.Ordinal)
    {
        "AD_HOC_PAYMENT", "PROFILE_CHEAP", "PROFILE_FAST", "PROFILE_GREEN", "REGULAR",
    };

    /// <summary>Other words for a field that leave no doubt.</summary>
    private static readonly (string Other, string Name)[] s_singulars =
        [("restriction", "restrictions"), ("price_component", "price_components")];

    /// <summary>Corrects a price list; its owner and id are not looked at.</summary>
    /// <param name="tariff">Changed in place.</param>
    /// <param name="mending">Counts.</param>
    /// <param name="refusal">Why it cannot be priced exactly; null when it can.</param>
    public static OcpiTariff? Mend(JsonObject tariff, Mending mending, out string? refusal)
    {
        refusal = null;
        try
        {
            OcpiShape.Tariff.Tidy(tariff, mending);
            RequireNoPart(tariff);
            Upper(tariff, "currency");
            if (tariff.Text("currency") is { } currency && !Currencies.Has(currency))
            {
                throw new FormatException($"currency: {Currencies.WhyNot(currency)}");
            }

            Upper(tariff, "tax_included");
            Upper(tariff, "type");
            if (tariff.Text("type") is { } type && !s_types.Contains(type))
            {
                throw new FormatException($"type: '{type}' is none of OCPI's");
            }

            foreach (string name in (string[])["start_date_time", "end_date_time"])
            {
                Time(tariff, name, mending);
            }

            JsonArray elements = List(tariff, "elements");
            for (int i = 0; i < elements.Count; i++)
            {
                Element(elements[i], $"elements[{i + 1}]", mending);
            }

            Limits(tariff, mending);
            OcpiShape.Tariff.CountKept(tariff, mending);
            using JsonDocument document = JsonDocument.Parse(tariff.ToJsonString());
            return OcpiTariffJson.TryRead(
                document.RootElement, out OcpiTariff? read, out refusal) ? read : null;
        }
        catch (Exception odd) when (odd is FormatException or InvalidOperationException)
        {
            refusal = odd.Message;
            return null;
        }
    }

    /// <summary>A part of an element that stands at the list itself would not be seen.</summary>
    private static void RequireNoPart(JsonObject tariff)
    {
        foreach (string name in OcpiShape.Tariff.Unknown(tariff))
        {
            JsonObject alone = new() { [name] = true };
            if (name is "price" or "vat" or "step_size" or "restriction" or "price_component"
                || !OcpiShape.Element.Unknown(alone).Any()
                || !OcpiShape.Restrictions.Unknown(alone).Any())
            {
                throw new FormatException($"{name}: belongs into an element, not beside them");
            }
        }
    }

    private static void Element(JsonNode? json, string where, Mending mending)
    {
        JsonObject element = Object(json, where);
        foreach ((string other, string name) in s_singulars)
        {
            if (element[other] is { } value && element[name] is null)
            {
                element.Remove(other);
                element[name] = value;
                mending.Did($"element: '{other}' was taken for '{name}'");
            }
        }

        Tidy(OcpiShape.Element, element, where, mending);
        foreach (JsonNode? each in List(element, "price_components"))
        {
            JsonObject component = Object(each, $"{where}.price_components");
            Tidy(OcpiShape.Component, component, $"{where}.price_components", mending);
            Upper(component, "type");
            Number(component, "price", PriceDigits, mending);
            Number(component, "vat", 4, mending);
            Number(component, "step_size", 0, mending);
        }

        if (element["restrictions"] is { } given)
        {
            JsonObject restrictions = Object(
                given is JsonArray { Count: 1 } one ? one[0] : given, $"{where}.restrictions");
            if (restrictions.Parent != element)
            {
                restrictions = restrictions.DeepClone().AsObject();
                element["restrictions"] = restrictions;
            }

            Restrict(restrictions, $"{where}.restrictions", mending);
        }
    }

    private static void Restrict(JsonObject restrictions, string where, Mending mending)
    {
        Tidy(OcpiShape.Restrictions, restrictions, where, mending);
        Upper(restrictions, "reservation");
        foreach (string name in restrictions.Select(each => each.Key).ToArray())
        {
            switch (name)
            {
                case "start_time" or "end_time":
                    restrictions[name] = OcpiTimes.TimeOfDay(restrictions.Text(name))
                        ?? throw Wrong(restrictions, name, "a time of day as 17:05");
                    break;
                case "start_date" or "end_date":
                    restrictions[name] = OcpiTimes.Date(restrictions.Text(name))
                        ?? throw Wrong(restrictions, name, "a date as 2026-11-23");
                    break;
                case "day_of_week":
                    restrictions[name] = Days(restrictions);
                    break;
                case "reservation":
                    break;
                case "min_duration" or "max_duration":
                    Number(restrictions, name, 0, mending);
                    break;
                default:
                    Number(restrictions, name, 3, mending);
                    break;
            }
        }
    }

    private static JsonArray Days(JsonObject restrictions)
    {
        JsonArray days = [];
        foreach (JsonNode? each in restrictions["day_of_week"] is JsonArray all
            ? all : new JsonArray(restrictions["day_of_week"]!.DeepClone()))
        {
            string text = each is JsonValue ? each.ToString().Trim().ToUpperInvariant() : "";
            days.Add((JsonNode)(Enum.GetNames<Weekday>().Contains(
                text, StringComparer.OrdinalIgnoreCase)
                    ? text
                    : throw Wrong(restrictions, "day_of_week", "days as MONDAY")));
        }

        return days;
    }

    /// <summary>
    /// OCPI says a limit without and with taxes. One number says both where no tax is known.
    /// </summary>
    private static void Limits(JsonObject tariff, Mending mending)
    {
        foreach (string name in (string[])["min_price", "max_price"])
        {
            if (tariff[name] is JsonObject both)
            {
                Tidy(OcpiShape.Price, both, name, mending);
                foreach (string part in both.Select(each => each.Key).ToArray())
                {
                    if (part != "taxes")
                    {
                        Number(both, part, PriceDigits, mending);
                    }
                }
            }
            else if (tariff[name] is not null)
            {
                Number(tariff, name, PriceDigits, mending);
                if (HasTaxes(tariff))
                {
                    throw Wrong(
                        tariff, name, "an object with excl_vat and incl_vat where taxes are said");
                }

                decimal limit = tariff.Number(name)!.Value;
                tariff[name] = new JsonObject { ["excl_vat"] = limit, ["incl_vat"] = limit };
                mending.Did($"tariff: '{name}' was one number, and no tax is known", $"{limit}");
            }
        }
    }

    private static bool HasTaxes(JsonObject tariff) => List(tariff, "elements").Any(
        element => List(element!.AsObject(), "price_components").Any(
            each => each!.AsObject().Number("vat") is > 0));

    private static void Tidy(RecordShape shape, JsonObject part, string where, Mending mending)
    {
        shape.Tidy(part, mending);
        if (shape.Unknown(part).FirstOrDefault() is { } unknown)
        {
            throw new FormatException($"{where}.{unknown}: is no field of OCPI's, and may change "
                + "the price");
        }
    }

    /// <summary>Writes a number in digits alone, as the tariff engine reads it exactly.</summary>
    private static void Number(JsonObject part, string name, int digits, Mending mending)
    {
        if (part[name] is not { } given)
        {
            return;
        }

        string text = part.Text(name)?.Trim() ?? "";

        // 1,234 may be a thousand or hardly more than one.
        int comma = text.IndexOf(',', StringComparison.Ordinal);
        bool isClear = comma < 0 || text.Length - comma - 1 != 3
            || text.StartsWith("0,", StringComparison.Ordinal);
        if (!isClear || part.Number(name) is not { } number)
        {
            throw Wrong(part, name, "a number as 0.45");
        }

        decimal rounded = Math.Round(number, digits);
        number = Math.Abs(rounded - number) < Noise ? rounded : number;
        string plain = number.ToString("0.############", CultureInfo.InvariantCulture);
        if (given.GetValueKind() != JsonValueKind.Number)
        {
            mending.Did("tariff: a number was written as a text", $"{name} {text}");
        }

        if (text != plain || given.GetValueKind() != JsonValueKind.Number)
        {
            part[name] = JsonNode.Parse(plain);
        }
    }

    private static void Time(JsonObject tariff, string name, Mending mending)
    {
        if (tariff[name] is not null)
        {
            tariff[name] = OcpiTimes.Mend(tariff.Text(name), mending)
                ?? throw Wrong(tariff, name, "a time as 2026-11-23T12:00:00Z");
        }
    }

    private static void Upper(JsonObject part, string name)
    {
        if (part.Text(name) is { } text && text.Trim().ToUpperInvariant() is var upper
            && upper != text)
        {
            part[name] = upper;
        }
    }

    /// <summary>A list, or the one item that stands for a list of it.</summary>
    private static JsonArray List(JsonObject part, string name)
    {
        switch (part[name])
        {
            case JsonArray list:
                return list;
            case JsonObject one:
                JsonArray only = [one.DeepClone()];
                part[name] = only;
                return only;
            default:
                throw new FormatException($"{name}: a list is missing");
        }
    }

    private static JsonObject Object(JsonNode? json, string where) =>
        json as JsonObject ?? throw new FormatException($"{where}: an object is missing");

    private static FormatException Wrong(JsonObject part, string name, string allowed) =>
        new($"{name}: {part[name]?.ToJsonString()} is not {allowed}");
}
