using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Tomada.Charging;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Statements;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Settlement.Invoices;
using Tomada.Settlement.Statements;

namespace Tomada.Node.Agreements;

/// <summary>A rebate that a closed period calls for.</summary>
internal sealed record ExpectedRebate(
    AgreementBook Book, CompanyId Cpo, Period Period, ImmutableArray<AgreementSpan> Spans);

/// <summary>Computes and signs this company's result for each rebate that is not agreed yet.
/// </summary>
internal sealed class RebateCalculator(
    AgreementStore store, LedgerClient ledger, HistoryReader histories, StatementPages statements,
    NodeStore node)
{
    private static readonly Backoff s_retry =
        new(AgreementLimits.RetryMin, AgreementLimits.RetryMax);

    // Each start computes an open rebate once more, because the history may have been repaired.
    private readonly HashSet<Digest> _computed = [];
    private volatile bool _hasChanged = true;
    private volatile ExpectedRebate[] _open = [];
    private int _closed;
    private int _failures;
    private long _failedAt;

    /// <summary>The rebates that were not agreed at the latest look, the oldest first.</summary>
    public IReadOnlyList<ExpectedRebate> Open => _open;

    public Worker CreateWorker()
    {
        Worker worker = new("rebates", WorkAsync) { Retry = s_retry };
        store.Changed += (_, _) =>
        {
            _hasChanged = true;
            worker.Wakeup.Set();
        };
        return worker;
    }

    /// <summary>Lists a period's rebates as this node has signed them, for its credit notes.
    /// </summary>
    public List<AgreedRebate> SignedIn(int period) =>
    [
        .. from book in store.Books
           from status in book.Rebates
           let result = status.Own
           where status.Period == period && result is not null
           select new AgreedRebate(result, () => Begin(book, status.Cpo, period, result.Spans)),
    ];

    /// <summary>Reads the lines of a result that this node has signed.</summary>
    public async IAsyncEnumerable<StatementLine> LinesAsync(
        AgreementBook book, Rebate own, [EnumeratorCancellation] CancellationToken stop)
    {
        RebateLines lines = Begin(book, own.Cpo, own.Period, own.Spans);
        Statement statement = await statements.OpenAsync(own.Period, null, default, stop);
        await foreach (StatementLine line in statement.LinesAsync(stop))
        {
            if (lines.Add(line) is { } rebate)
            {
                yield return rebate;
            }
        }
    }

    /// <summary>Returns the number of the newest period that is netted; 0 if none is.</summary>
    public static int LastClosed(LedgerState state) =>
        state.Periods.Values.First(each => each.State is PeriodState.Open or PeriodState.CutOff)
            .Number - 1;

    private static Digest KeyOf(ExpectedRebate each) => new Rebate(
        each.Cpo, each.Book.Partner, each.Period.Number, each.Spans, [], default).Hash();

    private RebateLines Begin(
        AgreementBook book, CompanyId cpo, int period, ImmutableArray<AgreementSpan> spans) =>
        new(book, cpo, period, spans, histories.Current.CurrentOf);

    private async Task<Due> WorkAsync(CancellationToken stop)
    {
        if (!store.Books.Any(book => book.Agreements.Any(each => each.EverApplies)))
        {
            return Due.WhenWoken;
        }

        Task moved = ledger.Moved;
        int closed = LastClosed(ledger.State);
        if (_hasChanged || closed != _closed || RetryIn() <= TimeSpan.Zero)
        {
            (_hasChanged, _closed) = (false, 0);
            _open = await histories.ReadAsync(history => ListOpen(history, closed), stop);
            bool isWhole = true;
            foreach (IGrouping<int, ExpectedRebate> period in _open
                .Where(each => !_computed.Contains(KeyOf(each))).GroupBy(x => x.Period.Number))
            {
                isWhole &= await ComputeAsync(period.Key, [.. period], stop);
            }

            (_closed, _failures) = (closed, isWhole ? 0 : _failures + 1);
            _failedAt = ledger.Wall.GetTimestamp();
        }

        return RetryIn() is { } delay ? Due.In(delay).Or(moved) : Due.When(moved);
    }

    private TimeSpan? RetryIn() =>
        _failures == 0 ? null : s_retry.After(_failures) - ledger.Wall.GetElapsedTime(_failedAt);

    /// <summary>A period after an agreement's end counts too, because it can hold credits.
    /// </summary>
    private ExpectedRebate[] ListOpen(HistoryView history, int closed)
    {
        AgreementBook[] books = [.. store.Books];
        Timestamp? first = books.SelectMany(each => each.Agreements).Min(each => each.Start);
        return
        [
            .. from period in Enumerable.Range(1, closed).Reverse().Select(history.Period)
                   .TakeWhile(each => each?.Until > first).Reverse()
               from book in books
               from cpo in (CompanyId[])[book.Self, book.Partner]
               where book.Find(cpo, period.Number)?.AgreedAt is null
               let spans = book.SpansOf(cpo, period.Until!.Value)
               where !spans.IsEmpty
               select new ExpectedRebate(book, cpo, period, spans),
        ];
    }

    /// <summary>Returns false if this node's history does not cover the period yet.</summary>
    private async Task<bool> ComputeAsync(int period, ExpectedRebate[] all, CancellationToken stop)
    {
        RebateLines[] lines =
            [.. all.Select(each => Begin(each.Book, each.Cpo, period, each.Spans))];
        try
        {
            Statement statement = await statements.OpenAsync(period, null, default, stop);
            await foreach (StatementLine line in statement.LinesAsync(stop))
            {
                Array.ForEach(lines, each => each.Add(line));
            }

            statement.RequireWhole();
        }
        catch (Exception lacking) when (lacking is UserException or ControlProblemException)
        {
            return false;
        }

        return all.Zip(lines, (expected, each) => TrySign(expected, each.Result)).Min();
    }

    /// <summary>A result stays once this company has recorded its payment or issued its document.
    /// </summary>
    private bool IsUsed(AgreementBook book, Rebate? own) => own is not null
        && (own.Totals.Any(x => book.SaysPaid(book.Self, new(own.Cpo, own.Period, x.Currency)))
            || new InvoiceArchive(node.DataDirectory).HasRebate(own.Period, own.Emsp.Value));

    private bool TrySign(ExpectedRebate expected, Rebate result)
    {
        try
        {
            store.Sign(expected.Book.Partner, (book, step) =>
                book.Find(expected.Cpo, result.Period) is { } known
                && (known.AgreedAt is not null || known.Own?.Hash() == result.Hash()
                    || IsUsed(book, known.Own))
                    ? null
                    : step with { Computes = result });
            _computed.Add(KeyOf(expected));
            return true;
        }
        catch (Exception failure) when (failure is ControlProblemException or UserException)
        {
            // Full records or a damaged archive must not affect the other rebates.
            return false;
        }
    }
}
