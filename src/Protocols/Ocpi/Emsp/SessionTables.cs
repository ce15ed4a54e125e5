using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Emsp;

/// <summary>An authorization or a reservation of a backend's driver.</summary>
/// <param name="Use">The token.</param>
/// <param name="Body">The Session object that the backend gets; null before the start.</param>
/// <param name="UpdatedAt">When the object last changed, or when the row was added.</param>
internal sealed record FollowedSession(BackendUse Use, JsonObject? Body, DateTimeOffset UpdatedAt);

/// <summary>A CDR for a backend. It never changes.</summary>
/// <param name="Charge">Names the charge. Its CDRs and credit CDRs alternate.</param>
/// <param name="Body">The CDR object.</param>
internal sealed record IssuedCdr(string Charge, JsonObject Body)
{
    public string Id => (string)Body["id"]!;

    public bool IsCredit => Body.ContainsKey("credit");
}

/// <summary>The sessions and CDRs in <c>ocpi.db</c>. Times are wall times in Unix ms.</summary>
internal static class SessionTables
{
    public static StoreExtension Tables { get; } = new("emsp", [
        """
        -- The last change in drivers.db that the rows below reflect.
        CREATE TABLE emsp_cursor (only INTEGER PRIMARY KEY, change INTEGER NOT NULL) STRICT;
        INSERT INTO emsp_cursor VALUES (1, 0);

        -- due is when the session is next compared with the ledger.
        CREATE TABLE emsp_sessions (
            number INTEGER PRIMARY KEY AUTOINCREMENT, leg TEXT NOT NULL UNIQUE,
            connection TEXT NOT NULL, cpo TEXT NOT NULL, id TEXT NOT NULL UNIQUE COLLATE NOCASE,
            use BLOB NOT NULL, evse TEXT NOT NULL, started_at INTEGER, body BLOB,
            updated_at INTEGER NOT NULL, due INTEGER NOT NULL) STRICT;
        CREATE INDEX emsp_sessions_due ON emsp_sessions (due);
        CREATE INDEX emsp_sessions_evse ON emsp_sessions (evse, started_at);
        CREATE INDEX emsp_sessions_updated ON emsp_sessions (connection, updated_at, cpo)
            WHERE body IS NOT NULL;

        CREATE TABLE emsp_cdrs (
            number INTEGER PRIMARY KEY AUTOINCREMENT, leg TEXT NOT NULL, connection TEXT NOT NULL,
            cpo TEXT NOT NULL, id TEXT NOT NULL UNIQUE, charge TEXT NOT NULL,
            is_credit INTEGER NOT NULL, is_sent INTEGER NOT NULL, updated_at INTEGER NOT NULL,
            body BLOB NOT NULL) STRICT;
        CREATE INDEX emsp_cdrs_leg ON emsp_cdrs (leg);
        CREATE INDEX emsp_cdrs_updated ON emsp_cdrs (connection, updated_at, cpo, is_credit);
        """,
        """
        -- The company ID of an eMSP outside the network.
        ALTER TABLE emsp_sessions ADD COLUMN party TEXT;
        ALTER TABLE emsp_cdrs ADD COLUMN party TEXT;
        CREATE INDEX emsp_sessions_party ON emsp_sessions (party, connection, updated_at, cpo)
            WHERE party IS NOT NULL AND body IS NOT NULL;
        CREATE INDEX emsp_cdrs_party ON emsp_cdrs (party, connection, updated_at, cpo, is_credit)
            WHERE party IS NOT NULL;
        """,
        """
        -- The keys by which staff search. They come from use, and card is null until they are set.
        ALTER TABLE emsp_sessions ADD COLUMN card TEXT;
        ALTER TABLE emsp_sessions ADD COLUMN contract TEXT;
        ALTER TABLE emsp_sessions ADD COLUMN reference TEXT COLLATE NOCASE;
        CREATE INDEX emsp_sessions_card ON emsp_sessions (card);
        CREATE INDEX emsp_sessions_contract ON emsp_sessions (contract);
        CREATE INDEX emsp_sessions_reference ON emsp_sessions (reference);
        """,
    ]);

    public static JsonObject Parse(byte[] body) =>
        OcpiJson.Parse(PackedBlob.Unpack(body))!.AsObject();

    public static FollowedSession? Find(SqliteConnection db, LegId leg) => db.Select(
        "SELECT use, body, updated_at FROM emsp_sessions WHERE leg = ?1",
        row => new FollowedSession(
            BackendUse.Codec.Decode(row.Blob(0)), row.IsDBNull(1) ? null : Parse(row.Blob(1)),
            row.TimeOrNull(2)!.Value),
        leg.ToString()).SingleOrDefault();

    /// <summary>Finds a backend's session by its OCPI ID.</summary>
    public static LegId? FindLeg(SqliteConnection db, string connection, string id) => db.Select(
        "SELECT leg FROM emsp_sessions WHERE id = ?1 AND connection = ?2",
        row => (LegId?)LegId.Parse(row.GetString(0)), id, connection).SingleOrDefault();

    /// <summary>Finds sessions by their ID, a CDR's ID or an authorization reference, the newest
    /// first. A card or a contract counts only if it is asked for, because its ID is a secret.
    /// </summary>
    public static List<LegId> Search(SqliteConnection db, string text, bool byCard, int limit) =>
        db.Select(
            """
            SELECT leg FROM emsp_sessions WHERE body IS NOT NULL AND number IN (
                SELECT number FROM emsp_sessions
                WHERE id = ?1 OR reference = ?1 OR card = ?2 OR contract = ?2
                    OR leg = (SELECT leg FROM emsp_cdrs WHERE id = ?1))
            ORDER BY number DESC LIMIT ?3
            """,
            row => LegId.Parse(row.GetString(0)),
            OutgoingIds.RestoreCase(text),
            CardTables.OrNull(byCard ? CardId.Normalize(text) : null), limit);

    /// <summary>Finds the ID of the CDR, or of its credit, that an invoice line stands for.
    /// </summary>
    /// <param name="db">The database.</param>
    /// <param name="leg">The session.</param>
    /// <param name="total">The sale's amount.</param>
    /// <param name="closedAtMs">When the sale's month was closed. The same amount can come again
    /// after a later correction.</param>
    /// <param name="isCredit">Whether the line credits the sale.</param>
    public static string? FindCdrId(
        SqliteConnection db, LegId leg, Money total, long closedAtMs, bool isCredit)
    {
        List<(string Id, bool IsEarlier, byte[] Body)> cdrs = db.Select(
            "SELECT id, updated_at <= ?2, body FROM emsp_cdrs WHERE leg = ?1 ORDER BY number",
            row => (row.GetString(0), row.GetBoolean(1), row.Blob(2)), $"{leg}", closedAtMs);
        var same = cdrs.Count == 1 ? cdrs : cdrs.FindAll(each =>
            new OcpiFields(Parse(each.Body)).Object("total_cost").Number("incl_vat")
                == SessionJson.Amount(total));
        string? id = same.FindLast(each => each.IsEarlier).Id ?? same.FirstOrDefault().Id;
        return isCredit ? cdrs.Find(each => each.Id == id + SessionJson.CreditSuffix).Id : id;
    }

    /// <summary>Finds the token of the latest session that any backend started at an EVSE.
    /// </summary>
    public static BackendUse? FindLatestAt(SqliteConnection db, EvseId evse) => db.Select(
        "SELECT use FROM emsp_sessions WHERE evse = ?1 AND started_at IS NOT NULL "
            + "ORDER BY started_at DESC LIMIT 1",
        row => BackendUse.Codec.Decode(row.Blob(0)), evse.ToString()).SingleOrDefault();

    /// <summary>Returns a session's CDRs in the order in which they must be sent.</summary>
    public static List<IssuedCdr> CdrsOf(SqliteConnection db, LegId leg, bool onlyUnsent = false) =>
        db.Select(
            "SELECT charge, body FROM emsp_cdrs WHERE leg = ?1 AND NOT (?2 AND is_sent) "
                + "ORDER BY number",
            row => new IssuedCdr(row.GetString(0), Parse(row.Blob(1))), leg.ToString(), onlyUnsent);

    public static void MarkSent(SqliteConnection db, string cdr) =>
        db.Execute("UPDATE emsp_cdrs SET is_sent = 1 WHERE id = ?1", cdr);

    public static void Put(
        SqliteConnection db, DriverSession session, FollowedSession row, DateTimeOffset due)
    {
        EvseId evse = session.Describe()?.Evse ?? session.Evses[0];
        db.Execute(
            """
            INSERT INTO emsp_sessions
            VALUES (NULL, ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13, ?14)
            ON CONFLICT (leg) DO UPDATE
            SET (use, evse, started_at, body, updated_at, due, party, card, contract, reference) =
                (?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13, ?14)
            """,
            session.Leg.ToString(), row.Use.Connection, session.Owner.Value,
            SessionJson.IdOf(session), BackendUse.Codec.Encode(row.Use), evse.ToString(),
            CardTables.OrNull(session.Describe()?.StartedAt.UnixMs),
            CardTables.OrNull(row.Body is null ? null : Pack(row.Body)),
            row.UpdatedAt.ToUnixTimeMilliseconds(), due.ToUnixTimeMilliseconds(),
            CardTables.OrNull(row.Use.Payer?.Value), KeyOf(row.Use.Uid), KeyOf(row.Use.ContractId),
            CardTables.OrNull(row.Use.Reference));
    }

    /// <summary>Returns whether an earlier release has left sessions without search keys.</summary>
    public static bool LacksKeys(SqliteConnection db) =>
        db.Number("SELECT EXISTS (SELECT 1 FROM emsp_sessions WHERE card IS NULL)") == 1;

    /// <summary>Adds the search keys of some of those sessions.</summary>
    public static void AddKeys(SqliteConnection db, int limit) => db.Select(
        "SELECT number, use FROM emsp_sessions WHERE card IS NULL LIMIT ?1",
        row => (Number: row.GetInt64(0), Use: BackendUse.Codec.Decode(row.Blob(1))), limit)
        .ForEach(each => db.Execute(
            "UPDATE emsp_sessions SET (card, contract, reference) = (?2, ?3, ?4) WHERE number = ?1",
            each.Number, KeyOf(each.Use.Uid), KeyOf(each.Use.ContractId),
            CardTables.OrNull(each.Use.Reference)));

    public static void Add(
        SqliteConnection db, DriverSession session, IssuedCdr cdr, DateTimeOffset now) =>
        db.Execute(
            "INSERT INTO emsp_cdrs VALUES (NULL, ?1, ?2, ?3, ?4, ?5, ?6, 0, ?7, ?8, ?9)",
            session.Leg.ToString(), session.Backend!.Connection, session.Owner.Value, cdr.Id,
            cdr.Charge, cdr.IsCredit, now.ToUnixTimeMilliseconds(), Pack(cdr.Body),
            CardTables.OrNull(session.Backend.Payer?.Value));

    public static void Postpone(SqliteConnection db, LegId leg, DateTimeOffset due) => db.Execute(
        "UPDATE emsp_sessions SET due = ?2 WHERE leg = ?1",
        leg.ToString(), due.ToUnixTimeMilliseconds());

    public static void Delete(SqliteConnection db, LegId leg)
    {
        db.Execute("DELETE FROM emsp_cdrs WHERE leg = ?1", leg.ToString());
        db.Execute("DELETE FROM emsp_sessions WHERE leg = ?1", leg.ToString());
    }

    private static string KeyOf(string id) => CardId.Normalize(id) ?? "";

    private static byte[] Pack(JsonObject body) => PackedBlob.Pack(OcpiJson.ToBytes(body));
}
