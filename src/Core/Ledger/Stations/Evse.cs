using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>An EVSE on the ledger: as published, with its present offer.</summary>
/// <param name="Published">The last PutEvse.</param>
/// <param name="Availability">INOPERATIVE until the owner offers it.</param>
/// <param name="AvailableUntil">End of that word's validity.</param>
/// <param name="Withdrawn">True from WithdrawEvse until it is published again; else absent.</param>
/// <param name="Reservable">False while the CPO has paused new reservations; else absent.</param>
public sealed record Evse(
    PutEvse Published,
    Availability Availability,
    Timestamp AvailableUntil,
    bool? Withdrawn = null,
    bool? Reservable = null)
{
    public static Codec<Evse> Codec { get; } = RecordCodec<Evse>.Versioned(1)
        .Field(1, "published", x => x.Published, PutEvse.Codec)
        .Field(2, "availability", x => x.Availability, Codecs.Enum<Availability>())
        .Field(3, "availableUntil", x => x.AvailableUntil, Timestamp.Codec)
        .OptionalValue(4, "withdrawn", x => x.Withdrawn, Codecs.Bool)
        .OptionalValue(5, "reservable", x => x.Reservable, Codecs.Bool);

    public bool IsWithdrawn => Withdrawn == true;

    /// <summary>Whether a hold may be made on it at this block time.</summary>
    public bool IsOffered(Timestamp now) =>
        IsInService(now) && Reservable != false && Published.Keeps != ReservationGuarantee.None;

    /// <summary>Whether the CPO publishes it as working, with or without reservations.</summary>
    public bool IsInService(Timestamp now) =>
        Availability == Availability.Available && now < AvailableUntil;
}
