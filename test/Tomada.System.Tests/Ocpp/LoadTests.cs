using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net.WebSockets;
using Tomada.DeviceApi;

namespace Tomada.Ocpp.Tests;

/// <summary>A thousand chargers at one gateway, a hundred of which charge.</summary>
public class LoadTests
{
    private const int Chargers = 1_000;
    private const int Sessions = 100;
    private const int Rounds = 40;

    // A thousand chargers that come at once are set up meanwhile, one setting after another.
    private const int FirstCounted = 10;

    // From then on somebody guesses passwords, a hundred a minute.
    private const int FirstGuessed = 25;
    private const long MemoryMax = 1L << 30;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    /// <summary>How fast it is is told, not judged: other work may share the machine.</summary>
    [Fact(DisableParallelization = true)]
    public async Task A_thousand_chargers_are_served_by_one_gateway_in_a_gigabyte()
    {
        CheckLevel.RequireLong();
        await using GatewayWorld world =
            await GatewayWorld.StartAsync(Chargers + 1, "secret", Chargers + 1, isFree: true);
        string config = await world.HandOverAsync();
        using Process gateway = await KillTests.StartAsync(config);
        TestCharger[] lines = [];
        try
        {
            lines = await Task.WhenAll(world.Chargers.Take(Chargers).Select(
                each => TestCharger.ConnectAsync(world.AddressOf(each.Id))));
            ConcurrentBag<(int Round, double Ms)> answers = [];
            await Task.WhenAll(
                [GuessAsync(world), .. lines.Select((line, at) => ServeAsync(line, at, answers))]);
            Tell("answers", answers.Where(each => each.Round < FirstGuessed));
            Tell("beside wrong passwords", answers.Where(each => each.Round >= FirstGuessed));
            gateway.Refresh();
            TestContext.Current.TestOutputHelper!.WriteLine($"{gateway.WorkingSet64 >> 20} MiB");
            Assert.InRange(gateway.WorkingSet64, 1, MemoryMax);

            long since = Stopwatch.GetTimestamp();
            await world.RestartNodeAsync();
            await world.ShownAsync(all =>
                all.Values.Count(each => each == EvseStatus.Charging) == Sessions
                && all.Values.Count(each => each == EvseStatus.Available) == Chargers - Sessions);
            TestContext.Current.TestOutputHelper!.WriteLine(
                $"all shown {Stopwatch.GetElapsedTime(since).TotalSeconds:F1} s after the node's "
                + "restart");
        }
        finally
        {
            gateway.Kill();
            await gateway.WaitForExitAsync(CancellationToken.None);
            await Task.WhenAll(lines.Select(each => each.DisposeAsync().AsTask()));
        }
    }

    private static void Tell(string what, IEnumerable<(int Round, double Ms)> answers)
    {
        double[] sorted = [.. answers.Select(each => each.Ms).Order()];
        TestContext.Current.TestOutputHelper!.WriteLine(
            $"{sorted.Length} {what}: p50 {sorted[sorted.Length / 2]:F1} ms, p99 "
            + $"{sorted[sorted.Length * 99 / 100]:F1} ms");
    }

    private static async Task GuessAsync(GatewayWorld world)
    {
        using Pacing pace = new(TimeSpan.FromSeconds(0.6));
        for (int round = 0; round < Rounds * 10 / 6; round++)
        {
            await pace.NextAsync(Ct);
            if (round >= FirstGuessed * 10 / 6)
            {
                await Assert.ThrowsAsync<WebSocketException>(() => TestCharger.ConnectAsync(
                    world.AddressOf(world.Chargers[^1].Id), password: $"guess {round}"));
            }
        }
    }

    /// <summary>As often as a second has chargers that speak: each once in thirty.</summary>
    private static async Task ServeAsync(
        TestCharger line, int at, ConcurrentBag<(int Round, double Ms)> answers)
    {
        await line.CallAsync("BootNotification", "{}");
        string? number = null;
        if (at < Sessions)
        {
            JsonObject started = await line.CallAsync("StartTransaction", $$"""
                {"connectorId":1,"idTag":"ANYBODY","meterStart":0,
                 "timestamp":"{{QuirkCharger.Now}}"}
                """);
            number = started["transactionId"]!.ToJsonString();
        }

        using Pacing pace = new(TimeSpan.FromSeconds(1));
        for (int round = 0; round < Rounds; round++)
        {
            await pace.NextAsync(Ct);
            if (number is null && (at + round) % 30 != 0)
            {
                continue;
            }

            long before = Stopwatch.GetTimestamp();
            await (number is null
                ? line.CallAsync("Heartbeat", "{}")
                : line.CallAsync("MeterValues", $$"""
                    {"connectorId":1,"transactionId":{{number}},"meterValue":[{"timestamp":
                     "{{QuirkCharger.Now}}","sampledValue":[{"value":"{{round * 10}}"}]}]}
                    """));
            if (round >= FirstCounted)
            {
                answers.Add((round, Stopwatch.GetElapsedTime(before).TotalMilliseconds));
            }
        }
    }
}
