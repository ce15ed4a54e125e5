using Tomada.Node.Common;
using Tomada.Node.Peers;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Chain;

/// <summary>
/// Records that another member keeps all blocks. It is stored in <c>node.db</c>, because a backup
/// runs in its own process and has no connection to the members.
/// </summary>
/// <param name="Member">That member.</param>
/// <param name="SeenAt">When it was connected, by the wall clock.</param>
internal sealed record OtherCopy(CompanyId Member, Timestamp SeenAt)
{
    public const string Key = "other-copy";

    public static Codec<OtherCopy> Codec { get; } = RecordCodec<OtherCopy>.Versioned(1)
        .Field(1, "member", x => x.Member, CompanyId.Codec)
        .Field(2, "seenAt", x => x.SeenAt, Timestamp.Codec);

    /// <summary>Renews the record, or removes it if its member has left or lacks blocks.</summary>
    /// <param name="store">Holds the record.</param>
    /// <param name="self">This node's company.</param>
    /// <param name="others">The other members. The program is null if one is not connected.</param>
    /// <param name="now">The wall clock's time.</param>
    public static void Update(
        NodeStore store, CompanyId self, (CompanyId Member, NodeProgram? Program)[] others,
        Timestamp now)
    {
        // If all members relied on each other, no backup would have the old blocks.
        others = Array.FindAll(others, each => each.Member < self || store.Chain.KeptHeight > 1);
        OtherCopy? stored = Read(store);
        bool isValid = others.Any(
            each => each.Member == stored?.Member && each.Program is not { KeepsAllBlocks: false });
        if (isValid && stored!.IsWithin(NodeLimits.OtherCopyRenewal, now))
        {
            return;
        }

        if (Array.FindAll(others, x => x.Program is { KeepsAllBlocks: true }) is [var one, ..])
        {
            byte[] bytes = Codec.Encode(new OtherCopy(one.Member, now));
            store.Write(db => MetaRows.Write(db, new MetaRecord(Key, bytes)));
        }
        else if (stored is not null && !isValid)
        {
            store.Write(db => db.Execute("DELETE FROM meta WHERE key = ?1", Key));
        }
    }

    /// <summary>Returns whether the member was seen at most so long before or after a time.
    /// </summary>
    public bool IsWithin(TimeSpan age, Timestamp now) => now.Since(SeenAt).Duration() <= age;

    private static OtherCopy? Read(NodeStore store)
    {
        try
        {
            return store.ReadMeta(Key) is { } bytes ? Codec.Decode(bytes) : null;
        }
        catch (StoreCorruptException)
        {
            return null;
        }
    }
}
