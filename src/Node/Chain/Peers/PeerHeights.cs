using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Node.Peers;

/// <summary>The last blocks that the connected nodes report. A report proves nothing.</summary>
/// <param name="Reported">Also has the companies that the ledger does not know.</param>
/// <param name="Waited">The time since this node started, or since a node connected that has not
/// reported yet, whichever is shorter.</param>
public sealed record PeerHeights(
    ImmutableSortedDictionary<CompanyId, long> Reported, TimeSpan Waited)
{
    public long Highest => Reported.Values.DefaultIfEmpty().Max();
}
