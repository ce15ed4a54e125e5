using System.Text;
using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>
/// The table of <see cref="EmspStore"/> for retail plans and their holders. It keeps the changes,
/// because a session that began offline is priced by the plan at its start.
/// </summary>
internal sealed class PlanRows(SqliteConnection connection)
{
    public const string Schema = """
        -- The subject is plan/NAME with the plan, or driver/ID or card/NUMBER with a plan's name.
        -- Without bytes, the plan was deleted or the holder pays the list price.
        CREATE TABLE plan_changes (
            number INTEGER PRIMARY KEY, subject TEXT NOT NULL, from_ms INTEGER NOT NULL,
            bytes BLOB, sha256 BLOB) STRICT;
        CREATE INDEX plan_changes_subject ON plan_changes (subject);
        """;

    public const string Driver = "driver/";
    public const string Card = "card/";

    /// <summary>Holds the plan of all drivers and cards that have none of their own.</summary>
    public const string Default = "default";

    private const string Plan = "plan/";
    private const string Table = "plan_changes";

    /// <summary>Finds the plan of a driver, or else of a card that has no driver. Without
    /// one, the default plan applies, except to the customers of an OCPI connection.</summary>
    /// <param name="driver">The driver, if known.</param>
    /// <param name="card">The card's number, if one was presented.</param>
    /// <param name="at">A past ledger time; default: now.</param>
    public RetailPlan? Find(string? driver, long? card = null, Timestamp? at = null)
    {
        bool isGuest = driver?.StartsWith(BackendUse.LabelOf(""), StringComparison.Ordinal) == true;
        string? name = FindName(driver is null ? $"{Card}{card}" : Driver + driver, at)
            ?? (isGuest ? null : FindName(Default, at));
        return name is not null && Read(Plan + name, at) is { } plan
            ? RetailPlan.Codec.Decode(plan)
            : null;
    }

    /// <summary>Finds the plan of an outside eMSP, or else that of its connection.</summary>
    public RetailPlan? FindOutside(string name, CompanyId party, Timestamp? at = null) =>
        Find(BackendUse.LabelOf(name, party), at: at) ?? Find(BackendUse.LabelOf(name), at: at);

    /// <summary>Lists the parties of a connection that have or had a plan of their own.</summary>
    public List<CompanyId> ListOutside(string name) => connection.Select(
        $"SELECT DISTINCT subject FROM {Table} WHERE subject > ?1 || '/' AND subject < ?1 || '0'",
        row => CompanyId.Parse(row.GetString(0).Split('/')[^1]), Driver + BackendUse.LabelOf(name));

    /// <summary>Returns the name of the plan that was assigned to a holder, or null.</summary>
    public string? FindName(string holder, Timestamp? at = null) =>
        Read(holder, at) is { } name ? Encoding.UTF8.GetString(name) : null;

    /// <summary>Returns whether the company had created a plan by a time.</summary>
    public bool HadPlans(Timestamp at) => connection.Select(
        $"SELECT 1 FROM {Table} WHERE subject GLOB '{Plan}*' AND from_ms <= ?1 LIMIT 1",
        _ => 1, at.UnixMs).Count > 0;

    public List<RetailPlan> List() =>
        [.. Newest(Plan).Select(each => RetailPlan.Codec.Decode(each.Bytes))];

    /// <summary>Lists the drivers' IDs or the cards' numbers by the name of their plan.</summary>
    public ILookup<string, string> Holders(string kind) => Newest(kind).ToLookup(
        each => Encoding.UTF8.GetString(each.Bytes), each => each.Subject[kind.Length..]);

    /// <summary>Returns whether a driver or a card has a plan. Payment providers do not count.
    /// The query steps from holder to holder in the index, and skips old changes.</summary>
    public bool IsUsed(RetailPlan plan) => connection.Select(
        $"""
        WITH RECURSIVE holders(id) AS (
            SELECT min(subject) FROM {Table} UNION ALL
            SELECT (SELECT min(subject) FROM {Table} WHERE subject > id) FROM holders
            WHERE id IS NOT NULL)
        SELECT 1 FROM holders WHERE id NOT GLOB ?2
            AND ?1 = (SELECT bytes FROM {Table} WHERE subject = id ORDER BY number DESC LIMIT 1)
        LIMIT 1
        """,
        _ => 1, Encoding.UTF8.GetBytes(plan.Name), Driver + BackendUse.LabelOf("*")).Count > 0;

    public void Save(RetailPlan plan, Timestamp now) =>
        Write(Plan + plan.Name, RetailPlan.Codec.Encode(plan), now);

    /// <summary>Deletes a plan, and removes it from its holders.</summary>
    public void Delete(string name, Timestamp now)
    {
        foreach (string holder in ((string[])[Driver, Card, Default])
            .SelectMany(kind => Holders(kind)[name].Select(id => kind + id)))
        {
            Assign(holder, null, now);
        }

        Write(Plan + name, null, now);
    }

    public void Assign(string holder, string? plan, Timestamp now) =>
        Write(holder, plan is null ? null : Encoding.UTF8.GetBytes(plan), now);

    public int Forget(string driver) =>
        connection.Execute($"DELETE FROM {Table} WHERE subject = ?1", Driver + driver);

    private static byte[]? BytesOf(SqliteDataReader row) =>
        row.IsDBNull(1) ? null : RowHash.Check(Table, row.GetString(0), row.Blob(1), row.Blob(2));

    private byte[]? Read(string subject, Timestamp? at) => connection.Select(
        $"SELECT subject, bytes, sha256 FROM {Table} WHERE subject = ?1 AND from_ms <= ?2 "
        + "ORDER BY number DESC LIMIT 1",
        BytesOf, subject, at?.UnixMs ?? long.MaxValue).SingleOrDefault();

    private List<(string Subject, byte[] Bytes)> Newest(string prefix) => connection.Select(
        $"SELECT subject, bytes, sha256 FROM {Table} WHERE bytes IS NOT NULL AND number IN "
        + $"(SELECT max(number) FROM {Table} WHERE subject GLOB ?1 GROUP BY subject) "
        + "ORDER BY subject",
        row => (row.GetString(0), BytesOf(row)!), prefix + "*");

    private void Write(string subject, byte[]? bytes, Timestamp now)
    {
        connection.Execute(
            $"INSERT INTO {Table} VALUES (NULL, ?1, ?2, ?3, ?4)",
            subject, now.UnixMs, (object?)bytes ?? DBNull.Value,
            bytes is null ? DBNull.Value : RowHash.Of(Table, subject, bytes));
        connection.Execute(
            $"DELETE FROM {Table} WHERE number IN (SELECT number FROM {Table} WHERE subject = ?1 "
            + "ORDER BY number DESC LIMIT -1 OFFSET ?2)",
            subject, PriceLimits.PlanChangesKeptMax);
    }
}
