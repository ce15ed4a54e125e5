using System.Runtime.CompilerServices;
using Tomada.Primitives;

namespace Tomada.Transparency;

/// <summary>
/// A node of a <see cref="StateTree"/> (spec/encoding.md, State tree); immutable and shared by
/// versions.
/// </summary>
public abstract class StateNode
{
    private protected StateNode(Digest hash) => Hash = hash;

    /// <summary>What stands for this subtree in the node above.</summary>
    public Digest Hash { get; }

    /// <summary>
    /// Where the one who writes trees down has put this node; of no meaning to the state, nor to
    /// anybody else.
    /// </summary>
    public long Place { get; set; }
}

/// <summary>
/// A subtree with one row, at whatever depth (spec/encoding.md, State tree).
/// </summary>
public sealed class StateLeaf : StateNode
{
    internal StateLeaf(Digest path, Digest valueHash)
        : base(StateTree.LeafHash(path, valueHash))
    {
        Path = path;
        ValueHash = valueHash;
    }

    /// <summary>From <see cref="StateTree.Path"/>.</summary>
    public Digest Path { get; }

    /// <summary>SHA-256 of the value's canonical bytes.</summary>
    public Digest ValueHash { get; }
}

/// <summary>A subtree with two rows or more (spec/encoding.md, State tree).</summary>
public sealed class StateBranch : StateNode
{
    internal StateBranch(StateNode? left, StateNode? right)
        : base(StateTree.NodeHash(left?.Hash ?? Digest.Zero, right?.Hash ?? Digest.Zero))
    {
        Left = left;
        Right = right;
    }

    /// <summary>Rows whose path has a 0 at this depth; null when there is none.</summary>
    public StateNode? Left { get; }

    /// <summary>Rows whose path has a 1 at this depth; null when there is none.</summary>
    public StateNode? Right { get; }

    /// <summary>
    /// Has the processor fetch both subtrees' nodes at once. Who goes down one side needs the
    /// other's hash on the way back, and would wait for memory twice.
    /// </summary>
    /// <returns>A number without meaning, so that no compiler leaves the reads out.</returns>
    [MethodImpl(MethodImplOptions.NoInlining)]
    internal long ReadAhead() => (Left?.Place ?? 0) ^ (Right?.Place ?? 0);
}
