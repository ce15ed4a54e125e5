using Tomada.DeviceApi;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Devices;

/// <summary>What is known of a station.</summary>
internal sealed class StationRecord(DeviceAddress address)
{
    public DeviceAddress Address => address;

    public long Boot { get; set; }

    public long StateSeq { get; set; }

    public bool Online { get; set; } = true;

    /// <summary>Whether its boot request announced that it reports ad hoc sessions.</summary>
    public bool IsAdHoc { get; set; }

    public bool AdmitsHolders { get; set; }

    /// <summary>The EVSEs that it has claimed. Another station may have taken some since.</summary>
    public SortedSet<EvseId> Claimed { get; } = [];

    public long HeardMs { get; set; }

    /// <summary>Its last description, and the wall time at which that ends. Null after a change.
    /// </summary>
    public (StationShown Shown, long UntilMs)? Described { get; set; }

    public SortedDictionary<EvseId, EvseShown> Shown { get; } = [];

    public SortedDictionary<EvseId, (long Bs, long Seq)> ShownAt { get; } = [];

    /// <summary>
    /// Whether it is connected. A late will must not overtake a newer birth: a will is numbered
    /// right after the birth of its connection.
    /// </summary>
    public void Take(Envelope envelope, bool online)
    {
        if ((envelope.Bs, envelope.Seq).CompareTo((Boot, StateSeq)) >= 0)
        {
            (Boot, StateSeq, Online) = (envelope.Bs, envelope.Seq, online);
        }
    }

    /// <summary>What an EVSE shows; what it said before that is nothing new.</summary>
    public void Take(Envelope envelope, EvseId evse, EvseStateBody shown)
    {
        if (envelope.Bs < Boot
            || (ShownAt.TryGetValue(evse, out (long Bs, long Seq) last)
                && (envelope.Bs, envelope.Seq).CompareTo(last) <= 0))
        {
            return;
        }

        ShownAt[evse] = (envelope.Bs, envelope.Seq);
        Shown[evse] = new EvseShown(
            shown.Status, shown.Reservation, shown.Since, shown.ValidUntil,
            StatusSource.Station, shown.Signature)
        {
            Error = shown.Error,
            MayStart = shown.MayStart == true,
        };
    }
}

/// <summary>What a station was told of a leg, and has acknowledged.</summary>
internal sealed class LegWork(EvseId evse, long sinceMs)
{
    public EvseId Evse => evse;

    public long SinceMs => sinceMs;

    /// <summary>How long its station may take to answer a hold.</summary>
    public required long PatienceMs { get; init; }

    public bool WasAsked { get; set; }

    /// <summary>Whether the station may forget the leg after a late cancellation.</summary>
    public bool IsFreed { get; set; }

    /// <summary>Whether its next command may repeat one from before a restart or a reconnection.
    /// </summary>
    public bool IsResumed { get; set; }

    public PendingCommand? Command { get; set; }

    /// <summary>What it was told last of a confirmed leg.</summary>
    public ReserveCommand? Reserved { get; set; }

    public Dictionary<CommandOp, ReplyCode> Acknowledged { get; } = [];
}

/// <summary>A command that is repeated until it is acknowledged.</summary>
internal sealed class PendingCommand(CommandOp op, MessageId id)
{
    public CommandOp Op => op;

    public MessageId Id => id;

    public TimeWindow Window { get; set; }

    public Func<DeviceAddress, bool>? Send { get; set; }

    public long? SentMs { get; set; }
}
