using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Common;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>Reports the tariffs at which a plan's ceiling keeps its drivers from charging.
/// </summary>
internal sealed class PlanExclusions(RetailPlans plans)
{
    private volatile HealthFinding[] _found = [];

    public IEnumerable<HealthFinding> CheckHealth() => _found;

    /// <summary>Reads the plans from the disk, which a health check itself must not do.</summary>
    public void Refresh(LedgerState state)
    {
        List<RetailPlan> limited = plans.Read(rows => rows.List().FindAll(plan =>
            plan.Rules.Any(rule => rule.ListMaxPerKwhMicros is not null) && rows.IsUsed(plan)));
        _found = limited.Count == 0
            ? []
            : [.. Find(state, limited).Take(EmspLimits.ExclusionsListedMax)];
    }

    private IEnumerable<HealthFinding> Find(LedgerState state, List<RetailPlan> limited) =>
        from use in state.Evses.Values.Where(evse => !evse.IsWithdrawn)
            .SelectMany(evse => TariffHistory.TariffsOf(evse.Published).Distinct()
                .Select(id => (Id: id, Current: PriceRule.CurrentOf(evse.Published))))
            .CountBy(each => each)
        let tariff = TariffHistory.FindCurrent(state, use.Key.Id)
        where tariff is not null
        from plan in limited.Select(each => each with { Agreed = plans.Agreed })
        where !plan.At(use.Key.Id.Company, tariff, use.Key.Current).IsAllowed
        group use.Value by (Plan: plan.Name, Tariff: use.Key.Id) into excluded
        let count = excluded.Sum()
        orderby count descending
        select new HealthFinding(
            HealthCodes.PlanExcludes, $"{excluded.Key.Plan}/{excluded.Key.Tariff}",
            $"Drivers on the plan {excluded.Key.Plan} cannot charge at {count} "
                + $"{(count == 1 ? "EVSE" : "EVSEs")} with the tariff {excluded.Key.Tariff}. "
                + "Raise the plan's highest price per kWh, or agree on a discount.");
}
