using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.Ledger;
using Tomada.Node.Standby;
using Tomada.Primitives;

namespace Tomada.Lab.Bench;

/// <summary>
/// Hands one company over between two processes while the network is under load. It measures from
/// the request until the new node has a transaction of its own decided.
/// </summary>
internal static class HandoverBench
{
    private const double SecondsMax = 5;
    private const int Nodes = 3;
    private const int Submitters = 32;

    public static Command Create()
    {
        Option<int> rounds = BenchCommand.Number("--rounds", 5, 1, 100, "Handovers");
        Option<int> rate = BenchCommand.Number(
            "--rate", 100, 1, 10_000, "Transactions per second of another company");
        Option<FileInfo?> json = BenchCommand.Json();
        Command command = new("handover", "Measure planned handovers to a standby under load.")
        {
            rounds, rate, json,
        };
        command.SetAction(async (parsed, stop) =>
        {
            string folder = Directory.CreateTempSubdirectory("tomada-bench-").FullName;
            try
            {
                return Report(
                    await RunAsync(folder, parsed.GetValue(rounds), parsed.GetValue(rate), stop),
                    parsed.GetValue(json));
            }
            finally
            {
                Directory.Delete(folder, recursive: true);
            }
        });
        return command;
    }

    private static async Task<List<double>> RunAsync(
        string folder, int rounds, int rate, CancellationToken stop)
    {
        await using TomadaSystem system = new(folder, Nodes);
        await system.StartAsync(stop);

        // The highest company ID waits longest for its peers.
        DemoCompany company = system.Companies[^1];
        await using BenchStandby standby = new(system, Nodes - 1, folder);
        await standby.StartAsync(() => { }, stop);
        string[] data = [company.DataDirectory, standby.DataDirectory];
        using Load load = await Load.StartAsync(system, [0], Submitters, rate, stop);
        List<double> seconds = [];
        for (int round = 1; round <= rounds; round++)
        {
            await standby.WaitUntilCurrentAsync(data[round % 2], stop);
            Stopwatch elapsed = Stopwatch.StartNew();
            await StandbyDirectory.PromoteAsync(data[round % 2], new(false, false), stop);
            double serving = elapsed.Elapsed.TotalSeconds;
            await SubmitAsync(data[round % 2], company.Id, round, stop);
            seconds.Add(elapsed.Elapsed.TotalSeconds);
            Console.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"Handover {round}: serving after {serving:F2} s, first decision after "
                + $"{seconds[^1]:F2} s"));
        }

        await load.EndAsync();
        return load.Failed == 0
            ? seconds
            : throw UserException.Failed($"{load.Failed} submissions of another company failed.");
    }

    private static async Task SubmitAsync(
        string data, CompanyId company, int round, CancellationToken stop)
    {
        using ControlClient control = ControlClient.Open(data);
        SubmitAnswer answer = await control.SubmitAsync(
            new PutLocation(
                new LocationId(company, $"site-{round}"), "Posto", "BR-324, km 600", "Salvador",
                -12_971_111, -38_510_833, "America/Bahia"),
            stop);
        if (answer.Outcome != nameof(OutcomeCode.Applied))
        {
            throw UserException.Failed($"The new node's transaction failed: {answer.Message()}");
        }
    }

    private static int Report(List<double> seconds, FileInfo? json)
    {
        bool passed = seconds.Max() < SecondsMax;
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"The slowest handover took {seconds.Max():F2} s (limit {SecondsMax} s): "
            + $"{(passed ? "ok" : "MISSED")}"));
        if (json is not null)
        {
            JsonObject report = new()
            {
                ["command"] = "bench handover",
                ["seconds"] = new JsonArray([.. seconds.Select(each => (JsonNode)each)]),
                ["passed"] = passed,
            };
            File.WriteAllText(json.FullName, report + "\n");
        }

        return passed ? ExitCodes.Passed : ExitCodes.Failed;
    }
}
