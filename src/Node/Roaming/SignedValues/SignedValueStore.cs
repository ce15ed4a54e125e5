using Microsoft.Data.Sqlite;
using Tomada.DeviceApi;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Roaming.SignedValues;

/// <summary>The signed values of a session, with this node's verdict.</summary>
/// <param name="Session">The session.</param>
/// <param name="Home">The eMSP.</param>
/// <param name="Evse">The EVSE.</param>
/// <param name="EnergyWh">The energy that the values were compared with.</param>
/// <param name="Verdict">The result.</param>
/// <param name="Bundle">The values. Null if the CPO did not deliver them.</param>
internal sealed record SignedSession(
    SessionId Session, CompanyId Home, EvseId Evse, long EnergyWh, SignedVerdict Verdict,
    SignedBundle? Bundle)
{
    public static Codec<SignedSession> Codec { get; } = RecordCodec<SignedSession>.Versioned(1)
        .Field(1, "session", x => x.Session, SessionId.Codec)
        .Field(2, "home", x => x.Home, CompanyId.Codec)
        .Field(3, "evse", x => x.Evse, EvseId.Codec)
        .Field(4, "energyWh", x => x.EnergyWh, Codecs.Long(0, long.MaxValue))
        .Field(5, "verdict", x => x.Verdict, VerdictCodec())
        .Optional(6, "bundle", x => x.Bundle, SignedBundle.Codec);

    private static Codec<SignedVerdict> VerdictCodec() => RecordCodec<SignedVerdict>.Part()
        .Field(1, "status", x => x.Status, Codecs.Enum<SignedStatus>())
        .Field(2, "why", x => x.Why, Codecs.Text(1, DeviceLimits.TextMax))
        .OptionalValue(3, "signedWh", x => x.SignedWh, Codecs.Long(0, long.MaxValue));
}

/// <summary>Stores signed values and the keys of the company's meters in the node's database.
/// </summary>
internal sealed class SignedValueStore(NodeStore store)
{
    private const string Table = "signed_values";

    /// <summary>The tables. Pass it to <see cref="NodeStore.Open"/>.</summary>
    public static StoreExtension Extension { get; } = new("signed-values", [
        """
        CREATE TABLE signed_values (
            session TEXT PRIMARY KEY, at_ms INTEGER NOT NULL, fingerprint TEXT NOT NULL,
            bytes BLOB NOT NULL, sha256 BLOB NOT NULL) STRICT;
        CREATE INDEX signed_values_at ON signed_values (at_ms);
        CREATE INDEX signed_values_fingerprint ON signed_values (fingerprint);
        CREATE TABLE meter_keys (hash TEXT PRIMARY KEY, der_hex TEXT NOT NULL) STRICT;
        """,
    ]);

    public SignedSession? Find(SessionId session) =>
        Search(session.ToString(), 1).SingleOrDefault();

    /// <summary>Lists the sessions whose ID starts with a prefix. A damaged row is left out.
    /// </summary>
    public IReadOnlyList<SignedSession> Search(string prefix, int count) =>
    [
        .. store.Read(connection => connection.Select(
            "SELECT session, bytes, sha256 FROM signed_values "
            + "WHERE session >= ?1 AND session < ?2 ORDER BY session LIMIT ?3",
            Read, prefix, prefix + "~", count)).OfType<SignedSession>(),
    ];

    /// <summary>Returns the sessions that the same signed end reading has proven.</summary>
    public IReadOnlyList<SessionId> UsersOf(Digest fingerprint) =>
        store.Read(connection => connection.Select(
            "SELECT session FROM signed_values WHERE fingerprint = ?1",
            row => SessionId.Parse(row.GetString(0)), fingerprint.ToString()));

    public void Save(SignedSession session, DateTimeOffset now)
    {
        string key = session.Session.ToString();
        byte[] bytes = SignedSession.Codec.Encode(session);
        Digest? fingerprint = session is { Verdict.SignedWh: not null, Bundle: { } bundle }
            ? SignedValueCheck.FingerprintOf(bundle.Values)
            : null;
        store.Write(connection => connection.Execute(
            "INSERT OR REPLACE INTO signed_values VALUES (?1, ?2, ?3, ?4, ?5)",
            key, now.ToUnixTimeMilliseconds(), fingerprint?.ToString() ?? "", bytes,
            RowHash.Of(Table, key, bytes)));
    }

    /// <summary>Deletes a limited number of sessions that were stored before a time.</summary>
    public void Prune(DateTimeOffset before)
    {
        long beforeMs = before.ToUnixTimeMilliseconds();
        bool isDue = store.Read(connection => connection.Select(
            "SELECT 1 FROM signed_values WHERE at_ms < ?1 LIMIT 1", _ => true, beforeMs)).Count > 0;
        if (isDue)
        {
            store.Write(connection => connection.Execute(
                "DELETE FROM signed_values WHERE rowid IN "
                + "(SELECT rowid FROM signed_values WHERE at_ms < ?1 LIMIT ?2)",
                beforeMs, SignedValueLimits.DeletesPerRoundMax));
        }
    }

    public MeterKey? FindKey(Digest hash) => store
        .Read(connection => connection.Select(
            "SELECT der_hex FROM meter_keys WHERE hash = ?1",
            row => MeterKey.TryParse(row.GetString(0), out MeterKey? key) ? key : null,
            hash.ToString()))
        .FirstOrDefault(key => key?.Hash == hash);

    public void AddKey(MeterKey key) => store.Write(connection => connection.Execute(
        "INSERT OR REPLACE INTO meter_keys VALUES (?1, ?2)", key.Hash.ToString(), key.ToString()));

    private static SignedSession? Read(SqliteDataReader row) =>
        RowHash.Matches(Table, row.GetString(0), row.Blob(1), row.Blob(2))
            ? SignedSession.Codec.Decode(row.Blob(1))
            : null;
}
