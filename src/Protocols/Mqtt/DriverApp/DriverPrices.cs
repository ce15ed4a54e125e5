using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.DriverApp;

/// <summary>Lists the unit prices of the published tariffs under a driver's plan.</summary>
internal static class DriverPrices
{
    /// <param name="state">The ledger.</param>
    /// <param name="plan">The driver's plan, if any.</param>
    /// <param name="query">It can select tariffs by comma-separated values of id or hash.</param>
    public static AppPrices List(LedgerState state, RetailPlan? plan, IQueryCollection query)
    {
        if (plan is null)
        {
            return new AppPrices(null, []);
        }

        (HashSet<string>? ids, HashSet<string>? hashes) = (Wanted("id"), Wanted("hash"));
        return new AppPrices(
            plan.Hash().ToString(),
            [
                .. from each in state.TariffHashes
                   where ids?.Contains($"{each.Key}") != false
                   where hashes?.Contains($"{each.Value}") != false
                   let tariff = TariffContent.Find(state, each.Value)!
                   select new AppTariff(
                       $"{each.Key}", $"{each.Value}", Show(each.Key, tariff, CurrentKind.Ac),
                       Show(each.Key, tariff, CurrentKind.Dc)),
            ]);

        HashSet<string>? Wanted(string name) =>
            query.ContainsKey(name) ? [.. query[name].ToString().Split(',')] : null;

        AppUnitPrices? Show(TariffId id, TariffContent tariff, CurrentKind current)
        {
            if (PriceRule.Find(plan.Rules, id.Company, tariff.Currency, current) is null)
            {
                return null;
            }

            RetailTariff retail = plan.At(id.Company, tariff, current);
            (long perKwh, long perSession) = retail.Fees;
            return new(retail.Show(), perKwh, perSession, !retail.IsAllowed);
        }
    }
}
