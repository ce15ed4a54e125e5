using Tomada.Node.Ocpi.Bookings;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Cpo;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Tests;

public sealed class MigrationTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("tomada-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task An_upgrade_records_the_valid_tokens_that_each_backend_was_sent()
    {
        using Database upgraded = await UpgradeAsync(
            ChargingTables.Extension, 1,
            """
            INSERT INTO cpo_tokens VALUES (1, 'A', 'br-aaa', 'A1', 1, 1, 0, 0, NULL, 1, 1),
                (2, 'B', 'br-bbb', 'B1', 2, 1, 0, 0, NULL, 1, 1),
                (3, 'C', 'br-aaa', 'C1', 1, 1, 1, 0, NULL, 1, 1);
            INSERT INTO cpo_token_pushes VALUES ('all', 'BR-AAA True  0a1b', 3),
                ('some', 'BR-AAA True br-bbb 0a1b', 3);
            """);

        Assert.Equal(
            ["all 1 br-aaa 1", "all 2 br-bbb 2", "some 1 br-aaa 1"],
            upgraded.Read(db => db.Select(
                "SELECT printf('%s %d %s %d', connection, number, home, type) "
                + "FROM cpo_sent_tokens ORDER BY 1",
                row => row.GetString(0))));
    }

    [Fact]
    public async Task An_upgrade_checks_the_existing_legs_for_missed_fees()
    {
        LegId leg = new(new TripId(Digest.Of([1])), 1);
        using Database upgraded = await UpgradeAsync(
            ReservationRows.Tables, 2,
            $"INSERT INTO reservation_legs VALUES (x'01', 1, '{leg}', x''), (x'02', 2, NULL, x'')");

        Assert.Equal([leg], upgraded.Read(ReservationRows.ListUnsettled));
        await upgraded.WriteAsync(db => ReservationRows.Settle(db, leg));
        Assert.Empty(upgraded.Read(ReservationRows.ListUnsettled));
    }

    [Fact]
    public async Task An_upgrade_leaves_applied_objects_alone()
    {
        using Database upgraded = await UpgradeAsync(
            ChargingTables.Extension, 3,
            "INSERT INTO cpo_objects VALUES (1, 'BR-AAA', 1, 'C', 'b', x'7b7d', NULL, NULL, 1, 1)");

        Assert.Empty(upgraded.Read(db => ReceivedObjects.Waiting(db, 0, 1)));
        Assert.Null(upgraded.Read(db => ReceivedObjects.FindCdrs(db, "b", "C")).Single().Rule);
    }

    private async Task<Database> UpgradeAsync(StoreExtension part, int version, string rows)
    {
        using (Database old =
            OcpiDatabase.Open(_folder, [part with { Migrations = part.Migrations[..version] }]))
        {
            await old.WriteAsync(db => db.RunScript(rows));
        }

        return OcpiDatabase.Open(_folder, OcpiModules.Tables);
    }
}
