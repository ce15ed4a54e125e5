using System.Threading.Channels;
using MQTTnet;
using MQTTnet.Protocol;

namespace Tomada.Node.Devices.Broker;

/// <summary>What a worker does with a message.</summary>
/// <param name="Read">Parses a message. A rejected one is counted and returns null.</param>
/// <param name="Log">Stores the message.</param>
/// <param name="Arrived">Receives the stored message.</param>
/// <param name="Gate">Closes before a handover.</param>
internal sealed record Intake(
    Intake.Reader Read, DeviceLog Log, ChannelWriter<Received> Arrived, IntakeGate Gate)
{
    public delegate Received? Reader(MqttApplicationMessage message, out byte[] payload);

    /// <summary>The task ends when the message is on disk, if it must be.</summary>
    public Task Keep(
        MqttApplicationMessage message, out Received? received, CancellationToken ct)
    {
        received = Read(message, out byte[] payload);
        return received is not { IsLogged: true }
            || message.QualityOfServiceLevel == MqttQualityOfServiceLevel.AtMostOnce
            ? Task.CompletedTask
            : Log.AppendAsync(
                new LoggedMessage(received.From.User, received.Topic.Path, payload), ct);
    }
}
