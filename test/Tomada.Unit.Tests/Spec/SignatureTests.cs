using System.Text.Json.Nodes;
using Tomada.Primitives;

namespace Tomada.Spec.Tests;

/// <summary>
/// One rule accepts signatures, whatever the library becomes: releases of libsodium differ in the
/// equation. When an update of NSec fails here, members with it would disagree with others about
/// blocks.
/// </summary>
public class SignatureTests
{
    private static readonly VectorFile s_file =
        AllVectors.Files.Single(each => each.Name == "signatures");

    [Fact]
    public void A_node_accepts_what_the_rule_accepts() => Check(Node.Keys.Ed25519.Verify);

    [Fact]
    public void The_verifier_accepts_what_the_rule_accepts() => Check(Audit.Ed25519.Verify);

    [Fact]
    public void Encodings_are_refused_without_the_library()
    {
        foreach (JsonObject each in s_file.Vectors)
        {
            Assert.True(
                SignatureRule.Allows(Key(each), Bytes(each, "signature"))
                    == (Verdict(each) != SignatureVectors.Encoding),
                $"{each["name"]}: {Verdict(each)}");
        }
    }

    [Fact]
    public void A_signature_of_another_length_is_refused()
    {
        JsonObject ordinary = s_file.Vectors.First();
        byte[] signature = Bytes(ordinary, "signature");

        Assert.False(SignatureRule.Allows(Key(ordinary), signature.AsSpan(1)));
        Assert.False(SignatureRule.Allows(Key(ordinary), [.. signature, 0]));
        Assert.False(SignatureRule.Allows(Key(ordinary), []));
    }

    private static void Check(VerifySignature verify)
    {
        foreach (JsonObject each in s_file.Vectors)
        {
            Assert.True(
                verify(Key(each), Bytes(each, "message"), Bytes(each, "signature"))
                    == (Verdict(each) == SignatureVectors.Accepted),
                $"{each["name"]}: {Verdict(each)}");
        }
    }

    private static string Verdict(JsonObject vector) => (string)vector["verdict"]!;

    private static PublicKey Key(JsonObject vector) => new(Bytes(vector, "key"));

    private static byte[] Bytes(JsonObject vector, string field) =>
        Convert.FromHexString((string)vector[field]!);
}
