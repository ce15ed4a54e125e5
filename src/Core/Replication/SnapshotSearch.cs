using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>
/// Looks for a snapshot while the others are so far ahead that their blocks would take too long.
/// More members than may lie must say that the network is so far: one alone could otherwise send
/// this node to start again and again. A node without blocks is the exception. It knows only the
/// founders, who may all have left, and a restart interrupts nothing there.
/// </summary>
/// <param name="gapMin">Blocks behind from which on it looks.</param>
/// <param name="fromMs">When it may do so for the first time; monotonic.</param>
internal sealed class SnapshotSearch(long gapMin, long fromMs)
{
    private long _askAtMs;
    private long? _emptySinceMs;
    private bool _hasResponse;

    /// <summary>Whether the others have blocks, and block 1 has not come in time.</summary>
    public bool LacksFirstBlock { get; private set; }

    /// <summary>Notes a response to a block request. That of a pruned peer is empty, which also
    /// erases the height that the peer has claimed.</summary>
    public void NoteResponse() => _hasResponse = true;

    /// <summary>Asks all who has one, when it is time to.</summary>
    /// <param name="nowMs">Monotonic.</param>
    /// <param name="height">Of the own newest block.</param>
    /// <param name="networkHeight">Of the newest block that an honest member has.</param>
    /// <param name="output">Takes the question.</param>
    public void OnTick(long nowMs, long height, long networkHeight, OutputBuilder output)
    {
        // A node that does not get block 1 needs a snapshot, however short the chain is.
        bool hasChain = networkHeight > 0 || _hasResponse;
        _emptySinceMs = height == 0 && hasChain ? _emptySinceMs ?? nowMs : null;
        LacksFirstBlock = nowMs - _emptySinceMs >= ReplicationLimits.FirstBlockWaitMs;
        if (nowMs >= Math.Max(_askAtMs, fromMs)
            && (LacksFirstBlock || networkHeight - height >= gapMin))
        {
            _askAtMs = nowMs + ReplicationLimits.SnapshotAskMs;
            output.Send.Add(new OutgoingMessage(
                null, new PeerMessage.Syncing(new SyncMessage.SnapshotAsked())));
        }
    }

    /// <summary>Takes up an offer; all else about snapshots is for who keeps them.</summary>
    public void Hear(
        CompanyId from, SyncMessage message, long height, long networkHeight,
        OutputBuilder output)
    {
        if (message is not SyncMessage.SnapshotOffered { Head: { } head })
        {
            output.Syncing.Add(new SyncInput(from, message));
        }
        else if (_askAtMs > 0
            && ((LacksFirstBlock && height == 0)
                || (head.Height <= networkHeight && head.Height - height >= gapMin)))
        {
            output.FarAhead = head;
        }
    }
}
