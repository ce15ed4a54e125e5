using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Node.Peers.Authentication;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Peers.Links;

/// <summary>
/// Who is connected, one link for each company, and how the ledger knows each. From any thread.
/// </summary>
/// <param name="self">Whose node this is.</param>
/// <param name="incoming">Told when somebody comes or goes.</param>
/// <param name="wall">Clock.</param>
internal sealed class PeerLinks(CompanyId self, IncomingQueues incoming, TimeProvider wall)
{
    private readonly Lock _gate = new();
    private readonly Lock _telling = new();
    private readonly SortedDictionary<CompanyId, PeerLink> _links = [];

    // Of companies that the ledger knows, so it is no longer than that list.
    private readonly SortedDictionary<CompanyId, HeardProgram> _left = [];
    private readonly long _started = wall.GetTimestamp();
    private readonly PeerReaders _readers = new(wall);
    private volatile Joined? _joined;

    // The same as _links, in a form that is faster to scan for every vote.
    private PeerLink[] _all = [];
    private ImmutableSortedSet<CompanyId> _told = [];

    /// <summary>The network that this node has entered; null before.</summary>
    public NetworkId? Network => _joined?.Network;

    /// <summary>The other members; null before the network is entered.</summary>
    public IEnumerable<CompanyId>? Others => _joined?.State().Members.Keys.Where(x => x != self);

    /// <summary>What this node's heartbeats report.</summary>
    public Vitals OwnVitals { get; set; } = Vitals.Starting;

    /// <summary>The heartbeats of the members, or of all peers before the network exists.</summary>
    public ImmutableSortedDictionary<CompanyId, Pulse> Pulses
    {
        get
        {
            LedgerState? state = _joined?.State();
            lock (_gate)
            {
                return _links.Values
                    .Where(link => state is null || state.Members.ContainsKey(link.Company))
                    .ToImmutableSortedDictionary(link => link.Company, link => link.Pulse);
            }
        }
    }

    /// <inheritdoc cref="IPeerChannel.Heights"/>
    public PeerHeights Heights
    {
        get
        {
            PeerLink[] all = Volatile.Read(ref _all);
            TimeSpan waited = all
                .Where(each => each.Pulse.Vitals is null or { State: VoterState.Starting })
                .Select(each => wall.GetUtcNow() - each.Since)
                .Append(wall.GetElapsedTime(_started)).Min();
            return new(
                all.ToImmutableSortedDictionary(x => x.Company, x => x.Pulse.Vitals?.Height ?? 0),
                waited);
        }
    }

    /// <summary>Whether this company is new to the network, and has no block yet.</summary>
    public bool IsJoining => _joined?.State().Height == 0 && !IsOnLedger(self);

    /// <summary>Members with a live stream; none before the network is entered.</summary>
    public ImmutableSortedSet<CompanyId> Reachable =>
        [.. Reached().Select(link => link.Company)];

    /// <summary>
    /// Members that do not answer, and since when; null: they never did since this node started.
    /// </summary>
    public IReadOnlyList<(CompanyId Company, DateTimeOffset? Since)> Silent
    {
        get
        {
            if (_joined?.State() is not { } state)
            {
                return [];
            }

            lock (_gate)
            {
                return
                [
                    .. from member in state.Members.Keys
                       where member != self && !_links.ContainsKey(member)
                       let left = _left.GetValueOrDefault(member)
                       where left is not null
                           || wall.GetElapsedTime(_started) > PeerLimits.FindWithin
                       select (member, left?.At),
                ];
            }
        }
    }

    /// <summary>Milliseconds to reachable members and back, where they are known.</summary>
    public ImmutableSortedDictionary<CompanyId, int> RoundTripsMs => Reached()
        .Where(each => each.Pulse.RoundTripMs is not null)
        .ToImmutableSortedDictionary(each => each.Company, each => each.Pulse.RoundTripMs!.Value);

    /// <summary>Everybody with a live stream: invited candidates and members.</summary>
    public IReadOnlyList<SignedMember> Connected
    {
        get
        {
            lock (_gate)
            {
                return [.. _links.Values.Select(link => link.Member)];
            }
        }
    }

    /// <summary>The same, and the newest edition that each follows.</summary>
    public IReadOnlyList<FoundingInput.CandidateUp> Candidates
    {
        get
        {
            lock (_gate)
            {
                return
                [
                    .. _links.Values.Select(link => new FoundingInput.CandidateUp(link.Member)
                    {
                        Edition = link.Program.Edition,
                    }),
                ];
            }
        }
    }

    /// <summary>From now on the ledger says who is a member.</summary>
    public void Enter(Joined joined)
    {
        _joined = joined;
        TellReachable();
    }

    /// <summary>Whether, of this pair, this side dials at once.</summary>
    public bool DialsFirst(CompanyId company) => self < company;

    public bool IsConnected(CompanyId company)
    {
        lock (_gate)
        {
            return _links.ContainsKey(company);
        }
    }

    /// <summary>
    /// The program of a company that is connected, or was since this node started; null when it was
    /// not heard.
    /// </summary>
    public HeardProgram? ProgramOf(CompanyId company)
    {
        lock (_gate)
        {
            return _links.TryGetValue(company, out PeerLink? link)
                ? new HeardProgram(link.Program, link.Since, IsConnected: true)
                : _left.GetValueOrDefault(company);
        }
    }

    /// <summary>Returns the live link to a company, if there is one.</summary>
    public PeerLink? LinkOf(CompanyId company)
    {
        lock (_gate)
        {
            return _links.GetValueOrDefault(company);
        }
    }

    /// <summary>
    /// Returns whether calls may pass over a link. Both sides must be members, the peer with its
    /// current key. Calls are daily work, so they need edition 4.
    /// </summary>
    /// <param name="link">The link.</param>
    /// <param name="allowsFormer">Whether a former member counts too, with its last key.</param>
    public bool MayCall(PeerLink link, bool allowsFormer) =>
        _joined?.State() is { Edition.AllowsDailyWork: true } state
        && (allowsFormer
            ? KnownCompanies.IsOnLedger(state, self)
                && KnownCompanies.HasLatestKey(state, link.Member.Member)
            : state.Members.ContainsKey(self) && IsMemberOf(state, link.Member.Member));

    /// <summary>Queues frames for a company; false when it has no live stream.</summary>
    public bool TrySend(CompanyId to, byte[][] frames)
    {
        PeerLink? link = LinkOf(to);
        link?.Queue.Enqueue(Filter(link, frames));
        return link is not null;
    }

    /// <summary>Queues frames for everybody who is reachable.</summary>
    public void SendToAll(byte[][] frames)
    {
        foreach (PeerLink link in Reached())
        {
            link.Queue.Enqueue(Filter(link, frames));
        }
    }

    /// <summary>Null when the link is the pair's from now on; otherwise why not.</summary>
    /// <param name="link">A link whose other side has shown who it is.</param>
    /// <param name="old">The link that was the pair's until now, and is to end.</param>
    public PeerRefusal? TryAdd(PeerLink link, out PeerLink? old)
    {
        lock (_gate)
        {
            if (_links.TryGetValue(link.Company, out old))
            {
                bool isOther =
                    old.Member.Member.IdentityKey != link.Member.Member.IdentityKey;
                if (isOther && KeepsPlace(old, link))
                {
                    return PeerRefusal.Taken;
                }

                // Both may dial at once: the lower id's stream stays, and both sides know which
                // that is. Of one dialler's the newer: it restarted before this side noticed.
                if (!isOther && IsFromLower(old) && !IsFromLower(link))
                {
                    return PeerRefusal.Duplicate;
                }
            }

            if (!link.IsDialer && KnownAs(link) == Acquaintance.Stranger
                && _links.Values.Count(each => each.Company != link.Company
                    && KnownAs(each) == Acquaintance.Stranger)
                    >= PeerLimits.StrangersMax)
            {
                return PeerRefusal.Full;
            }

            _links[link.Company] = link;
            _all = [.. _links.Values];
            return null;
        }
    }

    /// <summary>The link is dead; another one may have its place by now.</summary>
    public void Remove(PeerLink link)
    {
        bool isKnown = KnownAs(link) > Acquaintance.Stranger;
        lock (_gate)
        {
            if (isKnown)
            {
                _left[link.Company] =
                    new HeardProgram(link.Program, wall.GetUtcNow(), IsConnected: false);
            }

            if (_links.GetValueOrDefault(link.Company) == link)
            {
                _links.Remove(link.Company);
                _all = [.. _links.Values];
            }
        }
    }

    /// <summary>Tells the node's loop who is reachable, when that has changed.</summary>
    public void TellReachable()
    {
        // One at a time, so that the last set told is the newest.
        lock (_telling)
        {
            ImmutableSortedSet<CompanyId> now = Reachable;
            if (!now.SetEquals(_told))
            {
                _told = now;
                incoming.Tell(now);
            }
        }
    }

    /// <summary>
    /// Returns whether a peer uses an identity key that the ledger has replaced. A key that the
    /// ledger never had does not count, because this node may be the one that is behind.
    /// </summary>
    public bool IsOutdated(PeerLink link) => _joined?.State() is { } state
        && KnownCompanies.Of(state, link.Member.Member) != Acquaintance.Known
        && IdentityKeyHistory.Of(state, link.Company).Contains(link.Member.Member.IdentityKey);

    public Acquaintance KnownAs(PeerLink link) => KnownAs(link.Member.Member);

    /// <summary>How the ledger knows who shows a record.</summary>
    public Acquaintance KnownAs(MemberRecord shown) => _joined?.State() is { } state
        ? KnownCompanies.Of(state, shown)
        : Acquaintance.Stranger;

    /// <summary>Whether a company of this id is or was a member.</summary>
    public bool IsOnLedger(CompanyId company) =>
        _joined is { } joined && KnownCompanies.IsOnLedger(joined.State(), company);

    /// <summary>
    /// Whether the members may have changed since the newest state here: it is from a restore, or
    /// too few of its members are connected for a quorum.
    /// </summary>
    public bool IsCutOff => _joined?.State() is { } state && IsCutOffBy(state);

    /// <summary>
    /// Links to whom the ledger knows. A node that is cut off counts everybody who holds the
    /// invitation: the blocks that say who they are may be what it lacks.
    /// </summary>
    private PeerLink[] Reached()
    {
        lock (_gate)
        {
            if (_joined?.State() is not { } state)
            {
                return [];
            }

            PeerLink[] known = Array.FindAll(_all, each => KnownAs(each) > Acquaintance.Stranger);
            return known.Length < _all.Length && IsCutOffBy(state) ? _all : known;
        }
    }

    private byte[][] Filter(PeerLink link, byte[][] frames) =>
        _readers.Filter(_joined, link.Member.Member, frames);

    private bool IsCutOffBy(LedgerState state)
    {
        lock (_gate)
        {
            int here = _links.Values.Count(each => IsMemberOf(state, each.Member.Member))
                + (state.Members.ContainsKey(self) ? 1 : 0);
            return here < Governance.QuorumOf(state.Members.Count)
                || _joined?.IsRestored?.Invoke() == true;
        }
    }

    private static bool IsMemberOf(LedgerState state, MemberRecord shown) =>
        state.Members.TryGetValue(shown.Company, out MemberRecord? member)
        && member.IdentityKey == shown.IdentityKey;

    /// <summary>
    /// Whether of two with different keys under one id the first one stays: unless the ledger knows
    /// the other one better. Of two that contradict it the newer one: one is an impostor, who must
    /// not keep the place of who has only changed its key.
    /// </summary>
    private bool KeepsPlace(PeerLink old, PeerLink link) =>
        KnownAs(link) < KnownAs(old)
        || (KnownAs(link) == KnownAs(old) && KnownAs(link) != Acquaintance.Contradicted);

    private bool IsFromLower(PeerLink link) => link.IsDialer == DialsFirst(link.Company);
}
