using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// Every table of the state: its name, how its key is written in a state path, and how its value
/// is written. Whoever has a row's key can ask for the proof of its value, or of its absence.
/// Beside each stands what bounds it from edition 2 on; edition 1 lets nothing go.
/// </summary>
public static class Tables
{
    /// <summary>The key of a table that has one row.</summary>
    public const int OnlyRow = 0;

    /// <summary>The key of a table that has one row, in a state path.</summary>
    private static readonly Codec<int> s_onlyRow = Codecs.Int(OnlyRow, OnlyRow);

    private static readonly List<Table> s_all = [];

    // Membership.

    /// <summary>At most <see cref="LedgerLimits.MembersMax"/>.</summary>
    public static Table<CompanyId, MemberRecord> Members { get; } =
        Proven("member", CompanyId.Codec, MemberRecord.Codec);

    /// <summary>One row.</summary>
    public static Table<int, Rules> Rules { get; } = Proven("rules", s_onlyRow, Ledger.Rules.Codec);

    /// <summary>At most one of each member.</summary>
    public static Table<CompanyId, Rules> RulesVotes { get; } =
        Proven("rules-vote", CompanyId.Codec, Ledger.Rules.Codec);

    /// <summary>One row.</summary>
    public static Table<int, ClockAnchor> Clock { get; } =
        Proven("clock", s_onlyRow, ClockAnchor.Codec);

    /// <summary>
    /// Companies that were members. One for each company that a quorum ever admitted: an id stays
    /// with its first owner.
    /// </summary>
    public static Table<CompanyId, Party> Parties { get; } =
        Proven("party", CompanyId.Codec, Party.Codec);

    /// <summary>
    /// Changes of the members that wait, by the change's id. At most
    /// <see cref="LedgerLimits.ProposalsMax"/>, and five requests of each company.
    /// </summary>
    public static Table<Digest, MemberProposal> Proposals { get; } =
        Proven("member-proposal", Digest.Codec, MemberProposal.Codec);

    /// <summary>
    /// Changes that took effect, by the height of their block. One for each change of members or
    /// keys: votes of long ago are checked by the keys of their day, and no key comes twice.
    /// </summary>
    public static Table<long, ConcludedChange> MemberHistory { get; } =
        Proven("member-change", Codecs.Long(1, long.MaxValue), ConcludedChange.Codec);

    /// <summary>At most <see cref="LedgerLimits.LaneMax"/> + 1 of each company.</summary>
    public static Table<LaneId, Lane> Lanes { get; } = Proven("lane", LaneId.Codec, Lane.Codec);

    /// <summary>
    /// Proven contradictions of members. At most <see cref="LedgerLimits.GuiltsPerCompanyMax"/> of
    /// each company, with those below.
    /// </summary>
    public static Table<GuiltId, Guilt> Guilts { get; } =
        Proven("guilt", GuiltId.Codec, Guilt.Codec);

    /// <summary>Proven cosignatures over heads that cannot be of one log.</summary>
    public static Table<GuiltId, HeadGuilt> HeadGuilts { get; } =
        Proven("head-guilt", GuiltId.Codec, HeadGuilt.Codec);

    /// <summary>Where people open a company's pages; at most one of each member.</summary>
    public static Table<CompanyId, PageOrigin> Pages { get; } =
        Proven("page", CompanyId.Codec, PageOrigin.Codec);

    // Stations.

    /// <summary>Published ones; a site leaves with its last EVSE.</summary>
    public static Table<LocationId, PutLocation> Locations { get; } =
        Proven("location", LocationId.Codec, PutLocation.Codec);

    /// <summary>Published ones, until they are withdrawn.</summary>
    public static Table<EvseId, Evse> Evses { get; } = Proven("evse", EvseId.Codec, Evse.Codec);

    /// <summary>The present content of each price list that a company has published.</summary>
    public static Table<TariffId, Digest> TariffHashes { get; } =
        Proven("tariff", TariffId.Codec, Digest.Codec);

    /// <summary>
    /// Contents of price lists, by their hash: the present ones, and those that a leg of
    /// <see cref="Trips"/> names.
    /// </summary>
    public static Table<Digest, Tariff> Tariffs { get; } =
        Proven("tariff-content", Digest.Codec, Tariff.Codec);

    /// <summary>The same for price lists in OCPI's full form.</summary>
    public static Table<Digest, OcpiTariff> OcpiTariffs { get; } =
        Proven("ocpi-tariff-content", Digest.Codec, OcpiTariff.Codec);

    // Trips.

    /// <summary>
    /// Open ones, those with unsettled money, and those that ended within
    /// <see cref="LedgerLimits.EndedStaysMs"/>.
    /// </summary>
    public static Table<TripId, Trip> Trips { get; } = Proven(
        "trip",
        TripId.Codec,
        Trip.Codec,
        trip => trip.Legs.Length * (6 + (2 * (trip.Waiting?.Others.Length ?? 0))));

    /// <summary>
    /// Bookings of legs that have not ended; at most <see cref="LedgerLimits.BookingsMax"/> of an
    /// EVSE.
    /// </summary>
    public static Table<EvseId, ImmutableArray<Booking>> Calendar { get; } =
        Proven("calendar", EvseId.Codec, CalendarRules.RowCodec, row => row.Length / 2);

    /// <summary>
    /// Legs that their owners broke, with what they owe for it. Of <see cref="Trips"/>.
    /// </summary>
    public static Table<LegId, BrokenLeg> BrokenLegs { get; } =
        Proven("broken-leg", LegId.Codec, BrokenLeg.Codec);

    // Charging.

    /// <summary>Of <see cref="Trips"/>.</summary>
    public static Table<SessionId, Session> Sessions { get; } = Proven(
        "session", SessionId.Codec, Session.Codec, row => (row.Backend?.Periods.Length ?? 0) / 4);

    /// <summary>Of <see cref="Trips"/> and <see cref="Reports"/>.</summary>
    public static Table<SessionId, Cdr> Cdrs { get; } = Proven("cdr", SessionId.Codec, Cdr.Codec);

    /// <summary>
    /// Readings of the sessions that an OCPI tariff prices. Of <see cref="Trips"/>; at most
    /// <see cref="LedgerLimits.ReadingsMax"/> of a session.
    /// </summary>
    public static Table<SessionId, SessionReadings> Readings { get; } = Proven(
        "session-readings", SessionId.Codec, SessionReadings.Codec, row => row.Readings.Length / 4);

    /// <summary>How an OCPI tariff priced a session. Of <see cref="Trips"/>.</summary>
    public static Table<SessionId, CdrPrice> CdrPrices { get; } =
        Proven("cdr-price", SessionId.Codec, CdrPrice.Codec);

    /// <summary>
    /// When the last session of an EVSE ended that has left the state; one of each EVSE. Beside
    /// <see cref="Evses"/>, whose every change makes planners look at them anew.
    /// </summary>
    public static Table<EvseId, Timestamp> ChargedUntil { get; } =
        Proven("charged-until", EvseId.Codec, Timestamp.Codec);

    // Clearing.

    /// <summary>One for each leg that has not ended.</summary>
    public static Table<LegId, Hold> Holds { get; } = Proven("hold", LegId.Codec, Hold.Codec);

    /// <summary>
    /// Four for each company and currency that it was ever paid in: totals never leave.
    /// </summary>
    public static Table<AccountId, Account> Accounts { get; } =
        Proven("account", AccountId.Codec, Account.Codec);

    /// <summary>
    /// The open one, unpaid ones, and final ones that a CDR of the state names or that ended within
    /// <see cref="LedgerLimits.EndedStaysMs"/>.
    /// </summary>
    public static Table<int, Period> Periods { get; } =
        Proven("period", Codecs.Int(1, LedgerLimits.PeriodMax), Period.Codec);

    /// <summary>
    /// Who owed whom before netting: of each period that is not final at most one row for each of
    /// its <see cref="LedgerLimits.PeriodPositionsMax"/> positions.
    /// </summary>
    public static Table<GrossId, GrossDebts> GrossDebts { get; } =
        Proven("gross-debt", GrossId.Codec, Ledger.GrossDebts.Codec);

    /// <summary>
    /// What was said of payments that their creditors did not confirm; at most one row for each
    /// payment of a period that is not final.
    /// </summary>
    public static Table<PaymentId, PaymentContest> PaymentContests { get; } =
        Proven("payment-contest", PaymentId.Codec, PaymentContest.Codec);

    /// <summary>Votes to write off a payment; at most one row for each open payment.</summary>
    public static Table<PaymentId, WriteOffVotes> WriteOffVotes { get; } =
        Proven("write-off-votes", PaymentId.Codec, Ledger.WriteOffVotes.Codec);

    /// <summary>
    /// What creditors allow their debtors; at most one row for each two members, and in it
    /// <see cref="LedgerLimits.LimitCurrenciesMax"/> limits.
    /// </summary>
    public static Table<DebtorId, CreditLimits> CreditLimits { get; } =
        Proven("credit-limit", DebtorId.Codec, Ledger.CreditLimits.Codec);

    /// <summary>CDRs and penalties that are or were disputed; one of each, with it.</summary>
    public static Table<ChargeId, Dispute> Disputes { get; } =
        Proven("dispute", ChargeId.Codec, Dispute.Codec);

    /// <summary>
    /// When a subject's deadline is. No index: it was set under the rules of its day, and rules
    /// that changed since would compute another. One for each open proposal, trip, leg, session and
    /// CDR.
    /// </summary>
    public static Table<DeadlineSubject, Timestamp> DeadlineTimes { get; } =
        Proven("deadline", DeadlineSubject.Codec, Timestamp.Codec);

    /// <summary>
    /// Time of an EVSE that became free and was not offered yet to the trips that wait for it; at
    /// most one row of each EVSE, and none but after a block that reached
    /// <see cref="LedgerLimits.ServedMax"/>.
    /// </summary>
    public static Table<EvseId, TimeWindow> FreeForWaiting { get; } =
        Proven("free-for-waiting", EvseId.Codec, TimeWindow.Codec);

    /// <summary>
    /// How companies keep their word; at most <see cref="LedgerLimits.ConductDays"/> of each.
    /// </summary>
    public static Table<ConductId, Conduct> Conducts { get; } =
        Proven("conduct", ConductId.Codec, Conduct.Codec);

    /// <summary>
    /// Free time that a block had no steps left to offer to every waiting trip; at most one row for
    /// each EVSE, with a deadline.
    /// </summary>
    public static Table<EvseId, PendingOffer> PendingOffers { get; } =
        Proven("pending-offer", EvseId.Codec, PendingOffer.Codec);

    /// <summary>One row from edition 3 on: the edition that open matters were upgraded to.
    /// </summary>
    public static Table<int, int> UpgradedTo { get; } =
        Proven("upgraded-to", s_onlyRow, Codecs.Int(3, Edition.Most));

    /// <summary>
    /// Timer work that failed and waits for a rules change; at most one row for each deadline,
    /// trip, period and member proposal, and one for each other kind of work.
    /// </summary>
    public static Table<TimerWork, Parking> Parked { get; } =
        Proven("parked", TimerWork.Codec, Parking.Codec);

    /// <summary>
    /// Ad hoc sessions, each with its CDR, until their money is settled and their voucher has
    /// expired. At most <see cref="VoucherLimits.ReportsPerMemberMax"/> of each CPO.
    /// </summary>
    public static Table<SessionId, ReportedSession> Reports { get; } = Proven(
        "report", SessionId.Codec, ReportedSession.Codec, row => row.Report.Periods.Length / 4);

    /// <summary>One row, while there are outages that can still extend a deadline.</summary>
    public static Table<int, ImmutableArray<TimeWindow>> Outages { get; } =
        Proven("outages", s_onlyRow, Ledger.Outages.RowCodec, row => row.Length / 4);

    /// <summary>When a deadline was last moved for an outage; at most one of each.</summary>
    public static Table<DeadlineSubject, Timestamp> ExtendedAt { get; } =
        Proven("extended-at", DeadlineSubject.Codec, Timestamp.Codec);

    /// <summary>One row, once a vote has shortened the report time.</summary>
    public static Table<int, EarlierReportTime> EarlierReportTime { get; } =
        Proven("earlier-report-time", s_onlyRow, Ledger.EarlierReportTime.Codec);

    /// <summary>
    /// When a debtor last had a flood of open disputes with a creditor; until all have ended.
    /// </summary>
    public static Table<DebtorId, Timestamp> DisputeFloods { get; } =
        Proven("dispute-flood", DebtorId.Codec, Timestamp.Codec);

    /// <summary>
    /// Debts that were written off and not set off since; one for each two companies and currency.
    /// </summary>
    public static Table<DebtId, long> WrittenOffDebts { get; } =
        Proven("written-off-debt", DebtId.Codec, Codecs.Long(1, long.MaxValue));

    /// <summary>
    /// Where the netting of a period continues: at this credit (row 0) or this CDR (row 1).
    /// </summary>
    public static Table<int, ChargeId> NettingCursor { get; } =
        Proven("netting-cursor", Codecs.Int(0, 1), ChargeId.Codec);

    // Archive.

    /// <summary>Batches of archived records, until those would have left the state.</summary>
    public static Table<int, ArchiveBatch> Archive { get; } = Proven(
        "archive", ArchiveBatch.NumberCodec, ArchiveBatch.Codec,
        row => (row.Periods.Length + row.Restored.Length) / 16);

    /// <summary>One row, from the first batch on: the number of the newest.</summary>
    public static Table<int, int> NewestBatch { get; } =
        Proven("newest-batch", s_onlyRow, ArchiveBatch.NumberCodec);

    /// <summary>The places of archived IDs: 2,048 rows for every 4,096 batches.</summary>
    public static Table<int, byte[]> ArchivedIds { get; } = Proven(
        "archived-ids", Codecs.Int(0, int.MaxValue), Ledger.ArchivedIds.RowCodec,
        row => row.Length / 256);

    /// <summary>The archived part of <see cref="DueDebts"/>, by period.</summary>
    public static Table<PeriodDebtId, CdrSum> ArchivedDue { get; } =
        Proven("archived-due", PeriodDebtId.Codec, CdrSum.Codec);

    /// <summary>The newest batch that names a tariff's content, until it expires.</summary>
    public static Table<Digest, int> ArchivedTariffs { get; } =
        Proven("archived-tariff", Digest.Codec, ArchiveBatch.NumberCodec);

    /// <summary>The newest batch with a leg at an EVSE, until it expires.</summary>
    public static Table<EvseId, int> ArchivedEvses { get; } =
        Proven("archived-evse", EvseId.Codec, ArchiveBatch.NumberCodec);

    /// <summary>At most one for each trip and voucher in the state.</summary>
    public static Table<TripId, ArchiveDelay> ArchiveDelays { get; } =
        Proven("archive-delay", TripId.Codec, ArchiveDelay.Codec);

    // Indexes, each with how it follows from the rows above.

    /// <summary>The trips that wait for an EVSE, who is next first; no row is empty.</summary>
    public static Table<EvseId, ImmutableArray<WaitPlace>> WaitingAt { get; } =
        Index("waiting-at", EvseId.Codec, WaitingList.RowCodec, Indexes.WaitingAt);

    /// <summary>What falls due, soonest first.</summary>
    public static Table<Deadline, bool> Deadlines { get; } =
        Index("deadline-order", Deadline.Codec, Codecs.Bool, Indexes.DeadlineOrder);

    /// <summary>Sum of each company's holds in minor units, per currency; none is zero.</summary>
    public static Table<HeldBy, long> Held { get; } =
        Index("held", HeldBy.Codec, Codecs.Long(0, long.MaxValue), Indexes.Held);

    /// <summary>How many bookings the EVSEs of a location have; none is zero.</summary>
    public static Table<LocationId, int> Booked { get; } =
        Index("booked", LocationId.Codec, Codecs.Int(1, int.MaxValue), Indexes.Booked);

    /// <summary>The station-signed session of each EVSE that started last.</summary>
    public static Table<EvseId, SessionId> NewestSessions { get; } =
        Index("newest-session", EvseId.Codec, SessionId.Codec, Indexes.NewestSessions);

    /// <summary>One row: the number of the open period.</summary>
    public static Table<int, int> OpenPeriod { get; } = Index(
        "open-period", s_onlyRow, Codecs.Int(1, LedgerLimits.PeriodMax), Indexes.OpenPeriod);

    /// <summary>The CDRs that name the open period, by debtor and creditor.</summary>
    public static Table<DebtId, CdrSum> DueDebts { get; } =
        Index("due-debt", DebtId.Codec, CdrSum.Codec, Indexes.DueDebts);

    /// <summary>
    /// The same by clearing account, owed and owing together; at most
    /// <see cref="LedgerLimits.PeriodPositionsMax"/> that move money.
    /// </summary>
    public static Table<AccountId, CdrSum> DuePositions { get; } =
        Index("due-position", AccountId.Codec, CdrSum.Codec, Indexes.DuePositions);

    /// <summary>Accepted CDRs that name no period: the next closing with room nets them.</summary>
    public static Table<SessionId, bool> AcceptedCdrs { get; } =
        Index("accepted-cdr", SessionId.Codec, Codecs.Bool, Indexes.AcceptedCdrs);

    /// <summary>The penalties that the next closing of a period nets.</summary>
    public static Table<LegId, bool> OpenPenalties { get; } =
        Index("open-penalty", LegId.Codec, Codecs.Bool, Indexes.OpenPenalties);

    /// <summary>
    /// What one company owes another, holds included, in minor units; none is zero.
    /// </summary>
    public static Table<DebtId, long> Debts { get; } =
        Index("debt", DebtId.Codec, Codecs.Long(0, long.MaxValue), Indexes.Debts);

    /// <summary>The credits that the next closing of a period nets.</summary>
    public static Table<ChargeId, bool> OpenCredits { get; } =
        Index("open-credit", ChargeId.Codec, Codecs.Bool, Indexes.OpenCredits);

    /// <summary>Issued CDRs that have no deadline; only editions 1 and 2 make them.</summary>
    public static Table<SessionId, bool> UndatedCdrs { get; } =
        Index("undated-cdr", SessionId.Codec, Codecs.Bool, Ledger.UndatedCdrs.Derive);

    /// <summary>The part of <see cref="Held"/> that is at the company's own EVSEs.</summary>
    public static Table<HeldBy, long> OwnHeld { get; } =
        Index("own-held", HeldBy.Codec, Codecs.Long(0, long.MaxValue), HoldRules.DeriveOwn);

    /// <summary>How many open matters a company is party to; none is zero.</summary>
    public static Table<CompanyId, long> OpenMatters { get; } = Index(
        "open-matters", CompanyId.Codec, Codecs.Long(1, long.MaxValue), Obligations.Derive);

    /// <summary>The disputed part of each debt, in minor units; none is zero.</summary>
    public static Table<DebtId, long> Disputed { get; } = Index(
        "disputed", DebtId.Codec, Codecs.Long(1, long.MaxValue), DisputeBooks.DeriveDisputed);

    /// <summary>What failed disputes take back of each debt, in minor units; none is zero.
    /// </summary>
    public static Table<DebtId, long> Reversals { get; } = Index(
        "reversals", DebtId.Codec, Codecs.Long(1, long.MaxValue), DisputeBooks.DeriveReversals);

    /// <summary>The periods in which a company has an open payment to make; no row is empty.
    /// </summary>
    public static Table<CompanyId, ImmutableArray<int>> UnpaidPeriods { get; } = Index(
        "unpaid-periods", CompanyId.Codec, Ledger.UnpaidPeriods.RowCodec,
        Ledger.UnpaidPeriods.Derive);

    /// <summary>The sum of the CDRs under standing vouchers, with tax; none is zero.</summary>
    public static Table<DebtId, long> StandingUse { get; } = Index(
        "standing-use", DebtId.Codec, Codecs.Long(1, long.MaxValue), StandingVouchers.Derive);

    /// <summary>
    /// How many open disputes a debtor has with a creditor, without proven ones; none is zero.
    /// </summary>
    public static Table<DebtorId, long> OpenDisputes { get; } = Index(
        "open-disputes", DebtorId.Codec, Codecs.Long(1, long.MaxValue), DisputeBooks.DeriveOpen);

    /// <summary>
    /// How many payments of a company are overdue; none is zero.
    /// </summary>
    public static Table<CompanyId, int> LatePayments { get; } = Index(
        "late-payments", CompanyId.Codec, Codecs.Int(1, int.MaxValue), Indexes.LatePayments);

    /// <summary>What may leave the state, by the period that nets it; no row is empty.</summary>
    public static Table<int, ImmutableSortedSet<Retirement>> Retiring { get; } = Index(
        "retiring",
        Codecs.Int(0, LedgerLimits.PeriodMax),
        RetiringQueues.RowCodec,
        Indexes.Retiring);

    /// <summary>
    /// How many CDRs, penalties, credits and batches name a period; none is zero.
    /// </summary>
    public static Table<int, int> PeriodClaims { get; } = Index(
        "period-claims",
        Codecs.Int(1, LedgerLimits.PeriodMax),
        Codecs.Int(1, int.MaxValue),
        Indexes.PeriodClaims);

    /// <summary>
    /// How many legs, reports, archive pins and tariffs name a content; none is zero.
    /// </summary>
    public static Table<Digest, int> TariffPins { get; } =
        Index("tariff-pins", Digest.Codec, Codecs.Int(1, int.MaxValue), Indexes.TariffPins);

    /// <summary>Contents that nothing names.</summary>
    public static Table<Digest, bool> LooseTariffs { get; } =
        Index("loose-tariff", Digest.Codec, Codecs.Bool, Indexes.LooseTariffs);

    /// <summary>How many legs and archive pins name an EVSE; none is zero.</summary>
    public static Table<EvseId, int> EvseLegs { get; } =
        Index("evse-legs", EvseId.Codec, Codecs.Int(1, int.MaxValue), Indexes.EvseLegs);

    /// <summary>Withdrawn EVSEs that no leg of <see cref="Trips"/> names.</summary>
    public static Table<EvseId, bool> LooseEvses { get; } =
        Index("loose-evse", EvseId.Codec, Codecs.Bool, Indexes.LooseEvses);

    /// <summary>How many EVSEs a site has; none is zero.</summary>
    public static Table<LocationId, int> SiteEvses { get; } =
        Index("site-evses", LocationId.Codec, Codecs.Int(1, int.MaxValue), Indexes.SiteEvses);

    /// <summary>How many EVSEs have a price list, at one plug or at all; none is zero.</summary>
    public static Table<TariffId, int> TariffEvses { get; } =
        Index("tariff-evses", TariffId.Codec, Codecs.Int(1, int.MaxValue), Indexes.TariffEvses);

    /// <summary>What each company has in the state; no row is empty.</summary>
    public static Table<CompanyId, Footprint> Footprints { get; } =
        Index("footprint", CompanyId.Codec, Footprint.Codec, Ledger.Footprints.Derive);

    /// <summary>The sums of the CDRs that their eMSPs have not accepted or disputed.</summary>
    public static Table<DebtId, long> UnacceptedDebts { get; } = Index(
        "unaccepted-debt", DebtId.Codec, Codecs.Long(1, long.MaxValue),
        OverviewIndexes.UnacceptedDebts);

    /// <summary>The charges whose disputes have not ended.</summary>
    public static Table<ChargeId, bool> DisputedCharges { get; } =
        Index("disputed-charge", ChargeId.Codec, Codecs.Bool, OverviewIndexes.DisputedCharges);

    /// <summary>The sessions of trips that have not ended.</summary>
    public static Table<SessionId, bool> ActiveSessions { get; } =
        Index("active-session", SessionId.Codec, Codecs.Bool, OverviewIndexes.ActiveSessions);

    /// <summary>One row: the records that can be archived, each with its earliest time.</summary>
    public static Table<int, ImmutableSortedSet<Retirement>> Finished { get; } =
        Index("finished", s_onlyRow, RetiringQueues.RowCodec, ArchiveQueue.Derive);

    /// <summary>How many records in the state a member has restored; none is zero.</summary>
    public static Table<CompanyId, long> RestoredCounts { get; } = Index(
        "restored-count", CompanyId.Codec, Codecs.Long(1, long.MaxValue),
        ArchiveQueue.DeriveRestored);

    /// <summary><see cref="ArchivedTariffs"/> by batch.</summary>
    public static Table<int, ImmutableSortedSet<Digest>> ArchivedTariffsByBatch { get; } =
        ByBatch("batch-tariffs", ArchivedTariffs);

    /// <summary><see cref="ArchivedEvses"/> by batch.</summary>
    public static Table<int, ImmutableSortedSet<EvseId>> ArchivedEvsesByBatch { get; } =
        ByBatch("batch-evses", ArchivedEvses);

    /// <summary>The CDRs that each eMSP has yet to accept.</summary>
    public static Table<CompanyId, ImmutableSortedSet<WaitingCdr>> WaitingCdrs { get; } = Index(
        "waiting-cdr", CompanyId.Codec, SortedSets.CodecOf(WaitingCdr.Codec),
        EarlyAcceptance.Derive);

    /// <summary>All of the above.</summary>
    public static IReadOnlyList<Table> All => s_all;

    private static Table<TKey, TValue> Proven<TKey, TValue>(
        string name, Codec<TKey> key, Codec<TValue> value, Func<TValue, int>? sizeSteps = null)
        where TKey : notnull =>
        Add(new Table<TKey, TValue>(name, s_all.Count, key, value, null, sizeSteps));

    private static Table<TKey, TValue> Index<TKey, TValue>(
        string name,
        Codec<TKey> key,
        Codec<TValue> value,
        Func<StateRows, IEnumerable<KeyValuePair<TKey, TValue>>> derive)
        where TKey : notnull => Add(new Table<TKey, TValue>(name, s_all.Count, key, value, derive));

    private static Table<int, ImmutableSortedSet<TKey>> ByBatch<TKey>(
        string name, Table<TKey, int> pins)
        where TKey : notnull => Index(
            name, pins.Value, SortedSets.CodecOf(pins.Key),
            rows => SortedSets.Of(rows.Of(pins).Select(row => (row.Value, row.Key))));

    private static Table<TKey, TValue> Add<TKey, TValue>(Table<TKey, TValue> table)
        where TKey : notnull
    {
        s_all.Add(table);
        return table;
    }
}
