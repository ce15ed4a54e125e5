namespace Tomada.Charging;

/// <summary>
/// Why staff must look at a session. The numbers are stored and the names are in the control API,
/// so neither may change. <see cref="HoldSentences"/> shows the arguments of each code.
/// </summary>
public enum HoldCode
{
    // A text without a code, such as an unknown sentence of an earlier release.
    Other = 1,

    // The checks of the final report.
    NoPayer = 2,
    EnergyInDoubt = 3,
    ReadingsFall = 4,
    TimeInDoubt = 5,
    NoConnectorTariff = 6,
    EndInFuture = 7,
    ImpossibleEnergy = 8,
    SignedValuesFail = 9,
    OverlapsSession = 10,
    OverlapsCdr = 11,
    ArchiveIncomplete = 12,
    MayBeInvoiced = 50,

    // The checks of the price.
    AboveBackendTotal = 13,
    AboveBackendNetTotal = 14,
    FitsLaterTariff = 15, // Only earlier releases set it.
    ClockChangesPrice = 16,
    OrderChangesPrice = 51,
    OtherCard = 17,
    CapTooLow = 18,
    VoucherForLaterTariff = 19,
    EditionBillsMore = 20, // Only earlier releases set it.

    // The ledger does not take the session.
    VoucherExpired = 21,
    ReservationExpired = 22,
    LedgerRejected = 23,
    TooManyReports = 24,
    ReservedElsewhere = 25,
    ReservationUnusable = 26,
    LostInRestore = 27,

    // The eMSP must decide.
    AwaitsEmsp = 28,
    AwaitsAcceptance = 29,
    MayRepeatCdr = 30,
    NotAccepted = 31,

    // Notices about a running or billed session.
    StationSilent = 32,
    BilledAtCap = 33,
    CertainEnergyBilled = 34,
    CreditTooLate = 35,
    AwaitsCdr = 48,
    ReportDelayed = 49,

    // News that arrived after staff had decided.
    LateReport = 36,
    LateCdrEnergy = 37,
    CdrAfterWriteOff = 38,
    CdrAfterBilling = 39,
    CdrLowered = 40,
    CdrReissued = 41,
    OverlapCredited = 42,
}
