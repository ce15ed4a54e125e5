using Tomada.Node.Storage;

namespace Tomada.Node.Backup.Shipping;

/// <summary>Says where a segment belongs, and until when it makes the events complete.</summary>
/// <param name="Generation">The name of its folder.</param>
/// <param name="Number">0 for the full copy, then 1, 2 and so on. The head has the number of the
/// newest segment, or -1 before the first.</param>
/// <param name="At">Every change before this time is in this segment or an earlier one.</param>
/// <param name="Lineage">Orders the generations of releases without a data history.</param>
/// <param name="Position">The number of changes in that lineage.</param>
/// <param name="History">The history that the events reach; null if the release kept none. Only a
/// head has it in its header, because a segment has it as its last record.</param>
internal sealed record SegmentHeader(
    string Generation, long Number, DateTimeOffset At, string Lineage, long Position,
    DataHistory? History = null);

/// <summary>One record of a segment. It holds a state, so replaying it twice is harmless.</summary>
internal abstract record ShippedEvent
{
    private ShippedEvent()
    {
    }

    /// <summary>Precedes single rows of the table <c>meta</c>.</summary>
    public static Table MetaTable { get; } =
        new(StoreFile.Name, new("meta", ["key"], ["key", "bytes", "sha256"]), IsFull: false);

    /// <summary>Replaces a database by an empty one, which the SQL text creates.</summary>
    public sealed record Schema(string Database, string Sql) : ShippedEvent;

    /// <summary>Names the table of the following rows. If they are all its rows, it is emptied.
    /// </summary>
    public sealed record Table(string Database, ShippedTable Shape, bool IsFull) : ShippedEvent;

    /// <summary>A new or changed row.</summary>
    public sealed record Row(object[] Values) : ShippedEvent;

    public sealed record RowDeleted(object[] Key) : ShippedEvent;

    /// <summary>A new or changed file.</summary>
    public sealed record FileContent(string Path, byte[] Content) : ShippedEvent;

    public sealed record FileDeleted(string Path) : ShippedEvent;

    /// <summary>A block of a sole member, which no peer can supply.</summary>
    public sealed record ChainBlock(long Height, long FirstIndex, byte[] Bytes, byte[] Certificate)
        : ShippedEvent;
}
