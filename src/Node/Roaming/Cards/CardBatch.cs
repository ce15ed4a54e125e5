using Microsoft.Data.Sqlite;
using Tomada.Api.Control;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Roaming.Cards;

/// <summary>
/// Adds cards all or nothing. They wait in a temporary table, so memory stays bounded and other
/// writes continue while a file is read.
/// </summary>
internal sealed class CardBatch : IDisposable
{
    private const string Staging =
        """
        PRAGMA temp.cache_size = -65536;
        CREATE TEMP TABLE staged (
          id TEXT PRIMARY KEY, type, label, driver, expires_at, whitelist, is_blocked, line
          ) WITHOUT ROWID;
        """;

    // CROSS JOIN makes SQLite start from the batch, which may be one card among millions.
    private const string Known =
        "FROM staged s CROSS JOIN cards c ON c.id = s.id AND c.is_removed = 0";

    private const string Differs =
        """
        (c.type, c.label, c.driver, c.expires_at, c.whitelist)
          IS NOT (s.type, s.label, s.driver, s.expires_at, s.whitelist)
        """;

    private readonly Database _database;
    private readonly OwnCards _cards;
    private readonly SqliteConnection _connection;
    private long _lastLine;
    private string _omitted = "";

    public CardBatch(Database database, OwnCards cards)
    {
        _database = database;
        _cards = cards;
        _connection = database.Connect();
        _connection.RunScript(Staging);

        // The batch writes only its temporary table for now, so it must not lock the database.
        _connection.BeginRead();
    }

    public int Count { get; private set; }

    /// <summary>Stages a card. If the batch has its ID already, returns that card's line.</summary>
    public long? Stage(CardDetails card, long line)
    {
        if (_connection.Execute(
            "INSERT OR IGNORE INTO staged VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)",
            card.Id, (int)card.Type, CardTables.OrNull(card.Label), CardTables.OrNull(card.Driver),
            CardTables.OrNull(card.ExpiresAt), (int)card.Whitelist, card.IsBlocked, line) == 0)
        {
            return _connection.Number("SELECT line FROM staged WHERE id = ?1", card.Id);
        }

        Count++;
        _lastLine = line;
        return null;
    }

    /// <summary>Names the values that were not given. A replaced card keeps those.</summary>
    public void Omit(bool type, bool label, bool driver, bool expiry, bool whitelist)
    {
        (bool IsOmitted, string Name)[] columns =
        [
            (type, "type"), (label, "label"), (driver, "driver"), (expiry, "expires_at"),
            (whitelist, "whitelist"),
        ];
        _omitted = string.Join(", ", columns.Where(x => x.IsOmitted).Select(x => x.Name));
    }

    /// <summary>Writes the batch. A blocked card stays blocked, whatever the batch contains.
    /// </summary>
    /// <param name="replaces">Whether known cards take the batch's values.</param>
    /// <param name="now">The wall time, in Unix milliseconds.</param>
    /// <param name="cardsMax">The most cards that the company may have.</param>
    /// <exception cref="CardsDifferException">Known cards have other values.</exception>
    /// <exception cref="FormatException">The company would have too many cards.</exception>
    public ImportCardsAnswer Store(bool replaces, long now, int cardsMax)
    {
        _connection.Finish();
        List<long> blocked = [];
        ImportCardsAnswer result = _database.Write(
            db =>
            {
                if (replaces && _omitted != "")
                {
                    const string Card = "FROM cards c WHERE c.id = staged.id AND c.is_removed = 0";
                    db.Execute(
                        $"UPDATE staged SET ({_omitted}) = (SELECT {_omitted} {Card}) "
                        + $"WHERE EXISTS (SELECT 1 {Card})");
                }

                int known = (int)db.Number($"SELECT count(*) {Known}");
                int changed = (int)db.Number(
                    $"SELECT count(*) {Known} WHERE {Differs} "
                    + "OR (s.is_blocked AND c.blocked_at IS NULL)");
                RequireRoom(db, Count - known, cardsMax);
                Update(db, replaces, now);
                blocked = db.Select(
                    $"SELECT c.number {Known} WHERE s.is_blocked AND c.blocked_at IS NULL",
                    row => row.GetInt64(0));
                blocked.ForEach(number => _cards.Block(db, number));
                Insert(db, now);
                return new ImportCardsAnswer(Count - known, changed, known - changed, []);
            },
            _connection);
        _cards.Announce(blocked);
        return result;
    }

    public void Dispose() => _connection.Dispose();

    private static void RequireRoom(SqliteConnection db, int added, int cardsMax)
    {
        long total = db.Number("SELECT card_count FROM settings") + added;
        if (total > cardsMax)
        {
            throw new FormatException(
                $"The company would have {total} cards, and the limit is {cardsMax}. Remove unused "
                + "cards first.");
        }
    }

    private void Update(SqliteConnection db, bool replaces, long now)
    {
        if (!replaces)
        {
            List<(long Line, long Number)> differing = db.Select(
                $"SELECT s.line, c.number {Known} WHERE {Differs} ORDER BY s.line LIMIT ?1",
                row => (row.GetInt64(0), row.GetInt64(1)), CardLimits.ImportErrorsMax);
            if (differing.Count > 0)
            {
                throw new CardsDifferException(differing);
            }

            return;
        }

        // Lines are unique, so they can number the changes.
        db.Execute(
            $"""
            UPDATE cards SET offline_until = iif(whitelist = ?2, ?1, offline_until),
              valid_until = max(ifnull(valid_until, 0), min(ifnull(expires_at, ?1), ?1)),
              (type, label, driver, expires_at, whitelist, change) = (
              SELECT s.type, s.label, s.driver, s.expires_at, s.whitelist, last_change + s.line
              FROM staged s, settings WHERE s.id = cards.id)
            WHERE number IN (SELECT c.number {Known} WHERE {Differs})
            """,
            CardTables.ReliedOnUntil(now), (int)Whitelist.AllowedOffline);
        db.Execute("UPDATE settings SET last_change = last_change + ?1", _lastLine);
    }

    /// <summary>Changes are numbered in ID order, which is the fastest for a CPO to store.
    /// </summary>
    private static void Insert(SqliteConnection db, long now)
    {
        int added = db.Execute(
            """
            INSERT INTO cards
            SELECT NULL, id, type, label, driver, expires_at, whitelist, ?1,
              iif(is_blocked, ?1, NULL), 0, ?2 + row_number() OVER (ORDER BY id), NULL, NULL,
              NULL, NULL
            FROM staged s
            WHERE NOT EXISTS (SELECT 1 FROM cards c WHERE c.id = s.id AND c.is_removed = 0)
            """,
            now, db.Number("SELECT last_change FROM settings"));
        db.Execute(
            "UPDATE settings SET last_change = last_change + ?1, card_count = card_count + ?1",
            added);
    }
}

/// <summary>Cards of a batch are already registered with other values.</summary>
/// <param name="cards">The line and the card number of the first ones.</param>
internal sealed class CardsDifferException(IReadOnlyList<(long Line, long Number)> cards)
    : Exception("Cards are already registered with other values.")
{
    public IReadOnlyList<(long Line, long Number)> Cards => cards;
}
