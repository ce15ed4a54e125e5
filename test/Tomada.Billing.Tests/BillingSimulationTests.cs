using System.Text.RegularExpressions;
using Tomada.Billing.Tests.Driving;
using Tomada.Billing.Tests.Stories;
using Tomada.Billing.Tests.Truth;
using Tomada.Testing.Driver;

namespace Tomada.Billing.Tests;

/// <summary>Plays stories, and compares every bill with the truth.</summary>
public sealed class BillingSimulationTests
{
    private const int Stories = 3;
    private const int FixedParts = 4;
    private const int StoriesPerProgress = 250;
    private const int ShrunkMax = 5;

    // One wrong clock often holds two sessions, so a smaller sample exceeds the bound by chance.
    private const int SearchStoriesMin = 360;

    private static readonly long? s_seed = ReadSetting("TOMADA_BILLING_SEED");

    private static readonly string s_protocols =
        Environment.GetEnvironmentVariable("TOMADA_BILLING_PROTOCOLS") ?? "";

    public static TheoryData<string> Known => [.. KnownStories.All.Keys];

    public static IEnumerable<TheoryDataRow<string>> KnownAtStations => KnownStories.All
        .Where(each => each.Value.Protocol < Protocol.Ocpi211)
        .Select((each, i) => new TheoryDataRow<string>(each.Key) { Explicit = i > 0 });

    public static TheoryData<string> Days => [.. KnownDays.All.Keys];

    public static TheoryData<string> Scripts => [.. StationScripts.All.Keys];

    public static IEnumerable<TheoryDataRow<int>> Parts => Enumerable
        .Range(0, s_seed is not null ? 1 : FixedParts)
        .Select(part => new TheoryDataRow<int>(part) { Explicit = part > 0 });

    [Theory]
    [MemberData(nameof(Scripts))]
    public async Task Parking_follows_the_statuses_and_needs_no_review(string name)
    {
        (string steps, int wh, int seconds) = StationScripts.All[name];
        Bill[] bills = await Task.Run(() => ScriptedStation.PlayAsync(steps));

        Assert.All(bills, each => Assert.True(each is { Review: null, Cents: >= 0 }, $"{each}"));
        Assert.Equal(wh, bills[0].Wh);
        Assert.InRange(bills[0].Cents!.Value, seconds - 2, seconds + 1);
    }

    [Fact]
    public async Task The_stop_before_an_orderly_reset_can_refute_the_last_reading()
    {
        Bill[] bills = await Task.Run(() => ScriptedStation.PlayAsync(
            "Preparing, start, Charging, wait 30, read 200, wait 30, read 400, "
            + "stop SoftReset -300, Available"));

        Assert.Contains("in doubt", Assert.Single(bills).Review, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(20_000)] // More than the EVSE can deliver, so the energy is a lower bound.
    [InlineData(900_000)]
    public async Task The_time_before_a_fault_is_not_billed_even_if_the_energy_is_in_doubt(int wh)
    {
        Bill[] bills = await Task.Run(() => ScriptedStation.PlayAsync(
            "Preparing, start, Charging, wait 30, read 200, wait 30, read 200, "
            + $"SuspendedEV OverVoltage, wait 60, stop Other {wh}, Available"));

        Assert.Equal(0, Assert.Single(bills).Cents);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public async Task A_boot_at_every_reconnection_does_not_change_the_parking_time(int seed)
    {
        string steps = StationScripts.WithShortGaps(new Dice(seed));
        Bill plain = Assert.Single(await Task.Run(() => ScriptedStation.PlayAsync(
            steps.Replace(", boot", "", StringComparison.Ordinal))));
        Bill booted = Assert.Single(await Task.Run(() => ScriptedStation.PlayAsync(steps)));

        Assert.True(plain.Cents > 0, steps);
        Assert.InRange(booted.Cents!.Value, plain.Cents.Value - 2, plain.Cents.Value + 2);
    }

    [Theory]
    [InlineData("wait 30, read 200, drop 7200, Available, wait 190", true)]
    [InlineData("wait 240, stop Other -100000, Available", true)]
    [InlineData("wait 4, stop Other -400, Available", false)]
    public async Task Only_energy_that_staff_can_recover_is_listed(string steps, bool isListed)
    {
        Bill[] bills =
            await Task.Run(() => ScriptedStation.PlayAsync($"Preparing, start, Charging, {steps}"));

        Assert.Equal(isListed, Assert.Single(bills).Review is not null);
    }

    [Theory]
    [MemberData(nameof(Known))]
    public async Task A_story_that_once_failed_is_billed_correctly(string name)
    {
        Violation? violation = (await RunAsync(KnownStories.All[name])).Violation;
        Assert.True(violation is null, $"{violation}\n{string.Join('\n', violation?.Trace ?? [])}");
    }

    [Theory]
    [InlineData(2)]
    [InlineData(1)]
    [InlineData(2, Distortion.OnlyCdr)]
    [InlineData(2, Distortion.LacksIds)]
    [InlineData(2, Distortion.CachedCard)]
    public async Task A_slow_clock_that_shows_the_time_of_an_earlier_session_needs_no_staff(
        int driver, params object[] faults)
    {
        Episode earlier = new(0, [new(1, 1, 0, [new(Use.Charging, 600, 6_000)], 0)], []);
        Episode slow = new(
            0, [new(1, driver, 0, [new(Use.Charging, 200, 1_500)], 0)],
            [Distortion.ClockWrong, .. faults.Cast<Distortion>()])
        {
            Gap = 60,
            ClockError = -600,
        };

        StoryResult result =
            await RunAsync(new(Protocol.Ocpi221, new(100, 600, 600, 0), [earlier, slow]));

        Assert.Null(result.Violation);
        Assert.Empty(result.Holds);
    }

    [Theory]
    [MemberData(nameof(Parts))]
    public Task Every_session_is_billed_at_its_true_price_or_held(int part) =>
        PlayAsync(part, StoryGenerator.Create);

    [Theory]
    [MemberData(nameof(Parts))]
    public Task An_outside_payer_owes_the_true_price_unless_the_session_is_held(int part) =>
        PlayAsync(part, OutsideStories.Create);

    [Theory]
    [MemberData(nameof(KnownAtStations))]
    public async Task An_outside_payer_is_billed_correctly_in_a_story_that_once_failed(string name)
    {
        Story story = KnownStories.All[name] with { HasOutsidePayers = true };
        Violation? violation = (await RunAsync(story)).Violation;
        Assert.True(violation is null, $"{violation}\n{string.Join('\n', violation?.Trace ?? [])}");
    }

    [Theory]
    [MemberData(nameof(Parts))]
    public async Task Ordinary_sessions_are_billed_without_staff(int part)
    {
        bool isSearch = s_seed is not null && SeedsOf(part).Count > 1;
        StoryResult[] all =
            await PlayAsync(part, OrdinaryStories.Create, isSearch ? SearchStoriesMin : 0);
        Print(string.Join('\n', all.SelectMany(each => each.Holds)));

        // A small run has room for one held session, and for one session's amount.
        (int sessions, long due) = (all.Sum(x => x.Sessions), all.Sum(x => x.Cents.Due));
        Assert.InRange(all.Sum(x => x.Held), 0, Math.Max(1, sessions / 1_000));
        Assert.InRange(due - all.Sum(x => x.Cents.Billed), 0, due / Math.Clamp(sessions, 1, 200));
    }

    [Theory]
    [MemberData(nameof(Parts))]
    public async Task A_valid_card_gets_power_and_keeps_it(int part)
    {
        (long first, long count) = SeedsOf(part);
        (int sessions, List<long> failed) = (0, []);
        for (long seed = first; seed < first + count; seed++)
        {
            Day day = Day.Create(seed);
            if (!Regex.IsMatch($"{day.Protocol}", s_protocols))
            {
                continue;
            }

            DayResult result = await Task.Run(() => DayPlayer.PlayAsync(day));
            sessions += result.Sessions;
            if (result.Fault is not null)
            {
                failed.Add(seed);
                Print($"Failed seed {seed}: {result.Fault}" + (count == 1 ? result.Trace : ""));
            }
        }

        Print($"Seeds {first} to {first + count - 1}: {sessions} sessions");
        Assert.True(failed.Count == 0, $"Failed seeds: {string.Join(", ", failed)}");
    }

    [Theory]
    [MemberData(nameof(Days))]
    public async Task A_driver_who_was_once_left_without_power_charges(string name)
    {
        DayResult result = await Task.Run(() => DayPlayer.PlayAsync(KnownDays.All[name]));
        Assert.True(result.Fault is null, result.Fault + result.Trace);
    }

    private static (long First, long Count) SeedsOf(int part) => (
        s_seed ?? (part * Stories),
        ReadSetting("TOMADA_BILLING_STORIES") ?? (s_seed is not null ? 1 : Stories));

    private static async Task<StoryResult[]> PlayAsync(
        int part, Func<long, Story> create, int countMin = 0)
    {
        (long first, long count) = SeedsOf(part);
        count = Math.Max(count, countMin);
        List<(Protocol Protocol, StoryResult Result)> results = [];
        List<long> failed = [];
        for (long seed = first; seed < first + count; seed++)
        {
            Story story = create(seed) with { Seed = seed };
            if (!Regex.IsMatch($"{story.Protocol}", s_protocols))
            {
                continue;
            }

            StoryResult result = await RunAsync(story);
            results.Add((story.Protocol, result));
            if (result.Violation is { } violation)
            {
                failed.Add(seed);
                Print($"Failed seed {seed}: {violation.Check}");
                await (failed.Count > ShrunkMax
                    ? Task.CompletedTask
                    : ShrinkAsync(seed, story, violation));
            }

            if (results.Count % StoriesPerProgress == 0)
            {
                Summarize($"Up to seed {seed}", results.Select(x => x.Result));
            }
        }

        Summarize($"Seeds {first} to {first + count - 1}", results.Select(x => x.Result));
        foreach (var each in results.GroupBy(x => x.Protocol, x => x.Result))
        {
            Summarize($"{each.Key}", each);
        }

        Assert.True(failed.Count == 0, $"Failed seeds: {string.Join(", ", failed)}");
        return [.. results.Select(each => each.Result)];
    }

    private static long? ReadSetting(string name) =>
        long.TryParse(Environment.GetEnvironmentVariable(name), out long value) ? value : null;

    private static void Print(string text) => TestContext.Current.TestOutputHelper!.WriteLine(text);

    private static async Task<StoryResult> RunAsync(Story story)
    {
        TimeSpan before = Environment.CpuUsage.TotalTime;

        // The test framework's context could move the tasks to its own threads.
        StoryResult result = await Task.Run(() => StoryResult.RunAsync(story));
        return result with { Cpu = Environment.CpuUsage.TotalTime - before };
    }

    private static void Summarize(string name, IEnumerable<StoryResult> results)
    {
        StoryResult[] all = [.. results];
        (int sessions, int held) = (all.Sum(x => x.Sessions), all.Sum(x => x.Held));
        double cpuMs = all.Sum(x => x.Cpu.TotalMilliseconds) / Math.Max(1, sessions);
        double billed = all.Sum(x => x.Cents.Billed) / Math.Max(1.0, all.Sum(x => x.Cents.Due));
        Print($"{name}: {sessions} sessions, {held} held "
            + $"({100.0 * held / Math.Max(1, sessions):F2}%), {all.Sum(x => x.Listed)} listed, "
            + $"{100 * billed:F2}% of the amount billed, {cpuMs:F0} ms of CPU each");
    }

    private static async Task ShrinkAsync(long seed, Story story, Violation violation)
    {
        Story small = await Shrinker.ShrinkAsync(story, violation.Episode, async each =>
        {
            Violation? found = (await RunAsync(each)).Violation;
            violation = found?.Check == violation.Check ? found : violation;
            return ReferenceEquals(found, violation);
        });
        Print($"Seed {seed}: {violation}\nShrunk story: {small}\n"
            + $"Replay it with: TOMADA_BILLING_SEED={seed} ./check Billing"
            + string.Concat(violation.Trace.Select(each => $"\n> {each}")));
    }
}
