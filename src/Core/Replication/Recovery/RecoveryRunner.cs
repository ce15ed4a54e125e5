using System.Collections.Immutable;
using System.Diagnostics;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Approval = Tomada.Replication.RecoveryMessage.Approval;
using Offer = Tomada.Replication.RecoveryMessage.Offer;

namespace Tomada.Replication;

/// <summary>
/// Takes part in a recovery that this node's operator has requested: exchanges offers, signs the
/// block that the operator confirms, and collects the other participants' signatures
/// (spec/consensus.md, Recovery).
/// </summary>
internal sealed class RecoveryRunner(
    ReplicatorOptions options,
    ConsensusRunner consensus,
    RecoveryFollower follower,
    CatchUp catchUp,
    ReplicaClock clock)
{
    private readonly RecoveryDrafts _drafts = new(options, consensus, clock);
    private readonly SortedDictionary<CompanyId, Offer> _offers = [];
    private readonly SortedDictionary<CompanyId, Approval> _approvals = [];
    private readonly SortedDictionary<CompanyId, long> _positions = [];
    private ImmutableSortedSet<CompanyId> _reachable = [];
    private ReplicatorInput.Recover? _request;
    private ImmutableArray<CompanyId> _membersAtRequest = [];

    // Null once this node has signed, until its operator starts over.
    private Offer? _own;
    private (CheckedProposal? Draft, ImmutableArray<CompanyId> Awaited, string? Problem) _progress =
        (null, [], null);

    private Digest? _signedLock;
    private long _height = -1;
    private long _offeredAtMs;
    private long _resendAtMs;
    private volatile RecoveryStatus _status = RecoveryStatus.Idle;

    /// <inheritdoc cref="Replicator.Recovery"/>
    public RecoveryStatus Status => _status;

    /// <summary>When a tick is wanted at the latest, in monotonic milliseconds.</summary>
    public long WakeAtMs => IsActive ? _resendAtMs : long.MaxValue;

    private LedgerState State => consensus.Tip.State;

    private bool IsActive => _own is not null || follower.Signed is not null;

    private SignMessage? Signer =>
        State.Members.TryGetValue(options.Self, out MemberRecord? member)
            ? options.IdentitySignerOf?.Invoke(member.IdentityKey)
            : null;

    public void Reach(ImmutableSortedSet<CompanyId> peers) => _reachable = peers;

    /// <summary>Starts offering, unless this node has signed such a plan recently.</summary>
    public void Request(ReplicatorInput.Recover request, OutputBuilder output)
    {
        _request = request;
        _membersAtRequest = [.. State.Members.Keys];
        _positions.Clear();
        bool isSigned = follower.Signed is { } signed && !request.IsBreak
            && signed.Proposal.Participants.SequenceEqual(request.Participants)
            && !_drafts.HasExpired(signed.Proposal);
        if (isSigned)
        {
            _own = null;
        }
        else
        {
            MakeOffer();
        }

        Resend(output);
    }

    /// <summary>Withdraws the offer. A signature cannot be withdrawn.</summary>
    public void Cancel() => (_request, _own) = (null, null);

    /// <summary>Signs the draft if it still has the digest that the operator confirmed.</summary>
    public void Sign(Digest digest, OutputBuilder output)
    {
        Review();
        if (_progress.Draft is not { } draft || draft.Digest != digest || Signer is not { } sign)
        {
            return;
        }

        byte[] signature = sign(draft.Proposal.Certify(digest, []).RecoveryMessage(State.Network));
        follower.Bind(new Approval(draft.Proposal, digest, signature), output);
        _own = null;
        Resend(output);
    }

    public void OnTick(OutputBuilder output)
    {
        if (IsActive && clock.NowMs >= _resendAtMs)
        {
            Resend(output);
        }
    }

    public void Hear(CompanyId from, RecoveryMessage message, OutputBuilder output)
    {
        if (message is not RecoveryMessage.Position)
        {
            Send(from, new RecoveryMessage.Position(State.Height), output);
        }

        if (!IsActive || from == options.Self || !State.Members.ContainsKey(from))
        {
            return;
        }

        switch (message)
        {
            case RecoveryMessage.Position position:
                _positions[from] = position.Height;
                catchUp.Heard(from, position.Height);
                break;
            case Offer offer:
                _offers[from] = offer;
                break;
            case Approval approval when IsSignedBy(from, approval):
                _approvals[from] = approval;
                TryComplete(output);
                break;
            case Approval:
                break;
            default:
                throw new UnreachableException(message.ToString());
        }
    }

    /// <summary>Follows the chain and publishes the status, at the end of each step.</summary>
    public void Settle(OutputBuilder output)
    {
        if (_height != State.Height)
        {
            _height = State.Height;
            OnBlocks(output);
        }

        if (IsActive || !ReferenceEquals(_status, RecoveryStatus.Idle)
            || follower.Conflict is not null)
        {
            _status = Describe();
        }
    }

    private static void Send(CompanyId? to, RecoveryMessage message, OutputBuilder output) =>
        output.Send.Add(new OutgoingMessage(to, new PeerMessage.Recovering(message)));

    private void OnBlocks(OutputBuilder output)
    {
        follower.OnBlock();
        if (_request is null && _offers.Count + _approvals.Count == 0)
        {
            return;
        }

        // After a locked block, or after catching up, the recovery block is still to be signed.
        bool isRecovered = output.Append.Exists(each =>
            RecoveryBlocks.PlanOf(each.Applied.Block)?.KeyOf(options.Self) is { } key
            && key == _request?.Key.Key);
        bool keptLockedBlock = output.Append is [var first, ..]
            && first.Applied.Digest == _signedLock;
        _offers.Clear();
        _approvals.Clear();

        // The operator chose the participants among other members, and would now leave some out.
        bool isOutdated = !State.Members.Keys.SequenceEqual(_membersAtRequest);
        if (_request is null || isRecovered || isOutdated || (_own is null && !keptLockedBlock))
        {
            Cancel();
            return;
        }

        MakeOffer();
    }

    private void MakeOffer()
    {
        ReplicatorInput.Recover request = _request!;
        int round = follower.Signed is { } signed ? signed.Proposal.Round + 1
            : request.IsBreak ? 1
            : 0;
        _own = new Offer(
            [.. request.Participants], State.Height, State.Tip, round, clock.NextBlock(State),
            request.Key, consensus.Lock);
        _offeredAtMs = clock.NowMs;
        _progress = (null, [.. request.Participants.Remove(options.Self)], null);
    }

    private void Resend(OutputBuilder output)
    {
        _resendAtMs = clock.NowMs + ReplicationLimits.RecoveryResendMs;
        if (_own is not null
            && clock.NowMs - _offeredAtMs > ReplicationLimits.RecoveryPlanAgeMsMax / 2)
        {
            MakeOffer();
        }

        Review();
        if (_own is { } own && WhyNotOffered(own) is null)
        {
            Send(null, own, output);
        }

        if (follower.Signed is { } signed && !follower.IsContested)
        {
            _signedLock = signed.Proposal.Endorsed?.Digest;
            Send(null, signed, output);
            TryComplete(output);
        }
    }

    /// <summary>Works out what this node could sign now.</summary>
    private void Review()
    {
        if (_own is null)
        {
            _progress = (null, [], null);
            return;
        }

        // The node keeps voting until it signs, so its lock can change.
        Offer own = _own = _own with { Lock = consensus.Lock };
        if (WhyNotOffered(own) is { } problem)
        {
            _progress = (null, [], problem);
            return;
        }

        ImmutableArray<CompanyId> unheard = Unheard();
        _progress = unheard.IsEmpty && consensus.HasBegun ? Draft(own) : (null, unheard, null);
    }

    private string? WhyNotOffered(Offer own)
    {
        if (!own.Participants.Contains(options.Self))
        {
            return $"the participants must include this company, {options.Self}";
        }

        if (own.Participants.Where(each => !State.Members.ContainsKey(each)).ToList()
            is [var outsider, ..])
        {
            return $"{outsider} is not a member at block {State.Height}";
        }

        if (follower.Signed is not null && follower.Record.Rival is { } rival)
        {
            return $"a quorum has certified block {State.Height + 1}, with the digest {rival}";
        }

        return Signer is null ? "this node does not hold the identity key on the ledger" : null;
    }

    /// <summary>
    /// Lists the reachable members that may have a block that this node lacks. One that never
    /// delivers it only delays the recovery.
    /// </summary>
    private ImmutableArray<CompanyId> Unheard() =>
        clock.NowMs - _offeredAtMs >= ReplicationLimits.RecoveryCatchUpMs
            ? []
            :
            [
                .. State.Members.Keys.Where(each => each != options.Self
                    && _reachable.Contains(each)
                    && _positions.GetValueOrDefault(each, long.MaxValue) > State.Height),
            ];

    private (CheckedProposal?, ImmutableArray<CompanyId>, string?) Draft(Offer own)
    {
        ImmutableSortedDictionary<CompanyId, Offer> offers = _offers
            .Where(each => own.Participants.Contains(each.Key) && each.Value.Tip == own.Tip
                && each.Value.Participants.SequenceEqual(own.Participants))
            .ToImmutableSortedDictionary().SetItem(options.Self, own);
        int round = offers.Values.Max(each => each.Round);

        // A participant that has signed can no longer change its block, so the others join it.
        string? problem = null;
        foreach (Approval approval in own.Participants.Select(_approvals.GetValueOrDefault)
            .OfType<Approval>().Where(each => each.Proposal.Round >= round))
        {
            if (_drafts.Check(own, approval.Proposal) is { } signed)
            {
                return (signed, [], null);
            }

            problem = _drafts.Problem;
        }

        ImmutableArray<CompanyId> awaited = [.. own.Participants.Except(offers.Keys)];
        if (!awaited.IsEmpty)
        {
            return (null, awaited, problem ?? Disagreement(own, awaited));
        }

        return _drafts.Build(own, offers) is { } built
            ? (built, [], null)
            : (null, [], _drafts.Problem);
    }

    private string? Disagreement(Offer own, ImmutableArray<CompanyId> awaited)
    {
        foreach ((CompanyId company, Offer offer) in _offers.Where(x => awaited.Contains(x.Key)))
        {
            if (!offer.Participants.SequenceEqual(own.Participants))
            {
                return $"{company} names the participants {string.Join(", ", offer.Participants)}";
            }

            if (offer.Height == own.Height)
            {
                return $"{company} has a different block {own.Height}";
            }
        }

        return null;
    }

    private bool IsSignedBy(CompanyId company, Approval approval) =>
        approval.Proposal.Height == State.Height + 1
        && options.Verify(
            State.Members[company].IdentityKey,
            approval.Proposal.Certify(approval.Digest, []).RecoveryMessage(State.Network),
            approval.Signature);

    private byte[]? SignatureOf(CompanyId company, Approval own)
    {
        Approval? approval = company == options.Self ? own : _approvals.GetValueOrDefault(company);
        return approval is not null
            && (approval.Digest, approval.Proposal.Kind, approval.Proposal.Round)
                == (own.Digest, own.Proposal.Kind, own.Proposal.Round)
                ? approval.Signature
                : null;
    }

    private void TryComplete(OutputBuilder output)
    {
        if (follower.Signed is not { } own
            || own.Proposal.Participants.Any(each => SignatureOf(each, own) is null))
        {
            return;
        }

        Certificate certificate = own.Proposal.Certify(own.Digest, [
            .. own.Proposal.Participants.Select(x => new VoteSeal(x, SignatureOf(x, own)!)),
        ]);
        follower.Take(
            options.Self, new ConsensusMessage.Decided(own.Proposal.Value, certificate, null),
            output);
    }

    private RecoveryStatus Describe()
    {
        if (_own is { } own)
        {
            RecoveryDraft? draft = _progress.Draft is { } each
                ? DraftOf(each.Proposal, each.Digest)
                : null;
            return new(
                own.Participants, _progress.Awaited, draft, false, _progress.Problem,
                follower.Conflict);
        }

        if (follower.Signed is { } signed)
        {
            ImmutableArray<CompanyId> participants = signed.Proposal.Participants;
            return new(
                participants,
                [.. participants.Where(each => SignatureOf(each, signed) is null)],
                DraftOf(signed.Proposal, signed.Digest),
                true,
                null,
                follower.Conflict);
        }

        return follower.Conflict is { } conflict
            ? RecoveryStatus.Idle with { Conflict = conflict }
            : RecoveryStatus.Idle;
    }

    private RecoveryDraft DraftOf(RecoveryProposal proposal, Digest digest) => new(
        proposal.Kind, proposal.Height, digest, State.Tip, proposal.Participants,
        RecoveryPlan.RemovedBy(proposal.Participants, State.Members),
        proposal.Endorsed is not null);
}
