using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>The other sessions at a session's EVSE.</summary>
/// <param name="List">Lists those that started before its end. It runs only if needed.</param>
/// <param name="ClockFactor">The speed of the ledger clock.</param>
public sealed record Neighbors(Func<IEnumerable<CpoSession>> List, int ClockFactor);

/// <summary>
/// Something that happened to a session, with the facts that <see cref="SessionLifecycle"/> needs.
/// </summary>
public abstract record CpoEvent
{
    private CpoEvent()
    {
    }

    /// <summary>It was read from the database, where an earlier release may have stored it.
    /// </summary>
    public sealed record Loaded : CpoEvent;

    /// <summary>A newer report arrived.</summary>
    public sealed record Reported : CpoEvent;

    /// <summary>No report has arrived for too long.</summary>
    public sealed record FellSilent : CpoEvent;

    /// <summary>It got an authorization.</summary>
    public sealed record Authorized : CpoEvent;

    /// <summary>Its final report is due to be checked.</summary>
    public sealed record Ended(LedgerState Ledger, CompanyId Self, EndChecks Checks, Timestamp Now)
        : CpoEvent;

    /// <summary>A reserved session at a station ended with doubtful energy or parking.</summary>
    public sealed record EndedReserved(string? Doubt, TariffContent? Tariff = null) : CpoEvent;

    /// <summary>Its times are known, and may overlap those of a billed session.</summary>
    public sealed record TimesKnown(Neighbors Neighbors) : CpoEvent;

    /// <summary>Another session at its EVSE was credited or corrected.</summary>
    public sealed record NeighborChanged(CpoSession Other, Neighbors Neighbors) : CpoEvent;

    /// <summary>Its cap or the node's archive may have changed.</summary>
    public sealed record FactsChanged(
        LedgerState Ledger, SessionCosts Costs, FindOfferAt? Others, bool LacksArchive,
        Neighbors Neighbors, DataLoss Loss) : CpoEvent;

    /// <summary>Staff have not decided, and the time to report it is nearly over.</summary>
    public sealed record DeadlineNears(Ended End, FactsChanged Facts) : CpoEvent;

    /// <summary>It has been on its way to the ledger for too long.</summary>
    public sealed record Delayed : CpoEvent;

    /// <summary>The eMSP put off its voucher or a higher cap.</summary>
    public sealed record EmspDeferred(string Why) : CpoEvent;

    /// <summary>It no longer waits for its eMSP.</summary>
    public sealed record WaitEnded : CpoEvent;

    /// <summary>Its report or revocation cannot go to the ledger.</summary>
    public sealed record Blocked(HoldCause Cause) : CpoEvent;

    /// <summary>Its reservation cannot pay for it.</summary>
    public sealed record LegLost(HoldCause Cause) : CpoEvent;

    /// <summary>The ledger issued its CDR.</summary>
    public sealed record CdrCreated(Cdr Cdr) : CpoEvent;

    /// <summary>The ledger revoked its CDR.</summary>
    public sealed record CdrRevoked : CpoEvent;

    /// <summary>It has used its reservation, and has nothing to bill.</summary>
    public sealed record NothingToBill : CpoEvent;

    /// <summary>After a restore, the ledger has a CDR that the session does not know.</summary>
    public sealed record CdrRecovered(Cdr Cdr, bool IsLive) : CpoEvent;

    /// <summary>After a restore, only its eMSP knows it.</summary>
    public sealed record ListedByEmsp(CompanyId Home) : CpoEvent;

    /// <summary>A restore may have lost its invoice to an eMSP outside the network.</summary>
    /// <param name="IsDecisionOld">Whether the decision of staff may be from the backup.</param>
    public sealed record InvoiceInDoubt(bool IsDecisionOld = false) : CpoEvent;

    /// <summary>The station's own report replaces the session that the eMSP listed.</summary>
    public sealed record Superseded : CpoEvent;

    /// <summary>The backend credited its CDR, or declared it invalid.</summary>
    public sealed record BackendVoided(bool HasLiveCdr) : CpoEvent;

    /// <summary>The backend sent other values, which would be billed as this attempt.</summary>
    public sealed record BackendCorrected(int Attempt) : CpoEvent;

    /// <summary>News arrived that the node may no longer act on by itself.</summary>
    public sealed record LateNews(ImmutableArray<HoldCause> Causes) : CpoEvent;

    /// <summary>Staff billed it.</summary>
    public sealed record StaffBilled(bool IsOffLedger) : CpoEvent;

    /// <summary>Staff wrote it off.</summary>
    /// <param name="HasLiveCdr">Whether it has a CDR that must be revoked.</param>
    /// <param name="IsDuplicate">Whether another session or CDR bills its time at the EVSE.</param>
    public sealed record StaffWroteOff(bool HasLiveCdr, bool IsDuplicate = false) : CpoEvent;

    /// <summary>Staff took it off the review list.</summary>
    public sealed record StaffDismissed(Cdr? LiveCdr) : CpoEvent;

    /// <summary>Staff billed it to an eMSP whose staff must accept it first.</summary>
    public sealed record PaymentRequested(PaymentRequest Request, HoldCause? Overlap) : CpoEvent;

    /// <summary>The eMSP's staff signed a voucher for the request.</summary>
    public sealed record RequestAccepted(LedgerState Ledger, CompanyId Self, Grant Grant)
        : CpoEvent;

    /// <summary>The request was rejected, or has expired.</summary>
    public sealed record RequestRejected(string Why) : CpoEvent;
}
