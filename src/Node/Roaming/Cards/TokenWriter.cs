using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Roaming.Cards;

/// <summary>Stores a backend's tokens and their cards within one write.</summary>
/// <param name="db">The connection, in a transaction.</param>
/// <param name="own">The company's cards.</param>
/// <param name="now">The wall time, in Unix milliseconds.</param>
/// <param name="cardsMax">The most cards that the company may have.</param>
/// <param name="blocked">Gets the numbers of the cards that this write blocks.</param>
internal sealed class TokenWriter(
    SqliteConnection db, OwnCards own, long now, int cardsMax, List<long> blocked)
{
    private readonly Dictionary<(string, string), (long Number, string Issuer)> _sources = [];
    private long _cards;
    private long _tokens;
    private long _outsideTokens;
    private long _lastCard;

    public StoredToken[] Put(IReadOnlyList<BackendToken> tokens)
    {
        _cards = db.Number("SELECT card_count FROM settings");
        (_tokens, _outsideTokens) = (CountTokens(isOutside: false), CountTokens(isOutside: true));
        _lastCard = db.Number("SELECT ifnull(max(number), 0) FROM cards");

        // Each token gets a change number in advance, which saves two statements for each card.
        long change = db.Number("SELECT last_change FROM settings");
        db.Execute(
            "UPDATE settings SET last_change = last_change + ?1",
            tokens.All(each => each.IsOutside) ? 0 : tokens.Count);
        StoredToken[] results = [.. tokens.Select((token, at) => Put(token, change + at + 1))];
        db.Execute("UPDATE settings SET card_count = ?1", _cards);
        foreach (var added in tokens.Where((_, at) => results[at].IsNew).CountBy(SourceOf))
        {
            db.Execute(
                "UPDATE token_sources SET token_count = token_count + ?2 WHERE number = ?1",
                added.Key.Number, added.Value);
        }

        return results;
    }

    private static Whitelist WhitelistOf(BackendToken token) =>
        token.Whitelist == TokenWhitelist.Never ? Whitelist.Never : Whitelist.AllowedOffline;

    private static string? IdOf(BackendToken token) =>
        token.Type is CardType.Rfid or CardType.Other ? CardId.Normalize(token.Uid) : null;

    private long CountTokens(bool isOutside) => db.Number(
        "SELECT ifnull(sum(token_count), 0) FROM token_sources WHERE is_outside = ?1", isOutside);

    private StoredToken Put(BackendToken token, long change)
    {
        Known? known = db.Select(
            """
            SELECT number, updated_at, is_valid, misses FROM tokens
            WHERE uid = ?1 AND type = ?2 AND source = ?3
            """,
            row => new Known(row.GetInt64(0), row.GetInt64(1), row.GetBoolean(2), row.GetInt32(3)),
            token.Uid, (int)token.Type, SourceOf(token).Number).SingleOrDefault();

        // A partner can accept a card in real time after it has left the partner's list.
        bool returns = token.IsOutside && known?.Misses >= CardLimits.TokenMissesMax;
        if (known?.UpdatedAt > token.UpdatedAt && !returns)
        {
            db.Execute(
                "UPDATE tokens SET misses = 0 WHERE number = ?1 AND misses BETWEEN 1 AND ?2 - 1",
                known.Number, CardLimits.TokenMissesMax);
            return new StoredToken(known.Number, IsNew: false);
        }

        return token.IsOutside ? PutOutside(token, known) : PutOwn(token, known, change);
    }

    private StoredToken PutOutside(BackendToken token, Known? known)
    {
        if (known is null && _outsideTokens >= CardLimits.OutsideTokensMax)
        {
            return default;
        }

        if (known is { IsValid: true } && !token.IsValid)
        {
            db.Execute(
                "UPDATE tokens SET outside_blocked_at = ?2 WHERE number = ?1", known.Number, now);
            blocked.Add(OutsideCards.FirstNumber + known.Number);
        }

        _outsideTokens += known is null ? 1 : 0;
        return new StoredToken(Write(token, known, card: null), known is null);
    }

    private StoredToken PutOwn(BackendToken token, Known? known, long change)
    {
        string? id = IdOf(token);
        Card? card = id is null ? null : FindCard(id, token.Connection);

        // A blocked token needs no card, unless it has one already.
        bool addsCard = id is not null && card is null && token.IsValid;
        if ((addsCard && _cards >= cardsMax) || (known is null && _tokens >= 2L * cardsMax))
        {
            return default;
        }

        bool isHolder = card?.Token is not null && card.Token == known?.Number;
        bool takesCard = card is { IsFree: true } && !isHolder
            && (token.IsValid || card.Token is null);
        long? cardNumber = isHolder || takesCard ? card!.Number : null;
        long number = Write(token, known, addsCard ? ++_lastCard : cardNumber);
        _tokens += known is null ? 1 : 0;
        if (addsCard)
        {
            _cards++;
            db.Execute(
                """
                INSERT INTO cards (number, id, type, whitelist, added_at, is_removed, change, token)
                VALUES (?1, ?2, ?3, ?4, ?5, 0, ?6, ?7)
                """,
                _lastCard, id!, (int)token.Type, (int)WhitelistOf(token), now, change, number);
        }
        else if (cardNumber is not null)
        {
            // A block by staff stays until the backend changes the token's validity.
            bool unblocks = isHolder ? !known!.IsValid : card!.Token is not null;
            Update(card!, token, number, change, unblocks);
        }

        return new StoredToken(
            number, known is null, token.IsValid && cardNumber is null ? card?.Number : null);
    }

    /// <summary>Writes the token's row if it differs, and returns its number.</summary>
    private long Write(BackendToken token, Known? known, long? card)
    {
        (long source, string issuer) = SourceOf(token);
        const string Columns = "uid, contract, whitelist, is_valid, updated_at, issuer, rest";
        const string Values = "?1, ?2, ?3, ?4, ?5, ?6, ?7";
        object[] values =
        [
            token.Uid, token.ContractId, (int)token.Whitelist, token.IsValid, token.UpdatedAt,
            CardTables.OrNull(token.Issuer == issuer ? null : token.Issuer),
            CardTables.OrNull(token.Rest), CardTables.OrNull(card),
        ];
        if (known is not null)
        {
            db.Execute(
                $"""
                UPDATE tokens SET ({Columns}, card, misses, idle_from) = ({Values}, ?8, 0, NULL)
                WHERE number = ?9 AND ({Columns}, card, misses) IS NOT ({Values}, ?8, 0)
                """,
                [.. values, known.Number]);
            return known.Number;
        }

        db.Execute(
            $"""
            INSERT INTO tokens ({Columns}, card, source, type, misses, outside_id)
            VALUES ({Values}, ?8, ?9, ?10, 0, ?11)
            """,
            [
                .. values, source, (int)token.Type,
                CardTables.OrNull(token.IsOutside ? IdOf(token) : null),
            ]);
        return db.Number("SELECT last_insert_rowid()");
    }

    private void Update(Card card, BackendToken token, long number, long change, bool unblocks)
    {
        if (card.Token is { } earlier && earlier != number)
        {
            db.Execute("UPDATE tokens SET card = NULL WHERE number = ?1", earlier);
        }

        db.Execute(
            """
            UPDATE cards SET (type, whitelist, token, expires_at, change) =
              (?2, ?3, ?4, NULL, max(change, ?5)),
              offline_until = iif(whitelist = ?7, ?6, offline_until)
            WHERE number = ?1 AND (type, whitelist, token) IS NOT (?2, ?3, ?4)
            """,
            card.Number, (int)token.Type, (int)WhitelistOf(token), number, change,
            CardTables.ReliedOnUntil(now), (int)Whitelist.AllowedOffline);
        if (!token.IsValid && own.Block(db, card.Number))
        {
            blocked.Add(card.Number);
        }
        else if (token.IsValid && unblocks)
        {
            OwnCards.Unblock(db, card.Number);
        }
    }

    /// <summary>A card is free unless it has a driver, another valid token, or a token of another
    /// connection. One backend must not undo the block of another.</summary>
    private Card? FindCard(string id, string connection) => db.Select(
        """
        SELECT c.number, token, driver IS NULL AND NOT ifnull(is_valid OR connection <> ?2, 0)
        FROM cards c LEFT JOIN tokens t ON t.number = token
        LEFT JOIN token_sources s ON s.number = source WHERE id = ?1 AND is_removed = 0
        """,
        row => new Card(row.GetInt64(0), row.NumberOrNull(1), row.GetBoolean(2)),
        id, connection).SingleOrDefault();

    private (long Number, string Issuer) SourceOf(BackendToken token)
    {
        if (!_sources.TryGetValue((token.Connection, token.Party), out var source))
        {
            db.Execute(
                "INSERT INTO token_sources VALUES (NULL, ?1, ?2, ?3, 0, ?4) ON CONFLICT DO NOTHING",
                token.Connection, token.Party, token.Issuer, token.IsOutside);
            source = _sources[(token.Connection, token.Party)] = db.Select(
                "SELECT number, issuer FROM token_sources WHERE connection = ?1 AND party = ?2",
                row => (row.GetInt64(0), row.GetString(1)), token.Connection, token.Party)[0];
        }

        return source;
    }

    private sealed record Known(long Number, long UpdatedAt, bool IsValid, int Misses);

    private sealed record Card(long Number, long? Token, bool IsFree);
}
