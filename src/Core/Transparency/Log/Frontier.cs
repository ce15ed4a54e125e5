using System.Numerics;
using Tomada.Primitives;

namespace Tomada.Transparency;

/// <summary>A complete subtree of the log, as storage keeps it.</summary>
/// <param name="Level">0 for leaves.</param>
/// <param name="Index">Position within the level, from 0.</param>
/// <param name="Hash">Its hash (RFC 9162 section 2.1.1).</param>
public readonly record struct TreeNode(int Level, long Index, Digest Hash);

/// <summary>
/// The right edge of the log: the roots of its complete subtrees, one for each bit of its size.
/// They are all that is needed to append and to compute the root (RFC 9162 section 2.1.2).
/// </summary>
public sealed class Frontier
{
    // The complete subtree of 2^i entries, where bit i of the size is set.
    private readonly Digest[] _peaks = new Digest[49];

    /// <summary>Number of entries; 0 to <see cref="TreeLimits.LogSizeMax"/>.</summary>
    public long Size { get; private set; }

    /// <summary>Root of all entries (RFC 9162 section 2.1.1).</summary>
    public Digest Root
    {
        get
        {
            if (Size == 0)
            {
                return MerkleTree.EmptyRoot;
            }

            int lowest = BitOperations.TrailingZeroCount(Size);
            Digest root = _peaks[lowest];
            for (int level = lowest + 1; level < _peaks.Length; level++)
            {
                if (((Size >> level) & 1) == 1)
                {
                    root = MerkleTree.NodeHash(_peaks[level], root);
                }
            }

            return root;
        }
    }

    /// <summary>Appends one entry.</summary>
    /// <param name="leafHash">The entry's <see cref="MerkleTree.LeafHash"/>.</param>
    /// <param name="completed">Receives the leaf and every subtree that is now complete.</param>
    public void Append(Digest leafHash, ICollection<TreeNode>? completed = null)
    {
        Invariant.Require(Size < TreeLimits.LogSizeMax, "a log has at most 2^48 entries");
        Digest hash = leafHash;
        completed?.Add(new TreeNode(0, Size, hash));
        int merged = BitOperations.TrailingZeroCount(~Size);
        for (int level = 1; level <= merged; level++)
        {
            hash = MerkleTree.NodeHash(_peaks[level - 1], hash);
            completed?.Add(new TreeNode(level, Size >> level, hash));
        }

        _peaks[merged] = hash;
        Size++;
    }
}
