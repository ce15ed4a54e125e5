namespace Tomada.Node.Backup.Shipping;

/// <summary>Says where a segment belongs, and until when it makes the events complete.</summary>
/// <param name="Generation">The name of its folder.</param>
/// <param name="Number">0 for the full copy, then 1, 2 and so on. The head has the number of the
/// newest segment, or -1 before the first.</param>
/// <param name="At">Every change before this time is in this segment or an earlier one.</param>
/// <param name="Lineage">Identifies the history of the databases. A later one is greater.</param>
/// <param name="Position">The number of changes in that history.</param>
internal sealed record SegmentHeader(
    string Generation, long Number, DateTimeOffset At, string Lineage, long Position);

/// <summary>One record of a segment. It holds a state, so replaying it twice is harmless.</summary>
internal abstract record ShippedEvent
{
    private ShippedEvent()
    {
    }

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
