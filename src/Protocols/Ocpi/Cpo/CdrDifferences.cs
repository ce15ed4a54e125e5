using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Common;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>
/// Sums the differences between a backend's totals and its tariffs, as one problem for each tariff
/// and direction. The lower amount is billed, so every difference costs the CPO money. Each method
/// runs inside the caller's write, and can be repeated.
/// </summary>
internal sealed class CdrDifferences(OcpiProblems problems, TimeProvider clock)
{
    private const string Problem = CdrBilling.DifferenceProblem;

    /// <summary>Counts a CDR once.</summary>
    public void Add(
        SqliteConnection db, string connection, (long Number, string Name) cdr, string? tariff,
        CdrComparison found)
    {
        string group = tariff is null ? "no tariff ID" : $"tariff {tariff}";
        Money amount = found.Difference;
        string key =
            $"{(found.IsLedgerLower ? "Higher" : "Lower")} totals in {amount.Currency}, {group}";
        if (db.Execute(
            "INSERT OR IGNORE INTO cpo_differences VALUES (?1, ?2, ?3, ?4, 1, ?5)",
            cdr.Number, connection, key, amount.Amount,
            clock.GetUtcNow().ToUnixTimeMilliseconds()) == 0)
        {
            return;
        }

        db.Execute(
            "INSERT INTO cpo_difference_sums VALUES (?1, ?2, ?3, ?4, 1, ?5, ?6, 0) ON CONFLICT "
            + "DO UPDATE SET cdrs = cdrs + 1, amount = min(amount + ?5, ?7), example = ?6",
            connection, key, group, amount.Currency.Code, amount.Amount,
            $"The latest was {cdr.Name}. {found.Describe()}", Money.AmountMax);
        List(db, connection, key);
    }

    /// <summary>Takes a credited CDR out of its sum.</summary>
    public void Remove(SqliteConnection db, long cdr)
    {
        foreach ((string connection, string key, long amount) in db.Select(
            "SELECT connection, key, amount FROM cpo_differences WHERE cdr = ?1 AND is_listed",
            row => (row.GetString(0), row.GetString(1), row.GetInt64(2)), cdr))
        {
            db.Execute("DELETE FROM cpo_differences WHERE cdr = ?1", cdr);
            db.Execute(
                "UPDATE cpo_difference_sums SET cdrs = cdrs - 1, amount = max(0, amount - ?3) "
                + "WHERE connection = ?1 AND key = ?2",
                connection, key, amount);
            List(db, connection, key);
        }
    }

    /// <summary>Starts a sum again. A habit that staff accept should warn them less often.
    /// </summary>
    public static void Dismiss(SqliteConnection db, string connection, string key)
    {
        db.Execute(
            "UPDATE cpo_differences SET is_listed = 0 "
            + "WHERE connection = ?1 AND key = ?2 AND is_listed",
            connection, key);
        db.Execute(
            "UPDATE cpo_difference_sums SET cdrs = 0, amount = 0, accepted = max(accepted, amount) "
            + "WHERE connection = ?1 AND key = ?2",
            connection, key);
        OcpiProblems.Clear(db, connection, Problem, key);
    }

    public static void Forget(SqliteConnection db, string connection)
    {
        db.Execute("DELETE FROM cpo_differences WHERE connection = ?1", connection);
        db.Execute("DELETE FROM cpo_difference_sums WHERE connection = ?1", connection);
    }

    private static bool IsCostly(Money sum, long accepted) => sum.Amount >= Math.Clamp(
        10 * accepted,
        CurrencyScale.Like(BackendChargingLimits.DifferenceWarningEurosMin, sum.Currency).Amount,
        CurrencyScale.Like(BackendChargingLimits.DifferenceWarningEurosMax, sum.Currency).Amount);

    private void List(SqliteConnection db, string connection, string key)
    {
        (string group, long count, Money sum, string example, long accepted) = db.Select(
            "SELECT grouping, cdrs, amount, currency, example, accepted FROM cpo_difference_sums "
            + "WHERE connection = ?1 AND key = ?2",
            row => (
                row.GetString(0), row.GetInt64(1),
                new Money(row.GetInt64(2), Currency.Parse(row.GetString(3))), row.GetString(4),
                row.GetInt64(5)),
            connection, key)[0];
        if (count == 0)
        {
            OcpiProblems.Clear(db, connection, Problem, key);
            return;
        }

        problems.Raise(db, new OcpiProblem(
            connection, Problem, key,
            $"{Display.Count(count, "CDR differs", "CDRs differ")} from the published tariff by "
            + $"{sum} in all. The node bills at most the lower amount. {example}")
        {
            Group = group,
            Actions = [OcpiProblems.Dismiss],
            IsAboutMoney = IsCostly(sum, accepted),
        });
    }
}
