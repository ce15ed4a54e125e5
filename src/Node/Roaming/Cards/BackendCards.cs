using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cards;

/// <summary>OCPI's WhitelistType. The numbers are stored.</summary>
internal enum TokenWhitelist
{
    Always = 1,
    Allowed = 2,
    AllowedOffline = 3,
    Never = 4,
}

/// <summary>An OCPI token of one of the company's backends.</summary>
/// <param name="Connection">The name of the backend's connection.</param>
/// <param name="Party">The OCPI party that owns it.</param>
/// <param name="Type">The kind of token.</param>
/// <param name="Uid">Its ID, as the backend spells it.</param>
/// <param name="ContractId">The driver's contract.</param>
/// <param name="Whitelist">Whether the backend must be asked.</param>
/// <param name="IsValid">False if the backend has blocked it.</param>
/// <param name="UpdatedAt">The backend's last_updated, in Unix milliseconds.</param>
/// <param name="Issuer">The company that is printed on it.</param>
/// <param name="Rest">Its optional fields as a JSON object, if it has any.</param>
internal sealed record BackendToken(
    string Connection, string Party, CardType Type, string Uid, string ContractId,
    TokenWhitelist Whitelist, bool IsValid, long UpdatedAt, string Issuer, string? Rest)
{
    /// <summary>Whether its party is an eMSP outside the network. It then never becomes a card.
    /// </summary>
    public bool IsOutside { get; init; }

    /// <summary>Whether it came with the response to a tap, and not from a list.</summary>
    public bool IsLearned => IsOutside && UpdatedAt == 0;

    public override string ToString() => $"a token of {Party}";
}

/// <summary>The result of storing one token.</summary>
/// <param name="Number">The token's number, or null if the company has too many.</param>
/// <param name="IsNew">Whether it was unknown.</param>
/// <param name="TakenBy">The card that has this ID and belongs to another token or to a driver.
/// </param>
internal readonly record struct StoredToken(long? Number, bool IsNew, long? TakenBy = null);

/// <summary>
/// Stores the tokens of the company's backends. A token that a reader can report is also one of the
/// company's cards, and both change in one write. Tokens of apps never reach other members.
/// </summary>
internal sealed class BackendCards(
    Database database, OwnCards own, TimeProvider wall, int cardsMax)
{
    private const string Select =
        """
        SELECT connection, party, type, uid, contract, whitelist, is_valid AND misses < ?1,
          updated_at, ifnull(t.issuer, s.issuer), rest, is_outside
        FROM tokens t CROSS JOIN token_sources s ON s.number = source
        """;

    private const string OfConnection =
        "+source IN (SELECT number FROM token_sources WHERE connection = ?1)";

    public BackendToken? Find(long number) => database.Read(db =>
        db.Select(Select + " WHERE t.number = ?2", Read, CardLimits.TokenMissesMax, number))
        .SingleOrDefault();

    public BackendToken? Find(string connection, string party, CardType type, string uid) =>
        database.Read(db => db.Select(
            Select + " WHERE uid = ?2 AND type = ?3 AND connection = ?4 AND party = ?5",
            Read, CardLimits.TokenMissesMax, uid, (int)type, connection, party)).SingleOrDefault();

    /// <summary>Finds a token's contract at a wall time, or null if that is today's.</summary>
    public string? FindEarlierContract(long number, Timestamp at) => database.Read(db => db.Select(
        "SELECT contract FROM token_contracts WHERE token = ?1 AND until > ?2 "
        + "ORDER BY until LIMIT 1",
        row => row.GetString(0), number, at.UnixMs)).FirstOrDefault();

    /// <summary>Stores tokens in one write. One that is older than the stored one is ignored.
    /// </summary>
    public StoredToken[] Put(IReadOnlyList<BackendToken> tokens)
    {
        List<long> blocked = [];
        StoredToken[] results = database.Write(db =>
        {
            TokenWriter writer = new(db, own, wall.NowMs(), cardsMax, blocked);
            return writer.Put(tokens);
        });

        // An announcement also wakes the senders of the company's list.
        if (blocked.Count > 0 || !tokens.All(each => each.IsOutside))
        {
            own.Announce(blocked);
        }

        return results;
    }

    /// <summary>Returns the highest number in use. Every later token gets a higher one.</summary>
    public long FindLastNumber() => database.Read(
        db => db.Select("SELECT ifnull(max(number), 0) FROM tokens", row => row.GetInt64(0)))[0];

    /// <summary>Returns the next tokens of a connection, each with the number of complete pulls in
    /// a row that did not contain it.</summary>
    public List<(long Number, int Misses, bool IsLearned)> List(string connection, long after) =>
        database.Read(db => db.Select(
            "SELECT number, misses, updated_at = 0 AND outside_id IS NOT NULL FROM tokens "
                + $"WHERE {OfConnection} AND number > ?2 ORDER BY number LIMIT ?3",
            row => (row.GetInt64(0), row.GetInt32(1), row.GetBoolean(2)),
            connection, after, CardLimits.PageCardsMax));

    /// <summary>Counts complete pulls that did not contain these tokens. That first removes their
    /// cards, and erases the tokens once no late session can need them.</summary>
    public void Miss(IEnumerable<long> numbers, int pulls)
    {
        foreach (long[] some in numbers.Chunk(CardLimits.PageCardsMax))
        {
            own.Announce(database.Write(
                db => some.SelectMany(number => AddMisses(db, number, pulls)).ToList()));
        }
    }

    /// <summary>Erases a roaming partner's old blocked and learned tokens, which no pull would if
    /// the partner has no list. Call it daily. Returns their number.</summary>
    public int EraseIdle(string connection, DateTimeOffset now)
    {
        const string Idle = $"(is_valid = 0 OR updated_at = 0) AND {OfConnection}";
        long nowMs = now.ToUnixTimeMilliseconds();
        long oldMs = (now - CardLimits.OutsideTokenIdle).ToUnixTimeMilliseconds();

        // A learned token may be charging, so it is only hidden first. The next tap finds it again.
        database.Write(db => db.Execute(
            $"UPDATE tokens SET idle_from = ?2 WHERE {Idle} AND idle_from IS NULL",
            connection, nowMs) + db.Execute(
            $"UPDATE tokens SET idle_from = ?2, misses = ?4 WHERE {Idle} AND idle_from < ?3 "
                + "AND is_valid AND misses < ?4",
            connection, nowMs, oldMs, CardLimits.TokenMissesMax));
        int erased = 0;
        while (database.Write(ErasePage) is > 0 and var count)
        {
            erased += count;
        }

        return erased;

        // A block also overrides an older, valid version that came through another connection.
        int ErasePage(SqliteConnection db)
        {
            List<long> numbers = db.Select(
                $"""
                SELECT number FROM tokens t WHERE {Idle} AND idle_from < ?2 AND (is_valid
                  OR NOT EXISTS (SELECT 1 FROM tokens WHERE outside_id = t.outside_id AND is_valid))
                LIMIT ?3
                """,
                row => row.GetInt64(0), connection, oldMs, CardLimits.PageCardsMax);
            numbers.ForEach(each => AddMisses(db, each, CardLimits.TokenMissesKept));
            return numbers.Count;
        }
    }

    /// <summary>Removes all cards and tokens of a connection.</summary>
    public void Erase(string connection)
    {
        long after = 0;
        while (List(connection, after) is [.., var last] page)
        {
            Miss(page.Select(each => each.Number), CardLimits.TokenMissesKept);
            after = last.Number;
        }

        database.Write(
            db => db.Execute("DELETE FROM token_sources WHERE connection = ?1", connection));
        database.Checkpoint();
    }

    private static BackendToken Read(SqliteDataReader row) => new(
        row.GetString(0), row.GetString(1), (CardType)row.GetInt32(2), row.GetString(3),
        row.GetString(4), (TokenWhitelist)row.GetInt32(5), row.GetBoolean(6), row.GetInt64(7),
        row.GetString(8), row.TextOrNull(9))
    {
        IsOutside = row.GetBoolean(10),
    };

    /// <summary>Returns the token's card if this blocks it.</summary>
    private List<long> AddMisses(SqliteConnection db, long number, int misses)
    {
        const string Erasable = "FROM tokens WHERE number = ?1 AND misses >= ?2";
        db.Execute("UPDATE tokens SET misses = misses + ?2 WHERE number = ?1", number, misses);
        List<long> cards = db.Select(
            $"SELECT number FROM cards WHERE number = (SELECT card {Erasable}) AND is_removed = 0",
            row => row.GetInt64(0), number, CardLimits.TokenMissesMax);
        db.Execute(
            "UPDATE token_sources SET token_count = token_count - 1 "
                + $"WHERE number = (SELECT source {Erasable})",
            number, CardLimits.TokenMissesKept);

        // A late session of this card must not wait for a backend that is gone.
        db.Execute(
            $"UPDATE cards SET token = NULL WHERE number = (SELECT card {Erasable})",
            number, CardLimits.TokenMissesKept);
        db.Execute($"DELETE {Erasable}", number, CardLimits.TokenMissesKept);
        return cards.FindAll(card => own.Remove(db, card));
    }
}
