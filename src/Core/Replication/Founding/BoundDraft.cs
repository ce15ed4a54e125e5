using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>The draft that binds a candidate: who has signed it, and who has given it up.</summary>
internal sealed class BoundDraft(GenesisDraft draft)
{
    private readonly SortedDictionary<CompanyId, byte[]> _signatures = [];
    private readonly SortedSet<CompanyId> _abandoners = [];

    public GenesisDraft Draft => draft;

    /// <summary>The id of the network that it would found.</summary>
    public Digest Id { get; } = draft.NetworkId;

    /// <summary>Founders whose signatures are missing.</summary>
    public ImmutableArray<CompanyId> Unsigned => Without(_signatures.ContainsKey);

    /// <summary>Founders that have not promised to give it up.</summary>
    public ImmutableArray<CompanyId> Unabandoned => Without(_abandoners.Contains);

    /// <summary>A founder's signature, which was checked.</summary>
    public void Sign(CompanyId founder, byte[] signature) => _signatures[founder] = signature;

    public byte[] SignatureOf(CompanyId founder) => _signatures[founder];

    /// <summary>A founder's promise not to complete it, which was checked.</summary>
    public void Abandon(CompanyId founder) => _abandoners.Add(founder);

    /// <summary>The genesis, once all have signed; null before.</summary>
    public Genesis? Complete() => Unsigned.IsEmpty
        ? new Genesis(
            draft, [.. draft.Founders.Select(each => _signatures[each.Member.Company])])
        : null;

    private ImmutableArray<CompanyId> Without(Func<CompanyId, bool> has) =>
        [.. draft.Founders.Select(founder => founder.Member.Company)
            .Where(company => !has(company))];
}
