namespace Tomada.Ledger;

/// <summary>
/// Every reason for which the rules refuse a transaction. What is written into a block is the
/// number with its values; sentences are made where they are shown. Numbers are never reused.
/// </summary>
public enum ReasonCode
{
    // Membership.
    /// <summary>A member decides this kind of change for itself.</summary>
    NotVotedOn = 1,
    /// <summary>Its last new key has not had its turn.</summary>
    KeyWaits = 2,
    /// <summary>It said before that it leaves.</summary>
    LeavesAlready = 3,
    /// <summary>Nobody is ready for what is not approved.</summary>
    NoQuorumYet = 4,
    /// <summary>Who is ready must be a member afterwards.</summary>
    NoMemberAfter = 5,
    /// <summary>It names a block that is not there yet.</summary>
    TipNotBefore = 6,
    /// <summary>It names another block than the ledger has.</summary>
    TipOfOther = 7,
    /// <summary>Who is so far behind is not ready.</summary>
    TipTooOld = 8,
    /// <summary>It speaks of a company that is no member.</summary>
    NotMember = 9,
    /// <summary>A network has at least one member, and a limit.</summary>
    MembersOutOfRange = 10,
    /// <summary>It is a member.</summary>
    MemberAlready = 11,
    /// <summary>An id stays with the company that had it first.</summary>
    MemberWithOtherKey = 12,
    /// <summary>Two companies cannot share a key.</summary>
    MemberKeyTaken = 13,
    /// <summary>Votes of long ago must not be mistaken for votes of now.</summary>
    VotingKeyUsed = 14,
    /// <summary>Two companies cannot share a key.</summary>
    KeyTaken = 15,
    /// <summary>The proposal was never made, or has ended.</summary>
    NoProposal = 16,
    /// <summary>A newcomer vouches for its own keys.</summary>
    MemberNotSigned = 17,
    /// <summary>So many proposals are open.</summary>
    ProposalsExceeded = 18,
    /// <summary>Who brings a key must hold it.</summary>
    KeyNotProven = 19,
    /// <summary>Rules follow one another.</summary>
    RulesVersion = 20,
    /// <summary>Real networks live in real time.</summary>
    ClockOnlySimulated = 21,
    /// <summary>Editions follow one another.</summary>
    EditionSkipped = 22,
    /// <summary>A company proves that it holds the keys that it asks for.</summary>
    NewKeysNotSigned = 23,
    /// <summary>A thief could cast the company's vote on its own new keys.</summary>
    VoteOnOwnKeys = 24,
    /// <summary>A recovery key signs only after it has taken effect.</summary>
    NoRecoveryKey = 25,
    /// <summary>The identity key cannot stand in for the recovery key.</summary>
    NotByRecoveryKey = 26,

    // Evidence.
    /// <summary>The two votes may both be honest.</summary>
    VotesInHarmony = 40,
    /// <summary>It was proven before.</summary>
    GuiltKnown = 41,
    /// <summary>One proof suffices; a liar may make any number.</summary>
    GuiltsExceeded = 42,
    /// <summary>It was no member at that height.</summary>
    NoVotingKeyThen = 43,
    /// <summary>The key is not of the accused.</summary>
    NeverItsKey = 44,
    /// <summary>They prove nothing here.</summary>
    VotesOfOtherNetwork = 45,
    /// <summary>They prove nothing here.</summary>
    HeadsOfOtherNetwork = 46,
    /// <summary>The two heads may be of one log.</summary>
    HeadsInHarmony = 47,
    /// <summary>The accused did not say it.</summary>
    FirstNotSigned = 48,
    /// <summary>The accused did not say it.</summary>
    SecondNotSigned = 49,

    // Stations.
    /// <summary>A company publishes only what is its own.</summary>
    NotOwn = 60,
    /// <summary>It must be published first.</summary>
    NotPublished = 61,
    /// <summary>A pinned tariff would cost something else.</summary>
    ZoneOfBookedSite = 62,
    /// <summary>All members price by the same time zones.</summary>
    ZonesOfOtherVersion = 63,
    /// <summary>Nobody could check such a price.</summary>
    NeedsCurrent = 64,
    /// <summary>An offer holds for days, not for ever.</summary>
    OfferOutOfRange = 65,
    /// <summary>Connectors are listed once, in order.</summary>
    ConnectorsUnordered = 66,
    /// <summary>Another site is another EVSE.</summary>
    EvseCannotMove = 67,
    /// <summary>It is offered no more.</summary>
    EvseWithdrawn = 68,
    /// <summary>A stretch of a day ends after it begins; over midnight it takes two.</summary>
    HoursReversed = 69,
    /// <summary>An EVSE without a price cannot be reserved.</summary>
    TariffInUse = 70,
    /// <summary>It leaves with its last EVSE.</summary>
    SiteInUse = 71,
    /// <summary>The name is not in the IANA time zone database.</summary>
    TimeZoneUnknown = 72,
    /// <summary>The code is not an ISO 4217 currency.</summary>
    CurrencyUnknown = 73,
    /// <summary>The member has as many rows of this kind as the state allows.</summary>
    QuotaExceeded = 74,

    // Trips.
    /// <summary>Held windows are nobody's for so long.</summary>
    DecisionTooLong = 100,
    /// <summary>There is no trip to replace.</summary>
    ReplacedUnknown = 101,
    /// <summary>Only its home company replaces a trip.</summary>
    ReplacedOfOther = 102,
    /// <summary>Only a confirmed trip is replaced.</summary>
    ReplacedNotConfirmed = 103,
    /// <summary>Windows share a grid.</summary>
    WindowOffGrid = 104,
    /// <summary>A reservation is for later.</summary>
    WindowBegan = 105,
    /// <summary>Nobody reserves so far ahead.</summary>
    WindowTooFar = 106,
    /// <summary>A car charges at one place at a time.</summary>
    LegsOverlap = 107,
    /// <summary>No company published it.</summary>
    EvseUnknown = 108,
    /// <summary>Its owner left the network.</summary>
    OwnerLeft = 109,
    /// <summary>Its owner does not offer it at present.</summary>
    EvseNotOffered = 110,
    /// <summary>The price list changed since the trip was planned.</summary>
    TariffChanged = 111,
    /// <summary>The cap is in the tariff's currency.</summary>
    PriceCapWrong = 112,
    /// <summary>Somebody else has that time.</summary>
    WindowTaken = 113,
    /// <summary>The home company could come to owe too much.</summary>
    CreditExceeded = 114,
    /// <summary>There is no such leg.</summary>
    LegUnknown = 115,
    /// <summary>Only its owner speaks for a leg.</summary>
    LegOfOther = 116,
    /// <summary>It was answered, or the trip has ended.</summary>
    LegDecided = 117,
    /// <summary>The deadline counts, not the sweep.</summary>
    AnsweredTooLate = 118,
    /// <summary>There is no such trip or leg.</summary>
    TripUnknown = 119,
    /// <summary>Only its home company cancels a trip.</summary>
    TripOfOther = 120,
    /// <summary>A held trip is canceled as a whole.</summary>
    CanceledAsWhole = 121,
    /// <summary>It had expired.</summary>
    CanceledTooLate = 122,
    /// <summary>Its time has come, or it has ended.</summary>
    LegNotCancelable = 123,
    /// <summary>The time of each leg has come, or it has ended.</summary>
    TripNotCancelable = 124,
    /// <summary>The leg is at another EVSE.</summary>
    BrokenElsewhere = 125,
    /// <summary>The car did not come in time.</summary>
    BrokenAfterGrace = 126,
    /// <summary>Its owner refuses it instead.</summary>
    BrokenWhileHeld = 127,
    /// <summary>Other owners have not answered.</summary>
    BrokenWhileAccepted = 128,
    /// <summary>The session's end says what was delivered.</summary>
    BrokenWhileCharging = 129,
    /// <summary>It has ended.</summary>
    BrokenAfterEnd = 130,
    /// <summary>The trip was not there yet.</summary>
    BrokenBeforeTrip = 131,
    /// <summary>It contradicts itself.</summary>
    SignedUnreachable = 132,
    /// <summary>The EVSE has no plug of that number.</summary>
    ConnectorUnknown = 133,
    /// <summary>Nobody can charge there at that time.</summary>
    SiteClosed = 134,
    /// <summary>What is held is one of the choices, leg by leg.</summary>
    ChoicesDiffer = 135,
    /// <summary>Nobody fills a waiting list alone.</summary>
    WaitingExceeded = 136,
    /// <summary>It does not wait, or not that long.</summary>
    CannotSnooze = 137,
    /// <summary>The rules see by themselves that nobody came.</summary>
    NotUsedByRules = 138,
    /// <summary>What is urgent for everybody is urgent for nobody.</summary>
    EmergenciesExceeded = 139,
    /// <summary>It has ended, or its owner has not accepted yet.</summary>
    LegNotExtendable = 140,
    /// <summary>The station has taken the power off.</summary>
    ExtendedTooLate = 141,
    /// <summary>Who extends a leg gives up nothing of it.</summary>
    NothingMore = 142,
    /// <summary>What became of each leg must be plain.</summary>
    LegNamedTwice = 143,
    /// <summary>What it does to the other trip needs an entry of its own.</summary>
    ReplacementAcceptedAlone = 144,
    /// <summary>The price cap does not cover the reserved energy and time.</summary>
    PriceCapTooLow = 145,
    /// <summary>The reservation window is longer than the rules allow.</summary>
    WindowTooLong = 146,
    /// <summary>The driver still has time to arrive.</summary>
    NoShowTooEarly = 147,
    /// <summary>Checking the trip and its choices takes too many steps.</summary>
    TripTooComplex = 148,

    // Charging.
    /// <summary>A station's clock is wrong.</summary>
    TimeAhead = 160,
    /// <summary>Another key signed, or none.</summary>
    NotByStation = 161,
    /// <summary>Nobody reserved it.</summary>
    SessionWithoutLeg = 162,
    /// <summary>Only the leg's owner charges for it.</summary>
    SessionAtOther = 163,
    /// <summary>The leg is at another EVSE.</summary>
    SessionElsewhere = 164,
    /// <summary>A leg has one session.</summary>
    SessionOfLegNotConfirmed = 165,
    /// <summary>It reached the ledger too late.</summary>
    SessionAfterGrace = 166,
    /// <summary>Attempts are counted.</summary>
    AttemptWrong = 167,
    /// <summary>The car did not prove that it was there.</summary>
    SecretWrong = 168,
    /// <summary>It began when the time was not its own.</summary>
    StartOutsideWindow = 169,
    /// <summary>One EVSE charges one car at a time.</summary>
    PlugInUse = 170,
    /// <summary>One EVSE charges one car at a time.</summary>
    PlugWasInUse = 171,
    /// <summary>Only its owner reports a session.</summary>
    SessionOfOther = 172,
    /// <summary>Nothing is added to an ended session.</summary>
    SessionEnded = 173,
    /// <summary>A reading is missing, or came twice.</summary>
    SequenceGap = 174,
    /// <summary>A meter only counts up.</summary>
    MeterFell = 175,
    /// <summary>No car takes so much.</summary>
    TooMuchEnergy = 176,
    /// <summary>It never started, or left the ledger long ago.</summary>
    SessionUnknown = 177,
    /// <summary>Readings go forward in time.</summary>
    NotLater = 178,

    // Vouchers.
    /// <summary>The eMSP did not sign the voucher with a key of that time.</summary>
    VoucherNotSigned = 185,
    /// <summary>The voucher is for another location, tariff or currency.</summary>
    VoucherDiffers = 186,
    /// <summary>A cap is never negative, and its sums must not overflow.</summary>
    VoucherCapOutOfRange = 187,
    /// <summary>The time to report or revoke the session is over.</summary>
    VoucherExpired = 188,
    /// <summary>A voucher pays for one session.</summary>
    VoucherUsed = 189,
    /// <summary>A company's own drivers at its own EVSEs stay off the ledger.</summary>
    OwnVoucher = 190,
    /// <summary>The voucher limits when the session starts.</summary>
    StartOutsideVoucher = 191,
    /// <summary>The rules need the tariff itself to price the session.</summary>
    TariffContentMissing = 192,
    /// <summary>A reported period is charging, or parking without energy.</summary>
    PeriodActivityWrong = 193,
    /// <summary>The work of pricing grows with the length of a session.</summary>
    SessionTooLong = 194,
    /// <summary>Only the CDR of an ad hoc session can be revoked.</summary>
    NoReport = 195,
    /// <summary>A CDR is revoked once.</summary>
    RevokedBefore = 196,
    /// <summary>A CPO pays the refund of a revoked CDR before it bills again.</summary>
    RefundUnpaid = 197,

    // Clearing.
    /// <summary>The session has no CDR, or it left the ledger long ago.</summary>
    NoCdr = 200,
    /// <summary>Only its home company accepts a CDR.</summary>
    CdrOfOther = 201,
    /// <summary>A CDR goes one step after the other.</summary>
    CdrInOtherState = 202,
    /// <summary>Others have no say in it.</summary>
    OnlyMembersClose = 203,
    /// <summary>It was closed before.</summary>
    PeriodNotOpen = 204,
    /// <summary>The numbers of periods are used up.</summary>
    LastPeriod = 205,
    /// <summary>Periods have a pace.</summary>
    PeriodTooSoon = 206,
    /// <summary>Debtor and creditor speak of different payments.</summary>
    OtherReference = 207,
    /// <summary>It is not there yet, or left the ledger long ago.</summary>
    PeriodUnknown = 208,
    /// <summary>The period has fewer payments.</summary>
    PaymentUnknown = 209,
    /// <summary>The debtor reports, the creditor confirms.</summary>
    PaymentOfOther = 210,
    /// <summary>First it is reported, then confirmed.</summary>
    PaymentInOtherState = 211,

    // Limits, disputes and late payments.
    /// <summary>A company owes itself nothing.</summary>
    DebtorIsCreditor = 212,
    /// <summary>Nobody fills the ledger with limits.</summary>
    LimitCurrenciesExceeded = 213,
    /// <summary>The EVSE's owner lets the home company owe it no more.</summary>
    CreditorLimitExceeded = 214,
    /// <summary>A free session, or one at an EVSE of its own home, moves no money.</summary>
    NothingToDispute = 215,
    /// <summary>Who admits all disputes nothing.</summary>
    AdmittedOutOfRange = 216,
    /// <summary>What was admitted is not taken back.</summary>
    AdmittedBefore = 217,
    /// <summary>Books are closed one day.</summary>
    DisputedTooLate = 218,
    /// <summary>Nobody disputes the CDR.</summary>
    NoDispute = 219,
    /// <summary>A CDR is disputed once.</summary>
    DisputeHasEnded = 220,
    /// <summary>The deadline counts, not the sweep.</summary>
    DisputeDecided = 221,
    /// <summary>The home withdraws, the owner credits or upholds.</summary>
    DisputeOfOther = 222,
    /// <summary>First the owner answers, then the others vote.</summary>
    DisputeInOtherState = 223,
    /// <summary>Nobody judges its own dispute.</summary>
    PartyToDispute = 224,
    /// <summary>Who does not pay gets no credit.</summary>
    PaymentsLate = 225,
    /// <summary>One period is netted after the other.</summary>
    PeriodStillNetted = 226,
    /// <summary>A debtor has no vote on writing off its own payment.</summary>
    WriteOffByDebtor = 227,
    /// <summary>A loss is shared among the debtor's creditors before it is written off.</summary>
    WriteOffTooEarly = 228,
    /// <summary>The rules name a period length, so a member cannot shorten periods.</summary>
    PeriodTooShort = 229,
    /// <summary>Debts and accounts stay far from the largest number.</summary>
    AmountTooLarge = 230,
    /// <summary>Only a report that stands can be withdrawn.</summary>
    NoPaymentReport = 231,
    /// <summary>No member can cut a calendar month short.</summary>
    PeriodEndsWithMonth = 232,
    /// <summary>Periods have a fixed length or follow calendar months, not both.</summary>
    TwoPeriodRules = 233,

    // Reservations at backends.
    /// <summary>The EVSE keeps no reservations.</summary>
    EvseTakesNoReservations = 240,
    /// <summary>Only an EVSE without a station key takes UseLeg and ReportLeg.</summary>
    SessionOfStation = 241,
    /// <summary>The leg ended as a no-show before its session was reported.</summary>
    UsedTooLate = 242,
    /// <summary>ReportLeg follows UseLeg.</summary>
    LegNotUsed = 243,
    /// <summary>A leg has one CDR that is not revoked.</summary>
    LegReportedBefore = 244,
    /// <summary>The time to report a leg's session is over.</summary>
    LegReportTooLate = 245,
    /// <summary>Only a confirmed leg can be moved.</summary>
    LegNotMovable = 246,
    /// <summary>A leg cannot be moved after its window.</summary>
    MovedTooLate = 247,
    /// <summary>A leg can be moved only a few times.</summary>
    MovedTooOften = 248,
    /// <summary>A move must not give the driver less than was reserved.</summary>
    EvseNotEquivalent = 249,

    // Corrections and standing vouchers.
    /// <summary>Only an amount that is still owed can be credited.</summary>
    NothingToCredit = 250,
    /// <summary>A credit lowers a charge, and during a dispute at least to the admitted amount.
    /// </summary>
    OwedOutOfRange = 251,
    /// <summary>A partial credit must not skip the eMSP's acceptance.</summary>
    CreditBeforeAcceptance = 252,
    /// <summary>The record of a charge has room for a few corrections.</summary>
    ChangedTooOften = 253,
    /// <summary>The CPO's own limit has the session's currency and is not negative.</summary>
    MostOutOfRange = 254,
    /// <summary>A standing voucher covers no more than its total.</summary>
    StandingVoucherUsedUp = 255,
    /// <summary>One member cannot give another any number of payments to make.</summary>
    PeriodsUnpaid = 256,

    // Archive.
    /// <summary>An archived record must be restored before a transaction can name it.</summary>
    RecordArchived = 260,
    /// <summary>The batch has expired, or does not exist yet.</summary>
    BatchUnknown = 261,
    /// <summary>The record and its path do not lead to the root of the batch.</summary>
    ArchiveProofWrong = 262,
    /// <summary>A record is restored from each batch once, so an old version cannot return.
    /// </summary>
    RestoredBefore = 263,
}
