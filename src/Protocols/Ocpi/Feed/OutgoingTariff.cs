using System.Globalization;
using System.Text.Json.Nodes;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Ocpi.Feed;

/// <summary>Writes a ledger tariff of either kind as an OCPI Tariff.</summary>
internal static class OutgoingTariff
{
    private const decimal Million = 1_000_000;
    private const decimal Thousand = 1_000;
    private const decimal MicrosPerPercent = 10_000;
    private const int PriceDecimals = 6;

    /// <summary>Writes a CPO's tariff for a backend.</summary>
    public static JsonObject Write(
        OcpiConnection connection, CompanyId cpo, TariffContent content, string id,
        DateTimeOffset updated)
    {
        OcpiParty party = connection.PartyOf(cpo);
        return Write(
            content, id, party.CountryCode, party.PartyId, updated,
            connection.Version >= OcpiVersion.V230)
            .With("type", connection switch
            {
                { IsPaymentProvider: true } => "AD_HOC_PAYMENT",
                { IsOutside: true, Version: >= OcpiVersion.V221 } => "REGULAR",
                _ => null,
            });
    }

    /// <summary>Writes a tariff in the form of OCPI 2.2.1.</summary>
    /// <param name="content">The tariff.</param>
    /// <param name="id">Its OCPI ID.</param>
    /// <param name="countryCode">The country code of its party.</param>
    /// <param name="partyId">The ID of its party.</param>
    /// <param name="updated">When it last changed.</param>
    /// <param name="is230">Whether the backend knows <c>tax_included</c>. Otherwise, prices that
    /// include taxes are converted to prices before taxes.</param>
    public static JsonObject Write(
        TariffContent content, string id, string countryCode, string partyId,
        DateTimeOffset updated, bool is230 = false)
    {
        OcpiTariff tariff = Read(content);
        return new JsonObject
        {
            ["country_code"] = countryCode,
            ["party_id"] = partyId,
            ["id"] = id,
            ["currency"] = tariff.Currency.ToString(),
            ["elements"] = FeedJson.ListOf(tariff.Elements.Select(element => new JsonObject
            {
                ["price_components"] = FeedJson.ListOf(
                    element.Components.Select(each => Write(each, tariff.TaxIncluded, is230))),
            }.With("restrictions", Write(element.Restrictions)))),
            ["last_updated"] = OcpiJson.Time(updated),
        }
            .With("min_price", Write(tariff.MinPrice))
            .With("max_price", Write(tariff.MaxPrice))
            .With("tax_included", is230 ? NameOf(tariff.TaxIncluded) : null);
    }

    /// <summary>Returns the prices of a tariff as they are sent.</summary>
    public static OcpiTariff Read(TariffContent content) =>
        content.Ocpi ?? Convert(content.Simple!);

    // In a simple tariff, only the first component of each dimension counts.
    private static OcpiTariff Convert(Tariff simple) => new(
        simple.Currency,
        TaxIncluded.NotApplicable,
        [
            new OcpiElement(
            [
                .. simple.Elements.SelectMany(each => each.Components).DistinctBy(each => each.Type)
                    .Select(each => new OcpiPrice(
                        (PriceDimension)each.Type, each.PriceMicros, null, each.StepSize)),
            ]),
        ],
        null,
        null,
        ZoneData.First);

    private static string NameOf(TaxIncluded tax) => tax switch
    {
        TaxIncluded.Yes => "YES",
        TaxIncluded.No => "NO",
        _ => "N/A",
    };

    private static JsonObject Write(OcpiPrice component, TaxIncluded tax, bool is230)
    {
        int? vat = tax == TaxIncluded.NotApplicable ? null : component.VatMicros;
        decimal price = tax == TaxIncluded.Yes && !is230
            ? Math.Round(
                component.PriceMicros / (Million + (vat ?? 0)), PriceDecimals,
                MidpointRounding.ToEven)
            : component.PriceMicros / Million;
        return new JsonObject
        {
            ["type"] = EnumNames.UpperSnake(component.Type.ToString()),
            ["price"] = price,
            ["step_size"] = component.StepSize,
        }.With("vat", vat / MicrosPerPercent);
    }

    private static JsonObject? Write(PriceLimit? limit) => limit is null
        ? null
        : new JsonObject { ["excl_vat"] = limit.BeforeTaxesMicros / Million }
            .With("incl_vat", limit.AfterTaxesMicros / Million);

    private static JsonObject? Write(PriceRestrictions? limits) => limits is null
        ? null
        : new JsonObject()
            .With("start_time", limits.StartTime?.ToString("HH:mm", CultureInfo.InvariantCulture))
            .With("end_time", limits.EndTime?.ToString("HH:mm", CultureInfo.InvariantCulture))
            .With("start_date", limits.StartDate?.ToString("O", CultureInfo.InvariantCulture))
            .With("end_date", limits.EndDate?.ToString("O", CultureInfo.InvariantCulture))
            .With("min_kwh", limits.MinWh / Thousand)
            .With("max_kwh", limits.MaxWh / Thousand)
            .With("min_current", limits.MinCurrentMa / Thousand)
            .With("max_current", limits.MaxCurrentMa / Thousand)
            .With("min_power", limits.MinPowerW / Thousand)
            .With("max_power", limits.MaxPowerW / Thousand)
            .With("min_duration", limits.MinDurationS)
            .With("max_duration", limits.MaxDurationS)
            .With("day_of_week", FeedJson.ListOf(
                limits.Days.Select(day => JsonValue.Create(EnumNames.UpperSnake(day.ToString())))))
            .With(
                "reservation",
                limits.Reservation is { } kind ? EnumNames.UpperSnake(kind.ToString()) : null);
}
