using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// The network rules: settings that the members agreed on and can change by vote. Durations are in
/// ledger time.
/// </summary>
/// <param name="Version">The version of the rules. It is 1 when the network is created, and each
/// change adds 1.</param>
/// <param name="ValidityMaxMs">How far ahead of block time a transaction's validUntil can be. It is
/// multiplied by the clock factor, so it is effectively real time.</param>
/// <param name="DecisionMaxMs">The longest time that a trip can give CPOs to accept its legs,
/// counted from the block that includes the trip.</param>
/// <param name="HorizonMs">How far in the future a reservation window can end.</param>
/// <param name="GridMs">Reservation windows start and end on multiples of this time.</param>
/// <param name="LeadMs">The lead time: how long before a reservation window the EVSE shows
/// RESERVED. A cancellation within the lead time is late.</param>
/// <param name="SessionGraceMs">How long after its reservation window a charging session can still
/// reach the ledger.</param>
/// <param name="AcceptanceMs">The time that an eMSP has to dispute a CDR before the CDR is accepted
/// automatically. From edition 3 on, it starts when the CDR is issued. In earlier editions, it
/// starts when the eMSP acknowledges the CDR. It is also the time to respond to a dispute and to
/// vote on one.</param>
/// <param name="CreditLimit">The most that one company can owe all other members together,
/// including open reservations, in minor units of each currency. It applies where the creditor has
/// not set its own limit.</param>
/// <param name="ClockFactor">The speed of the ledger clock relative to real time. Only a simulated
/// network can use a value other than 1.</param>
/// <param name="BreakPenaltyPermille">The penalty that a CPO owes the eMSP when it fails to honor a
/// confirmed reservation, as a share of the leg's price (thousandths in JSON). If absent, there is
/// no penalty.</param>
/// <param name="IdleCapPermille">The most that staying after the reservation window can cost on top
/// of the leg's price cap, as a share of that cap (thousandths in JSON). If absent, that time is
/// free.</param>
/// <param name="Edition">The edition (version of the ledger rules) that applies from the next block
/// on. If absent, it is 1. A vote that omits it keeps the current edition.</param>
/// <param name="PeriodMs">The length of a settlement period, after which it closes automatically.
/// Without it, calendar months or the month end, a member must close each period.</param>
/// <param name="PaymentMs">The time from the end of a period until its payments must be confirmed.
/// After that, an unreported payment is overdue. If absent, the ledger sets no deadline.</param>
/// <param name="ReportMs">How long a CPO can report an ad hoc session after its voucher was issued.
/// If absent, it is 30 days. It needs edition 3.</param>
/// <param name="KeyDelayMs">How long a member's new identity key or first recovery key waits before
/// it takes effect. If absent, it is one day. It needs edition 3.</param>
/// <param name="PeriodTimeZone">The IANA time zone in which settlement periods are calendar months.
/// Each period then closes at the midnight that ends its month. It cannot be combined with a period
/// length. It needs edition 3.</param>
/// <param name="ReverseCharge">Whether an eMSP owes a CPO in another country only the amount before
/// tax. A company's country is the start of its id. If absent, the tax is owed. It needs edition
/// 3.</param>
/// <param name="RestrictedAudit">Whether nodes serve the ledger's entries only to members and
/// admitted auditors. If absent, anyone can read them. It needs edition 3.</param>
/// <param name="Auditors">The outside auditors who may read a restricted ledger, each with a name
/// and a public key. It needs edition 3.</param>
/// <param name="HeartbeatMs">The longest time without a block. A longer gap is an outage, which
/// extends deadlines. Edition 4 sets it to one hour, and a vote that omits it keeps it.</param>
/// <param name="MonthEnd">Whether a period also closes at the end of each month in UTC, unless a
/// period length or calendar months are set. Members can still close it at any time. A vote that
/// omits it keeps it. It needs edition 4.</param>
/// <param name="ArchiveThreshold">How many finished sessions and trips stay in the state before
/// the oldest are archived. If absent, 4,096 stay. A vote that omits it keeps it. It needs
/// edition 4.</param>
public sealed record Rules(
    int Version,
    long ValidityMaxMs,
    long DecisionMaxMs,
    long HorizonMs,
    long GridMs,
    long LeadMs,
    long SessionGraceMs,
    long AcceptanceMs,
    long CreditLimit,
    int ClockFactor,
    int? BreakPenaltyPermille = null,
    int? IdleCapPermille = null,
    int? Edition = null,
    long? PeriodMs = null,
    long? PaymentMs = null,
    long? ReportMs = null,
    long? KeyDelayMs = null,
    string? PeriodTimeZone = null,
    bool? ReverseCharge = null,
    bool? RestrictedAudit = null,
    Auditors? Auditors = null,
    long? HeartbeatMs = null,
    bool? MonthEnd = null,
    int? ArchiveThreshold = null)
{
    /// <summary>The highest allowed value of <see cref="DecisionMaxMs"/>.</summary>
    public const long DecisionMostMs = 60 * MinuteMs;

    /// <summary>The highest allowed value of <see cref="ReportMs"/>.</summary>
    public const long ReportMostMs = 90 * DayMs;

    /// <summary><see cref="ReportMs"/>, or its default.</summary>
    public long ReportTimeMs => ReportMs ?? (30 * DayMs);

    /// <summary><see cref="KeyDelayMs"/>, or its default.</summary>
    public long KeyDelayTimeMs => KeyDelayMs ?? KeyLimits.DefaultDelayMs;

    /// <summary>The longest reservation window, extensions included.</summary>
    public long WindowMaxMs =>
        Ledger.Edition.Of(this).FreesBlockedEvses ? LedgerLimits.WindowMaxMs : HorizonMs;

    private const long MinuteMs = 60_000;
    private const long DayMs = 24 * 60 * MinuteMs;

    // Two payment times end within a month, so a loss is shared before the next period closes.
    private const long NewPaymentMs = 14 * DayMs;

    // Staff can respond two working days after a week's holiday.
    private const long NewAcceptanceMs = 10 * DayMs;

    // The first session of a month can be corrected until about the end of the next month.
    private const long NewReportMs = 60 * DayMs;

    public static Codec<Rules> Codec { get; } = RecordCodec<Rules>.Versioned(1)
        .Field(1, "version", x => x.Version, Codecs.Int(1, int.MaxValue))
        .Field(2, "validityMaxMs", x => x.ValidityMaxMs, Codecs.Long(MinuteMs, DayMs))
        .Field(3, "decisionMaxMs", x => x.DecisionMaxMs, Codecs.Long(1_000, DecisionMostMs))
        .Field(4, "horizonMs", x => x.HorizonMs, Codecs.Long(DayMs, 366 * DayMs))
        .Field(5, "gridMs", x => x.GridMs, Codecs.Long(MinuteMs, 60 * MinuteMs))
        .Field(6, "leadMs", x => x.LeadMs, Codecs.Long(0, DayMs))
        .Field(7, "sessionGraceMs", x => x.SessionGraceMs, Codecs.Long(MinuteMs, 30 * DayMs))
        .Field(8, "acceptanceMs", x => x.AcceptanceMs, Codecs.Long(MinuteMs, 90 * DayMs))
        .Field(9, "creditLimit", x => x.CreditLimit, Codecs.Long(0, Money.AmountMax))
        .Field(10, "clockFactor", x => x.ClockFactor, Codecs.Int(1, LedgerLimits.ClockFactorMax))
        .OptionalValue(
            11, "breakPenaltyPermille", x => x.BreakPenaltyPermille, Codecs.Int(1, 1_000))
        .OptionalValue(12, "idleCapPermille", x => x.IdleCapPermille, Codecs.Int(1, 10_000))
        .OptionalValue(13, "edition", x => x.Edition, Codecs.Int(2, Ledger.Edition.Most))
        .OptionalValue(14, "periodMs", x => x.PeriodMs, Codecs.Long(MinuteMs, 366 * DayMs))
        .OptionalValue(15, "paymentMs", x => x.PaymentMs, Codecs.Long(MinuteMs, 90 * DayMs))
        .OptionalValue(16, "reportMs", x => x.ReportMs, Codecs.Long(DayMs, ReportMostMs))
        .OptionalValue(
            17, "keyDelayMs", x => x.KeyDelayMs, Codecs.Long(1_000, KeyLimits.LongestDelayMs))
        .Optional(18, "periodTimeZone", x => x.PeriodTimeZone, Codecs.Text(1, 64))
        .OptionalValue(19, "reverseCharge", x => x.ReverseCharge, Codecs.Bool)
        .OptionalValue(20, "restrictedAudit", x => x.RestrictedAudit, Codecs.Bool)
        .Optional(21, "auditors", x => x.Auditors, Ledger.Auditors.Codec)
        .OptionalValue(22, "heartbeatMs", x => x.HeartbeatMs, Codecs.Long(MinuteMs, 366 * DayMs))
        .OptionalValue(23, "monthEnd", x => x.MonthEnd, Codecs.Bool)
        .OptionalValue(
            24, "archiveThreshold", x => x.ArchiveThreshold,
            Codecs.Int(0, ArchiveLimits.ThresholdMax));

    /// <summary>The default rules, without those that act as time passes.</summary>
    public static Rules Default { get; } = new(
        Version: 1,
        ValidityMaxMs: 10 * MinuteMs,
        DecisionMaxMs: MinuteMs,
        HorizonMs: 30 * DayMs,
        GridMs: 5 * MinuteMs,
        LeadMs: 15 * MinuteMs,
        SessionGraceMs: DayMs,
        AcceptanceMs: 3 * DayMs,
        CreditLimit: 100_000_000,
        ClockFactor: 1,
        BreakPenaltyPermille: 200,
        IdleCapPermille: 1_000,
        Edition: Ledger.Edition.Newest.Number);

    /// <summary>Returns the rules of a new network.</summary>
    /// <param name="isSimulated">A simulated network closes no period by itself, because its
    /// fast clock would reach the end of a month at an arbitrary moment.</param>
    public static Rules ForNewNetwork(bool isSimulated) => isSimulated
        ? Default with { HeartbeatMs = Outages.HeartbeatMs }
        : ForNewNetwork(isSimulated: true) with
        {
            MonthEnd = true,
            PaymentMs = NewPaymentMs,
            AcceptanceMs = NewAcceptanceMs,
            ReportMs = NewReportMs,
        };
}

/// <summary>
/// One member's vote for new rules. They take effect in the block in which a quorum of members
/// has voted for the same rules with the next version number.
/// </summary>
public sealed record SetRules(Rules Rules) : Body
{
    public static new Codec<SetRules> Codec { get; } = RecordCodec<SetRules>.Versioned(1)
        .Field(1, "rules", x => x.Rules, Rules.Codec);
}

/// <summary>
/// Defines the ledger clock: ledger time = Ledger + (wall clock time − Wall) × Factor. Initially,
/// both anchors are the genesis time and the factor comes from the initial rules. A change of the
/// factor sets new anchors at the time of its block.
/// </summary>
public sealed record ClockAnchor(Timestamp Ledger, Timestamp Wall, int Factor)
{
    public static Codec<ClockAnchor> Codec { get; } = RecordCodec<ClockAnchor>.Versioned(1)
        .Field(1, "ledger", x => x.Ledger, Timestamp.Codec)
        .Field(2, "wall", x => x.Wall, Timestamp.Codec)
        .Field(3, "factor", x => x.Factor, Codecs.Int(1, LedgerLimits.ClockFactorMax));

    public Timestamp ToLedger(Timestamp wall) =>
        new(Ledger.UnixMs + ((wall.UnixMs - Wall.UnixMs) * Factor));

    public Timestamp ToWall(Timestamp ledger) =>
        new(Wall.UnixMs + ((ledger.UnixMs - Ledger.UnixMs) / Factor));

    /// <summary>
    /// Returns the earliest wall time at which the ledger clock can have shown a time. Before the
    /// anchor it ran with other factors, so <see cref="ToWall"/> can be wrong in either direction.
    /// The result is exact from the anchor on, and in every network that is not simulated.
    /// </summary>
    /// <param name="ledger">The ledger time.</param>
    /// <param name="genesis">The time of the genesis, at which both clocks were equal.</param>
    public Timestamp ToEarliestWall(Timestamp ledger, Timestamp genesis)
    {
        if (ledger >= Ledger)
        {
            return ToWall(ledger);
        }

        long ifSlowestSince = Wall.UnixMs - (Ledger.UnixMs - ledger.UnixMs);
        long ifFastestBefore =
            genesis.UnixMs + ((ledger.UnixMs - genesis.UnixMs) / LedgerLimits.ClockFactorMax);
        return ledger < genesis ? ledger : new(Math.Max(ifSlowestSince, ifFastestBefore));
    }

    /// <summary>The upper bound to <see cref="ToEarliestWall"/>, exact in the same cases.</summary>
    public Timestamp ToLatestWall(Timestamp ledger) =>
        ledger >= Ledger ? ToWall(ledger) : new(Math.Min(ledger.UnixMs, Wall.UnixMs));

    /// <summary>The clock that runs with another factor from this ledger time on.</summary>
    public ClockAnchor ChangeAt(Timestamp ledger, int factor) =>
        new(ledger, ToWall(ledger), factor);
}
