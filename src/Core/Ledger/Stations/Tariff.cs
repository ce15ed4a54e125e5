using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>OCPI 2.2.1 TariffDimensionType, the values that this network admits so far.</summary>
public enum TariffDimension
{
    /// <summary>Price per kWh; step in Wh.</summary>
    Energy = 1,

    /// <summary>Price per hour of charging; step in seconds.</summary>
    Time = 2,

    /// <summary>Price per session; no step.</summary>
    Flat = 3,
}

/// <summary>An OCPI PriceComponent.</summary>
/// <param name="Type">The dimension that is priced.</param>
/// <param name="PriceMicros">The price per kWh, hour or session, in millionths of the
/// currency.</param>
/// <param name="StepSize">The billing step, in Wh or seconds.</param>
public sealed record PriceComponent(TariffDimension Type, long PriceMicros, int StepSize)
{
    public static Codec<PriceComponent> Codec { get; } = RecordCodec<PriceComponent>.Part()
        .Field(1, "type", x => x.Type, Codecs.Enum<TariffDimension>())
        .Field(2, "priceMicros", x => x.PriceMicros, Codecs.Long(0, 1_000_000_000_000))
        .Field(3, "stepSize", x => x.StepSize, Codecs.Int(1, 86_400));
}

/// <summary>An OCPI TariffElement: price components that apply together.</summary>
public sealed record TariffElement(ImmutableArray<PriceComponent> Components)
{
    public static Codec<TariffElement> Codec { get; } = RecordCodec<TariffElement>.Part()
        .Field(
            1,
            "components",
            x => x.Components,
            Codecs.List(PriceComponent.Codec, 1, LedgerLimits.TariffElementsMax));
}

/// <summary>
/// A simple OCPI Tariff, without restrictions or taxes. A leg pins the hash of this content, so
/// later changes do not affect existing reservations.
/// </summary>
public sealed record Tariff(Currency Currency, ImmutableArray<TariffElement> Elements)
{
    private const string Tag = "tomada/v1/tariff";

    public static Codec<Tariff> Codec { get; } = RecordCodec<Tariff>.Versioned(1)
        .Field(1, "currency", x => x.Currency, Currency.Codec)
        .Field(
            2,
            "elements",
            x => x.Elements,
            Codecs.List(TariffElement.Codec, 1, LedgerLimits.TariffElementsMax));

    public Digest Hash() => Digest.Tagged(Tag, Codec.Encode(this));
}

/// <summary>
/// Removes one of the sender's tariffs. None of its EVSEs may still use the tariff. Existing
/// reservations that pinned it are still priced by it.
/// </summary>
public sealed record WithdrawTariff(TariffId Id) : Body
{
    public static new Codec<WithdrawTariff> Codec { get; } =
        RecordCodec<WithdrawTariff>.Versioned(1).Field(1, "id", x => x.Id, TariffId.Codec);
}

/// <summary>Publishes or updates one of the sender's tariffs.</summary>
public sealed record PutTariff(TariffId Id, Tariff Tariff) : Body
{
    public static new Codec<PutTariff> Codec { get; } = RecordCodec<PutTariff>.Versioned(1)
        .Field(1, "id", x => x.Id, TariffId.Codec)
        .Field(2, "tariff", x => x.Tariff, Tariff.Codec);
}
