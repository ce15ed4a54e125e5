using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>Gives access to the stored bills of the company's drivers. Thread-safe.</summary>
internal sealed class BillStore(HandlerLedger ledger, EmspStore store)
{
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
            rows =>
            {
                CompanyId? owner = rows.Find(charge.Leg)?.Owner
                    ?? rows.Bills.FindLast(charge.Leg)?.Sale.Evse.Company;
                bool isNew = owner == cpo && rows.Bills.AddCredit(adjustment, charge, credited);
                if (isNew)
                {
                    rows.Bills.Mark(charge.Leg, ledger.Now());
                }

                return isNew;
            },
            ct);
    }

    public T Read<T>(Func<BillRows, T> query) => store.Read(rows => query(rows.Bills));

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
}
