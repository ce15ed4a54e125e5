using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Chain.Locations;

/// <summary>The locations of one ledger state, by id and by position.</summary>
internal sealed record LocationIndex(
    ImmutableSortedDictionary<LocationId, IndexedLocation> ById, LocationTree Tree)
{
    public static LocationIndex Of(
        IReadOnlyDictionary<LocationId, PutLocation> locations,
        IReadOnlyDictionary<EvseId, Evse> evses)
    {
        ILookup<LocationId, PutEvse> at =
            evses.Values.Select(each => each.Published).ToLookup(each => each.Location);
        IndexedLocation[] all =
            [.. locations.Values.Select(each => new IndexedLocation(each, [.. at[each.Location]]))];
        return new(
            all.ToImmutableSortedDictionary(each => each.Place.Location, each => each),
            LocationTree.Empty.With([], all));
    }

    /// <summary>Returns the index of a later state, and reads only the rows that changed.</summary>
    public LocationIndex After(
        IEnumerable<LocationChange> changes,
        IReadOnlyDictionary<LocationId, PutLocation> locations,
        IReadOnlyDictionary<EvseId, Evse> evses)
    {
        ImmutableSortedDictionary<LocationId, IndexedLocation>.Builder byId = ById.ToBuilder();
        (List<IndexedLocation> removed, List<IndexedLocation> added) = ([], []);
        foreach (IGrouping<LocationId, EvseId?> changed in
            changes.GroupBy(each => each.Location, each => each.Evse))
        {
            SortedSet<EvseId> ids = [.. changed.OfType<EvseId>()];
            if (byId.Remove(changed.Key, out IndexedLocation? before))
            {
                removed.Add(before);
                ids.UnionWith(before.Evses.Select(each => each.Evse));
            }

            if (locations.TryGetValue(changed.Key, out PutLocation? place))
            {
                IEnumerable<PutEvse> own = ids.Select(id => evses.GetValueOrDefault(id)?.Published)
                    .OfType<PutEvse>().Where(each => each.Location == changed.Key);
                added.Add(byId[changed.Key] = new(place, [.. own]));
            }
        }

        return new(byId.ToImmutable(), Tree.With([.. removed], [.. added]));
    }
}
