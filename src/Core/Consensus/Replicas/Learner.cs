using Tomada.Primitives;

namespace Tomada.Consensus;

/// <summary>Learns what was decided, in whatever ballot: my own does not matter here.</summary>
internal sealed class Learner(ReplicaCore core)
{
    /// <summary>
    /// Decides when a quorum accepted one digest in one ballot and I hold value and proof.
    /// </summary>
    public void TryDecide(int ballot, Digest digest)
    {
        HeightState now = core.Now;
        if (now.IsDecided || now.FindValue(digest) is not { } value
            || now.Accepts.Certify(VoteType.Accept, now.Height, ballot, digest, now.Quorum)
                is not { } certificate)
        {
            return;
        }

        // Without J the proof is incomplete; a peer that has it sends the decision.
        Justification? justification = now.JustificationOf(ballot, digest);
        if (ballot == 0 || justification is not null)
        {
            Decide(value, new ConsensusMessage.Decided(value.Bytes, certificate, justification));
        }
    }

    /// <summary>Decides by the proof of another.</summary>
    public void OnDecided(CompanyId from, ConsensusMessage.Decided decided)
    {
        HeightState now = core.Now;
        Certificate certificate = decided.Certificate;
        if (core.Rules.DigestOf(decided.Value) is not { } digest || digest != certificate.Digest)
        {
            core.Out.Refuse(from, RefusalReason.MalformedValue, "decided");
        }
        else if (
            !certificate.IsValid(now.Members, core.Verifier, VoteType.Accept, now.Quorum))
        {
            core.Out.Refuse(from, RefusalReason.BadCertificate, "decided");
        }
        else if (!IsJustified(decided))
        {
            core.Out.Refuse(from, RefusalReason.BadJustification, "decided");
        }
        else
        {
            Decide(now.AddValue(digest, decided.Value), decided);
        }
    }

    private bool IsJustified(ConsensusMessage.Decided decided)
    {
        HeightState now = core.Now;
        Certificate certificate = decided.Certificate;
        if (certificate.Ballot == 0)
        {
            return true;
        }

        return decided.Justification is { } proof
            && proof.Height == certificate.Height && proof.Ballot == certificate.Ballot
            && proof.Allows(certificate.Digest)
            && proof.IsValid(now.Members, core.Verifier, now.Quorum);
    }

    private void Decide(KnownValue value, ConsensusMessage.Decided proof)
    {
        HeightState now = core.Now;
        ValueCheck check =
            value.Checked ?? core.Rules.Check(value.Bytes, core.LedgerNow, fresh: false);
        now.IsDecided = true;
        core.Uplink.OnDecided(now.Height, core.WallMs);
        if (check is ValueCheck.CheckedValue known && known.Digest == value.Digest
            && known.Height == now.Height && known.Previous == now.Previous
            && known.Time > now.PreviousTime)
        {
            value.Checked = known;
            core.Out.Decided = new Decision(known, proof);
        }
        else
        {
            core.Out.Unrepeatable = (check as ValueCheck.Refused)?.Reason
                ?? "it does not follow this node's last block";
        }
    }
}
