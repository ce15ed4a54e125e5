using System.Numerics;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Tomada.Primitives;

namespace Tomada.Spec.Tests;

/// <summary>
/// Signatures at the edges of Ed25519, where libraries differ. A point may have a part of small
/// order: key = aB + kE and R = rB + jE, where E has order 8. With S = r + ha, the equation is
/// wrong by (hk + j)E alone, and not at all where 8 divides hk + j; a message is sought for either.
/// </summary>
internal sealed class SignatureVectors
{
    public const string Kind = "ed25519";
    public const string Accepted = "accepted";
    public const string Encoding = "refused for an encoding";
    public const string Equation = "refused by the equation";

    private static readonly BigInteger s_a = Scalar("key");
    private static readonly BigInteger s_r = Scalar("nonce");
    private static readonly BigInteger s_sign = BigInteger.Pow(2, 255);

    private readonly VectorFile _file = new(
        "signatures", "Which signatures are accepted, at the edges of Ed25519.");

    public static VectorFile File()
    {
        SignatureVectors all = new();
        all.AddEquations();
        all.AddScalars();
        all.AddSmallPoints();
        return all._file;
    }

    private void AddEquations()
    {
        Add("an ordinary one", Accepted, new Forged(s_a, 0, s_r, 0));
        Add("R with a part of small order", Equation, new Forged(s_a, 0, s_r, 1)
        {
            IsWanted = _ => true,
        });
        Add("a key with a part of small order that counts", Equation, new Forged(s_a, 1, s_r, 0)
        {
            IsWanted = hash => !Divides8(hash % EdwardsPoint.Order),
        });
        Add("parts of small order that even out", Accepted, new Forged(s_a, 1, s_r, 3));
        Add("a hash that 8 divides once it is reduced", Accepted, new Forged(s_a, 1, s_r, 0)
        {
            IsWanted = hash => Divides8(hash % EdwardsPoint.Order) && !Divides8(hash),
        });
        Add("a hash that 8 divides until it is reduced", Equation, new Forged(s_a, 1, s_r, 0)
        {
            IsWanted = hash => !Divides8(hash % EdwardsPoint.Order) && Divides8(hash),
        });
        Add("a key that is no point", Equation, new Forged(s_a, 0, s_r, 0)
        {
            Key = EdwardsPoint.Bytes(2),
            IsWanted = _ => true,
        });
    }

    private void AddScalars()
    {
        Forged ordinary = new(s_a, 0, s_r, 0);
        Add("S and the order", Encoding, ordinary with { AddToS = EdwardsPoint.Order });
        Add("S and 15 times the order", Encoding, ordinary with
        {
            AddToS = 15 * EdwardsPoint.Order,
        });
    }

    /// <summary>Each fulfils the equation, and is refused all the same.</summary>
    private void AddSmallPoints()
    {
        for (int k = 0; k < 8; k++)
        {
            Add($"the key is {k}E", Encoding, new Forged(0, k, s_r, 0));
            Add($"R is {k}E", Encoding, new Forged(s_a, 1, 0, k));
        }

        foreach ((string name, int k, BigInteger bytes) in OtherEncodings())
        {
            Add($"the key is {name}", Encoding, new Forged(0, k, s_r, 0)
            {
                Key = EdwardsPoint.Bytes(bytes),
            });
            Add($"R is {name}", Encoding, new Forged(s_a, 1, 0, k)
            {
                R = EdwardsPoint.Bytes(bytes),
            });
        }
    }

    /// <summary>A y that is not reduced, or a sign where x is 0.</summary>
    private static IEnumerable<(string Name, int K, BigInteger Bytes)> OtherEncodings()
    {
        // 2E and 6E have y = 0; the sign tells them apart.
        int even = (EdwardsPoint.Eighth * 2).Encode()[31] == 0 ? 2 : 6;
        yield return ("1 with a sign", 0, 1 + s_sign);
        yield return ("p + 1", 0, EdwardsPoint.Prime + 1);
        yield return ("p + 1 with a sign", 0, EdwardsPoint.Prime + 1 + s_sign);
        yield return ("p - 1 with a sign", 4, EdwardsPoint.Prime - 1 + s_sign);
        yield return ("p", even, EdwardsPoint.Prime);
        yield return ("p with a sign", 8 - even, EdwardsPoint.Prime + s_sign);
    }

    private void Add(string name, string verdict, Forged forged)
    {
        (byte[] key, byte[] message, byte[] signature) = forged.Make();
        _file.Add(name, Kind, new JsonObject
        {
            ["key"] = VectorFile.Hex(key),
            ["message"] = VectorFile.Hex(message),
            ["signature"] = VectorFile.Hex(signature),
            ["verdict"] = verdict,
        });
    }

    private static bool Divides8(BigInteger number) => number % 8 == 0;

    private static BigInteger Scalar(string name) => new BigInteger(
        Digest.Of(System.Text.Encoding.ASCII.GetBytes($"tomada vector scalar {name}")).ToArray(),
        isUnsigned: true) % EdwardsPoint.Order;

    /// <summary>The key aB + kE and R = rB + jE.</summary>
    private sealed record Forged(BigInteger A, int K, BigInteger LittleR, int J)
    {
        /// <summary>Another encoding of the key.</summary>
        public byte[]? Key { get; init; }

        /// <summary>Another encoding of R.</summary>
        public byte[]? R { get; init; }

        public BigInteger AddToS { get; init; }

        /// <summary>Of SHA-512(R, key, message); null: with it the equation holds.</summary>
        public Func<BigInteger, bool>? IsWanted { get; init; }

        public (byte[] Key, byte[] Message, byte[] Signature) Make()
        {
            byte[] key = Key ?? Point(A, K);
            byte[] r = R ?? Point(LittleR, J);
            Func<BigInteger, bool> isWanted =
                IsWanted ?? (hash => Divides8((hash % EdwardsPoint.Order * K) + J));
            for (int number = 0; ; number++)
            {
                byte[] message = System.Text.Encoding.ASCII.GetBytes($"message {number}");
                BigInteger hash = new(SHA512.HashData([.. r, .. key, .. message]), true);
                if (isWanted(hash))
                {
                    BigInteger s = ((hash * A) + LittleR) % EdwardsPoint.Order;
                    return (key, message, [.. r, .. EdwardsPoint.Bytes(s + AddToS)]);
                }
            }
        }

        private static byte[] Point(BigInteger large, int small) =>
            ((EdwardsPoint.Base * large) + (EdwardsPoint.Eighth * small)).Encode();
    }
}
