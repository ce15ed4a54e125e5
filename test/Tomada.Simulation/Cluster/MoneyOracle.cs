using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Simulation.Consensus;

namespace Tomada.Simulation.Cluster;

/// <summary>
/// Counts what companies that differ about money really met, and judges that what was netted is
/// never netted again.
/// </summary>
/// <param name="faults">Where it is counted.</param>
/// <param name="isSomebodyDown">Whether a node is down at this moment.</param>
internal sealed class MoneyOracle(FaultTable faults, Func<bool> isSomebodyDown)
{
    private LedgerState? _before;

    /// <summary>Judges the next block of the chain.</summary>
    public void Grew(AppliedBlock applied)
    {
        foreach ((Entry entry, SignedTransaction? signed) in
            applied.Entries.Zip(applied.Transactions))
        {
            if (entry is TransactionEntry { Outcome: var outcome })
            {
                Met(outcome.Reason?.Code switch
                {
                    ReasonCode.PaymentsLate => ClusterFaults.DebtorRefused,
                    null when signed?.Content.Body is ConfirmPayment confirmed
                        && confirmed.ReferenceHash == Digest.Zero => ClusterFaults.OtherReference,
                    _ => null,
                });
            }

            bool isByRule = entry is RuleEntry;
            foreach (Effect effect in isByRule
                ? ((RuleEntry)entry).Effects
                : ((TransactionEntry)entry).Effects)
            {
                Met(KindOf(effect, isByRule));
            }
        }

        if (applied.After.Periods.Values.Any(period => period.Until == applied.Seal.Time)
            && isSomebodyDown())
        {
            Met(ClusterFaults.CutOffWhileDown);
        }

        JudgeNetted(applied.After);
        _before = applied.After;
    }

    private static string? KindOf(Effect effect, bool isByRule) => effect switch
    {
        DisputeEnded { End: DisputeState.Withdrawn } => ClusterFaults.DisputeWithdrawn,
        DisputeEnded { End: DisputeState.Credited } when isByRule => ClusterFaults.SilenceCredited,
        DisputeEnded { End: DisputeState.Credited } => ClusterFaults.DisputeCredited,
        DisputeEnded { End: DisputeState.Upheld } => ClusterFaults.DisputeUpheld,
        PaymentLate { State: PaymentState.Overdue } => ClusterFaults.PaymentOverdue,
        PaymentLate { State: PaymentState.Contested } => ClusterFaults.PaymentContested,
        PeriodClosed when isByRule => ClusterFaults.PeriodByRule,
        _ => null,
    };

    private void JudgeNetted(LedgerState after)
    {
        if (_before is not { } before)
        {
            return;
        }

        foreach (Dispute dispute in after.Of(Tables.Disputes).Values)
        {
            if (!before.Of(Tables.Disputes).TryGetValue(dispute.Session, out Dispute? known))
            {
                continue;
            }

            if (dispute.Corrects is not null && dispute.SettledIn != known.SettledIn)
            {
                Met(ClusterFaults.NettedCorrected);
            }

            // An open dispute can end after a period has netted its undisputed part.
            if (NettedParts(known).Except(NettedParts(dispute)).Any())
            {
                throw new ViolationException(
                    $"the credit of {dispute.Session} changed after it was netted");
            }
        }
    }

    private static IEnumerable<(int? Period, Claim Claim)> NettedParts(Dispute dispute) =>
        dispute.Parts().Where(each => each.SettledIn is not null)
            .Select(each => (each.SettledIn, each.Claim));

    private void Met(string? kind)
    {
        if (kind is not null)
        {
            faults.Met(kind);
        }
    }
}
