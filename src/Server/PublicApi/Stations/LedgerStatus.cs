using System.Collections.Immutable;
using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.PublicApi.Stations;

/// <summary>
/// OCPI Status of an EVSE at the time of the newest block, as the ledger knows it: what a booking
/// or a session says, else the owner's word while that holds.
/// </summary>
/// <param name="Status">OCPI's.</param>
/// <param name="Source">By whose word, or why it is unknown.</param>
/// <param name="ValidUntil">From this ledger time on it is not known from here; null: until the
/// ledger says otherwise, or nothing is known now.</param>
internal sealed record LedgerStatus(
    string Status, EvseStatusSource Source, Timestamp? ValidUntil)
{
    /// <param name="state">The ledger.</param>
    /// <param name="id">The EVSE's ID.</param>
    /// <param name="evse">Its record.</param>
    /// <param name="hiddenAt">The present time, if no expiry may reveal a reservation.</param>
    public static LedgerStatus Of(LedgerState state, EvseId id, Evse evse, Timestamp? hiddenAt)
    {
        if (evse.Availability != Availability.Available)
        {
            return new(
                evse.Availability == Availability.Inoperative ? "INOPERATIVE" : "OUTOFORDER",
                EvseStatusSource.Owner, null);
        }

        if (state.Of(Tables.NewestSessions).TryGetValue(id, out SessionId newest)
            && state.Sessions[newest].State == SessionState.Active)
        {
            return new("CHARGING", EvseStatusSource.Session, null);
        }

        ImmutableArray<Booking> bookings = state.Calendar.GetValueOrDefault(id, []);
        Timestamp now = hiddenAt ?? state.Time;
        Timestamp? next = null;
        foreach (Booking each in bookings.Where(each => now < each.Window.Until))
        {
            Timestamp shown = new(each.Window.From.UnixMs - state.Rules.LeadMs);
            if (now >= shown)
            {
                Timestamp? until = hiddenAt is null ? each.Window.Until : null;
                return new("RESERVED", EvseStatusSource.Booking, until);
            }

            next = next is { } earlier && earlier < shown ? earlier : shown;
        }

        return !evse.IsInService(state.Time) || !state.Members.ContainsKey(id.Company)
            ? new("UNKNOWN", EvseStatusSource.Nobody, null)
            : new(
                "AVAILABLE", EvseStatusSource.Owner,
                hiddenAt is null && next is { } first && first < evse.AvailableUntil
                    ? first
                    : evse.AvailableUntil);
    }
}
