using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>
/// Closes the roaming partners' month in which the node lost data. Staff may have closed and
/// invoiced it already, so later sales need another invoice number.
/// </summary>
internal sealed class LostMonth(
    HandlerLedger ledger, NodeStore store, EmspService emsp, DriverBills bills)
{
    private static readonly TimeSpan s_historyWait = TimeSpan.FromSeconds(5);
    private static readonly Backoff s_retry = new(s_historyWait, HealthLimits.InvoicesPeriod);

    public void AddWorkers(Supervisor tasks)
    {
        (DataLoss gap, DataLoss empty) = (store.Gaps.LastLong, store.Gaps.EmptyStart);
        if (gap != default)
        {
            tasks.Add(new Worker("restored month", ct => CloseAsync(gap, ct)) { Retry = s_retry });
        }

        if (empty.IsAfterGenesis(ledger.State()))
        {
            tasks.Add(new Worker("lost month", ct => CloseIfSoldAsync(empty, ct))
            {
                Retry = s_retry,
            });
        }
    }

    /// <summary>A new member also starts with an empty directory, but had no EVSE before.</summary>
    private async Task<Due> CloseIfSoldAsync(DataLoss empty, CancellationToken ct)
    {
        // A block that the history has yet to read may hold an earlier EVSE.
        bool isWhole = store.History
            .Hole(HistoryPart.Entries, store.History.Newest, store.Chain.KeptHeight) is null;
        if (store.History.Read(db => CurrentRows.FindFirst(db, ledger.Self)) is not { } first)
        {
            return Due.In(s_historyWait);
        }

        if (empty.MayInclude(ledger.State(), first))
        {
            store.Gaps.Add(new(FromMs: 0, empty.UntilMs!.Value, IsBrief: false));
            return await CloseAsync(empty, ct);
        }

        return isWhole ? Due.Done : Due.In(s_historyWait);
    }

    private async Task<Due> CloseAsync(DataLoss loss, CancellationToken ct)
    {
        Timestamp at = loss.EndIn(ledger.State());
        BillMonth month = BillMonth.Of(ledger.State(), at < ledger.Now() ? at : ledger.Now());
        await bills.CloseOutsideAsync(month.Plus(-1), ct);
        await bills.CloseOutsideAsync(month, ct);
        if (emsp.Bills.Read(rows => rows.Outside.FindClosed()) < month.Number)
        {
            // This data has no partner, but the lost data may have had one.
            await emsp.Bills.WriteAsync(rows => rows.Outside.Close(month.Number, at), ct);
        }

        return Due.Done;
    }
}
