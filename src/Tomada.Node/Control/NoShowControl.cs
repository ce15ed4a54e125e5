using System.Diagnostics.CodeAnalysis;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Control.Staff;
using Tomada.Node.Devices;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>Lets the CPO free an EVSE whose driver has not arrived.</summary>
internal static class NoShowControl
{
    public static void MapNoShows(this IEndpointRouteBuilder control, NodeStatus status) =>
        control.MapPost("/no-shows", (HttpRequest request, CancellationToken stop) =>
            ControlApi.WithJsonAsync(request, status, status.Devices, async (json, devices) =>
            {
                string name = ControlApi.Text(json, "evse") ?? "";
                if (status.Desk is not { } ledger)
                {
                    return ControlApi.NotFormed();
                }

                IReadOnlyList<StationShown> stations = await devices.StationsAsync(stop);
                if (!TryMake(ledger.State, ledger.Now(), name, stations, out var free, out var why))
                {
                    return status.BadInput("control", why);
                }

                return ControlApi.Answer(
                    request.HttpContext, free.Kind, await ledger.SubmitAsync(free, stop));
            }, stop)).Needs(StaffRole.Operate);

    /// <summary>Makes the transaction that ends the current reservation of an EVSE.</summary>
    /// <param name="state">The ledger.</param>
    /// <param name="now">On the ledger clock.</param>
    /// <param name="name">The EVSE, with or without its company.</param>
    /// <param name="stations">This company's stations.</param>
    /// <param name="free">The transaction, when the result is true.</param>
    /// <param name="why">Otherwise the error for the operator.</param>
    internal static bool TryMake(
        LedgerState state,
        Timestamp now,
        string name,
        IReadOnlyList<StationShown> stations,
        [NotNullWhen(true)] out BreakLeg? free,
        [NotNullWhen(false)] out string? why)
    {
        free = null;
        if (!state.Edition.FreesBlockedEvses)
        {
            why = $"freeing an EVSE needs edition 3, and the network uses {state.Edition}; "
                + "vote with 'tomada network upgrade'";
            return false;
        }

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

        free = new BreakLeg(new LegBreak(booking.Leg, evse.Evse, BreakReason.NotUsed, now), null);
        why = null;
        return true;
    }
}
