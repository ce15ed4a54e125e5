using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Evses;

/// <summary>Finds the time zone in which apps show the times at an EVSE.</summary>
internal static class EvseZones
{
    /// <summary>Returns null if the EVSE was deleted.</summary>
    public static string? Of(LedgerState state, EvseId evse) =>
        state.Evses.GetValueOrDefault(evse) is { } found
            ? state.Locations.GetValueOrDefault(found.Published.Location)?.TimeZone
            : null;
}
