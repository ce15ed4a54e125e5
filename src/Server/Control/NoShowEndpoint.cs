using System.Diagnostics.CodeAnalysis;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Devices;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>Lets the CPO free an EVSE whose driver has not arrived.</summary>
internal sealed class NoShowEndpoint(CompanyDevices devices, LedgerClient ledger, CpoService cpo)
{
    public static void Map(ControlRoutes routes, Func<NoShowEndpoint> self) => routes.Submit(
        new("/no-shows", "freeEvse", StaffRole.Operate,
            "End the current reservation of an EVSE as a no-show."),
        (NoShowRequest request, HttpContext context) =>
            self().CreateAsync(request, context.RequestAborted));

    private async Task<Body> CreateAsync(NoShowRequest request, CancellationToken stop)
    {
        IReadOnlyList<StationShown> stations = await devices.StationsAsync(stop);
        return TryMake(
            ledger.State, ledger.Now(), request.Evse, stations, cpo.Delays.Find, out var free,
            out var why)
            ? free
            : throw ControlProblem.BadRequest(why);
    }

    /// <summary>Makes the transaction that ends the current reservation of an EVSE.</summary>
    /// <param name="state">The ledger.</param>
    /// <param name="now">On the ledger clock.</param>
    /// <param name="name">The EVSE, with or without its company.</param>
    /// <param name="stations">This company's stations.</param>
    /// <param name="findArrival">Returns the arrival that a leg's driver has reported.</param>
    /// <param name="free">The transaction, when the result is true.</param>
    /// <param name="why">Otherwise the error for the operator.</param>
    internal static bool TryMake(
        LedgerState state,
        Timestamp now,
        string name,
        IReadOnlyList<StationShown> stations,
        Func<LegId, Timestamp?> findArrival,
        [NotNullWhen(true)] out BreakLeg? free,
        [NotNullWhen(false)] out string? why)
    {
        free = null;
        (bool isOnline, StationEvseShown? evse) = stations
            .SelectMany(station => station.Evses.Select(each => (station.IsOnline, Shown: each)))
            .FirstOrDefault(
                each => each.Shown.Evse.Name == name || each.Shown.Evse.ToString() == name);
        if (evse is null)
        {
            why = $"evse: no charging station of this company has an EVSE '{name}'; "
                + "check the ID with 'tomada company list'";
            return false;
        }

        if (!isOnline)
        {
            why = $"evse: {evse.Evse} is offline and may have started a session; "
                + "try again when its station is online";
            return false;
        }

        Booking? booking = state.Calendar.GetValueOrDefault(evse.Evse, [])
            .FirstOrDefault(each => each.Window.Contains(now));
        if (booking is null)
        {
            why = $"evse: {evse.Evse} has no reservation now, so there is nothing to free";
            return false;
        }

        // A driver who could not have charged, or who is there, owes no fee.
        if (evse.Shown.Status is not (EvseStatus.Reserved or EvseStatus.Available))
        {
            why = $"evse: {evse.Evse} is {evse.Shown.Status}, so this is not a no-show";
            return false;
        }

        (Trip trip, Leg leg) = (state.Trips[booking.Leg.Trip], state.FindLeg(booking.Leg)!);
        if (leg.GivenUpAt is null && findArrival(booking.Leg) is { } arrival
            && DelayPolicy.FreeFrom(trip, leg, arrival) is var from && now < from)
        {
            why = $"You cannot free {evse.Evse} yet. The driver has reported a delay, and is "
                + $"expected by {Display.Zoned(arrival)}. "
                + (from < booking.Window.Until
                    ? $"Try again after {Display.Zoned(from)}."
                    : "The driver can use or extend the reservation until it ends at "
                        + $"{Display.Zoned(booking.Window.Until)}.");
            return false;
        }

        free = new BreakLeg(new LegBreak(booking.Leg, evse.Evse, BreakReason.NotUsed, now), null);
        why = null;
        return true;
    }
}
