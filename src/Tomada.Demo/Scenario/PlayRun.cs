using System.Collections.Immutable;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Demo.Scenario;

/// <summary>
/// Runs the demo's companies until they are stopped, with simulated customers and a car shell.
/// </summary>
public sealed class PlayRun
{
    public const int DefaultClockFactor = 60;

    private const string OwnCar = "car-1";

    /// <summary>Availability is renewed this often in ledger time, well before it ends.</summary>
    private static readonly TimeSpan s_renewal = TimeSpan.FromDays(8);

    private static readonly TimeSpan s_offer = TimeSpan.FromDays(20);

    private static readonly TimeSpan s_stay = TimeSpan.FromMinutes(30);

    private readonly DemoWorld _world;
    private readonly int _factor;

    private PlayRun(DemoWorld world, int factor) => (_world, _factor) = (world, factor);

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
            // Ctrl-C is the normal way to end it.
        }
        finally
        {
            await world.EndAsync();
        }

        return ExitCodes.Passed;
    }

    private async Task LiveAsync(CancellationToken stop)
    {
        await _world.WatchAsync(FormAsync, stop);
        (CarConfig own, _) = await DemoCar.ConfigureAsync(
            _world.A, OwnCar, "Alice", _world.Data, _world.Cables, stop);
        using CancellationTokenSource ending =
            CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task[] living =
        [
            RenewAsync(ending.Token),
            .. await Task.WhenAll(
                _world.Companies.Select((each, i) => ComeAndGoAsync(each, i, ending.Token))),
        ];
        try
        {
            await PrintIntroductionAsync(stop);
            CarRun car = new(new CarRunOptions(own, null, false, null, TimeSpan.FromMinutes(1)));
            await car.RunAsync(stop);
            if (!car.IsQuit)
            {
                _world.Display.Step("End of input. The network runs until you press Ctrl-C.");
                await Task.Delay(Timeout.Infinite, stop);
            }
        }
        finally
        {
            await ending.CancelAsync();
            await Task.WhenAll(living).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task FormAsync(CancellationToken stop)
    {
        await new DemoNetwork(_world).FormAsync(stop);
        await _world.Clock.SetAsync(_factor, stop);
    }

    private async Task PrintIntroductionAsync(CancellationToken stop)
    {
        _world.Display.Chapter(
            $"The network is running, with its clock at {_factor} times real time");
        _world.Display.Step("Other tomada commands work with these data directories:");
        foreach (DemoCompany company in _world.Companies)
        {
            _world.Display.Copyable(
                $"{company.Name,-20}  {company.Public.Address}  --data "
                + ShellWord.Of(company.DataDirectory));
        }

        _world.Display.Step($"The web apps of {_world.A.Name}:");
        await _world.Pages.PrintLinksAsync(stop);
        _world.Pages.PrintLinkCommands();
        _world.Display.Step("To plug a car in after you tap Start in the driver app:");
        _world.Display.Copyable(
            $"tomada car plug EVSE --cables {ShellWord.Of(_world.Cables)} \\");
        _world.Display.Copyable($"  --data {ShellWord.Of(_world.A.DataDirectory)}");
        _world.Display.Chapter($"You are driving {OwnCar}, a customer of {_world.A.Name}");
        _world.Display.Step("Try 'plan salvador recife', then 'reserve 1', then 'drive'.");
    }

    /// <summary>Starts a simulated customer, and returns the task that runs it.</summary>
    private async Task<Task> ComeAndGoAsync(DemoCompany home, int seed, CancellationToken stop)
    {
        (CarConfig config, _) = await DemoCar.ConfigureAsync(
            home, "visitor", "Visitor", _world.Data, _world.Cables, stop);
        ImmutableArray<EvseId> strong =
        [
            .. _world.Data.Sites.Sites.SelectMany(site => site.Evses)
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
        using PeriodicTimer timer = new(s_renewal / _factor);
        while (await timer.WaitForNextTickAsync(stop))
        {
            Timestamp until = Timestamp.Parse((await _world.A.Control.StatusAsync(stop)).LedgerNow)
                .Plus(s_offer);
            foreach (DemoCompany company in _world.Companies)
            {
                foreach (PlannerEvse evse in _world.Data.SitesOf(company.Id)
                    .SelectMany(site => site.Evses))
                {
                    await company.Control.SubmitAsync(
                        new SetEvseAvailability(evse.Id, Availability.Available, until), stop);
                }
            }
        }
    }
}
