using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>Which EVSEs have which price lists: one that an EVSE has cannot be withdrawn.</summary>
internal static class TariffNames
{
    /// <summary>The price lists of an EVSE and its plugs, each once.</summary>
    public static IEnumerable<TariffId> Of(PutEvse evse) => evse.Connectors
        .Select(each => each.Tariff).OfType<TariffId>().Append(evse.Tariff).Distinct();

    /// <summary>An EVSE has other price lists than before.</summary>
    /// <param name="state">The state.</param>
    /// <param name="before">Null when it is new.</param>
    /// <param name="now">Null when it leaves.</param>
    public static void Change(Working state, PutEvse? before, PutEvse? now)
    {
        Count(state, now, 1);
        Count(state, before, -1);
    }

    private static void Count(Working state, PutEvse? evse, int more)
    {
        WorkingTable<TariffId, int> counts = state.Of(Tables.TariffEvses);
        foreach (TariffId tariff in evse is null ? [] : Of(evse))
        {
            int count = more + (counts.TryGet(tariff, out int known) ? known : 0);
            if (count == 0)
            {
                counts.Remove(tariff);
            }
            else
            {
                counts.Put(tariff, count);
            }
        }
    }
}
