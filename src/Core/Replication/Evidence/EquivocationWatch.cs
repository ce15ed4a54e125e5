using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>
/// Finds members that contradict themselves: holds the votes that pass by, shows its own to the
/// others when a ballot has two values, passes evidence on, and hands out what is to be kept.
/// </summary>
internal sealed class EquivocationWatch
{
    private readonly CompanyId _self;
    private readonly VerifySignature _verify;
    private readonly CheckBudget _budget;
    private readonly VoteWatch _watch;
    private readonly HashSet<GuiltId> _told = [];
    private LedgerState _state;
    private long _secondEndsMs;
    private int _shownInSecond;
    private int _recalledInSecond;
    private long _keepAtMs;
    private long _keptTo;

    public EquivocationWatch(
        CompanyId self, VerifySignature verify, LedgerState state, CheckBudget budget)
    {
        _self = self;
        _verify = verify;
        _state = state;
        _budget = budget;
        _watch = new VoteWatch(
            new VoteVerifier(state.Network, verify), budget, ReplicationLimits.WatchedHeightsMax);
    }

    /// <summary>Credit of those who bring what turns out forged, for all that checks.</summary>
    public static CheckBudget NewBudget() =>
        new(Limits.FailedChecksPerSecondMax, ReplicationLimits.SecondMs);

    /// <summary>Moves to another tip.</summary>
    /// <param name="state">The newest state.</param>
    /// <param name="members">Who decides the height after it.</param>
    public void MoveTo(LedgerState state, MemberSet members)
    {
        _state = state;
        _watch.Begin(state.Height + 1, members);
    }

    /// <summary>Takes up again what was written down; before the start.</summary>
    public void Remember(HeardVotes heard)
    {
        foreach (HeardHeight height in heard.Heights)
        {
            _keptTo = Math.Max(_keptTo, height.Height);
            foreach (SignedVote vote in height.Votes)
            {
                _watch.Offer(_self, vote);
            }
        }
    }

    /// <inheritdoc cref="VoteWatch.RollAt"/>
    public IEnumerable<KeyValuePair<CompanyId, bool>> RollAt(long height) => _watch.RollAt(height);

    /// <summary>Takes up the votes of a message of consensus, a peer's or one's own.</summary>
    public void Hear(
        CompanyId from, ConsensusMessage message, LedgerValues values, OutputBuilder output)
    {
        foreach (SignedVote vote in MessageVotes.In(message, values.DigestOf))
        {
            Hear(from, vote, output);
        }

        // Two chains: who signed the other one's block stands in its successor.
        byte[]? value = message switch
        {
            ConsensusMessage.Propose propose => propose.Value,
            ConsensusMessage.Decided decided => decided.Value,
            _ => null,
        };
        if (value is { } bytes)
        {
            foreach (SignedVote vote in MessageVotes.Of(values.ForeignParentOf(bytes)))
            {
                Hear(from, vote, output);
            }
        }
    }

    /// <summary>Takes up votes that a peer shows, or evidence that it found.</summary>
    public void Hear(CompanyId from, PeerMessage message, OutputBuilder output)
    {
        if (message is PeerMessage.HeldVotes held)
        {
            foreach (SignedVote vote in held.Votes)
            {
                Hear(from, vote, output);
            }
        }
        else if (message is PeerMessage.GuiltFound found)
        {
            Hear(from, found.Evidence, output);
        }
    }

    /// <summary>
    /// Whether a decided block has a different parent: a fork, and more than the tolerated
    /// number lied. It is not taken up; its certificates show who did.
    /// </summary>
    public bool IsFork(
        CompanyId from, ConsensusMessage.Decided decided, LedgerValues values, OutputBuilder output)
    {
        if (values.ForeignParentOf(decided.Value) is null)
        {
            return false;
        }

        Hear(from, decided, values, output);
        output.Refusals.Add(new RefusedInput(
            from, "block.fork", $"block {decided.Height} has a different parent"));
        return true;
    }

    private void Hear(CompanyId from, Evidence evidence, OutputBuilder output)
    {
        if (GuiltId.Of(evidence) is { } id && IsKnown(id))
        {
            return;
        }

        if (!_budget.Allows(from))
        {
            output.Refusals.Add(new RefusedInput(from, "evidence.budget", "too many bad proofs"));
        }
        else if (WhyNot(evidence) is { } why)
        {
            _budget.Failed(from);
            output.Refusals.Add(new RefusedInput(from, "evidence.refuted", why));
        }
        else
        {
            Tell(evidence, output);
        }
    }

    /// <summary>Compares a late vote with what the store kept of its height.</summary>
    public void Recall(LateVote late, HeardHeight kept, OutputBuilder output)
    {
        ImmutableArray<Evidence> found =
        [
            .. kept.Votes
                .Select(vote => Evidence.Of(_state.Network, kept.Members, vote, late.Vote))
                .OfType<Evidence>(),
        ];
        if (found.IsEmpty || !_budget.Allows(late.From) || KeyOf(late.Vote) is not { } key)
        {
            return;
        }

        // What was kept may be another's forgery: who brings a true vote does not pay for it.
        if (!late.Vote.IsSigned(_state.Network, kept.Members, key, _verify))
        {
            _budget.Failed(late.From);
            return;
        }

        foreach (Evidence each in found.Where(each => WhyNot(each) is null))
        {
            Tell(each, output);
        }
    }

    /// <summary>Takes up what this node says itself.</summary>
    public void HearOwn(
        IEnumerable<ConsensusMessage?> messages, LedgerValues values, OutputBuilder output)
    {
        foreach (ConsensusMessage? message in messages)
        {
            if (message is not null)
            {
                Hear(_self, message, values, output);
            }
        }
    }

    /// <summary>
    /// Takes up the others' votes inside what this node wrote down before it voted: after a power
    /// cut of all nobody else may know any more what a lost disk had signed.
    /// </summary>
    public void HearOwn(
        IEnumerable<DurableRecord> rows, LedgerValues values, OutputBuilder output)
    {
        foreach (DurableRecord row in rows)
        {
            if (row.Kind == DurableKind.Proposed)
            {
                Hear(_self, ConsensusMessage.Propose.Codec.Decode(row.Bytes), values, output);
            }
            else if (row.Kind == DurableKind.Accepted)
            {
                Certificate endorsed = Consensus.Lock.Codec.Decode(row.Bytes).Certificate;
                foreach (SignedVote vote in MessageVotes.Of(endorsed))
                {
                    Hear(_self, vote, output);
                }
            }
        }
    }

    /// <summary>Says which is the newest vote held of a member, who has woken and asks.</summary>
    public void Answer(CompanyId member, OutputBuilder output)
    {
        ShownVote? shown = _watch.Newest(member) is { } vote
            ? new ShownVote(_watch.MembersAt(vote.Height)!.Value, vote)
            : null;
        output.Send.Add(new OutgoingMessage(
            member, new PeerMessage.NewestVote(_state.Height, shown)));
    }

    /// <summary>Time passed: new credit, and now and then what is to be kept.</summary>
    public void OnTick(long nowMs, OutputBuilder output)
    {
        _budget.At(nowMs);
        if (nowMs >= _secondEndsMs)
        {
            _secondEndsMs = nowMs + ReplicationLimits.SecondMs;
            _shownInSecond = 0;
            _recalledInSecond = 0;
        }

        if (nowMs >= _keepAtMs)
        {
            _keepAtMs = nowMs + ReplicationLimits.KeepVotesMs;
            Keep(output);
        }
    }

    private void Hear(CompanyId from, SignedVote vote, OutputBuilder output)
    {
        if (vote.Height < _watch.LowestHeight)
        {
            if (from != _self && _recalledInSecond < ReplicationLimits.RecallsPerSecondMax
                && KeyOf(vote) is not null)
            {
                _recalledInSecond++;
                output.Recall.Add(new LateVote(from, vote));
            }

            return;
        }

        if (_watch.Offer(from, vote) is { } found)
        {
            Tell(found, output);
        }

        if (_shownInSecond < ReplicationLimits.ShowsPerSecondMax
            && _watch.Split(vote) is { } split)
        {
            _shownInSecond++;
            output.Send.Add(new OutgoingMessage(null, new PeerMessage.HeldVotes(
                [.. split.Take(ReplicationLimits.HeldVotesPerMessageMax)])));
        }
    }

    /// <summary>The key that must have signed it; null for who could not vote.</summary>
    private PublicKey? KeyOf(SignedVote vote) =>
        VotingKeyHistory.At(_state, vote.Signer, vote.Height);

    /// <summary>
    /// Whether it was told or is on the ledger, or so much else against the company that the ledger
    /// takes no more: a liar may make any number, and each would be told to all by everybody.
    /// </summary>
    private bool IsKnown(GuiltId id) => _told.Contains(id) || _state.Guilts.ContainsKey(id)
        || _state.Guilts.Keys.Concat(_state.HeadGuilts.Keys).Union(_told)
            .Count(each => each.Guilty == id.Guilty) >= LedgerLimits.GuiltsPerCompanyMax;

    private string? WhyNot(Evidence evidence) =>
        VotingKeyHistory.At(_state, evidence.Guilty, evidence.Height) is { } key
            ? evidence.Refute(_state.Network, key, _verify)
            : $"{evidence.Guilty} had no voting key at that height";

    private void Tell(Evidence evidence, OutputBuilder output)
    {
        GuiltId id = GuiltId.Of(evidence)!.Value;
        if (IsKnown(id))
        {
            return;
        }

        _told.Add(id);
        output.Found.Add(evidence);
        output.Send.Add(new OutgoingMessage(null, new PeerMessage.GuiltFound(evidence)));
    }

    /// <summary>Hands out the votes of the heights decided since the last time.</summary>
    private void Keep(OutputBuilder output)
    {
        List<HeardHeight> heights = [];
        for (long height = Math.Max(_keptTo + 1, _watch.LowestHeight);
            height <= _state.Height;
            height++)
        {
            ImmutableArray<SignedVote> votes = [.. _watch.AllVotes(height)];
            if (!votes.IsEmpty)
            {
                heights.Add(new HeardHeight(height, _watch.MembersAt(height)!.Value, votes));
            }
        }

        _keptTo = Math.Max(_keptTo, _state.Height);
        output.Heard.AddRange(HeardVotes.RowsOf(heights));
    }
}
