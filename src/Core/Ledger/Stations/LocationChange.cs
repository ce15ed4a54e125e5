using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>Names a location whose published data changed. A new availability does not count.
/// </summary>
/// <param name="Location">The location.</param>
/// <param name="Evse">The EVSE that joined, left or changed; null for the location itself.</param>
public readonly record struct LocationChange(LocationId Location, EvseId? Evse)
{
    internal static IEnumerable<LocationChange> ListIn(Working state) => state.Evses.Changes
        .Where(row => !ReferenceEquals(row.Before?.Published, row.Now?.Published))
        .SelectMany(row => new[] { row.Before, row.Now }.OfType<Evse>())
        .Select(evse => new LocationChange(evse.Published.Location, evse.Published.Evse))
        .Concat(state.Locations.Changes.Select(row => new LocationChange(row.Key, null)));
}
