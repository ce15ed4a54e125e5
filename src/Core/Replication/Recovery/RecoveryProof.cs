using Tomada.Consensus;
using Tomada.Ledger;

namespace Tomada.Replication;

/// <summary>Checks that a certificate is of the kind that its block needs.</summary>
public static class RecoveryProof
{
    /// <summary>
    /// Returns whether the certificate suits the block. A recovery block needs the plan's kind and
    /// exactly its participants. Any other block can have any certificate. This checks no
    /// signature; <see cref="BlockProof.Proves"/> does.
    /// </summary>
    public static bool Fits(Certificate certificate, Block block) =>
        RecoveryBlocks.PlanOf(block) is not { } plan || Fits(certificate, plan);

    internal static bool Fits(Certificate certificate, RecoveryPlan plan) =>
        certificate.Recovery == plan.Kind
        && certificate.Seals.Select(each => each.Company).SequenceEqual(plan.Companies());
}
