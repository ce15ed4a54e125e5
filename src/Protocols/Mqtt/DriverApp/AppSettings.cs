using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.DriverApp;

/// <summary>Stores the driver app's settings, which staff change without a restart.</summary>
internal sealed class AppSettings
{
    private const string Name = "settings";

    private readonly Lock _gate = new();
    private readonly NodeStore _store;
    private volatile DriverAppSettings _current;

    public AppSettings(NodeStore store)
    {
        _store = store;
        _current = Read(Name) is { } json
            ? JsonSerializer.Deserialize(json, ControlJson.Default.DriverAppSettings)!
            : new DriverAppSettings(new SupportContact(), new PushSettings(false, null));
    }

    /// <summary>The driver app's tables. Pass it to <see cref="NodeStore.Open"/>.</summary>
    public static StoreExtension Extension { get; } = new("driver-app", [
        """
        CREATE TABLE driver_app (name TEXT PRIMARY KEY, value TEXT NOT NULL) STRICT;
        CREATE TABLE push_subscriptions (
            number INTEGER PRIMARY KEY, endpoint TEXT NOT NULL UNIQUE, driver TEXT NOT NULL,
            credential TEXT NOT NULL, p256dh TEXT NOT NULL, auth TEXT NOT NULL,
            language TEXT NOT NULL) STRICT;
        CREATE INDEX push_subscriptions_driver ON push_subscriptions (driver);
        CREATE TABLE fault_reports (
            number INTEGER PRIMARY KEY AUTOINCREMENT, emsp TEXT NOT NULL, id TEXT NOT NULL,
            evse TEXT NOT NULL, problem TEXT NOT NULL, comment TEXT, at_ms INTEGER NOT NULL,
            stored_ms INTEGER NOT NULL, driver TEXT, owed_to TEXT, resolved_ms INTEGER,
            UNIQUE (emsp, id)) STRICT;
        CREATE INDEX fault_reports_evse ON fault_reports (evse);
        CREATE INDEX fault_reports_stored ON fault_reports (stored_ms);
        CREATE INDEX fault_reports_driver ON fault_reports (driver) WHERE driver IS NOT NULL;
        CREATE INDEX fault_reports_owed ON fault_reports (owed_to) WHERE owed_to IS NOT NULL;
        CREATE INDEX fault_reports_open ON fault_reports (number) WHERE resolved_ms IS NULL;
        """,
    ]);

    public DriverAppSettings Current => _current;

    /// <summary>Applies a change, and returns the new settings once they are on disk.</summary>
    public DriverAppSettings Change(Func<DriverAppSettings, DriverAppSettings> change)
    {
        lock (_gate)
        {
            DriverAppSettings changed = change(_current);
            Write(Name, JsonSerializer.Serialize(changed, ControlJson.Default.DriverAppSettings));
            return _current = changed;
        }
    }

    /// <summary>Returns a stored value, and creates it on first use.</summary>
    public string GetOrCreate(string name, Func<string> create)
    {
        lock (_gate)
        {
            return Read(name) ?? Write(name, create());
        }
    }

    private string? Read(string name) => _store.Read(db => db.Select(
        "SELECT value FROM driver_app WHERE name = ?1", row => row.GetString(0), name))
        .SingleOrDefault();

    private string Write(string name, string value)
    {
        _store.Write(db => db.Execute(
            "INSERT INTO driver_app VALUES (?1, ?2) ON CONFLICT (name) DO UPDATE SET value = ?2",
            name, value));
        return value;
    }
}
