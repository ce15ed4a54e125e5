using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Testing;

/// <summary>Builds hash tiles from single nodes, independently of how a node stores them.</summary>
public static class TileWriter
{
    /// <param name="tile">A tile of hashes in the log that the nodes belong to.</param>
    /// <param name="read">Reads a node.</param>
    public static byte[] Encode(TileId tile, ReadNode read)
    {
        Invariant.Require(tile.Level >= 0, "a bundle of entries holds no hashes");
        byte[] bytes = new byte[tile.Width * Digest.Size];
        for (int i = 0; i < tile.Width; i++)
        {
            read(tile.Level * TileId.Height, tile.FirstNode + i)
                .CopyTo(bytes.AsSpan(i * Digest.Size));
        }

        return bytes;
    }
}
