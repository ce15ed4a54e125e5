using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>A tariff of either kind. Exactly one of the two fields is present.</summary>
/// <param name="Simple">A tariff without restrictions or taxes.</param>
/// <param name="Ocpi">A complete OCPI tariff.</param>
public sealed record TariffContent(Tariff? Simple, OcpiTariff? Ocpi)
{
    public static Codec<TariffContent> Codec { get; } = RecordCodec<TariffContent>.Part()
        .Optional(1, "simple", x => x.Simple, Tariff.Codec)
        .Optional(2, "ocpi", x => x.Ocpi, OcpiTariff.Codec);

    public Currency Currency => Simple?.Currency ?? Ocpi!.Currency;

    /// <summary>Returns the tariff with this hash, or null if it is not in the state.</summary>
    public static TariffContent? Find(LedgerState state, Digest hash) => Of(
        state.Tariffs.GetValueOrDefault(hash), state.OcpiTariffs.GetValueOrDefault(hash));

    public Digest Hash() => Simple?.Hash() ?? Ocpi!.Hash();

    /// <summary>Returns whether this is exactly one tariff, and has this hash.</summary>
    public bool Matches(Digest hash) => (Simple is null) != (Ocpi is null) && Hash() == hash;

    internal static TariffContent? Of(Tariff? simple, OcpiTariff? ocpi) =>
        simple is null && ocpi is null ? null : new TariffContent(simple, ocpi);
}
