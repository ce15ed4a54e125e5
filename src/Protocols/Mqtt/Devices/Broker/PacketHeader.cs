using System.Buffers;
using MQTTnet.Protocol;

namespace Tomada.Node.Devices.Broker;

/// <summary>
/// The start of an MQTT packet (MQTT 5, 2.1): one byte of type and flags, then the rest's length in
/// up to four bytes of seven bits each. The library has a reader of its own and does not share it.
/// </summary>
internal static class PacketHeader
{
    public static MqttControlPacketType TypeOf(byte first) => (MqttControlPacketType)(first >> 4);

    /// <summary>How many bytes a length takes.</summary>
    public static int SizeOf(long length) =>
        length < 1 << 7 ? 1 : length < 1 << 14 ? 2 : length < 1 << 21 ? 3 : 4;

    /// <summary>
    /// The whole length of the packet at the start; 0 while that is not all there to read.
    /// </summary>
    public static long LengthOf(ReadOnlySequence<byte> buffer)
    {
        SequenceReader<byte> reader = new(buffer);
        if (!reader.TryRead(out _))
        {
            return 0;
        }

        long length = 0;
        for (int shift = 0; shift < 28; shift += 7)
        {
            if (!reader.TryRead(out byte next))
            {
                return 0;
            }

            length |= (long)(next & 0x7f) << shift;
            if ((next & 0x80) == 0)
            {
                return reader.Consumed + length;
            }
        }

        return long.MaxValue;
    }
}
