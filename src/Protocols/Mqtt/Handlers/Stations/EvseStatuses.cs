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
    private readonly OwnEvses _own = new(ledger.Self);
    private ImmutableSortedDictionary<EvseId, EvseStatus> _forPlans =
        ImmutableSortedDictionary<EvseId, EvseStatus>.Empty;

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
        stations.Describe().AddRange(Backends?.Invoke(stations.Evses) ?? []);

    /// <summary>Returns the statuses of the EVSEs that a plan can use.</summary>
    public ImmutableSortedDictionary<EvseId, EvseStatus> ForPlans()
    {
        (LedgerState state, Timestamp now) = (ledger.State(), ledger.Now());
        ImmutableSortedDictionary<EvseId, EvseStatus>.Builder all = _forPlans.ToBuilder();
        foreach (OwnEvse each in _own.Update(state.Evses, state.Calendar, Describe()))
        {
            bool isInService = each.Record?.IsInService(now) == true;
            if (each.Shown is not null && (stations.StationOf(each.Id) is not null || isInService))
            {
                all[each.Id] = each.Status;
            }
            else
            {
                all.Remove(each.Id);
            }
        }

        return _forPlans = all.ToImmutable();
    }
}
