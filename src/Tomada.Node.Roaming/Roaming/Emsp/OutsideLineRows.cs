using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>A sale to an eMSP outside the network, or the credit of a whole sale.</summary>
/// <param name="Number">Its place in the order of booking.</param>
/// <param name="Period">The month whose invoice has it, such as 202701.</param>
/// <param name="Corrects">For a credit, the period of the sale.</param>
/// <param name="Sale">The sale.</param>
internal sealed record OutsideLine(long Number, int Period, int? Corrects, OutsideSale Sale);

/// <summary>The sum of a party's lines in one period and currency.</summary>
/// <param name="Party">The party.</param>
/// <param name="Period">The month, such as 202701.</param>
/// <param name="Total">The sum. It is negative if the credits exceed the sales.</param>
/// <param name="Paid">The part of it that is settled.</param>
/// <param name="ClosedAt">The period's end; null while it can get more lines.</param>
internal sealed record OutsideDebt(
    CompanyId Party, int Period, Money Total, Money Paid, Timestamp? ClosedAt)
{
    public Money Unpaid => Total - Paid;

    /// <summary>The minor units of <see cref="Paid"/> that staff have recorded by hand.</summary>
    public long ByHand { get; init; }

    /// <summary>The wall time at which they did.</summary>
    public Timestamp ByHandAt { get; init; }
}

/// <summary>
/// The tables of <see cref="EmspStore"/> for what eMSPs outside the network owe. The lines of a
/// closed period never change: a correction is a credit and a new sale in a later period.
/// </summary>
internal sealed class OutsideLineRows(SqliteConnection db)
{
    public const string Schema = """
        CREATE TABLE outside_lines (
            number INTEGER PRIMARY KEY, period INTEGER NOT NULL, leg TEXT NOT NULL,
            corrects INTEGER, bytes BLOB NOT NULL, sha256 BLOB NOT NULL) STRICT;
        CREATE INDEX outside_lines_period ON outside_lines (period);
        CREATE INDEX outside_lines_leg ON outside_lines (leg);
        CREATE TABLE outside_debts (
            party TEXT NOT NULL, currency TEXT NOT NULL, period INTEGER NOT NULL,
            total INTEGER NOT NULL, paid INTEGER NOT NULL, closed_ms INTEGER,
            PRIMARY KEY (party, currency, period)) STRICT, WITHOUT ROWID;
        CREATE TABLE outside_periods (period INTEGER PRIMARY KEY) STRICT;
        """;

    public const string PaidByHand = """
        ALTER TABLE outside_debts ADD COLUMN by_hand INTEGER NOT NULL DEFAULT 0;
        ALTER TABLE outside_debts ADD COLUMN by_hand_ms INTEGER NOT NULL DEFAULT 0;
        """;

    private const string Lines = "outside_lines";

    private const string Select =
        "SELECT number, period, corrects, bytes, sha256 FROM outside_lines";

    /// <summary>Returns the last period that gets no more lines, or 0.</summary>
    public int FindClosed() => (int)db.Number("SELECT ifnull(max(period), 0) FROM outside_periods");

    /// <summary>Returns whether the company sells or has sold to any outside eMSP.</summary>
    public bool IsUsed() => 1 == db.Number(
        "SELECT EXISTS (SELECT 1 FROM outside_parties) OR EXISTS (SELECT 1 FROM outside_debts)");

    /// <summary>Lists the closed months that had lines, the newest first.</summary>
    public int[] ListClosed() =>
    [
        .. db.Select(
            "SELECT DISTINCT period FROM outside_debts WHERE closed_ms IS NOT NULL ORDER BY 1 DESC",
            row => row.GetInt32(0)),
    ];

    /// <summary>Closes a period and all before it.</summary>
    public int Close(int period, Timestamp end) =>
        db.Execute("INSERT OR IGNORE INTO outside_periods VALUES (?1)", period) + db.Execute(
            "UPDATE outside_debts SET closed_ms = ?2 WHERE period <= ?1 AND closed_ms IS NULL",
            period, end.UnixMs);

    public OutsideLine? FindLast(LegId leg) => db.Select(
        Select + " WHERE leg = ?1 ORDER BY number DESC LIMIT 1", Read, $"{leg}").SingleOrDefault();

    /// <summary>Finds a session's sale, unless it is credited.</summary>
    public OutsideSale? FindSale(LegId leg) =>
        FindLast(leg) is { Corrects: null } line ? line.Sale : null;

    public List<OutsideLine> List(int period, long after, int limit) => db.Select(
        Select + " WHERE period = ?1 AND number > ?2 ORDER BY number LIMIT ?3",
        Read, period, after, limit);

    /// <summary>Makes a session's lines add up to a sale. It can always be repeated.</summary>
    /// <param name="leg">The session.</param>
    /// <param name="sale">Null if nothing is owed.</param>
    /// <param name="period">The period of the change. If that is closed, the next open one.</param>
    public void Book(LegId leg, OutsideSale? sale, int period)
    {
        OutsideLine? last = FindLast(leg);
        OutsideLine? live = last is { Corrects: null } ? last : null;
        if (live?.Sale.BillsSameAs(sale) == true)
        {
            return;
        }

        int closed = FindClosed();
        period = Math.Max(Math.Max(period, MonthAfter(closed)), last?.Period ?? 0);
        if (live?.Period > closed)
        {
            db.Execute("DELETE FROM outside_lines WHERE number = ?1", live.Number);
            AddDebt(live.Sale.Party, live.Period, -live.Sale.Sum.Total);
        }
        else if (live is not null)
        {
            Add(period, live.Period, live.Sale);
        }

        if (sale is { Sum.Total.Amount: > 0 })
        {
            Add(period, corrects: null, sale);
        }
    }

    /// <summary>Lists the sums that are not zero, the oldest first.</summary>
    public List<OutsideDebt> ListDebts() => db.Select(
        "SELECT party, period, currency, total, paid, closed_ms, by_hand, by_hand_ms "
            + "FROM outside_debts WHERE total <> 0 ORDER BY period, party, currency",
        row => new OutsideDebt(
            CompanyId.Parse(row.GetString(0)), row.GetInt32(1),
            new Money(row.GetInt64(3), Currency.Parse(row.GetString(2))),
            new Money(row.GetInt64(4), Currency.Parse(row.GetString(2))),
            row.IsDBNull(5) ? null : new Timestamp(row.GetInt64(5)))
        {
            ByHand = row.GetInt64(6),
            ByHandAt = new Timestamp(row.GetInt64(7)),
        });

    /// <summary>Returns what a party owes, whether it is invoiced or not.</summary>
    public long SumUnpaid(CompanyId party, Currency currency) => db.Number(
        "SELECT ifnull(sum(total - paid), 0) FROM outside_debts WHERE party = ?1 AND currency = ?2",
        party.Value, currency.Code);

    /// <summary>Stores what is settled.</summary>
    public int Save(OutsideDebt debt) => db.Execute(
        "UPDATE outside_debts SET (paid, by_hand, by_hand_ms) = (?4, ?5, ?6) "
            + "WHERE party = ?1 AND currency = ?2 AND period = ?3",
        debt.Party.Value, debt.Total.Currency.Code, debt.Period, debt.Paid.Amount, debt.ByHand,
        debt.ByHandAt.UnixMs);

    private static int MonthAfter(int month) => month % 100 == 12 ? month + 89 : month + 1;

    private static string KeyOf(int period, int? corrects) =>
        FormattableString.Invariant($"{period} {corrects}");

    private static OutsideLine Read(SqliteDataReader row)
    {
        int period = row.GetInt32(1);
        int? corrects = row.IsDBNull(2) ? null : row.GetInt32(2);
        return new(row.GetInt64(0), period, corrects, OutsideSale.Codec.Decode(
            RowHash.Check(Lines, KeyOf(period, corrects), row.Blob(3), row.Blob(4))));
    }

    private void Add(int period, int? corrects, OutsideSale sale)
    {
        byte[] bytes = OutsideSale.Codec.Encode(sale);
        db.Execute(
            "INSERT INTO outside_lines VALUES (NULL, ?1, ?2, ?3, ?4, ?5)",
            period, $"{sale.Leg}", (object?)corrects ?? DBNull.Value, bytes,
            RowHash.Of(Lines, KeyOf(period, corrects), bytes));
        AddDebt(sale.Party, period, corrects is null ? sale.Sum.Total : -sale.Sum.Total);
    }

    private void AddDebt(CompanyId party, int period, Money amount) => db.Execute(
        "INSERT INTO outside_debts VALUES (?1, ?2, ?3, ?4, 0, NULL, 0, 0) "
            + "ON CONFLICT DO UPDATE SET total = total + ?4",
        party.Value, amount.Currency.Code, period, amount.Amount);
}
