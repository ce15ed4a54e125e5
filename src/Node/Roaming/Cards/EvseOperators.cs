using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cards;

/// <summary>Finds the members that have an EVSE on the ledger. Thread-safe.</summary>
internal sealed class EvseOperators(Func<LedgerState> state)
{
    private volatile Tuple<object, Dictionary<CompanyId, EvseId>>? _known;

    public bool Contains(CompanyId member)
    {
        var evses = state().Evses;
        if (_known is { } known)
        {
            bool isListed = known.Item2.TryGetValue(member, out EvseId evse);
            if (ReferenceEquals(known.Item1, evses) || (isListed && evses.ContainsKey(evse)))
            {
                return isListed;
            }
        }

        Dictionary<CompanyId, EvseId> firsts =
            evses.Keys.DistinctBy(each => each.Company).ToDictionary(each => each.Company);
        _known = new(evses, firsts);
        return firsts.ContainsKey(member);
    }
}
