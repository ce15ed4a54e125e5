using System.Diagnostics;
using System.Net;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;
using Tomada.Node.Backup;
using Tomada.Node.Configuration;
using Tomada.Node.Devices;
using Tomada.Node.Postgres;
using Tomada.Node.Standby;
using Tomada.Primitives;
using static Tomada.Node.Finance.Tests.Postgres.StoredChain;

namespace Tomada.Node.Finance.Tests.Postgres;

/// <summary>A database that is down or hung delays neither a handover nor a shutdown.</summary>
[Collection(nameof(Database))]
public sealed class OutageTests(Database database)
{
    private static readonly CompanyId s_company = CompanyId.Parse("br-aaa");

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_standby_writes_and_takes_over_while_its_database_is_down()
    {
        await using TestNetwork network = new(founders: 1);
        (IPEndPoint first, IPEndPoint second) = (Ports.ReserveAddress(), Ports.ReserveAddress());

        // The two machines can have different settings, such as two names for one server.
        PostgresConfig schema = database.NewSchema();
        InProcessNode active = network.Add(Configure(first, second, database.NewSchema()));
        InProcessNode standby = network.Own(new InProcessNode(
            network.CreateData(Configure(second, first, schema), hasKeys: false)));
        DeviceKeys.Create(s_company, active.Data, TimeProvider.System);

        await active.StartAsync(Stop);
        await NodeTests.PublishAsync(active, "site");
        CreateStandby(active.Data, Path.Combine(network.Folder, "backup"), standby.Data);
        standby.Launch();
        await database.ReachAsync(schema, 1);
        await standby.WatchAsync(
            async () => (await StandbyDirectory.StatusAsync(standby.Data, Stop)).Problem is null,
            "to stand by",
            Stop);

        await database.Server.KillAsync();
        try
        {
            Promoted promoted =
                await StandbyDirectory.PromoteAsync(standby.Data, new(false, false), Stop);
            Assert.True(promoted.IsPlanned);
            await NodeTests.PublishAsync(standby, "later");
        }
        finally
        {
            await database.Server.StartAsync();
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
        Task writing =
            writer.CreateWorker().RunAsync(TimeProvider.System, NullLogger.Instance, stop.Token);
        await Eventually.UntilAsync(async () => await Database.QueryAsync(
            blocker, "SELECT 1 FROM pg_locks WHERE relation = 'blocks'::regclass AND NOT granted")
            is [_]);

        // The paused server does not respond to a request to cancel the statement.
        await SignalAsync("STOP");
        try
        {
            Task canceling = stop.CancelAsync();
            await Eventually.UntilAsync(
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

    private static Func<NodeConfig, NodeConfig> Configure(
        IPEndPoint own, IPEndPoint other, PostgresConfig schema) => config => config with
        {
            Company = s_company,
            Name = "Test",
            Network = config.Network with { Simulated = false },
            Seeds = null,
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
