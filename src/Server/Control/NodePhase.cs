namespace Tomada.Node.Control;

/// <summary>Whether the node takes requests. The host sets it, and the probes read it.</summary>
internal sealed class NodePhase
{
    private volatile bool _hasStarted;
    private volatile bool _isHandingOver;

    /// <summary>Whether every feature has started.</summary>
    public bool HasStarted { get => _hasStarted; set => _hasStarted = value; }

    /// <summary>Whether the node rejects new requests, because its standby takes over.</summary>
    public bool IsHandingOver { get => _isHandingOver; set => _isHandingOver = value; }
}
