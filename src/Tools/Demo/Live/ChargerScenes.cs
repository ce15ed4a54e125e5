using System.Collections.Immutable;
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

    /// <summary>The longest straight line between two stops of a race.</summary>
    private const int HopMaxM = 120_000;

    /// <summary>The least wall time from a request to the start of its window.</summary>
    private static readonly TimeSpan s_ahead = TimeSpan.FromSeconds(8);

    /// <summary>The least wall time that a window lasts, and how long a charger stays broken.
    /// </summary>
    private static readonly TimeSpan s_duration = TimeSpan.FromSeconds(45);

    /// <summary>The time between a race's stops, which is enough for <see cref="HopMaxM"/>.
    /// </summary>
    private static readonly TimeSpan s_hop = TimeSpan.FromMinutes(150);

    /// <summary>One for each company.</summary>
    private static readonly string[] s_drivers =
        ["Hugo", "Iara", "Lia", "Mila", "Nuno", "Olga", "Paulo", "Rita", "Sara", "Tito"];

    private readonly Dictionary<DemoCompany, CarClient> _cars = [];

    /// <summary>A charger still reports AVAILABLE while its reservation is far ahead.</summary>
    private readonly Dictionary<EvseId, Timestamp> _reservedUntil = [];

    /// <summary>When each location was last used, so that the next scene takes another.</summary>
    private readonly Dictionary<LocationId, Timestamp> _used = [];

    /// <summary>Shows that the companies still decide after one has stopped.</summary>
    public Task<ActionResult> ReserveWithoutAsync(DemoCompany absent, CancellationToken stop) =>
        AtFreeChargerAsync(
            async leg =>
            {
                DemoCompany home = GuestsOf(leg.Evse)[0];
                if (ReservedLegsOf(await ReserveAsync(home, [leg], stop)) is not [var reserved])
                {
                    return null;
                }

                ChargeLater(reserved);
                return Describe(
                    "stopped", home, leg.Evse, ("company", absent.Name), ("n", world.Up.Count));
            },
            stop);

    /// <summary>Two drivers ask for trips of three stops at once, and share only the middle one.
    /// </summary>
    public async Task<ActionResult> RaceAsync(CancellationToken stop)
    {
        for (int attempt = 0; attempt < DemoWorld.AttemptsMax; attempt++)
        {
            if (ChooseRace(await FreeChargersAsync(stop)) is not { } routes)
            {
                break;
            }

            if (await RaceAsync(routes, stop) is { } result)
            {
                return result;
            }
        }

        return ActionResult.Of("noCharger");
    }

    public Task<ActionResult> BreakAsync(CancellationToken stop) => AtFreeChargerAsync(
        async leg =>
        {
            DemoCompany home = GuestsOf(leg.Evse)[0];
            if (ReservedLegsOf(await ReserveAsync(home, [leg], stop)) is not [var reserved])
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
            bool isMoved = after.State != LegState.Broken;
            if (isMoved)
            {
                ChargeLater(reserved with { Evse = after.Evse });
            }

            return Describe(isMoved ? "moved" : "broken", home, leg.Evse) with
            {
                Page = ["trips", $"{trip.Id}"],
            };
        },
        stop);

    private static ImmutableArray<ReservedLegBody> ReservedLegsOf(Reply reply) =>
        reply.Ok && reply.TryRead(out ReserveReply? reserved, out _) ? reserved.Legs ?? [] : [];

    /// <summary>Picks two routes from south to north, which share their middle charger.</summary>
    private EvseId[][]? ChooseRace(List<EvseId> free)
    {
        IEnumerable<EvseId[][]> races =
            from shared in free
            let first = Near(shared, -1)
            let last = Near(shared, 1)
            where first.Length > 1 && last.Length > 1
            orderby first[1].Company == shared.Company && last[1].Company == shared.Company
            select (EvseId[][])[[first[0], shared, last[0]], [first[1], shared, last[1]]];
        return races.FirstOrDefault();

        // Other companies' chargers come first, so that both trips span companies.
        EvseId[] Near(EvseId shared, int north) =>
        [
            .. from evse in free
               let here = world.Data.SiteOf(shared).At
               let there = world.Data.SiteOf(evse).At
               where Math.Sign(there.LatitudeMicrodegrees - here.LatitudeMicrodegrees) == north
                   && here.DistanceM(there) <= HopMaxM
               orderby evse.Company == shared.Company
               select evse,
        ];
    }

    private async Task<ActionResult?> RaceAsync(EvseId[][] routes, CancellationToken stop)
    {
        // The request that is sent first usually wins.
        DemoCompany[] rivals = GuestsOf(routes[0][1])[..2];
        Random.Shared.Shuffle(rivals);
        foreach (DemoCompany home in rivals)
        {
            await CarOfAsync(home, stop);
        }

        TimeWindow first = NextWindow();
        Reply[] replies = await Task.WhenAll(
            rivals.Select((home, i) => ReserveAsync(home, LegsOf(routes[i], first), stop)));
        foreach (ReservedLegBody leg in replies.SelectMany(each => ReservedLegsOf(each)))
        {
            ChargeLater(leg);
        }

        int winner = Array.FindIndex(replies, each => each.Ok);
        int loser = 1 - winner;
        EvseId shared = routes[0][1];
        _used[world.Data.SiteOf(shared).Id] = world.Clock.Ledger.Now;
        if (winner < 0 || RejectedFor(replies[loser], shared) is not { } rejected)
        {
            return null;
        }

        TripId confirmed = ReservedLegsOf(replies[winner])[0].Leg.Trip;
        RaceTrip[] trips = [TripOf(winner, confirmed), TripOf(loser, rejected)];
        return Describe("race", rivals[winner], shared, ("loser", trips[1].Driver)) with
        {
            Race = trips,
        };

        RaceTrip TripOf(int rival, TripId trip) => new(
            DriverOf(rivals[rival]),
            $"{trip}",
            [.. routes[rival].Select(evse => new RaceStop(
                world.Data.TownOf(evse), evse.Company.Value, StateOf(rival, evse)))]);

        string StateOf(int rival, EvseId evse) => (rival == winner, evse == shared) switch
        {
            (true, _) => "reserved",
            (false, true) => "taken",
            (false, false) => "released",
        };
    }

    /// <summary>Returns the trip if the ledger has rejected it because this EVSE was taken.
    /// </summary>
    private static TripId? RejectedFor(Reply reply, EvseId evse) =>
        reply.Code == ReplyCode.Occupied
        && reply.Why?.Contains($"{evse}", StringComparison.Ordinal) == true
        && reply.TryRead(out ReserveReply? rejected, out _)
            ? rejected.Trip
            : null;

    private static LegBody[] LegsOf(EvseId[] route, TimeWindow first)
    {
        TimeSpan step = first.Length + s_hop;
        return
        [
            .. route.Select((evse, i) => new LegBody(
                evse,
                new TimeWindow(first.From.Plus(step * i), first.Until.Plus(step * i)),
                EnergyWh)),
        ];
    }

    /// <summary>Plays a scene at one location after another, until it returns a result.</summary>
    private async Task<ActionResult> AtFreeChargerAsync(
        Func<LegBody, Task<ActionResult?>> scene, CancellationToken stop)
    {
        // A location with a second free charger comes first, because a reservation can move there.
        IEnumerable<EvseId> chargers = (await FreeChargersAsync(stop))
            .GroupBy(each => world.Data.SiteOf(each).Id)
            .OrderBy(site => site.Count() == 1).Select(site => site.First());
        foreach (EvseId evse in chargers.Take(DemoWorld.AttemptsMax))
        {
            _used[world.Data.SiteOf(evse).Id] = world.Clock.Ledger.Now;
            if (await scene(new LegBody(evse, NextWindow(), EnergyWh)) is { } result)
            {
                return result;
            }
        }

        return ActionResult.Of("noCharger");
    }

    /// <summary>Lists the chargers that a scene can use, the least recently used first.</summary>
    private async Task<List<EvseId>> FreeChargersAsync(CancellationToken stop)
    {
        HashSet<EvseId> free = [];
        foreach (DemoCompany cpo in world.StationOperators.Where(each => each.IsUp))
        {
            free.UnionWith((await cpo.Public.StatusesAsync(cpo.Id, stop)).Items
                .Where(each => each.Status == "AVAILABLE").Select(each => each.Id));
        }

        free.RemoveWhere(each => _reservedUntil.GetValueOrDefault(each) > world.Clock.Ledger.Now);
        return
        [
            .. from site in world.Data.Sites.Sites
               let usable = site.Evses.Where(each => free.Contains(each.Id) && IsLocal(each))
               orderby _used.GetValueOrDefault(site.Id), usable.Count() descending
               from evse in usable
               select evse.Id,
        ];
    }

    private bool IsLocal(PlannerEvse evse) => world.Stations.Find(evse.Id) is not null
        && evse.Connectors.All(each => each.PowerType != PowerType.Dc);

    private TimeWindow NextWindow()
    {
        LedgerClock clock = world.Clock.Ledger;
        Timestamp from = RoundUp(clock.Now.Plus((s_ahead + world.Clock.Reaction) * clock.Factor));
        TimeSpan length = s_duration * Math.Max(clock.Factor, Pace.WatchingFactor);
        long lengthMs = Math.Min((long)length.TotalMilliseconds, LedgerLimits.WindowMaxMs / 2);
        return new TimeWindow(from, RoundUp(new Timestamp(from.UnixMs + lengthMs)));

        static Timestamp RoundUp(Timestamp time) =>
            new(((time.UnixMs / Rules.Default.GridMs) + 1) * Rules.Default.GridMs);
    }

    /// <summary>Lists the companies by how well their drivers show roaming at an EVSE.</summary>
    private DemoCompany[] GuestsOf(EvseId evse) =>
        [.. world.Companies.OrderBy(each => (!each.IsUp, each.Id == evse.Company))];

    private string DriverOf(DemoCompany home) =>
        s_drivers[world.Companies.TakeWhile(each => each != home).Count()];

    private async Task<CarClient> CarOfAsync(DemoCompany home, CancellationToken stop)
    {
        if (!_cars.TryGetValue(home, out CarClient? car))
        {
            car = await traffic.ConnectAsync(home, DriverOf(home), new Progress<CarEvent>(), stop);
            _cars[home] = car;
        }

        await car.WaitForNetworkAsync(stop);
        return car;
    }

    private async Task<Reply> ReserveAsync(
        DemoCompany home, LegBody[] legs, CancellationToken stop) =>
        await (await CarOfAsync(home, stop)).ReserveAsync(new ReserveRequest([.. legs]), stop);

    private void ChargeLater(ReservedLegBody leg)
    {
        _reservedUntil[leg.Evse] = leg.Window.Until;
        tasks.Start(async stop =>
        {
            // The station may receive the reservation a moment after the driver does.
            await Task.Delay(s_ahead / 2, stop);
            await world.Stations.Find(leg.Evse)!.Clock.WaitUntilAsync(leg.Window.From, stop);
            await traffic.PlugInAsync(
                new Presented(leg.Evse, leg.PlugCode),
                PlannedCharge.Unplanned(world.Data.Car, leg.EnergyWh),
                stop);
        });
    }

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
            ("driver", DriverOf(home)), ("town", world.Data.TownOf(evse)),
            ("operator", world.Company(evse.Company).Name), .. more,
        ]);
}
