using System.Globalization;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage.History;

/// <summary>
/// Who came to owe whom, by block time. Once a period is known, all of its debts stand at its end,
/// one row for each pair and currency; the state forgets them when the period is paid.
/// </summary>
internal static class PairDebtRows
{
    public const string Table =
        """
        CREATE TABLE IF NOT EXISTS pairs (
            at INTEGER NOT NULL, debtor TEXT NOT NULL, creditor TEXT NOT NULL,
            currency TEXT NOT NULL, amount INTEGER NOT NULL, sha256 BLOB NOT NULL,
            PRIMARY KEY (at, debtor, creditor, currency)) WITHOUT ROWID, STRICT;
        """;

    private const string Pairs = "pairs";

    /// <summary>Adds to what stands at a time; a claim below zero takes one back.</summary>
    public static void Add(SqliteConnection connection, long atMs, IEnumerable<Claim> claims)
    {
        foreach (Claim sum in Sums(Read(connection, atMs - 1, atMs).Concat(claims)))
        {
            connection.Execute(
                "INSERT OR REPLACE INTO pairs VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
                atMs, sum.Debtor.Value, sum.Creditor.Value, sum.Amount.Currency.Code,
                sum.Amount.Amount, RowHash.Of(Pairs, KeyOf(atMs, sum), []));
        }
    }

    /// <summary>Moves the debts of a period that was netted to its end.</summary>
    public static void Gather(SqliteConnection connection, Period period)
    {
        (long from, long until) = (period.From.UnixMs, period.Until!.Value.UnixMs);
        Claim[] claims = [.. Read(connection, from, until)];
        connection.Execute("DELETE FROM pairs WHERE at > ?1 AND at <= ?2", from, until);
        Add(connection, until, claims);
    }

    /// <summary>
    /// What a period netted, by debtor, creditor and currency. Null unless all its blocks are here,
    /// and that makes exactly its positions: a full period leaves debts to the next.
    /// </summary>
    public static Claim[]? Of(SqliteConnection connection, Period period)
    {
        if (period is not { State: PeriodState.Closed or PeriodState.Final, Until: { } until }
            || !PairSpanRows.Cover(connection, period.From, until))
        {
            return null;
        }

        // A period can take back more than it adds, if an earlier one netted an undisputed part.
        Claim[] debts =
        [
            .. Sums(Sums(Read(connection, period.From.UnixMs, until.UnixMs)).Select(each =>
                each.Amount.Amount < 0 ? new(each.Creditor, each.Debtor, -each.Amount) : each))
                .Where(each => each.Amount.Amount != 0),
        ];
        return Owing(Netting.Positions(debts)).SequenceEqual(Owing(period.Positions))
            ? debts
            : null;

        static IEnumerable<Position> Owing(IEnumerable<Position> all) =>
            all.Where(each => each.Net.Amount != 0);
    }

    private static IEnumerable<Claim> Sums(IEnumerable<Claim> claims) =>
        from claim in claims
        group claim.Amount.Amount by (claim.Debtor, claim.Creditor, claim.Amount.Currency) into pair
        orderby pair.Key
        select new Claim(
            pair.Key.Debtor, pair.Key.Creditor, new Money(pair.Sum(), pair.Key.Currency));

    private static List<Claim> Read(SqliteConnection connection, long afterMs, long toMs) =>
        connection.Select(
            """
            SELECT at, debtor, creditor, currency, amount, sha256 FROM pairs
            WHERE at > ?1 AND at <= ?2
            """,
            row =>
            {
                Claim claim = new(
                    CompanyId.Parse(row.GetString(1)),
                    CompanyId.Parse(row.GetString(2)),
                    new Money(row.GetInt64(4), Currency.Parse(row.GetString(3))));
                RowHash.Check(Pairs, KeyOf(row.GetInt64(0), claim), [], row.Blob(5));
                return claim;
            },
            afterMs,
            toMs);

    private static string KeyOf(long atMs, Claim claim) => string.Create(
        CultureInfo.InvariantCulture,
        $"{atMs}/{claim.Debtor}/{claim.Creditor}/{claim.Amount.Currency}/{claim.Amount.Amount}");
}
