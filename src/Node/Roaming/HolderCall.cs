using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Peers.Calls;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Roaming;

/// <summary>Asks an eMSP whether the driver of a voucher has a reservation at its location.
/// </summary>
/// <param name="Authorization">The voucher's id.</param>
/// <param name="Start">The start of its session, or the present time.</param>
internal sealed record HolderCall(Digest Authorization, Timestamp Start)
{
    public static Codec<HolderCall> Codec { get; } = RecordCodec<HolderCall>.Versioned(1)
        .Field(1, "authorization", x => x.Authorization, Digest.Codec)
        .Field(2, "start", x => x.Start, Timestamp.Codec);

    public static PeerCall<HolderCall, HolderResult> Call { get; } =
        new(19, Codec, HolderResult.Codec);

    /// <summary>Lists the legs that the response may name. Both nodes compute them.</summary>
    public ImmutableArray<LegId> ListCandidates(HandlerLedger ledger, Voucher voucher)
    {
        LedgerState state = ledger.State();
        IEnumerable<EvseId> evses =
            (ledger.Locations(state).ById.GetValueOrDefault(voucher.Location)?.Evses ?? [])
            .Select(each => each.Evse);
        return [.. HolderPolicy.ListCandidates(state, voucher.Home, evses, Start)];
    }
}

/// <summary>What the eMSP knows about the reservations at the location.</summary>
/// <param name="Leg">The driver's next one, if there is one.</param>
/// <param name="Others">Otherwise, those that are certainly not the driver's. A node that is behind
/// or has lost the voucher cannot rule out every one.</param>
internal sealed record HolderResult(LegId? Leg, ImmutableArray<LegId>? Others = null)
{
    public static Codec<HolderResult> Codec { get; } = RecordCodec<HolderResult>.Versioned(1)
        .OptionalValue(1, "leg", x => x.Leg, LegId.Codec)
        .OptionalValue(
            2, "others", x => x.Others, Codecs.List(LegId.Codec, 1, ChargingLimits.NotHeldMax));
}
