using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Replication;
using Tomada.Simulation.Consensus;

namespace Tomada.Simulation.Recovery;

/// <summary>Checks the guarantees R1 to R6 of spec/consensus.md on every honest output.</summary>
internal sealed class RecoveryOracles(RecoveryWorld world)
{
    // Every certificate that an honest node has appended, also if it was restored since.
    private readonly Dictionary<long, List<Certificate>> _appended = [];
    private readonly Dictionary<(int Node, long Height), RecoveryMessage.Approval> _signed = [];

    /// <summary>
    /// The height that some honest member had at the outage and can deliver throughout; 0 if links
    /// fail.
    /// </summary>
    public long DeliverableHeight { get; set; }

    public void Check(RecoveryNode node, ReplicatorOutput output)
    {
        if (world.IsLiar(node))
        {
            return;
        }

        foreach (DurableRecord vote in output.Votes)
        {
            ViolationException.Unless(
                !_signed.ContainsKey((node.Number, vote.Height)),
                $"R4 {node.Company} votes at height {vote.Height} after signing a recovery");
        }

        foreach (OutgoingMessage each in output.Send)
        {
            if (each.Message is PeerMessage.Recovering { Message: RecoveryMessage.Approval signed })
            {
                CheckSignature(node, signed);
            }
        }

        foreach (AppendedBlock block in output.Append)
        {
            world.Note(() => $"{node.Company} appends {block.Proof.Height} "
                + $"{block.Applied.Digest.ToShortString()} {block.Proof.Certificate.Recovery}");
            CheckBlock(node, block);
        }

        ViolationException.Unless(
            node.Replicator!.Halt is null, $"{node.Company} stands still: {node.Replicator.Halt}");
    }

    /// <summary>R6: a member on another chain reports it. The ledger's invariants hold.</summary>
    public void CheckEnd(RecoveryNode recovered)
    {
        Invariants.Check(recovered.Replicator!.State);
        foreach (RecoveryNode node in world.Nodes.Where(each => !world.IsLiar(each)))
        {
            if (!AreOneChain(node, recovered))
            {
                ViolationException.Unless(
                    node.Replicator!.Recovery.Conflict is not null,
                    $"R6 {node.Company} has another chain than {recovered.Company}, silently");
                world.Faults.Met(RecoverySimulation.ForeignReported);
            }
        }
    }

    /// <summary>Returns whether one node's chain is the beginning of the other's.</summary>
    public static bool AreOneChain(RecoveryNode one, RecoveryNode other) =>
        Math.Min(one.Disk.Blocks.Count, other.Disk.Blocks.Count) is var shared
        && (shared == 0 || DigestAt(one, shared) == DigestAt(other, shared));

    private static Digest? DigestAt(RecoveryNode node, long height) =>
        height <= node.Disk.Blocks.Count
            ? node.Disk.Blocks[(int)height - 1].Certificate.Digest
            : null;

    private static bool HasAccepted(RecoveryNode node, Certificate decision) =>
        node.Disk.Votes.Exists(row => row.Kind == DurableKind.Accepted
            && row.Height == decision.Height && row.Ballot == decision.Ballot
            && Tomada.Consensus.Lock.Codec.Decode(row.Bytes).Digest == decision.Digest);

    private void CheckSignature(RecoveryNode node, RecoveryMessage.Approval signed)
    {
        (long height, int round) = (signed.Proposal.Height, signed.Proposal.Round);
        ViolationException.Unless(
            node.Signed.Contains(signed.Digest),
            $"R1 {node.Company} signs a block that its operator has not confirmed");
        if (_signed.TryGetValue((node.Number, height), out RecoveryMessage.Approval? before)
            && (before.Digest, before.Proposal.Round) != (signed.Digest, round))
        {
            ViolationException.Unless(
                round > before.Proposal.Round && signed.Proposal.Kind == RecoveryKind.Break,
                $"R5 {node.Company} signs a second block {height} that is not a later break");
            world.Faults.Met(RecoverySimulation.StartedOver);
        }

        _signed[(node.Number, height)] = signed;
        ViolationException.Unless(
            height > DeliverableHeight,
            $"R2 {node.Company} signs block {height}, but a reachable member has that height");
    }

    private void CheckBlock(RecoveryNode node, AppendedBlock block)
    {
        Certificate certificate = block.Proof.Certificate;
        ViolationException.Unless(
            block.Applied.Seal.Time.UnixMs <= world.Now.UnixMs + ReplicationLimits.ClockToleranceMs,
            $"block {certificate.Height} is dated in the future");
        if (!_appended.TryGetValue(certificate.Height, out List<Certificate>? known))
        {
            _appended[certificate.Height] = known = [];
        }

        if (certificate.Recovery is { } kind)
        {
            CheckConsent(node, block, kind);
            if (known.Exists(each => each.Recovery is null && each.Digest == certificate.Digest))
            {
                world.Faults.Met(RecoverySimulation.DecidedKept);
            }
        }

        if (!known.Exists(each =>
            (each.Digest, each.Recovery) == (certificate.Digest, certificate.Recovery)))
        {
            known.Add(certificate);
        }

        foreach (Certificate recovery in known.Where(each => each.Recovery is not null))
        {
            foreach (Certificate other in known.Where(each => each.Digest != recovery.Digest))
            {
                CheckReplaced(recovery, other);
            }
        }
    }

    private void CheckConsent(RecoveryNode node, AppendedBlock block, RecoveryKind kind)
    {
        Certificate certificate = block.Proof.Certificate;
        LedgerState after = block.Applied.After;
        bool isRecovery = RecoveryBlocks.PlanOf(block.Applied.Block) is not null;
        bool isAllowed = kind == RecoveryKind.Resume
            ? certificate.Seals.Length >= Quorum.Votes(after.Members.Count)
            : node.Signed.Contains(certificate.Digest)
                || node.Accepted.Contains(certificate.Digest);
        ViolationException.Unless(
            isAllowed, $"R1 {node.Company} follows a minority's block {certificate.Height}");
        world.Faults.Met(!isRecovery ? RecoverySimulation.LockKept
            : kind == RecoveryKind.Resume ? RecoverySimulation.Resumed
            : RecoverySimulation.Broken);
    }

    /// <summary>Checks a recovery against another block that was appended at its height.</summary>
    private void CheckReplaced(Certificate recovery, Certificate other)
    {
        ViolationException.Unless(
            recovery.Recovery != RecoveryKind.Resume || other.Recovery != RecoveryKind.Resume,
            $"R5 two resumes take effect at height {recovery.Height}");
        foreach (RecoveryNode signer in world.Nodes.Where(each => !world.IsLiar(each)
            && recovery.Seals.Any(seal => seal.Company == each.Company)))
        {
            ViolationException.Unless(
                DigestAt(signer, other.Height) != other.Digest
                    || signer.Accepted.Contains(other.Digest)
                    || (other.Recovery == RecoveryKind.Break && other.Ballot > recovery.Ballot),
                $"R3 {signer.Company} has another block {other.Height} than the one it signed");
            ViolationException.Unless(
                other.Recovery is not null || !HasAccepted(signer, other),
                $"R3 a recovery replaces block {other.Height}, which was decided and which "
                    + $"{signer.Company} had locked");
        }
    }
}
