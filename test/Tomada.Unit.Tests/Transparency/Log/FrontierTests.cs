using CsCheck;
using Tomada.Primitives;

namespace Tomada.Transparency.Tests;

public class FrontierTests
{
    [Fact]
    public void Appending_gives_the_root_of_the_definition() =>
        Gen.Int[0, 200].Sample(
            size => Assert.Equal(Naive(Leaves(size)), MerkleTree.Root(Leaves(size))), iter: 50);

    [Fact]
    public void Appending_completes_exactly_the_nodes_that_proofs_read()
    {
        List<TreeNode> nodes = [];
        Frontier frontier = new();
        foreach (Digest leaf in Leaves(100))
        {
            frontier.Append(leaf, nodes);
        }

        var stored = nodes.ToDictionary(node => (node.Level, node.Index), node => node.Hash);
        Assert.Equal(nodes.Count, stored.Count);
        Assert.Equal(100 + 50 + 25 + 12 + 6 + 3 + 1, stored.Count);
        for (int size = 1; size <= 100; size++)
        {
            Digest root = MerkleTree.Root(size, (level, index) => stored[(level, index)]);
            Assert.Equal(Naive(Leaves(size)), root);
        }
    }

    private static Digest[] Leaves(int size) =>
        [.. Enumerable.Range(0, size).Select(i => MerkleTree.LeafHash(BitConverter.GetBytes(i)))];

    /// <summary>RFC 9162 section 2.1.1, word for word.</summary>
    private static Digest Naive(ReadOnlySpan<Digest> leaves)
    {
        if (leaves.Length <= 1)
        {
            return leaves.IsEmpty ? MerkleTree.EmptyRoot : leaves[0];
        }

        int split = 1;
        while (split * 2 < leaves.Length)
        {
            split *= 2;
        }

        return MerkleTree.NodeHash(Naive(leaves[..split]), Naive(leaves[split..]));
    }
}
