using System.Collections.Concurrent;
using Tomada.Primitives;

namespace Tomada.Audit;

/// <summary>
/// Checks each signature of a block once, for one may stand for many of its transactions. Any
/// thread: two that meet check the same one at worst.
/// </summary>
internal sealed class SharedSignatures(VerifySignature verify)
{
    private readonly ConcurrentDictionary<Digest, bool> _known = [];

    public bool Verify(PublicKey key, ReadOnlySpan<byte> message, ReadOnlySpan<byte> signature)
    {
        Span<byte> signer = stackalloc byte[PublicKey.Size + Signing.SignatureSize];
        key.CopyTo(signer);
        signature.CopyTo(signer[PublicKey.Size..]);
        Digest id = Digest.Of(signer, message);
        if (!_known.TryGetValue(id, out bool isValid))
        {
            isValid = verify(key, message, signature);
            _known[id] = isValid;
        }

        return isValid;
    }
}
