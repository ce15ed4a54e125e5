using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Node.Roaming.Cpo;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Cpo;

public sealed class StoredSizeTests
{
    [Fact]
    public async Task A_session_is_compressed_with_all_readings_and_an_uncompressed_one_is_read()
    {
        await using CpoWorld world = new();
        ReportRequest report = await world.BeginAsync();
        for (int minute = 1; minute <= 45; minute++)
        {
            report = world.Charge(report, 1, (minute * 400) + (minute * minute % 97));
        }

        await world.SendAsync(report);
        Digest id = CpoWorld.IdOf(report);
        CpoSession session = world.Cpo.Store.Find(id)!;
        byte[] plain = CpoSession.Codec.Encode(session);
        using Unpacked folder = new();
        using NodeStore database = NodeStore.Open(folder.Path, CpoStore.Extension);
        CpoStore store = new(database, world.Cpo.Wall);

        await store.SaveAsync(session);

        long size = database.Read(db => db.Number("SELECT length(bytes) FROM cpo_sessions"));
        Assert.InRange(size, 1, plain.Length / 2);
        Assert.Equal(report.Readings.ToArray(), store.Find(id)!.Report.Readings.ToArray());
        database.Write(db => db.Execute(
            "UPDATE cpo_sessions SET bytes = ?1, sha256 = ?2",
            plain, RowHash.Of("cpo_sessions", $"{id}", plain)));
        Assert.Equal(plain, CpoSession.Codec.Encode(store.Find(id)!));
    }
}
