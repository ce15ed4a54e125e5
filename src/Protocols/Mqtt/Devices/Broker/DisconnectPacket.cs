using System.Buffers;
using MQTTnet.Protocol;

namespace Tomada.Node.Devices.Broker;

/// <summary>
/// MQTT 5 keeps a will back only when a client leaves with reason 0 (3.14.4). The library does
/// after any DISCONNECT, so one with another reason must look like a connection that broke.
/// </summary>
internal static class DisconnectPacket
{
    /// <summary>Whether the packet at the start is one after which the will is said.</summary>
    public static bool WantsWill(ReadOnlySequence<byte> buffer)
    {
        long length = PacketHeader.LengthOf(buffer);
        if (length <= 2 || length > buffer.Length
            || PacketHeader.TypeOf(buffer.FirstSpan[0]) != MqttControlPacketType.Disconnect)
        {
            return false;
        }

        // The reason is right behind the length.
        SequenceReader<byte> reader = new(buffer);
        reader.Advance(1);
        while (reader.TryRead(out byte more) && (more & 0x80) != 0)
        {
            // The length goes on.
        }

        return reader.TryRead(out byte reason)
            && reason != (byte)MqttDisconnectReasonCode.NormalDisconnection;
    }
}
