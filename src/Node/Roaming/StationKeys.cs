using Tomada.Primitives;

namespace Tomada.Node.Roaming;

internal static class StationKeys
{
    /// <summary>
    /// The key of an EVSE that has no charging station yet. It is a hash, so nobody can sign with
    /// it.
    /// </summary>
    public static PublicKey None { get; } = new(Digest.Of("no charging station"u8));
}
