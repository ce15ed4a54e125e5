using System.Net.Sockets;
using System.Net.WebSockets;
using System.Security.Authentication;
using System.Threading.Channels;
using Tomada.Consensus;
using Tomada.Node.Peers.Authentication;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Peers.Discovery;
using Tomada.Node.Peers.Fencing;
using Tomada.Node.Peers.Transport;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Peers.Links;

/// <summary>Runs one peer stream from its handshake to its end, whichever side opened it.</summary>
/// <param name="links">The registry of live connections.</param>
/// <param name="handshake">Runs the handshake.</param>
/// <param name="discovery">Sends and receives announcements.</param>
/// <param name="incoming">Takes frames for the node's loop.</param>
/// <param name="founding">Takes founding messages.</param>
/// <param name="calls">Takes requests and replies.</param>
/// <param name="fence">Takes instance claims.</param>
/// <param name="wall">The wall clock.</param>
/// <param name="log">Receives connects and disconnects.</param>
/// <param name="stopping">Signals that the node is stopping.</param>
internal sealed partial class LinkRunner(
    PeerLinks links,
    HandshakeExchange handshake,
    PeerDiscovery discovery,
    IncomingQueues incoming,
    ChannelWriter<FoundingFrame> founding,
    PeerCalls calls,
    Fence fence,
    TimeProvider wall,
    ILogger log,
    CancellationToken stopping)
{
    /// <summary>
    /// Returns whether an exception only ends the stream, so that the dialer retries.
    /// </summary>
    public static bool IsBrokenStream(Exception broken) => broken
        is IOException or OperationCanceledException or InvalidOperationException
        or SocketException or HttpRequestException or TimeoutException or AuthenticationException
        or WebSocketException;

    public async Task RunAsync(PeerStream stream, CancellationToken callEnded)
    {
        using CancellationTokenSource ending =
            CancellationTokenSource.CreateLinkedTokenSource(callEnded, stopping);
        try
        {
            if (await handshake.RunAsync(stream, ending.Token).ConfigureAwait(false) is { } member)
            {
                await RunLinkAsync(new PeerLink(member, stream, ending, wall), stream)
                    .ConfigureAwait(false);
            }
        }
        catch (Exception broken) when (IsBrokenStream(broken))
        {
            // Streams break; the dialer tries again.
        }
    }

    private async Task RunLinkAsync(PeerLink link, PeerStream stream)
    {
        if (links.TryAdd(link, out PeerLink? replaced) is { } refusal)
        {
            await handshake
                .RefuseAsync(stream, link.Company.Value, refusal, CancellationToken.None)
                .ConfigureAwait(false);
            return;
        }

        try
        {
            // Outside the lock, because cancellation callbacks run here and may wait for its
            // holder.
            replaced?.End();
            stream.Proven();
            if (links.IsOnLedger(link.Company))
            {
                stream.NoteMember(link.Company);
            }

            LogConnected(log, link.Company);
            IncomingQueues.Lane lane = incoming.Open(link.Company);
            discovery.SayWhere(link);
            links.TellReachable();
            await link.RunAsync(
                    (frame, stop) => ReceiveAsync(link, lane, frame, stop),
                    () => links.OwnVitals with { IsReceiverOutdated = links.IsOutdated(link) })
                .ConfigureAwait(false);
        }
        finally
        {
            links.Remove(link);
            link.Awaited.End();
            LogEnded(log, link.Company);
            links.TellReachable();
            await link.CloseAsync().ConfigureAwait(false);
        }
    }

    /// <summary>Takes a received frame; false ends the stream.</summary>
    private async ValueTask<bool> ReceiveAsync(
        PeerLink link, IncomingQueues.Lane lane, ReadOnlyMemory<byte> frame, CancellationToken stop)
    {
        if (!PeerFrame.HasRightLength(frame.Span))
        {
            PeerMetrics.FrameRefused("length");
            return false;
        }

        switch ((FrameKind)frame.Span[0])
        {
            case FrameKind.Founding when !link.FoundingRate.TryTake():
                // The candidate resends it.
                PeerMetrics.FrameRefused("founding-rate");
                return true;
            case FrameKind.Founding:
                founding.TryWrite(new FoundingFrame(link.Company, frame[1..]));
                return true;
            case FrameKind.Announcement when !link.AnnouncementRate.TryTake():
                PeerMetrics.FrameRefused("announcement-rate");
                return true;
            case FrameKind.Announcement:
                discovery.Hear(frame[1..], link.Remote, link);
                return true;
            case FrameKind.Alive:
                link.Pulse.Hear(frame.Span);
                return true;
            case FrameKind.Replication when IsTakenFrom(link, frame[1..]):
                await lane.AddAsync(frame[1..], stop).ConfigureAwait(false);
                return true;
            case FrameKind.Replication:
                // The peer entered the network just before this node did. It will resend.
                PeerMetrics.FrameRefused("not-a-member");
                return true;
            case FrameKind.Instance:
                // Each claim costs a signature check, so it shares the announcements' rate.
                return !link.AnnouncementRate.TryTake() || fence.Hear(link, frame[1..]);
            case FrameKind.Call:
                calls.Receive(link, frame);
                return true;
            default:
                PeerMetrics.FrameRefused("kind");
                return false;
        }
    }

    /// <summary>
    /// Decides whether to accept a frame. A peer that the ledger does not know may send only chain
    /// data, at a low rate. That is allowed for a member with another key, because the block with
    /// that key may be missing here, and for any peer while this node is cut off.
    /// </summary>
    private bool IsTakenFrom(PeerLink link, ReadOnlyMemory<byte> bytes) =>
        links.Network is not null
        && links.KnownAs(link) is var known
        && (known > Acquaintance.Stranger
            || ((known == Acquaintance.Contradicted || links.IsCutOff)
                && link.ChainRate.TryTake() && BringsTheChain(bytes)));

    /// <summary>
    /// Matches blocks and snapshots, which are self-verifying, and heights, which show who has
    /// them.
    /// </summary>
    private static bool BringsTheChain(ReadOnlyMemory<byte> bytes) =>
        PeerMessage.Codec.TryDecode(bytes, out PeerMessage? message, out _) && message switch
        {
            PeerMessage.BlockAnswer => true,
            PeerMessage.Voting voting =>
                voting.Message is ConsensusMessage.Tip or ConsensusMessage.Decided,
            PeerMessage.Syncing syncing => syncing.Message
                is SyncMessage.SnapshotOffered or SyncMessage.Seals or SyncMessage.Part
                    or SyncMessage.PrunedChain,
            _ => false,
        };

    [LoggerMessage(Level = LogLevel.Information, Message = "Connected to {Company}")]
    private static partial void LogConnected(ILogger logger, CompanyId company);

    [LoggerMessage(Level = LogLevel.Information, Message = "Disconnected from {Company}")]
    private static partial void LogEnded(ILogger logger, CompanyId company);
}
