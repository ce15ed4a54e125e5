using System.CommandLine;
using Npgsql;
using Spectre.Console;
using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.Node.Configuration;
using Tomada.Primitives;
using Tomada.Testing.Nodes;

namespace Tomada.Lab.Bench;

/// <summary>
/// <c>tomada bench postgres</c>: how fast a node process writes its history to an empty database.
/// </summary>
internal static class PostgresBench
{
    private const int RateMin = 5_000;
    private const int TripsPerHour = 500;
    private const long HourMs = 3_600_000;

    private const string Help =
        """
        Measure how fast a node catches up in an empty PostgreSQL database.

        It builds a history of trips that are reserved, charged and settled. It then starts a node
        and a private server from Debian's postgresql package, with its default settings.
        """;

    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(30);

    public static Command Create()
    {
        Option<int> trips = BenchCommand.Number(
            "--trips", 50_000, TripsPerHour, 2_000_000, "Trips, with six transactions each");
        Option<FileInfo?> json = BenchCommand.Json();
        Command command = new("postgres", Help) { trips, json };
        command.SetAction((parsed, stop) => Task.Run(
            () => RunAsync(parsed.GetValue(trips), parsed.GetValue(json), stop),
            CancellationToken.None));
        return command;
    }

    private static async Task<int> RunAsync(int trips, FileInfo? json, CancellationToken stop)
    {
        if (PostgresServer.Programs is null)
        {
            throw UserException.Configuration(
                "PostgreSQL is not installed. Install Debian's package postgresql.");
        }

        await using PostgresServer server = await PostgresServer.CreateAsync(syncs: true);
        using GrowthNode node = new() { Postgres = new PostgresConfig(server.UrlWithPassword) };
        int hours = trips / TripsPerHour;
        long now = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds();
        using GrowthWorld world = node.Found(new Timestamp(((now / HourMs) - hours - 24) * HourMs));
        Console.WriteLine($"Building a history of {hours * TripsPerHour} trips…");
        for (int hour = 0; hour <= hours; hour++)
        {
            stop.ThrowIfCancellationRequested();
            world.PassHour(hour < hours ? TripsPerHour : 0);
        }

        node.Finish();
        Console.WriteLine($"Writing {world.Transactions} transactions to PostgreSQL…");
        await using RunningNode running = await node.StartAsync(stop);
        await using NpgsqlConnection sql = await server.OpenAsync("tomada");
        double seconds = await WaitAsync(sql, world.State.Height, stop);
        double rate = Math.Round(world.Transactions / seconds);
        Criterion[] results =
        [
            new("postgres-catch-up", rate, RateMin, "tx/s", rate >= RateMin,
                $"{world.Transactions} transactions in {BenchReport.Number(seconds)} s"),
            Criterion.Exactly(
                "postgres-cdrs", (int)await ReadAsync(sql, "count(*) FROM cdrs", stop),
                (int)world.Trips, "rows", "one CDR for each trip"),
            Criterion.Measurement(
                "postgres-size",
                Math.Round(await ReadAsync(
                    sql, "sum(pg_total_relation_size(relid)) FROM pg_stat_user_tables", stop)
                    / world.Trips),
                "bytes", "tables and indexes for each trip"),
        ];
        BenchReport.PrintCriteria(AnsiConsole.Console, results);
        Console.WriteLine($"{results[^1].Measured} bytes of {results[^1].Title}");
        bool passed = results.All(each => each.Passed);
        if (json is not null)
        {
            CriteriaFile.Write(json.FullName, results, passed, "bench postgres");
        }

        return passed ? ExitCodes.Passed : ExitCodes.Failed;
    }

    /// <summary>Returns the seconds from creating the schema to writing a block.</summary>
    private static async Task<double> WaitAsync(
        NpgsqlConnection sql, long height, CancellationToken stop)
    {
        using PeriodicTimer timer = new(TimeSpan.FromMilliseconds(200));
        long began = TimeProvider.System.GetTimestamp();
        while (await ReadAsync(sql, "count(to_regclass('sync_status'))", stop) == 0
            || await ReadAsync(sql, "height FROM sync_status", stop) < height)
        {
            if (TimeProvider.System.GetElapsedTime(began) > s_timeout)
            {
                throw UserException.Failed($"PostgreSQL did not reach block {height} in time.");
            }

            await timer.WaitForNextTickAsync(stop);
        }

        return await ReadAsync(
            sql, "extract(epoch FROM written_at - created_at) FROM sync_status", stop);
    }

    private static async Task<double> ReadAsync(
        NpgsqlConnection sql, string query, CancellationToken stop)
    {
        await using NpgsqlCommand command = new($"SELECT (SELECT {query})::float8", sql);
        return (double)(await command.ExecuteScalarAsync(stop))!;
    }
}
