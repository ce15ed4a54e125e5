using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>Finds the reservation that a driver starts at an EVSE, which needs no voucher.
/// </summary>
internal sealed class DueLegs(HandlerLedger ledger, Func<LegId, DriverLeg?> findLeg)
{
    /// <summary>Finds the driver's reservation that is due at one of the EVSEs.</summary>
    /// <param name="state">The ledger.</param>
    /// <param name="driver">The driver.</param>
    /// <param name="evses">The EVSEs.</param>
    /// <param name="startedAt">The start of the session; default: now.</param>
    /// <param name="canWait">Whether the start can wait for the window, as a remote one can.
    /// </param>
    public LegSecret? Find(
        LedgerState state, string driver, ImmutableArray<EvseId> evses, Timestamp? startedAt,
        bool canWait = false)
    {
        Timestamp at = startedAt ?? ledger.Now();
        bool isAtEvse = evses.Length == 1;

        // A backend lets an early driver start at once, and uses a reservation only once.
        return (
            from evse in evses
            from booking in state.Calendar.GetValueOrDefault(evse, [])
            let isAtBackend = state.Evses.GetValueOrDefault(evse)?.Published.IsAtBackend == true
            let leadMs = isAtBackend || canWait ? state.Rules.LeadMs : 0
            where booking.Window.From.UnixMs - leadMs <= at.UnixMs && at < booking.Window.Until
            let trip = state.Trips[booking.Leg.Trip]
            let leg = trip.Legs[booking.Leg.Number - 1]
            where trip.Home == ledger.Self
            where leg.GivenUpAt is null || (isAtBackend && startedAt < leg.GivenUpAt)
            where leg.State == LegState.Confirmed || (leg.State == LegState.Charging && !isAtBackend
                && (isAtEvse || MayHaveFailed(state, new SessionId(booking.Leg, leg.Attempt))))
            let own = findLeg(booking.Leg)
            where own?.Driver == driver
            select new LegSecret(booking.Leg, evse, own.Secret)).FirstOrDefault();
    }

    /// <summary>Returns the secret of the card holder's reservation, if one is due.</summary>
    public AuthorizeResult? Open(SessionRows rows, VoucherRequest request)
    {
        if (request is not { Driver: { } holder, Stop: null } || Find(
            ledger.State(), holder, request.Evses, request.StartedAt) is not { } due)
        {
            return null;
        }

        Timestamp now = ledger.Now();
        DriverSession reserved = rows.Find(due.Leg)
            ?? new DriverSession(due.Leg, [due.Evse], 0, now) { Driver = holder };
        BackendUse? backend = request.Backend?.Opening(findLeg(due.Leg)?.Backend);
        rows.Put(reserved with { Card = request.Card, Stop = null, Backend = backend }, now);
        return new AuthorizeResult(null, due, null);
    }

    /// <summary>Finds the reservation whose place an ad hoc session takes.</summary>
    public HolderResult FindHeld(SessionRows rows, CompanyId owner, HolderCall call)
    {
        if (rows.Find(Voucher.LegOf(ledger.Self, owner, call.Authorization))
            is not { Voucher.Voucher: { } voucher } session)
        {
            return new(null);
        }

        ImmutableArray<LegId> legs = call.ListCandidates(ledger, voucher);
        LegId? own = session.Driver is { } driver ? FindOwn(driver, legs) : null;
        return own is not null || legs.IsEmpty
            ? new(own)
            : new(null, [.. legs.Take(ChargingLimits.NotHeldMax)]);
    }

    /// <summary>Returns the first of some legs that a driver holds.</summary>
    public LegId? FindOwn(string driver, IEnumerable<LegId> legs) => legs
        .Where(each => findLeg(each)?.Driver == driver).Cast<LegId?>().FirstOrDefault();

    /// <summary>The block that ends a failed attempt can come after the driver's next try.
    /// </summary>
    private static bool MayHaveFailed(LedgerState state, SessionId id) =>
        state.Sessions.GetValueOrDefault(id)?.EnergyWh < LedgerLimits.FailedAttemptWh;
}
