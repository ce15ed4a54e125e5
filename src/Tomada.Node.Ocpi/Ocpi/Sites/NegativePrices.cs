using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Ocpi.Sites;

/// <summary>
/// Remembers when a backend had prices below zero. The ledger publishes them as 0, so a CDR's total
/// of 0 can then be its true price.
/// </summary>
internal static class NegativePrices
{
    private const string Stored =
        """
        site_tariffs t, json_tree(
            json_array(json(nullif(t.json, '')), json(nullif(t.previous, '')))) part
        WHERE part.key = 'price' AND CAST(part.atom AS REAL) < 0
        """;

    /// <summary>Call it before a stored tariff is replaced.</summary>
    public static void Remember(SqliteConnection db, TariffRow row, DateTimeOffset now) =>
        db.Execute(
            $"REPLACE INTO site_negative_prices SELECT t.connection, ?2 FROM {Stored} "
            + "AND t.name = ?1 LIMIT 1",
            row.Id.Name, now.ToUnixTimeMilliseconds());

    /// <summary>Returns whether any tariff has had such a price since a session's start.</summary>
    public static bool MayApply(SqliteConnection db, string connection, DateTimeOffset start) =>
        db.Number(
            "SELECT EXISTS (SELECT 1 FROM site_negative_prices WHERE connection = ?1 "
            + $"AND until >= ?2) OR EXISTS (SELECT 1 FROM {Stored} AND t.connection = ?1)",
            connection, start.ToUnixTimeMilliseconds()) == 1;
}
