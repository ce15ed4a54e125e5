using Microsoft.Extensions.Time.Testing;
using Spectre.Console;
using Tomada.Common;
using Tomada.Demo.Scenario;

namespace Tomada.Devices.Tests;

/// <summary>The demo tolerates a slow machine, but not a hang.</summary>
public sealed class DemoWatchdogTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly List<string> _notices = [];

    [Fact]
    public void A_demo_that_makes_progress_may_take_hours()
    {
        DemoWatchdog watchdog = new(_time, _notices.Add) { FailsOnStall = true };
        for (int step = 0; step < 50; step++)
        {
            _time.Advance(DemoWatchdog.StallMax - TimeSpan.FromSeconds(1));
            watchdog.Check();
            watchdog.Progress();
        }

        Assert.Equal(50, _notices.Count);
    }

    [Fact]
    public void A_long_wait_is_reported_and_a_hang_ends_the_demo()
    {
        DemoWatchdog watchdog = new(_time, _notices.Add) { FailsOnStall = true };
        _ = watchdog.WaitAsync("the first block", new TaskCompletionSource().Task);
        watchdog.Check();
        _time.Advance(DemoWatchdog.NoticeAfter);
        watchdog.Check();
        watchdog.Check();
        Assert.Equal(["Still waiting for the first block (20 s)…"], _notices);

        _time.Advance(DemoWatchdog.StallMax);
        Assert.Contains(
            "10 minutes for the first block",
            Assert.Throws<UserException>(watchdog.Check).Message,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, "slow")]
    [InlineData(true, "FAIL")]
    public void A_missed_speed_target_fails_only_a_strict_demo(bool isStrict, string verdict)
    {
        using StringWriter text = new();
        DemoDisplay display = new(AnsiConsole.Create(new()
        {
            Ansi = AnsiSupport.No,
            Out = new AnsiConsoleOutput(text),
        }));
        DemoWorld world = new(new(true, false, null, 60, false, false, isStrict), display, "");
        world.Record(world.Target("trip-p95", "Reserve", measuredMs: 4_000, limitMs: 3_000));
        world.Record(Criterion.Measurement("node-memory", 150, "MiB", "Memory"));
        display.Summary(world.Criteria, world.Checks);

        Assert.Equal(!isStrict, world.Passed);
        Assert.Matches($"Reserve +4.00 s +3.00 s +{verdict}\n +Memory +150 MiB\n", $"{text}");
    }
}
