using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>Who goes first within a block. It never takes away a confirmed leg.</summary>
public enum PriorityClass
{
    /// <summary>Cannot reach any other station; costs a quota.</summary>
    Emergency = 0,

    Normal = 1,

    Flexible = 2,
}

/// <summary>Why an owner refuses a leg: a closed list, so that refusals can be compared.</summary>
public enum RefusalReason
{
    Occupied = 1,
    Faulted = 2,
    Inoperative = 3,
    StationUnreachable = 4,
    StationRefused = 5,
}

/// <summary>A request for one charging stop.</summary>
/// <param name="Evse">The EVSE to reserve.</param>
/// <param name="Window">The reservation window. It starts and ends on multiples of gridMs.</param>
/// <param name="EnergyWh">The requested energy, in Wh.</param>
/// <param name="Tariff">The hash of the tariff that the leg pins.</param>
/// <param name="PriceCap">The most that the CPO can charge for the window. It counts against the
/// eMSP's credit limit.</param>
/// <param name="SecretHash">The SHA-256 hash of the secret that the car presents to the charging
/// station.</param>
/// <param name="Connector">The connector number, for an EVSE whose connectors have their own
/// tariffs. If absent, the EVSE's tariff applies.</param>
public sealed record LegRequest(
    EvseId Evse,
    TimeWindow Window,
    long EnergyWh,
    Digest Tariff,
    Money PriceCap,
    Digest SecretHash,
    int? Connector = null)
{
    public static Codec<LegRequest> Codec { get; } = RecordCodec<LegRequest>.Part()
        .Field(1, "evse", x => x.Evse, EvseId.Codec)
        .Field(2, "window", x => x.Window, TimeWindow.Codec)
        .Field(3, "energyWh", x => x.EnergyWh, Codecs.Long(1, LedgerLimits.EnergyWhMax))
        .Field(4, "tariff", x => x.Tariff, Digest.Codec)
        .Field(5, "priceCap", x => x.PriceCap, Money.Codec)
        .Field(6, "secretHash", x => x.SecretHash, Digest.Codec)
        .OptionalValue(
            7, "connector", x => x.Connector, Codecs.Int(1, LedgerLimits.ConnectorsMax));

    /// <summary>The hash that commits to a secret of 32 bytes.</summary>
    public static Digest HashSecret(byte[] secret) => Digest.Tagged("tomada/v1/secret", secret);
}

/// <summary>The eMSP requests all legs of a trip at once.</summary>
/// <param name="Driver">The driver's pseudonym for this trip. Only the eMSP can link it to a
/// car.</param>
/// <param name="Priority">The priority, which orders the trips within a block.</param>
/// <param name="DecideWithinMs">The time that the CPOs have to respond, counted from the block that
/// includes the trip. It is limited by decisionMaxMs.</param>
/// <param name="Legs">The legs in driving order, with ascending windows.</param>
/// <param name="Replaces">The sender's trip to replace, which must be confirmed or have a broken
/// leg. Its legs remain valid until the new trip is confirmed, and are canceled in that
/// block.</param>
/// <param name="Wait">Puts the trip on the waiting list if a window is taken. If absent, such a
/// trip is rejected.</param>
/// <param name="ReplacedLeg">The number of the leg to replace. If absent, the whole trip is
/// replaced.</param>
public sealed record ProposeTrip(
    Digest Driver,
    PriorityClass Priority,
    long DecideWithinMs,
    ImmutableArray<LegRequest> Legs,
    TripId? Replaces = null,
    WaitRequest? Wait = null,
    int? ReplacedLeg = null) : Body
{
    public static new Codec<ProposeTrip> Codec { get; } = RecordCodec<ProposeTrip>.Versioned(1)
        .Field(1, "driver", x => x.Driver, Digest.Codec)
        .Field(2, "priority", x => x.Priority, Codecs.Enum<PriorityClass>())
        .Field(3, "decideWithinMs", x => x.DecideWithinMs, Codecs.Long(1_000, 3_600_000))
        .Field(4, "legs", x => x.Legs, Codecs.List(LegRequest.Codec, 1, LegId.NumberMax))
        .OptionalValue(5, "replaces", x => x.Replaces, TripId.Codec)
        .Optional(6, "wait", x => x.Wait, WaitRequest.Codec)
        .OptionalValue(7, "replacedLeg", x => x.ReplacedLeg, Codecs.Int(1, LegId.NumberMax));
}

/// <summary>
/// The eMSP cancels a trip or one of its legs. Canceling before the lead time is free. A later
/// cancellation can incur a no-show fee.
/// </summary>
/// <param name="Trip">One of the sender's trips that has not ended.</param>
/// <param name="Leg">The number of a confirmed leg. If absent, all legs that can still be canceled
/// are canceled.</param>
public sealed record CancelTrip(TripId Trip, int? Leg = null) : Body
{
    public static new Codec<CancelTrip> Codec { get; } = RecordCodec<CancelTrip>.Versioned(1)
        .Field(1, "trip", x => x.Trip, TripId.Codec)
        .OptionalValue(2, "leg", x => x.Leg, Codecs.Int(1, LegId.NumberMax));
}

/// <summary>The CPO accepts or rejects one held leg.</summary>
/// <param name="Leg">A held leg at one of the sender's EVSEs.</param>
/// <param name="Refused">The reason for the rejection. Absent if the CPO accepts.</param>
public sealed record AnswerLeg(LegId Leg, RefusalReason? Refused) : Body
{
    public static new Codec<AnswerLeg> Codec { get; } = RecordCodec<AnswerLeg>.Versioned(1)
        .Field(1, "leg", x => x.Leg, LegId.Codec)
        .OptionalValue(2, "refused", x => x.Refused, Codecs.Enum<RefusalReason>());

    public bool Accepted => Refused is null;
}
