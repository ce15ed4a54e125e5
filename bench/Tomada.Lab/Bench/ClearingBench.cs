using System.Collections.Immutable;
using System.Globalization;
using Spectre.Console;
using Tomada.Cli.Demo;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Lab.Bench;

/// <summary>
/// The end of a period as one member computes it: how long after its cut-off everybody knows what
/// to pay, and how long a block is kept by it. Each number stands beside what the machine needs for
/// the least of it: the state tree, the sums, the hashes alone.
/// </summary>
internal static class ClearingBench
{
    private const double CloseMsMax = 1_000;
    private const double BlockMsMax = 100;
    private const double PostingsMin = 200_000;
    private const double PricedMin = 100_000;

    /// <summary>Measured closings, after one that warms up; the median counts.</summary>
    private const int Closings = 3;

    /// <param name="charges">Accepted ones of ten companies.</param>
    /// <param name="json">Where the results go for programs.</param>
    public static int Run(int charges, FileInfo? json)
    {
        IAnsiConsole console = AnsiConsole.Console;
        console.WriteLine(BenchReport.Machine());
        string size = charges.ToString("N0", CultureInfo.InvariantCulture);
        console.WriteLine($"{ClearingWorld.Companies} companies, {size} accepted charges; "
            + "processor time of one member");
        ClearingWorld world = new(charges);
        Criterion[] criteria =
        [
            .. Closing(world, charges), Posting(world), .. ClearingPrices.Measure(world, PricedMin),
        ];
        BenchReport.PrintCriteria(console, criteria);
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

    private static IEnumerable<Criterion> Closing(ClearingWorld world, int charges)
    {
        Close(world);
        Closed[] all = [.. Enumerable.Range(0, Closings).Select(_ => Close(world))];
        Closed median = all.OrderBy(each => each.Ms).ElementAt(Closings / 2);
        yield return Criterion.Within(
            "closing", median.Ms, CloseMsMax * Math.Max(1, charges / 100_000.0),
            $"{median.Blocks} blocks") with
        {
            Peer = $"state tree alone, {BenchReport.Number(median.TreeMs)} ms",
            Ratio = Math.Round(median.Ms / median.TreeMs, 2),
        };
        yield return Criterion.Within(
            "longest-block", median.LongestMs, BlockMsMax, "netting alone") with
        {
            Peer = $"{median.Blocks} blocks; garbage collector in all, "
                + $"{BenchReport.Number(median.CollectorMs)} ms",
        };
    }

    private static Closed Close(ClearingWorld world)
    {
        GC.Collect();
        TimeSpan collector = GC.GetTotalPauseDuration();
        Closed sum = new(0, 0, 0, 0, 0);
        LedgerState state = world.State;
        do
        {
            StateTree tree = state.Tree;
            double began = ProcessorMs;
            AppliedBlock block = sum.Blocks == 0 ? world.Close() : world.GoOn(state);
            double ms = ProcessorMs - began;
            state = block.After;
            sum = new Closed(
                sum.Blocks + 1, sum.Ms + ms, Math.Max(sum.LongestMs, ms),
                sum.TreeMs + TreeMs(tree, block.Written), 0);
        }
        while (state.Periods[1].State == PeriodState.CutOff);

        Invariant.Require(
            state.Of(Tables.AcceptedCdrs).IsEmpty, "the closing took every charge");
        return sum with
        {
            CollectorMs = (GC.GetTotalPauseDuration() - collector).TotalMilliseconds,
        };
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

    private sealed record Closed(
        int Blocks, double Ms, double LongestMs, double TreeMs, double CollectorMs);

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
