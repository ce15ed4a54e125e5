using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Roaming;

/// <summary>Lists published records as the transactions that would create them.</summary>
internal static class PublishedRecords
{
    /// <summary>Lists every company's tariffs.</summary>
    public static IEnumerable<Body> PricesOf(LedgerState state) =>
        state.TariffHashes.Select(each => PricesOf(state, each.Key, each.Value));

    /// <summary>Lists the transactions in an order that the ledger accepts.</summary>
    public static IEnumerable<Body> BodiesOf(LedgerState state, CompanyId company)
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
                each.Published.Evse, each.Availability, each.AvailableUntil, each.Reservable);
        }
    }

    /// <summary>Lists the withdrawn EVSEs that the ledger still keeps for their reservations.
    /// Their IDs cannot be used at another location.</summary>
    public static IEnumerable<Body> WithdrawnOf(LedgerState state, CompanyId company) =>
        from each in state.Evses.Values
        where each.Published.Evse.Company == company && each.IsWithdrawn
        select each.Published;

    private static Body PricesOf(LedgerState state, TariffId id, Digest hash) =>
        state.Tariffs.TryGetValue(hash, out Tariff? tariff)
            ? new PutTariff(id, tariff)
            : new PutOcpiTariff(id, state.OcpiTariffs[hash]);
}
