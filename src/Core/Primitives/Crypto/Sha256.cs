using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace Tomada.Primitives;

/// <summary>
/// SHA-256 of short messages. Most of what is hashed is a node of a tree, 65 bytes, and .NET's way
/// to OpenSSL costs four to six times as much as the hash. So OpenSSL's own functions are called
/// where its version 3 is there; elsewhere, and for longer messages, .NET's.
/// </summary>
internal static unsafe class Sha256
{
    /// <summary>The garbage collector waits for a call, so none may take long.</summary>
    private const int DirectMax = 1_024;

    /// <summary>More than OpenSSL's SHA256_CTX has: 112 bytes.</summary>
    private const int ContextBytes = 256;

    private static readonly delegate* unmanaged[SuppressGCTransition]<byte*, int> s_begin;
    private static readonly delegate* unmanaged[SuppressGCTransition]<byte*, byte*, nuint, int>
        s_add;
    private static readonly delegate* unmanaged[SuppressGCTransition]<byte*, byte*, int> s_end;

    [ThreadStatic]
    private static IncrementalHash? t_hasher;

    static Sha256()
    {
        if (NativeLibrary.TryLoad("libcrypto.so.3", out nint library)
            && NativeLibrary.TryGetExport(library, "SHA256_Init", out nint begin)
            && NativeLibrary.TryGetExport(library, "SHA256_Update", out nint add)
            && NativeLibrary.TryGetExport(library, "SHA256_Final", out nint end))
        {
            s_begin = (delegate* unmanaged[SuppressGCTransition]<byte*, int>)begin;
            s_add = (delegate* unmanaged[SuppressGCTransition]<byte*, byte*, nuint, int>)add;
            s_end = (delegate* unmanaged[SuppressGCTransition]<byte*, byte*, int>)end;
        }
    }

    /// <summary>Of prefix ‖ bytes, without a copy of either.</summary>
    /// <param name="prefix">Its beginning.</param>
    /// <param name="bytes">The rest.</param>
    /// <param name="hash">Takes 32 bytes.</param>
    public static void Hash(
        ReadOnlySpan<byte> prefix, ReadOnlySpan<byte> bytes, Span<byte> hash)
    {
        if (s_begin is null || prefix.Length + bytes.Length > DirectMax)
        {
            HashByRuntime(prefix, bytes, hash);
            return;
        }

        byte* context = stackalloc byte[ContextBytes];
        fixed (byte* first = prefix, second = bytes, result = hash[..Digest.Size])
        {
            s_begin(context);
            s_add(context, first, (nuint)prefix.Length);
            s_add(context, second, (nuint)bytes.Length);
            s_end(result, context);
        }
    }

    private static void HashByRuntime(
        ReadOnlySpan<byte> prefix, ReadOnlySpan<byte> bytes, Span<byte> hash)
    {
        // One hasher per thread: setting one up costs as much as hashing a node of a tree.
        IncrementalHash hasher =
            t_hasher ??= IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hasher.AppendData(prefix);
        hasher.AppendData(bytes);
        hasher.GetHashAndReset(hash);
    }
}
