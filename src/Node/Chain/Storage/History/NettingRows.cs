using System.Collections.Immutable;
using System.Globalization;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage.History;

/// <summary>Debts between companies that came with one block, in one currency.</summary>
/// <param name="At">Block time.</param>
/// <param name="Currency">Theirs.</param>
/// <param name="Amount">All together, in minor units.</param>
/// <param name="Count">How many.</param>
internal readonly record struct BlockDebts(
    Timestamp At, Currency Currency, long Amount, long Count);

/// <summary>
/// What netting saved, counted on the day on which a period was netted. Blocks may come in any
/// order: debts wait here until their period is known, and periods stay for debts that come later.
/// </summary>
internal static class NettingRows
{
    public const string Tables =
        """
        CREATE TABLE IF NOT EXISTS debts (
            at INTEGER NOT NULL, currency TEXT NOT NULL, amount INTEGER NOT NULL,
            count INTEGER NOT NULL, sha256 BLOB NOT NULL,
            PRIMARY KEY (at, currency)) WITHOUT ROWID, STRICT;
        CREATE TABLE IF NOT EXISTS nettings (
            until INTEGER PRIMARY KEY, opened INTEGER NOT NULL, day INTEGER NOT NULL,
            sha256 BLOB NOT NULL) STRICT;
        """ + PairDebtRows.Table + PairSpanRows.Table;

    private const string Debts = "debts";
    private const string Nettings = "nettings";

    /// <summary>Adds what a block brought.</summary>
    public static void Write(SqliteConnection connection, BlockView block)
    {
        Timestamp at = block.Seal.Time;
        (long Until, int Day)? netted = NettedOn(connection, at);
        foreach (BlockDebts debts in DebtsIn(block))
        {
            if (netted is { Day: var day })
            {
                Count(connection, day, debts);
            }
            else
            {
                connection.Execute(
                    "INSERT OR REPLACE INTO debts VALUES (?1, ?2, ?3, ?4, ?5)",
                    at.UnixMs, debts.Currency.Code, debts.Amount, debts.Count,
                    RowHash.Of(Debts, KeyOf(debts), []));
            }
        }

        PairSpanRows.Add(connection, block.Seal);
        foreach (var claims in ClaimsIn(block).GroupBy(each => each.At, each => each.Claim))
        {
            PairDebtRows.Add(
                connection, NettedOn(connection, claims.Key)?.Until ?? claims.Key.UnixMs, claims);
        }

        foreach (PeriodClosed closed in
            block.Entries.SelectMany(each => Entry.EffectsOf(each.Entry)).OfType<PeriodClosed>())
        {
            Write(connection, closed.Period, DayRows.DayOf(at));
        }
    }

    /// <summary>What companies came to owe one another, less what they dispute again.</summary>
    internal static IEnumerable<BlockDebts> DebtsIn(BlockView block) =>
        ClaimsIn(block).Select(each => each.Claim.Amount)
            .GroupBy(debt => debt.Currency)
            .Select(all => new BlockDebts(
                block.Seal.Time,
                all.Key,
                all.Sum(debt => debt.Amount),
                all.Sum(debt => Math.Sign(debt.Amount))));

    // Each debt is posted by itself, and only settling touches the other accounts.
    private static IEnumerable<(Timestamp At, Claim Claim)> ClaimsIn(BlockView block)
    {
        Timestamp at = block.Seal.Time;
        foreach (EntryView entry in block.Entries)
        {
            foreach (Effect effect in Entry.EffectsOf(entry.Entry))
            {
                if (effect is PeriodClosed closed && closed.Period.Until == at)
                {
                    // What follows in this block belongs to the next period.
                    at = new Timestamp(at.UnixMs + 1);
                }
                else if (effect is Posted posted
                    && !posted.Postings.Any(
                        each => Has(each, AccountKind.Settlement) || Has(each, AccountKind.Paid))
                    && DebtOf(posted.Postings) is { } debt)
                {
                    yield return (at, Suspends(posted)
                        ? new Claim(debt.Creditor, debt.Debtor, -debt.Amount)
                        : debt);
                }
            }
        }
    }

    /// <summary>Returns whether the postings take an accepted charge out of netting.</summary>
    private static bool Suspends(Posted posted) => posted.Postings[0]
        is { Debit.Kind: AccountKind.Suspense, Credit.Kind: AccountKind.Clearing };

    private static bool Has(Posting posting, AccountKind kind) =>
        posting.Debit.Kind == kind || posting.Credit.Kind == kind;

    // A correction posts a charge back and its admitted part anew: the difference is owed.
    private static Claim? DebtOf(ImmutableArray<Posting> postings)
    {
        Dictionary<CompanyId, long> owing = [];
        foreach (Posting each in postings)
        {
            Add(each.Credit, each.Amount.Amount);
            Add(each.Debit, -each.Amount.Amount);
        }

        return owing.Values.DefaultIfEmpty().Max() is > 0 and var most
            ? new Claim(
                owing.MaxBy(each => each.Value).Key,
                owing.MinBy(each => each.Value).Key,
                new Money(most, postings[0].Amount.Currency))
            : null;

        void Add(AccountId account, long amount)
        {
            if (account.Kind == AccountKind.Clearing)
            {
                owing[account.Company] = owing.GetValueOrDefault(account.Company) + amount;
            }
        }
    }

    private static void Write(SqliteConnection connection, Period period, int day)
    {
        long until = period.Until!.Value.UnixMs;
        connection.Execute(
            "INSERT OR REPLACE INTO nettings VALUES (?1, ?2, ?3, ?4)",
            until, period.From.UnixMs, day,
            RowHash.Of(Nettings, KeyOf(until, period.From.UnixMs, day), []));
        foreach (BlockDebts each in connection.Select(
            """
            SELECT at, currency, amount, count, sha256 FROM debts WHERE at > ?1 AND at <= ?2
            """,
            ReadDebts,
            period.From.UnixMs,
            until))
        {
            Count(connection, day, each);
        }

        connection.Execute(
            "DELETE FROM debts WHERE at > ?1 AND at <= ?2", period.From.UnixMs, until);
        PairDebtRows.Gather(connection, period);
        foreach (var payments in period.Payments.CountBy(each => each.Amount.Currency))
        {
            Count(connection, day, DayMeasure.Payments, payments.Key, payments.Value);
        }
    }

    /// <summary>
    /// The end of the period that netted the debts of a time, and the day on which it did; null
    /// before that is known.
    /// </summary>
    private static (long Until, int Day)? NettedOn(SqliteConnection connection, Timestamp at) =>
        connection.Select(
            """
            SELECT until, opened, day, sha256 FROM nettings WHERE until >= ?1
            ORDER BY until LIMIT 1
            """,
            row =>
            {
                (long until, long opened, int day) =
                    (row.GetInt64(0), row.GetInt64(1), row.GetInt32(2));
                RowHash.Check(Nettings, KeyOf(until, opened, day), [], row.Blob(3));
                return (Opened: opened, Until: until, Day: day);
            },
            at.UnixMs) is [var netted] && netted.Opened < at.UnixMs
            ? (netted.Until, netted.Day)
            : null;

    private static BlockDebts ReadDebts(SqliteDataReader row)
    {
        BlockDebts debts = new(
            new Timestamp(row.GetInt64(0)),
            Currency.Parse(row.GetString(1)),
            row.GetInt64(2),
            row.GetInt64(3));
        RowHash.Check(Debts, KeyOf(debts), [], row.Blob(4));
        return debts;
    }

    private static void Count(SqliteConnection connection, int day, BlockDebts debts)
    {
        Count(connection, day, DayMeasure.Owed, debts.Currency, debts.Amount);
        Count(connection, day, DayMeasure.Debts, debts.Currency, debts.Count);
    }

    private static void Count(
        SqliteConnection connection, int day, DayMeasure measure, Currency currency, long more) =>
        DayRows.Add(connection, new DaySum(day, null, measure, currency.Code, 0), more);

    private static string KeyOf(BlockDebts debts) => string.Create(
        CultureInfo.InvariantCulture,
        $"{debts.At.UnixMs}/{debts.Currency}/{debts.Amount}/{debts.Count}");

    private static string KeyOf(long until, long opened, int day) =>
        string.Create(CultureInfo.InvariantCulture, $"{until}/{opened}/{day}");
}
