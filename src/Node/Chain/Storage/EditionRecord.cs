using System.Buffers.Binary;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Storage;

/// <summary>
/// The edition that the stored chain follows, written with the block that raises it: a program that
/// does not know it sees that before it touches anything of the folder.
/// </summary>
internal static class EditionRecord
{
    public const string Key = "edition";

    /// <summary>The record that the store lacks; null when it says so already.</summary>
    public static MetaRecord? Missing(NodeStore store, Edition edition)
    {
        byte[] now = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(now, edition.Number);
        return edition == Edition.First || store.ReadMeta(Key)?.AsSpan().SequenceEqual(now) == true
            ? null
            : new MetaRecord(Key, now);
    }

    /// <summary>Lets pass a store whose chain this program can follow.</summary>
    /// <exception cref="DataDirectoryException">It follows a later edition.</exception>
    public static void Require(SqliteConnection store)
    {
        byte[]? found = store.Select(
            "SELECT bytes FROM meta WHERE key = ?1", row => row.Blob(0), Key).SingleOrDefault();
        if (found is { Length: sizeof(int) }
            && new Edition(BinaryPrimitives.ReadInt32BigEndian(found)) is { IsKnown: false } later)
        {
            throw new DataDirectoryException(LaterEditionException.Explain(later));
        }
    }
}
