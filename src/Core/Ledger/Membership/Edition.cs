using System.Collections.Immutable;

namespace Tomada.Ledger;

/// <summary>
/// One meaning of all rules of the ledger. A network lives in the edition that its
/// <see cref="Rules"/> name; a quorum raises it by one, and the next block is the first that
/// follows it. A rule asks by a name that says what differs, never by the number, so that this file
/// tells what each edition changed. Editions of a release never change again: chains made by them
/// must open in every later one.
/// <list type="bullet">
/// <item>1: the first release.</item>
/// <item>2: refusals are written as codes with values; trips, price lists and periods that ended
/// leave the state; OCPI tariffs may name newer time zones; plugs have prices and sites have hours;
/// EVSEs, sites and price lists can be withdrawn; a trip of one leg may begin at once; trips may
/// wait for time that is taken, replace one leg, have more of one, and give one up whose lead has
/// begun; a broken leg can be replaced, and a leg names the trip that took its place; a reservation
/// that nobody used costs what its price list asks; how companies keep their word is counted, and
/// emergencies are few; a creditor may limit what each debtor owes it; CDRs can be disputed and
/// credited; the rules may end periods, and say how long payments may take; what a company does not
/// pay returns to whom it owed; a period has no bound of CDRs; one signature may stand for several
/// transactions; an owner may accept many legs at once; companies say where their pages are.</item>
/// <item>3: no member can fork or halt the ledger, or shift its costs to another member. The
/// properties that compare with 3 name each change.</item>
/// <item>4: a member loses no more than the credit that it gave, and an outage costs nobody
/// anything. The properties that compare with 4 name each change.</item>
/// </list>
/// </summary>
/// <param name="Number">From 1.</param>
public readonly record struct Edition(int Number)
{
    /// <summary>The highest number that can ever be written.</summary>
    public const int Most = 1_000;

    public static Edition First { get; } = new(1);

    /// <summary>The newest that this program follows.</summary>
    public static Edition Newest { get; } = new(4);

    /// <summary>The edition that rules name.</summary>
    public static Edition Of(Rules rules) => new(rules.Edition ?? First.Number);

    /// <summary>Whether this program can follow a chain of this edition.</summary>
    public bool IsKnown => Number <= Newest.Number;

    /// <summary>Whether a node serves its company's business. It is not a rule of the ledger.
    /// </summary>
    public bool AllowsDailyWork => Number >= 4;

    /// <summary>Whether a refusal is written as a code with values, not as a text.</summary>
    public bool WritesReasonsAsCodes => Number >= 2;

    /// <summary>Whether plugs of an EVSE may have prices of their own.</summary>
    public bool HasPlugPrices => Number >= 2;

    /// <summary>Whether a trip of one leg may ask for a window that has begun.</summary>
    public bool ChargesNow => Number >= 2;

    /// <summary>Whether a reservation that nobody used may cost what its price list asks.</summary>
    public bool ChargesNoShows => Number >= 2;

    /// <summary>Whether a leg can be given up whose lead has begun.</summary>
    public bool LetsDriversGiveUp => Number >= 2;

    /// <summary>Whether a broken leg can be replaced, and a leg says by which trip.</summary>
    public bool ReplacesBrokenLegs => Number >= 2;

    /// <summary>Whether the ledger counts how companies keep their word.</summary>
    public bool CountsConduct => Number >= 2;

    /// <summary>Whether the acceptance time of a CDR starts when it is issued.</summary>
    public bool StartsAcceptanceAtIssue => Number >= 3;

    /// <summary>Whether a payment that was found unpaid is judged again after a new report.
    /// </summary>
    public bool JudgesPaymentsAgain => Number >= 3;

    /// <summary>Whether a quorum can write off a payment.</summary>
    public bool WritesOffPayments => Number >= 3;

    /// <summary>Whether a debtor can withdraw its report of a payment.</summary>
    public bool WithdrawsPaymentReports => Number >= 3;

    /// <summary>
    /// Whether a creditor can confirm any open payment, reported or not, with any reference hash.
    /// </summary>
    public bool ConfirmsWithoutReport => Number >= 3;

    /// <summary>Whether the rules can leave the tax out of charges across a border.</summary>
    public bool HasReverseCharge => Number >= 3;

    /// <summary>Whether the rules can end periods with each calendar month.</summary>
    public bool HasCalendarMonths => Number >= 3;

    /// <summary>Whether only claims that move money take a position in a period.</summary>
    public bool NetsOnlyWhatMoves => Number >= 3;

    /// <summary>Whether the period length and the payment time limit closing by hand.</summary>
    public bool PacesManualClosing => Number >= 3;

    /// <summary>Whether holds at a company's own EVSEs are outside its credit limit.</summary>
    public bool ExemptsOwnHolds => Number >= 3;

    /// <summary>Whether reservations are rejected before any sum of money can overflow.</summary>
    public bool BoundsDebts => Number >= 3;

    /// <summary>Whether a former member may finish debts and credits that cancel out.</summary>
    public bool CountsOpenMatters => Number >= 3;

    /// <summary>Whether a flood of disputes goes to a vote when the creditor does not respond.
    /// </summary>
    public bool VotesOnDisputeFloods => Number >= 3;

    /// <summary>Whether a period may be netted by several blocks.</summary>
    public bool NetsInSteps => Number >= 2;

    /// <summary>Whether a CDR names its period when it is accepted, and is not written again.
    /// </summary>
    public bool NamesPeriodAtAcceptance => Number >= 2;

    /// <summary>Whether the loss of a payment returns to whom its debtor had owed.</summary>
    public bool ReturnsLosses => Number >= 2;

    /// <summary>Whether one signature may stand for several transactions.</summary>
    public bool SignsTogether => Number >= 2;

    /// <summary>Whether an owner may accept many legs by one transaction.</summary>
    public bool AcceptsLegsTogether => Number >= 2;

    /// <summary>Whether companies may say where their pages are.</summary>
    public bool NamesPages => Number >= 2;

    /// <summary>Whether what has ended leaves the state after a while.</summary>
    public bool LetsGoOfWhatEnded => Number >= 2;

    /// <summary>Whether every tariff content that nothing names leaves the state.</summary>
    public bool RemovesEveryLooseTariff => Number >= 3;

    /// <summary>Whether the work of a block is limited by counted steps.</summary>
    public bool BoundsWork => Number >= 3;

    /// <summary>Whether each member has a quota of rows in the state.</summary>
    public bool HasQuotas => Number >= 3;

    /// <summary>Whether a block may park timer work that fails.</summary>
    public bool ParksFailedWork => Number >= 3;

    /// <summary>
    /// Whether a price cap must cover the reserved energy and time, and penalties follow the price
    /// that the rules compute.
    /// </summary>
    public bool ChecksPriceCaps => Number >= 3;

    /// <summary>
    /// Whether reservations have a maximum length, and end when the driver does not arrive or a
    /// party leaves the network.
    /// </summary>
    public bool FreesBlockedEvses => Number >= 3;

    /// <summary>Whether unknown time zones and currencies are rejected.</summary>
    public bool ChecksZonesAndCurrencies => Number >= 3;

    /// <summary>Whether an unused reservation is priced as OCPI specifies.</summary>
    public bool PricesNoShowsByOcpi => Number >= 3;

    /// <summary>
    /// Whether vouchers pay for ad hoc sessions, and members call each other outside the ledger.
    /// </summary>
    public bool HasVouchers => Number >= 3;

    /// <summary>Whether a failed charging attempt leaves the reservation usable.</summary>
    public bool RetriesFailedAttempts => Number >= 3;

    /// <summary>Whether an EVSE can have every OCPI connector type, a label and a meter key.
    /// </summary>
    public bool DescribesEvsesFully => Number >= 3;

    /// <summary>
    /// Whether an EVSE can have no station key and state how firmly it holds a reservation, and
    /// whether its CPO can report reserved sessions and move legs.
    /// </summary>
    public bool HasBackendEvses => Number >= 3;

    /// <summary>Whether an EVSE can stay in service without taking new reservations.</summary>
    public bool PausesReservations => Number >= 3;

    /// <summary>
    /// Whether a company keeps its id when its keys are lost or stolen: a new identity key waits,
    /// and a vote or a recovery key can replace all keys.
    /// </summary>
    public bool ProtectsKeys => Number >= 3;

    /// <summary>Whether the rules can restrict who reads entries, and can name auditors.</summary>
    public bool RestrictsAudit => Number >= 3;

    /// <summary>Whether the rules can detect an outage, which then extends deadlines.</summary>
    public bool SurvivesOutages => Number >= 4;

    /// <summary>Whether a shorter report time leaves signed vouchers as they are.</summary>
    public bool KeepsReportTime => Number >= 4;

    /// <summary>Whether a period nets the undisputed part of a disputed charge.</summary>
    public bool NetsUndisputedPart => Number >= 4;

    /// <summary>
    /// Whether the rules check a disputed CDR's energy, remember a flood of disputes, and count
    /// the disputes that fail.
    /// </summary>
    public bool ChecksDisputes => Number >= 4;

    /// <summary>Whether a creditor can lower any charge, and replace a CDR in one step.</summary>
    public bool CorrectsCharges => Number >= 4;

    /// <summary>
    /// Whether a loss is also shared after a withdrawn or false report, and before a write-off.
    /// </summary>
    public bool SharesEveryLoss => Number >= 4;

    /// <summary>
    /// Whether unpaid debts are set off against new claims, and former and overdue members pay
    /// their creditors directly.
    /// </summary>
    public bool SettlesDefaultsDirectly => Number >= 4;

    /// <summary>
    /// Whether a debt uses the credit of the company that gave it, even after netting, and never
    /// that of a third company while it is disputed.
    /// </summary>
    public bool CountsCreditByCreditor => Number >= 4;

    /// <summary>
    /// Whether a former member can report its vouchers, has a small share of each block, and
    /// gives nothing away while it is suspended.
    /// </summary>
    public bool LimitsFormerMembers => Number >= 4;

    /// <summary>Whether a candidate may have the TLS key hash that a member claims.</summary>
    public bool AdmitsAnyTlsKey => Number >= 4;

    /// <summary>Whether votes for rules expire, and a restricted audit ends after a delay.
    /// </summary>
    public bool GuardsRulesVotes => Number >= 4;

    /// <summary>
    /// Whether an OCPI tariff can have a price for each quarter of an hour, and a long session
    /// keeps the readings that those prices need.
    /// </summary>
    public bool PricesQuarterHours => Number >= 4;

    /// <summary>
    /// Whether finished sessions and trips leave a large state at once, and return with a proof.
    /// </summary>
    public bool ArchivesRecords => Number >= 4;

    /// <summary>
    /// Versions of the time zones that an OCPI tariff may name when it is published; the newest
    /// last. Every program of the edition carries them (<see cref="ZoneData"/>), so a version of
    /// the zones is voted in with the edition that knows it.
    /// </summary>
    public ImmutableArray<string> TimeZones => Number >= 2 ? ["2026d", "2026f"] : ["2026d"];

    /// <summary>
    /// Whether members that know no later edition can read the transaction. What they cannot read
    /// they cannot decide, so it enters no block before the edition is raised; the vote that raises
    /// it is the one exception, and their program has to be newer by then.
    /// </summary>
    public bool Reads(Body body) => body switch
    {
        _ when Number < 4 && NeedsEdition4(body) => false,
        PutOcpiTariff put when OcpiTariffSize.IsLarge(put.Tariff) => PricesQuarterHours,
        ReportCharge report when OcpiTariffSize.IsLarge(report.Content?.Ocpi) => PricesQuarterHours,
        VoteWriteOff => WritesOffPayments,
        WithdrawPaymentReport => WithdrawsPaymentReports,
        SetRules { Rules: { RestrictedAudit: not null } or { Auditors: not null } } =>
            RestrictsAudit,
        SetRules { Rules.ReverseCharge: not null } => HasReverseCharge,
        SetRules { Rules.PeriodTimeZone: not null } => HasCalendarMonths,
        ReportCharge or RevokeCharge => HasVouchers,
        EndSession { FailedAttempt: not null } when !RetriesFailedAttempts => false,
        EndSession { SignedData: not null } => HasVouchers,
        SetRules { Rules.ReportMs: not null } => HasVouchers,
        UseLeg or ReportLeg or MoveLeg => HasBackendEvses,
        PutEvse { Keeps: not null } => HasBackendEvses,
        PutEvse { IsFullyDescribed: true } => DescribesEvsesFully,
        SetEvseAvailability { Reservable: not null } => PausesReservations,
        ProposeMember { Change: MemberChange.ReplaceKeys } => ProtectsKeys,
        ProposeMember { Change: MemberChange.Rotate { Key: KeyChange.RecoveryKey } } =>
            ProtectsKeys,
        RotateKey { Key: KeyChange.RecoveryKey } => ProtectsKeys,
        SetRules { Rules.KeyDelayMs: not null } => ProtectsKeys,
        _ when Number >= 2 => true,
        SetRules { Rules.Edition: { } asked } => asked == Number + 1,
        SetRules { Rules: { PeriodMs: not null } or { PaymentMs: not null } } => false,
        WithdrawEvse or WithdrawTariff or WithdrawLocation => false,
        PutLocation { Hours: not null } => false,
        PutEvse evse => evse.Connectors.All(each => each.Tariff is null),
        ProposeTrip trip => trip.Wait is null && trip.ReplacedLeg is null
            && trip.Legs.All(each => each.Connector is null),
        SnoozeTrip or ExtendLeg or AcceptLegs or SetCreditLimit => false,
        DisputeCdr or WithdrawDispute or CreditCdr or UpholdCdr or VoteDispute => false,
        DenyPayment or VotePayment or PublishPage => false,
        BreakLeg broken => broken.Break.Reason != BreakReason.NotUsed,
        _ => true,
    };

    public override string ToString() => $"edition {Number}";

    private static bool NeedsEdition4(Body body) => body switch
    {
        RestoreRecord => true,
        SetRules each => each.Rules is { HeartbeatMs: not null } or { MonthEnd: not null }
            or { ArchiveThreshold: not null },
        DisputeCdr each => each.Reason == DisputeReason.WrongPrice,
        CreditCdr each => each.Owed is not null,
        ReportMeter each => each.Activity is not null,
        EndSession each => each.Activity is not null,
        ReportLeg each => each is { Replaces: not null } or { Most: not null }
            || each.Periods.Any(IsUnbilled),
        ReportCharge each => each is { Replaces: not null } or { Most: not null }
            || each.Voucher.Voucher.Standing is not null
            || each.Periods.Any(IsUnbilled),
        _ => false,
    };

    private static bool IsUnbilled(ReportedPeriod period) => period.Activity == Activity.Unbilled;
}
