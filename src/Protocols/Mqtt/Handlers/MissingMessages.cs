using Tomada.DeviceApi;
using Tomada.Node.Devices.Broker;

namespace Tomada.Node.Handlers;

/// <summary>
/// Asks stations again for messages that never came. Cars are not asked: what one says it repeats
/// by itself.
/// </summary>
internal sealed class MissingMessages(DeviceBroker broker, DeviceOrder order)
{
    private readonly Dictionary<MessageId, Gap> _asked = [];

    /// <summary>Asks for what is due.</summary>
    public void Ask(long nowMs)
    {
        foreach (Gap gap in order.Due(nowMs))
        {
            if (gap.Device.Kind == DeviceKind.Station)
            {
                MessageId id = broker.NewId();
                _asked[id] = gap;
                broker.TrySend(
                    gap.Device, new DownTopic.Command(CommandOp.Resend), id,
                    new ResendCommand(Bs: gap.Boot, FromSeq: gap.From, UntilSeq: gap.Until));
            }
        }

        if (_asked.Count > HandlerLimits.GapsAskedMax)
        {
            _asked.Clear();
        }
    }

    /// <summary>A station that says that it has sent all of them closes the gap.</summary>
    public void On(Received message)
    {
        if (message.Topic is UpTopic.Ack { Op: CommandOp.Resend }
            && message.TryRead(out Reply? ack)
            && _asked.Remove(ack.Re, out Gap? gap) && gap.Device == message.From)
        {
            order.Close(gap);
        }
    }
}
