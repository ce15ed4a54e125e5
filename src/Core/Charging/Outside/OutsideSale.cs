using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>What an eMSP outside the network owes for one session. It names no driver.</summary>
/// <param name="Leg">The leg of the session's voucher.</param>
/// <param name="Party">The eMSP.</param>
/// <param name="Evse">The EVSE.</param>
/// <param name="EndedAt">The session's end.</param>
/// <param name="Parts">The amounts by tax rate.</param>
/// <param name="IsReverseCharged">Whether the eMSP accounts for the tax.</param>
public sealed record OutsideSale(
    LegId Leg, CompanyId Party, EvseId Evse, Timestamp EndedAt, ImmutableArray<TaxPart> Parts,
    bool IsReverseCharged)
{
    public static Codec<OutsideSale> Codec { get; } = RecordCodec<OutsideSale>.Versioned(1)
        .Field(1, "leg", x => x.Leg, LegId.Codec)
        .Field(2, "party", x => x.Party, CompanyId.Codec)
        .Field(3, "evse", x => x.Evse, EvseId.Codec)
        .Field(4, "endedAt", x => x.EndedAt, Timestamp.Codec)
        .Field(5, "parts", x => x.Parts, Codecs.List(TaxPart.Codec, 1, PriceLimits.RebateSumsMax))
        .Field(6, "isReverseCharged", x => x.IsReverseCharged, Codecs.Bool);

    public TaxPart Sum => Parts.Aggregate((sum, each) => sum.Plus(each))!;
}
