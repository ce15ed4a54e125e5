using System.Text;
using MQTTnet.Server;
using Tomada.DeviceApi;

namespace Tomada.Node.Devices.Broker;

/// <summary>
/// What a client of MQTT 5 said that it takes; one of MQTT 3.1.1 takes anything. The library reads
/// it and does not keep to it.
/// </summary>
/// <param name="UnackedMax">Messages before it acknowledges one.</param>
/// <param name="PacketMax">Bytes of one packet.</param>
/// <param name="WantsReasons">Whether refusals may say why.</param>
internal sealed record ReceiverLimits(int UnackedMax, long PacketMax, bool WantsReasons)
{
    /// <summary>The most that is around a reason, in bytes: header, id, code and properties.
    /// </summary>
    private const int AroundReason = 32;

    /// <summary>In a CONNECT 0 stands for what was not said.</summary>
    public static ReceiverLimits Of(ValidatingConnectionEventArgs asked) => new(
        asked.ReceiveMaximum is > 0 and < DeviceLimits.OutboxUnackedMax and ushort few
            ? few
            : DeviceLimits.OutboxUnackedMax,
        asked.MaximumPacketSize == 0 ? long.MaxValue : asked.MaximumPacketSize,
        asked.RequestProblemInformation);

    /// <summary>Whether it takes a message as large, by the size of its PUBLISH (MQTT 5, 3.3).
    /// </summary>
    public bool Takes(Outgoing message, bool isAcknowledged)
    {
        int properties = message.CorrelationData is { } data ? 3 + data.Length : 0;
        long rest = 2 + Encoding.UTF8.GetByteCount(message.Topic) + (isAcknowledged ? 2 : 0)
            + PacketHeader.SizeOf(properties) + properties + message.Payload.Length;
        return 1 + PacketHeader.SizeOf(rest) + rest <= PacketMax;
    }

    /// <summary>A reason as it may be told; null when it may not.</summary>
    public string? Told(string why) =>
        WantsReasons && Encoding.UTF8.GetByteCount(why) + AroundReason <= PacketMax ? why : null;
}
