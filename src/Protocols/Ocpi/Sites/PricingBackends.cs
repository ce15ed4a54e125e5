using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Ocpi.Sites;

/// <summary>
/// Remembers the backends at which a CDR's total of 0 is a price. Others send 0 in every CDR,
/// because they do not price sessions.
/// </summary>
internal static class PricingBackends
{
    private static readonly TimeSpan s_memory = TimeSpan.FromDays(30);

    /// <summary>Records a CDR with another total, or a negative price that can lead to 0.</summary>
    public static void Add(SqliteConnection db, string connection, DateTimeOffset now) =>
        db.Execute(
            "REPLACE INTO site_pricing VALUES (?1, ?2)", connection, now.ToUnixTimeMilliseconds());

    public static bool Has(SqliteConnection db, string connection, DateTimeOffset now) => db.Number(
        "SELECT count(*) FROM site_pricing WHERE connection = ?1 AND seen_at >= ?2",
        connection, (now - s_memory).ToUnixTimeMilliseconds()) > 0;
}
