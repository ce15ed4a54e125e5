using Tomada.Primitives;

namespace Tomada.Consensus;

/// <summary>
/// Holds the newest heights' votes and tells when two of one signer contradict each other. Nothing
/// is checked while votes are in harmony, so that watching costs no signature check; two that
/// contradict are both checked, and what is forged is dropped.
/// </summary>
/// <remarks>
/// A vote is held for whoever brought it, and only so many per bringer: who invents votes pushes
/// out its own.
/// </remarks>
public sealed class VoteWatch
{
    private readonly VoteVerifier _verifier;
    private readonly CheckBudget _budget;
    private readonly int _heightsMax;
    private readonly SortedList<long, WatchedHeight> _heights = [];
    private readonly SortedList<CompanyId, Queue<HeldVote>> _byBringer = [];

    /// <summary>Makes a watch that holds nothing.</summary>
    /// <param name="verifier">Network and algorithm.</param>
    /// <param name="budget">Failed checks that each peer may cause.</param>
    /// <param name="heightsMax">Newest heights that are held; the lowest is dropped.</param>
    public VoteWatch(VoteVerifier verifier, CheckBudget budget, int heightsMax)
    {
        Invariant.Require(heightsMax >= 2, "a watch holds at least two heights");
        _verifier = verifier;
        _budget = budget;
        _heightsMax = heightsMax;
    }

    /// <summary>The lowest height that is held; long.MaxValue when there is none.</summary>
    public long LowestHeight => _heights.Count == 0 ? long.MaxValue : _heights.GetKeyAtIndex(0);

    /// <summary>From now on votes of this height are held.</summary>
    /// <param name="height">Above all that are held.</param>
    /// <param name="members">Who votes at it.</param>
    public void Begin(long height, MemberSet members)
    {
        if (_heights.Count == _heightsMax)
        {
            _heights.Remove(LowestHeight);
        }

        _heights[height] = new WatchedHeight(members);
    }

    /// <summary>The governance root that the votes of a height sign; null when not held.</summary>
    public Digest? MembersAt(long height) =>
        _heights.TryGetValue(height, out WatchedHeight? watched) ? watched.Members.Hash : null;

    /// <summary>
    /// What a vote's ballot holds when it is signed for two values, once: somebody lied, and
    /// members that have a half each must see the other. Harmony costs no check, and who invents
    /// votes splits nothing.
    /// </summary>
    /// <param name="vote">Offered before.</param>
    /// <returns>
    /// One signed vote of each signer and type; null when there are no two values, or they were
    /// returned before.
    /// </returns>
    public IReadOnlyList<SignedVote>? Split(SignedVote vote)
    {
        if (!_heights.TryGetValue(vote.Height, out WatchedHeight? height)
            || !height.Members.Contains(vote.Signer)
            || height.BallotOf(vote) is not { IsSplit: false } ballot
            || ballot.Value == vote.Digest
            || !height.Of(vote.Signer).Exists(each => each.Says(vote) && IsTrueOf(each, height)))
        {
            return null;
        }

        if (!ballot.IsSigned && !IsSigned(height, vote.Ballot, ballot.Value))
        {
            // The value that came first was invented.
            (ballot.Value, ballot.IsSigned) = (vote.Digest, true);
            return null;
        }

        ballot.IsSplit = true;
        return
        [
            .. height.BySigner.Values.SelectMany(votes => votes
                .Where(each => each.Vote.Ballot == vote.Ballot)
                .GroupBy(each => each.Vote.Type)
                .Select(same => same.FirstOrDefault(each => IsTrueOf(each, height))?.Vote)
                .OfType<SignedVote>()),
        ];
    }

    /// <summary>
    /// Takes a vote up. Votes of strangers and of heights that are not held are passed over.
    /// </summary>
    /// <param name="from">Whose channel brought it.</param>
    /// <param name="vote">Unchecked.</param>
    /// <returns>
    /// Evidence, once per kind, signer and height, when a held vote contradicts this one and both
    /// are signed.
    /// </returns>
    public Evidence? Offer(CompanyId from, SignedVote vote)
    {
        if (!_heights.TryGetValue(vote.Height, out WatchedHeight? height) || !vote.IsSound
            || height.Members.Find(vote.Signer) is not { } signer)
        {
            return null;
        }

        height.BallotOf(vote);
        List<HeldVote> held = height.Of(vote.Signer);
        HeldVote offered = new(from, vote);
        for (int i = held.Count - 1; i >= 0; i--)
        {
            if (held[i].Says(vote))
            {
                return null;
            }

            if (Evidence.Of(_verifier.Network, height.Members.Hash, held[i].Vote, vote)
                is not { } found || height.Found.Contains((vote.Signer, found.Kind!.Value)))
            {
                continue;
            }

            if (!IsTrue(offered, height, signer))
            {
                return null;
            }

            if (IsTrue(held[i], height, signer))
            {
                height.Found.Add((vote.Signer, found.Kind.Value));
                Hold(held, offered);
                return found;
            }

            held.RemoveAt(i);
        }

        Hold(held, offered);
        return null;
    }

    /// <summary>The votes of one height, by signer, as they came.</summary>
    public IEnumerable<SignedVote> AllVotes(long height) =>
        _heights.TryGetValue(height, out WatchedHeight? watched)
            ? watched.BySigner.Values.SelectMany(votes => votes.Select(each => each.Vote))
            : [];

    /// <summary>
    /// Who votes at a height, each with whether a vote of theirs is held, unchecked; nobody when
    /// the height is not held.
    /// </summary>
    public IEnumerable<KeyValuePair<CompanyId, bool>> RollAt(long height) =>
        _heights.TryGetValue(height, out WatchedHeight? watched)
            ? watched.Members.Members.Select(each => KeyValuePair.Create(
                each.Company,
                watched.BySigner.GetValueOrDefault(each.Company) is { Count: > 0 }))
            : [];

    /// <summary>The newest vote of a signer: the highest height, then ballot, then phase.</summary>
    public SignedVote? Newest(CompanyId signer)
    {
        foreach (WatchedHeight height in _heights.Values.Reverse())
        {
            SignedVote? newest = null;
            foreach (HeldVote each in height.Of(signer).Where(each => IsTrueOf(each, height)))
            {
                newest = newest is null || VoteOrder.IsNewer(each.Vote, newest)
                    ? each.Vote
                    : newest;
            }

            if (newest is not null)
            {
                return newest;
            }
        }

        return null;
    }

    /// <summary>Whether a member signed for the value in the ballot.</summary>
    private bool IsSigned(WatchedHeight height, int ballot, Digest value) =>
        height.BySigner.Values.Any(votes => votes.Exists(each => each.Vote.Ballot == ballot
            && each.Vote.Type != VoteType.Promise && each.Vote.Digest == value
            && IsTrueOf(each, height)));

    private bool IsTrueOf(HeldVote held, WatchedHeight height) =>
        height.Members.Find(held.Vote.Signer) is { } signer && IsTrue(held, height, signer);

    private bool IsTrue(HeldVote held, WatchedHeight height, Member signer)
    {
        if (held.IsSigned is { } known)
        {
            return known;
        }

        if (!_budget.Allows(held.From))
        {
            return false;
        }

        bool signed = held.Vote.IsSigned(
            _verifier.Network, height.Members.Hash, signer.VotingKey, _verifier.Verify);
        held.IsSigned = signed;
        if (!signed)
        {
            _budget.Failed(held.From);
        }

        return signed;
    }

    private void Hold(List<HeldVote> held, HeldVote offered)
    {
        CompanyId from = offered.From;
        int mine = held.Count(each => each.From == from);
        if (mine >= Limits.WatchedPerSignerMax)
        {
            held.RemoveAt(held.FindIndex(each => each.From == from));
        }

        held.Add(offered);
        if (!_byBringer.TryGetValue(from, out Queue<HeldVote>? brought))
        {
            _byBringer.Add(from, brought = new Queue<HeldVote>());
        }

        brought.Enqueue(offered);
        if (brought.Count > Limits.WatchedPerPeerMax)
        {
            HeldVote oldest = brought.Dequeue();
            if (_heights.TryGetValue(oldest.Vote.Height, out WatchedHeight? height))
            {
                height.Of(oldest.Vote.Signer).Remove(oldest);
            }
        }
    }

    private sealed class HeldVote(CompanyId from, SignedVote vote)
    {
        public CompanyId From => from;

        public SignedVote Vote => vote;

        /// <summary>Null before it was checked.</summary>
        public bool? IsSigned { get; set; }

        /// <summary>Whether it is the same, to the last byte.</summary>
        public bool Says(SignedVote other) => vote.Content == other.Content
            && vote.Signature.AsSpan().SequenceEqual(other.Signature);
    }

    /// <summary>The values of a ballot; its votes are held by signer.</summary>
    private sealed class WatchedBallot(Digest first)
    {
        /// <summary>The value seen first, unless that was invented.</summary>
        public Digest Value { get; set; } = first;

        /// <summary>Whether a member is known to have signed for it.</summary>
        public bool IsSigned { get; set; }

        /// <summary>Whether a member signed for another one.</summary>
        public bool IsSplit { get; set; }
    }

    private sealed class WatchedHeight(MemberSet members)
    {
        private readonly SortedList<int, WatchedBallot> _ballots = [];

        public MemberSet Members => members;

        public SortedList<CompanyId, List<HeldVote>> BySigner { get; } = [];

        public HashSet<(CompanyId Signer, EvidenceKind Kind)> Found { get; } = [];

        public List<HeldVote> Of(CompanyId signer)
        {
            if (!BySigner.TryGetValue(signer, out List<HeldVote>? votes))
            {
                BySigner.Add(signer, votes = []);
            }

            return votes;
        }

        /// <summary>
        /// The ballot of a vote, which begins it if nobody voted there. A Promise names no value of
        /// its own ballot.
        /// </summary>
        public WatchedBallot? BallotOf(SignedVote vote)
        {
            if (vote.Type == VoteType.Promise)
            {
                return null;
            }

            if (!_ballots.TryGetValue(vote.Ballot, out WatchedBallot? ballot))
            {
                _ballots.Add(vote.Ballot, ballot = new WatchedBallot(vote.Digest));
                if (_ballots.Count > Limits.WatchedBallotsMax)
                {
                    _ballots.RemoveAt(_ballots.Count - 1);
                }
            }

            return ballot;
        }
    }
}
