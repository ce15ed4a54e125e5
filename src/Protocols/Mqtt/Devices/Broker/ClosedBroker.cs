using Tomada.DeviceApi;

namespace Tomada.Node.Devices.Broker;

/// <summary>Has no connection, so devices keep their messages until the node serves them.</summary>
internal sealed class ClosedBroker(Func<NodeBody> describeNode, TimeProvider wall)
    : DeviceBroker(describeNode, wall)
{
    public override string Address => "";

    public override bool KeepsOrder => true;

    public override void AnnounceNode()
    {
    }

    public override ValueTask DisposeAsync() => ValueTask.CompletedTask;

    protected override bool TrySend(DeviceAddress to, Outgoing message) => false;
}
