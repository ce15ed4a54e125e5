using System.CommandLine;
using Spectre.Console;
using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Lab.Bench;

/// <summary>
/// <c>tomada bench blocks</c>: the CPU time that a follower needs for the slowest blocks, from
/// their bytes and with no signature checked before.
/// </summary>
internal static class BlockBench
{
    private const double BlockMsMax = 100;

    /// <summary>A full block, and the transaction or deadline that went beyond its limit.</summary>
    private const int StepsMax = 100_000;

    /// <summary>Signature checks that are timed for comparison.</summary>
    private const int Signatures = 1_000;

    /// <summary>CPU time in which the runtime optimizes the code before it is measured.</summary>
    private const double WarmUpMs = 3_000;

    public static Command Create()
    {
        Option<string> only = new("--only")
        {
            HelpName = "text",
            Description = "Measure only the cases whose name contains this text, such as ocpi.",
            DefaultValueFactory = _ => "",
        };
        Option<int> bookings = BenchCommand.Number(
            "--bookings", 1_150, 10, 1_150, "Reservations at each of the 96 background EVSEs");
        Option<int> runs = BenchCommand.Number(
            "--runs", 5, 1, 100, "Runs of each block, of which the fastest counts");
        Option<FileInfo?> json = BenchCommand.Json();
        Command command = new(
            "blocks", "Measure the slowest blocks that valid transactions can cause.")
        {
            only, bookings, runs, json,
        };
        command.Validators.Add(result =>
        {
            if (!Named(result.GetValue(only) ?? "").Any())
            {
                result.AddError("--only matches no case. The cases are "
                    + $"{string.Join(", ", BlockCases.All.Select(each => each.Name))}.");
            }
        });
        command.SetAction(parsed => Run(
            parsed.GetRequiredValue(only), parsed.GetValue(bookings), parsed.GetValue(runs),
            parsed.GetValue(json)));
        return command;
    }

    private static IEnumerable<(string Name, Action<BlockCases, BlockWorld> Make)> Named(
        string part) =>
        BlockCases.All.Where(each => each.Name.Contains(part, StringComparison.Ordinal));

    private static int Run(string only, int bookings, int runs, FileInfo? json)
    {
        IAnsiConsole console = AnsiConsole.Console;
        console.WriteLine(BenchReport.Machine());
        console.WriteLine($"Loading {BlockWorld.Members} members and their reservations…");
        BlockCases cases = new(bookings);
        List<Timed> blocks = [];
        foreach ((string name, Action<BlockCases, BlockWorld> make) in Named(only))
        {
            console.WriteLine($"Preparing {name}…");
            blocks.AddRange(
                cases.Prepare(make).Select(each => new Timed(name, each.Parent, each.Block)));
        }

        console.WriteLine($"Measuring {blocks.Count} blocks…");
        double signatureMs = Measure(blocks, runs);
        console.WriteLine(Row("case", "ms", "steps", "µs/step", "transactions", "signatures", ""));
        Criterion[] criteria =
        [
            .. blocks.GroupBy(each => each.Case)
                .SelectMany(each => Report(console, [.. each], signatureMs)),
        ];
        console.WriteLine($"The limits are {BlockMsMax} ms of CPU time and {StepsMax} steps.");
        console.WriteLine("signatures: how many Ed25519 checks take as long as the block.");
        bool passed = criteria.All(each => each.Passed);
        if (json is not null)
        {
            CriteriaFile.Write(json.FullName, criteria, passed, "bench blocks");
        }

        return passed ? ExitCodes.Passed : ExitCodes.Failed;
    }

    /// <summary>
    /// Runs the blocks in turns, so that none finds its rows in the CPU's cache from its last run.
    /// Returns the time of one signature check.
    /// </summary>
    private static double Measure(List<Timed> blocks, int runs)
    {
        for (double warmedMs = 0; warmedMs < WarmUpMs;)
        {
            warmedMs += CpuMs(() => blocks.ForEach(Apply));
        }

        byte[] message = new byte[128];
        byte[] signature = BlockWorld.Station.Sign(message);
        double signaturesMs = double.MaxValue;
        for (int run = 0; run < runs; run++)
        {
            GC.Collect();
            blocks.ForEach(each => each.Ms = Math.Min(each.Ms, CpuMs(() => Apply(each))));
            signaturesMs = Math.Min(signaturesMs, CpuMs(() =>
            {
                for (int i = 0; i < Signatures; i++)
                {
                    Ed25519.Verify(BlockWorld.Station.Public, message, signature);
                }
            }));
        }

        return signaturesMs / Signatures;
    }

    private static Criterion[] Report(IAnsiConsole console, Timed[] blocks, double signatureMs)
    {
        Timed slowest = blocks.MaxBy(each => each.Ms)!;
        (string name, AppliedBlock block, double ms) = (slowest.Case, slowest.Block, slowest.Ms);
        double signatures = Math.Round(ms / signatureMs);
        long steps = blocks.Max(each => each.Block.Steps);
        int transactions = block.Transactions.Count(each => each is not null);
        Criterion[] criteria =
        [
            Criterion.Within(name, ms, BlockMsMax, $"{transactions} transactions") with
            {
                Peer = "one signature check",
                Ratio = signatures,
            },
            new($"{name}-steps", steps, StepsMax, "steps", steps <= StepsMax, "largest block"),
        ];
        console.WriteLine(Row(
            name, BenchReport.Number(ms), $"{block.Steps}",
            BenchReport.Number(ms * 1_000 / block.Steps), $"{transactions}", $"{signatures}",
            criteria.All(each => each.Passed) ? "" : " missed"));
        return criteria;
    }

    private static string Row(params string[] cells) =>
        $"{cells[0],-22}{cells[1],6}{cells[2],8}{cells[3],9}{cells[4],14}{cells[5],12}{cells[6]}";

    private static void Apply(Timed timed)
    {
        // Like a node, this checks a signature once for all the transactions that it covers.
        HashSet<Digest> seen = [];
        bool isValid = BlockExecution.TryApply(
            timed.Parent,
            timed.Block.Block,
            (key, message, signature) =>
                !seen.Add(Digest.Of(signature)) || Ed25519.Verify(key, message, signature),
            out _,
            out string? why);
        Invariant.Require(isValid, $"a follower accepts the block: {why}");
    }

    private static double CpuMs(Action work)
    {
        TimeSpan began = Environment.CpuUsage.TotalTime;
        work();
        return (Environment.CpuUsage.TotalTime - began).TotalMilliseconds;
    }

    private sealed record Timed(string Case, LedgerState Parent, AppliedBlock Block)
    {
        /// <summary>The CPU time of its fastest run.</summary>
        public double Ms { get; set; } = double.MaxValue;
    }
}
