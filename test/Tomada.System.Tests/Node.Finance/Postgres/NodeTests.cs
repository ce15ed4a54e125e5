using System.Net;
using System.Net.Sockets;
using Npgsql;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Following;
using Tomada.Node.Hosting;
using Tomada.Node.Keys;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Settlement.Statements;
using static Tomada.Node.Finance.Tests.Postgres.StoredChain;

namespace Tomada.Node.Finance.Tests.Postgres;

/// <summary>Whole nodes with a database that fails.</summary>
[Collection(nameof(Database))]
public sealed class NodeTests(Database database) : IDisposable
{
    private static readonly CompanyId s_company = CompanyId.Parse("br-aaa");
    private static readonly ListenConfig s_free = new(new IPEndPoint(IPAddress.Loopback, 0));

    private readonly Unpacked _folder = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(Edition1, false)]
    [InlineData(Edition2, true)]
    public async Task After_a_kill_in_the_middle_of_a_write_the_lines_equal_the_statements(
        string release, bool killsNode)
    {
        CheckLevel.RequireLong(unless: killsNode);
        using Unpacked unpacked = Release.Of(release).Unpack();
        await using StoredChain chain = new(Read($"{release}/network"));
        PostgresConfig schema = database.NewSchema();
        await WriteAsync(chain.Writer(schema, () => 5));
        string data = Isolate(unpacked, schema);

        // The node sends its blocks first, and then waits for this lock.
        await using NpgsqlConnection blocker = await database.Server.OpenAsync(schema.Schema!);
        await Database.QueryAsync(blocker, "BEGIN; LOCK TABLE cdrs IN SHARE MODE");
        await using ProcessNode first = Start(data);
        await Eventually.UntilAsync(async () => await Database.QueryAsync(
            blocker, "SELECT 1 FROM pg_locks WHERE relation = 'cdrs'::regclass AND NOT granted")
            is [_]);
        if (killsNode)
        {
            await first.KillAsync();
            await blocker.CloseAsync();
            Assert.Equal(["5"], await database.QueryAsync(schema, "SELECT count(*) FROM blocks"));
        }
        else
        {
            await database.Server.KillAsync();
            await database.Server.StartAsync();
        }

        await using ProcessNode? second = killsNode ? Start(data) : null;
        await database.ReachAsync(schema, chain.Blocks.Count);
        await AssertStatementsAsync(second ?? first, schema, chain.Newest.State);
    }

    [Fact]
    public async Task A_node_keeps_deciding_and_restarts_while_its_database_is_down()
    {
        CheckLevel.RequireLong();
        PostgresConfig schema = database.NewSchema();
        string data = Create(schema);
        await using ProcessNode first = Start(data);
        await PublishAsync(first, "before");
        await database.ReachAsync(schema, 1);

        await database.Server.KillAsync();
        await first.KillAsync();
        await using ProcessNode second = Start(data);
        try
        {
            await PublishAsync(second, "during");
            await Eventually.UntilAsync(() => IsBehindAsync(second));
        }
        finally
        {
            await database.Server.StartAsync();
        }

        await Eventually.UntilAsync(async () => !await IsBehindAsync(second));
        Assert.Equal(
            ["before", "during"],
            await database.QueryAsync(schema, "SELECT name FROM locations ORDER BY 1"));
        await second.KillAsync();
        string log = second.Log;
        Assert.Contains("Cannot use PostgreSQL at 127.0.0.1", log);
        Assert.DoesNotContain(PostgresServer.Password, log);
    }

    [Theory]
    [InlineData("UPDATE sync_status SET schema_version = 999", "has schema version 999")]
    [InlineData("UPDATE sync_status SET network_id = 'other'", "holds the history of the network")]
    [InlineData(null, "Cannot use PostgreSQL")]
    public async Task A_node_with_new_settings_that_do_not_work_stops_and_changes_nothing(
        string? change, string message)
    {
        using Unpacked unpacked = Release.Of(Edition2).Unpack();
        await using StoredChain chain = new(Read(Edition2 + "/network"));
        PostgresConfig schema = database.NewSchema();
        await WriteAsync(chain.Writer(schema, () => 5));
        await database.QueryAsync(schema, change ?? "SELECT 1");
        List<string> before = await database.DumpAsync(schema);
        using Socket closed = Closed(out string url);
        string data = Isolate(unpacked, change is null ? schema with { Url = url } : schema);

        for (int start = 0; start < 2; start++)
        {
            UserException error =
                await Assert.ThrowsAsync<UserException>(() => NodeHost.RunAsync(data, Stop));
            Assert.Contains(message, error.Message);
            Assert.Equal(
                change is null ? ExitCodes.Unreachable : ExitCodes.Configuration, error.ExitCode);
        }

        Assert.Equal(before, await database.DumpAsync(schema));
    }

    [Fact]
    public async Task A_follower_writes_the_history_and_stops_at_once_without_its_database()
    {
        CheckLevel.RequireLong();
        using Unpacked unpacked = Release.Of(Edition2).Unpack();
        IReadOnlyList<AppliedBlock> blocks = Read(Edition2 + "/network");
        string source = Isolate(unpacked, null);
        await using ProcessNode member = Start(source);
        await member.RunningAsync(Stop);
        string url = $"http://{NodeEndpoints.TryLoad(source)!.Http}";
        PostgresConfig schema = database.NewSchema();
        File.WriteAllText(_folder["password"], PostgresServer.Password);

        using Socket closed = Closed(out string nowhere);
        FollowerOptions options =
            new(_folder["follower"], [new Uri(url)]) { Postgres = new(nowhere) };
        await AssertStopsAsync("Cannot use PostgreSQL");
        Assert.False(Directory.Exists(options.DataDirectory));

        await using ProcessNode follower = Start(
            options.DataDirectory, "--follow", url, "--listen", "127.0.0.1:0",
            "--postgres", database.Server.Url, "--postgres-schema", schema.Schema!,
            "--postgres-password-file", _folder["password"],
            "--token-file", Path.Combine(source, "control.token"));
        await database.ReachAsync(schema, blocks.Count);
        await AssertStatementsAsync(member, schema, blocks[^1].After);

        await follower.KillAsync();
        await database.QueryAsync(schema, "UPDATE sync_status SET schema_version = 999");
        options = options with { Postgres = schema };
        await AssertStopsAsync("has schema version 999");

        async Task AssertStopsAsync(string message) => Assert.Contains(
            message,
            (await Assert.ThrowsAsync<UserException>(() => FollowerHost.RunAsync(options, Stop)))
                .Message);
    }

    /// <summary>Binds a socket that does not listen, so that it rejects every connection.</summary>
    private static Socket Closed(out string url)
    {
        Socket closed = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(s_free.Listen);
        url = $"postgresql://nobody@{closed.LocalEndPoint}/db";
        return closed;
    }

    private static NodeConfig Configure(CompanyId company, NetworkConfig network) => new(
        company, "Test", network, null, s_free, new MqttConfig(MqttMode.Embedded, s_free.Listen),
        s_free, s_free);

    /// <summary>Prepares a released company to run alone, without the peers that it knew.</summary>
    private static string Isolate(Unpacked unpacked, PostgresConfig? schema)
    {
        string data = unpacked[unpacked.Companies[0]];
        Assert.True(NodeConfig.TryLoadFile(data, out NodeConfig? old, out string? why), why);
        (Configure(old.Company, old.Network) with { Postgres = schema }).Save(data);
        using NodeStore store = NodeHost.OpenStore(data);
        store.Write(sqlite => sqlite.Execute("DELETE FROM meta WHERE key = 'peers'"));
        NodeEndpoints.Remove(data);
        return data;
    }

    private static async Task<ControlClient> ConnectAsync(TestNode member)
    {
        await member.RunningAsync(Stop);
        return ControlClient.Open(member.Data);
    }

    internal static async Task PublishAsync(TestNode member, string name)
    {
        using ControlClient node = await ConnectAsync(member);
        SubmitAnswer answer = await node.SubmitAsync(
            new PutLocation(new(s_company, name), name, "BR-324", "Salvador", 0, 0, "UTC"),
            Stop);
        Assert.Equal(nameof(OutcomeCode.Applied), answer.Outcome);
    }

    private static async Task<bool> IsBehindAsync(TestNode member)
    {
        using ControlClient node = await ConnectAsync(member);
        return (await node.HealthAsync(Stop)).Problems
            .Any(each => each.Code == HealthCodes.PostgresBehind);
    }

    private static ProcessNode Start(string data, params string[] options)
    {
        ProcessNode node = new(data);
        node.LaunchWith(options);
        return node;
    }

    /// <summary>Creates the only member of a new network.</summary>
    private string Create(PostgresConfig schema)
    {
        string data = _folder["member"];
        NetworkConfig network = new("test", "invitation-code", null, 1, false);
        (Configure(s_company, network) with { Postgres = schema }).Save(data);
        NodeKeys.Create(data, s_company, TimeProvider.System).Dispose();
        return data;
    }

    private async Task AssertStatementsAsync(
        TestNode member, PostgresConfig schema, LedgerState state)
    {
        using ControlClient node = await ConnectAsync(member);
        int count = 0;
        foreach (CompanyId company in state.Members.Keys.Concat(state.Parties.Keys))
        {
            List<string> lines = [];
            for (int period = 1; period <= state.OpenPeriodNumber; period++)
            {
                Statement statement = await Statement.OpenAsync(
                    (before, stop) => node.StatementAsync(period, company, before, stop), Stop);
                lines.AddRange((await statement.ReadAllAsync(Stop)).Select(each =>
                    $"{period}|{EnumNames.UpperSnake(each.Kind.ToString())}|{each.Id}|{each.Debtor}"
                    + $"|{each.Creditor}|{each.Time.UnixMs}|{each.EnergyWh}|{each.Net}|{each.Tax}"
                    + $"|{each.Total}"));
            }

            count += lines.Count;
            Assert.Equal(lines.Order(), (await database.QueryAsync(
                schema,
                $"""
                SELECT period, kind, charge_id, debtor, creditor,
                  (extract(epoch FROM occurred_at) * 1000)::bigint, (energy_kwh * 1000)::bigint,
                  net || ' ' || currency, tax || ' ' || currency, total || ' ' || currency
                FROM statement_lines WHERE '{company}' IN (debtor, creditor)
                """)).Order());
        }

        Assert.InRange(count, 10, int.MaxValue);
    }
}
