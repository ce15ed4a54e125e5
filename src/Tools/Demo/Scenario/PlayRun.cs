using System.Collections.Immutable;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Demo.Live;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Node.PublicApi;
using Tomada.Primitives;

namespace Tomada.Demo.Scenario;

/// <summary>
/// Runs the live demo without its story, at a fixed speed, with more customers and a car shell.
/// </summary>
public sealed class PlayRun
{
    public const int DefaultClockFactor = 60;

    private const string OwnCar = "car-1";

    private static readonly TimeSpan s_stay = TimeSpan.FromMinutes(30);

    private readonly DemoWorld _world;
    private readonly int _factor;

    private PlayRun(DemoWorld world, int factor) => (_world, _factor) = (world, factor);

    public static async Task<int> RunAsync(
        int factor, bool keeps, string? sandbox, CancellationToken stop)
    {
        await using FileStream? owned = sandbox is null ? null : PlayFolder.Lock(sandbox);
        DemoWorld world = DemoWorld.Create(
            "play",
            new DemoOptions(Once: false, Kill: false, null, factor, keeps, Ocpp: false)
            {
                Sandbox = sandbox,
            },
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
        await using LiveDemo live = new(_world, _factor);
        await _world.WatchAsync(forming => FormAsync(live, forming), stop);
        (CarConfig own, _) = await DemoCar.ConfigureAsync(
            _world.A, OwnCar, "Alice", _world.Data, _world.Cables, stop);
        using CancellationTokenSource ending =
            CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task[] living =
        [
            live.RunAsync(ending.Token),
            .. await Task.WhenAll(
                _world.Founders.Select((each, i) => ComeAndGoAsync(each, i, ending.Token))),
        ];
        try
        {
            await PrintIntroductionAsync(live, stop);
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

    private async Task FormAsync(LiveDemo live, CancellationToken stop)
    {
        await new DemoNetwork(_world).FormAsync(() => live.ListenAsync(stop), stop);
        await _world.Clock.SetAsync(_factor, stop);
    }

    private async Task PrintIntroductionAsync(LiveDemo live, CancellationToken stop)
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

        if (PublicApiHost.HasPages)
        {
            await PrintLinksAsync(live, stop);
        }

        if (_world.Options.Sandbox is not null)
        {
            _world.Display.Step("The addresses and credentials for your programs are in:");
            _world.Display.Copyable(await PlayFolder.WriteAsync(_world, stop));
        }
        else
        {
            _world.Display.Step("To plug a car in after you tap Start in the driver app:");
            _world.Display.Copyable(
                $"tomada car plug EVSE --cables {ShellWord.Of(_world.Cables)} \\");
            _world.Display.Copyable($"  --data {ShellWord.Of(_world.A.DataDirectory)}");
        }

        _world.Display.Chapter($"You are driving {OwnCar}, a customer of {_world.A.Name}");
        _world.Display.Step("Try 'plan salvador recife', then 'reserve 1', then 'drive'.");
    }

    private async Task PrintLinksAsync(LiveDemo live, CancellationToken stop)
    {
        DemoCompany home = _world.A;
        _world.Display.Step($"The live page, and the web apps of {home.Name}:");
        _world.Display.Copyable($"live      {live.Link}");
        _world.Display.Copyable($"explorer  {home.Public.Address}");
        _world.Display.Copyable($"driver    {await Visitor.CreateLinkAsync(home, stop)}");
        _world.Display.Copyable($"staff     {(await home.Control.LinkAsync([], stop)).Address}");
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
}
