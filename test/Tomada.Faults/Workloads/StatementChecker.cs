using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Faults.Workloads;

/// <summary>A line of the statement that a company's own node returned.</summary>
/// <param name="Company">The company.</param>
/// <param name="Period">The period that netted it.</param>
/// <param name="Session">The CDR; null for a penalty, a fee or a credit.</param>
/// <param name="Cents">The amount. It is negative if the company owes it.</param>
public sealed record StatementRow(CompanyId Company, int Period, SessionId? Session, long Cents);

/// <summary>Compares the companies' statements with the CDRs, positions and payments.</summary>
public static class StatementChecker
{
    /// <summary>Returns the inconsistencies.</summary>
    public static IEnumerable<string> Check(IReadOnlyList<StatementRow> rows, LedgerFacts ledger) =>
        CheckCdrs(rows, ledger).Concat(ledger.Periods.Values.SelectMany(period =>
            CheckPeriod(period, rows.Where(each => each.Period == period.Number), ledger)));

    private static IEnumerable<string> CheckCdrs(
        IReadOnlyList<StatementRow> rows, LedgerFacts ledger)
    {
        HashSet<StatementRow> expected = [];
        foreach (LoggedCdr cdr in ledger.Cdrs.Values)
        {
            if (cdr.DueIn is { } period && ledger.Periods.ContainsKey(period))
            {
                expected.Add(new StatementRow(cdr.Home, period, cdr.Session, -cdr.Cents));
                expected.Add(new StatementRow(cdr.Evse.Company, period, cdr.Session, cdr.Cents));
            }
        }

        foreach (StatementRow row in rows.Where(each => each.Session is not null))
        {
            if (!expected.Remove(row))
            {
                yield return $"A statement has a line that is wrong or repeated: {row}.";
            }
        }

        foreach (StatementRow row in expected)
        {
            yield return $"A statement lacks a line: {row}.";
        }
    }

    private static IEnumerable<string> CheckPeriod(
        Period period, IEnumerable<StatementRow> rows, LedgerFacts ledger)
    {
        ILookup<CompanyId, long> lines = rows.ToLookup(each => each.Company, each => each.Cents);
        foreach (CompanyId company in lines.Select(each => each.Key)
            .Union(period.Positions.Select(each => each.Company)))
        {
            long position = period.Positions.Where(each => each.Company == company)
                .Sum(each => each.Net.Amount);
            long paid = period.Payments.Sum(each => each.Amount.Amount
                * ((each.To == company ? 1 : 0) - (each.From == company ? 1 : 0)));
            if (lines[company].Sum() != position || paid != position)
            {
                yield return $"In period {period.Number}, {company} has a position of {position} "
                    + $"cents, a statement of {lines[company].Sum()} and payments of {paid}.";
            }
        }

        foreach (Payment each in period.Payments.Where(
            each => !ledger.ConfirmedPayments.Contains((period.Number, each.Number))))
        {
            yield return $"Payment {each.Number} of period {period.Number} is not confirmed.";
        }
    }
}
