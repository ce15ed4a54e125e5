using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Microsoft.Data.Sqlite;
using Tomada.Devices;
using Tomada.Node.Sqlite;

namespace Tomada.Ocpp;

/// <summary>One charging station's rows in the table <c>records</c>. Thread-safe.</summary>
internal sealed class ChargerRecords(GatewayStore store, string station) : IStationRecords
{
    private long _changes;

    public GatewayStore Store => store;

    /// <summary>Rises with each row that is written or removed.</summary>
    public long Changes => Volatile.Read(ref _changes);

    public string Station => station;

    public string? Read(string name) =>
        store.Read(store.FindWaiting(station, name), db => Select(db, name));

    /// <summary>Reads a list. It is empty if it was never written.</summary>
    public T[] Read<T>(string name, JsonTypeInfo<T[]> type) =>
        Read(name) is { } text ? JsonSerializer.Deserialize(text, type)! : [];

    // '0' follows '/', so the range holds exactly the names in the folder.
    public IReadOnlyList<(string Name, string Text)> ReadAll(string folder) =>
        store.Read(store.Newest, db => db.Select(
            "SELECT name, text FROM records WHERE station = ?1 AND name > ?2 AND name < ?3 "
            + "ORDER BY name",
            row => (row.GetString(0), row.GetString(1)), station, folder + "/", folder + "0"));

    public void Write(string name, string text) => store.Write(db => Put(db, name, text));

    public void WriteLater(string name, string text) =>
        store.Defer(station, name, db => Put(db, name, text));

    public void Delete(string name) => store.Defer(station, name, db => Remove(db, name));

    public string Locate(string name) => $"{GatewayDatabase.FileName} ({station}, {name})";

    public string? Select(SqliteConnection db, string name) => db.Select(
        "SELECT text FROM records WHERE station = ?1 AND name = ?2",
        row => row.GetString(0), station, name).SingleOrDefault();

    public void Put(SqliteConnection db, string name, string text) => Change(
        db,
        "INSERT INTO records VALUES (?1, ?2, ?3) ON CONFLICT DO UPDATE SET text = excluded.text",
        station, name, text);

    public void Remove(SqliteConnection db, string name) =>
        Change(db, "DELETE FROM records WHERE station = ?1 AND name = ?2", station, name);

    private void Change(SqliteConnection db, string sql, params ReadOnlySpan<object> values)
    {
        Interlocked.Increment(ref _changes);
        db.Execute(sql, values);
    }
}
