using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Node.Handlers.Plans;

/// <summary>
/// Which plug on the ledger a plan means. To the planner plugs of one kind are one: the first of
/// them counts, and its price.
/// </summary>
internal static class PlannedPlug
{
    public static Connector Of(LedgerState state, EvseId evse, PlannerConnector planned) =>
        state.Evses[evse].Published.Connectors.First(each => each.Standard == planned.Standard
            && each.PowerType == planned.PowerType && each.MaxPowerW == planned.PowerMaxW);

    /// <summary>Its number, where its price is not that of the EVSE; null: none need be named.
    /// </summary>
    public static int? NumberOf(LedgerState state, EvseId evse, PlannerConnector planned) =>
        Of(state, evse, planned) is { Tariff: not null } plug ? plug.Number : null;
}
