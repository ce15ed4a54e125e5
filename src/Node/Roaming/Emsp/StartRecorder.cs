using System.Security.Cryptography;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>A driver's request to start a session.</summary>
/// <param name="Driver">The id of the driver's car device.</param>
/// <param name="Request">Identifies the request, so that a repeated one gets no second voucher.
/// </param>
/// <param name="Evse">An EVSE on the ledger.</param>
/// <param name="Connector">The connector's number, if the driver chose one.</param>
/// <param name="Leg">The driver's reservation. Without one, the session is ad hoc.</param>
/// <param name="IsUntilFull">Whether a reserved session may pass its planned energy.</param>
/// <param name="Quote">The terms of an ad hoc session that the driver accepted, at the list price.
/// </param>
/// <param name="Backend">The token, if an OCPI backend sent the request.</param>
/// <param name="Plan">The retail plan of the quote, if any.</param>
internal sealed record RemoteStart(
    string Driver, string Request, EvseId Evse, int? Connector, LegSecret? Leg, bool IsUntilFull,
    Quote? Quote = null, BackendUse? Backend = null, PinnedPlan? Plan = null)
{
    /// <summary>Returns the ad hoc start that lets a holder charge before the window, or null.
    /// </summary>
    public RemoteStart? AsEarlyStart(LedgerState state, Timestamp now)
    {
        int? connector = Connector ?? state.FindLeg(Leg?.Leg)?.Request.Connector;
        return Leg is not null && HolderPolicy.StartsAdHoc(state, Leg.Leg, now, connector)
            ? this with { Leg = null, Connector = connector }
            : null;
    }
}

/// <summary>An ad hoc remote start before the CPO is called.</summary>
/// <param name="Session">Its session, unless it was rejected.</param>
/// <param name="Done">The result, if the CPO is not needed.</param>
/// <param name="IsRepeated">Whether the CPO may have received the same start before.</param>
internal sealed record PreparedStart(
    DriverSession? Session, OrderResult? Done = null, bool IsRepeated = false);

/// <summary>Stores a remote start and its result. It runs inside the store's writes.</summary>
internal sealed class StartRecorder(
    HandlerLedger ledger, Func<LegId, DriverLeg?> findLeg, VoucherIssuer issuer)
{
    /// <summary>Finds or signs the voucher of an ad hoc start.</summary>
    public PreparedStart Prepare(SessionRows rows, RemoteStart start)
    {
        if (rows.FindRequest(start.Backend?.Label ?? start.Driver, start.Request) is { } known
            && (start.Backend is null || IsDuplicate(known)))
        {
            if (known.HasStarted)
            {
                return new(known, OrderResult.Done);
            }

            if (known.Stop is null && known.Voucher!.Voucher.Start.Contains(ledger.Now()))
            {
                return new(known, IsRepeated: true);
            }

            return new(
                null, Failed(ReplyCode.Expired, "the start has expired; retry with a new id"));
        }

        Digest id = new(RandomNumberGenerator.GetBytes(Digest.Size));
        AuthorizeResult issued = issuer.Issue(
            rows,
            new VoucherRequest(
                id, [start.Evse], start.Driver, Request: start.Request, Quote: start.Quote,
                Backend: start.Backend, Plan: start.Plan));
        return issued.Voucher is { } signed
            ? new(rows.Find(signed.Voucher.Leg))
            : new(null, Failed(ReplyCode.Unavailable, issued.Why!));
    }

    /// <summary>
    /// Stores the CPO's result, and returns the driver's. Only a certain failure withdraws the
    /// voucher. A repeated start can be rejected because the first one has taken the EVSE.
    /// </summary>
    public OrderResult Finish(SessionRows rows, PreparedStart start, OrderResult result)
    {
        if (rows.Find(start.Session!.Leg) is not { } session)
        {
            return result;
        }

        if (session.HasStarted)
        {
            return result.Code == ReplyCode.Ok ? result : OrderResult.Done;
        }

        if (result.Code == ReplyCode.Ok)
        {
            rows.Put(session with { IsStartConfirmed = true }, ledger.Now());
            return result;
        }

        if (result.IsUnanswered || start.IsRepeated)
        {
            return result with { IsUnanswered = true };
        }

        rows.Put(session with { Stop = session.Stop ?? "the start was rejected" }, ledger.Now());
        return result;
    }

    /// <summary>Notes that the driver, and not a card, starts a reserved session.</summary>
    public bool PrepareLeg(SessionRows rows, RemoteStart start)
    {
        Timestamp now = ledger.Now();
        DriverSession session = rows.Find(start.Leg!.Leg)
            ?? new DriverSession(start.Leg.Leg, [start.Evse], 0, now) { Driver = start.Driver };
        rows.Put(
            session with
            {
                Card = null,
                Stop = null,
                IsUntilFull = session.IsUntilFull || start.IsUntilFull,
                Backend = start.Backend?.Opening(findLeg(session.Leg)?.Backend),
            },
            now);
        return true;
    }

    private static OrderResult Failed(ReplyCode code, string why) => new(code, why, null, null);

    /// <summary>OCPI commands have no ID, so a backend may send the same one for a new session.
    /// </summary>
    private bool IsDuplicate(DriverSession known)
    {
        Timestamp now = ledger.Now();
        if (known.HasEnded)
        {
            return now.Since(known.CreatedAt)
                < EmspLimits.DuplicateWithin * ledger.State().Clock.Factor;
        }

        return known.HasStarted
            || (known.Stop is null && known.Voucher!.Voucher.Start.Contains(now));
    }
}
