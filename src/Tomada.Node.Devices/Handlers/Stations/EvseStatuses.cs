using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Stations;

/// <summary>
/// Combines the statuses that charging stations report with those of the company's OCPI backends.
/// Call its methods on the handlers' task.
/// </summary>
internal sealed class EvseStatuses(HandlerLedger ledger, StationHandler stations)
{
    /// <summary>
    /// Describes the backends, without the given EVSEs of stations. Null while OCPI is off. Any
    /// thread may set it.
    /// </summary>
    public Func<IEnumerable<EvseId>, IReadOnlyList<StationShown>>? Backends
    {
        get;
        set => (field, stations.HasBackends) = (value, value is not null);
    }

    /// <summary>Lists the stations, and then each backend as one station.</summary>
    public IReadOnlyList<StationShown> Describe() =>
        [.. stations.Describe(), .. DescribeBackends()];

    /// <summary>Returns the statuses of the EVSEs that a plan can use.</summary>
    public ImmutableSortedDictionary<EvseId, EvseStatus> ForPlans()
    {
        (LedgerState state, Timestamp now) = (ledger.State(), ledger.Now());
        return DescribeBackends().SelectMany(backend => backend.Evses)
            .Where(each => state.Evses.GetValueOrDefault(each.Evse)?.IsOffered(now) == true)
            .Select(each => (each.Evse, each.Shown.Status))
            .Concat(stations.Evses.Select(evse => (Evse: evse, stations.Shown(evse).Status)))
            .ToImmutableSortedDictionary(each => each.Evse, each => each.Status);
    }

    private IReadOnlyList<StationShown> DescribeBackends() =>
        Backends?.Invoke(stations.Evses) ?? [];
}
