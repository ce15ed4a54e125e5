using System.Collections.Immutable;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Storage.History;

/// <summary>
/// Adds the charges of the <see cref="ChargeRows"/> to the daily sums. A CDR, a no-show fee or a
/// penalty counts for its creditor on the day on which it is issued, and a credit on its own day.
/// </summary>
internal static class RevenueRows
{
    /// <summary>Earlier releases counted measures 6, 7 and 12 differently, without part 10. Their
    /// sums still serve the days whose blocks are pruned.</summary>
    public const string Table =
        """
        CREATE TABLE IF NOT EXISTS earlier_sums AS SELECT * FROM sums WHERE 0;
        INSERT INTO earlier_sums SELECT * FROM sums WHERE measure IN (6, 7, 12)
            AND NOT EXISTS (SELECT 1 FROM reach WHERE part = 10);
        DELETE FROM sums WHERE measure IN (6, 7, 12)
            AND NOT EXISTS (SELECT 1 FROM reach WHERE part = 10);
        CREATE TABLE IF NOT EXISTS revocable (
            session TEXT NOT NULL, day INTEGER NOT NULL, cdr BLOB NOT NULL, sha256 BLOB NOT NULL,
            PRIMARY KEY (session, day, cdr)) WITHOUT ROWID, STRICT;
        CREATE TABLE IF NOT EXISTS revenue_starts (
            height INTEGER PRIMARY KEY, at INTEGER NOT NULL) STRICT;
        """;

    public static void Write(SqliteConnection connection, BlockView block)
    {
        (long height, Timestamp time) = (block.Seal.Height, block.Seal.Time);
        if (HistoryReach.From(connection, HistoryPart.Revenue, height) == height)
        {
            // The first block after a gap can be pruned before a reader needs its time.
            connection.Execute(
                "INSERT OR REPLACE INTO revenue_starts VALUES (?1, ?2)", height, time.UnixMs);
        }

        int day = DayRows.DayOf(time);
        List<DaySum> sums = [];
        foreach (EntryView entry in block.Entries)
        {
            ImmutableArray<Effect> effects = Entry.EffectsOf(entry.Entry);
            for (int at = 0; at < effects.Length; at++)
            {
                sums.AddRange(Of(effects[at], effects.ElementAtOrDefault(at + 1), day));
                sums.AddRange(effects[at] switch
                {
                    ChargeRevoked revoked => Pair(connection, revoked.Session, day, null),
                    CdrIssued { Cdr: var cdr }
                        when cdr.Home == cdr.Owner && entry.Transaction?.Content.Body is ReportLeg
                        => Pair(connection, cdr.Session, day, cdr),
                    _ => [],
                });
            }
        }

        DayRows.Add(connection, sums);
    }

    /// <summary>
    /// Returns the time from which the sums have every block, or null if they have all blocks.
    /// </summary>
    public static Timestamp? CountedSince(HistoryView history) => history.Read(connection =>
        HistoryReach.From(connection, HistoryPart.Revenue, history.State.Height) is > 1 and var from
            ? connection.Select<Timestamp?>(
                "SELECT at FROM revenue_starts WHERE height = ?1",
                row => new Timestamp(row.GetInt64(0)),
                from).SingleOrDefault() ?? history.State.Time
            : (Timestamp?)null);

    private static DaySum[] Of(Effect effect, Effect? next, int day) => effect switch
    {
        CdrIssued { Cdr: var cdr } => Revenue(day, cdr.Owner, cdr.Total, cdr.Home != cdr.Owner),
        LegBroken { Broken: var fee } =>
        [
            .. fee.Penalty.Amount > 0 ? Revenue(day, fee.Claim.Creditor, fee.Penalty, true) : [],
            .. fee.Reason == BreakReason.NotUsed
                ? (DaySum[])[]
                : [new(day, fee.Owner, DayMeasure.LegsBroken, string.Empty, 1)],
        ],

        // The first posting reverses what was owed until now. If that was nothing, there is none.
        DisputeEnded { End: DisputeState.Credited } credit
            when next is Posted { Postings: [var reversal, ..] } =>
            Revenue(day, reversal.Credit.Company, credit.Owed - reversal.Amount, true),
        _ => [],
    };

    /// <summary>
    /// A CDR at the eMSP's own EVSE is revoked without a posting, so the block of the revocation
    /// lacks its amount. Blocks come in any order, and the first of the two waits in a row.
    /// </summary>
    private static DaySum[] Pair(SqliteConnection connection, SessionId id, int day, Cdr? cdr)
    {
        byte[] bytes = cdr is null ? [] : Cdr.Codec.Encode(cdr);
        if (connection.Select(
            "SELECT day, cdr, sha256 FROM revocable WHERE session = ?1 AND (length(cdr) = 0) = ?2",
            row => (Day: row.GetInt32(0), Cdr: RowHash.Check(
                "revocable", KeyOf(id, row.GetInt32(0)), row.Blob(1), row.Blob(2))),
            id.ToString(), cdr is null ? 0 : 1) is [var other, ..])
        {
            Cdr revoked = cdr ?? Cdr.Codec.Decode(other.Cdr);
            return Revenue(cdr is null ? day : other.Day, revoked.Owner, -revoked.Total, false);
        }

        connection.Execute(
            "INSERT OR IGNORE INTO revocable VALUES (?1, ?2, ?3, ?4)",
            id.ToString(), day, bytes, RowHash.Of("revocable", KeyOf(id, day), bytes));
        return [];
    }

    private static string KeyOf(SessionId id, int day) =>
        FormattableString.Invariant($"{id}/{day}");

    private static DaySum[] Revenue(int day, CompanyId creditor, Money amount, bool isRoaming)
    {
        DaySum sum = new(day, creditor, DayMeasure.Revenue, amount.Currency.Code, amount.Amount);
        return isRoaming ? [sum, sum with { Measure = DayMeasure.RoamingRevenue }] : [sum];
    }
}
