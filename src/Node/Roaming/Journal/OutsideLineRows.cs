using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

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
/// The journal's account of eMSPs outside the network, and its sum for each invoice. A correction
/// takes the whole sale back and books a new one. An invoice omits a sale that was taken back
/// before its month closed.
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

    private JournalRows Journal => new(db);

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

    public OutsideLine? FindLast(LegId leg) =>
        Journal.FindLast(JournalAccount.Partners, $"{leg}") is { } line ? ToLine(line) : null;

    /// <summary>Finds a session's sale, unless it is credited.</summary>
    public OutsideSale? FindSale(LegId leg) =>
        FindLast(leg) is { Corrects: null } line ? line.Sale : null;

    /// <summary>Lists the lines of a month's invoices.</summary>
    public List<OutsideLine> List(int period, long after, int limit) =>
        Journal.List(JournalAccount.Partners, period, after, limit).ConvertAll(ToLine);

    /// <summary>Makes a session's lines add up to a sale. It can always be repeated.</summary>
    /// <param name="leg">The session.</param>
    /// <param name="sale">Null if nothing is owed.</param>
    /// <param name="at">The time of the change. If its month is closed, the next open one gets it.
    /// </param>
    /// <param name="days">The company's calendar.</param>
    public void Book(LegId leg, JournalItem? sale, Timestamp at, JournalDays days)
    {
        JournalLine? last = Journal.FindLast(JournalAccount.Partners, $"{leg}");
        JournalLine? live = last is { CorrectsPeriod: null } ? last : null;
        int closed = FindClosed();
        if (live is not null && IsSame(live.Item, sale, isInvoiced: live.Period <= closed))
        {
            return;
        }

        int period = Math.Max(days.MonthOf(at).Number, MonthAfter(closed));
        period = Math.Max(period, last?.Period ?? 0);
        if (live is not null)
        {
            JournalItem none = live.Item.Reverse() with { IsWrittenOff = sale?.IsWrittenOff };
            last = live.Next(none, at) with { CorrectsPeriod = live.Period };
            Add(last, live.Period > closed ? live.Period : period, days);
        }

        if (sale is { Total.Amount: > 0 })
        {
            Add(new((last?.Sequence ?? 0) + 1, at, sale, null), period, days);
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

    /// <summary>Release 1.3 lowered the energy with the amount. That alone corrects no invoice.
    /// </summary>
    private static bool IsSame(JournalItem booked, JournalItem? sale, bool isInvoiced)
    {
        if (booked.Party != sale?.Party || booked.IsReverseCharged != sale!.IsReverseCharged)
        {
            return false;
        }

        return isInvoiced && booked.EnergyWh < sale.EnergyWh
            ? booked.Parts.Select(x => (x.RateMicros, x.Net, x.Tax))
                .SequenceEqual(sale.Parts.Select(x => (x.RateMicros, x.Net, x.Tax)))
            : booked.Parts.SequenceEqual(sale.Parts);
    }

    private static OutsideLine ToLine(JournalLine line)
    {
        JournalItem sale = line.Before ?? line.Item;
        return new(line.Number, line.Period, line.CorrectsPeriod, new(
            sale.Charge.Leg, sale.Party!.Value, sale.Evse!.Value, sale.EndedAt!.Value, sale.Parts,
            sale.IsReverseCharged == true));
    }

    private void Add(JournalLine line, int period, JournalDays days)
    {
        Journal.Append(line with { Account = JournalAccount.Partners, Period = period }, days);
        AddDebt(line.Item.Party!.Value, period, line.Net + line.Tax);
    }

    private void AddDebt(CompanyId party, int period, Money amount) => db.Execute(
        "INSERT INTO outside_debts VALUES (?1, ?2, ?3, ?4, 0, NULL, 0, 0) "
            + "ON CONFLICT DO UPDATE SET total = total + ?4",
        party.Value, amount.Currency.Code, period, amount.Amount);
}
