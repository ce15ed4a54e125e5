using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.Ledger;
using Tomada.Node.Backup;
using Tomada.Node.Configuration;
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
        string[] data = [company.DataDirectory, Path.Combine(folder, "standby")];
        IPEndPoint[] links = [FreeAddress(), FreeAddress()];
        await system.RestartAsync(
            Nodes - 1, () => Pair(data[0], links[0], links[1], config => config), stop);
        CreateStandby(data[0], data[1], Path.Combine(folder, "backup"));
        Pair(data[1], links[1], links[0], WithFreePorts);
        using Load load = await Load.StartAsync(system, [0], Submitters, rate, stop);
        List<double> seconds = [];
        await using ChildProcess second = ChildProcess.Start(
            Path.Combine(folder, "standby.log"), "node", "--data", data[1]);
        for (int round = 1; round <= rounds; round++)
        {
            await WaitUntilReadyAsync(data[round % 2], stop);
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

    private static IPEndPoint FreeAddress()
    {
        using TcpListener listener = new(IPAddress.Loopback, 0);
        listener.Start();
        return (IPEndPoint)listener.LocalEndpoint;
    }

    private static void Pair(
        string data, IPEndPoint listen, IPEndPoint partner, Func<NodeConfig, NodeConfig> change)
    {
        if (!NodeConfig.TryLoadFile(data, out NodeConfig? config, out string? why))
        {
            throw UserException.Configuration(why);
        }

        StandbyConfig link = new(listen, HostPort.Parse(partner.ToString()));
        change(config with { Standby = link }).Save(data);
    }

    private static NodeConfig WithFreePorts(NodeConfig config)
    {
        ListenConfig any = new(new IPEndPoint(IPAddress.Loopback, 0));
        return config with
        {
            Peer = any,
            Http = any,
            Control = any,
            Mqtt = config.Mqtt with { Listen = any.Listen },
        };
    }

    private static void CreateStandby(string active, string standby, string archive)
    {
        BackupProgress silent = (_, _, _) => { };
        new BackupMaker(active, silent, TimeProvider.System).Run(archive, null);
        using Restoration restoration = Restoration.Stage(archive, null, standby, false, silent);
        StandbyDirectory.Install(restoration, standby);
    }

    private static async Task WaitUntilReadyAsync(string data, CancellationToken stop)
    {
        Stopwatch waited = Stopwatch.StartNew();
        for (string? problem = ""; problem is not null;)
        {
            if (waited.Elapsed > TimeSpan.FromMinutes(2))
            {
                throw UserException.Failed($"The standby did not become ready. {problem}");
            }

            await Task.Delay(StandbyLimits.WatchPeriod, stop);
            try
            {
                problem = (await StandbyDirectory.StatusAsync(data, stop)).Problem;
            }
            catch (UserException starting)
            {
                problem = starting.Message;
            }
        }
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
