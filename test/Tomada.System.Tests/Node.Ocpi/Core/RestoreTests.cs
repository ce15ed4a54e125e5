using Microsoft.Data.Sqlite;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Backup;
using Tomada.Node.Backup.Shipping;
using Tomada.Node.Hosting;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Tests.Cpo;
using Tomada.Node.Sqlite;
using Tomada.OcpiSimulator;
using Tomada.Primitives;
using static Tomada.Node.Ocpi.Tests.OcpiWorld;

namespace Tomada.Node.Ocpi.Tests.Core;

/// <summary>Backups, shipped events and restores of a node with a connection.</summary>
public sealed class RestoreTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("tomada-ocpi-");

    private string Events => _folder.CreateSubdirectory("events").FullName;

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task Events_restore_a_connection_and_a_backup_alone_suspends_it()
    {
        await using OcpiWorld world =
            await StartAsync(1, config => config with { Backup = new(ShipTo: Events) });
        WorldNode node = world.A;
        await ShipAsync(node);
        string early = BackUp(node, "early");

        // The shipper can find the file before the bridge has created its tables.
        await File.WriteAllBytesAsync(
            Path.Combine(node.DataDirectory, OcpiDatabase.FileName), [], Stop);
        await ShipAsync(node);
        SimulatedBackend backend = await world.ConnectAsync(node, BackendRoles.Both);
        await Eventually.UntilAsync(() => node.State.Evses.Count > 0);
        await ShipAsync(node);
        await backend.RenewAsync();
        (await backend.Emsp.PutCardAsync("LATE")).EnsureSuccess();
        string late = BackUp(node, "late");
        await ShipAsync(node);

        await node.StopAsync();
        List<string> rows = Dump(node);
        RestoreReport report = Restore(node, early, Events);
        Assert.True(report is { Record.IsComplete: true, HasChain: true, Holds: [] });
        Assert.Equal(rows, Dump(node));
        await node.StartAsync();
        await Eventually.UntilAsync(() => node.Partner().IsReachable);
        Assert.Equal(200, await GetCardAsync());

        await node.StopAsync();
        Restore(node, late, null);
        await node.StartAsync();
        Assert.Equal(503, await GetCardAsync());
        await node.Control.ConfirmRestoreAsync(new(Cards: true), Stop);
        Assert.Equal(200, await GetCardAsync());

        async Task<int> GetCardAsync() =>
            (await backend.SendAsync(HttpMethod.Get, "tokens", "BR/AAA/LATE")).HttpStatus;
    }

    [Fact]
    public async Task The_status_lists_an_archived_session_that_the_backup_lacks()
    {
        await using OcpiWorld network = await StartAsync(3);
        ChargingWorld world = new(network, await network.ConnectAsync(network.A, BackendRoles.Cpo));
        await network.SetRulesAsync(rules => rules with { ArchiveThreshold = 0 });
        await world.B.Control.AddCardAsync(new AddCardRequest(ChargingWorld.Card), Stop);
        await world.Cpo.Tokens.WaitForAsync(each => each.Text("uid") == ChargingWorld.Card);
        await ChargingWorld.WaitForEvsesAsync(network);
        await ArchiveAsync(1);
        string backup = BackUp(world.B, "early");
        string lost = await ArchiveAsync(2);

        await world.B.StopAsync();
        Restore(world.B, backup, null);
        await world.B.StartAsync();

        await Eventually.UntilAsync(async () =>
            (await world.B.Control.RestoreAsync(Stop)).LostSessions.SequenceEqual([lost])
            && world.B.State.Cdrs.IsEmpty);

        async Task<string> ArchiveAsync(int kwh)
        {
            await world.ChargeOfflineAsync(kwh);
            SessionId id = (await world.WaitForAsync(kwh * 1_000)).Cdr!.Value;
            await Eventually.UntilAsync(() => world.A.State.Of(Tables.WaitingCdrs).IsEmpty);
            await world.A.SubmitAsync(new SetCreditLimit(world.B.Company, Currency.Brl, 1_000_000));
            Assert.Empty(world.A.State.Cdrs);
            return id.ToString();
        }
    }

    private static void Ignore(string step, long done, long total)
    {
    }

    private static async Task ShipAsync(WorldNode node)
    {
        DateTimeOffset now = TimeProvider.System.GetUtcNow();
        EventShipper shipper = node.Shipper;
        await Eventually.UntilAsync(
            () => shipper.ShippedUntil > now || shipper.Failure is not null);
        Assert.Null(shipper.Failure);
    }

    internal static RestoreReport Restore(WorldNode node, string backup, string? events)
    {
        using Restoration restoration =
            Restoration.Stage(backup, null, node.DataDirectory, replace: true, Ignore);
        RestoreReport report = LocalRestore.Run(
            restoration.Staging, restoration.Manifest.CreatedAt.ToDateTimeOffset(), events,
            review: false, Ignore);
        restoration.Install();
        return report;
    }

    /// <summary>Returns the stored connections and the names of all tables.</summary>
    private static List<string> Dump(WorldNode node)
    {
        using SqliteConnection db = SqliteFiles.Connect(
            Path.Combine(node.DataDirectory, OcpiDatabase.FileName), SqliteOpenMode.ReadWrite);
        return
        [
            .. db.Select("SELECT json FROM connections", row => row.GetString(0)),
            .. ShippedTables.Of(db, OcpiDatabase.FileName).Select(each => each.Name),
        ];
    }

    private string BackUp(WorldNode node, string name)
    {
        string path = Path.Combine(_folder.FullName, name);
        new BackupMaker(node.DataDirectory, Ignore, TimeProvider.System).Run(path, null);
        return path;
    }
}
