using System.Text.Json;
using Microsoft.Data.Sqlite;
using Tomada.Node.Sqlite;

namespace Tomada.Ocpp;

/// <summary>
/// The SQL for one charging station's transactions. Each is a record until it is done, and then a
/// row of <c>finished_transactions</c>.
/// </summary>
internal sealed class TransactionRows(ChargerRecords records)
{
    public const string Folder = "transactions";

    public static string NameOf(int number) =>
        FormattableString.Invariant($"{Folder}/{number}.json");

    public static OcppTransaction Parse(string json) =>
        JsonSerializer.Deserialize(json, ChargerJson.Default.OcppTransaction)
            ?? throw new JsonException("The transaction is null.");

    public void Put(SqliteConnection db, OcppTransaction transaction)
    {
        string json = JsonSerializer.Serialize(transaction, ChargerJson.Default.OcppTransaction);
        if (!transaction.IsDone)
        {
            records.Put(db, NameOf(transaction.Number), json);
            return;
        }

        records.Remove(db, NameOf(transaction.Number));
        db.Execute(
            "INSERT OR REPLACE INTO finished_transactions VALUES (?1, ?2, ?3, ?4, ?5)",
            records.Station, transaction.Number, transaction.Name ?? (object)DBNull.Value,
            transaction.Key, json);
    }

    /// <summary>Deletes the oldest finished transactions, except one that has just changed.
    /// </summary>
    public void Prune(SqliteConnection db, int except) => db.Execute(
        """
        DELETE FROM finished_transactions WHERE station = ?1 AND number <> ?2 AND number <= (
            SELECT number FROM finished_transactions WHERE station = ?1
            ORDER BY number DESC LIMIT 1 OFFSET ?3)
        """,
        records.Station, except, OcppLimits.TransactionsKept);

    /// <summary>Reads the finished transactions that meet a condition, with ?2 as its value.
    /// </summary>
    public List<OcppTransaction> Finished(SqliteConnection db, string condition, object value) =>
        db.Select(
            $"SELECT json FROM finished_transactions WHERE station = ?1 AND {condition}",
            row => Parse(row.GetString(0)), records.Station, value);

    /// <summary>Reads those that finished last. A long one can have a low number.</summary>
    public List<OcppTransaction> Newest(SqliteConnection db, int count) =>
        Finished(db, "true ORDER BY rowid DESC LIMIT ?2", count);

    public OcppTransaction? Find(SqliteConnection db, int number) =>
        records.Select(db, NameOf(number)) is { } json
            ? Parse(json)
            : Finished(db, "number = ?2", number).SingleOrDefault();

    /// <summary>Returns the highest finished number, or 0.</summary>
    public int Last(SqliteConnection db) => (int)db.Number(
        "SELECT ifnull(max(number), 0) FROM finished_transactions WHERE station = ?1",
        records.Station);
}
