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

    [Fact]
    public async Task A_save_writes_only_the_indexes_that_change()
    {
        await using CpoWorld world = new();
        ReportRequest report = await world.BeginAsync();
        await world.SendAsync(report);
        CpoSession session = world.Cpo.Store.Find(CpoWorld.IdOf(report))!;
        using Unpacked folder = new();
        using NodeStore database = NodeStore.Open(folder.Path, CpoStore.Extension);
        CpoStore store = new(database, world.Cpo.Wall);
        await store.SaveAsync(session with { Home = CpoWorld.Owner, Grant = null });
        await store.SaveAsync(session);

        long withoutState = await CountPagesAsync(session with { Stop = "enough" });
        long withState = await CountPagesAsync(session with { State = CpoState.Reporting });

        Assert.Equal((1, 3), (withoutState, withState));
        Assert.Single(store.List(new(CpoState.Reporting, Home: CpoWorld.Home), long.MaxValue, 9));
        Assert.NotNull(store.FindByGrant(session.Grant!.Id));

        async Task<long> CountPagesAsync(CpoSession next)
        {
            const int frameBytes = 4_096 + 24;
            Assert.True(database.Database.Checkpoint());
            await store.SaveAsync(next);
            return new FileInfo(Path.Combine(folder.Path, "node.db-wal")).Length / frameBytes;
        }
    }
}
