using System.Collections.Concurrent;
using System.Threading.Channels;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Primitives;

namespace Tomada.Node.Statements;

/// <summary>A closed settlement period, or a closed month of the roaming partners.</summary>
/// <param name="Number">The period's number, or a month such as 202701.</param>
/// <param name="IsOutside">Whether it is such a month.</param>
/// <param name="IsDuty">Whether staff are asked to issue its drafts.</param>
/// <param name="Basis">What its documents depend on, apart from its charges.</param>
internal sealed record InvoicedPeriod(int Number, bool IsOutside, bool IsDuty, object[] Basis);

/// <summary>
/// Keeps the list of all periods that have drafts, for the month end and the list of things to do.
/// It reads a period once after a start, and again only if its documents can have changed.
/// </summary>
/// <param name="listPeriods">Lists the closed periods, the newest of each kind first.</param>
/// <param name="listInvoices">Reads the documents of one.</param>
/// <param name="clock">Times the retries.</param>
internal sealed class InvoiceWatch(
    Func<CancellationToken, Task<InvoicedPeriod[]>> listPeriods,
    Func<int, CancellationToken, Task<InvoiceListAnswer>> listInvoices, TimeProvider clock)
{
    // A history that is still being fetched is soon whole, but a pruned one never is.
    private static readonly Backoff s_retry = new(TimeSpan.FromSeconds(5), TimeSpan.FromDays(1));
    private static readonly Backoff s_pause = s_retry with { Max = HealthLimits.InvoicesPeriod };

    // Holds one item while the list is refreshed.
    private readonly Channel<bool> _refreshing = Channel.CreateBounded<bool>(1);
    private readonly ConcurrentDictionary<int, int> _issues = [];
    private readonly Dictionary<int, Reading> _read = [];
    private volatile HealthFinding[] _found = [];
    private int _incompleteRuns;

    /// <summary>Set it when a period may have closed or got a rebate.</summary>
    public Wakeup Wakeup { get; } = new();

    public IEnumerable<HealthFinding> CheckHealth() => _found;

    public Worker CreateWorker() => new("invoice drafts", async ct =>
    {
        bool isComplete = (await RefreshAsync(ct)).Complete;
        _incompleteRuns = isComplete ? 0 : _incompleteRuns + 1;
        return Due.In(isComplete ? s_pause.Max : s_pause.After(_incompleteRuns));
    })
    { Wakeup = Wakeup, Retry = s_pause };

    /// <summary>Notes that staff have issued documents of a period.</summary>
    public void NoteIssue(int period)
    {
        _issues.AddOrUpdate(period, 1, (_, count) => count + 1);
        Wakeup.Set();
    }

    /// <summary>Reads the invoices from the disk, which a health check must not do.</summary>
    public async Task<InvoiceDraftsAnswer> RefreshAsync(CancellationToken ct)
    {
        await _refreshing.Writer.WriteAsync(true, ct);
        try
        {
            InvoicedPeriod[] periods = await listPeriods(ct);
            foreach (InvoicedPeriod period in periods)
            {
                _read[period.Number] = await ReadAsync(period, ct);
            }

            _found = [.. periods.Where(each => each.IsDuty).SelectMany(Describe)];
            return new(
                [
                    .. from each in periods
                       let count = _read[each.Number].Drafts.Length
                       where count > 0
                       orderby each.Number
                       select new PeriodDraftsAnswer(each.Number, each.IsOutside, count),
                ],
                periods.DistinctBy(x => x.IsOutside).All(x => _read[x.Number].Failures == 0));
        }
        finally
        {
            _refreshing.Reader.TryRead(out _);
        }
    }

    private async Task<Reading> ReadAsync(InvoicedPeriod period, CancellationToken ct)
    {
        object[] basis = [_issues.GetValueOrDefault(period.Number), .. period.Basis];
        Reading? old = _read.GetValueOrDefault(period.Number);
        old = old is not null && old.Basis.SequenceEqual(basis) ? old : null;
        if (old is not null
            && (old.Failures == 0 || clock.GetElapsedTime(old.At) < s_retry.After(old.Failures)))
        {
            return old;
        }

        try
        {
            InvoiceAnswer[] all = (await listInvoices(period.Number, ct)).Items;
            return new(basis, [.. all.Where(x => x.IssuedOn is null).Select(x => x.Amounts.Total)]);
        }
        catch (Exception failure)
            when (failure is UserException or ControlProblemException || Files.IsFailure(failure))
        {
            // The page of the invoices shows why the period cannot be listed.
            return new(basis, [], (old?.Failures ?? 0) + 1, clock.GetTimestamp());
        }
    }

    private IEnumerable<HealthFinding> Describe(InvoicedPeriod period) =>
        from each in _read[period.Number].Drafts
        group each.Amount by each.Currency into drafts
        let total = new Money(drafts.Sum(), drafts.Key)
        let page = period.IsOutside ? "finance/partners/invoices?month" : "finance/invoices?period"
        select new HealthFinding(
            HealthCodes.PaymentUnconfirmed, $"invoices/{period.Number}/{drafts.Key}",
            $"Your invoices of period {period.Number} for {total} are not issued yet. Issue them "
                + "under Finance in the staff app.")
        {
            Duty = new("issueInvoices", $"{page}={period.Number}", Amount: total),
        };

    /// <summary>The totals of a period's drafts, or the failures in a row to read them.</summary>
    private sealed record Reading(object[] Basis, Money[] Drafts, int Failures = 0, long At = 0);
}
