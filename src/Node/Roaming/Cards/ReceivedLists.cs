using System.Collections.Concurrent;
using Microsoft.Data.Sqlite;
using Tomada.Common;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cards;

/// <summary>The state of this node's copy of another eMSP's list.</summary>
internal sealed record ReceivedList(
    long Stream, long Position, long Generation, bool HasStale, DateTimeOffset? ConfirmedAt,
    long Cards, long Conflicts);

/// <summary>A listed card whose ID has another claim.</summary>
/// <param name="Id">The card's ID.</param>
/// <param name="Alias">Its alias in the list.</param>
/// <param name="Holder">The company whose claim stands at this node.</param>
internal sealed record ReceivedConflict(string Id, byte[] Alias, CompanyId Holder);

/// <summary>
/// Keeps the lists of other eMSPs. A list that is sent again replaces its cards in place, and the
/// cards that it no longer has are erased at the end, so no card is missing in between.
/// </summary>
/// <param name="lookup">Decides between the claims to an ID.</param>
/// <param name="database">The cards.</param>
/// <param name="cardsMax">The most cards in one list.</param>
/// <param name="wall">The wall clock.</param>
/// <param name="log">Receives conflicts.</param>
internal sealed partial class ReceivedLists(
    ICards lookup, Database database, int cardsMax, TimeProvider wall, ILogger log)
{
    // ?1 is the time of the change. Whitelist 1 allows offline.
    private const string KeepOfflineUntil = "offline_until = iif(whitelist = 1 AND NOT is_blocked, "
        + "min(?1, ifnull(expires_at, ?1)), offline_until)";

    private readonly ConcurrentDictionary<CompanyId, SemaphoreSlim> _gates = [];
    private readonly TokenBuckets<CompanyId> _restarts =
        new(1 / 60.0, CardLimits.RestartsMax, wall);

    /// <summary>Raised with the IDs of cards that may have changed on disk; null for any.</summary>
    public event Action<IReadOnlyCollection<string>?>? Changed;

    public List<CompanyId> Emsps => database.Read(
        db => db.Select("SELECT emsp FROM lists", row => CompanyId.Parse(row.GetString(0))));

    public ReceivedList? Find(CompanyId emsp) => database.Read(db => Find(db, emsp));

    /// <summary>Applies a page if it continues the copy, and its blocks in any case.</summary>
    public Task<ListReceipt> ReceiveAsync(CompanyId emsp, ListPage page, CancellationToken ct) =>
        RunAloneAsync(emsp, () => Receive(emsp, page, ct), ct);

    /// <summary>Erases an eMSP's list.</summary>
    public Task<ListReceipt> EraseAsync(CompanyId emsp, CancellationToken ct) =>
        RunAloneAsync(emsp, () => Erase(emsp, ct), ct);

    /// <summary>Returns a part of an eMSP's own list to it.</summary>
    public Task<CopyPage> ReadAsync(CompanyId emsp, CopyRequest request, CancellationToken ct) =>
        RunAloneAsync(emsp, () => database.Read(db => Read(db, emsp, request.After ?? "")), ct);

    /// <summary>Returns the first of an eMSP's cards that have another claim.</summary>
    public List<ReceivedConflict> ConflictsOf(CompanyId emsp) => database.Read(db => db.Select(
        """
        SELECT c.id, l.alias FROM conflicts c CROSS JOIN listed l ON l.id = c.id AND l.emsp = c.emsp
        WHERE c.emsp = ?1 LIMIT ?2
        """,
        row => new ReceivedConflict(row.GetString(0), row.Blob(1), emsp),
        emsp.Value, CardLimits.ConflictsNamedMax))
        .ConvertAll(each => each with { Holder = lookup.Find(each.Id)?.Home ?? emsp });

    private static ReceivedList? Find(SqliteConnection db, CompanyId emsp) => db.Select(
        """
        SELECT stream, position, generation, has_stale, confirmed_at, card_count, conflict_count
        FROM lists WHERE emsp = ?1
        """,
        row => new ReceivedList(
            row.GetInt64(0), row.GetInt64(1), row.GetInt64(2), row.GetBoolean(3),
            row.TimeOrNull(4), row.GetInt64(5), row.GetInt64(6)),
        emsp.Value).SingleOrDefault();

    private static CopyPage Read(SqliteConnection db, CompanyId emsp, string after)
    {
        if (Find(db, emsp) is not { } list)
        {
            return new CopyPage(0, 0, []);
        }

        List<ListEntry> cards = db.Select(
            "SELECT id, alias, is_blocked, type, whitelist, expires_at FROM listed "
            + "WHERE id > ?1 AND emsp = ?2 ORDER BY id LIMIT ?3",
            row => new ListEntry(
                row.GetString(0), row.Blob(1),
                row.GetBoolean(2) ? CardState.Blocked : CardState.Valid,
                (CardType)row.GetInt32(3), (Whitelist)row.GetInt32(4),
                row.NumberOrNull(5) is { } expiresAt ? new Timestamp(expiresAt) : null),
            after, emsp.Value, CardLimits.PageCardsMax);
        return new CopyPage(list.Stream, list.Position, [.. cards]);
    }

    private static void Apply(
        SqliteConnection db, string emsp, long generation, ListEntry card, long nowMs)
    {
        if (card.State == CardState.Removed)
        {
            db.Execute("DELETE FROM listed WHERE id = ?1 AND emsp = ?2", card.Id, emsp);
            return;
        }

        db.Execute(
            $"""
            INSERT INTO listed VALUES (?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9,
              (SELECT ifnull(max(claim) + 1, 0) FROM listed WHERE id = ?2), NULL)
            ON CONFLICT DO UPDATE SET
              alias = ?4, type = ?5, whitelist = ?6, expires_at = ?7, is_blocked = ?8,
              generation = ?9, {KeepOfflineUntil}
            """,
            nowMs, card.Id, emsp, card.Alias, (int)card.Type, (int)card.Whitelist,
            CardTables.OrNull(card.ExpiresAt?.UnixMs),
            card.State == CardState.Blocked, generation);
    }

    private async Task<T> RunAloneAsync<T>(CompanyId emsp, Func<T> work, CancellationToken ct)
    {
        SemaphoreSlim gate = _gates.GetOrAdd(emsp, _ => new SemaphoreSlim(1));
        await gate.WaitAsync(ct);
        try
        {
            return await Database.RunLongAsync(work);
        }
        finally
        {
            gate.Release();
        }
    }

    private ListReceipt Receive(CompanyId emsp, ListPage page, CancellationToken ct)
    {
        ReceivedList? before = Find(emsp);
        ListRejection? rejection = null;
        if (page.After == 0 && page.Stream != before?.Stream)
        {
            rejection = Restart(emsp, page.Stream);
        }

        if (Find(emsp) is not { } list)
        {
            return ListReceipt.None with { Rejection = rejection };
        }

        if (list.Stream == page.Stream && list.Position == page.After)
        {
            rejection = Continue(emsp, list, page, ct);
        }

        // The alias protects a card that was removed and added again. In an earlier generation,
        // the blocked card itself may have another alias.
        if (!page.Blocks.IsEmpty)
        {
            database.Write(db => page.Blocks.Sum(card => db.Execute(
                $"UPDATE listed SET {KeepOfflineUntil}, is_blocked = 1 WHERE id = ?2 AND emsp = ?3 "
                + "AND (alias = ?4 OR generation < ?5)",
                wall.NowMs(), card.Id, emsp.Value, card.Alias, list.Generation)));
            Changed?.Invoke([.. page.Blocks.Select(each => each.Id)]);
        }

        ReceivedList after = Find(emsp)!;
        if (after.Conflicts > 0 && before is not { Conflicts: > 0 })
        {
            LogConflicts(log, emsp);
        }

        return new ListReceipt(
            after.Stream, after.Position, after.Cards, after.Conflicts,
            [.. ConflictsOf(emsp).Select(x => new ListConflict(x.Alias, x.Holder == emsp))],
            rejection);
    }

    private ListRejection? Restart(CompanyId emsp, long stream)
    {
        // Each restart ends with a scan of all lists.
        if (!_restarts.TryTake(emsp))
        {
            return ListRejection.TooManyRestarts;
        }

        database.Write(db => db.Execute(
            """
            INSERT INTO lists (emsp, stream, position, generation, has_stale)
            VALUES (?1, ?2, 0, 0, 0) ON CONFLICT DO UPDATE SET
              stream = ?2, position = 0, generation = generation + 1, has_stale = card_count > 0
            """,
            emsp.Value, stream));
        return null;
    }

    private ListRejection? Continue(
        CompanyId emsp, ReceivedList list, ListPage page, CancellationToken ct)
    {
        if (!page.Cards.IsEmpty && !TryStore(emsp, list, page))
        {
            return ListRejection.TooManyCards;
        }

        if (!page.Cards.IsEmpty)
        {
            Changed?.Invoke([.. page.Cards.Select(each => each.Id)]);
        }

        if (!page.IsLast)
        {
            return null;
        }

        if (list.HasStale)
        {
            Sweep(emsp, list.Generation, ct);
        }

        if (list.HasStale || !page.Cards.IsEmpty
            || !(wall.GetUtcNow() - list.ConfirmedAt < CardLimits.ConfirmationSavePeriod))
        {
            database.Write(db => db.Execute(
                "UPDATE lists SET has_stale = 0, confirmed_at = ?2 WHERE emsp = ?1",
                emsp.Value, wall.NowMs()));
        }

        return null;
    }

    /// <summary>Stores a page's cards, unless the list would grow past its quota.</summary>
    private bool TryStore(CompanyId emsp, ReceivedList list, ListPage page) =>
        database.Write(db => db.Attempt(() =>
        {
            (string name, long nowMs) = (emsp.Value, wall.NowMs());
            foreach (ListEntry card in page.Cards)
            {
                Apply(db, name, list.Generation, card, nowMs);
            }

            db.Execute("UPDATE lists SET position = ?2 WHERE emsp = ?1", name, page.Through);

            // While a list is being replaced, it can hold all old cards and all new ones.
            long cards = Find(db, emsp)!.Cards;
            return cards <= list.Cards || cards <= (list.HasStale ? 2L : 1L) * cardsMax;
        }));

    private ListReceipt Erase(CompanyId emsp, CancellationToken ct)
    {
        if (Find(emsp) is not { } list)
        {
            return ListReceipt.None;
        }

        // If this is interrupted, the rest is neither fresh nor continued by any stream.
        database.Write(db => db.Execute(
            "UPDATE lists SET stream = 0, confirmed_at = NULL WHERE emsp = ?1", emsp.Value));
        if (list.Cards > 0)
        {
            Sweep(emsp, long.MaxValue, ct);
        }

        database.Write(db => db.Execute("DELETE FROM lists WHERE emsp = ?1", emsp.Value));
        return ListReceipt.None;
    }

    /// <summary>Erases earlier generations in small writes, so that others can write in between.
    /// </summary>
    private void Sweep(CompanyId emsp, long generation, CancellationToken ct)
    {
        string after = "";
        while (database.Read(db => LastOfRange(db, after)) is { } last)
        {
            ct.ThrowIfCancellationRequested();
            database.Write(db => db.Execute(
                "DELETE FROM listed WHERE id > ?1 AND id <= ?2 AND emsp = ?3 AND generation < ?4",
                after, last, emsp.Value, generation));
            after = last;
        }

        database.Checkpoint();
        Changed?.Invoke(null);

        static string? LastOfRange(SqliteConnection db, string after) => db.Select(
            "SELECT max(id) FROM (SELECT id FROM listed WHERE id > ?1 ORDER BY id LIMIT ?2)",
            row => row.TextOrNull(0), after, CardLimits.SweepCardsMax)[0];
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Emsp} lists card IDs that another company lists too. Run "
            + "'tomada card status'.")]
    private static partial void LogConflicts(ILogger logger, CompanyId emsp);
}
