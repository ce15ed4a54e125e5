using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>OCPI 2.2.1 TariffDimensionType, all values.</summary>
public enum PriceDimension
{
    /// <summary>Price per kWh; step in Wh.</summary>
    Energy = 1,

    /// <summary>Price per hour of charging, or of a reservation; step in seconds.</summary>
    Time = 2,

    /// <summary>Price per session or reservation; no step.</summary>
    Flat = 3,

    /// <summary>Price per hour plugged in without charging; step in seconds.</summary>
    ParkingTime = 4,
}

/// <summary>OCPI 2.3.0 TaxIncluded.</summary>
public enum TaxIncluded
{
    /// <summary>Prices hold their taxes.</summary>
    Yes = 1,

    /// <summary>Taxes come on top of prices.</summary>
    No = 2,

    /// <summary>No tax applies (OCPI's N/A).</summary>
    NotApplicable = 3,
}

/// <summary>An OCPI PriceComponent with its tax rate.</summary>
/// <param name="Type">The dimension that is priced.</param>
/// <param name="PriceMicros">The price per kWh, per hour or as a flat fee, in millionths of the
/// currency.</param>
/// <param name="VatMicros">The tax rate, in millionths of the price (10% is 100000). Absent if no
/// rate is given.</param>
/// <param name="StepSize">The billing step, in Wh or seconds.</param>
public sealed record OcpiPrice(
    PriceDimension Type, long PriceMicros, int? VatMicros, int StepSize)
{
    public static Codec<OcpiPrice> Codec { get; } = RecordCodec<OcpiPrice>.Part()
        .Field(1, "type", x => x.Type, Codecs.Enum<PriceDimension>())
        .Field(2, "priceMicros", x => x.PriceMicros, Codecs.Long(0, 1_000_000_000_000))
        .OptionalValue(3, "vatMicros", x => x.VatMicros, Codecs.Int(0, 1_000_000))
        .Field(4, "stepSize", x => x.StepSize, Codecs.Int(1, 86_400));
}

/// <summary>
/// An OCPI TariffElement: price components that apply together while its restrictions are met.
/// </summary>
/// <param name="Components">One to four price components.</param>
/// <param name="Restrictions">The conditions under which the components apply. If absent, they
/// always apply.</param>
public sealed record OcpiElement(
    ImmutableArray<OcpiPrice> Components, PriceRestrictions? Restrictions = null)
{
    public static Codec<OcpiElement> Codec { get; } = RecordCodec<OcpiElement>.Part()
        .Field(
            1,
            "components",
            x => x.Components,
            Codecs.List(OcpiPrice.Codec, 1, 4).Convert(
                OnceEach, components => components, "components of different types"))
        .Optional(2, "restrictions", x => x.Restrictions, PriceRestrictions.Codec);

    private static ImmutableArray<OcpiPrice> OnceEach(ImmutableArray<OcpiPrice> components) =>
        components.Select(each => each.Type).Distinct().Count() == components.Length
            ? components
            : throw new FormatException("A type is there twice.");
}

/// <summary>An OCPI Price that is the minimum or maximum for a whole session.</summary>
/// <param name="BeforeTaxesMicros">The limit before taxes, in millionths of the currency.</param>
/// <param name="AfterTaxesMicros">The limit including taxes, in millionths of the currency. If
/// absent, taxes are scaled in proportion to the limited price.</param>
public sealed record PriceLimit(long BeforeTaxesMicros, long? AfterTaxesMicros)
{
    public static Codec<PriceLimit> Codec { get; } = RecordCodec<PriceLimit>.Part()
        .Field(
            1, "beforeTaxesMicros", x => x.BeforeTaxesMicros, Codecs.Long(0, 1_000_000_000_000))
        .OptionalValue(
            2, "afterTaxesMicros", x => x.AfterTaxesMicros, Codecs.Long(0, 1_000_000_000_000));
}

/// <summary>
/// A complete OCPI Tariff, with restrictions, price limits and taxes. A leg pins its hash, as it
/// does for a simple <see cref="Tariff"/>.
/// </summary>
/// <param name="Currency">The currency of all prices.</param>
/// <param name="TaxIncluded">Whether the prices include taxes.</param>
/// <param name="Elements">The tariff elements. Each dimension is priced by the first element that
/// applies and has a price for it.</param>
/// <param name="MinPrice">The minimum price of a session.</param>
/// <param name="MaxPrice">The maximum price of a session.</param>
/// <param name="TimeZones">The version of the IANA time zone database for local times, such as
/// 2026a. A leg pins it with the tariff, so a later version cannot change an agreed price.</param>
public sealed record OcpiTariff(
    Currency Currency,
    TaxIncluded TaxIncluded,
    ImmutableArray<OcpiElement> Elements,
    PriceLimit? MinPrice,
    PriceLimit? MaxPrice,
    string TimeZones)
{
    private const string Tag = "tomada/v1/tariff";

    public static Codec<OcpiTariff> Codec { get; } = RecordCodec<OcpiTariff>.Versioned(2)
        .Field(1, "currency", x => x.Currency, Currency.Codec)
        .Field(2, "taxIncluded", x => x.TaxIncluded, Codecs.Enum<TaxIncluded>())
        .Field(
            3,
            "elements",
            x => x.Elements,
            Codecs.List(OcpiElement.Codec, 1, LedgerLimits.OcpiElementsMax)
                .Convert(OcpiTariffSize.RequireField, elements => elements))
        .Optional(4, "minPrice", x => x.MinPrice, PriceLimit.Codec)
        .Optional(5, "maxPrice", x => x.MaxPrice, PriceLimit.Codec)
        .Field(6, "timeZones", x => x.TimeZones, Codecs.Text(1, 16));

    public Digest Hash() => Digest.Tagged(Tag, Codec.Encode(this));

    /// <summary>Whether a price depends on the local time or date.</summary>
    public bool UsesLocalTime() => Elements.Any(each => each.Restrictions?.IsLocal == true);

    /// <summary>
    /// Returns the tariff with the version of the time zones that the edition uses for opening
    /// hours. If no price depends on local time and the edition accepts the tariff's version, the
    /// tariff and its hash stay as they are.
    /// </summary>
    public OcpiTariff WithZonesOf(Edition edition) =>
        UsesLocalTime() || !edition.TimeZones.Contains(TimeZones)
            ? this with { TimeZones = LocalClock.VersionOf(edition) }
            : this;
}

/// <summary>
/// Publishes or updates one of the sender's tariffs, with the same ids as <see cref="PutTariff"/>.
/// It is rejected if its time zone database version differs from the network's. It is also rejected
/// if it restricts by current, which meter readings do not include.
/// </summary>
public sealed record PutOcpiTariff(TariffId Id, OcpiTariff Tariff) : Body
{
    public static new Codec<PutOcpiTariff> Codec { get; } = RecordCodec<PutOcpiTariff>.Versioned(1)
        .Field(1, "id", x => x.Id, TariffId.Codec)
        .Field(2, "tariff", x => x.Tariff, OcpiTariff.Codec);
}
