using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// Whether an EVSE is offered to the network; the values of OCPI's Status that matter here.
/// </summary>
public enum Availability
{
    Available = 1,
    Inoperative = 2,
    OutOfOrder = 3,
}

/// <summary>How firmly an EVSE holds a reservation. The firmest comes first.</summary>
public enum ReservationGuarantee
{
    /// <summary>The charging station rejects every other driver during the reservation.</summary>
    Locked = 1,

    /// <summary>
    /// The network rejects its other drivers, but the CPO's own customers can take the EVSE. The
    /// CPO then moves the reservation or owes the penalty.
    /// </summary>
    Promised = 2,

    /// <summary>The EVSE takes no reservations. Drivers charge with a card or an app.</summary>
    None = 3,
}

/// <summary>An OCPI Connector: one socket or cable of an EVSE.</summary>
/// <param name="Number">The connector's number within its EVSE.</param>
/// <param name="Standard">The connector type.</param>
/// <param name="PowerType">The type of current.</param>
/// <param name="MaxPowerW">The maximum power (OCPI max_electric_power), in W.</param>
/// <param name="Tariff">The connector's own tariff. If absent, the EVSE's tariff applies.</param>
public sealed record Connector(
    int Number,
    ConnectorStandard Standard,
    PowerType PowerType,
    int MaxPowerW,
    TariffId? Tariff = null)
{
    public static Codec<Connector> Codec { get; } = RecordCodec<Connector>.Part()
        .Field(1, "number", x => x.Number, Codecs.Int(1, LedgerLimits.ConnectorsMax))
        .Field(2, "standard", x => x.Standard, ConnectorStandards.Codec)
        .Field(3, "powerType", x => x.PowerType, ConnectorStandards.PowerTypeCodec)
        .Field(4, "maxPowerW", x => x.MaxPowerW, Codecs.Int(1, LedgerLimits.PowerWMax))
        .OptionalValue(5, "tariff", x => x.Tariff, TariffId.Codec);
}

/// <summary>Publishes or updates one of the sender's locations (OCPI Location).</summary>
/// <param name="Location">The location id. Its company must be the sender.</param>
/// <param name="Name">The name shown to drivers.</param>
/// <param name="Address">The street and number, or the kilometer marker of a highway.</param>
/// <param name="City">The city.</param>
/// <param name="LatitudeE6">The latitude, in millionths of a degree.</param>
/// <param name="LongitudeE6">The longitude, in millionths of a degree.</param>
/// <param name="TimeZone">The IANA time zone, such as America/Bahia.</param>
/// <param name="Hours">The opening hours. If absent, the location is always open.</param>
public sealed record PutLocation(
    LocationId Location,
    string Name,
    string Address,
    string City,
    int LatitudeE6,
    int LongitudeE6,
    string TimeZone,
    OpenHours? Hours = null) : Body
{
    public static new Codec<PutLocation> Codec { get; } = RecordCodec<PutLocation>.Versioned(1)
        .Field(1, "location", x => x.Location, LocationId.Codec)
        .Field(2, "name", x => x.Name, Codecs.Text(1, LedgerLimits.TextMax))
        .Field(3, "address", x => x.Address, Codecs.Text(1, LedgerLimits.TextMax))
        .Field(4, "city", x => x.City, Codecs.Text(1, LedgerLimits.TextMax))
        .Field(5, "latitudeE6", x => x.LatitudeE6, Codecs.Int(-90_000_000, 90_000_000))
        .Field(6, "longitudeE6", x => x.LongitudeE6, Codecs.Int(-180_000_000, 180_000_000))
        .Field(7, "timeZone", x => x.TimeZone, Codecs.Text(1, 64))
        .Optional(8, "hours", x => x.Hours, OpenHours.Codec);
}

/// <summary>Publishes or updates one of the sender's EVSEs.</summary>
/// <param name="Evse">The EVSE id. Its company must be the sender.</param>
/// <param name="Location">An existing location of the same company.</param>
/// <param name="StationKey">The Ed25519 key that signs the sessions and meter readings of this
/// EVSE. All zeros if the CPO's backend operates the EVSE and reports its sessions.</param>
/// <param name="Connectors">The connectors, in ascending order of their numbers.</param>
/// <param name="Tariff">An existing tariff of the same company.</param>
/// <param name="Label">The number or name printed on the EVSE (OCPI physical_reference).</param>
/// <param name="MeterKey">The SHA-256 hash of the meter's public key, in DER encoding
/// (SubjectPublicKeyInfo). Signed meter values count only if this key signed them.</param>
/// <param name="Keeps">How firmly the EVSE holds a reservation. Absent means LOCKED.</param>
public sealed record PutEvse(
    EvseId Evse,
    LocationId Location,
    PublicKey? StationKey,
    ImmutableArray<Connector> Connectors,
    TariffId Tariff,
    string? Label = null,
    Digest? MeterKey = null,
    ReservationGuarantee? Keeps = null) : Body
{
    public static new Codec<PutEvse> Codec { get; } = RecordCodec<PutEvse>.Versioned(1)
        .Field(1, "evse", x => x.Evse, EvseId.Codec)
        .Field(2, "location", x => x.Location, LocationId.Codec)
        .Field(
            3,
            "stationKey",
            x => x.StationKey,
            PublicKey.Codec.Convert<PublicKey?>(key => key, key => key ?? NoKey))
        .Field(
            4,
            "connectors",
            x => x.Connectors,
            Codecs.List(Connector.Codec, 1, LedgerLimits.ConnectorsMax))
        .Field(5, "tariff", x => x.Tariff, TariffId.Codec)
        .Optional(6, "label", x => x.Label, Codecs.Text(1, LedgerLimits.LabelMax))
        .OptionalValue(7, "meterKey", x => x.MeterKey, Digest.Codec)
        .OptionalValue(8, "keeps", x => x.Keeps, Codecs.Enum<ReservationGuarantee>());

    /// <summary>The encoding of an EVSE without a station key. The field is always present.
    /// </summary>
    public static PublicKey NoKey => new(Digest.Zero);

    // Zeros become null here, so that a body acts the same before and after it is encoded.
    public PublicKey? StationKey { get; init => field = OrNull(value); } = OrNull(StationKey);

    /// <summary>How firmly the EVSE holds a reservation, with the default applied.</summary>
    public ReservationGuarantee Guarantee => Keeps ?? ReservationGuarantee.Locked;

    /// <summary>Whether the CPO reports the sessions, because no station key signs them.</summary>
    public bool IsAtBackend => StationKey is null;

    /// <summary>Whether it needs <see cref="Edition.DescribesEvsesFully"/>.</summary>
    internal bool IsFullyDescribed => Label is not null || MeterKey is not null
        || Connectors.Any(each => !each.Standard.IsOriginal() || !each.PowerType.IsOriginal());

    private static PublicKey? OrNull(PublicKey? key) => key == NoKey ? null : key;
}

/// <summary>
/// Withdraws one of the sender's EVSEs. It can no longer be reserved, but existing reservations
/// remain valid. It is removed from the state with the last trip that refers to it, and a location
/// is removed with its last EVSE. PutEvse publishes it again.
/// </summary>
public sealed record WithdrawEvse(EvseId Evse) : Body
{
    public static new Codec<WithdrawEvse> Codec { get; } = RecordCodec<WithdrawEvse>.Versioned(1)
        .Field(1, "evse", x => x.Evse, EvseId.Codec);
}

/// <summary>
/// Removes one of the sender's locations that has no EVSEs. A location that has EVSEs is removed
/// with the last of them.
/// </summary>
public sealed record WithdrawLocation(LocationId Location) : Body
{
    public static new Codec<WithdrawLocation> Codec { get; } =
        RecordCodec<WithdrawLocation>.Versioned(1)
            .Field(1, "location", x => x.Location, LocationId.Codec);
}

/// <summary>Sets whether an EVSE is offered for reservations, and until when.</summary>
/// <param name="Evse">One of the sender's EVSEs.</param>
/// <param name="Availability">The availability. AVAILABLE is a binding offer by the CPO.</param>
/// <param name="ValidUntil">The time at which the offer expires unless it is renewed.</param>
/// <param name="Reservable">False if the EVSE stays in service but takes no new reservations.
/// Absent means true.</param>
public sealed record SetEvseAvailability(
    EvseId Evse, Availability Availability, Timestamp ValidUntil, bool? Reservable = null) : Body
{
    public static new Codec<SetEvseAvailability> Codec { get; } =
        RecordCodec<SetEvseAvailability>.Versioned(1)
        .Field(1, "evse", x => x.Evse, EvseId.Codec)
        .Field(2, "availability", x => x.Availability, Codecs.Enum<Availability>())
        .Field(3, "validUntil", x => x.ValidUntil, Timestamp.Codec)
        .OptionalValue(4, "reservable", x => x.Reservable, Codecs.Bool);
}
