using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp.Cdrs;

/// <summary>
/// Catches up on the charges that the company owes as eMSP, and that were archived before the node
/// had seen them, as during an outage. Every step can be repeated.
/// </summary>
internal sealed class ArchivedCharges(
    HandlerLedger ledger, ILogger logger, EmspService? emsp, SignedValueService? signed)
{
    private readonly LedgerSubmitter _submitter = new(ledger);

    /// <summary>Notes a batch's charges for drivers and backends, and checks its unseen CDRs.
    /// </summary>
    public async Task TakeAsync(BatchContent batch, CancellationToken ct)
    {
        ArchivedRecord[] records = [.. batch.Records.Select((_, at) => batch.Read(at))];
        Cdr[] cdrs = [.. records.SelectMany(each => each.Cdrs).Where(x => x.Home == ledger.Self)];
        if (emsp is not null)
        {
            await (cdrs.Length == 0
                ? Task.CompletedTask
                : emsp.NoteCdrsAsync([.. cdrs.Select(each => each.Session)], ct));
            await emsp.NoteFeesAsync(records.SelectMany(each => each.Broken), ct);
            await emsp.Backends.NoteAsync(
                cdrs.Where(each => each.Voucher is null).Select(each => each.Session.Leg)
                    .Union(records.SelectMany(each => each.Broken)
                        .Where(each => each.Home == ledger.Self).Select(each => each.Leg)),
                ct);
        }

        await Task.WhenAll(
            cdrs.Where(each => each.AcknowledgedAt is null).Select(x => CheckAsync(x.Session, ct)));
    }

    private async Task CheckAsync(SessionId id, CancellationToken ct)
    {
        while (await TryCheckAsync(id, ct) is { } wait)
        {
            await Task.Delay(wait, ledger.Wall, ct);
        }
    }

    /// <summary>Disputes a CDR if there is a reason. Returns the time until the next try.</summary>
    private async Task<TimeSpan?> TryCheckAsync(SessionId id, CancellationToken ct)
    {
        LedgerState state = ledger.StateWith(id.Leg);
        if (state.Cdrs.GetValueOrDefault(id) is not { AcknowledgedAt: null } cdr
            || !DisputeOffer.Stands(state, ledger.Self, id, cdr.Total.Currency))
        {
            return null;
        }

        SignedReview review = signed?.Review(state, cdr) ?? default;
        if (review.IsPending)
        {
            return EmspLimits.SignedValuesWait;
        }

        int powerW = cdr.Voucher is null ? 0 : emsp?.Find(id.Leg)?.PowerW ?? 0;
        if (ClearingHandler.FindDispute(state, cdr, powerW, review.Dispute) is not { } dispute)
        {
            return null;
        }

        SubmitResult result = await _submitter.SubmitAsync($"{id}", dispute, ct);
        if (result.Outcome?.IsApplied == true && dispute != review.Dispute)
        {
            ClearingHandler.LogDisputed(
                logger, id, cdr.Evse, cdr.EnergyWh, cdr.Period, dispute.Admitted);
        }

        return result.Outcome is null ? result.RetryIn : null;
    }
}
