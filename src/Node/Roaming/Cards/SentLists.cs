using System.Collections.Immutable;
using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cards;

/// <summary>How far one CPO has received this company's list.</summary>
/// <param name="Stream">The number of the current stream.</param>
/// <param name="Sent">The highest change that may have reached the CPO.</param>
/// <param name="Acknowledged">The highest change that the CPO has acknowledged.</param>
/// <param name="EndedAt">When sharing ended; null while it lasts.</param>
/// <param name="ErasedAt">When the CPO confirmed that it has erased the list.</param>
internal sealed record SentList(
    long Stream, long Sent, long Acknowledged, long? EndedAt, long? ErasedAt);

/// <summary>Stores with whom the company shares its list, and builds the pages for each.</summary>
internal sealed class SentLists(
    Database database, CardAliases aliases, Func<CompanyId, bool> hasEvse, TimeProvider wall)
{
    private const string NewStream =
        """
        stream = max(1, random() & 0x7FFFFFFFFFFFFFFF), sent = 0, acknowledged = 0,
        begun = (SELECT last_change FROM settings)
        """;

    private const string EntryColumns =
        "number, added_at, change, id, is_removed, blocked_at, type, whitelist, expires_at";

    /// <summary>The CPOs that get the list; null for all members that have an EVSE.</summary>
    public string[]? SharedWith => database.Read(ReadChoice);

    public List<CompanyId> Cpos => database.Read(
        db => db.Select("SELECT cpo FROM sent_lists", row => CompanyId.Parse(row.GetString(0))));

    /// <summary>Chooses the CPOs that get the list; null for all that have an EVSE.</summary>
    public void Share(IEnumerable<CompanyId>? cpos) => database.Write(db =>
    {
        db.Execute(
            "UPDATE settings SET shared_with = ?1",
            CardTables.OrNull(cpos is null ? null : string.Join(' ', cpos.Distinct().Order())));
        return ApplySharing(db);
    });

    public bool IsShared(CompanyId cpo) => database.Read(db => IsShared(db, cpo));

    /// <summary>Begins the sharing with members that got their first EVSE, and ends that of an
    /// earlier release with those that have none. Returns whether it changed anything.</summary>
    public bool UpdateSharing() =>
        database.Read(db => FindNewOperators(db).Count + FindChanges(db).Count) > 0
        && database.Write(ApplySharing) > 0;

    /// <summary>Returns a CPO's position, and starts a stream for a new CPO.</summary>
    public SentList Open(CompanyId cpo) => database.Read(db => Find(db, cpo))
        ?? database.Write(db =>
        {
            db.Execute(
                "INSERT INTO sent_lists VALUES (?1, 0, 0, 0, 0, NULL, NULL, 0)", cpo.Value);
            db.Execute($"UPDATE sent_lists SET {NewStream} WHERE cpo = ?1", cpo.Value);
            ApplySharing(db);
            return Find(db, cpo)!;
        });

    /// <summary>Builds the next page, and records that it may reach the CPO.</summary>
    /// <param name="cpo">The receiver.</param>
    /// <param name="list">Its position.</param>
    /// <param name="cardsMax">The most changes to include; 0 only asks for its position.</param>
    public ListPage NextPage(CompanyId cpo, SentList list, int cardsMax)
    {
        ListPage page = database.Read(db =>
        {
            List<Row> cards = db.Select(
                $"SELECT {EntryColumns} FROM cards WHERE change > ?1 AND id IS NOT NULL "
                + "ORDER BY change LIMIT ?2",
                ReadRow, list.Acknowledged, cardsMax + 1);
            List<Row> blocks = db.Select(
                $"""
                SELECT {EntryColumns} FROM blocks CROSS JOIN cards ON number = card
                WHERE cpo = ?1 AND acknowledged_at IS NULL AND id IS NOT NULL LIMIT ?2
                """,
                ReadRow, cpo.Value, CardLimits.PageCardsMax);
            bool isLast = cards.Count <= cardsMax;
            cards = isLast ? cards : cards[..cardsMax];
            return new ListPage(
                list.Stream, list.Acknowledged,
                cards.Count > 0 ? cards[^1].Change : list.Acknowledged,
                isLast && blocks.Count < CardLimits.PageCardsMax,
                ToEntries(cpo, cards), ToEntries(cpo, blocks));
        });
        if (page.Through > list.Sent)
        {
            database.Write(db => db.Execute(
                "UPDATE sent_lists SET sent = ?3 WHERE cpo = ?1 AND stream = ?2",
                cpo.Value, list.Stream, page.Through));
        }

        return page;
    }

    /// <summary>
    /// Records a receipt. A position that this stream cannot have reached means that one side lost
    /// data or was restored from a backup, so the list is sent from the start.
    /// </summary>
    /// <returns>Whether the stream continues.</returns>
    public bool Acknowledge(CompanyId cpo, SentList list, ListPage page, ListReceipt receipt)
    {
        bool continues = receipt.Stream == list.Stream
            && receipt.Position >= list.Acknowledged
            && receipt.Position <= Math.Max(list.Sent, page.Through);
        if (continues && receipt.Position == list.Acknowledged && page.Blocks.IsEmpty)
        {
            return true;
        }

        return database.Write(db =>
        {
            foreach (ListEntry block in page.Blocks)
            {
                db.Execute(
                    "UPDATE blocks SET acknowledged_at = ?3 WHERE card = ?1 AND cpo = ?2",
                    aliases.Open(cpo, block.Alias).Number, cpo.Value, wall.NowMs());
            }

            if (continues)
            {
                db.Execute(
                    "UPDATE sent_lists SET acknowledged = ?3 WHERE cpo = ?1 AND stream = ?2",
                    cpo.Value, list.Stream, receipt.Position);
            }
            else if (receipt.Rejection is null)
            {
                db.Execute($"UPDATE sent_lists SET {NewStream} WHERE cpo = ?1", cpo.Value);
            }

            return continues;
        });
    }

    /// <summary>Records that a CPO has erased the list.</summary>
    public void AcknowledgeErasure(CompanyId cpo) => database.Write(db => db.Execute(
        "UPDATE sent_lists SET erased_at = ?2 WHERE cpo = ?1 AND ended_at IS NOT NULL",
        cpo.Value, wall.NowMs()));

    /// <summary>Counts the cards whose latest change a CPO has not acknowledged.</summary>
    public long CountPending(CompanyId cpo) => database.Read(db => db.Number(
        "SELECT count(*) FROM cards WHERE change > ?1 AND id IS NOT NULL",
        Find(db, cpo)?.Acknowledged ?? 0));

    /// <summary>Forgets a company that is no longer a member.</summary>
    public void Forget(CompanyId cpo) => database.Write(db =>
        db.Execute("DELETE FROM sent_lists WHERE cpo = ?1", cpo.Value)
        + db.Execute("DELETE FROM blocks WHERE cpo = ?1", cpo.Value));

    /// <summary>
    /// Erases the ID of a removed card when every CPO has acknowledged the removal, or when the
    /// lists of those that have not are no longer fresh. These then get the list from the start.
    /// </summary>
    public void EraseRemovedIds()
    {
        if (database.Read(LastErasable) is null)
        {
            return;
        }

        database.Write(db =>
        {
            const string Erasable = "is_removed = 1 AND id IS NOT NULL AND change <= ?1";
            long last = LastErasable(db) ?? 0;
            db.Execute(
                $"UPDATE sent_lists SET {NewStream} WHERE max(acknowledged, begun) < ?1", last);
            db.Execute(
                "UPDATE blocks SET acknowledged_at = ?2 WHERE acknowledged_at IS NULL AND card IN "
                + $"(SELECT number FROM cards INDEXED BY cards_to_erase WHERE {Erasable})",
                last, wall.NowMs());
            return db.Execute(
                $"UPDATE cards INDEXED BY cards_to_erase SET id = NULL WHERE {Erasable}", last);
        });
        database.Checkpoint();
    }

    private static SentList? Find(SqliteConnection db, CompanyId cpo) => db.Select(
        "SELECT stream, sent, acknowledged, ended_at, erased_at FROM sent_lists WHERE cpo = ?1",
        row => new SentList(
            row.GetInt64(0), row.GetInt64(1), row.GetInt64(2), row.NumberOrNull(3),
            row.NumberOrNull(4)),
        cpo.Value).SingleOrDefault();

    private static string[]? ReadChoice(SqliteConnection db) =>
        db.Select("SELECT shared_with FROM settings", row => row.TextOrNull(0))[0]
            ?.Split(' ', StringSplitOptions.RemoveEmptyEntries);

    private static Row ReadRow(SqliteDataReader row)
    {
        CardState kept = row.IsDBNull(5) ? CardState.Valid : CardState.Blocked;
        return new Row(row.GetInt64(0), row.GetInt64(1), row.GetInt64(2), new ListEntry(
            row.GetString(3), [], row.GetBoolean(4) ? CardState.Removed : kept,
            (CardType)row.GetInt32(6), (Whitelist)row.GetInt32(7),
            row.NumberOrNull(8) is { } expiresAt ? new Timestamp(expiresAt) : null));
    }

    /// <summary>Reads only the oldest removals, so that a check that finds nothing is cheap.
    /// </summary>
    private long? LastErasable(SqliteConnection db) => db.Select(
        """
        SELECT max(change) FROM (
          SELECT change, removed_at FROM cards INDEXED BY cards_to_erase
          WHERE is_removed = 1 AND id IS NOT NULL ORDER BY change LIMIT ?2)
        WHERE removed_at <= ?1 OR change <= (
          SELECT ifnull(min(acknowledged), 1e18) FROM sent_lists WHERE ended_at IS NULL)
        """,
        row => row.NumberOrNull(0),
        (wall.GetUtcNow() - CardLimits.FreshFor).ToUnixTimeMilliseconds(),
        CardLimits.PageCardsMax)[0];

    /// <summary>A CPO that has removed its last EVSE still needs the list for late sessions.
    /// </summary>
    private bool IsShared(SqliteConnection db, CompanyId cpo) =>
        ReadChoice(db)?.Contains(cpo.Value) ?? (hasEvse(cpo) || db.Number(
            "SELECT count(*) FROM sent_lists WHERE cpo = ?1 AND had_evse", cpo.Value) > 0);

    private List<CompanyId> FindNewOperators(SqliteConnection db) => db.Select(
            "SELECT cpo FROM sent_lists WHERE NOT had_evse",
            row => CompanyId.Parse(row.GetString(0)))
        .FindAll(each => hasEvse(each));

    /// <summary>Lists the CPOs whose sharing must begin or end.</summary>
    private List<(CompanyId Cpo, bool HasEnded)> FindChanges(SqliteConnection db) => db.Select(
            "SELECT cpo, ended_at IS NOT NULL FROM sent_lists",
            row => (Cpo: CompanyId.Parse(row.GetString(0)), HasEnded: row.GetBoolean(1)))
        .FindAll(each => each.HasEnded == IsShared(db, each.Cpo));

    private int ApplySharing(SqliteConnection db)
    {
        FindNewOperators(db).ForEach(
            cpo => db.Execute("UPDATE sent_lists SET had_evse = 1 WHERE cpo = ?1", cpo.Value));
        return FindChanges(db).Sum(each => each.HasEnded
            ? db.Execute(
                $"UPDATE sent_lists SET {NewStream}, ended_at = NULL, erased_at = NULL "
                + "WHERE cpo = ?1",
                each.Cpo.Value)
            : db.Execute(
                "UPDATE sent_lists SET ended_at = ?2 WHERE cpo = ?1",
                each.Cpo.Value, wall.NowMs()));
    }

    private ImmutableArray<ListEntry> ToEntries(CompanyId cpo, List<Row> rows) =>
    [
        .. rows.Zip(
            aliases.Create(cpo, [.. rows.Select(each => (each.Number, each.AddedAt))]),
            (row, alias) => row.Entry with { Alias = alias }),
    ];

    private sealed record Row(long Number, long AddedAt, long Change, ListEntry Entry);
}
