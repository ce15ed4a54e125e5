using System.Collections.Immutable;
using System.Diagnostics;
using System.Text;

namespace Tomada.Node.Backup.Shipping;

/// <summary>The first byte of each record of a segment.</summary>
internal enum EventTag
{
    End = 0,
    Schema = 1,
    Table = 2,
    Row = 3,
    RowDeleted = 4,
    FileContent = 5,
    FileDeleted = 6,
    ChainBlock = 7,
}

/// <summary>The first byte of each value: SQLite's code for its type.</summary>
internal enum ValueTag
{
    None = 0,
    Integer = 1,
    Real = 2,
    Text = 3,
    Blob = 4,
    Null = 5,
}

/// <summary>Writes the plain text of a segment. <see cref="SegmentReader"/> reads it.</summary>
/// <param name="plain">The stream that encrypts it.</param>
/// <param name="onMebibyte">Called after about each MiB. It may throw to stop the writer.</param>
internal sealed class SegmentWriter(Stream plain, Action? onMebibyte = null) : IDisposable
{
    private readonly BinaryWriter _out = new(plain, Encoding.UTF8, leaveOpen: true);
    private long _uncounted;

    // The history shares a value with the lineage, so that earlier releases can read the file.
    public void Write(SegmentHeader header) => WriteValues(
        header.Generation, header.Number, header.At.ToUnixTimeMilliseconds(),
        header.History is null ? header.Lineage : $"{header.Lineage} {header.History}",
        header.Position);

    public void Write(ShippedEvent shipped)
    {
        (EventTag tag, object[] values) = shipped switch
        {
            ShippedEvent.Schema x => (EventTag.Schema, [x.Database, x.Sql]),
            ShippedEvent.Table x => (EventTag.Table,
            [
                x.Database, x.Shape.Name, Join(x.Shape.Keys), Join(x.Shape.Columns),
                x.IsFull ? 1L : 0L,
            ]),
            ShippedEvent.Row x => (EventTag.Row, x.Values),
            ShippedEvent.RowDeleted x => (EventTag.RowDeleted, x.Key),
            ShippedEvent.FileContent x => (EventTag.FileContent, [x.Path, x.Content]),
            ShippedEvent.FileDeleted x => (EventTag.FileDeleted, [x.Path]),
            ShippedEvent.ChainBlock x =>
                (EventTag.ChainBlock, [x.Height, x.FirstIndex, x.Bytes, x.Certificate]),
            _ => throw new UnreachableException(shipped.GetType().Name),
        };
        _out.Write((byte)tag);
        WriteValues(values);
        if (_uncounted >= 1 << 20)
        {
            _uncounted = 0;
            onMebibyte?.Invoke();
        }
    }

    public void End() => _out.Write((byte)EventTag.End);

    public void Dispose() => _out.Dispose();

    private static string Join(ImmutableArray<string> names) => string.Join(',', names);

    private void WriteValues(params object[] values)
    {
        _out.Write7BitEncodedInt(values.Length);
        foreach (object value in values)
        {
            _uncounted += sizeof(long);
            switch (value)
            {
                case long integer:
                    _out.Write((byte)ValueTag.Integer);
                    _out.Write7BitEncodedInt64(integer);
                    break;
                case double real:
                    _out.Write((byte)ValueTag.Real);
                    _out.Write(real);
                    break;
                case string text:
                    WriteBytes(ValueTag.Text, Encoding.UTF8.GetBytes(text));
                    break;
                case byte[] blob:
                    WriteBytes(ValueTag.Blob, blob);
                    break;
                default:
                    _out.Write((byte)ValueTag.Null);
                    break;
            }
        }
    }

    private void WriteBytes(ValueTag tag, byte[] bytes)
    {
        if (bytes.Length > ShippingLimits.ValueBytesMax)
        {
            throw new IOException(
                $"A value has {bytes.Length} bytes; the limit is {ShippingLimits.ValueBytesMax}.");
        }

        _out.Write((byte)tag);
        _out.Write7BitEncodedInt(bytes.Length);
        _out.Write(bytes);
        _uncounted += bytes.Length;
    }
}
