using Tomada.Node.Peers.Calls;
using Tomada.Primitives.Encoding;
using Tomada.Settlement.Banks;

namespace Tomada.Node.Partners;

/// <summary>Sends a company's legal details and bank accounts to a partner.</summary>
/// <param name="Details">Empty if the company has not entered any.</param>
/// <param name="AsksBack">Whether the caller has just started, and may have lost the partner's.
/// </param>
internal sealed record DetailsCall(PaymentAccounts Details, bool AsksBack)
{
    public static Codec<DetailsCall> Codec { get; } = RecordCodec<DetailsCall>.Versioned(1)
        .Field(1, "details", x => x.Details, PaymentAccounts.Codec)
        .Field(2, "asksBack", x => x.AsksBack, Codecs.Bool);

    public static PeerCall<DetailsCall, DetailsResult> Call { get; } =
        new(90, Codec, DetailsResult.Codec);
}

/// <summary>The partner's response.</summary>
/// <param name="IsStored">False if the caller must retry.</param>
internal sealed record DetailsResult(bool IsStored)
{
    public static Codec<DetailsResult> Codec { get; } = RecordCodec<DetailsResult>.Versioned(1)
        .Field(1, "isStored", x => x.IsStored, Codecs.Bool);
}
