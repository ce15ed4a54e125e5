namespace Tomada.Node.Standby;

/// <summary>
/// Decides whether a standby was current until the active node failed. It knows only what this
/// process has seen, because the active node may have run while the standby was down.
/// </summary>
internal sealed class ContactWatch(TimeProvider wall)
{
    private long? _copiedAt;
    private long? _silentSince;

    public bool WasCurrent => (_copiedAt, _silentSince) is ({ } copied, { } silent)
        && wall.GetElapsedTime(copied, silent) <= StandbyLimits.CopyGapMax
        && wall.GetElapsedTime(copied) <= StandbyLimits.DataAgeMax;

    /// <summary>Records that the standby has every change from before a timestamp.</summary>
    public void RecordCopy(long askedAt) => _copiedAt = askedAt;

    /// <summary>Records whether the other node has responded to a request.</summary>
    public void RecordContact(bool hasResponded) =>
        _silentSince = hasResponded ? null : _silentSince ?? wall.GetTimestamp();
}
