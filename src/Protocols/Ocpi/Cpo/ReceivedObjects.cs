using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Tomada.DeviceApi;
using Tomada.Node.Ocpi.Cpo.Matching;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>A backend's session or CDR as it arrived. It does not print its JSON.</summary>
/// <param name="Party">The backend's party.</param>
/// <param name="IsCdr">False for a session.</param>
/// <param name="Id">The backend's ID. If another EVSE has used it, the EVSE follows.</param>
/// <param name="Connection">The connection over which it came.</param>
/// <param name="Bytes">Its JSON.</param>
/// <param name="Credits">For a credit CDR: the ID of the CDR that it cancels.</param>
/// <param name="Charge">The session that it belongs to, once that is known.</param>
/// <param name="IsApplied">Whether the node's list of sessions reflects it. A mere meter update
/// is stored as applied, and each start of the node repeats it.</param>
/// <param name="Number">Its place in the order of arrival.</param>
/// <param name="Rule">Why it belongs to that session.</param>
/// <param name="IsWrittenOff">Whether it is a CDR whose problem staff have written off.</param>
internal sealed record ReceivedObject(
    OcpiParty Party, bool IsCdr, string Id, string Connection, byte[] Bytes, string? Credits = null,
    MessageId? Charge = null, bool IsApplied = false, long Number = 0, MatchRule? Rule = null,
    bool IsWrittenOff = false)
{
    /// <summary>Names it in the list of problems.</summary>
    public string Name => $"{(IsCdr ? "CDR" : "session")} {Id}";

    public JsonObject ParseJson() => (JsonObject)OcpiJson.Parse(Bytes)!;

    public ChargeFields ParseFields() => IsCdr
        ? ChargeFields.ReadCdr(new OcpiFields(ParseJson()))
        : ChargeFields.ReadSession(new OcpiFields(ParseJson()));

    /// <summary>Returns the amount of a credit; null if it names none, and so credits all.
    /// </summary>
    public BackendTotal? ParseCredit() =>
        new OcpiFields(ParseJson()) is var credit && credit.Has("total_cost")
            ? BackendTotal.Read(credit)
            : null;
}

/// <summary>The statements on the table of received sessions and CDRs.</summary>
internal static class ReceivedObjects
{
    private const string Select =
        "SELECT party, is_cdr, id, connection, json, credits, charge, is_applied, number, rule, "
        + "is_written_off FROM cpo_objects WHERE ";

    public static ReceivedObject? Find(
        SqliteConnection db, OcpiParty party, bool isCdr, string id) => db.Select(
        Select + "party = ?1 AND is_cdr = ?2 AND id = ?3", Read, party.ToString(), isCdr, id)
        .FirstOrDefault();

    /// <summary>Finds the CDRs that a problem names. Two parties can use the same ID.</summary>
    public static List<ReceivedObject> FindCdrs(
        SqliteConnection db, string connection, string id) =>
        db.Select(Select + "connection = ?1 AND is_cdr = 1 AND id = ?2", Read, connection, id);

    /// <summary>
    /// Returns the ID under which an object is stored. Some backends count their IDs for each
    /// charging station, so an ID that another EVSE has used gets the place as a suffix.
    /// </summary>
    public static string IdOf(
        SqliteConnection db, OcpiParty party, bool isCdr, string id, JsonObject json)
    {
        if (SuffixOf(json) is not { } suffix)
        {
            return id;
        }

        bool isTaken = Find(db, party, isCdr, id + suffix) is not null
            || (Find(db, party, isCdr, id) is { } first && SuffixOf(first.ParseJson()) is { } other
                && !other.Equals(suffix, StringComparison.OrdinalIgnoreCase)
                && (isCdr || first.ParseFields().HasStarted));
        return isTaken ? id + suffix : id;
    }

    /// <summary>Finds the session that a PATCH changes. Null if none or several fit.</summary>
    public static ReceivedObject? FindPatched(
        SqliteConnection db, OcpiParty party, string id, JsonObject patch)
    {
        if (SuffixOf(patch) is not null)
        {
            return Find(db, party, false, IdOf(db, party, false, id, patch));
        }

        List<ReceivedObject> all = db.Select(
            Select + "party = ?1 AND is_cdr = 0 AND id BETWEEN ?2 AND ?2 || ' at ~' "
            + "AND (id = ?2 OR id > ?2 || ' at ' AND id NOT LIKE '% from %Z') "
            + "ORDER BY changed_at DESC LIMIT ?3",
            Read, party.ToString(), id, BackendChargingLimits.NamesakesMax);
        List<ReceivedObject> running =
            all.Count > 1 ? all.FindAll(each => !each.ParseFields().IsEnded) : all;
        return running.Count > 1 ? null : running.Concat(all).FirstOrDefault();
    }

    /// <summary>Stores a new or changed object as not applied, and returns it as stored.</summary>
    public static ReceivedObject Save(SqliteConnection db, ReceivedObject given, long nowMs)
    {
        db.Execute(
            """
            INSERT INTO cpo_objects VALUES (NULL, ?1, ?2, ?3, ?4, ?5, ?6, NULL, 0, ?7, NULL, 0)
            ON CONFLICT DO UPDATE SET connection = ?4, json = ?5, is_applied = 0, changed_at = ?7
            """,
            given.Party.ToString(), given.IsCdr, given.Id, given.Connection,
            PackedBlob.Pack(given.Bytes), CardTables.OrNull(given.Credits), nowMs);
        return Find(db, given.Party, given.IsCdr, given.Id)!;
    }

    /// <summary>Replaces the JSON of a session, which stays applied.</summary>
    public static void SaveProgress(SqliteConnection db, ReceivedObject session, long nowMs) =>
        db.Execute(
            "UPDATE cpo_objects SET json = ?2, changed_at = ?3 WHERE number = ?1",
            session.Number, PackedBlob.Pack(session.Bytes, isFinal: false), nowMs);

    /// <summary>Returns when an object's newest version arrived.</summary>
    public static DateTimeOffset ChangedAt(SqliteConnection db, ReceivedObject stored) =>
        DateTimeOffset.FromUnixTimeMilliseconds(
            db.Number("SELECT changed_at FROM cpo_objects WHERE number = ?1", stored.Number));

    /// <summary>Returns the ID under which a session is kept once another has taken its own.
    /// </summary>
    public static string FormerIdOf(string id, DateTimeOffset start) =>
        $"{id} from {OcpiJson.Time(start)}";

    /// <summary>Frees a session's ID for another session.</summary>
    public static void SetAside(SqliteConnection db, ReceivedObject session, DateTimeOffset start)
    {
        string id = FormerIdOf(session.Id, start);
        db.Execute(
            "DELETE FROM cpo_objects WHERE party = ?1 AND is_cdr = 0 AND id = ?2",
            $"{session.Party}", id);
        db.Execute("UPDATE cpo_objects SET id = ?2 WHERE number = ?1", session.Number, id);
    }

    public static void Link(
        SqliteConnection db, ReceivedObject stored, MessageId charge, MatchRule rule) => db.Execute(
        "UPDATE cpo_objects SET charge = ?2, rule = ?3 WHERE number = ?1",
        stored.Number, $"{charge}", (int)rule);

    /// <summary>Takes an object from its session. It then waits to be applied again.</summary>
    public static void Unlink(SqliteConnection db, ReceivedObject stored) => db.Execute(
        "UPDATE cpo_objects SET charge = NULL, rule = NULL, is_applied = 0 WHERE number = ?1",
        stored.Number);

    public static void MarkWaiting(SqliteConnection db, ReceivedObject stored) =>
        db.Execute("UPDATE cpo_objects SET is_applied = 0 WHERE number = ?1", stored.Number);

    /// <summary>Reads an object's row again. Returns null if its JSON has changed.</summary>
    public static ReceivedObject? FindUnchanged(SqliteConnection db, ReceivedObject stored) =>
        db.Select(Select + "number = ?1", Read, stored.Number)
            .Find(now => now.Bytes.AsSpan().SequenceEqual(stored.Bytes));

    /// <summary>Marks an object as applied. Returns false if it was, or has changed.</summary>
    public static bool MarkApplied(SqliteConnection db, ReceivedObject stored) =>
        FindUnchanged(db, stored) is { IsApplied: false } now
        && db.Execute("UPDATE cpo_objects SET is_applied = 1 WHERE number = ?1", now.Number) > 0;

    public static List<ReceivedObject> CreditsOf(SqliteConnection db, ReceivedObject cdr) =>
        db.Select(Select + "party = ?1 AND credits = ?2", Read, cdr.Party.ToString(), cdr.Id);

    /// <summary>Lists the objects of one physical session in the order of their arrival.</summary>
    public static List<ReceivedObject> Of(SqliteConnection db, MessageId charge) =>
        db.Select(Select + "charge = ?1 ORDER BY number", Read, $"{charge}");

    /// <summary>Counts the CDRs that were acknowledged and belong to no session.</summary>
    public static long CountIgnored(SqliteConnection db, string connection) => db.Number(
        "SELECT count(*) FROM cpo_objects WHERE connection = ?1 "
        + "AND is_cdr = 1 AND is_applied = 1 AND charge IS NULL AND credits IS NULL", connection);

    public static List<ReceivedObject> Waiting(SqliteConnection db, long after, int count) =>
        db.Select(
            Select + "is_applied = 0 AND number > ?1 ORDER BY number LIMIT ?2", Read, after, count);

    private static string? SuffixOf(JsonObject json) =>
        ChargeFields.PlaceOf(json) is ({ } location, { } evse) ? $" at {location}/{evse}" : null;

    private static ReceivedObject Read(SqliteDataReader row) => new(
        OcpiParty.Parse(row.GetString(0)), row.GetBoolean(1), row.GetString(2), row.GetString(3),
        PackedBlob.Unpack(row.Blob(4)), row.TextOrNull(5),
        row.TextOrNull(6) is { } charge ? MessageId.Parse(charge) : null, row.GetBoolean(7),
        row.GetInt64(8), (MatchRule?)row.NumberOrNull(9), row.GetBoolean(10));
}
