using System.Text;

namespace Tomada.Node.Backup.Shipping;

/// <summary>Reads what <see cref="SegmentWriter"/> wrote.</summary>
/// <param name="plain">The stream that decrypts it.</param>
internal sealed class SegmentReader(Stream plain) : IDisposable
{
    // SQLite's default limit for the columns of a table.
    private const int ValuesMax = 2_000;

    private readonly BinaryReader _in = new(plain, Encoding.UTF8, leaveOpen: true);

    /// <exception cref="InvalidDataException">The segment is damaged.</exception>
    public SegmentHeader ReadHeader() =>
        ReadValues() is [string generation, long number, long atMs, string place, long position]
        && place.Split(' ') is [var lineage, .. var rest]
            ? new(
                generation, number, DateTimeOffset.FromUnixTimeMilliseconds(atMs), lineage,
                position, rest is [var history] ? DataHistory.Parse(history) : null)
            : throw Unknown();

    /// <summary>Reads the records that follow the header.</summary>
    /// <exception cref="InvalidDataException">The segment is damaged.</exception>
    public IEnumerable<ShippedEvent> ReadEvents()
    {
        while ((EventTag)_in.ReadByte() is not EventTag.End and var tag)
        {
            yield return (tag, ReadValues()) switch
            {
                (EventTag.Schema, [string database, string sql]) =>
                    new ShippedEvent.Schema(database, sql),
                (EventTag.Table, [string db, string name, string keys, string all, long isFull]) =>
                    new ShippedEvent.Table(
                        db, new(name, [.. keys.Split(',')], [.. all.Split(',')]), isFull != 0),
                (EventTag.Row, var values) => new ShippedEvent.Row(values),
                (EventTag.RowDeleted, var key) => new ShippedEvent.RowDeleted(key),
                (EventTag.FileContent, [string path, byte[] content]) =>
                    new ShippedEvent.FileContent(path, content),
                (EventTag.FileDeleted, [string path]) => new ShippedEvent.FileDeleted(path),
                (EventTag.ChainBlock, [long height, long first, byte[] block, byte[] proof]) =>
                    new ShippedEvent.ChainBlock(height, first, block, proof),
                _ => throw Unknown(),
            };
        }

        // This read also authenticates the end of the file.
        if (_in.BaseStream.ReadByte() >= 0)
        {
            throw Unknown();
        }
    }

    public void Dispose() => _in.Dispose();

    private static InvalidDataException Unknown() =>
        new("it has a record that this version of Tomada does not know");

    private object[] ReadValues()
    {
        object[] values = new object[ReadLength(ValuesMax)];
        for (int i = 0; i < values.Length; i++)
        {
            values[i] = (ValueTag)_in.ReadByte() switch
            {
                ValueTag.Integer => _in.Read7BitEncodedInt64(),
                ValueTag.Real => _in.ReadDouble(),
                ValueTag.Text => Encoding.UTF8.GetString(ReadBytes()),
                ValueTag.Blob => ReadBytes(),
                ValueTag.Null => DBNull.Value,
                _ => throw Unknown(),
            };
        }

        return values;
    }

    private byte[] ReadBytes()
    {
        byte[] bytes = new byte[ReadLength(ShippingLimits.ValueBytesMax)];
        _in.BaseStream.ReadExactly(bytes);
        return bytes;
    }

    private int ReadLength(int max) =>
        _in.Read7BitEncodedInt() is >= 0 and var length && length <= max ? length : throw Unknown();
}
