using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Tomada.Common;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>What happened to a connection.</summary>
internal enum PartnerChange
{
    Added,

    /// <summary>A handshake succeeded: the first one, or a renewal.</summary>
    Registered,

    /// <summary>The backend ended the registration. The connection and its data stay.</summary>
    Unregistered,

    /// <summary>The operator changed a setting.</summary>
    Configured,

    /// <summary>The backend responds, for the first time since a start or a failure.</summary>
    Online,

    /// <summary>The backend has not responded for <see cref="OcpiLimits.OfflineAfter"/>.</summary>
    Offline,
    Removed,
}

/// <summary>The connections of the node, in memory and on disk. Thread-safe.</summary>
internal sealed class OcpiPartners : IDisposable
{
    private readonly Database _database;
    private ImmutableList<OcpiPartner> _all;

    /// <param name="database">The bridge's database.</param>
    /// <param name="work">Runs the work for the backends.</param>
    /// <param name="clock">The wall clock.</param>
    /// <param name="logger">The node's log.</param>
    /// <param name="handler">Replaces the network in tests.</param>
    public OcpiPartners(
        Database database, OcpiWork work, TimeProvider clock, ILogger logger,
        HttpMessageHandler? handler = null)
    {
        (_database, Work, Clock, Logger) = (database, work, clock, logger);
        Http = new HttpClient(handler ?? HttpHandlers.External(acceptsGzip: true))
        {
            Timeout = Timeout.InfiniteTimeSpan,
            MaxResponseContentBufferSize = OcpiLimits.ResponseBytesMax,
        };
        _all = [.. Read(database).Select(each => new OcpiPartner(this, each))];
    }

    /// <summary>Raised on any thread. A handler must be quick, and must not write.</summary>
    public event Action<OcpiPartner, PartnerChange>? Changed;

    public static StoreExtension Tables { get; } = new("connections", [
        """
        CREATE TABLE connections (name TEXT PRIMARY KEY, json TEXT NOT NULL) WITHOUT ROWID;
        CREATE TABLE listener (id INTEGER PRIMARY KEY, listen TEXT NOT NULL, url TEXT);
        """,
    ]);

    /// <summary>All connections, also those that are not registered.</summary>
    public ImmutableList<OcpiPartner> All => _all;

    /// <summary>The URL under which backends reach the node, such as https://host/ocpi.</summary>
    public string PublicUrl { get; set; } = "http://127.0.0.1/ocpi";

    public HttpClient Http { get; }

    public OcpiWork Work { get; }

    public TimeProvider Clock { get; }

    public ILogger Logger { get; }

    public static List<OcpiConnection> Read(Database database) => database.Read(db => db.Select(
        "SELECT json FROM connections ORDER BY name",
        row => ConnectionJson.Read(JsonNode.Parse(row.GetString(0))!)));

    public OcpiPartner? Find(string name) => _all.Find(each => each.Name == name);

    /// <summary>Stores a new connection.</summary>
    public Task<OcpiPartner> AddAsync(OcpiConnection connection) => _database.WriteAsync(db =>
    {
        db.Execute(
            "INSERT INTO connections VALUES (?1, ?2)",
            connection.Name, ConnectionJson.Write(connection).ToJsonString());
        OcpiPartner partner = new(this, connection);
        _database.AfterSync(() =>
        {
            ImmutableInterlocked.Update(ref _all, all => all.Add(partner));
            Announce(partner, PartnerChange.Added);
        });
        return partner;
    });

    /// <summary>Changes a connection on disk, and then in memory.</summary>
    public Task UpdateAsync(OcpiPartner partner, Func<OcpiConnection, OcpiConnection> change) =>
        _database.WriteAsync(db =>
        {
            // An earlier write of the same sync is not in memory yet.
            foreach (string json in db.Select(
                "SELECT json FROM connections WHERE name = ?1", x => x.GetString(0), partner.Name))
            {
                OcpiConnection stored = ConnectionJson.Read(JsonNode.Parse(json)!);
                OcpiConnection next =
                    stored.State == ConnectionState.Removing ? stored : change(stored);
                db.Execute(
                    "UPDATE connections SET json = ?2 WHERE name = ?1",
                    partner.Name, ConnectionJson.Write(next).ToJsonString());
                _database.AfterSync(() => partner.Connection = next);
            }
        });

    /// <summary>Deletes a connection with its marks, problems and pull times.</summary>
    public Task DeleteAsync(OcpiPartner partner) => _database.WriteAsync(db =>
    {
        db.Execute("DELETE FROM connections WHERE name = ?1", partner.Name);
        db.Execute("DELETE FROM outbox WHERE connection = ?1", partner.Name);
        db.Execute("DELETE FROM problems WHERE connection = ?1", partner.Name);
        db.Execute("DELETE FROM pulls WHERE connection = ?1", partner.Name);
        _database.AfterSync(() =>
        {
            ImmutableInterlocked.Update(ref _all, all => all.Remove(partner));
            partner.Removed.TrySetResult();
            Announce(partner, PartnerChange.Removed);
        });
    });

    public void Announce(OcpiPartner partner, PartnerChange change) =>
        Changed?.Invoke(partner, change);

    public void Dispose() => Http.Dispose();
}
