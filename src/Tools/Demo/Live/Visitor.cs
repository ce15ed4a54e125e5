using System.Diagnostics;
using System.Text.Json.Nodes;
using Tomada.Api.Public;
using Tomada.Demo.Scenario;
using Tomada.Devices;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Live;

/// <summary>
/// The person in the driver app, who has no car. The demo follows her reservations, and plugs a
/// simulated car in when she taps Start.
/// </summary>
internal sealed class Visitor(DemoWorld world, LiveTasks tasks, Traffic traffic)
{
    private const string Car = "ana";

    /// <summary>Without a reservation, she charges to about 80%.</summary>
    private const long AdHocWh = 29_000;

    /// <summary>How many of her newest trips are followed.</summary>
    private const int TripsMax = 8;

    /// <summary>The wall time for which the clock stays slow after she opens the app.</summary>
    private static readonly TimeSpan s_planning = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan s_readMax = TimeSpan.FromSeconds(10);

    private readonly HashSet<string> _endedTrips = [];
    private ReservedStop? _next;
    private long _planningSince;
    private int _charging;

    public bool HasOpenedApp { get; private set; }

    public bool IsPlanning =>
        _planningSince != 0 && Stopwatch.GetElapsedTime(_planningSince) < s_planning;

    public bool IsCharging => _charging > 0;

    /// <summary>The earliest reserved stop that she can still use.</summary>
    public LegAnswer? NextStop => _next?.Leg;

    /// <summary>The ledger time until that stop; negative during it.</summary>
    public TimeSpan? UntilStop => NextStop?.Window.From.Since(world.Clock.Ledger.Now);

    /// <summary>Creates a sign-in link, which works once.</summary>
    public static async Task<Uri> CreateLinkAsync(DemoCompany home, CancellationToken stop)
    {
        Uri link = await home.LinkAsync(Car, stop);
        await home.Control.SaveDriverAsync(new("Ana", Car), stop);
        return link;
    }

    public async Task<Uri> OpenAppAsync(CancellationToken stop)
    {
        Uri link = await CreateLinkAsync(world.A, stop);
        world.Stations.OnRemoteStart = evse => tasks.Start(ending => ChargeAsync(evse, ending));
        (HasOpenedApp, _planningSince) = (true, Stopwatch.GetTimestamp());
        return link;
    }

    public async Task RefreshAsync(CancellationToken stop)
    {
        if (!HasOpenedApp)
        {
            return;
        }

        // While her company is down, the clock must still slow down at the stop that is known.
        IEnumerable<ReservedStop?> stops = world.A.IsUp ? await ReadStopsAsync(stop) : [_next];
        _next = stops.OfType<ReservedStop>().Where(each => IsUsable(each.Leg))
            .MinBy(each => each.Leg.Window.From);
        if (NextStop is not null)
        {
            _planningSince = 0;
        }
    }

    private async Task<List<ReservedStop?>> ReadStopsAsync(CancellationToken stop)
    {
        string[] trips = [.. (await world.A.Control.TripsOfAsync(Car, stop)).Take(TripsMax)];
        _endedTrips.IntersectWith(trips);
        List<ReservedStop?> stops = [];
        foreach (string id in trips.Where(each => !_endedTrips.Contains(each)))
        {
            TripAnswer? trip = await world.A.Public.FindTripAsync(new(Digest.Parse(id)), stop);
            stops.AddRange(trip?.Legs.Select(leg => new ReservedStop(trip.Id, leg)) ?? []);
            if (trip?.Legs.All(leg => leg.Window.Until <= world.Clock.Ledger.Now) == true)
            {
                _endedTrips.Add(id);
            }
        }

        return stops;
    }

    private bool IsUsable(LegAnswer leg) =>
        leg.State == LegState.Confirmed && world.Clock.Ledger.Now < leg.Window.Until;

    private async Task ChargeAsync(EvseId evse, CancellationToken stop)
    {
        ReservedStop? reserved = _next is { } next && next.Leg.Evse == evse ? next : null;
        Interlocked.Increment(ref _charging);
        try
        {
            await traffic.PlugInAsync(new Presented(evse), await PlanAsync(reserved, stop), stop);
        }
        finally
        {
            Interlocked.Decrement(ref _charging);
        }
    }

    /// <summary>Finds her own car and energy, so that she pays what the app has quoted.</summary>
    private async Task<PlannedCharge> PlanAsync(ReservedStop? reserved, CancellationToken stop)
    {
        PlannedCharge? planned = null;
        if (reserved is not null)
        {
            await LiveTasks.TryAsync(
                async limited => planned =
                    (await world.A.Control.TimelineAsync(reserved.Trip, limited)).Events
                    .Select(each => (each.Body as JsonObject)?["itinerary"])
                    .Select(itinerary => PlannedCharge.Read(itinerary, reserved.Leg.Number))
                    .FirstOrDefault(each => each is not null),
                s_readMax,
                stop);
        }

        return planned
            ?? PlannedCharge.Unplanned(world.Data.Car, reserved?.Leg.EnergyWh ?? AdHocWh);
    }

    private sealed record ReservedStop(TripId Trip, LegAnswer Leg);
}
