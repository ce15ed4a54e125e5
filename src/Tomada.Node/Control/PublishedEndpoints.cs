using Tomada.Ledger;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>
/// Returns published locations, tariffs and EVSEs as the transactions that would create them, so
/// that a client can skip what is already on the ledger.
/// </summary>
internal static class PublishedEndpoints
{
    public static void MapPublished(this ControlRoutes routes, NodeStatus status)
    {
        routes.Get(
            new("/published", "listPublished", StaffRole.Look,
                "List this company's tariffs, locations and EVSEs as transactions."),
            _ => BodiesOf(status.RequireLedger().State, status.Company).ToArray());
        routes.Get(
            new("/prices", "listTariffs", StaffRole.Look,
                "List every company's tariffs as transactions."),
            _ => PricesOf(status.RequireLedger().State).ToArray());
    }

    /// <summary>Lists every company's tariffs.</summary>
    internal static IEnumerable<Body> PricesOf(LedgerState state) =>
        state.TariffHashes.Select(each => PricesOf(state, each.Key, each.Value));

    private static Body PricesOf(LedgerState state, TariffId id, Digest hash) =>
        state.Tariffs.TryGetValue(hash, out Tariff? tariff)
            ? new PutTariff(id, tariff)
            : new PutOcpiTariff(id, state.OcpiTariffs[hash]);

    /// <summary>Lists the transactions in an order that the ledger accepts.</summary>
    private static IEnumerable<Body> BodiesOf(LedgerState state, CompanyId company)
    {
        foreach ((TariffId id, Digest hash) in state.TariffHashes
            .Where(each => each.Key.Company == company))
        {
            yield return PricesOf(state, id, hash);
        }

        foreach (PutLocation each in state.Locations.Values
            .Where(each => each.Location.Company == company))
        {
            yield return each;
        }

        // A withdrawn EVSE is omitted, so that publishing it again restores it.
        foreach (Evse each in state.Evses.Values.Where(
            each => each.Published.Evse.Company == company && !each.IsWithdrawn))
        {
            yield return each.Published;
            yield return new SetEvseAvailability(
                each.Published.Evse, each.Availability, each.AvailableUntil);
        }
    }
}
