using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Tomada.Common;
using Tomada.Ledger;

namespace Tomada.Import.Ocpi;

/// <summary>
/// Converts a tariff to a valid OCPI 2.2.1 Tariff. If an unknown field could affect the price, the
/// tariff is rejected and the error names the field.
/// </summary>
public static class TariffNormalizer
{
    /// <summary>The number of decimals that a price has on the ledger.</summary>
    private const int PriceDigits = 6;

    /// <summary>The ledger's highest price or price limit.</summary>
    private const int PriceMax = 1_000_000;

    /// <summary>The ledger's largest step_size.</summary>
    private const int StepSizeMax = 86_400;

    /// <summary>The rounding error that binary floating point adds to a price.</summary>
    private const decimal Noise = 0.000_000_001m;

    private static readonly HashSet<string> s_types = new(StringComparer.Ordinal)
    {
        "AD_HOC_PAYMENT", "PROFILE_CHEAP", "PROFILE_FAST", "PROFILE_GREEN", "REGULAR",
    };

    /// <summary>Optional fields that change the price, and so must not be lost to a typo.</summary>
    private static readonly string[] s_pricing =
        ["tax_included", "min_price", "max_price", "start_date_time", "end_date_time"];

    /// <summary>Unambiguous misspellings of field names.</summary>
    private static readonly (string Other, string Name)[] s_singulars =
        [("restriction", "restrictions"), ("price_component", "price_components")];

    /// <summary>Corrects a tariff. It does not check the owner or the ID.</summary>
    /// <param name="tariff">Changed in place.</param>
    /// <param name="log">Counts the corrections.</param>
    /// <param name="refusal">Why it cannot be priced exactly; null when it can.</param>
    public static OcpiTariff? Normalize(JsonObject tariff, RecordLog log, out string? refusal)
    {
        refusal = null;
        try
        {
            OcpiShape.Tariff.Tidy(tariff, log);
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
                throw new FormatException($"type: '{type}' is not a TariffType such as REGULAR");
            }

            foreach (string name in (string[])["start_date_time", "end_date_time"])
            {
                Time(tariff, name, log);
            }

            JsonArray elements = List(tariff, "elements");
            if (OcpiTariffSize.WhyNot(elements.Count, Edition.Newest) is { } count)
            {
                throw new FormatException(count);
            }

            for (int i = 0; i < elements.Count; i++)
            {
                Element(elements[i], $"elements[{i + 1}]", log);
            }

            Limits(tariff, log);
            OcpiShape.Tariff.CountIgnored(tariff, log);
            using JsonDocument document = JsonDocument.Parse(tariff.ToJsonString());
            if (OcpiTariffJson.TryRead(document.RootElement, out OcpiTariff? read, out refusal))
            {
                return read;
            }

            refusal = refusal.StartsWith("Invariant broken", StringComparison.Ordinal)
                ? "a value exceeds the ledger's limits; simplify the tariff"
                : refusal.TrimEnd('.');
            return null;
        }
        catch (Exception odd) when (odd is FormatException or InvalidOperationException)
        {
            refusal = odd is FormatException
                ? odd.Message
                : "a field has the wrong JSON type; compare the tariff with OCPI's Tariff object";
            return null;
        }
    }

    /// <summary>Rejects misplaced and misspelled fields, which would have no effect.</summary>
    private static void RequireNoPart(JsonObject tariff)
    {
        foreach (string name in OcpiShape.Tariff.Unknown(tariff))
        {
            if (Spelling.Nearest(name, s_pricing) is { } meant)
            {
                throw new FormatException($"{name}: this field is unknown; did you mean {meant}?");
            }

            JsonObject alone = new() { [name] = true };
            if (name is "price" or "vat" or "step_size" or "restriction" or "price_component"
                || !OcpiShape.Element.Unknown(alone).Any()
                || !OcpiShape.Restrictions.Unknown(alone).Any())
            {
                throw new FormatException($"{name}: this field belongs inside an element; move it");
            }
        }
    }

    private static void Element(JsonNode? json, string where, RecordLog log)
    {
        JsonObject element = Object(json, where);
        foreach ((string other, string name) in s_singulars)
        {
            if (element[other] is { } value && element[name] is null)
            {
                element.Remove(other);
                element[name] = value;
                log.Correct($"element: '{other}' renamed to '{name}'");
            }
        }

        Tidy(OcpiShape.Element, element, where, log);
        JsonArray components = List(element, "price_components");
        if (components.Count == 0 || components.Count > Enum.GetValues<PriceDimension>().Length)
        {
            throw new FormatException(
                $"{where}.price_components: it has {components.Count}; give one for each type");
        }

        foreach (JsonNode? each in components)
        {
            JsonObject component = Object(each, $"{where}.price_components");
            Tidy(OcpiShape.Component, component, $"{where}.price_components", log);
            Upper(component, "type");
            Price(component, "price", log);
            Number(component, "vat", 4, log);
            RequireRange(component, "vat", 100);
            Number(component, "step_size", 0, log);
            RequireRange(component, "step_size", StepSizeMax);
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

            Restrict(restrictions, $"{where}.restrictions", log);
        }
    }

    private static void Restrict(JsonObject restrictions, string where, RecordLog log)
    {
        Tidy(OcpiShape.Restrictions, restrictions, where, log);
        Upper(restrictions, "reservation");
        foreach (string name in restrictions.Select(each => each.Key).ToArray())
        {
            switch (name)
            {
                case "start_time" or "end_time":
                    restrictions[name] = OcpiTimes.TimeOfDay(restrictions.Text(name))
                        ?? throw Wrong(restrictions, name, "a time of day such as 17:05");
                    break;
                case "start_date" or "end_date":
                    restrictions[name] = OcpiTimes.Date(restrictions.Text(name))
                        ?? throw Wrong(restrictions, name, "a date such as 2026-11-23");
                    break;
                case "day_of_week":
                    restrictions[name] = Days(restrictions);
                    break;
                case "reservation":
                    break;
                case "min_duration" or "max_duration":
                    Number(restrictions, name, 0, log);
                    break;
                default:
                    Number(restrictions, name, 3, log);
                    break;
            }
        }
    }

    private static JsonArray Days(JsonObject restrictions)
    {
        List<string> days = [];
        foreach (JsonNode? each in restrictions["day_of_week"] is JsonArray all
            ? all : new JsonArray(restrictions["day_of_week"]!.DeepClone()))
        {
            string text = each is JsonValue ? each.ToString().Trim().ToUpperInvariant() : "";
            days.Add(Enum.GetNames<Weekday>().Contains(text, StringComparer.OrdinalIgnoreCase)
                ? text
                : throw Wrong(restrictions, "day_of_week", "a list of days such as MONDAY"));
        }

        // The ledger stores at most seven. Shorter lists stay as they are, and keep their hash.
        bool isLong = days.Count > Enum.GetValues<Weekday>().Length;
        return [.. (isLong ? days.Distinct() : days).Select(each => (JsonNode)each)];
    }

    /// <summary>
    /// Normalizes the limits. A single number is allowed only if there is no VAT.
    /// </summary>
    private static void Limits(JsonObject tariff, RecordLog log)
    {
        foreach (string name in (string[])["min_price", "max_price"])
        {
            if (tariff[name] is JsonObject both)
            {
                Tidy(OcpiShape.Price, both, name, log);
                foreach (string part in both.Select(each => each.Key).ToArray())
                {
                    if (part != "taxes")
                    {
                        Price(both, part, log);
                    }
                }
            }
            else if (tariff[name] is not null)
            {
                Price(tariff, name, log);
                if (HasTaxes(tariff))
                {
                    throw Wrong(
                        tariff, name, "an object with excl_vat and incl_vat, which VAT requires");
                }

                decimal limit = tariff.Number(name)!.Value;
                tariff[name] = new JsonObject { ["excl_vat"] = limit, ["incl_vat"] = limit };
                log.Correct($"tariff: numeric '{name}' used with and without VAT", $"{limit}");
            }
        }
    }

    private static bool HasTaxes(JsonObject tariff) => List(tariff, "elements").Any(
        element => List(element!.AsObject(), "price_components").Any(
            each => each!.AsObject().Number("vat") is > 0));

    private static void Tidy(RecordShape shape, JsonObject part, string where, RecordLog log)
    {
        shape.Tidy(part, log);
        if (shape.Unknown(part).FirstOrDefault() is { } unknown)
        {
            throw new FormatException(
                $"{where}.{unknown}: unknown field that could affect the price; correct its name "
                + "or remove it");
        }
    }

    /// <summary>Rounds an amount, because a net price such as 0.59 / 1.19 never ends.</summary>
    private static void Price(JsonObject part, string name, RecordLog log)
    {
        Number(part, name, PriceDigits, log);
        RequireRange(part, name, PriceMax);
        if (part.Number(name) is { } price && Math.Round(price, PriceDigits) != price)
        {
            part[name] = Math.Round(price, PriceDigits);
            log.Correct("tariff: price rounded to six decimals", $"{name} {part[name]}");
        }
    }

    private static void RequireRange(JsonObject part, string name, int max)
    {
        if (part.Number(name) is { } number && (number < 0 || number > max))
        {
            throw Wrong(part, name, $"a number from 0 to {max}; correct it");
        }
    }

    /// <summary>Rewrites a number without an exponent, so that it is read exactly.</summary>
    private static void Number(JsonObject part, string name, int digits, RecordLog log)
    {
        if (part[name] is not { } given)
        {
            return;
        }

        string text = part.Text(name)?.Trim() ?? "";

        // "1,234" is ambiguous: the comma can separate thousands or decimals.
        int comma = text.IndexOf(',', StringComparison.Ordinal);
        bool isClear = comma < 0 || text.Length - comma - 1 != 3
            || text.StartsWith("0,", StringComparison.Ordinal);
        if (!isClear || part.Number(name) is not { } number)
        {
            throw Wrong(part, name, "a number such as 0.45");
        }

        decimal rounded = Math.Round(number, digits);
        number = Math.Abs(rounded - number) < Noise ? rounded : number;
        string plain = number.ToString("0.############", CultureInfo.InvariantCulture);
        if (given.GetValueKind() != JsonValueKind.Number)
        {
            log.Correct("tariff: string converted to a number", $"{name} {text}");
        }

        if (text != plain || given.GetValueKind() != JsonValueKind.Number)
        {
            part[name] = JsonNode.Parse(plain);
        }
    }

    private static void Time(JsonObject tariff, string name, RecordLog log)
    {
        if (tariff[name] is not null)
        {
            tariff[name] = OcpiTimes.Normalize(tariff.Text(name), log)
                ?? throw Wrong(tariff, name, "a timestamp such as 2026-11-23T12:00:00Z");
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

    /// <summary>Returns an array, wrapping a single object in one.</summary>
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
                throw new FormatException($"{name}: expected an array");
        }
    }

    private static JsonObject Object(JsonNode? json, string where) =>
        json as JsonObject ?? throw new FormatException($"{where}: expected an object");

    private static FormatException Wrong(JsonObject part, string name, string allowed) =>
        new($"{name}: {part[name]?.ToJsonString()} is not {allowed}");
}
