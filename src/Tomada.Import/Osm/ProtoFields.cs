using System.Buffers.Binary;
using System.Text;

namespace Tomada.Import.Osm;

/// <summary>
/// The fields of one Protocol Buffers message, one after the other (protobuf.dev, Encoding). Maps
/// need little of the format, and every byte of it is somebody else's.
/// </summary>
internal ref struct ProtoFields(ReadOnlySpan<byte> message)
{
    private const string Cut = "damaged file: truncated field";

    private ReadOnlySpan<byte> _rest = message;

    /// <summary>The number of the field that <see cref="Next"/> found.</summary>
    public int Field { get; private set; }

    /// <summary>Its value when it is a number.</summary>
    public ulong Number { get; private set; }

    /// <summary>Its bytes when it is a text, a message or a packed list.</summary>
    public ReadOnlySpan<byte> Bytes { get; private set; }

    /// <summary>Goes on to the next field; false at the end.</summary>
    /// <exception cref="OsmUnreadableException">The message is damaged.</exception>
    public bool Next()
    {
        if (_rest.IsEmpty)
        {
            return false;
        }

        ulong key = Varint(ref _rest);
        Field = (int)Math.Min(key >> 3, int.MaxValue);
        Number = 0;
        Bytes = default;
        switch (key & 7)
        {
            case 0:
                Number = Varint(ref _rest);
                break;
            case 1:
                Number = BinaryPrimitives.ReadUInt64LittleEndian(Take(8));
                break;
            case 2:
                Bytes = Take(Varint(ref _rest));
                break;
            case 5:
                Number = BinaryPrimitives.ReadUInt32LittleEndian(Take(4));
                break;
            default:
                throw new OsmUnreadableException("damaged file: unknown field type");
        }

        return true;
    }

    public readonly string Text() => Encoding.UTF8.GetString(Bytes);

    /// <summary>Adds the numbers of a packed list, or the one that stands alone.</summary>
    public readonly void AddTo(List<long> numbers)
    {
        if (Bytes.IsEmpty && Number != 0)
        {
            numbers.Add((long)Number);
            return;
        }

        for (ReadOnlySpan<byte> rest = Bytes; !rest.IsEmpty;)
        {
            numbers.Add((long)Varint(ref rest));
        }
    }

    /// <summary>The same for numbers with a sign, each said by its distance from the last one.
    /// </summary>
    public readonly void AddDeltasTo(List<long> numbers)
    {
        int first = numbers.Count;
        AddTo(numbers);
        long last = first == 0 ? 0 : numbers[first - 1];
        for (int i = first; i < numbers.Count; i++)
        {
            last += Signed((ulong)numbers[i]);
            numbers[i] = last;
        }
    }

    /// <summary>A number whose sign stands in its last bit.</summary>
    public static long Signed(ulong number) => (long)(number >> 1) ^ -(long)(number & 1);

    private static ulong Varint(ref ReadOnlySpan<byte> rest)
    {
        ulong value = 0;
        for (int i = 0; i < rest.Length && i < 10; i++)
        {
            value |= (ulong)(rest[i] & 0x7F) << (7 * i);
            if (rest[i] < 0x80)
            {
                rest = rest[(i + 1)..];
                return value;
            }
        }

        throw new OsmUnreadableException(Cut);
    }

    private ReadOnlySpan<byte> Take(ulong length)
    {
        if (length > (ulong)_rest.Length)
        {
            throw new OsmUnreadableException(Cut);
        }

        ReadOnlySpan<byte> taken = _rest[..(int)length];
        _rest = _rest[(int)length..];
        return taken;
    }
}
