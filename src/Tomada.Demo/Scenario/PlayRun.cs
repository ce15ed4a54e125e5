using System.Collections.Immutable;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Demo.Scenario;

/// <summary>
/// The demo's companies, living on: cars of all three come and go, offers are renewed, and a person
/// commands a car of his own.
/// </summary>
public sealed class PlayRun(DemoWorld world, int factor)
{
    private const string OwnCar = "car-1";

    /// <summary>Offers hold for twenty days of the ledger clock; well before that they are said
    /// again.</summary>
    private static readonly TimeSpan s_renewal = TimeSpan.FromDays(8);

    private static readonly TimeSpan s_offer = TimeSpan.FromDays(20);

    private static readonly TimeSpan s_stay = TimeSpan.FromMinutes(30);

    public static async Task<int> RunAsync(int factor, bool keeps, CancellationToken stop)
    {
        DemoWorld world = DemoWorld.Create(
            "play",
            new DemoOptions(Once: false, Kill: false, null, factor, keeps, Ocpp: false),
            isLasting: true);
        try
        {
            await new PlayRun(world, factor).LiveAsync(stop);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // Ctrl-C is how this ends.
        }
        finally
        {
            await world.EndAsync();
        }

        return ExitCodes.Passed;
    }

    private async Task LiveAsync(CancellationToken stop)
    {
        await new DemoNetwork(world).FormAsync(stop);
        await SetClockAsync(stop);
        (CarConfig own, _) =
            await DemoCar.ConfigureAsync(world.A, OwnCar, world.Data, world.Cables, stop);
        using CancellationTokenSource ending =
            CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task[] living =
        [
            RenewAsync(ending.Token),
            .. await Task.WhenAll(
                world.Companies.Select((each, i) => ComeAndGoAsync(each, i, ending.Token))),
        ];
        try
        {
            await SayAsync(stop);
            CarRun car = new(new CarRunOptions(own, null, false, null, TimeSpan.FromMinutes(1)));
            await car.RunAsync(stop);
            if (!car.IsQuit)
            {
                world.Display.Step("nothing more is typed; the network lives on until Ctrl-C");
                await Task.Delay(Timeout.Infinite, stop);
            }
        }
        finally
        {
            await ending.CancelAsync();
            await Task.WhenAll(living).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task SayAsync(CancellationToken stop)
    {
        world.Display.Title($"The ledger clock runs {factor} times as fast; quit ends everything");
        foreach (DemoCompany company in world.Companies)
        {
            world.Display.Step(
                $"{company.Name}: {company.Public.Address} · --data "
                    + ShellWord.Of(company.DataDirectory));
        }

        world.Display.Step($"the pages of {world.A.Name}:");
        await world.Pages.SayAsync(stop);
        world.Pages.SayMore();
        world.Display.Step(
            "the driver's car plugs in with: tomada car plug EVSE CODE --cables "
                + ShellWord.Of(world.Cables) + " --data " + ShellWord.Of(world.A.DataDirectory));
        world.Display.Step($"you drive {OwnCar} of {world.A.Name}: 'plan salvador recife'");
    }

    private async Task SetClockAsync(CancellationToken stop)
    {
        SetRules rules = DemoWorld.RulesAt(factor, Rules.Default.Version + 1);
        await Task.WhenAll(
            world.A.SubmitAsync(rules, world.Decisions, stop),
            world.B.SubmitAsync(rules, world.Decisions, stop));
        await world.UntilAsync(
            "the fast clock",
            () => world.StatusesAsync(stop),
            all => all.All(each => each.ClockFactor == factor),
            stop);
    }

    /// <summary>A car of the company that charges somewhere, again and again. It runs when this
    /// returns.</summary>
    private async Task<Task> ComeAndGoAsync(DemoCompany home, int seed, CancellationToken stop)
    {
        (CarConfig config, _) =
            await DemoCar.ConfigureAsync(home, "visitor", world.Data, world.Cables, stop);
        ImmutableArray<EvseId> strong =
        [
            .. world.Data.Sites.Sites.SelectMany(site => site.Evses)
                .Where(evse => evse.Connectors.Any(each => each.PowerType == PowerType.Dc))
                .Select(evse => evse.Id),
        ];
        SimulatedCar car = new(
            config.ToOptions() with { StartSocPermille = 200 },
            new FleetDemand(
                strong, Rules.Default.GridMs, s_stay, AheadMax: 24, EnergyWhMax: 25_000),
            seed,
            new FleetCounts());
        return car.RunAsync(stop, stop);
    }

    private async Task RenewAsync(CancellationToken stop)
    {
        using PeriodicTimer timer = new(s_renewal / factor);
        while (await timer.WaitForNextTickAsync(stop))
        {
            Timestamp until = Timestamp.Parse((await world.A.Control.StatusAsync(stop)).LedgerNow)
                .Plus(s_offer);
            foreach (DemoCompany company in world.Companies)
            {
                foreach (PlannerEvse evse in world.Data.SitesOf(company.Id)
                    .SelectMany(site => site.Evses))
                {
                    await company.Control.SubmitAsync(
                        new SetEvseAvailability(evse.Id, Availability.Available, until), stop);
                }
            }
        }
    }
}
