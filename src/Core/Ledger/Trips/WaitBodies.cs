using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>The time limit and the alternatives for a trip on the waiting list.</summary>
/// <param name="Until">The block time at which the trip expires. It expires earlier if it is too
/// late for every choice.</param>
/// <param name="Others">The alternatives in order of preference, such as another EVSE or a later
/// hour. Each has as many legs as the trip.</param>
public sealed record WaitRequest(
    Timestamp Until, ImmutableArray<ImmutableArray<LegRequest>> Others)
{
    public static Codec<WaitRequest> Codec { get; } = RecordCodec<WaitRequest>.Part()
        .Field(1, "until", x => x.Until, Timestamp.Codec)
        .Field(2, "others", x => x.Others, Codecs.List(ChoiceCodec, 0, LedgerLimits.ChoicesMax));

    internal static Codec<ImmutableArray<LegRequest>> ChoiceCodec =>
        Codecs.List(LegRequest.Codec, 1, LegId.NumberMax);
}

/// <summary>What a trip on the waiting list waits for.</summary>
/// <param name="Place">Its place; the lowest is served first.</param>
/// <param name="DecideWithinMs">Time for the owners to answer once it is held.</param>
/// <param name="Others">The choices beside its legs.</param>
/// <param name="SnoozedUntil">Until then it takes no offer, and keeps its place.</param>
public sealed record WaitingTrip(
    WaitPlace Place,
    long DecideWithinMs,
    ImmutableArray<ImmutableArray<LegRequest>> Others,
    Timestamp? SnoozedUntil = null)
{
    public static Codec<WaitingTrip> Codec { get; } = RecordCodec<WaitingTrip>.Part()
        .Field(1, "place", x => x.Place, WaitPlace.Codec)
        .Field(2, "decideWithinMs", x => x.DecideWithinMs, Codecs.Long(1_000, 3_600_000))
        .Field(
            3, "others", x => x.Others,
            Codecs.List(WaitRequest.ChoiceCodec, 0, LedgerLimits.ChoicesMax))
        .OptionalValue(4, "snoozedUntil", x => x.SnoozedUntil, Timestamp.Codec);
}

/// <summary>
/// A place on the waiting list, which anybody can check: by class, then by when the trip joined it.
/// </summary>
/// <param name="Priority">Of its proposal.</param>
/// <param name="Since">Time of the block in which it joined.</param>
/// <param name="Number">From 1: of the trips that joined in that block.</param>
/// <param name="Trip">Who has it.</param>
public readonly record struct WaitPlace(
    PriorityClass Priority, Timestamp Since, int Number, TripId Trip) : IComparable<WaitPlace>
{
    public static Codec<WaitPlace> Codec { get; } = RecordCodec<WaitPlace>.Part()
        .Field(1, "priority", x => x.Priority, Codecs.Enum<PriorityClass>())
        .Field(2, "since", x => x.Since, Timestamp.Codec)
        .Field(
            3, "number", x => x.Number, Codecs.Int(1, LedgerLimits.BlockTransactionsMax))
        .Field(4, "trip", x => x.Trip, TripId.Codec);

    public int CompareTo(WaitPlace other)
    {
        int order = ((int)Priority).CompareTo((int)other.Priority);
        order = order != 0 ? order : Since.CompareTo(other.Since);
        return order != 0 ? order : Number.CompareTo(other.Number);
    }

    public static bool operator <(WaitPlace left, WaitPlace right) => left.CompareTo(right) < 0;

    public static bool operator >(WaitPlace left, WaitPlace right) => left.CompareTo(right) > 0;

    public static bool operator <=(WaitPlace left, WaitPlace right) => left.CompareTo(right) <= 0;

    public static bool operator >=(WaitPlace left, WaitPlace right) => left.CompareTo(right) >= 0;
}

/// <summary>
/// Pauses a trip on the waiting list. It skips offers until the given time, but keeps its place. To
/// leave the list, use <see cref="CancelTrip"/>.
/// </summary>
/// <param name="Trip">One of the sender's waiting trips.</param>
/// <param name="Until">The end of the snooze, which must be before the wait expires. A time in the
/// past ends the snooze.</param>
public sealed record SnoozeTrip(TripId Trip, Timestamp Until) : Body
{
    public static new Codec<SnoozeTrip> Codec { get; } = RecordCodec<SnoozeTrip>.Versioned(1)
        .Field(1, "trip", x => x.Trip, TripId.Codec)
        .Field(2, "until", x => x.Until, Timestamp.Codec);
}
