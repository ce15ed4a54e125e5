using System.Collections.Concurrent;
using System.Threading.Channels;
using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>Gives access to the journal's tables. Thread-safe.</summary>
internal sealed class BillStore(HandlerLedger ledger, EmspStore store)
{
    private readonly ConcurrentDictionary<Digest, bool> _passedOn = [];
    private readonly Channel<bool> _turn = Channel.CreateBounded<bool>(1);

    /// <summary>Runs one step at a time. A step reads records and then writes, so another one at
    /// the same time could bring back older amounts, or a driver who was erased.</summary>
    public async Task StepAsync(Func<Task> step, CancellationToken ct)
    {
        await _turn.Writer.WriteAsync(true, ct);
        try
        {
            await step();
        }
        finally
        {
            _turn.Reader.TryRead(out _);
        }
    }

    /// <summary>Reads and writes a page in each step, and returns whether the last one was reached.
    /// </summary>
    public async Task<bool> RepeatAsync(
        int pagesMax, Func<(List<Action<BillRows>> Writes, bool IsLast)> read, CancellationToken ct)
    {
        bool isDone = false;
        for (int pages = 0; pages < pagesMax && !isDone; pages++)
        {
            await StepAsync(WritePageAsync, ct);
        }

        return isDone;

        Task WritePageAsync()
        {
            (List<Action<BillRows>> writes, isDone) = read();
            return WriteEachAsync(writes, (rows, write) => write(rows), ct);
        }
    }

    /// <summary>
    /// Applies the credits outside the ledger to the drivers' bills and to the CPO's revenue. Call
    /// it regularly, because a credit can arrive before the node knows its charge.
    /// </summary>
    /// <param name="credits">All credits that the company has issued or received.</param>
    /// <param name="announce">Gets each received credit before it is first stored.</param>
    /// <param name="ct">Cancels the wait for the disk.</param>
    public async Task PassOnAsync(
        IEnumerable<IssuedCredit> credits, Func<IssuedCredit, Task> announce, CancellationToken ct)
    {
        foreach (IssuedCredit each in credits.Where(x => !_passedOn.GetValueOrDefault(x.Id)))
        {
            (string id, ChargeCredit terms) = ($"{each.Id}", each.Terms);
            Money amount = terms.From - terms.To;
            if (each.Seller == ledger.Self)
            {
                await WriteAsync(rows => AddCredit(rows, id, terms.Charge, amount), ct);
                _passedOn[each.Id] = true;
            }
            else if (!terms.IsPenalty && store.Read(rows => CanRefund(rows, terms.Charge.Leg)))
            {
                if (store.Read(rows => FindCpo(rows, terms.Charge.Leg) == each.Seller
                    && !rows.Bills.HasCredit(id, terms.Charge)))
                {
                    await announce(each);
                }

                await CreditAsync(id, each.Seller, terms.Charge, amount, ct);
                _passedOn[each.Id] = true;
            }
        }
    }

    /// <summary>
    /// Passes a credit from outside the ledger on to the driver, in the current month. The
    /// driver's amount falls by the same share as the charge, and never below zero.
    /// </summary>
    /// <param name="adjustment">Identifies the credit. A repeated call changes nothing.</param>
    /// <param name="cpo">Its signer. A credit for another CPO's charge is ignored.</param>
    /// <param name="charge">The CDR or no-show fee that this company owed.</param>
    /// <param name="credited">The positive amount by which this adjustment lowers the charge. Like
    /// the charge's total, it includes tax except under reverse charge.</param>
    /// <param name="ct">Cancels the wait for the disk.</param>
    /// <returns>Whether the credit was stored now.</returns>
    public Task<bool> CreditAsync(
        string adjustment, CompanyId cpo, ChargeId charge, Money credited, CancellationToken ct)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(credited.Amount);
        return store.WriteAsync(
            rows => FindCpo(rows, charge.Leg) == cpo
                && AddCredit(rows.Bills, adjustment, charge, credited),
            ct);
    }

    public T Read<T>(Func<BillRows, T> query) => store.Read(rows => query(rows.Bills));

    /// <summary>Runs queries on <see cref="ListRows"/>.</summary>
    public T Query<T>(Func<SqliteConnection, T> query) =>
        store.Read(rows => query(rows.Connection));

    public Task<T> WriteAsync<T>(Func<BillRows, T> change, CancellationToken ct) =>
        store.WriteAsync(rows => change(rows.Bills), ct);

    /// <summary>Runs a change for each item, in one write.</summary>
    public Task WriteEachAsync<T>(
        List<T> items, Action<BillRows, T> change, CancellationToken ct) => items.Count == 0
        ? Task.CompletedTask
        : WriteAsync(
            rows =>
            {
                items.ForEach(each => change(rows, each));
                return true;
            },
            ct);

    private static CompanyId? FindCpo(SessionRows rows, LegId leg) =>
        rows.Find(leg)?.Owner
        ?? rows.Bills.Journal.FindLast(JournalAccount.Drivers, $"{leg}")?.Item.Evse?.Company;

    /// <summary>A session that an earlier release has billed needs its line first. Otherwise the
    /// credit would only lower that line, and the driver would get no refund.</summary>
    private static bool CanRefund(SessionRows rows, LegId leg) => FindCpo(rows, leg) is not null
        && rows.Bills.FindMark(leg) is not { Since: null, Tries: < EmspLimits.RefundWaitTries };

    private bool AddCredit(BillRows rows, string adjustment, ChargeId charge, Money credited)
    {
        bool isNew = rows.AddCredit(adjustment, charge, credited);
        if (isNew)
        {
            rows.Mark(charge.Leg, ledger.Now(), isChange: false);
        }

        return isNew;
    }
}
