using System.Collections.Immutable;
using System.Globalization;
using Spectre.Console;
using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Lab.Bench;

/// <summary>
/// The end of a period as one member computes it: how long after its cut-off everybody knows what
/// to pay, and how long a block is kept by it. Before that comes what accepting the charges costs,
/// where their sums are kept; after it, closing when none names its period and each is marked. Each
/// number stands beside the least that the machine needs: the state tree, sums or hashes alone.
/// </summary>
internal static class ClearingBench
{
    private const double CloseMsMax = 1_000;
    private const double BlockMsMax = 100;
    private const double PostingsMin = 200_000;
    private const double PricedMin = 100_000;

    /// <summary>Measured closings, after one that warms up; the median counts.</summary>
    private const int Closings = 3;

    /// <summary>Blocks of acceptances after which the runtime has compiled their code.</summary>
    private const int WarmingBlocks = 40;

    /// <param name="charges">Of ten companies.</param>
    /// <param name="json">Where the results go for programs.</param>
    public static int Run(int charges, FileInfo? json)
    {
        IAnsiConsole console = AnsiConsole.Console;
        console.WriteLine(BenchReport.Machine());
        string size = charges.ToString("N0", CultureInfo.InvariantCulture);
        console.WriteLine($"{ClearingWorld.Companies} companies, {size} CDRs; "
            + "CPU time of one member");
        Criterion[] bank = BankImportBench.Measure(charges);
        ClearingWorld world = new(charges);
        Blocks accepting = Accept(world);
        Criterion[] criteria =
        [
            .. Closing(world, accepting.After, charges),
            Posting(world),
            .. ClearingPrices.Measure(world, PricedMin),
            .. StatementBench.Measure(charges),
            .. bank,
        ];
        BenchReport.PrintCriteria(console, criteria);
        console.WriteLine("accepting all CDRs at their deadline: "
            + $"{BenchReport.Number(accepting.LongestMs)} ms, {Cost(accepting, charges)}");
        console.WriteLine(ClearingSavings.Of(world));
        bool passed = criteria.All(each => each.Passed);
        if (json is not null)
        {
            CriteriaFile.Write(json.FullName, criteria, passed, "bench clearing");
        }

        return passed ? ExitCodes.Passed : ExitCodes.Failed;
    }

    /// <summary>
    /// Of this process so far. What is promised is for a free core; the wall's clock would also
    /// count what other programs do meanwhile.
    /// </summary>
    private static double ProcessorMs => Environment.CpuUsage.TotalTime.TotalMilliseconds;

    /// <summary>How many a second, at the median of several turns.</summary>
    public static double Rate(int count, Action work)
    {
        const int warming = 4;
        const int turns = 5;
        double[] seconds = new double[turns];
        for (int turn = -warming; turn < turns; turn++)
        {
            double began = ProcessorMs;
            work();
            if (turn >= 0)
            {
                seconds[turn] = (ProcessorMs - began) / 1_000;
            }
        }

        return count / seconds.Order().ElementAt(turns / 2);
    }

    private static Blocks Accept(ClearingWorld world)
    {
        Time(world.State, world.GoOn, state => Waits(state) && state.Height < WarmingBlocks);
        return Time(world.State, world.GoOn, Waits);

        static bool Waits(LedgerState state) => state.NextDeadline is not null;
    }

    private static IEnumerable<Criterion> Closing(
        ClearingWorld world, LedgerState accepted, int charges)
    {
        Blocks closing = Close(world, accepted, Closings);
        yield return Criterion.Within(
            "closing", closing.Ms, CloseMsMax * Math.Max(1, charges / 100_000.0),
            $"{closing.Count} blocks") with
        {
            Peer = $"state tree alone, {BenchReport.Number(closing.TreeMs)} ms",
        };
        yield return Longest("longest-block", closing, charges);
        yield return Longest("marking-block", Close(world, world.Unnamed(), 1), charges);
    }

    private static Criterion Longest(string id, Blocks blocks, int charges) =>
        Criterion.Within(id, blocks.LongestMs, BlockMsMax, "netting alone") with
        {
            Peer = Cost(blocks, charges),
        };

    private static string Cost(Blocks blocks, int charges) =>
        $"longest block of {blocks.Count}; {BenchReport.Number(blocks.Ms * 1_000 / charges)} µs/"
        + $"CDR, state tree only {BenchReport.Number(blocks.TreeMs * 1_000 / charges)}";

    private static Blocks Close(ClearingWorld world, LedgerState accepted, int turns)
    {
        Once();
        Blocks closing = Enumerable.Range(0, turns).Select(_ => Once())
            .OrderBy(each => each.Ms).ElementAt(turns / 2);
        Invariant.Require(
            closing.After.Periods[1].Positions.SequenceEqual(
                Netting.Positions(world.Charges.Select(each => PeriodRules.ClaimOf(each.Cdr)))),
            "the closing took every charge");
        return closing;

        Blocks Once() => Time(
            accepted,
            state => state == accepted ? world.Close(state) : world.GoOn(state),
            state => state.Periods[1].State == PeriodState.CutOff);
    }

    private static Blocks Time(
        LedgerState state, Func<LedgerState, AppliedBlock> next, Func<LedgerState, bool> goesOn)
    {
        GC.Collect();
        Blocks sum = new(0, 0, 0, 0, state);
        do
        {
            double began = ProcessorMs;
            AppliedBlock block = next(sum.After);
            double ms = ProcessorMs - began;
            sum = new Blocks(
                sum.Count + 1, sum.Ms + ms, Math.Max(sum.LongestMs, ms),
                sum.TreeMs + TreeMs(sum.After.Tree, block.Written), block.After);
        }
        while (goesOn(sum.After));

        return sum;
    }

    /// <summary>The same rows hashed into the same tree, and nothing else.</summary>
    private static double TreeMs(StateTree tree, ImmutableArray<StateValue> rows)
    {
        double began = ProcessorMs;
        tree.Apply(rows.Select(row => new StateChange(row.Path, Digest.Of(row.Bytes))));
        return ProcessorMs - began;
    }

    /// <summary>Each moves money between two accounts and is told to the log.</summary>
    private static Criterion Posting(ClearingWorld world)
    {
        ImmutableArray<Posting>[] postings =
        [
            .. world.Charges.Select(each => ImmutableArray.Create(new Posting(
                Books.Of(each.Cdr.Owner, AccountKind.Clearing, each.Cdr.Total),
                Books.Of(each.Cdr.Home, AccountKind.Clearing, each.Cdr.Total),
                each.Cdr.Total))),
        ];
        double ours = Rate(postings.Length, () =>
        {
            Working books = new(world.State, world.State.Time);
            foreach (ImmutableArray<Posting> each in postings)
            {
                books.Post(each);
                books.TakeEffects();
            }
        });
        double sums = Rate(postings.Length, new PlainSums(world).Add);
        return AtLeast(
            "postings", ours, PostingsMin, $"sums in an array, {BenchReport.Number(sums)} /s",
            sums);
    }

    /// <summary>A rate, beside what is possible.</summary>
    public static Criterion AtLeast(
        string id, double rate, double limit, string peer, double possible) => new(
        id, Math.Round(rate), limit, "/s", rate >= limit, "one core", peer,
        Math.Round(rate / possible, 4));

    private sealed record Blocks(
        int Count, double Ms, double LongestMs, double TreeMs, LedgerState After);

    /// <summary>The least that a bookkeeper does: two sums for each amount.</summary>
    private sealed class PlainSums
    {
        private readonly (int Debtor, int Creditor, long Amount)[] _amounts;
        private readonly long[] _sums = new long[ClearingWorld.Companies];

        public PlainSums(ClearingWorld world)
        {
            CompanyId[] companies = [.. world.State.Members.Keys];
            _amounts =
            [
                .. world.Charges.Select(each => (
                    Array.IndexOf(companies, each.Cdr.Home),
                    Array.IndexOf(companies, each.Cdr.Owner),
                    each.Cdr.Total.Amount)),
            ];
        }

        public void Add()
        {
            foreach ((int debtor, int creditor, long amount) in _amounts)
            {
                _sums[debtor] -= amount;
                _sums[creditor] += amount;
            }
        }
    }
}
