using Tomada.Billing.Tests.Stories;
using Tomada.Billing.Tests.Truth;

namespace Tomada.Billing.Tests;

/// <summary>Plays random stories, and compares every bill with the truth.</summary>
/// <remarks>The tests share the only thread, so they must stay in one class.</remarks>
public sealed class BillingSimulationTests
{
    private const int Stories = 36;
    private const int LongStories = 6_000;
    private const int ShrunkMax = 3;

    [Fact]
    public async Task Every_session_is_billed_at_its_true_price_or_held()
    {
        ThreadPool.GetMaxThreads(out int threads, out _);
        Assert.Equal(1, threads);
        long? given = ReadSetting("TOMADA_BILLING_SEED");
        long first = given ?? (CheckLevel.IsLong ? Random.Shared.NextInt64(1L << 40) : 0);
        long count = ReadSetting("TOMADA_BILLING_STORIES")
            ?? (given is not null ? 1 : CheckLevel.IsLong ? LongStories : Stories);
        long step = ReadSetting("STEP") ?? 1;
        List<(Protocol Protocol, StoryResult Result)> results = [];
        List<string> failures = [];
        for (long seed = first; seed < first + count * step && failures.Count < (ReadSetting("MAX") ?? ShrunkMax); seed += step)
        {
            Story story = StoryGenerator.Create(seed);

            // The test framework's context would move the tasks to its own threads.
            TimeSpan cpu = Environment.CpuUsage.TotalTime;
            StoryResult result = await Task.Run(() => StoryResult.RunAsync(story));
            result = result with { Cpu = Environment.CpuUsage.TotalTime - cpu };
            results.Add((story.Protocol, result));
            if (result.Violation is { } violation && ReadSetting("MAX") != 99)
            {
                failures.Add(await Task.Run(() => DescribeAsync(seed, story, violation)));
                File.AppendAllText(Environment.GetEnvironmentVariable("OUT")!, failures[^1] + "\n"); //TEMP
            }
        }

        Print($"Seeds {first} to {first + results.Count - 1}", results.Select(x => x.Result));
        foreach (var each in results.GroupBy(x => x.Protocol, x => x.Result))
        {
            Print($"{each.Key}", each);
        }

        Assert.True(failures.Count == 0, string.Join("\n\n", failures));
    }

    private static long? ReadSetting(string name) =>
        long.TryParse(Environment.GetEnvironmentVariable(name), out long value) ? value : null;

    private static void Print(string name, IEnumerable<StoryResult> results)
    {
        (int sessions, int held) = (results.Sum(x => x.Sessions), results.Sum(x => x.Held));
        TestContext.Current.TestOutputHelper!.WriteLine(
            $"{name}: {sessions} sessions, {held} held ({100.0 * held / Math.Max(1, sessions):F1}%), "
            + $"{results.Sum(x => x.Cpu.TotalMilliseconds) / Math.Max(1, sessions):F0} ms of CPU each");
    }

    private static async Task<string> DescribeAsync(long seed, Story story, Violation violation)
    {
        Story small = await Shrinker.ShrinkAsync(story, violation.Episode, async each =>
        {
            Violation? found = (await StoryResult.RunAsync(each)).Violation;
            violation = found?.Check == violation.Check ? found : violation;
            return ReferenceEquals(found, violation);
        });
        return $"Seed {seed}: {violation.Check}\n{violation.Details.TrimEnd()}\nShrunk story: {small}\n"
            + $"Replay it with: TOMADA_BILLING_SEED={seed} ./check Billing";
    }
}
