using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Primitives;

namespace Tomada.Node.Judging;

/// <summary>
/// Upholds the company's disputed charges to which staff have not responded. The ledger would
/// credit them for good, while staff can still credit an upheld charge.
/// </summary>
internal sealed partial class DisputeResponder(HandlerLedger ledger, ILogger logger)
{
    /// <summary>Responses in flight, so that a flood of disputes delays no reservation.</summary>
    private const int InFlightMax = 16;

    private readonly LedgerSubmitter _submitter = new(ledger);

    public Worker CreateWorker() =>
        Worker.Every("responses to disputes", HealthLimits.DeadlineSearchPeriod, RespondAsync);

    public async Task RespondAsync(CancellationToken ct)
    {
        Timestamp now = ledger.Now();
        IEnumerable<Dispute> due =
            from each in OpenDispute.List(ledger.State(), DisputeState.AwaitsOwner)
            where each.Dispute.Creditor == ledger.Self
            where each.UpheldAt <= now && now < each.Until
            select each.Dispute;
        foreach (Dispute[] batch in due.Chunk(InFlightMax))
        {
            await Task.WhenAll(batch.Select(each => UpholdAsync(each, ct)));
        }
    }

    private async Task UpholdAsync(Dispute dispute, CancellationToken ct)
    {
        // There is no evidence beyond the charge itself.
        SubmitResult result = await _submitter.SubmitAsync(
            $"uphold {dispute.Session}", new UpholdCdr(dispute.Session, Digest.Zero), ct);
        if (result.Outcome is { IsApplied: true })
        {
            LogUpheld(logger, dispute.Session, dispute.Debtor);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Upheld charge {Charge}, because staff have not responded to the dispute of "
            + "{Debtor}")]
    private static partial void LogUpheld(ILogger logger, ChargeId charge, CompanyId debtor);
}
