using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain.Log;

/// <summary>
/// The newest block whose head each company cosigned, of heads that had a quorum. One writer, any
/// reader; no longer than the list of all who ever were members.
/// </summary>
internal sealed class CosignedBlocks
{
    private ImmutableSortedDictionary<CompanyId, long> _newest =
        ImmutableSortedDictionary<CompanyId, long>.Empty;

    /// <summary>Null when it cosigned none since this node started.</summary>
    public long? Of(CompanyId company) =>
        Volatile.Read(ref _newest).TryGetValue(company, out long height) ? height : null;

    /// <summary>Takes up a head, also one that more have cosigned since.</summary>
    public void See(CosignedHead head) => Volatile.Write(
        ref _newest,
        _newest.SetItems(head.Cosignatures.Keys.Select(
            each => KeyValuePair.Create(each, head.Height))));
}
