using System.Collections.Immutable;
using Microsoft.Data.Sqlite;
using Tomada.DeviceApi;
using Tomada.Node.Sqlite;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>
/// Stores the readings that the node's list of sessions has only in memory. An update can consist
/// of a total that replaces the one before, so the stored object alone could not bring them back.
/// </summary>
internal static class UnsavedReadings
{
    private static readonly Codec<EnergyReading> s_reading = RecordCodec<EnergyReading>.Part()
        .Field(1, "at", x => x.At, Timestamp.Codec)
        .Field(2, "energyWh", x => x.EnergyWh, Codecs.Long(0, long.MaxValue))
        .OptionalValue(3, "time", x => x.Time, Codecs.Enum<TimeUse>());

    private static readonly Codec<ImmutableArray<EnergyReading>> s_readings =
        Codecs.List(s_reading, 0, ushort.MaxValue);

    public static void Save(SqliteConnection db, ReportRequest report, long nowMs) => db.Execute(
        "INSERT INTO cpo_readings VALUES (?1, ?2, ?3) "
        + "ON CONFLICT DO UPDATE SET changed_at = ?2, readings = ?3",
        $"{report.Session}", nowMs, s_readings.Encode(report.Readings));

    public static ImmutableArray<EnergyReading> Of(SqliteConnection db, MessageId charge) =>
        db.Select(
            "SELECT readings FROM cpo_readings WHERE charge = ?1",
            row => s_readings.Decode(row.Blob(0)), $"{charge}").FirstOrDefault([]);

    public static void Prune(SqliteConnection db, long nowMs) => db.Execute(
        "DELETE FROM cpo_readings WHERE changed_at < ?1",
        nowMs - (long)BackendChargingLimits.UnsavedReadingsKept.TotalMilliseconds);
}
