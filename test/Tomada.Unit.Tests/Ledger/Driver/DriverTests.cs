using System.Globalization;
using Tomada.Testing.Driver;

namespace Tomada.Ledger.Tests.Driver;

/// <summary>Runs random histories of all transaction kinds.</summary>
public class DriverTests(ITestOutputHelper output)
{
    internal const string SeedVariable = "TOMADA_DRIVER_SEED";

    internal const string ReplayArguments =
        "artifacts/bin/Tomada.Unit.Tests/release/Tomada.Unit.Tests.dll "
        + "-method '*One_history_replays*' -showLiveOutput";

    private const int FixedHistories = 28;

    /// <summary>The first history in which a snooze ends.</summary>
    private const int SnoozeSeed = 43;

    private const int SearchedHistories = 100;

    [Fact(Explicit = true)]
    public void Fixed_histories_pass_every_check_and_reach_every_kind()
    {
        Coverage coverage = new();
        long transactions = Enumerable.Range(0, FixedHistories).Append(SnoozeSeed)
            .Sum(seed => Run(History.Of(seed), coverage));
        output.WriteLine($"{transactions} transactions\n{coverage}");

        Assert.Empty(coverage.Missing());
    }

    [Fact]
    public void Histories_from_a_seed_pass_every_check()
    {
        string? asked = Environment.GetEnvironmentVariable(SeedVariable);
        long first = long.Parse(asked ?? "0", CultureInfo.InvariantCulture);
        for (long seed = first; seed < first + (asked is null ? 1 : SearchedHistories); seed++)
        {
            Assert.True(Run(History.Of(seed)) > 0);
        }
    }

    [Theory]
    [InlineData(464927752960)]
    [InlineData(353910325586)]
    [InlineData(378966482542)]
    [InlineData(711266898285)]
    [InlineData(466283041100)]
    [InlineData(180778066020)]
    [InlineData(664095169941)]
    public void A_history_that_once_failed_passes(long seed) =>
        Assert.True(Run(History.Of(seed)) > 0);

    [Fact]
    public void One_history_replays_from_its_seed()
    {
        string? asked = Environment.GetEnvironmentVariable(SeedVariable);
        long seed = long.Parse(asked ?? "2", CultureInfo.InvariantCulture);
        Run(History.Of(seed));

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
        (History history, Failure? failure) = Enumerable.Range(2, FixedHistories)
            .Select(seed => History.Of(seed))
            .Where(each => each.Selfish is not null)
            .Select(each => (each, Failure: new HistoryRun(each, NoDispute).Run()))
            .First(each => each.Failure?.Steps > 30);

        Shrinker shrinker = new(history, failure!, NoDispute);

        // The fewest: locations, EVSEs, the report of an ad hoc session, and a dispute.
        Assert.InRange(shrinker.Shrink().Steps.Length, 4, 16);
        string report = shrinker.Report();
        output.WriteLine(report);
        Assert.Contains("Expected that nobody disputes.", report, StringComparison.Ordinal);
        Assert.Contains($"{SeedVariable}={history.Seed} dotnet", report, StringComparison.Ordinal);
        Assert.Contains("{kind:DisputeCdr,", report, StringComparison.Ordinal);

        static void NoDispute(LedgerState before, AppliedBlock block) =>
            CheckFailedException.Require(
                block.After.Of(Tables.Disputes).IsEmpty, "nobody disputes");
    }

    /// <summary>Runs a history that must pass, and returns its number of transactions.</summary>
    internal static long Run(History history, Coverage? coverage = null)
    {
        HistoryRun run = new(history, coverage is null ? null : coverage.Count);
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
