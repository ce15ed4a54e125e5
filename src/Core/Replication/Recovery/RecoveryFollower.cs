using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>
/// Decides which block this node appends when a recovery is involved: a block with a recovery
/// certificate, or any block at a height for which this node has signed one. It owns the
/// <see cref="RecoveryRecord"/> (spec/consensus.md, Recovery).
/// </summary>
internal sealed class RecoveryFollower
{
    private readonly ConsensusRunner _consensus;
    private readonly CatchUp _catchUp;
    private readonly ReplicaClock _clock;
    private readonly VoteVerifier _verifier;
    private readonly SortedDictionary<CompanyId, long> _nextCheckMs = [];
    private ImmutableSortedSet<CompanyId> _reachable = [];
    private long _announceAtMs;

    // Accepted since the newest signature. An older acceptance must not override a signature.
    private Digest? _chosen;

    public RecoveryFollower(
        ReplicatorOptions options, ConsensusRunner consensus, CatchUp catchUp, ReplicaClock clock)
    {
        _consensus = consensus;
        _catchUp = catchUp;
        _clock = clock;
        _verifier = new VoteVerifier(State.Network, options.Verify);
        Record = options.Recovery;
        consensus.SignedHeight = Record.Signed?.Proposal.Height;
    }

    public RecoveryRecord Record { get; private set; }

    public RecoveryConflict? Conflict
    {
        get => field ?? (Signed is not null && Record.Rival is { } rival
            ? Rivalry(rival, null, [])
            : null);
        private set;
    }

    /// <summary>This node's signature for the next height, if there is one.</summary>
    public RecoveryMessage.Approval? Signed =>
        Record.Signed?.Proposal.Height == State.Height + 1 ? Record.Signed : null;

    /// <summary>Whether a certified rival keeps the signed block from being appended.</summary>
    public bool IsContested =>
        Signed is { } signed && Record.Rival is not null && _chosen != signed.Digest;

    private LedgerState State => _consensus.Tip.State;

    /// <summary>Records a signature. This node casts no further vote at that height.</summary>
    public void Bind(RecoveryMessage.Approval signed, OutputBuilder output)
    {
        _chosen = null;
        Save(Record with { Signed = signed, Rival = null }, output);
        _consensus.StopVoting(signed.Proposal.Height, output);
    }

    /// <summary>Records that the operator accepts a block, and asks the peers for it.</summary>
    public void Accept(Digest digest, OutputBuilder output)
    {
        _chosen = digest;
        Save(digest == Record.Rival ? Record : Record.Accepting(digest), output);
        output.Send.Add(new OutgoingMessage(null, new PeerMessage.BlockRequest(State.Height + 1)));
    }

    /// <summary>Sends the newest recovery blocks to each peer that connects.</summary>
    public void Reach(ImmutableSortedSet<CompanyId> peers, OutputBuilder output)
    {
        Announce(peers.Except(_reachable), output);
        _reachable = peers;
    }

    /// <summary>Repeats the recovery blocks, for a peer that was still behind them.</summary>
    public void OnTick(OutputBuilder output)
    {
        if (_clock.NowMs >= _announceAtMs)
        {
            _announceAtMs = _clock.NowMs + ReplicationLimits.RecoveryAnnounceMs;
            Announce(_reachable, output);
        }
    }

    /// <summary>Returns whether this class, and not consensus, must handle the block.</summary>
    public bool Handles(ConsensusMessage.Decided block) =>
        block.Certificate.Recovery is not null || block.Height == Signed?.Proposal.Height;

    /// <summary>Appends the block if it is certified and this node may follow it.</summary>
    public void Take(CompanyId from, ConsensusMessage.Decided decided, OutputBuilder output)
    {
        Certificate certificate = decided.Certificate;
        if (decided.Height > State.Height + 1)
        {
            _catchUp.Heard(from, decided.Height);
            return;
        }

        if (!SealedBlock.TryRead(decided.Value, out SealedBlock? block)
            || block.Digest != certificate.Digest || block.Seal.Height != decided.Height
            || !RecoveryProof.Fits(certificate, block.Block))
        {
            Refuse(from, decided, "does not match its certificate", output);
        }
        else if (block.Seal.Previous != State.Tip)
        {
            CheckForeign(from, block, certificate);
        }
        else if (!BlockProof.Of(decided).Proves(
            block.Digest, State.Height + 1, _consensus.Tip.Members, _verifier, [block.Digest]))
        {
            Refuse(from, decided, "has no valid certificate", output);
        }
        else if (MayFollow(certificate))
        {
            Append(block, decided, output);
        }
        else
        {
            Hold(certificate, output);
        }
    }

    /// <summary>Updates the conflict after the chain has grown.</summary>
    public void OnBlock()
    {
        if (Conflict is not { } conflict)
        {
            return;
        }

        ImmutableArray<CompanyId> signers = [.. conflict.Signers.Where(State.Members.ContainsKey)];
        Conflict = signers.IsEmpty
            ? null
            : Foreign(conflict.Height, conflict.Digest, conflict.Kind, signers);
    }

    private static void Refuse(
        CompanyId from, ConsensusMessage.Decided block, string why, OutputBuilder output) =>
        output.Refusals.Add(
            new RefusedInput(from, "recovery.certificate", $"block {block.Height} {why}"));

    private bool MayFollow(Certificate certificate)
    {
        bool isBreak = certificate.Recovery == RecoveryKind.Break;
        if (Signed is not { } signed)
        {
            return !isBreak || Record.Accepted.Contains(certificate.Digest);
        }

        if (_chosen == certificate.Digest)
        {
            return !isBreak || _chosen != Record.Rival;
        }

        // Other participants may follow the signed block already, so this node cannot leave it.
        if (certificate.Digest != signed.Digest || Record.Rival is not null)
        {
            return false;
        }

        return !isBreak || (certificate.Ballot == signed.Proposal.Round && certificate.Seals
            .Select(each => each.Company).SequenceEqual(signed.Proposal.Participants));
    }

    private void Append(SealedBlock block, ConsensusMessage.Decided decided, OutputBuilder output)
    {
        if (!_consensus.TryAppend(decided, output))
        {
            return;
        }

        if (Conflict?.CanAccept == true && (Conflict.Digest == block.Digest || _chosen is not null))
        {
            Conflict = null;
        }

        _chosen = null;
        RecoveryRecord record = Record.Signed?.Proposal.Height > decided.Height
            ? Record
            : Record with { Signed = null, Rival = null };
        bool isRecovery = RecoveryBlocks.PlanOf(block.Block) is not null;
        record = isRecovery ? record.Keeping(decided) : record;
        Save(
            decided.Certificate.Recovery == RecoveryKind.Break
                ? record.Accepting(block.Digest)
                : record,
            output);
        if (isRecovery)
        {
            Announce(_reachable, output);
        }
    }

    /// <summary>Reports a validly signed next block that needs the operator's decision.</summary>
    private void Hold(Certificate certificate, OutputBuilder output)
    {
        if (certificate.Digest == Signed?.Digest)
        {
            return;
        }

        ImmutableArray<CompanyId> signers = [.. certificate.Seals.Select(each => each.Company)];
        if (certificate.Recovery == RecoveryKind.Break)
        {
            Report(new RecoveryConflict(
                certificate.Height, certificate.Digest, RecoveryKind.Break, signers, true,
                $"{string.Join(", ", signers)} signed a break of the ledger at block "
                + $"{certificate.Height}, with the digest {certificate.Digest}. This node does "
                + "not follow it. Confirm the digest with their operators before you accept it."));
            return;
        }

        if (Record.Rival is null)
        {
            Save(Record with { Rival = certificate.Digest }, output);
        }

        Conflict = Rivalry(certificate.Digest, certificate.Recovery, signers);
    }

    /// <summary>
    /// Reports a recovery block that is not on this node's chain. Only the current identity keys of
    /// current members count, and the node keeps running. Otherwise retired keys, or one member,
    /// could halt the network.
    /// </summary>
    private void CheckForeign(CompanyId from, SealedBlock block, Certificate certificate)
    {
        if (RecoveryBlocks.PlanOf(block.Block) is not { } plan)
        {
            return;
        }

        if (State.MemberHistory.TryGetValue(block.Seal.Height, out ConcludedChange? own)
            && own.Proposal == new MemberChange.Recover(plan).Id && own.At == block.Seal.Time)
        {
            return;
        }

        if (_clock.NowMs < _nextCheckMs.GetValueOrDefault(from, long.MinValue))
        {
            return;
        }

        _nextCheckMs[from] = _clock.NowMs + ReplicationLimits.RecoveryResendMs;
        byte[] message = certificate.RecoveryMessage(State.Network);
        ImmutableArray<CompanyId> signers =
        [
            .. certificate.Seals
                .Where(each => State.Members.TryGetValue(each.Company, out MemberRecord? member)
                    && _verifier.Verify(member.IdentityKey, message, each.Signature))
                .Select(each => each.Company).Distinct(),
        ];
        if (!signers.IsEmpty)
        {
            Report(Foreign(block.Seal.Height, block.Digest, plan.Kind, signers));
        }
    }

    /// <summary>Keeps the conflict with more signers, so that one member cannot hide it.</summary>
    private void Report(RecoveryConflict conflict)
    {
        if (Conflict is not { } known || known.Signers.Length <= conflict.Signers.Length)
        {
            Conflict = conflict;
        }
    }

    private static RecoveryConflict Foreign(
        long height, Digest digest, RecoveryKind? kind, ImmutableArray<CompanyId> signers) => new(
        height, digest, kind, signers, false,
        $"{string.Join(", ", signers)} signed a recovery at block {height}, with the digest "
        + $"{digest}, but this node has a different chain at that height. It cannot follow them. "
        + "Keep a copy of the data directory, and agree with the other operators which chain "
        + "continues.");

    private RecoveryConflict Rivalry(
        Digest digest, RecoveryKind? kind, ImmutableArray<CompanyId> signers) => new(
        State.Height + 1, digest, kind, signers, true,
        $"This node signed a recovery at block {State.Height + 1}, with the digest "
        + $"{Signed!.Digest}, but a quorum certified another block at that height, with the digest "
        + $"{digest}. It follows neither. Agree with the other operators which block continues, "
        + "and accept its digest.");

    private void Announce(IEnumerable<CompanyId> peers, OutputBuilder output)
    {
        foreach (ConsensusMessage.Decided block in Record.Blocks)
        {
            output.Send.AddRange(
                peers.Select(each => new OutgoingMessage(each, new PeerMessage.Voting(block))));
        }
    }

    private void Save(RecoveryRecord record, OutputBuilder output) =>
        output.Recovery = Record = record;
}
