using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Tomada.Ledger;

namespace Tomada.Ocpp.Tests;

/// <summary>The gateway as a process of its own that is killed again and again.</summary>
public class KillTests
{
    private const int Chargers = 20;
    private const int Seed = 23;

    private static int Kills => CheckLevel.IsLong ? 20 : 6;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Kills_during_twenty_sessions_lose_none_and_count_none_twice()
    {
        await using GatewayWorld world = await GatewayWorld.StartAsync(Chargers);
        using CancellationTokenSource stop = new();
        SimulatedCharger[] chargers = [.. world.Chargers.Select(each => new SimulatedCharger(
            new SimulatedChargerOptions
            {
                Gateway = new Uri(world.AddressOf(each.Id), "/"),
                Charger = each,
                CableFolder = Path.Combine(world.Folder, "cables"),
            }))];
        Task running = Task.WhenAll(chargers.Select(each => each.RunAsync(stop.Token)));
        BookedLeg[] legs = await Task.WhenAll(
            world.Chargers.Select(each => world.BookAsync(each.Evses[0].Id)));
        await world.UntilAsync(legs.Max(each => each.Window.From));
        string config = await world.HandOverAsync();

        TaskCompletionSource killed = new(TaskCreationOptions.RunContinuationsAsynchronously);
        ConcurrentBag<int> started = [];
        Task<long>[] sessions = [.. chargers.Select(
            (each, at) => ChargeAsync(each, legs[at].Code, 1_000 + at, killed.Task, started))];
        Random random = new(Seed);
        for (int i = 0; i < Kills; i++)
        {
            using Process gateway = await StartAsync(config);

            // However slow the machine is, the second half of the kills hits running sessions.
            await Eventually.UntilAsync(() => i != Kills / 2 || started.Count == Chargers
                || sessions.Any(each => each.IsFaulted));
            await Pacing.HoldAsync(TimeSpan.FromMilliseconds(10 * random.Next(1, 40)), Ct);
            gateway.Kill();
            await gateway.WaitForExitAsync(Ct);
        }

        killed.SetResult();
        using Process last = await StartAsync(config);
        try
        {
            for (int at = 0; at < Chargers; at++)
            {
                long flowedWh = await sessions[at];
                Cdr cdr = await world.CdrAsync(legs[at].Leg);
                Assert.Equal(flowedWh, cdr.EnergyWh);
            }

            Assert.Equal(Chargers, world.Ledger.State.Sessions.Count);
            Assert.Equal(Chargers, world.Ledger.State.Cdrs.Count);
        }
        finally
        {
            last.Kill();
            await last.WaitForExitAsync(CancellationToken.None);
            await stop.CancelAsync();
            await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing
                | ConfigureAwaitOptions.ContinueOnCapturedContext);
            Array.ForEach(chargers, each => each.Dispose());
        }
    }

    /// <summary>What flowed from before the first kill until after the last.</summary>
    private static async Task<long> ChargeAsync(
        SimulatedCharger charger, string code, long startWh, Task killed,
        ConcurrentBag<int> running)
    {
        JsonElement started = await charger.SayAsync(
            "StartTransaction",
            new JsonObject
            {
                ["connectorId"] = 1,
                ["idTag"] = code,
                ["meterStart"] = startWh,
                ["timestamp"] = QuirkCharger.Now,
            },
            Ct);
        Assert.Equal("Accepted", started.Field("idTagInfo")?.Text("status"));
        int number = started.Int("transactionId")!.Value;
        running.Add(number);

        // With almost no energy, the session would be a failed attempt and have no CDR.
        long flowedWh = 500;
        while (!killed.IsCompleted)
        {
            flowedWh += 10;
            await charger.SayAsync("MeterValues", Readings(number, startWh + flowedWh), Ct);
            await Pacing.HoldAsync(TimeSpan.FromMilliseconds(50), Ct);
        }

        await charger.SayAsync(
            "StopTransaction",
            new JsonObject
            {
                ["transactionId"] = number,
                ["meterStop"] = startWh + flowedWh,
                ["timestamp"] = QuirkCharger.Now,
            },
            Ct);
        return flowedWh;
    }

    private static JsonObject Readings(int number, long registerWh) => new()
    {
        ["connectorId"] = 1,
        ["transactionId"] = number,
        ["meterValue"] = new JsonArray(new JsonObject
        {
            ["timestamp"] = QuirkCharger.Now,
            ["sampledValue"] = new JsonArray(new JsonObject
            {
                ["value"] = registerWh.ToString(CultureInfo.InvariantCulture),
            }),
        }),
    };

    internal static async Task<Process> StartAsync(string config)
    {
        ProcessStartInfo start = new(
            TestedProgram.Command[0], [.. TestedProgram.Command[1..], "ocpp", "--config", config])
        {
            RedirectStandardOutput = true,
        };

        // The runtime's diagnostic pipes would stay in the temporary folder after a kill.
        start.Environment["DOTNET_EnableDiagnostics"] = "0";
        Process gateway = Process.Start(start)!;
        while (await gateway.StandardOutput.ReadLineAsync(Ct) is { } line)
        {
            if (line.Contains("\"Listening\"", StringComparison.Ordinal))
            {
                _ = gateway.StandardOutput.ReadToEndAsync(CancellationToken.None);
                return gateway;
            }
        }

        throw new InvalidOperationException("the gateway ended");
    }
}
