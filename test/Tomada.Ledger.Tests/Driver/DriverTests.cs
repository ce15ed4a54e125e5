using System.Globalization;
using Xunit;

namespace Tomada.Ledger.Tests.Driver;

/// <summary>Runs random histories of all transaction kinds.</summary>
public class DriverTests(ITestOutputHelper output)
{
    internal const string SeedVariable = "TOMADA_DRIVER_SEED";

    internal const string ReplayArguments =
        "artifacts/bin/Tomada.Ledger.Tests/release/Tomada.Ledger.Tests.dll "
        + "-method '*One_history_replays*' -showLiveOutput";

    private const int FixedHistories = 80;

    /// <summary>The long run has parts, so that a test ends every few minutes.</summary>
    private const int LongParts = 20;

    private const int LongTransactions = 1_000_000;

    /// <summary>What no history can reach.</summary>
    private static readonly string[] s_unreachable = [];

    public static TheoryData<int> Parts => [.. Enumerable.Range(1, LongParts)];

    [Fact]
    public void Fixed_histories_pass_every_check_and_reach_every_kind()
    {
        Coverage coverage = new();
        long transactions = Enumerable.Range(0, FixedHistories).Sum(seed => Run(seed, coverage));
        output.WriteLine($"{transactions} transactions\n{coverage}");

        Assert.Equal(s_unreachable, coverage.Missing());
    }

    [Theory]
    [MemberData(nameof(Parts))]
    public void New_histories_pass_every_check(int part)
    {
        Assert.SkipWhen(
            Environment.GetEnvironmentVariable("TOMADA_LONG") is null, "./check --long runs it.");
        Coverage coverage = new();
        long first = Random.Shared.NextInt64(1_000_000_000_000);
        long seed = first;
        long transactions = 0;
        while (transactions < LongTransactions / LongParts)
        {
            transactions += Run(seed++, coverage);
        }

        output.WriteLine(
            $"Part {part}: {transactions} transactions, seeds {first} to {seed - 1}\n{coverage}");
    }

    [Fact]
    public void One_history_replays_from_its_seed()
    {
        string? asked = Environment.GetEnvironmentVariable(SeedVariable);
        long seed = long.Parse(asked ?? "2", CultureInfo.InvariantCulture);
        Run(seed, new Coverage());

        string blocks = Describe(History.Of(seed));
        Assert.Equal(blocks, Describe(History.Of(seed)));
        if (asked is not null)
        {
            output.WriteLine(blocks);
        }
    }

    [Fact]
    public void A_failure_shrinks_to_the_steps_that_cause_it()
    {
        History history = History.Of(3);
        Failure failure = new HistoryRun(history, NoSession).Run()!;

        Shrinker shrinker = new(history, failure, NoSession);

        // Location, tariff, EVSE, offer, trip, acceptance, the jump to the window, and the start.
        Assert.InRange(shrinker.Shrink().Steps.Length, 7, 10);
        Assert.InRange(failure.Steps, 25, int.MaxValue);
        string report = shrinker.Report();
        Assert.Contains("Expected that no session starts.", report, StringComparison.Ordinal);
        Assert.Contains($"{SeedVariable}=3 dotnet", report, StringComparison.Ordinal);
        Assert.Contains("applied SessionStarted", report, StringComparison.Ordinal);

        static void NoSession(LedgerState before, AppliedBlock block) =>
            CheckFailedException.Require(block.After.Sessions.IsEmpty, "no session starts");
    }

    private static long Run(long seed, Coverage coverage)
    {
        History history = History.Of(seed);
        HistoryRun run = new(history, coverage.Count);
        if (run.Run() is { } failure)
        {
            Assert.Fail(new Shrinker(history, failure).Report());
        }

        return run.Transactions;
    }

    private static string Describe(History history)
    {
        Transcript log = new(history.Genesis);
        Assert.Null(new HistoryRun(history, log: log).Run());
        return log.ToString();
    }
}
