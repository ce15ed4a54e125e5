using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>An ad hoc session at one of this company's EVSEs, or a reserved one whose energy is
/// in doubt.</summary>
/// <param name="Id">Its ID in this node. Any unique beginning of it identifies it in routes.
/// </param>
/// <param name="State">charging, held, reporting, billed, recorded, revoking, written-off or
/// reserved.</param>
/// <param name="Evse">The EVSE.</param>
/// <param name="Connector">The connector's number, if the station reported it.</param>
/// <param name="Home">The eMSP, if one is known.</param>
/// <param name="Free">Whether the operator let the car charge without paying.</param>
/// <param name="StartedAt">The start, in ledger time.</param>
/// <param name="LastAt">The end, or the time of the latest reading.</param>
/// <param name="EnergyWh">The energy that is billed, in Wh.</param>
/// <param name="ReportedWh">The energy that the station reported, in Wh.</param>
/// <param name="ClaimedWh">The energy if the meter's doubtful readings were true, in Wh.</param>
/// <param name="Cost">The price under the pinned tariff, before the cap is applied.</param>
/// <param name="Cap">The most that the eMSP has promised to pay.</param>
/// <param name="ReportBy">The last time at which it can be billed or corrected.</param>
/// <param name="Authorization">The ID of the authorization and of its voucher.</param>
/// <param name="Cdr">The ID of its newest CDR, or of the reserved session.</param>
/// <param name="StopReason">Why the node or the eMSP stopped it.</param>
/// <param name="Review">Why staff must look at it. Absent if they need not.</param>
/// <param name="Note">The latest note of staff.</param>
/// <param name="Remaining">What remains of its CDR after credits. Absent without a credit.</param>
/// <param name="Hold">The same as `review`, for programs. Absent if it needs no review.</param>
/// <param name="TariffCost">The tariff's price, if a backend's total, a doubt or staff have lowered
/// the cost.</param>
/// <param name="Doubt">What is uncertain about its energy or time, even if it is billed.</param>
/// <param name="Owed">Its real payer and that payer's price. Absent in lists, without a payer, and
/// once the ledger has its CDR.</param>
/// <param name="Partner">The roaming partner that pays. `home` is then this company.</param>
/// <param name="Actions">The decisions that it allows now: stop, bill, write-off or dismiss. Absent
/// in lists.</param>
/// <param name="CorrectedAmount">The list amount that staff have set.</param>
/// <param name="NextPayer">The eMSP that is asked once the earlier payer is credited.</param>
public sealed record CpoSessionAnswer(
    string Id,
    string State,
    string Evse,
    int? Connector,
    string? Home,
    bool Free,
    Timestamp StartedAt,
    Timestamp LastAt,
    long EnergyWh,
    long ReportedWh,
    long? ClaimedWh,
    Money? Cost,
    Money? Cap,
    Timestamp? ReportBy,
    string? Authorization,
    string? Cdr,
    string? StopReason,
    string? Review,
    string? Note,
    Money? Remaining = null,
    SessionHoldAnswer? Hold = null,
    Money? TariffCost = null,
    string? Doubt = null,
    OwedAnswer? Owed = null,
    string? Partner = null,
    string[]? Actions = null,
    Money? CorrectedAmount = null,
    string? NextPayer = null);

/// <summary>What the real payer of a session is billed, under its plan.</summary>
/// <param name="Payer">A member, a roaming partner, the ID of an own driver, or `ocpi:NAME` for the
/// guests and customers of a connection.</param>
/// <param name="Amount">The amount with taxes, or without them under reverse charge.</param>
/// <param name="Uncapped">The same if the eMSP raises its cap.</param>
/// <param name="Plan">The payer's plan, if it has one.</param>
public sealed record OwedAnswer(string Payer, Money Amount, Money Uncapped, string? Plan = null);

/// <summary>The values with which a session in review can be billed now.</summary>
/// <param name="EnergyWh">The request's `energyWh`.</param>
/// <param name="Amount">The request's `amount`. Absent if the tariff decides it.</param>
/// <param name="Cost">The list price that results, up to the cap.</param>
/// <param name="Owed">What the payer is then billed, if this node can tell.</param>
public sealed record BillProposalAnswer(
    long EnergyWh, Money? Amount, Money Cost, OwedAnswer? Owed);

/// <summary>Why a session needs review, for how much and until when.</summary>
/// <param name="Causes">The causes, the main one first.</param>
/// <param name="Amount">The proposed amount: the cost, lowered to the cap and to each cause's
/// limit. It assumes that the energy is right and not billed elsewhere. Absent if the session is
/// closed or has no tariff.</param>
/// <param name="Deadline">The last time to bill or correct it. Without a usable voucher, the last
/// time to ask an eMSP. Absent if there is none.</param>
/// <param name="Proposal">What billing its cause would do. Absent if staff must decide it
/// separately.</param>
public sealed record SessionHoldAnswer(
    HoldCauseAnswer[] Causes, Money? Amount, Timestamp? Deadline,
    BillProposalAnswer? Proposal = null);

/// <summary>One cause of a review. Its code determines which arguments it has.</summary>
/// <param name="Code">A code from the guide to reviewing sessions, such as `no-payer`. Later
/// releases add codes.</param>
/// <param name="Text">The cause in English.</param>
/// <param name="Company">The eMSP.</param>
/// <param name="Cost">The price in question.</param>
/// <param name="Limit">The most that this cause supports, such as a cap or the backend's total
/// with taxes.</param>
/// <param name="Total">The total as the backend states it, which may lack the taxes.</param>
/// <param name="EnergyWh">The reported energy, in Wh.</param>
/// <param name="MostWh">The most energy that is possible, in Wh.</param>
/// <param name="Number">A connector, an edition or a count.</param>
/// <param name="At">The time in question.</param>
/// <param name="Id">Another session, a CDR or an EVSE.</param>
/// <param name="Detail">Free text, as from a station, an eMSP or the ledger.</param>
public sealed record HoldCauseAnswer(
    string Code, string Text, string? Company, Money? Cost, Money? Limit, Money? Total,
    long? EnergyWh, long? MostWh, long? Number, Timestamp? At, string? Id, string? Detail);

/// <summary>A page of sessions at this company's EVSEs.</summary>
/// <param name="Items">The sessions. By default, the most recently opened come first.</param>
/// <param name="Before">Pass it as `before` to get the next page. Absent on the last page.</param>
/// <param name="Review">With `review`: the sum of all matching sessions, on all pages.</param>
/// <param name="Causes">With `review`: the sum for each main cause, ignoring `cause`.</param>
/// <param name="Complete">False if the node has lost data of this time, so that sessions may be
/// missing from the list and its sums.</param>
public sealed record CpoSessionPageAnswer(
    CpoSessionAnswer[] Items, long? Before, ReviewSumAnswer? Review = null,
    ReviewSumAnswer[]? Causes = null, bool Complete = true);

/// <summary>What a request to bill a session would do.</summary>
/// <param name="Cost">The list price with the given values.</param>
/// <param name="Amount">What is billed or requested, unless the eMSP raises its cap. It is
/// a list amount, before any plan.</param>
/// <param name="Owed">What the real payer is billed. Absent for an own driver with a reservation,
/// and for a request to this company itself, because their plan is applied later.</param>
public sealed record BillPreviewAnswer(Money Cost, Money Amount, OwedAnswer? Owed = null);

/// <summary>Bills a session, or corrects its CDR. Without any value or note, the session is billed
/// as it was reported. Otherwise an omitted value keeps its earlier correction.</summary>
/// <param name="EnergyWh">The energy, in Wh. Default: the reported energy.</param>
/// <param name="End">The end, in ledger time. Default: the time of the last reading.</param>
/// <param name="Note">The reason, for this company's records. At most 500 characters.</param>
/// <param name="Start">The start, in ledger time. Default: the reported start.</param>
/// <param name="Amount">The list amount with taxes, before the payer's plan. It cannot exceed what
/// the tariff gives.</param>
/// <param name="Payer">An eMSP. The session is billed once its staff accept it.</param>
/// <param name="Card">The ID of the card that was used. Its eMSP becomes the payer.</param>
/// <param name="Owed">What the payer is billed under its plan. It excludes `amount`, `payer` and
/// `card`.</param>
/// <param name="CardNumber">The number of one of this company's cards, in place of `card`.</param>
/// <param name="ResetAmount">If true, the amount of an earlier correction is not kept.</param>
public sealed record BillSessionRequest(
    long? EnergyWh = null, Timestamp? End = null, string? Note = null, Timestamp? Start = null,
    Money? Amount = null, string? Payer = null, string? Card = null, Money? Owed = null,
    long? CardNumber = null, bool? ResetAmount = null);

/// <summary>A session that no voucher covers, which its CPO asks this company to accept.</summary>
/// <param name="Id">The request's ID. It changes if the CPO changes any value.</param>
/// <param name="Evse">The EVSE, which names the CPO.</param>
/// <param name="StartedAt">The start, in ledger time.</param>
/// <param name="EndedAt">The end, in ledger time.</param>
/// <param name="EnergyWh">The energy, in Wh.</param>
/// <param name="Amount">The most that an acceptance promises to pay, taxes included.</param>
/// <param name="Driver">The driver's car or OCPI connection, if it is known.</param>
/// <param name="Card">The number of the card, if the CPO named one.</param>
/// <param name="Why">Why the CPO's node did not bill it. The CPO wrote this text.</param>
/// <param name="DriverName">The driver's name, if staff entered one.</param>
/// <param name="CardName">The card's label, or else its masked ID.</param>
public sealed record SessionRequestAnswer(
    string Id, string Evse, Timestamp StartedAt, Timestamp EndedAt, long EnergyWh, Money Amount,
    string? Driver, long? Card, string? Why, string? DriverName = null, string? CardName = null);

/// <summary>The sessions that wait for this company's acceptance.</summary>
/// <param name="Items">The requests, the oldest first.</param>
/// <param name="Unreported">The sessions without a CDR whose CPO or eMSP is a former member, with
/// their last known values. Accepting one records that you settle it outside the ledger.</param>
public sealed record SessionRequestListAnswer(
    SessionRequestAnswer[] Items, SessionRequestAnswer[]? Unreported = null);

/// <summary>Stops, writes off, dismisses, accepts or rejects a session.</summary>
/// <param name="Note">The reason. At most 500 characters.</param>
public sealed record SessionNoteRequest(string? Note = null);
