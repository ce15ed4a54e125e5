using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Every bound of the ledger that is fixed by the format; what rules may change is in Rules.
/// </summary>
public static class LedgerLimits
{
    /// <summary>Largest log entry, in bytes; a larger one is malformed.</summary>
    public const int EntryBytesMax = 65_535;

    /// <summary>
    /// Largest signed transaction, in bytes: leaves room for outcome and effects in its entry.
    /// </summary>
    public const int TransactionBytesMax = 32_768;

    /// <summary>Most transactions of one block.</summary>
    public const int BlockTransactionsMax = 4_096;

    /// <summary>
    /// Most entries of one block, its seal not counted; further expiries wait for the next.
    /// </summary>
    public const int BlockEntriesMax = 8_192;

    /// <summary>Most bytes of all transactions of one block; the rest waits for the next.</summary>
    public const int BlockTransactionBytesMax = 2 * 1_024 * 1_024;

    /// <summary>
    /// Steps of work (<see cref="WorkMeter"/>) after which no further transaction enters a block,
    /// from edition 3 on. The transaction that reaches them is still in.
    /// </summary>
    public const int BlockStepsMax = 70_000;

    /// <summary>
    /// Steps of a block that any member may use. The rest is reserved in equal shares.
    /// </summary>
    public const int SharedStepsMax = 45_000;

    /// <summary>Steps after which a block acts on no further deadline.</summary>
    public const int SweepStepsMax = 15_000;

    /// <summary>Steps after which a block removes no further trip from the state.</summary>
    public const int RetiringStepsMax = 8_000;

    /// <summary>Steps after which long timer work stops and continues in a later block.</summary>
    public const int TimerStepMax = 5_000;

    /// <summary>Steps after which a trip is rejected as too complex to check.</summary>
    public const int TripStepsMax = 15_000;

    /// <summary>Most locations of one member, from edition 3 on.</summary>
    public const int LocationsPerMemberMax = 100_000;

    /// <summary>Most EVSEs of one member, from edition 3 on.</summary>
    public const int EvsesPerMemberMax = 250_000;

    /// <summary>Most tariff IDs of one member, from edition 3 on.</summary>
    public const int TariffsPerMemberMax = 50_000;

    /// <summary>
    /// Most legs of one eMSP's trips in the state, from edition 3 on. A leg counts until it is
    /// settled and <see cref="EndedStaysMs"/> have passed.
    /// </summary>
    public const int LegsPerMemberMax = 2_000_000;

    /// <summary>
    /// Key changes that a member can make at any pace, from edition 3 on. It gets one more for each
    /// day since genesis.
    /// </summary>
    public const int KeyChangesAheadMax = 100;

    /// <summary>Longest reservation window from edition 3 on, extensions included: 24 hours.
    /// </summary>
    public const long WindowMaxMs = 24L * 60 * 60 * 1_000;

    /// <summary>
    /// The least power, in W, that an EVSE counts as having when a penalty is computed. A CPO could
    /// otherwise publish 1 W for a moment to avoid the penalty.
    /// </summary>
    public const int PenaltyPowerWMin = 22_000;

    /// <summary>How long a CPO must wait for a driver before it can free the EVSE: 15 minutes.
    /// </summary>
    public const long NoShowMs = 15L * 60 * 1_000;

    /// <summary>How long a former member's EVSEs stay published, in case it returns: 30 days.
    /// </summary>
    public const long FormerEvsesStayMs = 30L * 24 * 60 * 60 * 1_000;

    /// <summary>
    /// Most deadlines that one block acts on; the rest waits for the next.
    /// </summary>
    public const int SweepMax = 1_024;

    /// <summary>
    /// Bytes of what deadlines did after which a block acts on no other one; the entry that reaches
    /// them is still in. Half of what consensus carries: a block must be decided whatever fell due.
    /// </summary>
    public const int SweepBytesMax = 2 * 1_024 * 1_024;

    /// <summary>
    /// Most trips and periods that one block lets go of, and as many price lists; the rest waits
    /// for the next.
    /// </summary>
    public const int RetiringMax = 1_024;

    /// <summary>
    /// Most sets of tariff contents that a node tries in order to repeat a block of edition 2 after
    /// a snapshot of the old program. It covers every choice among 12 loose contents.
    /// </summary>
    public const int LegacyCleanupTriesMax = 4_096;

    /// <summary>
    /// How long a trip or period stays in the state after the last that happened to it, in ms of
    /// the ledger clock: 7 days. A company that was away for less still finds there what it missed.
    /// </summary>
    public const long EndedStaysMs = 7L * 24 * 60 * 60 * 1_000;

    /// <summary>
    /// Most passed holds that one proposal sweeps out of its way; at the limit its window counts as
    /// taken until the sweep has come further, for an entry holds only so many effects.
    /// </summary>
    public const int ExpiriesPerProposalMax = 256;

    /// <summary>
    /// Latest block time: every time that the rules add to it can still be written.
    /// </summary>
    public static Timestamp BlockTimeMax { get; } = Timestamp.Parse("9990-01-01T00:00:00Z");

    /// <summary>Most bookings of one EVSE at a time; a further one is refused.</summary>
    public const int BookingsMax = 10_000;

    /// <summary>
    /// The same from edition 3 on, because a change hashes the whole calendar.
    /// </summary>
    public const int BoundedBookingsMax = 1_500;

    /// <summary>
    /// Of <see cref="BoundedBookingsMax"/>, so many are kept for windows that begin within
    /// <see cref="WindowMaxMs"/>. Else bookings far ahead could block an EVSE that is free today.
    /// </summary>
    public const int NearBookingsReserved = 300;

    /// <summary>Most other choices of a trip that may wait.</summary>
    public const int ChoicesMax = 12;

    /// <summary>
    /// Most trips of one company that wait for an EVSE; one more is refused, so that nobody can
    /// fill a waiting list alone.
    /// </summary>
    public const int WaitingPerCompanyMax = 100;

    /// <summary>Days for which the ledger counts how a company keeps its word.</summary>
    public const int ConductDays = 30;

    /// <summary>
    /// Confirmed trips of the day before for which a company may claim one emergency.
    /// </summary>
    public const int TripsPerEmergency = 100;

    /// <summary>
    /// Most trips that leave the waiting list in one block; what is free beyond them is offered by
    /// the next.
    /// </summary>
    public const int ServedMax = 1_024;

    /// <summary>
    /// How far ahead the word on an EVSE's availability may reach, in ms: 30 days.
    /// </summary>
    public const long AvailabilityMaxMs = 30L * 24 * 60 * 60 * 1_000;

    /// <summary>
    /// Bytes of rows after which a part of a snapshot is full; the row that fills it is still in.
    /// </summary>
    public const int SnapshotPartBytes = 512 * 1_024;

    /// <summary>
    /// Largest value of a row in a snapshot, in bytes: the calendar of one EVSE with every booking.
    /// </summary>
    public const int SnapshotRowBytesMax = 2 * 1_024 * 1_024;

    /// <summary>Most rows in one section of a part; more go into a further part.</summary>
    public const int SnapshotRowsMax = 8_192;

    /// <summary>
    /// Largest certificate inside a seal, in bytes; a block with a larger one is malformed. More
    /// than the votes of <see cref="MembersMax"/> members take (8 KiB), so that a seal is far from
    /// <see cref="EntryBytesMax"/>. Promises of ballots above 0 are never in a seal.
    /// </summary>
    public const int CertificateBytesMax = 16_384;

    /// <summary>Highest lane of a company.</summary>
    public const int LaneMax = 255;

    /// <summary>Highest transaction number of a lane.</summary>
    public const long NumberMax = 1L << 52;

    /// <summary>How far below the lane's highest number a transaction may still come in.</summary>
    public const int LaneWindow = 1_024;

    /// <summary>Most members of a network that the format can carry.</summary>
    public const int MembersMax = 100;

    /// <summary>
    /// How long a proposed change of the members stands, and its votes with it, in ms of wall time:
    /// 7 days. Times the clock factor.
    /// </summary>
    public const long ProposalLastsMs = 7L * 24 * 60 * 60 * 1_000;

    /// <summary>Open proposals of one member; one more is refused.</summary>
    public const int ProposalsPerMemberMax = 3;

    /// <summary>
    /// Open proposals in all; one more is refused. So many that one change, which may end them all,
    /// still fits into one entry.
    /// </summary>
    public const int ProposalsMax = 300;

    /// <summary>
    /// Most votes, and words of being ready, that one proposal holds: those of all members and of
    /// as many who were members meanwhile.
    /// </summary>
    public const int ProposalVotesMax = 2_000;

    /// <summary>
    /// How long a Ready counts, in ms of wall time: 60 s. Times the clock factor.
    /// </summary>
    public const long ReadyValidMs = 60_000;

    /// <summary>
    /// How far the tip that a Ready names may be behind the newest block, in ms of wall time: 30 s.
    /// Times the clock factor.
    /// </summary>
    public const long ReadyTipAgeMsMax = 30_000;

    /// <summary>
    /// Proofs of guilt that the ledger keeps against one company; one more is refused, for one
    /// suffices and a liar may make any number.
    /// </summary>
    public const int GuiltsPerCompanyMax = 16;

    /// <summary>Longest free text (names, addresses), in UTF-8 bytes.</summary>
    public const int TextMax = 200;

    /// <summary>Most effects of one entry; the rules never need more for one transaction.</summary>
    public const int EffectsMax = 512;

    /// <summary>Most legs of one <see cref="AcceptLegs"/>; a driver's receipt holds them all.
    /// </summary>
    public const int AcceptedLegsMax = 64;

    /// <summary>Most connectors of one EVSE.</summary>
    public const int ConnectorsMax = 8;

    /// <summary>Most stretches of a site's week, and of its exceptions of either kind.</summary>
    public const int OpenSpansMax = 64;

    /// <summary>Most elements of a tariff, and price components of an element.</summary>
    public const int TariffElementsMax = 32;

    /// <summary>
    /// Readings kept of a session; beyond them the newest replaces the one before it.
    /// </summary>
    public const int ReadingsMax = 200;

    /// <summary>Largest energy of one leg or session, in Wh.</summary>
    public const long EnergyWhMax = 1_000_000;

    /// <summary>Largest meter reading, in Wh.</summary>
    public const long MeterWhMax = 1L << 50;

    /// <summary>Largest power, in W.</summary>
    public const int PowerWMax = 10_000_000;

    /// <summary>Highest clock factor of a simulated network.</summary>
    public const int ClockFactorMax = 7_200;

    /// <summary>Highest settlement period.</summary>
    public const int PeriodMax = 1_000_000;

    /// <summary>
    /// Periods that may be closed as fast as anybody likes. A network has no more than these and
    /// one for each <see cref="PeriodPaceMs"/> since its genesis, so that nobody can use up all
    /// that the format can number: one more is refused until its time has come.
    /// </summary>
    public const int PeriodsAheadMax = 1_000;

    /// <summary>Ledger time in ms in which one more period may be closed: an hour.</summary>
    public const long PeriodPaceMs = 60L * 60 * 1_000;

    /// <summary>
    /// How far a station's clock may be ahead of block time, in ms of wall time: 2 s. Times the
    /// clock factor.
    /// </summary>
    public const long DeviceAheadMsMax = 2_000;

    /// <summary>
    /// Longest session, in ms: 1,000 days. A session starts inside its window and ends, by the
    /// rules if nobody ends it, when the window's grace is over; horizon and grace of every
    /// possible
    /// <see cref="Rules"/> stay below this.
    /// </summary>
    public const long SessionMsMax = 1_000L * 24 * 60 * 60 * 1_000;

    /// <summary>
    /// Most net positions of one period: what still fits into one entry with its postings and
    /// payments. CDRs in currencies that no longer fit wait for the next period.
    /// </summary>
    public const int PeriodPositionsMax = 400;

    /// <summary>
    /// Most payments of one period, those included that came when losses returned: each may tell of
    /// itself in one entry. A loss for which there is no room stays where netting left it.
    /// </summary>
    public const int PeriodPaymentsMax = 500;

    /// <summary>
    /// Most CDRs and penalties that one period settles in edition 1; penalties, and CDRs with the
    /// highest ids, wait for the next.
    /// </summary>
    public const int PeriodCdrsMax = 10_000;

    /// <summary>
    /// Most penalties, credits and CDRs that name no period that one block nets from edition 2 on;
    /// the next blocks go on, so that no decision waits long for a period's end.
    /// </summary>
    public const int NettingStepMax = 2_000;

    /// <summary>
    /// Currencies in which a company may limit what another one owes it; one more is refused.
    /// </summary>
    public const int LimitCurrenciesMax = 10;

    /// <summary>
    /// Most that a creditor may let a debtor owe, in minor units. What two companies owe each other
    /// for broken legs grows with it, and its sums stay far from the largest number.
    /// </summary>
    public const long CreditorLimitMax = 10_000_000_000;

    /// <summary>
    /// Share of a creditor's limit, in thousandths, from which on creditor and debtor are told that
    /// it is near.
    /// </summary>
    public const int NearLimitPermille = 800;
}
