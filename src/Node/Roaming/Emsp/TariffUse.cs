using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>
/// Counts how often the published EVSEs name each tariff. An ordinary block costs only as much as
/// the EVSEs that it names. One thread uses it.
/// </summary>
internal sealed class TariffUse
{
    private readonly SortedDictionary<TariffId, int> _counts = [];
    private LedgerState? _seen;

    public IReadOnlyDictionary<TariffId, int> Counts => _counts;

    /// <summary>Moves to a state, and returns whether a count or tariff may differ.</summary>
    /// <param name="state">The new state.</param>
    /// <param name="bodies">The transactions since the last call; null if they are unknown.</param>
    public bool Follow(LedgerState state, IReadOnlyList<Body>? bodies)
    {
        LedgerState? before = _seen;
        _seen = state;

        // A timer withdraws a former member's EVSEs. Their counts matter only if it returns.
        if (before is null || bodies is null || !ReferenceEquals(before.Members, state.Members))
        {
            _counts.Clear();
            foreach (Evse evse in state.Evses.Values)
            {
                Add(TariffsOf(evse), 1);
            }

            return true;
        }

        bool hasChanged = !ReferenceEquals(state.TariffHashes, before.TariffHashes);
        foreach (EvseId id in bodies.OfType<PutEvse>().Select(each => each.Evse)
            .Union(bodies.OfType<WithdrawEvse>().Select(each => each.Evse)))
        {
            TariffId[] were = TariffsOf(before.Evses.GetValueOrDefault(id));
            TariffId[] are = TariffsOf(state.Evses.GetValueOrDefault(id));
            Add(were, -1);
            Add(are, 1);
            hasChanged |= !were.AsSpan().SequenceEqual(are);
        }

        return hasChanged;
    }

    private static TariffId[] TariffsOf(Evse? evse) =>
        evse is { Withdrawn: null } ? [.. TariffHistory.TariffsOf(evse.Published)] : [];

    private void Add(TariffId[] tariffs, int change)
    {
        foreach (TariffId id in tariffs)
        {
            _counts[id] = _counts.GetValueOrDefault(id) + change;
            if (_counts[id] == 0)
            {
                _counts.Remove(id);
            }
        }
    }
}
