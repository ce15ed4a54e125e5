using Tomada.Primitives;

namespace Tomada.Node.Common;

/// <summary>Reads the wall clock in the form that records store.</summary>
internal static class WallTime
{
    public static Timestamp Now(this TimeProvider wall) =>
        new(wall.GetUtcNow().ToUnixTimeMilliseconds());
}
