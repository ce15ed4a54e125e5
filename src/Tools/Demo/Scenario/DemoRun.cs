using System.Diagnostics;
using Tomada.Common;
using Tomada.Demo.Live;

namespace Tomada.Demo.Scenario;

/// <summary>Runs the demo: three companies and one trip, with every step checked.</summary>
public static class DemoRun
{
    /// <summary>The speed target for the whole demo.</summary>
    private static readonly TimeSpan s_totalTarget = TimeSpan.FromSeconds(90);

    /// <summary>What each company of --companies adds to that target.</summary>
    private static readonly TimeSpan s_joinTarget = TimeSpan.FromSeconds(30);

    public static async Task<int> RunAsync(DemoOptions options, CancellationToken interrupted)
    {
        DemoWorld world = DemoWorld.Create("demo", options);
        try
        {
            await using LiveDemo? live = options.Once ? null : new LiveDemo(world);
            await world.WatchAsync(stop => PlayAsync(world, live, stop), interrupted);
            world.Display.Summary(world.Criteria, world.Checks);
            if (options.JsonFile is { } file)
            {
                CriteriaFile.Write(file.FullName, world.Criteria, world.Passed);
            }

            if (live is not null)
            {
                await StayUpAsync(world, live, interrupted);
            }

            return world.Passed ? ExitCodes.Passed : ExitCodes.Failed;
        }
        finally
        {
            await world.EndAsync();
        }
    }

    private static async Task PlayAsync(DemoWorld world, LiveDemo? live, CancellationToken stop)
    {
        long started = Stopwatch.GetTimestamp();
        await new DemoNetwork(world).FormAsync(() => PrintLinkAsync(world, live, stop), stop);
        using CancellationTokenSource ending =
            CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task<DemoCheck?> plug = world.Options.Kill
            ? Task.FromResult<DemoCheck?>(null)
            : DemoPlug.RunAsync(world, ending.Token);
        try
        {
            await TravelAsync(world, plug, stop);
        }
        finally
        {
            // It writes into the directory that is deleted next.
            await ending.CancelAsync();
            await ((Task)plug).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        int joined = world.Companies.Count - world.Founders.Count;
        world.Record(world.Target(
            "total-time",
            "Whole demo",
            Stopwatch.GetElapsedTime(started).TotalMilliseconds,
            (s_totalTarget + (s_joinTarget * joined)).TotalMilliseconds));
    }

    private static async Task PrintLinkAsync(
        DemoWorld world, LiveDemo? live, CancellationToken stop)
    {
        Uri link = live is null ? world.A.Public.Address : await live.ListenAsync(stop);
        world.Display.Step("Follow along in a browser:");
        world.Display.Copyable($"{link}");
    }

    /// <param name="world">The running network.</param>
    /// <param name="plug">A side story that must end before the clock speeds up.</param>
    /// <param name="stop">Stops the demo.</param>
    private static async Task TravelAsync(
        DemoWorld world, Task<DemoCheck?> plug, CancellationToken stop)
    {
        DemoTrip trip = await DemoTrip.PrepareAsync(world, stop);
        if (world.Options.Kill)
        {
            await new DemoFailure(world, trip).KillDuringReservationAsync(stop);
        }

        await trip.ReserveAsync(stop);
        world.Display.Chapter("Other drivers compete for charge points");
        await trip.RefuseSecondAsync(stop);
        await trip.PassOnAsync(stop);
        if (!world.Options.Kill)
        {
            await trip.MeasureAsync(stop);
        }

        if (await plug is { } replaced)
        {
            world.Prove(replaced.Criterion, replaced.Page, replaced.Values);
        }

        await new DemoDrive(world, trip).RunAsync(stop);
        await new DemoSettlement(world, trip).RunAsync(stop);
        await new DemoFailure(world, trip).KillLeaderAsync(stop);
        if (world.Options.Companies > world.Founders.Count)
        {
            await new DemoGrowth(world, trip).RunAsync(stop);
        }

        await new DemoAudit(world, trip).RunAsync(stop);
    }

    private static async Task StayUpAsync(
        DemoWorld world, LiveDemo live, CancellationToken interrupted)
    {
        world.Display.Chapter("The network stays up until you press Ctrl-C");
        world.Display.Step("Watch it, stop a company, or drive and charge a car yourself:");
        world.Display.Copyable($"{live.Link}");
        await live.RunAsync(interrupted);
    }
}
