using System.Security.Cryptography;
using Tomada.Charging;
using Tomada.DeviceApi;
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
    Quote? Quote = null, BackendUse? Backend = null, PinnedPlan? Plan = null);

/// <summary>Stores a remote start before the CPO is called. It runs inside the store's writes.
/// </summary>
internal sealed class StartRecorder(
    HandlerLedger ledger, Func<LegId, DriverLeg?> findLeg, VoucherIssuer issuer)
{
    /// <summary>Returns the session of a remote start, and the result if the CPO is not needed.
    /// </summary>
    public (DriverSession? Session, OrderResult? Done) Prepare(SessionRows rows, RemoteStart start)
    {
        if (rows.FindRequest(start.Backend?.Label ?? start.Driver, start.Request) is { } known
            && (start.Backend is null || IsDuplicate(known)))
        {
            if (known.HasStarted)
            {
                return (known, new OrderResult(ReplyCode.Ok, null, null, null));
            }

            if (known.Stop is null && known.Voucher!.Voucher.Start.Contains(ledger.Now()))
            {
                return (known, null);
            }

            return (null, Failed(ReplyCode.Expired, "the start has expired; retry with a new id"));
        }

        Digest id = new(RandomNumberGenerator.GetBytes(Digest.Size));
        AuthorizeResult issued = issuer.Issue(
            rows,
            new VoucherRequest(
                id, [start.Evse], start.Driver, Request: start.Request, Quote: start.Quote,
                Backend: start.Backend, Plan: start.Plan));
        return issued.Voucher is { } signed
            ? (rows.Find(signed.Voucher.Leg), null)
            : (null, Failed(ReplyCode.Unavailable, issued.Why!));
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
