using System.Text.Json;
using Microsoft.Data.Sqlite;
using Tomada.Api.Control;
using Tomada.Node.Sqlite;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Roaming.Cards;

/// <summary>Lists and changes the company's own cards. Thread-safe.</summary>
internal sealed class OwnCards(Database database, TimeProvider wall)
{
    private TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile Tuple<Task, bool>? _allowsOffline;

    /// <summary>Raised with a card's number once its block or removal is on disk.</summary>
    public event Action<long>? Blocked;

    /// <summary>Completes at the next change that CPOs must receive.</summary>
    public Task Changed => Volatile.Read(ref _changed).Task;

    public long Count => database.Read(db => db.Number("SELECT card_count FROM settings"));

    /// <summary>Returns whether any card is allowed offline. It reads again only after a change.
    /// </summary>
    public bool AllowsAnyOffline()
    {
        if (_allowsOffline is not { Item1.IsCompleted: false } known)
        {
            _allowsOffline = known = Tuple.Create(Changed, database.Read(db => db.Number(
                "SELECT EXISTS (SELECT 1 FROM cards WHERE whitelist = ?1 AND blocked_at IS NULL)",
                (int)Whitelist.AllowedOffline)) == 1);
        }

        return known.Item2;
    }

    /// <summary>Returns the matching cards with a number above <paramref name="after"/>.</summary>
    public List<OwnCardAnswer> List(CardFilter filter, long after, int count, bool showsIds) =>
        database.Read(db => db.Select(
            $"""
            SELECT number, id, type, label, driver, expires_at, whitelist, blocked_at FROM cards
            WHERE {filter.Condition} AND is_removed = 0 AND number > ?2 ORDER BY number LIMIT ?3
            """,
            row => Describe(row, showsIds), filter.Value, after, count));

    /// <summary>Lists the oldest valid cards that a station may accept while offline.</summary>
    public List<(string Id, DateTimeOffset? Expiry)> ListOffline(int count) =>
        database.Read(db => db.Select(
            """
            SELECT id, expires_at FROM cards
            WHERE whitelist = ?1 AND type IN (?2, ?3) AND blocked_at IS NULL AND is_removed = 0
              AND ifnull(expires_at > ?4, 1)
            ORDER BY number LIMIT ?5
            """,
            row => (CardId.Spell(row.GetString(0)), row.TimeOrNull(1)),
            (int)Whitelist.AllowedOffline, (int)CardType.Rfid, (int)CardType.Other, wall.NowMs(),
            count));

    /// <summary>Counts the cards of each driver who has any.</summary>
    public Dictionary<string, int> CountByDriver() => database.Read(db => db.Select(
        """
        SELECT driver, count(*) FROM cards WHERE driver IS NOT NULL AND is_removed = 0
        GROUP BY driver
        """,
        row => (row.GetString(0), row.GetInt32(1)))).ToDictionary();

    /// <summary>Lists the drivers all of whose cards are blocked.</summary>
    public List<string> ListBlockedDrivers() => database.Read(db => db.Select(
        """
        SELECT driver FROM cards WHERE driver IS NOT NULL AND is_removed = 0
        GROUP BY driver HAVING count(blocked_at) = count(*)
        """,
        row => row.GetString(0)));

    /// <summary>Blocks the matching cards, and returns their numbers.</summary>
    public List<long> Block(CardFilter filter) => Change(filter, Block);

    /// <summary>Unblocks the matching cards, and returns their numbers.</summary>
    public List<long> Unblock(CardFilter filter) => Change(filter, (db, number) =>
    {
        Unblock(db, number);
        return false;
    });

    /// <summary>Blocks and removes the matching cards, and returns their numbers.</summary>
    public List<long> Remove(CardFilter filter) => Change(filter, Remove);

    /// <summary>Removes a driver's cards and their link to the driver. False if there is none.
    /// </summary>
    public bool Erase(string driver)
    {
        Remove(CardFilter.OfDriver(driver));
        return database.Write(db => db.Execute(
            "UPDATE cards SET driver = NULL WHERE driver = ?1 AND is_removed = 1", driver)) > 0;
    }

    /// <inheritdoc cref="Database.PurgeAsync"/>
    public Task<string?> PurgeAsync() => database.PurgeAsync();

    /// <summary>Blocks a card within a write. Returns false if it was blocked already.</summary>
    public bool Block(SqliteConnection db, long number)
    {
        if (db.Execute(
            "UPDATE cards SET blocked_at = ?2 WHERE number = ?1 AND blocked_at IS NULL",
            number, wall.NowMs()) == 0)
        {
            return false;
        }

        db.Execute(
            "INSERT INTO blocks SELECT ?1, cpo, NULL FROM sent_lists WHERE erased_at IS NULL",
            number);
        NumberChange(db, number);
        return true;
    }

    /// <summary>Unblocks a card within a write.</summary>
    public static void Unblock(SqliteConnection db, long number)
    {
        if (db.Execute(
            "UPDATE cards SET blocked_at = NULL WHERE number = ?1 AND blocked_at IS NOT NULL",
            number) > 0)
        {
            db.Execute("DELETE FROM blocks WHERE card = ?1", number);
            NumberChange(db, number);
        }
    }

    /// <summary>Removes a card within a write. Returns false if it was blocked already.</summary>
    public bool Remove(SqliteConnection db, long number)
    {
        bool isNewBlock = Block(db, number);
        db.Execute(
            "UPDATE cards SET is_removed = 1, removed_at = ?2, label = NULL WHERE number = ?1",
            number, wall.NowMs());
        NumberChange(db, number);
        return isNewBlock;
    }

    /// <summary>Announces a write that is on disk, and the cards that it blocked.</summary>
    public void Announce(IEnumerable<long> blocked)
    {
        Interlocked.Exchange(ref _changed, new(TaskCreationOptions.RunContinuationsAsynchronously))
            .SetResult();
        foreach (long number in blocked)
        {
            Blocked?.Invoke(number);
        }
    }

    private static void NumberChange(SqliteConnection db, long number)
    {
        db.Execute("UPDATE settings SET last_change = last_change + 1");
        db.Execute(
            "UPDATE cards SET change = (SELECT last_change FROM settings) WHERE number = ?1",
            number);
    }

    /// <summary>Applies a change, which returns whether it blocked the card.</summary>
    private List<long> Change(CardFilter filter, Func<SqliteConnection, long, bool> change)
    {
        List<long> blocked = [];
        List<long> numbers = database.Write(db =>
        {
            List<long> found = db.Select(
                $"SELECT number FROM cards WHERE {filter.Condition} AND is_removed = 0",
                row => row.GetInt64(0), filter.Value);
            blocked.AddRange(found.Where(number => change(db, number)));
            return found;
        });
        Announce(blocked);
        return numbers;
    }

    private OwnCardAnswer Describe(SqliteDataReader row, bool showsId)
    {
        string id = row.GetString(1);
        string? label = row.TextOrNull(3);
        DateTimeOffset? expiresAt = row.TimeOrNull(5);
        DateTimeOffset? blockedAt = row.TimeOrNull(7);
        string unblocked = expiresAt <= wall.GetUtcNow() ? "EXPIRED" : "VALID";
        // Some cards have their ID printed on them.
        bool hidesLabel = !showsId && label is not null && CardId.Normalize(label) == id;
        return new OwnCardAnswer(
            row.GetInt64(0),
            showsId ? id : CardId.Mask(id),
            EnumNames.UpperSnake(((CardType)row.GetInt32(2)).ToString()),
            blockedAt is null ? unblocked : "BLOCKED",
            EnumNames.UpperSnake(((Whitelist)row.GetInt32(6)).ToString()),
            hidesLabel ? CardId.Mask(id) : label,
            row.TextOrNull(4),
            expiresAt,
            blockedAt);
    }
}

/// <summary>Selects own cards by one indexed column.</summary>
/// <param name="Condition">An SQL condition with the parameter ?1.</param>
/// <param name="Value">The value of that parameter.</param>
internal sealed record CardFilter(string Condition, object Value)
{
    public static CardFilter All { get; } = new("?1", 1);

    public static CardFilter OfId(string normalized) => new("id = ?1", normalized);

    public static CardFilter OfIds(IEnumerable<string> normalized) => OfAny("id", normalized);

    public static CardFilter OfNumber(long number) => new("number = ?1", number);

    public static CardFilter OfLabel(string label) => new("label = ?1", label);

    public static CardFilter OfDriver(string driver) => new("driver = ?1", driver);

    public static CardFilter OfNumbers(long[] numbers) =>
        new("number IN (SELECT value FROM json_each(?1))", $"[{string.Join(',', numbers)}]");

    public static CardFilter OfDrivers(IEnumerable<string> drivers) => OfAny("driver", drivers);

    /// <summary>Scans all cards for the result of <see cref="CardId.Mask"/>.</summary>
    public static CardFilter OfMask(string mask) =>
        new("'****' || substr(id, length(id) + 1 - min(4, length(id) / 4)) = upper(?1)", mask);

    /// <summary>Scans for the cards whose label or ID may contain a folded word.</summary>
    public static CardFilter OfPossibleName(string word) => new(
        "(instr(lower(label), ?1) OR length(label) < octet_length(label) "
            + "OR instr(lower(substr(id, -4)), ltrim(?1, '*')))",
        word);

    /// <summary>Scans all labels, and ignores the case of ASCII letters.</summary>
    public static CardFilter OfLabelPart(string part) =>
        new("instr(lower(label), lower(?1)) > 0", part);

    private static CardFilter OfAny(string column, IEnumerable<string> values) => new(
        $"{column} IN (SELECT value FROM json_each(?1))",
        $"[{string.Join(',', values.Select(each => $"\"{JsonEncodedText.Encode(each)}\""))}]");
}
