using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using Tomada.Lab.Bench.Sessions;
using Tomada.Node.Roaming.Cards;

namespace Tomada.Lab.Bench;

/// <summary><c>tomada bench</c>: how fast, on this machine, beside others.</summary>
internal static class BenchCommand
{
    private static readonly string[] s_peers = ["etcd", "dotnext", "zookeeper"];

    public static Command Create() => new("bench", "Run benchmarks on this machine.")
    {
        Consensus(),
        TripsBench.Create(),
        SessionsCommand.Create(),
        MetricsBench.Create(),
        StartBench.Create(),
        FollowerBench.Create(),
        Sync(),
        BackupBench.Create(),
        HandoverBench.Create(),
        PostgresBench.Create(),
        Cards(),
        OcpiBench.Create(),
        GrowthCommand.Create(),
        Clearing(),
        BlockBench.Create(),
        ApiCommand.Create(),
        Audit(),
        Planner(),
        Import(),
        Stations(),
        Broker(),
        BrokerHost(),
    };

    private static Command Broker()
    {
        Option<int> devices = Number(
            "--devices", 1_000, 1, 5_000, "Stations that are connected during the load test");
        Option<int> sustained = Number(
            "--sustained", 10_000, 0, 40_000, "Stations that stay connected for 30 s");
        Option<int> rounds = Number("--rounds", 3, 1, 20, "Rounds for each broker");
        Option<int> seconds = Number(
            "--seconds", 10, 1, BenchOptions.SecondsMax, "Seconds measured per round");
        Option<FileInfo?> json = Json();
        Command command = new(
            "broker", "Measure the embedded MQTT broker, and Mosquitto if it is installed.")
        {
            devices, sustained, rounds, seconds, json,
        };
        command.SetAction((parsed, stop) => Task.Run(
            () => new BrokerBench(new BrokerBenchOptions(
                parsed.GetRequiredValue(devices), parsed.GetRequiredValue(sustained),
                parsed.GetRequiredValue(rounds), parsed.GetRequiredValue(seconds),
                parsed.GetValue(json))).RunAsync(stop),
            CancellationToken.None));
        return command;
    }

    /// <summary>The process that <see cref="Broker"/> starts.</summary>
    private static Command BrokerHost()
    {
        Option<DirectoryInfo> data = Options.Data();
        Option<int> devices = Number("--devices", 1_000, 1, 40_000, "Stations to enroll");
        Command command = new("broker-host", "Run the broker under test.") { data, devices };
        command.Hidden = true;
        command.SetAction((parsed, stop) => BrokerBenchHost.RunAsync(
            parsed.GetRequiredValue(data), parsed.GetRequiredValue(devices), stop));
        return command;
    }

    private static Command Import()
    {
        Argument<FileInfo> file = new("file") { Description = "A map: .osm.pbf, .osm.gz or .osm." };
        Option<int> runs = Number("--runs", 7, 1, 1_000, "Measured runs");
        Option<FileInfo?> json = Json();
        Command command = new(
            "import", "Measure a map import, compared with only reading the file.")
        {
            file, runs, json,
        };
        command.SetAction(parsed => ImportBench.Run(
            parsed.GetRequiredValue(file), parsed.GetValue(runs), parsed.GetValue(json)));
        return command;
    }

    private static Command Stations()
    {
        Option<int> evses = Number("--evses", 100_000, 100, 1_000_000, "EVSEs in the large feed");
        Option<int> runs = Number("--runs", 3, 1, 1_000, "Measured runs");
        Option<FileInfo?> json = Json();
        Command command = new(
            "stations", "Measure a station import, compared with a feed a tenth of the size.")
        {
            evses, runs, json,
        };
        command.SetAction(parsed => StationsBench.Run(
            parsed.GetValue(evses), parsed.GetValue(runs), parsed.GetValue(json)));
        return command;
    }

    private static Command Planner()
    {
        Option<DirectoryInfo?> places = new("--places")
        {
            Description = "A folder with br_municipios.csv and br_road_graph_edges.csv, to "
                + "also measure real places. Default: synthetic roads only.",
        };
        Option<FileInfo?> json = Json();
        Option<string> only = new("--only")
        {
            HelpName = "text",
            Description = "Measure only the maps whose name contains this text, such as brazil.",
            DefaultValueFactory = _ => "",
        };
        Option<int> journeys = Number(
            "--journeys", 60, 5, 1_000, "Journeys measured after ten warm-up journeys");
        Option<DirectoryInfo?> country = new("--country")
        {
            Description = "Measure a whole country instead, with its files in this folder. A "
                + "synthetic one is generated unless map.osm.pbf and stations.json are there.",
        };
        Option<int> junctions = Number(
            "--junctions", 10_000_000, 10_000, 50_000_000, "Junctions of the synthetic country");
        Command command = new("planner", "Measure the time to plan a journey.")
        {
            places, only, journeys, country, junctions, json,
        };
        command.SetAction((parsed, stop) => parsed.GetValue(country) is { } folder
            ? new CountryBench(folder.FullName, parsed.GetValue(journeys))
                .RunAsync(parsed.GetValue(junctions), parsed.GetValue(json), stop)
            : Task.FromResult(PlannerBench.Run(
                parsed.GetValue(places),
                parsed.GetRequiredValue(only),
                parsed.GetValue(journeys),
                parsed.GetValue(json))));
        return command;
    }

    private static Command Audit()
    {
        Option<int> transactions = Number(
            "--transactions", 20_000, 20_000, 250_000, "Transactions in the shorter log");
        Option<Uri?> node = new("--node")
        {
            Description = "The URL of a running node, such as http://127.0.0.1:8080, to fetch "
                + "receipts from. Default: receipts are not measured.",
            CustomParser = Options.Address,
        };
        Option<FileInfo?> json = Json();
        Command command = new(
            "audit", "Measure log verification, replay, receipts and the memory of fsck.")
        {
            transactions, node, json,
        };
        command.SetAction((parsed, stop) => Task.Run(
            () => new AuditBench(parsed.GetRequiredValue(transactions), parsed.GetValue(node))
                .RunAsync(parsed.GetValue(json), stop),
            CancellationToken.None));
        return command;
    }

    private static Command Sync()
    {
        Option<int> transactions = Number(
            "--transactions", 100_000, 1_000, BenchOptions.TransactionsMax,
            "Transactions on the ledger before the new node joins");
        Command command = new(
            "sync", "Measure the time that a new node takes to catch up.")
        {
            transactions,
        };
        command.SetAction((parsed, stop) => Task.Run(
            () => SyncBench.RunAsync(parsed.GetRequiredValue(transactions), stop),
            CancellationToken.None));
        return command;
    }

    private static Command Cards()
    {
        Option<int> cards =
            Number("--cards", 1_000_000, 0, CardLimits.CardsMax, "Cards in the list (0 skips it)");
        Option<int> outside = Number(
            "--outside", 0, 0, CardLimits.OutsideTokensMax, "Tokens of 1,000 eMSPs behind a hub");
        Command command = new("cards", "Measure card lists and authorizations between members.")
        {
            cards, outside,
        };
        command.SetAction((parsed, stop) =>
            CardsBench.RunAsync(parsed.GetValue(cards), parsed.GetValue(outside), stop));
        return command;
    }

    private static Command Clearing()
    {
        Option<int> charges = Number(
            "--charges", 100_000, 1_000, 1_000_000, "Accepted CDRs across ten companies");
        Option<FileInfo?> json = Json();
        Command command = new(
            "clearing", "Measure how fast CDRs are priced, booked and netted.")
        {
            charges, json,
        };
        command.SetAction(parsed => ClearingBench.Run(
            parsed.GetRequiredValue(charges), parsed.GetValue(json)));
        return command;
    }

    private static Command Consensus()
    {
        ConsensusOptions options = new();
        Command command = new(
            "consensus", "Measure throughput and latency of a network of nodes on loopback.")
        {
            options.Nodes, options.Down, options.Peers, options.Clients, options.Rates,
            options.Seconds, options.Warmup, options.Memory, options.Transactions, options.Json,
            options.Keep, options.Program, options.Baseline, options.Rounds,
            options.Link.RoundTrip, options.Link.Uplink, options.FullBlocks, options.Proxies,
        };
        // Ctrl-C waits only for an action that has returned its task; processes start after that.
        command.SetAction((parsed, stop) => Task.Run(
            () => BenchRun.RunAsync(options.Read(parsed), stop), CancellationToken.None));
        return command;
    }

    internal static Option<FileInfo?> Json() =>
        new("--json") { Description = "Also write the results to this file as JSON." };

    internal static Option<FileInfo> ProgramFile(string name, string what) =>
        new Option<FileInfo>(name) { Description = what, HelpName = "path" }.AcceptExistingOnly();

    internal static Option<FileInfo> Program() => ProgramFile(
        "--program", "The program of the nodes: tomada.dll or an executable of another build. "
            + "Default: this build.");

    internal static Option<int> Number(string name, int usual, int from, int to, string what)
    {
        Option<int> option = new(name)
        {
            Description = $"{what}, from {from} to {to}.",
            DefaultValueFactory = _ => usual,
        };
        option.Validators.Add(result =>
        {
            // The parser itself rejects a value that is not a number.
            if (result.Tokens is [{ } token]
                && int.TryParse(token.Value, CultureInfo.InvariantCulture, out int given)
                && (given < from || given > to))
            {
                result.AddError($"{name} must be from {from} to {to}, not {given}.");
            }
        });
        return option;
    }

    private static Option<int[]> Numbers(string name, int[] usual, int to, string what) =>
        new(name)
        {
            Description = $"{what}. Separate values with commas, each from 1 to {to}.",
            DefaultValueFactory = _ => usual,
            CustomParser = result => Parse(result, name, to),
        };

    private static string[]? ParsePeers(ArgumentResult result)
    {
        string[] peers = result.Tokens[0].Value.Split(',');
        if (peers.FirstOrDefault(each => !s_peers.Contains(each)) is { } unknown)
        {
            result.AddError($"--peers: '{unknown}' is unknown. Use {string.Join(", ", s_peers)}.");
            return null;
        }

        return peers;
    }

    private static int[]? Parse(ArgumentResult result, string name, int to)
    {
        List<int> numbers = [];
        foreach (string each in result.Tokens[0].Value.Split(','))
        {
            if (!int.TryParse(each, CultureInfo.InvariantCulture, out int number)
                || number < 1 || number > to)
            {
                result.AddError($"{name}: '{each}' is not a number from 1 to {to}.");
                return null;
            }

            numbers.Add(number);
        }

        return [.. numbers];
    }

    private sealed class ConsensusOptions
    {
        public Option<int> Nodes { get; } =
            Number("--n", 3, 1, BenchOptions.NodesMax, "Number of companies");

        public Option<int> Down { get; } = Number(
            "--down", 0, 0, BenchOptions.NodesMax, "Nodes to kill under load");

        public Option<int> Seconds { get; } = Number(
            "--seconds", 10, 1, BenchOptions.SecondsMax, "Seconds measured per load level");

        public Option<int> Warmup { get; } = Number(
            "--warmup", 15, 1, BenchOptions.SecondsMax,
            "Seconds of warm-up load on each system");

        public Option<int[]> Clients { get; } = Numbers(
            "--clients", [1, 64, 256], BenchOptions.SubmittersMax,
            "Concurrent clients that each wait for a response, for each load level");

        public Option<int[]> Rates { get; } = Numbers(
            "--rates", [], BenchOptions.RateMax,
            "Submissions per second regardless of responses, for each load level");

        public Option<string[]> Peers { get; } = new("--peers")
        {
            Description = "Installed systems to compare with, separated by commas: "
                + string.Join(", ", s_peers) + ".",
            DefaultValueFactory = _ => [],
            CustomParser = ParsePeers,
        };

        public Option<bool> Memory { get; } = new("--memory")
        {
            Description =
                "Measure the growth of memory and disk use instead of throughput.",
        };

        public Option<int> Transactions { get; } = Number(
            "--transactions", 1_000_000, 1_000, BenchOptions.TransactionsMax,
            "Transactions to submit with --memory");

        public Option<FileInfo?> Json { get; } = BenchCommand.Json();

        public Option<bool> Keep { get; } = new("--keep")
        {
            Description = "Keep the data and logs, and print their path.",
        };

        public Option<FileInfo> Program { get; } = BenchCommand.Program();

        public Option<FileInfo> Baseline { get; } = ProgramFile(
            "--baseline", "The program of a second network to compare with. Use it with --rounds.");

        public Option<int> Rounds { get; } = Number(
            "--rounds", 1, 1, 50, "Measurements of each load, alternating between the systems");

        public LinkOptions Link { get; } = new();

        public Option<bool> FullBlocks { get; } = new("--full-blocks")
        {
            Description = "Also run a load that keeps every block full, and count leader changes.",
        };

        public Option<bool> Proxies { get; } = new("--proxies")
        {
            Description = "Also measure a decision with each node behind Caddy. It needs --rtt.",
        };

        public BenchOptions Read(ParseResult parsed) => new(
            parsed.GetValue(Nodes),
            parsed.GetValue(Down),
            parsed.GetRequiredValue(Peers),
            parsed.GetRequiredValue(Clients),
            parsed.GetRequiredValue(Rates),
            TimeSpan.FromSeconds(parsed.GetValue(Seconds)),
            TimeSpan.FromSeconds(parsed.GetValue(Warmup)),
            parsed.GetValue(Memory) ? parsed.GetValue(Transactions) : null,
            parsed.GetValue(Json),
            parsed.GetValue(Keep))
        {
            Link = Link.Read(parsed),
            Proxies = parsed.GetValue(Proxies),
            FullBlocks = parsed.GetValue(FullBlocks),
            Program = parsed.GetValue(Program),
            Baseline = parsed.GetValue(Baseline),
            Rounds = parsed.GetValue(Rounds),
            CountsSyncs = true,
        };
    }
}
