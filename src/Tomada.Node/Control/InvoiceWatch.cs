using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>
/// Reports the invoices of the last closed period that are ready, but not issued. A company that
/// invoices elsewhere has entered no legal details, so it has none. The drafts for roaming partners
/// always count, because nobody pays without them.
/// </summary>
internal sealed class InvoiceWatch(Func<CancellationToken, Task<InvoiceListAnswer?>> listNewest)
{
    private volatile HealthFinding[] _found = [];

    public IEnumerable<HealthFinding> CheckHealth() => _found;

    /// <summary>Reads the invoices from the disk, which a health check must not do.</summary>
    public async Task RefreshAsync(CancellationToken ct)
    {
        try
        {
            _found = await listNewest(ct) is { } list ? [.. Find(list)] : [];
        }
        catch (Exception failure) when (failure is UserException or ControlProblemException)
        {
            // The page of the invoices shows why the period cannot be listed.
        }
    }

    private static IEnumerable<HealthFinding> Find(InvoiceListAnswer list) =>
        from each in list.Items
        where each is { IssuedOn: null, Problems: [] } or { IssuedOn: null, Outside: true }
        group each.Amounts.Total.Amount by each.Amounts.Total.Currency into drafts
        let total = new Money(drafts.Sum(), drafts.Key)
        let page = list.Items[0].Outside ? "finance/partners/invoices" : "finance/invoices"
        select new HealthFinding(
            HealthCodes.PaymentUnconfirmed, $"invoices/{list.Period}/{drafts.Key}",
            $"Your invoices of period {list.Period} for {total} are not issued yet. Issue them "
                + "under Finance in the staff app.")
        {
            Duty = new("issueInvoices", page, Amount: total),
        };
}
