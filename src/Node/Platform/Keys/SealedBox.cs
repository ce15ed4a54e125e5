using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Tomada.Primitives;

namespace Tomada.Node.Keys;

/// <summary>
/// Bytes that one company alone can read: libsodium's sealed box (X25519, XSalsa20-Poly1305) for
/// the Ed25519 key that the ledger names, converted as libsodium does it. A box does not say who
/// made it. NSec brings the library, and does not offer this part of it.
/// </summary>
public static class SealedBox
{
    /// <summary>A box is so much longer than its content: a key and a tag.</summary>
    public const int Overhead = 48;

    private const string Library = "libsodium";
    private const int KeySize = 32;

    /// <summary>Null when the key is no point that anything can be sealed for.</summary>
    public static byte[]? Seal(PublicKey identity, byte[] content)
    {
        Invariant.Require(Initialize() >= 0, "libsodium starts");
        byte[] to = new byte[KeySize];
        byte[] box = new byte[content.Length + Overhead];
        return ConvertPublic(to, identity.ToArray()) == 0
            && SealBox(box, content, (ulong)content.Length, to) == 0
            ? box
            : null;
    }

    /// <summary>Null when the box is for another key, or was changed.</summary>
    /// <param name="seed">Of the Ed25519 key; 32 bytes.</param>
    /// <param name="box">What <see cref="Seal"/> made.</param>
    public static byte[]? Open(byte[] seed, byte[] box)
    {
        Invariant.Require(Initialize() >= 0, "libsodium starts");
        if (seed.Length != KeySize || box.Length < Overhead)
        {
            return null;
        }

        (byte[] identity, byte[] signing) = (new byte[KeySize], new byte[2 * KeySize]);
        (byte[] to, byte[] secret) = (new byte[KeySize], new byte[KeySize]);
        byte[] content = new byte[box.Length - Overhead];
        bool isOpen = PairOf(identity, signing, seed) == 0
            && ConvertPublic(to, identity) == 0
            && ConvertSecret(secret, signing) == 0
            && OpenBox(content, box, (ulong)box.Length, to, secret) == 0;
        CryptographicOperations.ZeroMemory(signing);
        CryptographicOperations.ZeroMemory(secret);
        return isOpen ? content : null;
    }

    [DllImport(Library, EntryPoint = "sodium_init")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Initialize();

    [DllImport(Library, EntryPoint = "crypto_sign_seed_keypair")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int PairOf([Out] byte[] key, [Out] byte[] secret, byte[] seed);

    [DllImport(Library, EntryPoint = "crypto_sign_ed25519_pk_to_curve25519")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int ConvertPublic([Out] byte[] x25519, byte[] ed25519);

    [DllImport(Library, EntryPoint = "crypto_sign_ed25519_sk_to_curve25519")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int ConvertSecret([Out] byte[] x25519, byte[] ed25519);

    [DllImport(Library, EntryPoint = "crypto_box_seal")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SealBox([Out] byte[] box, byte[] content, ulong length, byte[] key);

    [DllImport(Library, EntryPoint = "crypto_box_seal_open")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int OpenBox(
        [Out] byte[] content, byte[] box, ulong length, byte[] key, byte[] secret);
}
