using Tomada.Api.Public;
using Tomada.Demo.Scenario;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Demo.Live;

/// <summary>
/// The actions in which local drivers reserve a charger. They use AC chargers, so that they do not
/// take the stops of the visitor's trip. Only one runs at a time.
/// </summary>
internal sealed class ChargerScenes(DemoWorld world, LiveTasks tasks, Traffic traffic)
{
    private const long EnergyWh = 10_000;

    /// <summary>The wall time from a request to the start of its window.</summary>
    private static readonly TimeSpan s_ahead = TimeSpan.FromSeconds(8);

    /// <summary>The least wall time that a window lasts, and how long a charger stays broken.
    /// </summary>
    private static readonly TimeSpan s_duration = TimeSpan.FromSeconds(45);

    private readonly Dictionary<DemoCompany, CarClient> _cars = [];
    private readonly Dictionary<DemoCompany, string> _drivers = new()
    {
        [world.A] = "Hugo",
        [world.B] = "Iara",
        [world.C] = "Lia",
    };

    /// <summary>When each location was last used, so that the next scene takes another.</summary>
    private readonly Dictionary<LocationId, Timestamp> _used = [];

    /// <summary>Shows that the companies still decide after one has stopped.</summary>
    public Task<ActionResult> ReserveWithoutAsync(DemoCompany absent, CancellationToken stop) =>
        AtFreeChargerAsync(
            async leg =>
            {
                DemoCompany home = GuestsOf(leg.Evse)[0];
                if (ReservedOf(await ReserveAsync(home, leg, stop)) is not { } reserved)
                {
                    return null;
                }

                ChargeLater(reserved);
                return Describe("stopped", home, leg.Evse, ("company", absent.Name));
            },
            stop);

    public Task<ActionResult> RaceAsync(CancellationToken stop) => AtFreeChargerAsync(
        async leg =>
        {
            DemoCompany[] rivals = GuestsOf(leg.Evse)[..2];
            foreach (DemoCompany home in rivals)
            {
                await CarOfAsync(home, stop);
            }

            Reply[] replies =
                await Task.WhenAll(rivals.Select(home => ReserveAsync(home, leg, stop)));
            int winner = Array.FindIndex(replies, each => each.Ok);
            if (winner < 0)
            {
                return null;
            }

            ChargeLater(ReservedOf(replies[winner])!);
            int loser = 1 - winner;
            return replies[loser].Code == ReplyCode.Occupied
                ? Describe("race", rivals[winner], leg.Evse, ("loser", _drivers[rivals[loser]]))
                : null;
        },
        stop);

    public Task<ActionResult> BreakAsync(CancellationToken stop) => AtFreeChargerAsync(
        async leg =>
        {
            DemoCompany home = GuestsOf(leg.Evse)[0];
            if (ReservedOf(await ReserveAsync(home, leg, stop)) is not { } reserved)
            {
                return null;
            }

            tasks.Start(ending => FailForAWhileAsync(leg.Evse, ending));
            TripAnswer trip = await world.TripAsync(
                home,
                $"{reserved.Leg.Trip}",
                seen => seen.Legs.Any(each =>
                    each.MovedFrom is not null || each.State == LegState.Broken),
                stop);
            LegAnswer after = trip.Legs.First();
            if (after.State == LegState.Broken)
            {
                return Describe("broken", home, leg.Evse);
            }

            ChargeLater(reserved with { Evse = after.Evse });
            return Describe("moved", home, leg.Evse);
        },
        stop);

    private static ReservedLegBody? ReservedOf(Reply reply) =>
        reply.Ok && reply.TryRead(out ReserveReply? reserved, out _) ? reserved.Legs?[0] : null;

    /// <summary>Plays a scene at one charger after another, until it returns a result.</summary>
    private async Task<ActionResult> AtFreeChargerAsync(
        Func<LegBody, Task<ActionResult?>> scene, CancellationToken stop)
    {
        HashSet<EvseId> free = [];
        foreach (DemoCompany cpo in world.Up)
        {
            free.UnionWith((await cpo.Public.StatusesAsync(cpo.Id, stop)).Items
                .Where(each => each.Status == "AVAILABLE").Select(each => each.Id));
        }

        // A location with a second free charger comes first, because a reservation can move there.
        IEnumerable<(LocationId, EvseId)> chargers =
            from site in world.Data.Sites.Sites
            let usable = site.Evses.Where(each => free.Contains(each.Id) && IsLocal(each)).ToArray()
            where usable.Length > 0
            orderby _used.GetValueOrDefault(site.Id), usable.Length descending
            select (site.Id, usable[0].Id);
        foreach ((LocationId site, EvseId evse) in chargers.Take(DemoWorld.AttemptsMax).ToArray())
        {
            _used[site] = world.Clock.Ledger.Now;
            if (await scene(new LegBody(evse, NextWindow(), EnergyWh)) is { } result)
            {
                return result;
            }
        }

        return ActionResult.Of("noCharger");
    }

    private bool IsLocal(PlannerEvse evse) => world.Stations.Find(evse.Id) is not null
        && evse.Connectors.All(each => each.PowerType != PowerType.Dc);

    private TimeWindow NextWindow()
    {
        LedgerClock clock = world.Clock.Ledger;
        Timestamp from = RoundUp(clock.Now.Plus(s_ahead * clock.Factor));
        TimeSpan length = s_duration * Math.Max(clock.Factor, Pace.WatchingFactor);
        long lengthMs = Math.Min((long)length.TotalMilliseconds, LedgerLimits.WindowMaxMs / 2);
        return new TimeWindow(from, RoundUp(new Timestamp(from.UnixMs + lengthMs)));

        static Timestamp RoundUp(Timestamp time) =>
            new(((time.UnixMs / Rules.Default.GridMs) + 1) * Rules.Default.GridMs);
    }

    /// <summary>Lists the companies by how well their drivers show roaming at an EVSE.</summary>
    private DemoCompany[] GuestsOf(EvseId evse) =>
        [.. world.Companies.OrderBy(each => (!each.IsUp, each.Id == evse.Company))];

    private async Task<CarClient> CarOfAsync(DemoCompany home, CancellationToken stop)
    {
        if (!_cars.TryGetValue(home, out CarClient? car))
        {
            car = await traffic.ConnectAsync(home, _drivers[home], new Progress<CarEvent>(), stop);
            _cars[home] = car;
        }

        await car.WaitForNetworkAsync(stop);
        return car;
    }

    private async Task<Reply> ReserveAsync(DemoCompany home, LegBody leg, CancellationToken stop) =>
        await (await CarOfAsync(home, stop)).ReserveAsync(new ReserveRequest([leg]), stop);

    private void ChargeLater(ReservedLegBody leg) => tasks.Start(async stop =>
    {
        // The station may receive the reservation a moment after the driver does.
        await Task.Delay(s_ahead / 2, stop);
        await world.Stations.Find(leg.Evse)!.Clock.WaitUntilAsync(leg.Window.From, stop);
        await traffic.PlugInAsync(new Presented(leg.Evse, leg.PlugCode), leg.EnergyWh, stop);
    });

    private async Task FailForAWhileAsync(EvseId evse, CancellationToken stop)
    {
        Station station = world.Stations.Find(evse)!;
        station.SetFault(evse, "the plug is broken");
        await Task.Delay(s_duration, stop);
        station.SetFault(evse, null);
    }

    private ActionResult Describe(
        string code, DemoCompany home, EvseId evse, params (string, object)[] more) =>
        ActionResult.Of(code,
        [
            ("driver", _drivers[home]), ("town", world.Data.TownOf(evse)),
            ("operator", world.Company(evse.Company).Name), .. more,
        ]);
}
