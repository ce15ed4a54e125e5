using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>The kinds of work that a block does without a transaction.</summary>
public enum TimerKind
{
    /// <summary>Acting on one deadline; the ID is the deadline's subject.</summary>
    Deadline = 1,

    /// <summary>Offering free time to one waiting trip; the ID is the trip.</summary>
    WaitingTrip = 2,

    /// <summary>Removing an ended trip from the state; the ID is the trip.</summary>
    TripRetirement = 3,

    /// <summary>Removing a final period from the state; the ID is its number.</summary>
    PeriodRetirement = 4,

    /// <summary>Removing unused tariff contents; the ID is "all".</summary>
    TariffCleanup = 5,

    /// <summary>Removing withdrawn EVSEs; the ID is "all".</summary>
    EvseCleanup = 6,

    /// <summary>Concluding a member change; the ID is the change, or "all" for the search.
    /// </summary>
    MemberChange = 7,

    /// <summary>Scheduling the end of the open period; the ID is "all".</summary>
    PeriodSchedule = 8,

    /// <summary>Upgrading open matters to a new edition; the ID is "all".</summary>
    EditionUpgrade = 9,
    /// <summary>Archiving finished records; the ID is "all".</summary>
    Archiving = 10,
    /// <summary>Accepting CDRs early because too many wait; the ID is "all".</summary>
    EarlyAcceptance = 11,
}

/// <summary>
/// A unit of scheduled work, such as a deadline. Each unit can be parked (skipped) separately.
/// </summary>
/// <param name="Kind">The kind of work.</param>
/// <param name="Id">The id of the item that the work applies to.</param>
/// <param name="Deadline">The kind of deadline. Absent for all other work.</param>
public readonly record struct TimerWork(TimerKind Kind, string Id, DeadlineKind? Deadline = null)
    : IComparable<TimerWork>
{
    private const string AllId = "all";

    public static Codec<TimerWork> Codec { get; } = RecordCodec<TimerWork>.Part()
        .Field(1, "kind", x => x.Kind, Codecs.Enum<TimerKind>())
        .Field(2, "id", x => x.Id, Codecs.Text(1, LedgerLimits.TextMax))
        .OptionalValue(3, "deadline", x => x.Deadline, Codecs.Enum<DeadlineKind>());

    /// <summary>Returns the work of a deadline.</summary>
    public static TimerWork Of(DeadlineSubject subject) =>
        new(TimerKind.Deadline, subject.Id, subject.Kind);

    /// <summary>Returns the work of a kind that a block does only once.</summary>
    public static TimerWork All(TimerKind kind) => new(kind, AllId);

    public int CompareTo(TimerWork other)
    {
        int order = (Kind, Deadline).CompareTo((other.Kind, other.Deadline));
        return order != 0 ? order : string.CompareOrdinal(Id, other.Id);
    }

    public override string ToString() =>
        Deadline is { } deadline ? $"deadline {deadline} {Id}" : $"{Kind} {Id}";

    public static bool operator <(TimerWork left, TimerWork right) => left.CompareTo(right) < 0;

    public static bool operator >(TimerWork left, TimerWork right) => left.CompareTo(right) > 0;

    public static bool operator <=(TimerWork left, TimerWork right) => left.CompareTo(right) <= 0;

    public static bool operator >=(TimerWork left, TimerWork right) => left.CompareTo(right) >= 0;
}

/// <summary>When timer work was parked.</summary>
/// <param name="Height">The block that parked it.</param>
/// <param name="RulesVersion">The rules in force then; any later version releases it.</param>
public sealed record Parking(long Height, int RulesVersion)
{
    public static Codec<Parking> Codec { get; } = RecordCodec<Parking>.Versioned(1)
        .Field(1, "height", x => x.Height, Codecs.Long(1, long.MaxValue))
        .Field(2, "rulesVersion", x => x.RulesVersion, Codecs.Int(1, int.MaxValue));
}

/// <summary>
/// Scheduled work failed on a quorum of nodes, so the block skips it. A replay of the block skips
/// it too. The reason is not recorded, because it depends on the software version.
/// </summary>
public sealed record WorkParked(TimerWork Work) : Effect
{
    public static new Codec<WorkParked> Codec { get; } = RecordCodec<WorkParked>.Part()
        .Field(1, "work", x => x.Work, TimerWork.Codec);
}

/// <summary>The network rules changed, so parked work is due again.</summary>
public sealed record WorkReleased(TimerWork Work) : Effect
{
    public static new Codec<WorkReleased> Codec { get; } = RecordCodec<WorkReleased>.Part()
        .Field(1, "work", x => x.Work, TimerWork.Codec);
}
