using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Tomada.Primitives;
using Tomada.Testing.Examples;

namespace Tomada.Transparency.Tests;

/// <summary>The library as a stranger meets it.</summary>
public class ReadmeTests
{
    [Fact]
    public void The_examples_of_the_readme_are_this_program()
    {
        byte[] entry = Signer.Entry(5);
        byte[] policyFile = Signer.Policy(4, 3).Encode();
        byte[] receiptFile = Signer.Receipt(5, 9, 1, 2, 3).Encode();
        VerifySignature verify = Signer.Verify;

        Digest leaf = MerkleTree.LeafHash(entry);
        bool isProven = TlogPolicy.TryParse(policyFile, out TlogPolicy? policy, out string? why)
            && TlogProof.TryVerifyBytes(receiptFile, leaf, policy, verify, out _, out _);

        Assert.True(isProven, why);
        byte[][] entries = [.. Enumerable.Range(0, 9).Select(Signer.Entry)];

        List<Digest> leaves = [.. entries.Select(each => MerkleTree.LeafHash(each))];
        ReadNode nodes = MerkleTree.NodesOf(leaves);
        Digest before = MerkleTree.Root(leaves.Take(3));
        Digest after = MerkleTree.Root(leaves);
        ImmutableArray<Digest> proof = MerkleTree.Consistency(3, leaves.Count, nodes);
        bool hasGrown = MerkleTree.VerifyConsistency(
            3, before, leaves.Count, after, proof.AsSpan());

        Assert.True(hasGrown);
        Assert.Equal(2, Examples(Here()));
    }

    /// <summary>How many examples there are; each must stand in this file, line by line.</summary>
    private static int Examples(string file)
    {
        string program = File.ReadAllText(file);
        string[] parts = File.ReadAllText(Path.Combine(
            Release.Root, "src", "Core", "Transparency", "README.md"))
            .Split("```");
        string[] examples = [.. parts.Where((_, i) => i % 2 == 1)];
        foreach (string example in examples)
        {
            Assert.StartsWith("csharp\n", example, StringComparison.Ordinal);
            string[] lines = example["csharp\n".Length..].TrimEnd().Split('\n');
            Assert.Contains(
                string.Join('\n', lines.Select(line => "        " + line)), program,
                StringComparison.Ordinal);
        }

        return examples.Length;
    }

    private static string Here([CallerFilePath] string path = "") => path;
}
