using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Node.Handlers.Plans;

/// <summary>
/// The ledger's locations and EVSEs as the planner's sites, each rebuilt when its published data
/// changes. Every EVSE is in it, offered or not, so that an offer that ends changes no drive.
/// Locations without a road are left out. Thread-safe.
/// </summary>
/// <param name="legs">The drives between sites.</param>
/// <param name="roads">Finds the way to each location.</param>
internal sealed class SiteCatalog(LegCache legs, LocationRoads roads)
{
    private readonly Lock _updating = new();
    private readonly Dictionary<LocationId, List<EvseId>> _evsesAt = [];
    private readonly SortedDictionary<LocationId, HealthFinding> _crowded = [];
    private ImmutableSortedDictionary<LocationId, PutLocation>? _locations;
    private ImmutableSortedDictionary<EvseId, Evse>? _evses;
    private TripPlanner _planner = new(legs);
    private volatile HealthFinding[] _findings = [];

    /// <summary>The limits that the newest planner's sites exceeded. Thread-safe.</summary>
    public IEnumerable<HealthFinding> Findings => _findings;

    /// <summary>How many tables of drives were made so far.</summary>
    public int LegTablesMade => legs.Made;

    /// <summary>Returns the planner of a state's sites.</summary>
    public TripPlanner PlannerOf(LedgerState state)
    {
        lock (_updating)
        {
            return Update(state);
        }
    }

    private TripPlanner Update(LedgerState state)
    {
        HashSet<LocationId> changed = [.. Changes(_locations, state.Locations, each => each)
            .Select(each => each.Row.Location)];
        foreach ((PutEvse evse, bool isNew) in Changes(_evses, state.Evses, x => x.Published))
        {
            changed.Add(evse.Location);
            _evsesAt.TryAdd(evse.Location, new(1));
            _evsesAt[evse.Location].Remove(evse.Evse);
            if (isNew)
            {
                _evsesAt[evse.Location].Add(evse.Evse);
            }
        }

        if (changed.Count > 0)
        {
            _planner = _planner.With(new(changed.ToDictionary(id => id, id => SiteOf(state, id))));
            _findings = [.. _crowded.Values];
        }

        (_locations, _evses) = (state.Locations, state.Evses);
        return _planner;
    }

    /// <summary>Returns the rows that only one version of a table has, the old one first.</summary>
    private static IEnumerable<(TRow Row, bool IsNew)> Changes<TKey, TValue, TRow>(
        ImmutableSortedDictionary<TKey, TValue>? before,
        ImmutableSortedDictionary<TKey, TValue> after,
        Func<TValue, TRow> rowOf)
        where TKey : notnull
        where TRow : class
    {
        before ??= after.Clear();
        using ImmutableSortedDictionary<TKey, TValue>.Enumerator old = before.GetEnumerator();
        using ImmutableSortedDictionary<TKey, TValue>.Enumerator now = after.GetEnumerator();
        (bool hasOld, bool hasNow) = (old.MoveNext(), now.MoveNext());
        while (before != after && (hasOld || hasNow))
        {
            TRow? was = hasOld ? rowOf(old.Current.Value) : null;
            TRow? row = hasNow ? rowOf(now.Current.Value) : null;
            int order = (was, row) switch
            {
                (null, _) => 1,
                (_, null) => -1,
                _ => was == row ? 0 : after.KeyComparer.Compare(old.Current.Key, now.Current.Key),
            };
            if (was != row && order <= 0)
            {
                yield return (was!, false);
            }

            if (was != row && order >= 0)
            {
                yield return (row!, true);
            }

            hasOld = order <= 0 ? old.MoveNext() : hasOld;
            hasNow = order >= 0 ? now.MoveNext() : hasNow;
        }
    }

    private ChargingSite? SiteOf(LedgerState state, LocationId id)
    {
        _crowded.Remove(id);
        if (_evsesAt.GetValueOrDefault(id) is not { Count: > 0 } evses)
        {
            _evsesAt.Remove(id);
            return null;
        }

        if (!state.Locations.TryGetValue(id, out PutLocation? at) || roads.WayTo(at) is not { } way)
        {
            return null;
        }

        if (evses.Count > RoutingLimits.EvsesPerSiteMax)
        {
            _crowded[id] = new(
                HealthCodes.PlannerLimit, id.ToString(),
                $"The trip planner uses only {RoutingLimits.EvsesPerSiteMax} of the {evses.Count} "
                + $"EVSEs at {id}. Ask its CPO to split the location.");
        }

        evses.Sort();
        IEnumerable<PlannerEvse> used = evses
            .OrderBy(evse => state.Evses[evse].Published.Guarantee == ReservationGuarantee.None)
            .Take(RoutingLimits.EvsesPerSiteMax)
            .Select(evse => PlannerEvseOf(state.Evses[evse]));
        return new ChargingSite(id, at.Name, way.Place, way.At, [.. used]) { Access = way };
    }

    private static PlannerEvse PlannerEvseOf(Evse evse) => new(
        evse.Published.Evse,
        evse.Published.Tariff,
        [.. evse.Published.Connectors.Select(plug => new PlannerConnector(
            plug.Standard, plug.PowerType, plug.MaxPowerW))]);
}
