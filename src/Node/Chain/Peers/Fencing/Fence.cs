using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Net;
using System.Security.Cryptography;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Authentication;
using Tomada.Node.Peers.Links;
using Tomada.Node.Peers.Transport;
using Tomada.Primitives;

namespace Tomada.Node.Peers.Fencing;

/// <summary>
/// Keeps stale copies of a node off the network. Each node raises its signed mark while it is
/// connected. Peers remember the newest mark, reject an older one, and show it the newer one as
/// proof. A mark is on disk before it is sent, so a restart never looks stale. Thread-safe.
/// </summary>
internal sealed class Fence
{
    private readonly Lock _gate = new();
    private readonly Lock _saving = new();
    private readonly TaskCompletionSource _stale = Signal.New();

    private readonly TaskCompletionSource _replaced = Signal.New();

    private readonly TaskCompletionSource _confirmed = Signal.New();

    private readonly long _startedAt;
    private readonly Dictionary<PublicKey, InstanceClaim> _newest;
    private readonly Dictionary<PublicKey, MemberRecord> _owners = [];
    private readonly Dictionary<CompanyId, (long At, string Message)> _duplicates = [];
    private readonly string _directory;
    private readonly CompanyId _self;
    private readonly NodeKeys _keys;
    private readonly Digest _tag;
    private readonly PeerLinks _links;
    private readonly TimeProvider _wall;
    private readonly LoopWait _wait = new();
    private volatile InstanceClaim _own;
    private volatile bool _isStale;

    // Set while this is a restored copy whose original may still be running.
    private volatile OriginalWatch? _original;

    /// <exception cref="DataDirectoryException">The directory is known to be stale.</exception>
    public Fence(
        string dataDirectory, bool takesOver, CompanyId self, NodeKeys keys, Digest networkTag,
        PeerLinks links, TimeProvider wall)
    {
        (_directory, _self, _keys, _tag, _links, _wall) =
            (dataDirectory, self, keys, networkTag, links, wall);
        InstanceFile file = InstanceFile.Open(dataDirectory, takesOver, wall);
        _newest = file.Peers.DistinctBy(each => each.Key).ToDictionary(each => each.Key);
        _own = Sign(file.Own);
        _original = file.IsRestored == true ? new OriginalWatch(wall) : null;
        _startedAt = wall.GetTimestamp();
        if (_newest.Count == 0)
        {
            _confirmed.SetResult();
        }
    }

    /// <summary>The first bytes of each handshake nonce, which identify this process.</summary>
    public byte[] Instance { get; } = RandomNumberGenerator.GetBytes(sizeof(long));

    /// <summary>Fails when this node is proven to be a stale copy, and never succeeds.</summary>
    public Task Stale => _stale.Task;

    /// <summary>Completes when this is not a restored copy whose original may be running.</summary>
    public Task OriginalGone => _original is null ? Task.CompletedTask : _replaced.Task;

    /// <summary>This node's claim, which it sends with its Hello. It is empty while a restored copy
    /// must not stop its original, and the connection then only serves <see cref="Observe"/>.
    /// </summary>
    public byte[] OwnClaim => _original is null ? InstanceClaim.Codec.Encode(_own) : [];

    /// <summary>Whether <see cref="RunAsync"/> waits for its next tick.</summary>
    public bool IsIdle => _wait.IsIdle;

    /// <summary>The number that stands for a process in marks.</summary>
    public static long RunOf(ReadOnlySpan<byte> nonce) =>
        BinaryPrimitives.ReadInt64BigEndian(nonce) & InstanceMark.NumberMax;

    /// <summary>
    /// Returns false if this is a stale copy. After a start, it first waits briefly for a peer,
    /// because a directory that was rolled back cannot notice that by itself.
    /// </summary>
    public async Task<bool> IsCurrentAsync()
    {
        TimeSpan left = PeerLimits.FindWithin - _wall.GetElapsedTime(_startedAt);
        if (!_confirmed.Task.IsCompleted && left > TimeSpan.Zero)
        {
            Task verdict = Task.WhenAny(_confirmed.Task, Stale);
            await verdict.WaitAsync(left, _wall)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        return !_isStale;
    }

    /// <summary>The newest known claim of a peer's key, which is sent with the Proof.</summary>
    public byte[] NewestClaimOf(MemberRecord peer)
    {
        lock (_gate)
        {
            return _newest.TryGetValue(peer.IdentityKey, out InstanceClaim? claim)
                ? InstanceClaim.Codec.Encode(claim)
                : [];
        }
    }

    /// <summary>Stale copies that were seen recently, of this node or of a peer.</summary>
    public IEnumerable<HealthFinding> Findings()
    {
        lock (_gate)
        {
            return
            [
                .. from each in _duplicates
                   where _wall.GetElapsedTime(each.Value.At) < PeerLimits.DuplicateReportedFor
                   select new HealthFinding(
                       HealthCodes.DuplicateNode, each.Key.Value, each.Value.Message),
            ];
        }
    }

    /// <summary>Raises the mark periodically, while this node is connected to a member.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        using PeriodicTimer timer = new(PeerLimits.AlivePeriod, _wall);
        long? raisedAt = null;
        long startedAt = _wall.GetTimestamp();
        try
        {
            while (await _wait.For(timer.WaitForNextTickAsync(stop).AsTask()).ConfigureAwait(false))
            {
                // A sole member has nobody to ask about its original.
                if (_original is not null && _links.Others?.Any() == false
                    && _wall.GetElapsedTime(startedAt) >= PeerLimits.RestoredWaitMax)
                {
                    ReplaceOriginal();
                }

                bool isDue = raisedAt is not { } at
                    || _wall.GetElapsedTime(at) >= PeerLimits.InstancePeriod;
                if (isDue && !_links.Reachable.IsEmpty)
                {
                    Raise();
                    raisedAt = _wall.GetTimestamp();
                }
            }
        }
        catch (OperationCanceledException)
        {
            // The node stops.
        }
    }

    /// <summary>Decides whether an authenticated peer may connect.</summary>
    public bool Admits(MemberRecord peer, PeerStream stream)
    {
        HearOwn(stream.OwnClaim, peer.Company.Value);
        if (_isStale)
        {
            return false;
        }

        if (NewestClaimOf(peer).Length > 0)
        {
            _confirmed.TrySetResult();
        }

        InstanceClaim? claim = InstanceClaim.Read(stream.Claim, peer.IdentityKey, _tag);
        PeerLink? rival = _links.LinkOf(peer.Company) is { Fences: true } link
            && link.Member.Member.IdentityKey == peer.IdentityKey && link.Run != stream.Run
            ? link
            : null;
        if (claim is null)
        {
            // A restored copy has no claim yet. It is stale only while its original is connected.
            return rival is null || Reject(peer, stream.Remote, []);
        }

        bool isNewer = IsNewest(peer, claim, out bool isStale, stream.Run);
        if (isStale)
        {
            return Reject(peer, stream.Remote, stream.Claim.Span);
        }

        if (isNewer)
        {
            rival?.End();
        }

        // A copy of a running node has the same mark, until the original raises it.
        return rival is null || isNewer;
    }

    /// <summary>Takes the result of a connection that was made without a claim.</summary>
    public void Observe(CompanyId peer, PeerStream stream, bool isAccepted)
    {
        HearOwn(stream.OwnClaim, peer.Value);
        InstanceMark? shown = InstanceClaim.Read(stream.OwnClaim, _own.Key, _tag)?.Mark;

        // Another restored copy does not know who is running, so it cannot shorten the wait.
        IEnumerable<CompanyId>? others = stream.Claim.IsEmpty ? null : _links.Others;
        lock (_saving)
        {
            Original? found = _original?.Observe(peer, shown, isAccepted, others);
            if (found == Original.Running)
            {
                Refuse(shown!, peer.Value);
            }
            else if (found == Original.Gone)
            {
                ReplaceOriginal();
            }
        }
    }

    /// <summary>Handles a connection with another process that has this node's own key.</summary>
    public void MeetCopy(PeerStream stream)
    {
        string source = $"the node at {stream.Remote}";
        if (_original is not null
            && InstanceClaim.Read(stream.Claim, _own.Key, _tag) is { Mark: var running })
        {
            Refuse(running, source);
        }
        else if (HearOwn(stream.Claim, source))
        {
            Note(_self, $"A stale copy of this node runs at {stream.Remote}. Disable it.");
        }
    }

    /// <summary>Takes a frame with a claim. Returns false if the link must end.</summary>
    public bool Hear(PeerLink link, ReadOnlyMemory<byte> bytes)
    {
        MemberRecord peer = link.Member.Member;
        if (InstanceClaim.Read(bytes, peer.IdentityKey, _tag) is { } claim)
        {
            IsNewest(peer, claim, out bool isStale, link.Run);
            return !isStale;
        }

        if (HearOwn(bytes, peer.Company.Value))
        {
            Note(_self, $"{peer.Company} has rejected a stale copy of this node. Find the other "
                + "machine that has this company's keys, and disable its node.");
        }

        return !_isStale;
    }

    /// <summary>Compares a peer's claim with the newest one, and keeps it if it is newer.</summary>
    private bool IsNewest(MemberRecord peer, InstanceClaim claim, out bool isStale, long run)
    {
        bool isKnown = _links.KnownAs(peer) == Acquaintance.Known;
        lock (_gate)
        {
            InstanceMark? newest = _newest.GetValueOrDefault(claim.Key)?.Mark;
            // One process can send its Hello just before it raises its mark on another link.
            isStale = newest is not null && claim.Mark.IsOlderThan(newest) && newest.Run != run;
            bool isNewer = newest is null || newest.IsOlderThan(claim.Mark);
            bool hasRoom = newest is not null || _newest.Count < PeerLimits.KnownPeersMax;
            if (isNewer && isKnown && hasRoom)
            {
                (_newest[claim.Key], _owners[claim.Key]) = (claim, peer);
            }

            return isNewer;
        }
    }

    /// <summary>Reports a stale peer here and to its newer copy. Always returns false.</summary>
    private bool Reject(MemberRecord peer, IPAddress from, ReadOnlySpan<byte> claim)
    {
        Note(peer.Company, $"A stale copy of {peer.Company} tried to connect from {from} and was "
            + "rejected. Tell that company.");
        if (!claim.IsEmpty && _links.LinkOf(peer.Company) is { Fences: true } newer)
        {
            newer.Queue.Enqueue(PeerFrame.Of(FrameKind.Instance, claim.ToArray()));
        }

        return false;
    }

    /// <summary>
    /// Stops this node if a claim of its own key is newer. Returns whether the claim is an older
    /// one of another process.
    /// </summary>
    private bool HearOwn(ReadOnlyMemory<byte> bytes, string source)
    {
        if (InstanceClaim.Read(bytes, _own.Key, _tag) is not { Mark: var mark })
        {
            return false;
        }

        if (!_own.Mark.IsOlderThan(mark))
        {
            return mark.IsOlderThan(_own.Mark);
        }

        // With the lock, two copies cannot both raise their marks past each other and both stop.
        lock (_saving)
        {
            if (_isStale || !_own.Mark.IsOlderThan(mark))
            {
                return false;
            }

            _isStale = true;
            new InstanceFile(_own.Mark, PeerClaims(), mark).TrySave(_directory);
        }

        foreach (SignedMember peer in _links.Connected)
        {
            _links.LinkOf(peer.Member.Company)?.End();
        }

        _stale.SetException(InstanceFile.Stale(_directory, source));
        return false;
    }

    private void ReplaceOriginal()
    {
        lock (_saving)
        {
            if (!_isStale)
            {
                new InstanceFile(_own.Mark, PeerClaims()).TrySave(_directory);
                _original = null;
                _replaced.TrySetResult();
            }
        }
    }

    /// <summary>Stops a restored copy for good, so that it cannot start during a later outage.
    /// </summary>
    private void Refuse(InstanceMark running, string source)
    {
        lock (_saving)
        {
            if (!_isStale)
            {
                _isStale = true;
                new InstanceFile(_own.Mark, PeerClaims(), running, IsRestored: true)
                    .TrySave(_directory);
                _stale.SetException(InstanceFile.Refused(_directory, source));
            }
        }
    }

    private void Raise()
    {
        lock (_saving)
        {
            InstanceMark next = new(_own.Mark.Generation, _own.Mark.Sequence + 1, RunOf(Instance));
            if (_isStale || !new InstanceFile(next, PeerClaims()).TrySave(_directory))
            {
                return;
            }

            _own = Sign(next);
        }

        byte[] frame = PeerFrame.Of(FrameKind.Instance, OwnClaim);
        foreach (CompanyId peer in _links.Reachable)
        {
            if (_links.LinkOf(peer) is { Fences: true } link)
            {
                link.Queue.Enqueue(frame);
            }
        }
    }

    /// <summary>The claims to store, without those of keys that have been replaced.</summary>
    private ImmutableArray<InstanceClaim> PeerClaims()
    {
        lock (_gate)
        {
            foreach (MemberRecord gone in _owners.Values
                .Where(each => _links.KnownAs(each) != Acquaintance.Known).ToArray())
            {
                _newest.Remove(gone.IdentityKey);
                _owners.Remove(gone.IdentityKey);
            }

            return [.. _newest.Values];
        }
    }

    private void Note(CompanyId company, string message)
    {
        lock (_gate)
        {
            _duplicates[company] = (_wall.GetTimestamp(), message);
        }
    }

    private InstanceClaim Sign(InstanceMark mark) => new(
        _keys.IdentityKey, mark, _keys.SignIdentity(InstanceClaim.SignedMessage(_tag, mark)));
}
