using System.Buffers;
using System.Buffers.Binary;
using MQTTnet.Protocol;

namespace Tomada.Node.Devices.Broker;

/// <summary>
/// A session ends with its connection. The library gives a device that connects while its last
/// connection still stands the old session again, and with it the rights of the login that began
/// it, unless the device asks for a clean start. So every device does.
/// </summary>
internal static class ConnectPacket
{
    private const byte CleanStart = 0x02;

    /// <summary>
    /// The CONNECT at the start, asking for a clean start; null when there is no whole one.
    /// </summary>
    public static byte[]? StartingAfresh(ReadOnlySequence<byte> buffer)
    {
        long length = PacketHeader.LengthOf(buffer);
        if (length == 0 || length > buffer.Length
            || PacketHeader.TypeOf(buffer.FirstSpan[0]) != MqttControlPacketType.Connect)
        {
            return null;
        }

        // The protocol's name, behind its length, then the version and the flags (MQTT 5, 3.1.2).
        // Whether the packet is a good one is for the library to say.
        byte[] packet = buffer.Slice(0, length).ToArray();
        int name = 1 + packet.AsSpan(1).IndexOfAnyInRange<byte>(0, 0x7f) + 1;
        int flags = name + 2 <= packet.Length
            ? name + 2 + BinaryPrimitives.ReadUInt16BigEndian(packet.AsSpan(name)) + 1
            : packet.Length;
        if (flags < packet.Length)
        {
            packet[flags] |= CleanStart;
        }

        return packet;
    }
}
