using System.Collections.Immutable;
using System.Text.Json;
using Spectre.Console;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Primitives;

namespace Tomada.Demo.Cars;

/// <summary>What a car's commands do, one after the other.</summary>
/// <param name="config">The car's file.</param>
/// <param name="car">The car.</param>
/// <param name="voice">Who it speaks to.</param>
/// <param name="isScript">Whether its driver goes on at once after each drive and charge.</param>
public sealed class CarShell(CarConfig config, CarClient car, ICarVoice voice, bool isScript)
{
    public CarConfig Config => config;

    public CarClient Car => car;

    public ICarVoice Voice => voice;

    /// <summary>The plans of the last answer, the best first.</summary>
    public ImmutableArray<PlanBody> Plans { get; private set; } = [];

    /// <summary>What the driver's limits on prices are in, unless he says it.</summary>
    public Currency Currency { get; private set; } = Currency.Brl;

    /// <summary>
    /// What the company made instead of the reservation that it refused last; null when nothing.
    /// </summary>
    public PlanBody? Instead { get; private set; }

    /// <summary>The trip that was reserved or asked about last.</summary>
    public TripId? Trip { get; private set; } = car.Trip?.Trip;

    /// <summary>What the company said of each trip last.</summary>
    public HeardTrips Trips { get; } = new();

    /// <summary>Changes of what is reserved.</summary>
    public CarChanges Changes => new(this);

    /// <summary>Drives and charges.</summary>
    public CarMoves Moves => field ??= new CarMoves(this, isScript);

    private JourneyBody? _journey;
    private JourneyBody? _journeyInstead;
    private ReserveWish _wish = new();
    private ReplacedTrip? _replaces;

    public async Task<CarResult> PlanAsync(PlanRequest request, CancellationToken stop)
    {
        (Plans, Instead) = ([], null);
        _journey = new JourneyBody(request);
        Reply reply = await voice.WorkingAsync(
            $"planning {request.From} to {request.To}",
            () => CarAnswers.GetAsync(
                car, limit => car.PlanAsync(request, limit), TimeSpan.Zero, stop));
        if (reply.Ok && reply.TryRead(out PlanReply? plans, out _))
        {
            Plans = plans.Plans;
            Currency = Plans[0].Price.Currency;
            ShowPlans();
        }

        return CarResult.Of(reply);
    }

    /// <summary>The plans side by side, or the stops of one.</summary>
    public CarResult ShowPlans(int? number = null)
    {
        if (number is { } one)
        {
            voice.Show(CarTables.Stops(PlanOf(one)));
        }
        else
        {
            RequirePlans();
            voice.Show(CarTables.Plans(Plans));
            if (Plans.Length == 1)
            {
                voice.Show(CarTables.Stops(Plans[0]));
            }
        }

        return CarResult.Done;
    }

    public Task<CarResult> ReserveAsync(int number, ReserveWish wish, CancellationToken stop)
    {
        PlanBody plan = PlanOf(number);
        _replaces = ReplacedBy(wish);
        return plan.Stops.IsEmpty
            ? throw Refused("the plan needs no stop: there is nothing to reserve")
            : ReserveAsync(plan, _journey, wish, stop);
    }

    /// <summary>
    /// Reserves what the company made instead of a refused reservation, or else the best that it
    /// offered for a broken stop.
    /// </summary>
    public Task<CarResult> TakeAsync(CancellationToken stop) => Instead is { } plan
        ? plan.Stops.IsEmpty
            ? throw Refused("the plan needs no stop any more: there is nothing to reserve")
            : ReserveAsync(plan, _journeyInstead, _wish, stop)
        : Trips.Broken is { Alternatives: [var best, ..] } broken
        ? ReserveAsync(
            limit => car.ReserveAsync(
                new ReserveRequest([new LegBody(best.Evse, best.Window, best.EnergyWh)]),
                limit, Pending, ReplacedTrip.Of(broken)),
            new ReserveWish().Patience,
            stop)
        : throw Refused("there is nothing to take: no reservation was refused with another plan, "
            + "and nothing was offered for a broken stop");

    /// <summary>Reserves without a plan.</summary>
    public Task<CarResult> ReserveAsync(
        ImmutableArray<LegBody> legs, ReserveWish wish, CancellationToken stop) => ReserveAsync(
        limit => car.ReserveAsync(
            wish.Of(new ReserveRequest(legs)), limit, Pending, ReplacedBy(wish)),
        wish.Patience,
        stop);

    /// <summary>Asks for the plug where the car stands, from now on.</summary>
    public Task<CarResult> ReserveNowAsync(
        EvseId evse, long energyWh, int? plug, CancellationToken stop) => ReserveAsync(
        limit => car.ChargeNowAsync(evse, energyWh, limit, Pending, plug), default, stop);

    /// <summary>The request whose answer never came, by the same id.</summary>
    public Task<CarResult> ReserveAgainAsync(CancellationToken stop) =>
        car.Open is { } open
            ? ReserveAsync(
                limit => car.ReserveAsync(open, limit, Pending),
                new ReserveWish(open.Request.DecideWithinMs, Wait: open.Request.Wait).Patience,
                stop)
            : throw Refused("no request is open: each one has its answer");

    public async Task<CarResult> HistoryAsync(bool isShown, CancellationToken stop)
    {
        Reply reply = await CarAnswers.GetAsync(car, car.HistoryAsync, TimeSpan.Zero, stop);
        if (reply.Ok && reply.TryRead(out HistoryReply? history, out _))
        {
            foreach (ReservationBody trip in history.Trips)
            {
                Trips.Take(trip);
            }

            if (isShown)
            {
                voice.Show(CarTables.Trips(history.Trips));
            }
        }

        return CarResult.Of(reply);
    }

    public async Task<CarResult> ReceiptAsync(TripId? of, CancellationToken stop)
    {
        TripId trip = of ?? Trip ?? throw Refused("which trip? This car has reserved none yet");
        Reply reply = await CarAnswers.GetAsync(
            car, limit => car.ReceiptAsync(trip, limit), TimeSpan.Zero, stop);
        return CarResult.Of(reply);
    }

    /// <summary>What the car's display says counts, however it was charged.</summary>
    public CarResult ShowCharge(int socPermille)
    {
        car.ShowCharge(socPermille);
        return Status();
    }

    public CarResult Status()
    {
        voice.Show(CarTables.Status(config, car));
        return CarResult.Done with
        {
            Body = JsonSerializer.SerializeToElement(new Dictionary<string, object?>
            {
                ["online"] = car.IsConnected,
                ["socPermille"] = car.SocPermille,
                ["place"] = car.Place,
                ["trip"] = car.Trip?.Trip.ToString(),
                ["receipts"] = car.Receipts.Files().Count,
            }),
        };
    }

    public static CarRefusedException Refused(string why) => new(CarResult.Fail(why));

    private void RequirePlans()
    {
        if (Plans.IsEmpty)
        {
            throw Refused("there is no plan: 'plan FROM TO' first");
        }
    }

    public PlanBody PlanOf(int number)
    {
        RequirePlans();
        return number >= 1 && number <= Plans.Length
            ? Plans[number - 1]
            : throw Refused($"there is no plan {number}; allowed are 1 to {Plans.Length}");
    }

    // A trip whose last stop broke is at its end, and still what the driver means.
    private ReplacedTrip? ReplacedBy(ReserveWish wish)
    {
        if (!wish.IsInstead)
        {
            return null;
        }

        if (car.Trip is null && Trips.Broken is { } broken)
        {
            return new ReplacedTrip(broken.Leg.Trip, wish.Stop);
        }

        (KeptTrip trip, int? stop) = RequireStop(wish.Stop);
        return new ReplacedTrip(trip.Trip, stop);
    }

    /// <summary>A stop's number means what took its place; none, the trip that is next.</summary>
    public (KeptTrip Trip, int? Stop) RequireStop(int? number)
    {
        KeptTrip trip = (number is null ? null : car.Journey) ?? RequireTrip();
        while (number is { } stop && trip.Instead.TryGetValue(stop, out TripId id)
            && car.FindTrip(id) is { } other)
        {
            (trip, number) = (other, 1);
        }

        return (trip, number);
    }

    public KeptTrip RequireTrip() => car.Trip
        ?? throw Refused("no trip is reserved, or the last one is at its end: 'reserve' first");

    private void Pending() => voice.Pending("reserve");

    private async Task<CarResult> ReserveAsync(
        PlanBody plan, JourneyBody? journey, ReserveWish wish, CancellationToken stop)
    {
        (Instead, _wish) = (null, wish);
        Reply? last = null;
        CarResult result = await ReserveAsync(
            async limit => last = await car.ReserveAsync(
                plan, limit, Pending, journey, _replaces, wish.Of),
            wish.Patience,
            stop);
        if (last is { Ok: false } && last.TryRead(out ReserveReply? refused, out _)
            && refused.Replan is { } replan && journey is not null)
        {
            Instead = replan.Plan;
            _journeyInstead = journey with { Replans = replan.Replans, Missed = replan.Missed };
            voice.Show(CarTables.Stops(replan.Plan));
            return result with
            {
                Advice = "Nothing is held. 'take' reserves the plan above instead: "
                    + $"{CarText.Difference(plan, replan.Plan)}.",
            };
        }

        return result;
    }

    private async Task<CarResult> ReserveAsync(
        Func<CancellationToken, Task<Reply>> ask, TimeSpan patience, CancellationToken stop)
    {
        Reply reply = await voice.WorkingAsync(
            "reserving at every owner", () => CarAnswers.GetAsync(car, ask, patience, stop));
        if (reply.Ok && reply.TryRead(out ReserveReply? reserved, out _)
            && reserved is { Trip: { } trip, Legs: { } legs })
        {
            (Trip, Trips.Broken) = (trip, null);
            Trips.Take(new ReservationBody(
                trip, ReservationState.Confirmed, [.. legs.Select(_ => "CONFIRMED")]));
            voice.Show(new Markup(
                $"[green]confirmed on all {legs.Length} legs[/]: trip [bold]{trip}[/]\n"));
            voice.Show(CarTables.Legs(legs));
        }

        return CarResult.Of(reply);
    }
}
