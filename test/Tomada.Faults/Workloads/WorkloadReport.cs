using System.Collections.Immutable;

namespace Tomada.Faults.Workloads;

/// <summary>What the checker compared, and what it found.</summary>
/// <param name="History">Every request and its response.</param>
/// <param name="Problems">The inconsistencies. A run passes only without any.</param>
/// <param name="Excused">The differences that a restore or an unplanned takeover may cause.</param>
/// <param name="Ledger">The log that was checked.</param>
/// <param name="StatementRows">The number of statement lines that were checked.</param>
public sealed record WorkloadReport(
    ImmutableArray<Operation> History,
    ImmutableArray<string> Problems,
    ImmutableArray<string> Excused,
    LedgerFacts Ledger,
    int StatementRows)
{
    public int Operations => History.Length;

    /// <summary>Returns a table of the operations, and the size of what was checked.</summary>
    public IEnumerable<string> Describe()
    {
        yield return Row("Operations", "accepted", "declined", "failed", "no response");
        foreach (IGrouping<string, Operation> kind in
            History.GroupBy(each => each.Kind).OrderBy(each => each.Key, StringComparer.Ordinal))
        {
            yield return Row(
                $"  {kind.Key}", Count(Response.Accepted), Count(Response.Declined),
                Count(Response.Failed), Count(Response.None));

            int Count(Response response) => kind.Count(each => each.Response == response);
        }

        yield return $"Checked against {Ledger.Height} blocks, {Ledger.Transactions.Count} "
            + $"transactions, {Ledger.Cdrs.Count} CDRs, {Ledger.Periods.Count} periods, "
            + $"{Ledger.ConfirmedPayments.Count} payments and {StatementRows} statement lines.";
        if (!Excused.IsEmpty)
        {
            yield return "Differences that a restore or an unplanned takeover may cause: "
                + $"{Excused.Length}.";
        }
    }

    private static string Row(string name, params object[] cells) =>
        $"{name,-22}" + string.Concat(cells.Select(each => $"{each,13}"));
}
