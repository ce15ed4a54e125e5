using System.Diagnostics;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Import.Publishing;

/// <summary>Lists published records as the transactions that would create them.</summary>
public static class PublishedRecords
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

    /// <summary>Finds the published form of a tariff, location or EVSE. A withdrawn EVSE has none.
    /// </summary>
    public static Body? Find(LedgerState state, Body record) => record switch
    {
        PutTariff each => FindPrices(state, each.Id),
        PutOcpiTariff each => FindPrices(state, each.Id),
        PutLocation each => state.Locations.GetValueOrDefault(each.Location),
        PutEvse each when state.Evses.GetValueOrDefault(each.Evse) is { IsWithdrawn: false } evse =>
            evse.Published,
        _ => null,
    };

    /// <summary>Returns the ID of the tariff, location or EVSE that a transaction changes.
    /// </summary>
    public static string IdOf(Body body) => body switch
    {
        PutTariff each => $"{each.Id}",
        PutOcpiTariff each => $"{each.Id}",
        WithdrawTariff each => $"{each.Id}",
        PutLocation each => $"{each.Location}",
        WithdrawLocation each => $"{each.Location}",
        PutEvse each => $"{each.Evse}",
        SetEvseAvailability each => $"{each.Evse}",
        WithdrawEvse each => $"{each.Evse}",
        _ => throw new UnreachableException(body.Kind),
    };

    /// <summary>Returns a key that all versions of one record share.</summary>
    public static string KeyOf(Body body) => $"{body.Kind} {IdOf(body)}";

    private static Body? FindPrices(LedgerState state, TariffId id) =>
        state.TariffHashes.TryGetValue(id, out Digest hash) ? PricesOf(state, id, hash) : null;

    private static Body PricesOf(LedgerState state, TariffId id, Digest hash) =>
        state.Tariffs.TryGetValue(hash, out Tariff? tariff)
            ? new PutTariff(id, tariff)
            : new PutOcpiTariff(id, state.OcpiTariffs[hash]);
}
