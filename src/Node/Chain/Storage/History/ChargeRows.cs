using System.Globalization;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage.History;

/// <summary>The kinds of row in the charge table. The numbers are stored.</summary>
internal enum ChargeKind
{
    Cdr = 1,

    /// <summary>A penalty or a no-show fee.</summary>
    Fee = 2,

    Credit = 3,

    /// <summary>A CDR with a dispute. It is listed in its period, and in period 0.</summary>
    DisputedCdr = 4,
}

/// <summary>
/// The charge table: the periods and companies of each CDR, fee and credit, with the log index of
/// its trip or ad hoc session. Rows are only added, so blocks can come in any order, and the table
/// also serves an older state. A row can be outdated, so readers check the record itself.
/// </summary>
internal static class ChargeRows
{
    public const string Table =
        """
        CREATE TABLE IF NOT EXISTS charges (
            period INTEGER NOT NULL, kind INTEGER NOT NULL, source INTEGER NOT NULL,
            debtor TEXT NOT NULL, creditor TEXT NOT NULL, sha256 BLOB NOT NULL,
            PRIMARY KEY (period, kind, source, debtor, creditor)) WITHOUT ROWID, STRICT;
        CREATE INDEX IF NOT EXISTS charges_by_debtor ON charges (debtor, period, source);
        CREATE INDEX IF NOT EXISTS charges_by_creditor ON charges (creditor, period, source);
        """;

    /// <summary>Adds the charges that a block changed. Call it after writing its entries.</summary>
    public static void Write(SqliteConnection connection, AppliedBlock block)
    {
        LedgerState state = block.After;
        foreach (ChargeId id in block.Charges.Union(CarriedOver(state)))
        {
            Cdr? cdr = id.Session is { } session ? state.Cdrs.GetValueOrDefault(session) : null;
            BrokenLeg? broken =
                id.Session is null ? state.Of(Tables.BrokenLegs).GetValueOrDefault(id.Leg) : null;
            Dispute? dispute = state.Of(Tables.Disputes).GetValueOrDefault(id);
            List<Row> rows = RowsOf(
                cdr is null ? [] : [cdr],
                broken is null ? [] : [broken],
                dispute is null ? [] : [dispute],
                state.OpenPeriodNumber);

            // If its block is missing, the table has a gap there, and filling that adds the rows.
            // A dispute can add no row and still take a line out of the open period.
            if ((rows.Count > 0 || dispute is not null)
                && SourceOf(connection, state, id) is { } source)
            {
                Write(connection, source, rows);
            }
        }
    }

    /// <summary>Adds all charges of a trip or an ad hoc session.</summary>
    public static void Write(SqliteConnection connection, ChargeSource source, int openPeriod) =>
        Write(
            connection, source.Index,
            RowsOf(source.Cdrs, source.Broken, source.Disputes, openPeriod));

    /// <summary>Adds the charges of an archived record, if the index has its entries.</summary>
    public static void Write(SqliteConnection connection, ArchivedRecord record)
    {
        if (record.ToTrip() is { } trip && HistoryRows.FindTrip(connection, record.Id) is { } index)
        {
            Write(connection, new ChargeSource(index, trip, null), record.OpenPeriod);
        }

        foreach (RetiredReport report in record.ToReports())
        {
            if (ReportRows.Find(connection, report.Cdr.Session, long.MaxValue) is { } place)
            {
                Write(connection, new ChargeSource(place.Index, null, report), record.OpenPeriod);
            }
        }
    }

    /// <summary>Lists the sources of some kinds of charge in a period, newest first.</summary>
    public static List<long> OfKinds(
        SqliteConnection connection, ChargeKind[] kinds, int period, long below, int max) =>
    [
        .. kinds.SelectMany(kind => Read(connection, "kind", (int)kind, period, (-1, below), max))
            .Distinct().OrderDescending().Take(max),
    ];

    /// <summary>Lists the sources of the fees and penalties that a company is owed in a period.
    /// </summary>
    public static List<long> OfFees(SqliteConnection connection, CompanyId creditor, int period) =>
        // The plus sign keeps SQLite from reading all of the company's CDRs through their index.
        connection.Select(
            "SELECT source, kind, debtor, creditor, sha256 FROM charges "
            + "WHERE period = ?1 AND kind = ?2 AND +creditor = ?3",
            row => ReadSource(row, period), period, (int)ChargeKind.Fee, creditor.Value);

    /// <summary>Lists the sources of a company's charges in some periods, newest first.</summary>
    public static List<long> OfCompany(
        SqliteConnection connection, CompanyId company, int first, int last, long below, int max)
    {
        List<long> found = [];
        for (int period = last; period >= first; period--)
        {
            foreach (string side in (string[])["debtor", "creditor"])
            {
                long above = found.Count == max ? found[^1] : -1;
                if (Read(connection, side, company.Value, period, (above, below), max)
                    is { Count: > 0 } more)
                {
                    found = [.. found.Union(more).OrderDescending().Take(max)];
                }
            }
        }

        return found;
    }

    /// <summary>Charges that wait for netting move to a period in the block that opens it.
    /// </summary>
    private static IEnumerable<ChargeId> CarriedOver(LedgerState state) =>
        state.Periods[state.OpenPeriodNumber].From == state.Time
            ? state.Of(Tables.AcceptedCdrs).Keys.Select(id => (ChargeId)id)
                .Concat(state.Of(Tables.OpenPenalties).Keys.Select(id => (ChargeId)id))
                .Concat(state.Of(Tables.OpenCredits).Keys)
            : [];

    private static long? SourceOf(SqliteConnection connection, LedgerState state, ChargeId id) =>
        id.Session is { } session && !state.Trips.ContainsKey(id.Leg.Trip)
            ? ReportRows.Find(connection, session, state.Size)?.Index
            : HistoryRows.FindTrip(connection, id.Leg.Trip);

    private static List<Row> RowsOf(
        IEnumerable<Cdr> cdrs, IEnumerable<BrokenLeg> fees, IEnumerable<Dispute> disputes, int open)
    {
        List<Row> rows = [];
        foreach (Cdr cdr in cdrs)
        {
            int? period = cdr.NettedBy ?? (cdr.State == CdrState.Accepted ? open : null);
            Add(period, ChargeKind.Cdr, cdr.Home, cdr.Owner);
            if (disputes.Any(each => each.Session == (ChargeId)cdr.Session))
            {
                Add(0, ChargeKind.DisputedCdr, cdr.Home, cdr.Owner);
                Add(period, ChargeKind.DisputedCdr, cdr.Home, cdr.Owner);
            }
        }

        foreach (BrokenLeg fee in fees)
        {
            int? period = fee.SettledIn ?? (fee.IsOpen ? open : null);
            Add(period, ChargeKind.Fee, fee.Claim.Debtor, fee.Claim.Creditor);
        }

        foreach (Dispute part in disputes.SelectMany(each => each.Parts()))
        {
            Add(part.SettledIn ?? open, ChargeKind.Credit, part.Claim.Debtor, part.Claim.Creditor);
        }

        return rows;

        void Add(int? period, ChargeKind kind, CompanyId debtor, CompanyId creditor)
        {
            if (period is { } number)
            {
                rows.Add(new Row(number, (int)kind, debtor.Value, creditor.Value));
            }
        }
    }

    private static void Write(SqliteConnection connection, long source, List<Row> rows)
    {
        foreach (Row row in rows)
        {
            connection.Execute(
                "INSERT OR IGNORE INTO charges VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
                row.Period, row.Kind, source, row.Debtor, row.Creditor,
                RowHash.Of("charges", row.KeyOf(source), []));
        }

        foreach (Row row in rows.DefaultIfEmpty(new Row(0, 0, "", "")))
        {
            LineRows.Mark(connection, source, row.Debtor, row.Creditor);
        }
    }

    private static List<long> Read(
        SqliteConnection connection, string column, object value, int period,
        (long Above, long Below) sources, int max) => connection.Select(
        $"""
        SELECT source, kind, debtor, creditor, sha256 FROM charges
        WHERE {column} = ?1 AND period = ?2 AND source > ?3 AND source < ?4
        GROUP BY source ORDER BY source DESC LIMIT ?5
        """,
        found => ReadSource(found, period),
        value, period, sources.Above, sources.Below, max);

    private static long ReadSource(SqliteDataReader found, int period)
    {
        Row row = new(period, found.GetInt32(1), found.GetString(2), found.GetString(3));
        RowHash.Check("charges", row.KeyOf(found.GetInt64(0)), [], found.Blob(4));
        return found.GetInt64(0);
    }

    private readonly record struct Row(int Period, int Kind, string Debtor, string Creditor)
    {
        public string KeyOf(long source) => string.Create(
            CultureInfo.InvariantCulture, $"{Period}/{Kind}/{source}/{Debtor}/{Creditor}");
    }
}
