using System.Globalization;
using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Journal;

/// <summary>
/// Moves the lines of release 1.3 into the journal, with their IDs, months and amounts. It prices
/// nothing. The old tables stay, empty, because shipping may already follow them.
/// </summary>
internal sealed class JournalUpgrade(SqliteConnection db)
{
    private readonly JournalRows _journal = new(db);

    private bool IsDue => 1 == db.Number(
        "SELECT EXISTS (SELECT 1 FROM bill_lines) OR EXISTS (SELECT 1 FROM outside_lines)");

    /// <summary>Moves all lines in one write, so that a crash leaves all or none moved.</summary>
    public static void Run(EmspStore store, CompanyId self, JournalDays days, Timestamp now)
    {
        if (store.Read(rows => rows.Upgrade.IsDue))
        {
            store.Write(rows => rows.Upgrade.MoveDrivers(self, days)
                + rows.Upgrade.MovePartners(days, now));
        }
    }

    private int MoveDrivers(CompanyId self, JournalDays days)
    {
        db.ForEach(
            "SELECT month, leg, driver, name, bytes, sha256 FROM bill_lines ORDER BY number",
            row =>
            {
                string month = row.GetString(0);
                if (!RowHash.Matches("bill_lines", month, row.Blob(4), row.Blob(5)))
                {
                    KeepDamaged(JournalAccount.Drivers, row.GetString(1), month, row.Blob(4));
                    return;
                }

                JournalLine line = JournalLine.Codec.Decode(row.Blob(4));
                _journal.Append(
                    line with
                    {
                        Period = BillMonth.Parse(month).Number,
                        Before = line.Before is null ? null : WithRole(line.Before),
                        Item = WithRole(line.Item) with
                        {
                            Driver = row.TextOrNull(2),
                            DriverName = row.TextOrNull(3),
                        },
                    },
                    days);
            });
        return db.Execute("DELETE FROM bill_lines");

        JournalItem WithRole(JournalItem item) => item with
        {
            Role = item.Evse?.Company == self ? ChargeRole.Own : ChargeRole.Roaming,
        };
    }

    private int MovePartners(JournalDays days, Timestamp now)
    {
        db.ForEach(
            """
            SELECT period, corrects, o.bytes, o.sha256, o.leg, started_ms,
                row_number() OVER (PARTITION BY o.leg ORDER BY o.number)
            FROM outside_lines o LEFT JOIN sessions USING (leg) ORDER BY o.number
            """,
            row =>
            {
                int period = row.GetInt32(0);
                int? corrects = row.IsDBNull(1) ? null : row.GetInt32(1);
                string month = FormattableString.Invariant($"{period / 100}-{period % 100:00}");
                string key = FormattableString.Invariant($"{period} {corrects}");
                if (!RowHash.Matches("outside_lines", key, row.Blob(2), row.Blob(3)))
                {
                    KeepDamaged(JournalAccount.Partners, row.GetString(4), month, row.Blob(2));
                    return;
                }

                OutsideSale sale = OutsideSale.Codec.Decode(row.Blob(2));
                JournalItem item =
                    ToItem(sale, row.IsDBNull(5) ? sale.EndedAt : new(row.GetInt64(5)));

                // These lines have no time of their own. A month can be closed before it begins.
                long firstMs =
                    Math.Min(days.StartOf(BillMonth.Parse(month).First).UnixMs, now.UnixMs);
                Timestamp at = new(Math.Max(sale.EndedAt.UnixMs, firstMs));
                JournalLine line = corrects is null
                    ? new(row.GetInt32(6), at, item, null)
                    : new(row.GetInt32(6), at, item.Reverse(), item) { CorrectsPeriod = corrects };
                _journal.Append(
                    line with { Account = JournalAccount.Partners, Period = period }, days);
            });
        return db.Execute("DELETE FROM outside_lines");
    }

    private static JournalItem ToItem(OutsideSale sale, Timestamp startedAt) => new(
        $"{sale.Leg}", ChargeType.AdHoc, sale.Evse, startedAt, sale.Sum.EnergyWh, sale.Sum.Net,
        sale.Sum.Tax, sale.Sum.Total, Money.Zero(sale.Sum.Net.Currency), Role: ChargeRole.Visitor,
        Party: sale.Party, EndedAt: sale.EndedAt, Rates: sale.Parts,
        IsReverseCharged: sale.IsReverseCharged ? true : null);

    /// <summary>A damaged line stays damaged, so that its month's export fails instead of lacking
    /// it, and its session is not billed again.</summary>
    private void KeepDamaged(JournalAccount account, string leg, string month, byte[] bytes)
    {
        // The month itself can be the damaged part.
        _ = DateOnly.TryParseExact(
            month, "yyyy-MM", CultureInfo.InvariantCulture, default, out DateOnly first);
        db.Execute(
            "INSERT INTO journal VALUES (NULL, ?1, ?2, ?3, ?4, NULL, NULL, NULL, ?5, x'')",
            (int)account, leg, first.DayNumber, new BillMonth(first).Number, bytes);
    }
}
