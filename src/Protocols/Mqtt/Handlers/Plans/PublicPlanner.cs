using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Node.Chain;
using Tomada.Node.Chain.Outlooks;
using Tomada.Node.Common;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Node.Handlers.Plans;

/// <summary>
/// Plans for the public API from the ledger and the CPOs' forecasts alone, so that members and
/// followers return the same plans. It has its own cache, apart from that of the drivers.
/// Anyone can describe a new car, which needs a new table of drives. So it uses one core.
/// </summary>
internal sealed class PublicPlanner(
    LedgerClient ledger, OutlookExchange outlooks, CurrentRoads roads)
{
    private readonly RoadCache<RoutePlanning> _planning =
        new(roads, () => new RoutePlanning(roads.Locations));

    public IEnumerable<HealthFinding> CheckHealth() => _planning.Built?.CheckHealth() ?? [];

    public Reply Plan(PlanRequest request, bool hidesReservations, CancellationToken ct) =>
        roads.RejectIfDamaged(default) ?? _planning.Value.Plan(
            new MessageId(Guid.CreateVersion7()),
            request,
            new PlanWorld(
                ledger.State, ledger.Now(), Self: default,
                ImmutableSortedDictionary<EvseId, EvseStatus>.Empty)
            {
                Told = outlooks.View,
                HidesReservations = hidesReservations,
            },
            new PlanBudget(ct.ThrowIfCancellationRequested));
}
