using System.Security.Cryptography;
using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Roaming.Cards;

/// <summary>The tables of <c>cards.db</c>. Times are Unix milliseconds.</summary>
internal static class CardTables
{
    private const string Operators =
        "ALTER TABLE sent_lists ADD COLUMN had_evse INTEGER NOT NULL DEFAULT 0;";

    private const string Cards =
        """
        -- One row. shared_with lists company IDs with spaces between them; NULL means all members.
        CREATE TABLE settings (
          alias_key BLOB NOT NULL, shared_with TEXT, last_change INTEGER NOT NULL,
          card_count INTEGER NOT NULL) STRICT;

        -- The company's own cards. change is the number of the card's latest change. A removed card
        -- keeps its row for sessions that are reported late. It keeps its id until the CPOs have
        -- erased it.
        CREATE TABLE cards (
          number INTEGER PRIMARY KEY, id TEXT, type INTEGER NOT NULL, label TEXT, driver TEXT,
          expires_at INTEGER, whitelist INTEGER NOT NULL, added_at INTEGER NOT NULL,
          blocked_at INTEGER, is_removed INTEGER NOT NULL, change INTEGER NOT NULL,
          removed_at INTEGER) STRICT;
        CREATE UNIQUE INDEX cards_by_id ON cards (id) WHERE is_removed = 0;
        CREATE INDEX cards_by_change ON cards (change) WHERE id IS NOT NULL;
        CREATE INDEX cards_by_driver ON cards (driver) WHERE driver IS NOT NULL;
        CREATE INDEX cards_by_label ON cards (label) WHERE label IS NOT NULL;
        CREATE INDEX cards_to_erase ON cards (change) WHERE is_removed = 1 AND id IS NOT NULL;

        -- How far each CPO has received this company's list. A stream is one transfer from the
        -- start and all changes after it. begun, sent and acknowledged are change numbers.
        CREATE TABLE sent_lists (
          cpo TEXT PRIMARY KEY, stream INTEGER NOT NULL, begun INTEGER NOT NULL,
          sent INTEGER NOT NULL, acknowledged INTEGER NOT NULL, ended_at INTEGER,
          erased_at INTEGER) STRICT, WITHOUT ROWID;

        -- When each CPO acknowledged the block of a card.
        CREATE TABLE blocks (
          card INTEGER NOT NULL, cpo TEXT NOT NULL, acknowledged_at INTEGER,
          PRIMARY KEY (card, cpo)) STRICT, WITHOUT ROWID;
        CREATE INDEX blocks_to_send ON blocks (cpo, card) WHERE acknowledged_at IS NULL;

        -- The lists of other eMSPs. Each stream has a new generation, and has_stale is set while
        -- cards of earlier generations remain.
        CREATE TABLE lists (
          emsp TEXT PRIMARY KEY, stream INTEGER NOT NULL, position INTEGER NOT NULL,
          generation INTEGER NOT NULL, has_stale INTEGER NOT NULL, confirmed_at INTEGER,
          card_count INTEGER NOT NULL DEFAULT 0, conflict_count INTEGER NOT NULL DEFAULT 0
          ) STRICT, WITHOUT ROWID;

        -- claim orders the eMSPs that list one id by the time at which this node received it.
        CREATE TABLE listed (
          id TEXT NOT NULL, emsp TEXT NOT NULL, alias BLOB NOT NULL, type INTEGER NOT NULL,
          whitelist INTEGER NOT NULL, expires_at INTEGER, is_blocked INTEGER NOT NULL,
          generation INTEGER NOT NULL, claim INTEGER NOT NULL,
          PRIMARY KEY (id, emsp)) STRICT, WITHOUT ROWID;

        -- The listed cards whose id is also in another list or among the own cards. The triggers
        -- keep this table and all counts, so that no status needs a scan.
        CREATE TABLE conflicts (
          emsp TEXT NOT NULL, id TEXT NOT NULL, PRIMARY KEY (emsp, id)) STRICT, WITHOUT ROWID;

        CREATE TRIGGER listed_added AFTER INSERT ON listed BEGIN
          UPDATE lists SET card_count = card_count + 1 WHERE emsp = new.emsp;
          INSERT INTO conflicts SELECT emsp, id FROM listed WHERE id = new.id AND (new.claim > 0
            OR EXISTS (SELECT 1 FROM cards WHERE id = new.id AND is_removed = 0))
            ON CONFLICT DO NOTHING;
        END;
        CREATE TRIGGER listed_erased AFTER DELETE ON listed BEGIN
          UPDATE lists SET card_count = card_count - 1 WHERE emsp = old.emsp;
          DELETE FROM conflicts WHERE emsp = old.emsp AND id = old.id;
          DELETE FROM conflicts WHERE id = old.id
            AND emsp = (SELECT min(emsp) FROM listed WHERE id = old.id HAVING count(*) = 1)
            AND NOT EXISTS (SELECT 1 FROM cards WHERE id = old.id AND is_removed = 0);
        END;
        CREATE TRIGGER card_added AFTER INSERT ON cards
        WHEN EXISTS (SELECT 1 FROM listed WHERE id = new.id) BEGIN
          INSERT INTO conflicts SELECT emsp, id FROM listed WHERE id = new.id
            ON CONFLICT DO NOTHING;
        END;
        CREATE TRIGGER card_removed AFTER UPDATE OF is_removed ON cards
        WHEN new.is_removed > old.is_removed BEGIN
          UPDATE settings SET card_count = card_count - 1;
          DELETE FROM conflicts WHERE id = old.id
            AND emsp = (SELECT min(emsp) FROM listed WHERE id = old.id HAVING count(*) = 1);
        END;
        CREATE TRIGGER conflict_added AFTER INSERT ON conflicts BEGIN
          UPDATE lists SET conflict_count = conflict_count + 1 WHERE emsp = new.emsp;
        END;
        CREATE TRIGGER conflict_ended AFTER DELETE ON conflicts BEGIN
          UPDATE lists SET conflict_count = conflict_count - 1 WHERE emsp = old.emsp;
        END;
        """;

    private const string Tokens =
        """
        -- The number of the backend's token that the card came from.
        ALTER TABLE cards ADD COLUMN token INTEGER;

        -- The OCPI parties of the company's backends. issuer is that of the first token.
        CREATE TABLE token_sources (
          number INTEGER PRIMARY KEY, connection TEXT NOT NULL, party TEXT NOT NULL,
          issuer TEXT NOT NULL, token_count INTEGER NOT NULL, UNIQUE (connection, party)) STRICT;

        -- issuer is NULL if it is the source's. misses counts the complete pulls in a row that did
        -- not contain the token.
        CREATE TABLE tokens (
          number INTEGER PRIMARY KEY AUTOINCREMENT, source INTEGER NOT NULL, type INTEGER NOT NULL,
          uid TEXT NOT NULL COLLATE NOCASE, contract TEXT NOT NULL, whitelist INTEGER NOT NULL,
          is_valid INTEGER NOT NULL, updated_at INTEGER NOT NULL, issuer TEXT, rest TEXT,
          card INTEGER, misses INTEGER NOT NULL) STRICT;
        CREATE UNIQUE INDEX tokens_by_uid ON tokens (uid, type, source);
        """;

    private const string EarlierTerms =
        """
        -- Until when a CPO may rely on a card's earlier whitelist and on its earlier expiry.
        ALTER TABLE cards ADD COLUMN offline_until INTEGER;
        ALTER TABLE cards ADD COLUMN valid_until INTEGER;

        -- Until when a listed card's earlier values allowed it offline.
        ALTER TABLE listed ADD COLUMN offline_until INTEGER;
        """;

    private const string EarlierContracts =
        """
        -- A token's earlier contracts, for sessions that are reported late. until is the
        -- last_updated of the change. Each change removes the token's rows older than 100 days.
        CREATE TABLE token_contracts (
            token INTEGER NOT NULL, until INTEGER NOT NULL, contract TEXT NOT NULL,
            PRIMARY KEY (token, until)) STRICT, WITHOUT ROWID;
        CREATE TRIGGER contract_changed AFTER UPDATE OF contract ON tokens
        WHEN new.contract <> old.contract BEGIN
            DELETE FROM token_contracts
            WHERE token = old.number AND until < new.updated_at - 100 * 86400000;
            INSERT INTO token_contracts VALUES (old.number, new.updated_at, old.contract)
            ON CONFLICT DO NOTHING;
        END;
        CREATE TRIGGER token_erased AFTER DELETE ON tokens BEGIN
            DELETE FROM token_contracts WHERE token = old.number;
        END;
        """;

    private const string OutsideTokens =
        """
        -- The token of an eMSP outside the network has no card. outside_id is the normalized ID by
        -- which a reader finds it, and outside_blocked_at is when the node learned of its block.
        ALTER TABLE token_sources ADD COLUMN is_outside INTEGER NOT NULL DEFAULT 0;
        ALTER TABLE tokens ADD COLUMN outside_id TEXT;
        ALTER TABLE tokens ADD COLUMN outside_blocked_at INTEGER;
        CREATE INDEX tokens_outside ON tokens (outside_id) WHERE outside_id IS NOT NULL;
        """;

    private const string IdleTokens =
        """
        -- Since when a roaming partner's blocked or learned token has not changed.
        ALTER TABLE tokens ADD COLUMN idle_from INTEGER;
        CREATE INDEX tokens_idle ON tokens (idle_from) WHERE is_valid = 0 OR updated_at = 0;
        """;

    /// <summary>It is a file of its own, so that a large import never delays a vote.</summary>
    public static DatabaseSpec Spec { get; } = Databases.Cards.WithSteps(
        Cards, Tokens, EarlierTerms, EarlierContracts, OutsideTokens, IdleTokens, Operators) with
    {
        OnCreated = db => db.Execute(
            "INSERT INTO settings VALUES (?1, NULL, 0, 0)", RandomNumberGenerator.GetBytes(32)),
    };

    public static long? NumberOrNull(this SqliteDataReader row, int column) =>
        row.IsDBNull(column) ? null : row.GetInt64(column);

    public static string? TextOrNull(this SqliteDataReader row, int column) =>
        row.IsDBNull(column) ? null : row.GetString(column);

    public static DateTimeOffset? TimeOrNull(this SqliteDataReader row, int column) =>
        row.IsDBNull(column) ? null : DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(column));

    /// <summary>Converts an optional value to a statement's parameter.</summary>
    public static object OrNull(object? value) => value ?? DBNull.Value;

    /// <summary>Returns until when a CPO may rely on the values that a change replaces.</summary>
    public static long ReliedOnUntil(long changedAtMs) =>
        changedAtMs + (long)CardLimits.FreshFor.TotalMilliseconds;

    public static long NowMs(this TimeProvider wall) => wall.GetUtcNow().ToUnixTimeMilliseconds();
}
