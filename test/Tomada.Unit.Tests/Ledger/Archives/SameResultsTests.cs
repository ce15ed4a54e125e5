using System.Globalization;
using Tomada.Ledger.Tests.Driver;
using Tomada.Testing.Driver;

namespace Tomada.Ledger.Tests.Archives;

/// <summary>The same random transactions give the same results with and without archiving.
/// </summary>
public class SameResultsTests
{
    private const int FirstSeed = 2;
    private const int Seeds = 12;
    private const int LongSeeds = 198;

    [Fact]
    public void Archiving_changes_nothing_in_the_first_history() => Compare(1);

    [Fact(Explicit = true)]
    public void Archiving_changes_no_outcome_balance_payment_or_record() => Assert.Superset(
        new HashSet<string>
        {
            "expired batch", "replacement", "restored session", "restored trip",
            "unnetted credit", "unnetted fee",
        },
        Compare(CheckLevel.IsLong ? LongSeeds : Seeds));

    /// <summary>Returns the cases that the histories reached.</summary>
    private static HashSet<string> Compare(int seeds)
    {
        string? asked = Environment.GetEnvironmentVariable(DriverTests.SeedVariable);
        long first = asked is null ? FirstSeed : long.Parse(asked, CultureInfo.InvariantCulture);
        HashSet<string> reached = [];
        List<string> failures = [];
        for (long seed = first; seed < first + seeds; seed++)
        {
            ArchivingTwin twin = new();
            if (new HistoryRun(History.Of(seed), twin.Check).Run() is { } failure)
            {
                failures.Add($"Seed {seed}, step {failure.Steps}: {failure.Error}");
            }

            reached.UnionWith(twin.Reached);
        }

        Assert.True(failures.Count == 0, string.Join('\n', failures));
        return reached;
    }
}
