using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Testing.Nodes;

/// <summary>
/// Gives a stopped node a year of card sessions, as copies of the only one that it has. It migrates
/// nothing, so the files stay those of the node's own version. The ledger lacks their CDRs.
/// </summary>
internal sealed class AgedSessions(int count, IReadOnlyList<EvseId> evses, CancellationToken stop)
{
    private const int Minutes = 45;
    private const string CpoModel = "SELECT bytes FROM cpo_sessions WHERE is_open = 0";
    private const string EmspModel = "SELECT bytes FROM sessions WHERE is_unbilled = 0";

    private static readonly TimeSpan s_span = TimeSpan.FromDays(365);

    private readonly Timestamp _first =
        OcppCharger.TimeOf(null).Plus(-s_span - TimeSpan.FromHours(1));

    /// <summary>Returns whether both running nodes have stored a session as billed.</summary>
    public static bool HasModel(string cpoData, string emspData)
    {
        using SqliteConnection cpo = Open(cpoData, Databases.Main, SqliteOpenMode.ReadOnly);
        using SqliteConnection emsp = Open(emspData, Databases.Drivers, SqliteOpenMode.ReadOnly);
        return Find(cpo, CpoModel) is not null && Find(emsp, EmspModel) is not null;
    }

    public void AddToCpo(string data)
    {
        using SqliteConnection db = Open(data, Databases.Main, SqliteOpenMode.ReadWrite);
        CpoSession model = CpoSession.Codec.Decode(PackedBlob.Unpack(Find(db, CpoModel)!));
        string[] columns =
            ["id", "grant_id", "evse", "started_ms", "changed_ms", "bytes", "sha256"];
        Copy(db, "cpo_sessions", "is_open = 0", columns, (_, id, evse, time) =>
        {
            byte[] bytes = PackedBlob.Pack(CpoSession.Codec.Encode(model with
            {
                Id = id,
                HeardAt = time.Until,
                Grant = model.Grant! with { Id = id, Voucher = Rename(model.Grant.Voucher!, id) },
                Report = model.Report with
                {
                    Evse = evse,
                    Authorization = id,
                    StartedAt = time.From,
                    Readings = [.. Enumerable.Range(1, Minutes).Select(minute => new EnergyReading(
                        time.From.Plus(TimeSpan.FromMinutes(minute)),
                        model.Total.EnergyWh * minute / Minutes))],
                },
            }));
            return
            [
                $"{id}", $"{id}", $"{evse}", time.From.UnixMs, time.Until.UnixMs, bytes,
                RowHash.Of("cpo_sessions", $"{id}", bytes),
            ];
        });
    }

    public void AddToEmsp(string data, int cards)
    {
        using SqliteConnection db = Open(data, Databases.Drivers, SqliteOpenMode.ReadWrite);
        DriverSession model = DriverSession.Codec.Decode(Find(db, EmspModel)!);
        string[] columns = ["leg", "card", "started_ms", "bytes", "sha256"];
        Copy(db, "sessions", "is_unbilled = 0", columns, (number, id, evse, time) =>
        {
            (LegId leg, int card) = (new(new TripId(id), 1), (number % cards) + 1);
            byte[] bytes = DriverSession.Codec.Encode(model with
            {
                Leg = leg,
                Evses = [evse],
                CreatedAt = time.From,
                Voucher = Rename(model.Voucher!, id),
                Card = model.Card! with { Number = card },
                Progress = model.Progress is { } progress
                    ? progress with { Evse = evse, StartedAt = time.From, At = time.Until }
                    : null,
                Cdr = model.Cdr! with { Session = new(leg, 1), Evse = evse, Period = time },
            });
            string key = $"{leg}";
            return [key, card, time.From.UnixMs, bytes, RowHash.Of("sessions", key, bytes)];
        });
    }

    private static SignedVoucher Rename(SignedVoucher signed, Digest id) =>
        signed with { Voucher = signed.Voucher with { Id = id } };

    private static SqliteConnection Open(string data, DatabaseSpec spec, SqliteOpenMode mode) =>
        SqliteFiles.Connect(
            Path.Combine(data, spec.FileName), mode, "PRAGMA cache_size = -1000000;");

    private static byte[]? Find(SqliteConnection db, string query) =>
        db.Select(query, row => row.Blob(0)).FirstOrDefault();

    /// <summary>Inserts copies of a row before all others, with new values in some columns.
    /// </summary>
    private void Copy(
        SqliteConnection db, string table, string isModel, string[] columns,
        Func<int, Digest, EvseId, TimeWindow, object[]> valuesOf)
    {
        db.RunScript(
            $"BEGIN; CREATE TEMP TABLE model AS SELECT * FROM {table} WHERE {isModel} LIMIT 1; "
            + $"UPDATE {table} SET rowid = -rowid; UPDATE {table} SET rowid = {count} - rowid;");
        List<string> values = db.Select(
            $"SELECT name FROM pragma_table_info('{table}') WHERE NOT pk",
            row => Array.IndexOf(columns, row.GetString(0)) is >= 0 and var at
                ? $"?{at + 2}"
                : row.GetString(0));
        string insert = $"INSERT INTO {table} SELECT ?1, {string.Join(", ", values)} FROM model";
        for (int number = 1; number <= count; number++)
        {
            stop.ThrowIfCancellationRequested();
            Timestamp start = _first.Plus(s_span / count * number);
            db.Execute(insert, [number, .. valuesOf(
                number, Digest.Of(BitConverter.GetBytes(number)), evses[number % evses.Count],
                new TimeWindow(start, start.Plus(TimeSpan.FromMinutes(Minutes))))]);
        }

        db.RunScript("COMMIT;");
    }
}
