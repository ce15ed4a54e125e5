using System.Threading.Channels;
using Microsoft.Data.Sqlite;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Agreements;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;
using Tomada.Settlement.Banks;
using Tomada.Settlement.Banks.Matching;

namespace Tomada.Node.Bank;

/// <summary>What eMSPs outside the network owe, which bank entries can pay too.</summary>
internal interface IOutsidePayments
{
    Task<Dictionary<PaymentId, OwnPayment>> ListPaymentsAsync(CancellationToken ct);

    /// <summary>Takes what the saved journal shows, before the next request runs.</summary>
    Task RecordAsync(IEnumerable<PaymentMatch> matches);
}

/// <summary>
/// Runs requests on the bank journal, one at a time. An import therefore cannot change the evidence
/// between the decision to confirm a payment and the confirmation.
/// </summary>
internal sealed class BankService(
    LedgerClient client, HistoryReader histories, NodeStore store, AdjustmentAccounts adjustments,
    Started<IOutsidePayments> outside)
{
    // Holds one item while a request runs.
    private readonly Channel<bool> _running = Channel.CreateBounded<bool>(1);
    private TaskCompletionSource _saved = Signal.New();

    public string DataDirectory => store.DataDirectory;

    /// <summary>Completes when the journal may have changed. Get it before reading the journal.
    /// </summary>
    public Task Saved => Volatile.Read(ref _saved).Task;

    public Task<T> RunAsync<T>(Func<BankSession, T> work, CancellationToken stop) =>
        RunAsync(session => Task.FromResult(work(session)), saves: true, stop);

    /// <summary>Runs work in one transaction, which is on disk when this returns.</summary>
    /// <param name="work">The work. An exception rolls it back.</param>
    /// <param name="saves">False rolls the work back, for a dry run.</param>
    /// <param name="stop">Cancels the request.</param>
    public async Task<T> RunAsync<T>(
        Func<BankSession, Task<T>> work, bool saves, CancellationToken stop)
    {
        await _running.Writer.WriteAsync(true, stop);
        try
        {
            // A request that began before the partners were listed knows nothing about them.
            IOutsidePayments? partners = outside.Current;
            BankLedger ledger = await ReadLedgerAsync(stop);
            return await Task.Run(
                async () =>
                {
                    using BankJournal journal = new(store.DataDirectory);
                    BankSession session = new(journal, ledger, LoadAccounts());
                    T result = await work(session);
                    if (saves)
                    {
                        journal.Save();
                        Interlocked.Exchange(ref _saved, Signal.New()).SetResult();
                        if (partners is not null)
                        {
                            await partners.RecordAsync(
                                ledger.Outside.Count == 0 ? [] : session.Match().Payments);
                        }
                    }

                    return result;
                },
                stop);
        }
        catch (Exception failure) when (failure is SqliteException or DataDirectoryException
            || (failure is not BadHttpRequestException && Files.IsFailure(failure)))
        {
            throw Unavailable(failure);
        }
        finally
        {
            _running.Reader.TryRead(out _);
        }
    }

    /// <summary>Submits the reports and confirmations that the journal justifies now.</summary>
    public Task<BankSubmitAnswer> SubmitAsync(
        BankSubmitRequest request, bool isPortuguese, CancellationToken stop) => RunAsync(
        async session =>
        {
            HashSet<PaymentId>? chosen =
                request.References?.Select(each => session.Require(each).Id).ToHashSet();
            PaymentMatch[] ready =
            [
                .. session.Match().Payments
                    .Where(each => each.ToBody() is not null)
                    .Where(each => chosen?.Contains(each.Own.Id) ?? true)
                    .Take(BankJournalLimits.SubmissionsMax),
            ];
            string?[] failures =
                await Task.WhenAll(ready.Select(each => SubmitAsync(each, isPortuguese, stop)));
            BankSession after = new(session.Journal, await ReadLedgerAsync(stop), session.Accounts);
            after.NoteReports(ready.Where((_, i) => failures[i] is null));
            return new BankSubmitAnswer(
                [
                    .. ready.Zip(failures, (match, failure) =>
                        new BankSubmissionAnswer(session.Describe(match), failure)),
                ],
                after.Review());
        },
        saves: true,
        stop);

    /// <summary>Returns why the step failed, or null. A rebate's step goes only to the partner.
    /// </summary>
    private async Task<string?> SubmitAsync(
        PaymentMatch match, bool isPortuguese, CancellationToken stop)
    {
        if (match.Own.Reference.IsRebate)
        {
            adjustments.MarkPaid(match.Own.Reference.ToString(), match.Own.Payment.Amount);
            return null;
        }

        TransactionResult result = await client.SubmitAsync(match.ToBody()!, stop);
        return result.IsApplied ? null : RejectionText.Of(result, isPortuguese) ?? result.Explain();
    }

    private ControlProblemException Unavailable(Exception failure)
    {
        string name = BankJournal.Spec.FileName;
        if (failure is SqliteException found && SqliteFiles.IsMalformed(found))
        {
            Revision.NoteDamage(Path.Combine(store.DataDirectory, name));
        }

        return ControlProblem.NotReady(
            $"Cannot use the bank journal {name}: {failure.Message}"
            + (failure is DataDirectoryException ? "" : $" {Database.AdviceFor(failure)}"));
    }

    private PaymentAccounts LoadAccounts()
    {
        try
        {
            return PaymentAccounts.LoadFrom(store.DataDirectory);
        }
        catch (UserException invalid)
        {
            throw ControlProblem.Unprocessable(
                invalid.Message,
                $"O cadastro de contas é inválido. Detalhes em inglês: {invalid.Message}");
        }
    }

    private async Task<BankLedger> ReadLedgerAsync(CancellationToken stop)
    {
        HistoryView history = await histories.ReadAsync(view => view, stop);
        LedgerState state = history.State;
        DataLoss loss = store.Gaps.Possible;
        int open = state.Periods.Keys.Last();
        List<OwnAdjustment> all = adjustments.List();
        PayeeHolds holds = new(client.Self, state, client.Now(), all, history.Period);
        return new BankLedger(
            state.Network.ToString(),
            client.Self,
            client.WallNow(),
            state.Periods.Values.Where(each => each.State == PeriodState.Closed),
            number => number < open ? history.Period(number) : null)
        {
            Outside = outside.Current is { } partners ? await partners.ListPaymentsAsync(stop) : [],
            Rebates =
            [
                .. all.Where(each => each.IsKnownToBank)
                    .Select(each => (each.Reference, each.ToPayment())),
            ],
            Complete = (own, period) => own with
            {
                PartnerName = state.Members.GetValueOrDefault(own.Partner)?.Name,
                PayeeHold = own.IsIncoming
                    ? null
                    : holds.Find(own.Reference, own.Partner, own.Payment.Amount.Currency),
                IsReportedAgain = state.Of(Tables.PaymentContests)
                    .GetValueOrDefault(own.Id)?.ReportedAgainAt is not null,
                Loss = loss.MayInclude(state, period.Until!.Value) ? loss : default,
            },
        };
    }
}
