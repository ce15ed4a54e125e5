using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>The life of a trip. All but Waiting, Held and Confirmed are ends.</summary>
public enum TripState
{
    /// <summary>Every leg is held; owners are asked.</summary>
    Held = 1,

    /// <summary>Every owner accepted.</summary>
    Confirmed = 2,

    /// <summary>One owner refused; every leg is released.</summary>
    Refused = 3,

    /// <summary>The deadline passed first; every leg is released.</summary>
    Expired = 4,

    /// <summary>Every leg was fulfilled.</summary>
    Completed = 5,

    /// <summary>Every leg has ended, at least one of them unfulfilled.</summary>
    Partial = 6,

    /// <summary>Its home took back every leg, before or after it was confirmed.</summary>
    Canceled = 7,

    /// <summary>Somebody else has its time; it is held as soon as that is free.</summary>
    Waiting = 8,
}

/// <summary>The life of a leg. A confirmed leg has exactly one end.</summary>
public enum LegState
{
    Held = 1,

    /// <summary>Its owner accepted; the trip still waits for others.</summary>
    Accepted = 2,

    Confirmed = 3,

    /// <summary>A session runs.</summary>
    Charging = 4,

    /// <summary>End: the trip was refused or expired.</summary>
    Released = 5,

    /// <summary>End: a session took place.</summary>
    Fulfilled = 6,

    /// <summary>End: the window and its grace passed without a session.</summary>
    Unused = 7,

    /// <summary>End: its owner could not keep it, and owes the penalty.</summary>
    Broken = 8,

    /// <summary>End: its home took it back in time, at no fee.</summary>
    Canceled = 9,

    /// <summary>End: a trip that was confirmed instead of it took its place.</summary>
    Replaced = 10,

    /// <summary>Nothing is held: its trip is on the waiting list.</summary>
    Waiting = 11,
}

/// <summary>A leg on the ledger.</summary>
/// <param name="Number">From 1, in driving order.</param>
/// <param name="Request">What was asked and is promised.</param>
/// <param name="State">Where it stands.</param>
/// <param name="Attempt">Sessions started so far.</param>
/// <param name="GivenUpAt">When its home said that nobody comes, too late to take it back; its
/// owner may free it.</param>
/// <param name="ReplacedBy">The trip that was confirmed in its place. Edition 1 does not say it.
/// </param>
/// <param name="Price">What the rules computed that the leg can cost as its CPO accepted it; the
/// CPO's penalty is a share of it. Absent before edition 3 and at the eMSP's own EVSEs.</param>
/// <param name="Faulted">True if a fault of the station ended an attempt, if the window began
/// during an outage that a recovery ended, or if the CPO moved the leg during its window. The leg
/// then has no no-show fee.</param>
/// <param name="MovedFrom">The EVSE that was reserved first. Present if the CPO moved the leg.
/// </param>
/// <param name="Moves">How often the CPO moved the leg. Absent if it never did.</param>
/// <param name="ReportBy">The last block time at which the CPO can report or revoke the session.
/// Present after UseLeg.</param>
public sealed record Leg(
    int Number,
    LegRequest Request,
    LegState State,
    int Attempt,
    Timestamp? GivenUpAt = null,
    TripId? ReplacedBy = null,
    Money? Price = null,
    bool? Faulted = null,
    EvseId? MovedFrom = null,
    int? Moves = null,
    Timestamp? ReportBy = null)
{
    public static Codec<Leg> Codec { get; } = RecordCodec<Leg>.Part()
        .Field(1, "number", x => x.Number, Codecs.Int(1, LegId.NumberMax))
        .Field(2, "request", x => x.Request, LegRequest.Codec)
        .Field(3, "state", x => x.State, Codecs.Enum<LegState>())
        .Field(4, "attempt", x => x.Attempt, Codecs.Int(0, SessionId.AttemptMax))
        .OptionalValue(5, "givenUpAt", x => x.GivenUpAt, Timestamp.Codec)
        .OptionalValue(6, "replacedBy", x => x.ReplacedBy, TripId.Codec)
        .OptionalValue(7, "price", x => x.Price, Money.Codec)
        .OptionalValue(8, "faulted", x => x.Faulted, Codecs.Bool)
        .OptionalValue(9, "movedFrom", x => x.MovedFrom, EvseId.Codec)
        .OptionalValue(10, "moves", x => x.Moves, Codecs.Int(1, LedgerLimits.LegMovesMax))
        .OptionalValue(11, "reportBy", x => x.ReportBy, Timestamp.Codec);

    /// <summary>The company whose EVSE it is.</summary>
    public CompanyId Owner => Request.Evse.Company;

    /// <summary>Whether another trip can take its place; that happens once.</summary>
    public bool IsReplaceable =>
        State is LegState.Confirmed or LegState.Broken && ReplacedBy is null;
}

/// <summary>A trip on the ledger.</summary>
/// <param name="Id">Id of its ProposeTrip.</param>
/// <param name="Home">The company that asked and pays.</param>
/// <param name="Driver">Pseudonym of the driver, for this trip only.</param>
/// <param name="State">Where it stands.</param>
/// <param name="ProposedAt">Block time of its ProposeTrip.</param>
/// <param name="DecideBy">From this block time on an undecided trip is expired.</param>
/// <param name="Legs">In driving order.</param>
/// <param name="Replaces">The trip whose legs end when this one is confirmed.</param>
/// <param name="Waiting">While it waits: what for, and its place.</param>
/// <param name="ReplacedLeg">The one leg of that trip which ends; absent: all that still
/// can.</param>
public sealed record Trip(
    TripId Id,
    CompanyId Home,
    Digest Driver,
    TripState State,
    Timestamp ProposedAt,
    Timestamp DecideBy,
    ImmutableArray<Leg> Legs,
    TripId? Replaces = null,
    WaitingTrip? Waiting = null,
    int? ReplacedLeg = null)
{
    public static Codec<Trip> Codec { get; } = RecordCodec<Trip>.Versioned(1)
        .Field(1, "id", x => x.Id, TripId.Codec)
        .Field(2, "home", x => x.Home, CompanyId.Codec)
        .Field(3, "driver", x => x.Driver, Digest.Codec)
        .Field(4, "state", x => x.State, Codecs.Enum<TripState>())
        .Field(5, "proposedAt", x => x.ProposedAt, Timestamp.Codec)
        .Field(6, "decideBy", x => x.DecideBy, Timestamp.Codec)
        .Field(7, "legs", x => x.Legs, Codecs.List(Leg.Codec, 1, LegId.NumberMax))
        .OptionalValue(8, "replaces", x => x.Replaces, TripId.Codec)
        .Optional(9, "waiting", x => x.Waiting, WaitingTrip.Codec)
        .OptionalValue(10, "replacedLeg", x => x.ReplacedLeg, Codecs.Int(1, LegId.NumberMax));
}

/// <summary>A stretch of an EVSE's time that belongs to a leg.</summary>
public sealed record Booking(TimeWindow Window, LegId Leg)
{
    public static Codec<Booking> Codec { get; } = RecordCodec<Booking>.Part()
        .Field(1, "window", x => x.Window, TimeWindow.Codec)
        .Field(2, "leg", x => x.Leg, LegId.Codec);
}
