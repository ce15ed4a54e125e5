using System.Collections.Immutable;
using Tomada.Common;
using Tomada.Consensus;
using Tomada.Node.Common;
using Tomada.Node.Peers.Links;
using Tomada.Primitives;

namespace Tomada.Node.Chain;

/// <summary>What a node knows about the chain and its voters at one moment.</summary>
/// <param name="Height">The height of its latest block.</param>
/// <param name="Members">The companies that vote.</param>
internal sealed record ChainView(long Height, ImmutableArray<CompanyId> Members)
{
    /// <summary>The latest block that the replication loop knows other members to have.</summary>
    public long NetworkHeight { get; init; }

    /// <summary>
    /// After a restore, the latest block that any connected node reports, because the members may
    /// have changed. It is 0 once the node is current.
    /// </summary>
    public long ClaimedHeight { get; init; }

    /// <summary>Whether a transaction or a deadline is waiting for a block.</summary>
    public bool HasWork { get; init; }

    /// <summary>Whether this node has stopped following the ledger.</summary>
    public bool IsHalted { get; init; }

    /// <summary>Whether this company waits for its admission.</summary>
    public bool IsCandidate { get; init; }

    public bool IsDiskHung { get; init; }

    /// <summary>Why this node does not vote; empty if its key and its version let it.</summary>
    public string WhyNotVoting { get; init; } = "";

    public VoteActivity Votes { get; init; } = VoteActivity.None;

    /// <summary>The members that are reported as unreachable.</summary>
    public ImmutableSortedSet<CompanyId> Unreachable { get; init; } = [];

    /// <summary>The connected members. Their vitals are null until the first heartbeat.</summary>
    public ImmutableSortedDictionary<CompanyId, Vitals?> Connected { get; init; } =
        ImmutableSortedDictionary<CompanyId, Vitals?>.Empty;
}

/// <summary>
/// Finds a lost quorum, a stalled chain and members that do not vote. Its time advances by
/// <see cref="HealthLimits.Period"/> with each check, so that a process that was paused does not
/// report the pause as a stall.
/// </summary>
internal sealed class ChainWatch(CompanyId self)
{
    private readonly Dictionary<CompanyId, Voter> _voters = [];
    private ChainView _before = new(0, []);
    private TimeSpan _waitedFor;
    private TimeSpan _blockedFor;
    private TimeSpan _behindFor;
    private TimeSpan _outdatedFor;
    private TimeSpan _sinceTally;
    private long _networkHeight;

    /// <summary>What this node reports to its peers, as of the latest check.</summary>
    public Vitals Own { get; private set; } = Vitals.Starting;

    /// <summary>The latest block that this node should have. Thread-safe.</summary>
    public long NetworkHeight => Interlocked.Read(ref _networkHeight);

    public List<HealthFinding> Check(ChainView view)
    {
        Advance(view);
        List<HealthFinding> found = [];
        List<string> missing = [];
        foreach (CompanyId member in view.Members)
        {
            Voter voter = _voters[member];
            if (view.Unreachable.Contains(member))
            {
                missing.Add($"{member} is unreachable");
            }
            else if (voter.WhyUnable() is { } why)
            {
                missing.Add($"{member} {why}");
                found.Add(NotVoting(member, why, view));
            }
            else if (voter.IsMissing)
            {
                missing.Add($"{member} is coming back, but does not vote yet");
            }
            else if (MissesVotes(member, voter, view))
            {
                found.Add(NotVoting(member, "has not voted on the latest blocks", view));
            }
        }

        // Members that a candidate cannot reach may still reach each other.
        int all = view.Members.Length;
        bool lacksQuorum = !view.IsCandidate && missing.Count > Quorum.CrashesSurvived(all);

        // The members of an old block may have left since.
        if (lacksQuorum && !IsJoining(view) && view.ClaimedHeight <= view.Height)
        {
            found.Add(new(
                HealthCodes.NoQuorum,
                "",
                $"Only {all - missing.Count} of {Display.Count(all, "member")} can vote, and a "
                + $"decision needs {Quorum.Votes(all)}: {string.Join("; ", missing)}. Nothing is "
                + "decided until enough members vote again."));
        }

        if (FindLag(view, lacksQuorum) is { } lag)
        {
            found.Add(lag);
        }

        return found;
    }

    private static TimeSpan Extend(TimeSpan lasted, bool continues) =>
        continues ? lasted + HealthLimits.Period : TimeSpan.Zero;

    /// <summary>
    /// Lists the members that report this node's identity key as replaced. A member that is not
    /// ahead has no block that this node lacks, so its report is ignored.
    /// </summary>
    private static CompanyId[] ListOutdatedBy(ChainView view) =>
    [
        .. view.Connected
            .Where(each => each.Value is { IsReceiverOutdated: true } vitals
                && vitals.Height > view.Height)
            .Select(each => each.Key),
    ];

    private bool IsJoining(ChainView view) => view.Height == 0 && !view.Members.Contains(self);

    /// <summary>Returns the main reason why this node lacks the newest block, if any.</summary>
    private HealthFinding? FindLag(ChainView view, bool lacksQuorum)
    {
        if (_outdatedFor >= HealthLimits.Grace)
        {
            return KeysOutdated(view);
        }

        if (WhyStalled(view) is { } stalled)
        {
            return new(HealthCodes.ChainStalled, "", stalled);
        }

        if (IsJoining(view) && (lacksQuorum || _waitedFor >= HealthLimits.StalledAfter))
        {
            return new(
                HealthCodes.NodeBehind,
                self.Value,
                "This node is joining the network, and has no block yet. It receives the chain "
                + "once a member has voted for it. If the members prune old blocks, that takes "
                + "about two minutes. After that, look for a discarded snapshot in the log.");
        }

        bool isRestored = view.ClaimedHeight > view.Height;
        return isRestored || _behindFor >= HealthLimits.Grace
            ? new(
                HealthCodes.NodeBehind,
                isRestored ? self.Value : "",
                $"This node is {Display.Count(NetworkHeight - view.Height, "block")} behind the "
                + "other members, and serves old data until it has caught up.")
            : null;
    }

    private HealthFinding KeysOutdated(ChainView view) => new(
        HealthCodes.KeysOutdated,
        "",
        $"According to {string.Join(", ", ListOutdatedBy(view))}, the identity key of {self} was "
        + $"replaced after block {view.Height}, so this node cannot act for the company. Stop the "
        + "node. If you restored it, copy the newer keys as docs/how-to/recover.md describes. If "
        + "you requested the change, run 'tomada keys switch'. Otherwise, request new keys with "
        + "'tomada keys replace'.");

    private void Advance(ChainView view)
    {
        // The highest heights are skipped, because a Byzantine member can report any.
        long reported = view.Connected.Values.Select(each => each?.Height ?? 0).OrderDescending()
            .ElementAtOrDefault(Quorum.Faults(view.Members.Length));
        Interlocked.Exchange(
            ref _networkHeight,
            Math.Max(view.NetworkHeight, Math.Max(reported, view.ClaimedHeight)));
        bool isStill = view.Height == _before.Height;
        bool hasStarted = view.Votes.Looks > 0;
        _waitedFor = Extend(
            _waitedFor, hasStarted && isStill && (view.HasWork || NetworkHeight > view.Height));
        _blockedFor = Extend(
            _blockedFor, hasStarted && isStill && view.Votes.Looks == _before.Votes.Looks);
        _behindFor = Extend(_behindFor, NetworkHeight - view.Height > HealthLimits.BehindBlocksMax);
        _outdatedFor = Extend(
            _outdatedFor, ListOutdatedBy(view).Length > Quorum.Faults(view.Members.Length));
        _sinceTally = Extend(_sinceTally, view.Votes.Tallies == _before.Votes.Tallies);
        _before = view;
        Own = new Vitals(view.Height, FindOwnState(view));
        foreach (CompanyId gone in _voters.Keys.Except(view.Members).ToArray())
        {
            _voters.Remove(gone);
        }

        foreach (CompanyId member in view.Members)
        {
            VoterState? state = member == self ? Own.State
                : view.Connected.TryGetValue(member, out Vitals? vitals)
                    ? vitals?.State ?? VoterState.Voting
                : null;
            Voter? known = _voters.GetValueOrDefault(member);

            // A slow start is a problem only for the others. Here the node is simply not ready.
            bool isOwnStart = member == self && state == VoterState.Starting;
            Voter voter = known is not null && known.State == state && !isOwnStart
                ? known with { Lasted = known.Lasted + HealthLimits.Period }
                : new Voter(state, TimeSpan.Zero, view.Votes.Tallies);
            _voters[member] = voter with
            {
                IsMissing = view.Unreachable.Contains(member)
                    || voter.WhyUnable() is not null
                    || (known is { IsMissing: true } && state != VoterState.Voting),
            };
        }
    }

    private VoterState FindOwnState(ChainView view) => view switch
    {
        { IsDiskHung: true } => VoterState.DiskHung,
        { IsHalted: true } => VoterState.Halted,
        { Votes.Looks: 0 } => VoterState.Starting,
        _ when _blockedFor >= HealthLimits.StalledAfter => VoterState.Blocked,
        _ when _outdatedFor >= HealthLimits.Grace => VoterState.OutdatedKey,
        { WhyNotVoting.Length: > 0 } => VoterState.NoKey,
        _ => VoterState.Voting,
    };

    /// <summary>Counts only the votes that a member has missed since it became able to vote.
    /// </summary>
    private bool MissesVotes(CompanyId member, Voter voter, ChainView view)
    {
        long from = Math.Max(voter.TalliesBefore, view.Votes.VotedIn.GetValueOrDefault(member));
        return voter.State == VoterState.Voting
            && view.Votes.Tallies - from >= HealthLimits.MissedCountsMin
            && _sinceTally < HealthLimits.MissedVotesKept;
    }

    private HealthFinding NotVoting(CompanyId member, string why, ChainView view)
    {
        string message = member != self
            ? $"{member} is connected, but {why}. Ask its operator to run 'tomada doctor'."
            : Own.State == VoterState.NoKey ? $"This node {why}: {view.WhyNotVoting}."
            : $"This node {why}, so the network has one vote fewer.";
        return new(HealthCodes.MemberNotVoting, member.Value, message);
    }

    private string? WhyStalled(ChainView view)
    {
        if (view.IsHalted)
        {
            return $"This node stays at block {view.Height}: {view.WhyNotVoting.TrimEnd('.')}.";
        }

        if (_blockedFor >= HealthLimits.StalledAfter)
        {
            return $"This node has not processed any input for {_blockedFor.TotalSeconds} s, and "
                + $"stays at block {view.Height}. Check its disk and the machine's load.";
        }

        if (_waitedFor < HealthLimits.StalledAfter || IsJoining(view))
        {
            return null;
        }

        if (view.ClaimedHeight > view.Height)
        {
            return $"This node was restored and stays at block {view.Height}, although a connected "
                + $"node reports block {view.ClaimedHeight}. See 'Catch up after a restore' in "
                + "docs/how-to/recover.md.";
        }

        return $"No block has followed block {view.Height} for {_waitedFor.TotalSeconds} s, "
            + (NetworkHeight > view.Height
                ? $"although other members have block {NetworkHeight}. Check this node's disk and "
                    + "network connection."
                : "although work is waiting. Check that enough members vote and that their clocks "
                    + "agree.");
    }

    /// <param name="State">The member's state; null while it is not connected.</param>
    /// <param name="Lasted">How long it has had that state.</param>
    /// <param name="TalliesBefore">The number of tallies when it got that state.</param>
    private sealed record Voter(VoterState? State, TimeSpan Lasted, long TalliesBefore)
    {
        /// <summary>Stays true until it votes again, so that a lost quorum does not flap.</summary>
        public bool IsMissing { get; init; }

        /// <summary>A restart and a key rotation are not reported unless they take long.</summary>
        public string? WhyUnable() => State switch
        {
            null or VoterState.Voting => null,
            VoterState.Starting =>
                Lasted < HealthLimits.StalledAfter ? null : "is still loading its chain",
            VoterState.NoKey => Lasted < HealthLimits.Grace ? null : "has no usable voting key",
            VoterState.OutdatedKey =>
                Lasted < HealthLimits.Grace ? null : "uses an outdated identity key",
            VoterState.DiskHung => "cannot vote because its disk hangs",
            VoterState.Halted => "has stopped following the ledger",
            VoterState.Blocked => "is not processing messages",
            _ => "cannot vote",
        };
    }
}
