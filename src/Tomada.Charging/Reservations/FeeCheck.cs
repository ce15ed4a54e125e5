using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>A session that was reported late, and so may disprove a no-show fee.</summary>
/// <param name="Home">The driver's eMSP.</param>
/// <param name="Evse">Where it charged.</param>
/// <param name="Start">Its start on the ledger's clock.</param>
/// <param name="Leg">The reservation that a backend names, if any.</param>
/// <param name="Session">The ID of a station's session. It is null for a backend's CDR.</param>
/// <param name="StoredAt">The time of the newest block when it first met a gap in the history.
/// </param>
public sealed record FeeCheck(
    CompanyId Home, EvseId Evse, Timestamp Start, LegId? Leg = null, Digest? Session = null,
    Timestamp? StoredAt = null)
{
    public static Codec<FeeCheck> Codec { get; } = RecordCodec<FeeCheck>.Versioned(1)
        .Field(1, "home", x => x.Home, CompanyId.Codec)
        .Field(2, "evse", x => x.Evse, EvseId.Codec)
        .Field(3, "start", x => x.Start, Timestamp.Codec)
        .OptionalValue(4, "leg", x => x.Leg, LegId.Codec)
        .OptionalValue(5, "session", x => x.Session, Digest.Codec)
        .OptionalValue(6, "storedAt", x => x.StoredAt, Timestamp.Codec);

    /// <summary>The same for every report of one session.</summary>
    public Digest Id => Digest.Of(Codec.Encode(this with { StoredAt = null }));
}
