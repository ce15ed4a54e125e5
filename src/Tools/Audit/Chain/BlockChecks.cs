using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Audit;

/// <summary>
/// The signatures of a block: each transaction's, and the quorum behind the block before, as the
/// seal holds it or, above ballot 0 and at the tip, as the mirror does.
/// </summary>
/// <param name="mirror">Where certificates are.</param>
/// <param name="network">The network id.</param>
/// <param name="verifyTransaction">Checks a transaction's signature.</param>
/// <param name="verifyVote">Checks a vote's.</param>
/// <param name="queue">Takes the checks.</param>
internal sealed class BlockChecks(
    MirrorFolder mirror,
    Digest network,
    VerifySignature verifyTransaction,
    VerifySignature verifyVote,
    CheckQueue queue)
{
    private readonly VoteVerifier _votes = new(network, verifyVote);
    private LogBlock? _before;

    /// <summary>Transactions seen.</summary>
    public long Transactions { get; private set; }

    /// <summary>Hands the checks of a block to the queue.</summary>
    /// <param name="block">The block.</param>
    /// <param name="trail">Who the members are before it.</param>
    public void Add(LogBlock block, MembershipTrail trail)
    {
        SharedSignatures signatures = new(verifyTransaction);
        for (int i = 0; i < block.Transactions.Length; i++)
        {
            if (block.Transactions[i] is { } transaction)
            {
                Transactions++;
                AddTransaction(
                    transaction, trail.SignerOf(transaction.Content), signatures,
                    block.Seal.Height, block.FirstIndex + i);
            }
        }

        if (_before is { } before)
        {
            AddCertificate(before, block);
        }
        else if (block.Seal.Certificate is not null)
        {
            queue.Add(() => Of(
                block,
                "the header of the first block has a certificate, but there is no previous block"));
        }

        _before = block;
    }

    /// <summary>The newest block, which no seal follows.</summary>
    public void AddTip()
    {
        if (_before is { } tip)
        {
            queue.Add(() => CheckFile(tip, null));
        }
    }

    private static Finding Of(LogBlock block, string what) => new(
        FindingClass.Certificate, what, "I13", block.Seal.Height,
        block.FirstIndex + block.Block.Entries.Length - 1);

    private void AddTransaction(
        SignedTransaction transaction,
        MemberRecord? signer,
        SharedSignatures signatures,
        long height,
        long index) =>
        queue.Add(() =>
        {
            CompanyId company = transaction.Content.Company;
            string? wrong =
                transaction.Content.Network != network
                    ? "the transaction belongs to another network"
                : signer is null ? $"{company} has never been a member"
                : transaction.IsSignedBy(signer.IdentityKey, signatures.Verify) ? null
                : $"not signed by {company}'s identity key";
            return wrong is null
                ? null
                : new Finding(FindingClass.Signature, wrong, "I11", height, index);
        });

    private void AddCertificate(LogBlock before, LogBlock block) => queue.Add(() =>
    {
        if (block.Seal.Certificate is not { } bytes)
        {
            // The participants of a recovery may hold different certificates for its parent.
            return block.Recovery is not null ? CheckFile(before, block) : Of(
                before,
                $"the header of block {block.Seal.Height} has no certificate for this block");
        }

        if (!Certificate.Codec.TryDecode(bytes, out Certificate? certificate, out string? why))
        {
            return Of(before, $"the certificate in the next block header is invalid: {why}");
        }

        if (certificate.Recovery is not null || before.Recovery is not null)
        {
            return CheckRecovery(before, certificate, block);
        }

        if (certificate.Height != before.Seal.Height || certificate.Digest != before.Digest
            || !certificate.IsValid(before.Members, _votes, VoteType.Accept))
        {
            return Of(
                before,
                "the certificate in the next block header does not have valid votes from "
                    + $"{before.Members.Q} of the {before.Members.N} members");
        }

        return certificate.Ballot == 0 ? null : CheckFile(before, block);
    });

    /// <summary>Checks a certificate that members signed with their identity keys.</summary>
    private Finding? CheckRecovery(LogBlock block, Certificate certificate, LogBlock? next)
    {
        if (!RecoveryProof.Fits(certificate, block.Block)
            || !new BlockProof(certificate, null)
                .Proves(block.Digest, block.Seal.Height, block.Members, _votes, [block.Digest]))
        {
            return Of(block, "the recovery is not signed by the identity keys that it needs");
        }

        // The chain reader reports a break's recovery block, whose digest covers its parent too.
        bool isReported = block.Recovery is not null || next?.Recovery?.Kind == RecoveryKind.Break;
        return certificate.Recovery != RecoveryKind.Break || isReported
            || mirror.AcceptedBreaks.Contains(block.Digest)
            ? null
            : AuditRecovery.Unaccepted(
                "The participants of a break kept this block without a quorum's votes.",
                block.Seal.Height, block.Digest);
    }

    private Finding? CheckFile(LogBlock block, LogBlock? next)
    {
        string file = mirror.CertificateFile(block.Seal.Height);
        if (MirrorFolder.TryRead(file) is not { } bytes)
        {
            return new Finding(
                FindingClass.Missing,
                $"{file} is missing. Run 'tomada audit mirror' again to fetch it",
                "I13",
                block.Seal.Height);
        }

        if (!BlockProof.Codec.TryDecode(bytes, out BlockProof? proof, out string? why))
        {
            return new Finding(
                FindingClass.Encoding, $"{file}: {why}", "I13", block.Seal.Height);
        }

        if (proof.Certificate.Recovery is not null || block.Recovery is not null)
        {
            return CheckRecovery(block, proof.Certificate, next);
        }

        return proof.Proves(block.Digest, block.Seal.Height, block.Members, _votes)
            ? null
            : Of(
                block,
                $"{file} does not have valid votes from {block.Members.Q} of the {block.Members.N} "
                    + "members, or lacks the promises that a ballot above 0 needs");
    }
}
