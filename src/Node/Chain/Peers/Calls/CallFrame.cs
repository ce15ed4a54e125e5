using System.Buffers.Binary;

namespace Tomada.Node.Peers.Calls;

/// <summary>The part that a frame plays in a call.</summary>
internal enum CallPart : byte
{
    Request = 1,
    Reply = 2,

    /// <summary>The call was rejected, or its handler failed. It has no content.</summary>
    Failure = 3,
}

/// <summary>A frame of a call. Numbers are big-endian.</summary>
/// <param name="Part">One byte, after the frame's kind.</param>
/// <param name="Id">Eight bytes that the caller chose, and that the reply repeats.</param>
/// <param name="Kind">Four bytes: the kind of call.</param>
/// <param name="Content">The rest: the request or the reply in CBOR.</param>
internal readonly record struct CallFrame(
    CallPart Part, long Id, int Kind, ReadOnlyMemory<byte> Content)
{
    public const int HeaderBytes = 2 + sizeof(long) + sizeof(int);

    /// <summary>Reads a frame of at least <see cref="HeaderBytes"/> bytes.</summary>
    public static CallFrame Read(ReadOnlyMemory<byte> frame) => new(
        (CallPart)frame.Span[1],
        BinaryPrimitives.ReadInt64BigEndian(frame.Span[2..]),
        BinaryPrimitives.ReadInt32BigEndian(frame.Span[(2 + sizeof(long))..]),
        frame[HeaderBytes..]);

    public byte[] ToBytes()
    {
        byte[] frame = new byte[HeaderBytes + Content.Length];
        frame[0] = (byte)FrameKind.Call;
        frame[1] = (byte)Part;
        BinaryPrimitives.WriteInt64BigEndian(frame.AsSpan(2), Id);
        BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(2 + sizeof(long)), Kind);
        Content.Span.CopyTo(frame.AsSpan(HeaderBytes));
        return frame;
    }
}
