using System.Collections.Immutable;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>Someone outside the network who may read a restricted ledger.</summary>
/// <param name="Name">The name under which the members admitted the auditor.</param>
/// <param name="Key">The public key that signs the auditor's reader tokens.</param>
public sealed record Auditor(string Name, PublicKey Key)
{
    public static Codec<Auditor> Codec { get; } = RecordCodec<Auditor>.Part()
        .Field(1, "name", x => x.Name, Codecs.Text(1, LedgerLimits.AuditorNameBytesMax))
        .Field(2, "key", x => x.Key, PublicKey.Codec);
}

/// <summary>
/// The admitted auditors, ordered by key. Lists with the same auditors are equal, so that votes
/// for them count together.
/// </summary>
public sealed record Auditors
{
    private const string Allowed = "auditors with different names and keys, ordered by key";

    private Auditors(ImmutableArray<Auditor> all) => All = all;

    public static Codec<Auditors> Codec { get; } = Codecs
        .List(Auditor.Codec, 1, LedgerLimits.AuditorsMax)
        .Convert(FromOrdered, each => each.All, Allowed);

    public ImmutableArray<Auditor> All { get; }

    /// <summary>Orders the auditors. Returns null if there are none.</summary>
    /// <exception cref="FormatException">A name or a key appears twice.</exception>
    public static Auditors? Of(IEnumerable<Auditor> auditors)
    {
        ImmutableArray<Auditor> all = [.. auditors.OrderBy(each => each.Key)];
        return all.IsEmpty ? null : FromOrdered(all);
    }

    public bool Equals(Auditors? other) => other is not null && All.SequenceEqual(other.All);

    public override int GetHashCode() => All.Length;

    private static Auditors FromOrdered(ImmutableArray<Auditor> all)
    {
        for (int i = 1; i < all.Length; i++)
        {
            string name = all[i].Name;
            if (all[i - 1].Key >= all[i].Key || all.Take(i).Any(each => each.Name == name))
            {
                throw new FormatException($"The auditor '{name}' is a duplicate or out of order.");
            }
        }

        return new(all);
    }
}
