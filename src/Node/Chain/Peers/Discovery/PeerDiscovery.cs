using System.Collections.Immutable;
using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Authentication;
using Tomada.Node.Peers.Links;
using Tomada.Node.Peers.Transport;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Peers.Discovery;

/// <summary>
/// Sends and receives announcements of node addresses, by multicast and over existing connections.
/// Known addresses are stored across restarts.
/// </summary>
/// <param name="advertise">The address to announce; null for the listening address.</param>
/// <param name="self">This company's signed record.</param>
/// <param name="keys">Its keys.</param>
/// <param name="invitation">The network's invitation secret.</param>
/// <param name="store">Stores the last known addresses.</param>
/// <param name="links">Who is connected, and how the ledger knows the others.</param>
/// <param name="multicast">The multicast socket; null if multicast is off.</param>
/// <param name="watch">Receives other networks' announcements, and clock offsets.</param>
/// <param name="connect">Connects to a company that was not known before.</param>
/// <param name="wall">The wall clock.</param>
/// <param name="log">Receives multicast and DNS errors.</param>
/// <param name="stopping">Signals that the node is stopping.</param>
internal sealed partial class PeerDiscovery(
    HostPort? advertise,
    SignedMember self,
    NodeKeys keys,
    Invitation invitation,
    NodeStore store,
    PeerLinks links,
    MulticastSocket? multicast,
    PeerWatch watch,
    Action<KnownPeer> connect,
    TimeProvider wall,
    ILogger log,
    CancellationToken stopping)
{
    private readonly KnownPeers _known = new(links.IsOnLedger, wall);
    private readonly Lock _remembering = new();

    // Only the single multicast reader uses it.
    private readonly TokenBucket _others =
        new(PeerLimits.OthersPerSecondMax, PeerLimits.OthersPerSecondMax, wall);

    // The announced address: the listener's own, unless one is configured.
    private volatile IPEndPoint? _advertised;

    /// <summary>Where the peer endpoint listens.</summary>
    public IPEndPoint EndPoint { get; set; } = new(IPAddress.None, 0);

    /// <summary>Returns whether a member was last seen at this address.</summary>
    public bool IsMembers(IPAddress site) => _known.IsMembers(site);

    /// <summary>Announces this node's address periodically until the node stops.</summary>
    public async Task AnnounceAsync()
    {
        TokenBucket resolving = new(1 / PeerLimits.ResolvePeriod.TotalSeconds, 1, wall);
        TokenBucket telling = new(1 / PeerLimits.ResolvePeriod.TotalSeconds, 1, wall);
        string trouble = "";
        try
        {
            for (int count = 0; ; count++)
            {
                if (advertise is not null && resolving.TryTake())
                {
                    await ResolveOwnAsync(advertise).ConfigureAwait(false);
                }

                if (telling.TryTake())
                {
                    // Without multicast, this is how the others learn this node's clock.
                    PassOn(OwnAnnouncement(), except: null);
                }

                string now = await AnnounceOnceAsync().ConfigureAwait(false);
                if (now != trouble)
                {
                    // Log once when the problem begins and once when it ends.
                    trouble = now;
                    LogMulticast(log, now.Length > 0 ? now : "working again");
                }

                TimeSpan pause = count < PeerLimits.AnnounceFastCount
                    ? PeerLimits.AnnounceFast : PeerLimits.AnnounceSlow;
                await Task.Delay(PeerConnector.Jittered(pause), wall, stopping)
                    .ConfigureAwait(false);
            }
        }
        catch (
            Exception ended) when (ended is OperationCanceledException or ObjectDisposedException)
        {
            // The node stops.
        }
    }

    /// <summary>
    /// Resolves the advertised name, and notifies connected peers immediately if it changed.
    /// </summary>
    private async Task ResolveOwnAsync(HostPort name)
    {
        try
        {
            IPEndPoint[] all = await name
                .ResolveAsync(PeerLimits.ResolveTimeout, stopping).ConfigureAwait(false);
            if (all.Length > 0 && !all.Contains(_advertised))
            {
                _advertised = all[0];
                PassOn(OwnAnnouncement(), except: null);
            }
        }
        catch (Exception problem) when (problem is SocketException or TimeoutException)
        {
            LogUnresolved(log, name, problem.Message);
        }
    }

    // Only the caller's view of a name counts: this machine may know its own name as loopback.
    private byte[] OwnAnnouncement() => new Announcement(
        invitation.Tag, self, _advertised ?? EndPoint, Now(), advertise?.Url,
        advertise is { Url: null } && !IPAddress.IsValid(advertise.Host) ? advertise : null)
        .Seal(keys.SignIdentity, invitation);

    /// <summary>Sends one announcement. Returns the error, or an empty string on success.</summary>
    private async Task<string> AnnounceOnceAsync()
    {
        if (multicast is null)
        {
            return "";
        }

        try
        {
            await multicast.SendAsync(OwnAnnouncement(), stopping).ConfigureAwait(false);
            return "";
        }
        catch (SocketException problem)
        {
            // An unplugged cable must not stop the node, because other routes may still work.
            return Reopen(multicast) ?? problem.Message;
        }
    }

    /// <summary>
    /// Reopens the socket on the interface's current address. Returns the error, if any.
    /// </summary>
    private static string? Reopen(MulticastSocket multicast)
    {
        try
        {
            multicast.Reopen();
            return null;
        }
        catch (Exception problem) when (problem
            is SocketException or DataDirectoryException or NetworkInformationException)
        {
            return problem.Message;
        }
    }

    /// <summary>Receives multicast announcements until the node stops.</summary>
    public async Task ListenAsync(MulticastSocket air)
    {
        // One byte more than allowed, so that a longer datagram shows as too long instead of cut.
        byte[] buffer = new byte[PeerLimits.DatagramBytesMax + 1];
        TokenBucket limit = new(
            PeerLimits.DatagramsPerSecondMax, PeerLimits.DatagramsPerSecondMax, wall);
        string trouble = "";
        while (!stopping.IsCancellationRequested)
        {
            try
            {
                (int length, IPAddress source) =
                    await air.ReceiveAsync(buffer, stopping).ConfigureAwait(false);
                if (limit.TryTake())
                {
                    Hear(buffer.AsSpan(0, length).ToArray(), source, link: null);
                }
                else
                {
                    PeerMetrics.DatagramRefused("rate");
                }
            }
            catch (SocketException problem) when (!stopping.IsCancellationRequested)
            {
                if (problem.Message != trouble)
                {
                    trouble = problem.Message;
                    LogMulticast(log, trouble);
                }

                await Task.Delay(PeerLimits.AnnounceSlow, wall, CancellationToken.None)
                    .ConfigureAwait(false);
            }
            catch (Exception ended) when (
                ended is OperationCanceledException or ObjectDisposedException or SocketException)
            {
                return;
            }
        }
    }

    /// <summary>Processes an announcement received by multicast or over a connection.</summary>
    public void Hear(ReadOnlyMemory<byte> datagram, IPAddress source, PeerLink? link)
    {
        if (!Announcement.TryOpen(
            datagram, invitation, Ed25519.Verify, out Announcement? heard,
            out bool invited, out string? why))
        {
            PeerMetrics.DatagramRefused(why);
            if (why == Announcement.OtherNetwork && link is null && _others.TryTake())
            {
                watch.HearOther(datagram);
            }

            return;
        }

        MemberRecord member = heard.Member.Member;
        if (member.Company == self.Member.Company)
        {
            return;
        }

        Acquaintance known = links.KnownAs(member);
        if (known <= Acquaintance.Stranger && (!invited
            || (known == Acquaintance.Contradicted && !links.IsCutOff)))
        {
            PeerMetrics.DatagramRefused(
                known == Acquaintance.Stranger ? "invitation" : "keys");
            return;
        }

        if (link is null || link.Company == member.Company)
        {
            watch.HearClock(member.Company, heard.SentAt.Since(Now()));
        }

        bool isAny = heard is { Url: null, Name: null }
            && (heard.EndPoint.Address.Equals(IPAddress.Any)
                || heard.EndPoint.Address.Equals(IPAddress.IPv6Any));
        if (heard.EndPoint.Port == 0
            || (isAny && link is not null && link.Company != member.Company))
        {
            // "Use the sender's address" is meaningless in a relayed announcement.
            PeerMetrics.DatagramRefused("address");
            return;
        }

        IPEndPoint at = isAny ? new IPEndPoint(source, heard.EndPoint.Port) : heard.EndPoint;
        // A clock that once ran ahead must not make its later announcements look stale forever.
        Timestamp when = heard.SentAt < Now() ? heard.SentAt : Now();
        Learn(
            new(member.Company, at, heard.Url, heard.Name), when, source, datagram, link?.Company);
    }

    private void Learn(
        KnownEndPoint at, Timestamp when, IPAddress? source,
        ReadOnlyMemory<byte> datagram, CompanyId? from)
    {
        switch (_known.Learn(at, when, source, datagram, out KnownPeer? peer))
        {
            case Learnt.Nothing:
                return;
            case Learnt.Refused:
                PeerMetrics.DatagramRefused("full");
                return;
            case Learnt.Company:
                connect(peer!);
                break;
            case Learnt.EndPoint:
                break;
            default:
                throw new System.Diagnostics.UnreachableException();
        }

        if (!datagram.IsEmpty)
        {
            RememberEndPoints();
            PassOn(datagram, from);
        }
    }

    /// <summary>Relays an announcement, for peers that multicast does not reach.</summary>
    private void PassOn(ReadOnlyMemory<byte> datagram, CompanyId? except)
    {
        byte[] frame = PeerFrame.Of(FrameKind.Announcement, datagram);
        foreach (SignedMember each in links.Connected)
        {
            if (each.Member.Company != except)
            {
                links.TrySend(each.Member.Company, [frame]);
            }
        }
    }

    /// <summary>Sends this node's address and all known addresses over a new connection.</summary>
    public void SayWhere(PeerLink link)
    {
        link.Queue.Enqueue(PeerFrame.Of(FrameKind.Announcement, OwnAnnouncement()));
        foreach (KnownPeer each in _known.All)
        {
            if (each.Company != link.Company && !each.Datagram.IsEmpty)
            {
                link.Queue.Enqueue(PeerFrame.Of(FrameKind.Announcement, each.Datagram));
            }
        }
    }

    /// <summary>Dials the addresses that were stored before the last stop.</summary>
    public void RecallEndPoints()
    {
        foreach (KnownEndPoint each in KnownEndPoint.Read(Remembered))
        {
            // Anything announced from now on is newer.
            Learn(each, new Timestamp(0), source: null, default, from: null);
        }
    }

    private void RememberEndPoints()
    {
        lock (_remembering)
        {
            KnownEndPoint[] all = [.. _known.All.Select(each => each.At)];
            ImmutableArray<MetaRecord> changed =
            [
                .. from each in KnownEndPoint.Encode(all)
                   where !each.Bytes.AsSpan().SequenceEqual(Remembered(each.Key))
                   select new MetaRecord(each.Key, each.Bytes),
            ];
            if (!changed.IsEmpty)
            {
                store.Write(new StoreBatch { Meta = changed });
            }
        }
    }

    /// <summary>
    /// Reads the stored addresses. A damaged record is rewritten, because it is only a cache.
    /// </summary>
    private byte[]? Remembered(string key)
    {
        try
        {
            return store.ReadMeta(key);
        }
        catch (StoreCorruptException)
        {
            return null;
        }
    }

    private Timestamp Now() => new(wall.GetUtcNow().ToUnixTimeMilliseconds());

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cannot resolve the advertise address {Name}: {Problem}")]
    private static partial void LogUnresolved(ILogger logger, HostPort name, string problem);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Multicast: {Problem}")]
    private static partial void LogMulticast(ILogger logger, string problem);
}
