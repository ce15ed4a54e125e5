using System.Diagnostics;
using System.Net;
using Npgsql;
using Tomada.Node.Backup;
using Tomada.Node.Configuration;
using Tomada.Node.Devices;
using Tomada.Node.Hosting;
using Tomada.Node.Keys;
using Tomada.Node.Postgres;
using Tomada.Node.Standby;
using Tomada.Primitives;
using static Tomada.Postgres.Tests.StoredChain;

namespace Tomada.Postgres.Tests;

/// <summary>A database that is down or hung delays neither a handover nor a shutdown.</summary>
[Collection(nameof(Database))]
public sealed class OutageTests(Database database)
{
    private static readonly CompanyId s_company = CompanyId.Parse("br-aaa");

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_standby_writes_and_takes_over_while_its_database_is_down()
    {
        using Unpacked folder = new();
        (string active, string standby) = (folder["active"], folder["standby"]);
        IPEndPoint first = new(IPAddress.Loopback, PostgresServer.FreePort());
        IPEndPoint second = new(IPAddress.Loopback, PostgresServer.FreePort());

        // The two machines can have different settings, such as two names for one server.
        PostgresConfig schema = database.NewSchema();
        Configure(first, second, database.NewSchema()).Save(active);
        Configure(second, first, schema).Save(standby);
        NodeKeys.Create(active, s_company, TimeProvider.System).Dispose();
        DeviceKeys.Create(s_company, active, TimeProvider.System);

        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(Stop);
        List<Task> nodes = [Task.Run(() => NodeHost.RunAsync(active, stop.Token), Stop)];
        try
        {
            await NodeTests.PublishAsync(active, "site");
            CreateStandby(active, folder["backup"], standby);
            nodes.Add(Task.Run(() => NodeHost.RunAsync(standby, stop.Token), Stop));
            await database.ReachAsync(schema, 1);
            await Database.UntilAsync(
                async () => (await StandbyDirectory.StatusAsync(standby, Stop)).Problem is null);

            await database.Server.KillAsync();
            try
            {
                Promoted promoted =
                    await StandbyDirectory.PromoteAsync(standby, new(false, false), Stop);
                Assert.True(promoted.IsPlanned);
                await NodeTests.PublishAsync(standby, "later");
            }
            finally
            {
                await database.Server.StartAsync();
            }
        }
        finally
        {
            await stop.CancelAsync();
            await Task.WhenAll(nodes);
        }
    }

    [Fact]
    public async Task The_writer_stops_while_its_database_hangs()
    {
        await using StoredChain chain = new(Read(Edition2 + "/disputes"));
        PostgresConfig schema = database.NewSchema();
        await WriteAsync(chain.Writer(schema, () => 1));
        await using NpgsqlConnection blocker = await database.Server.OpenAsync(schema.Schema!);
        await Database.QueryAsync(blocker, "BEGIN; LOCK TABLE blocks");
        using CancellationTokenSource stop = new();
        PostgresWriter writer = chain.Writer(schema with { Url = schema.Url + "?sslmode=disable" });
        Task writing = writer.RunAsync(stop.Token);
        await Database.UntilAsync(async () => await Database.QueryAsync(
            blocker, "SELECT 1 FROM pg_locks WHERE relation = 'blocks'::regclass AND NOT granted")
            is [_]);

        // The paused server does not respond to a request to cancel the statement.
        await SignalAsync("STOP");
        try
        {
            Task canceling = stop.CancelAsync();
            await Database.UntilAsync(
                () => Task.FromResult(canceling.IsCompleted && writing.IsCompleted));
        }
        finally
        {
            await SignalAsync("CONT");
        }

        Assert.True(writing.IsCanceled);
        await blocker.CloseAsync();
        await WriteAsync(chain.Writer(schema));
    }

    private static NodeConfig Configure(IPEndPoint own, IPEndPoint other, PostgresConfig schema) =>
        NodeTests.Configure(s_company, new("test", "invitation-code", null, 1, false)) with
        {
            Standby = new(own, HostPort.Parse(other.ToString())),
            Postgres = schema,
        };

    private static void CreateStandby(string active, string archive, string standby)
    {
        BackupProgress silent = (_, _, _) => { };
        new BackupMaker(active, silent, TimeProvider.System).Run(archive, null);
        using Restoration restoration =
            Restoration.Stage(archive, null, standby, replace: true, silent);
        StandbyDirectory.Install(restoration, standby);
    }

    private async Task SignalAsync(string signal)
    {
        using Process kill =
            Process.Start("sh", ["-c", $"kill -{signal} {database.Server.ProcessId}"]);
        await kill.WaitForExitAsync(CancellationToken.None);
        Assert.Equal(0, kill.ExitCode);
    }
}
