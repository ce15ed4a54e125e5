using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Limits that are fixed by the ledger format. Members cannot change them by vote. A step is the
/// unit in which the ledger measures the work of a transaction.
/// </summary>
public static class LedgerLimits
{
    /// <summary>Maximum size of a log entry. A larger one is malformed.</summary>
    public const int EntryBytesMax = 65_535;

    /// <summary>
    /// Maximum size of a signed transaction. It leaves room in the log entry for the outcome and
    /// the effects.
    /// </summary>
    public const int TransactionBytesMax = 32_768;

    /// <summary>Maximum number of transactions in one block.</summary>
    public const int BlockTransactionsMax = 4_096;

    /// <summary>
    /// Maximum number of entries in one block, excluding its header. Further expiries wait for the
    /// next block.
    /// </summary>
    public const int BlockEntriesMax = 8_192;

    /// <summary>
    /// Maximum total size of the transactions in one block. Further ones wait for the next block.
    /// </summary>
    public const int BlockTransactionBytesMax = 2 * 1_024 * 1_024;

    /// <summary>
    /// Steps after which no further transaction enters a block, from edition 3 on. The transaction
    /// that reaches the limit is included.
    /// </summary>
    public const int BlockStepsMax = 70_000;

    /// <summary>
    /// Steps of a block that any member can use. The remaining steps are reserved for the members
    /// in equal shares.
    /// </summary>
    public const int SharedStepsMax = 45_000;

    /// <summary>Steps after which a block processes no further deadline.</summary>
    public const int SweepStepsMax = 15_000;

    /// <summary>Steps after which a block removes no further trip from the state.</summary>
    public const int RetiringStepsMax = 8_000;

    /// <summary>
    /// Steps after which long work for a deadline pauses. It continues in a later block.
    /// </summary>
    public const int TimerStepMax = 5_000;

    /// <summary>Steps after which a trip is rejected as too complex to check.</summary>
    public const int TripStepsMax = 15_000;

    /// <summary>
    /// Maximum number of locations per member, from edition 3 on. A further one is rejected.
    /// </summary>
    public const int LocationsPerMemberMax = 100_000;

    /// <summary>
    /// Maximum number of EVSEs per member, from edition 3 on. A further one is rejected.
    /// </summary>
    public const int EvsesPerMemberMax = 250_000;

    /// <summary>
    /// Maximum number of tariff IDs per member, from edition 3 on. A further one is rejected.
    /// </summary>
    public const int TariffsPerMemberMax = 50_000;

    /// <summary>
    /// Maximum number of legs of one eMSP in the state, from edition 3 on. A leg counts until it is
    /// settled and <see cref="EndedStaysMs"/> has passed.
    /// </summary>
    public const int LegsPerMemberMax = 2_000_000;

    /// <summary>
    /// Key changes that a member can make at any rate, from edition 3 on. It gets one more for each
    /// day since the network was created.
    /// </summary>
    public const int KeyChangesAheadMax = 100;

    /// <summary>Longest reservation window, including extensions, from edition 3 on.</summary>
    public const long WindowMaxMs = 24L * 60 * 60 * 1_000;

    /// <summary>
    /// Minimum power assumed for an EVSE when a penalty is computed. A CPO could otherwise publish
    /// 1 W for a moment to avoid the penalty.
    /// </summary>
    public const int PenaltyPowerWMin = 22_000;

    /// <summary>How long a CPO must wait for a driver before it can free the EVSE.</summary>
    public const long NoShowMs = 15L * 60 * 1_000;

    /// <summary>
    /// How often a CPO can move one reservation to another EVSE. A further move is rejected.
    /// </summary>
    public const int LegMovesMax = 5;

    /// <summary>
    /// Failed attempts that leave a reservation for another session. The next session uses it up.
    /// </summary>
    public const int FailedAttemptsMax = 3;

    /// <summary>A session is a failed attempt only if it delivers less than this, in Wh.</summary>
    public const long FailedAttemptWh = 100;

    /// <summary>
    /// The longest failed attempt. A longer session is billed, so that parking is not free.
    /// </summary>
    public const long FailedAttemptMsMax = 600_000;

    /// <summary>How long a former member's EVSEs stay published, in case it returns.</summary>
    public const long FormerEvsesStayMs = 30L * 24 * 60 * 60 * 1_000;

    /// <summary>
    /// Maximum number of deadlines that one block processes. The rest wait for the next block.
    /// </summary>
    public const int SweepMax = 1_024;

    /// <summary>
    /// Size of deadline entries after which a block processes no further deadline. The entry that
    /// reaches the limit is included. It is half of the largest block, so a block can always be
    /// decided.
    /// </summary>
    public const int SweepBytesMax = 2 * 1_024 * 1_024;

    /// <summary>
    /// Maximum number of trips and periods that one block removes from the state. The same number
    /// applies to tariffs. The rest wait for the next block.
    /// </summary>
    public const int RetiringMax = 1_024;

    /// <summary>
    /// Sets of tariff contents that a node tries in order to replay a block of edition 2 after a
    /// snapshot from an older version. It covers every subset of 12 unreferenced contents.
    /// </summary>
    public const int LegacyCleanupTriesMax = 4_096;

    /// <summary>
    /// How long a finished trip or period stays in the state after its last change, in ledger time.
    /// A company that was offline for less still finds it there.
    /// </summary>
    public const long EndedStaysMs = 7L * 24 * 60 * 60 * 1_000;

    /// <summary>
    /// Expired holds that one trip proposal can clear, because an entry holds only
    /// <see cref="EffectsMax"/> effects. With more, the window counts as taken until later blocks
    /// have cleared them.
    /// </summary>
    public const int ExpiriesPerProposalMax = 256;

    /// <summary>
    /// Latest block time. Every deadline that the rules add to it can still be encoded.
    /// </summary>
    public static Timestamp BlockTimeMax { get; } = Timestamp.Parse("9990-01-01T00:00:00Z");

    /// <summary>
    /// Maximum number of reservations of one EVSE before edition 3. A further one is rejected.
    /// </summary>
    public const int BookingsMax = 10_000;

    /// <summary>
    /// Maximum number of reservations of one EVSE from edition 3 on. It is lower because each
    /// change hashes the whole calendar. A further one is rejected.
    /// </summary>
    public const int BoundedBookingsMax = 1_500;

    /// <summary>
    /// The part of <see cref="BoundedBookingsMax"/> that is kept for windows that start within
    /// <see cref="WindowMaxMs"/>. Reservations far in the future could otherwise block an EVSE that
    /// is free today.
    /// </summary>
    public const int NearBookingsReserved = 300;

    /// <summary>Maximum number of alternative choices for a trip on the waiting list.</summary>
    public const int ChoicesMax = 12;

    /// <summary>
    /// Trips of one company that can wait for one EVSE. A further one is rejected, so that no
    /// company can fill a waiting list alone.
    /// </summary>
    public const int WaitingPerCompanyMax = 100;

    /// <summary>How long the ledger keeps a company's reliability statistics.</summary>
    public const int ConductDays = 30;

    /// <summary>
    /// Confirmed trips on the previous day for which a company can claim one emergency trip. It can
    /// always claim at least one per day.
    /// </summary>
    public const int TripsPerEmergency = 100;

    /// <summary>
    /// Maximum number of trips that leave the waiting list in one block. The next block continues.
    /// </summary>
    public const int ServedMax = 1_024;

    /// <summary>How far ahead an EVSE's published availability can extend.</summary>
    public const long AvailabilityMaxMs = 30L * 24 * 60 * 60 * 1_000;

    /// <summary>Size at which a snapshot part is full. Its last record can exceed it.</summary>
    public const int SnapshotPartBytes = 512 * 1_024;

    /// <summary>
    /// Maximum size of one state record in a snapshot, enough for an EVSE with a full calendar.
    /// </summary>
    public const int SnapshotRowBytesMax = 2 * 1_024 * 1_024;

    /// <summary>
    /// Maximum number of records in one section of a snapshot part. Further records go into the
    /// next part.
    /// </summary>
    public const int SnapshotRowsMax = 8_192;

    /// <summary>
    /// Maximum size of the certificate in a block header. A block with a larger one is malformed.
    /// The votes of <see cref="MembersMax"/> members take 8 KiB, and a header never contains
    /// promises of ballots above 0.
    /// </summary>
    public const int CertificateBytesMax = 16_384;

    /// <summary>Highest number of a company's transaction stream (lane).</summary>
    public const int LaneMax = 255;

    /// <summary>Highest sequence number in a transaction stream.</summary>
    public const long NumberMax = 1L << 52;

    /// <summary>
    /// How far a transaction's sequence number can be below the highest one in its stream. An older
    /// transaction is rejected.
    /// </summary>
    public const int LaneWindow = 1_024;

    /// <summary>Maximum number of members that the format supports.</summary>
    public const int MembersMax = 100;

    /// <summary>Maximum number of admitted auditors. A vote for more is invalid.</summary>
    public const int AuditorsMax = 32;

    /// <summary>Maximum length of an auditor's name, in UTF-8 bytes.</summary>
    public const int AuditorNameBytesMax = 64;

    /// <summary>
    /// How long after a recovery block no deadline decides about money, in real time. Earlier
    /// deadlines are postponed.
    /// </summary>
    public const long RecoveryGraceMs = 24L * 60 * 60 * 1_000;

    /// <summary>How long a member's vote for new network rules counts.</summary>
    public const long RulesVoteMs = 30L * 24 * 60 * 60 * 1_000;

    /// <summary>
    /// Maximum number of transactions of one former member in a block. The rest wait.
    /// </summary>
    public const int FormerMemberTransactionsMax = 16;

    /// <summary>
    /// Maximum number of recent outages that extend deadlines. A further one replaces the oldest.
    /// </summary>
    public const int OutagesMax = 256;

    /// <summary>How long a membership proposal and its votes stay open, in real time.</summary>
    public const long ProposalLastsMs = 7L * 24 * 60 * 60 * 1_000;

    /// <summary>Open membership proposals per member. A further one is rejected.</summary>
    public const int ProposalsPerMemberMax = 3;

    /// <summary>
    /// Open membership proposals in total. A further one is rejected. One change can close all of
    /// them, and that must fit into one entry.
    /// </summary>
    public const int ProposalsMax = 300;

    /// <summary>
    /// Maximum number of votes, and of Ready confirmations, in one proposal, including those of
    /// former members.
    /// </summary>
    public const int ProposalVotesMax = 2_000;

    /// <summary>How long a Ready report for a membership change counts, in real time.</summary>
    public const long ReadyValidMs = 60_000;

    /// <summary>
    /// How much older than the newest block the block named in a Ready confirmation can be, in real
    /// time.
    /// </summary>
    public const long ReadyTipAgeMsMax = 30_000;

    /// <summary>
    /// Proofs of equivocation stored against one company. Further ones are rejected, because one is
    /// enough and a Byzantine member can create any number.
    /// </summary>
    public const int GuiltsPerCompanyMax = 16;

    /// <summary>Maximum length of free text, such as a name or address, in UTF-8 bytes.</summary>
    public const int TextMax = 200;

    /// <summary>Maximum number of effects in one log entry. No transaction needs more.</summary>
    public const int EffectsMax = 512;

    /// <summary>
    /// Maximum number of legs in one <see cref="AcceptLegs"/> transaction. A driver's receipt
    /// contains all of them.
    /// </summary>
    public const int AcceptedLegsMax = 64;

    /// <summary>Maximum number of connectors of one EVSE.</summary>
    public const int ConnectorsMax = 8;

    /// <summary>The longest label of an EVSE, in bytes. OCPI allows 16 characters.</summary>
    public const int LabelMax = 64;

    /// <summary>
    /// Maximum number of intervals in a location's weekly opening hours. The same number applies to
    /// exceptional openings and to exceptional closings.
    /// </summary>
    public const int OpenSpansMax = 64;

    /// <summary>
    /// Maximum number of elements in a simple tariff, and of price components in its elements.
    /// Before edition 4, it also limits the elements of an OCPI tariff.
    /// </summary>
    public const int TariffElementsMax = 32;

    /// <summary>
    /// Maximum number of elements in an OCPI tariff, from edition 4 on. It is enough for each
    /// quarter of an hour of two days, also if one of them has 25 hours.
    /// </summary>
    public const int OcpiElementsMax = 200;

    /// <summary>
    /// Maximum number of price components in an OCPI tariff. Each can become a line of a CDR, and
    /// all lines must fit into one log entry.
    /// </summary>
    public const int OcpiPricesMax = 400;

    /// <summary>
    /// Maximum number of different start and end times in an OCPI tariff. It bounds the work of
    /// pricing a long session.
    /// </summary>
    public const int OcpiTimesMax = 100;

    /// <summary>
    /// Maximum encoded size of an OCPI tariff's elements. They must fit into the report of a
    /// session.
    /// </summary>
    public const int OcpiElementsBytesMax = 24 * 1_024;

    /// <summary>
    /// Meter readings stored per session. At the limit, each new reading replaces the last one.
    /// </summary>
    public const int ReadingsMax = 200;

    /// <summary>Maximum energy of one leg or session.</summary>
    public const long EnergyWhMax = 1_000_000;

    /// <summary>Highest meter reading.</summary>
    public const long MeterWhMax = 1L << 50;

    /// <summary>Highest power.</summary>
    public const int PowerWMax = 10_000_000;

    /// <summary>Highest clock factor of a simulated network.</summary>
    public const int ClockFactorMax = 7_200;

    /// <summary>Highest number of a settlement period.</summary>
    public const int PeriodMax = 1_000_000;

    /// <summary>
    /// Periods that can be closed at any rate. A network gets one more for each
    /// <see cref="PeriodPaceMs"/> since it was created. Closing a further period is rejected, so
    /// that nobody can use up the period numbers.
    /// </summary>
    public const int PeriodsAheadMax = 1_000;

    /// <summary>Ledger time after which one more period can be closed.</summary>
    public const long PeriodPaceMs = 60L * 60 * 1_000;

    /// <summary>
    /// How far a station's clock can be ahead of block time, in real time. A session message with a
    /// later time is rejected.
    /// </summary>
    public const long DeviceAheadMsMax = 2_000;

    /// <summary>
    /// Longest charging session that the format supports. A session ends at the latest when the
    /// grace time after its window is over, which is earlier under any network rules.
    /// </summary>
    public const long SessionMsMax = 1_000L * 24 * 60 * 60 * 1_000;

    /// <summary>
    /// Maximum number of net positions in one period, so that they fit into one entry with their
    /// postings and payments. CDRs in currencies that do not fit wait for the next period.
    /// </summary>
    public const int PeriodPositionsMax = 400;

    /// <summary>
    /// Maximum number of payments in one period, including those created when a loss is shared. A
    /// loss whose payments do not fit stays with the creditor that netting assigned.
    /// </summary>
    public const int PeriodPaymentsMax = 500;

    /// <summary>
    /// Maximum number of CDRs and penalties that one period settles in edition 1. Penalties and the
    /// CDRs with the highest IDs wait for the next period.
    /// </summary>
    public const int PeriodCdrsMax = 10_000;

    /// <summary>
    /// Maximum number of penalties, credits and CDRs without a period that one block nets in
    /// edition 2. Later blocks continue, so that closing a period does not delay other
    /// transactions.
    /// </summary>
    public const int NettingStepMax = 2_000;

    /// <summary>
    /// Currencies in which a creditor can set a credit limit for one debtor. A further one is
    /// rejected.
    /// </summary>
    public const int LimitCurrenciesMax = 10;

    /// <summary>
    /// Highest credit limit that a creditor can set for a debtor, in minor units. Penalties grow
    /// with it, and their sums must not overflow.
    /// </summary>
    public const long CreditorLimitMax = 10_000_000_000;

    /// <summary>
    /// Share of a credit limit at which both the creditor and the debtor get a warning.
    /// </summary>
    public const int NearLimitPermille = 800;
}
