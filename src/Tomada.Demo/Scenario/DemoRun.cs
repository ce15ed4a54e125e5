using System.Diagnostics;
using Tomada.Common;

namespace Tomada.Demo.Scenario;

/// <summary>
/// The demo from first process to last: three companies, one trip, every step checked.
/// </summary>
public static class DemoRun
{
    public static async Task<int> RunAsync(DemoOptions options, CancellationToken interrupted)
    {
        DemoWorld world = DemoWorld.Create("demo", options);
        try
        {
            await PlayAsync(world, interrupted);
            world.Display.Summary(world.Criteria);
            if (options.JsonFile is { } file)
            {
                CriteriaFile.Write(file.FullName, world.Criteria, world.Passed);
            }

            if (!options.Once)
            {
                await StayUpAsync(world, interrupted);
            }

            return world.Passed ? ExitCodes.Passed : ExitCodes.Failed;
        }
        finally
        {
            await world.EndAsync();
        }
    }

    private static async Task PlayAsync(DemoWorld world, CancellationToken interrupted)
    {
        using CancellationTokenSource watchdog =
            CancellationTokenSource.CreateLinkedTokenSource(interrupted);
        long started = Stopwatch.GetTimestamp();
        if (world.Options.Once)
        {
            // Else somebody looks at its pages, and a slow machine is no reason to take them away.
            watchdog.CancelAfter(DemoOptions.Watchdog);
        }

        try
        {
            await new DemoNetwork(world).FormAsync(watchdog.Token);
            Task<Criterion?> plug = world.Options.Kill
                ? Task.FromResult<Criterion?>(null)
                : DemoPlug.RunAsync(world, watchdog.Token);
            try
            {
                await TravelAsync(world, plug, watchdog.Token);
            }
            finally
            {
                // It writes into the folder that is deleted next.
                await watchdog.CancelAsync();
                await ((Task)plug).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }

            world.Prove(Criterion.Within(
                "total-time",
                Stopwatch.GetElapsedTime(started).TotalMilliseconds,
                DemoOptions.Watchdog.TotalMilliseconds,
                "from the first node's start to here"));
        }
        catch (OperationCanceledException) when (!interrupted.IsCancellationRequested)
        {
            throw UserException.Failed(
                $"the demo took longer than {DemoOptions.Watchdog.TotalSeconds} s; "
                + "run it with --keep and read its logs");
        }
    }

    /// <param name="world">With its network.</param>
    /// <param name="plug">What goes on beside it while the clock has its usual speed.</param>
    /// <param name="stop">Stops it.</param>
    private static async Task TravelAsync(
        DemoWorld world, Task<Criterion?> plug, CancellationToken stop)
    {
        DemoTrip trip = await DemoTrip.PrepareAsync(world, stop);
        if (world.Options.Kill)
        {
            await new DemoFailure(world, trip).RunAsync(stop);
        }

        await trip.ReserveAsync(stop);
        await trip.RefuseSecondAsync(stop);
        await trip.PassOnAsync(stop);
        if (!world.Options.Kill)
        {
            await trip.MeasureAsync(stop);
        }

        if (await plug is { } replaced)
        {
            world.Prove(replaced);
        }

        await trip.DriveAsync(stop);
        if (world.Options.Ocpp)
        {
            DemoChargers.Prove(world);
        }

        await new DemoSettlement(world, trip).RunAsync(stop);
        await new DemoAudit(world, trip).RunAsync(stop);
    }

    private static async Task StayUpAsync(DemoWorld world, CancellationToken interrupted)
    {
        world.Display.Title("The network stays up; Ctrl-C stops everything");
        foreach (DemoCompany company in world.Companies)
        {
            world.Display.Step(
                $"{company.Name}: explorer {company.Public.Address} "
                + $"· API {company.Public.Address}openapi/v1.json");
        }

        try
        {
            world.Display.Step($"the pages of {world.A.Name}, to try them yourself:");
            await world.Pages.SayAsync(interrupted);
            world.Pages.SayMore();
            await Task.Delay(Timeout.Infinite, interrupted);
        }
        catch (OperationCanceledException)
        {
            // Ctrl-C is how this ends.
        }
    }
}
