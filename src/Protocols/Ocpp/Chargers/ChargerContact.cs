namespace Tomada.Ocpp;

/// <summary>
/// When the gateway was in contact with a charging station. Timeouts for transactions use these
/// times, so that they do not run while the station is offline.
/// </summary>
internal sealed class ChargerContact(TimeProvider wall)
{
    private long _connectedAt = wall.GetUtcNow().UtcTicks;
    private long _heardAt;
    private long _closedAt;
    private long _steadySince;
    private long _unbrokenSince;
    private long _statusAskedAt;

    /// <summary>When the newest connection opened, or else when the gateway started.</summary>
    public DateTimeOffset ConnectedAt => new(Volatile.Read(ref _connectedAt), TimeSpan.Zero);

    /// <summary>Since when the connection has had only short gaps.</summary>
    public DateTimeOffset SteadySince => new(Volatile.Read(ref _steadySince), TimeSpan.Zero);

    /// <summary>The same, if each gap is counted from the last message before it.</summary>
    public DateTimeOffset UnbrokenSince => new(Volatile.Read(ref _unbrokenSince), TimeSpan.Zero);

    /// <summary>When the newest message arrived.</summary>
    public DateTimeOffset HeardAt => new(Volatile.Read(ref _heardAt), TimeSpan.Zero);

    /// <summary>When the greeting last requested the status of a connector.</summary>
    public DateTimeOffset StatusAskedAt => new(Volatile.Read(ref _statusAskedAt), TimeSpan.Zero);

    public void StatusAsked() => Volatile.Write(ref _statusAskedAt, wall.GetUtcNow().UtcTicks);

    public void Connected()
    {
        // A connection that was already silent may have failed long before it closed.
        DateTimeOffset now = wall.GetUtcNow();
        DateTimeOffset closedAt = new(Volatile.Read(ref _closedAt), TimeSpan.Zero);
        bool wasAlive = closedAt > HeardAt && closedAt - HeardAt <= OcppLimits.SilenceAsked;
        if (now - (wasAlive ? closedAt : HeardAt) > OcppLimits.ShortGapMax)
        {
            Volatile.Write(ref _steadySince, now.UtcTicks);
        }

        if (now - HeardAt > OcppLimits.ShortGapMax)
        {
            Volatile.Write(ref _unbrokenSince, now.UtcTicks);
        }

        Volatile.Write(ref _connectedAt, now.UtcTicks);
    }

    /// <summary>
    /// Records a boot. Some stations announce one on every new connection, so the gap before that
    /// counts like any other. A later boot is an outage of unknown length.
    /// </summary>
    public void Booted()
    {
        if (!MayBeReplaying(OcppLimits.ShortGapMax))
        {
            Volatile.Write(ref _steadySince, wall.GetUtcNow().UtcTicks);
        }
    }

    public void Closed() => Volatile.Write(ref _closedAt, wall.GetUtcNow().UtcTicks);

    public void Heard() => Volatile.Write(ref _heardAt, wall.GetUtcNow().UtcTicks);

    /// <summary>Returns true if the connection is so new that queued messages may follow.</summary>
    public bool MayBeReplaying(TimeSpan limit) => wall.GetUtcNow() - ConnectedAt < limit;

    /// <summary>Returns how long the newest connection has worked since a time.</summary>
    public TimeSpan OnlineSince(DateTimeOffset at) =>
        HeardAt - (at > ConnectedAt ? at : ConnectedAt);
}
