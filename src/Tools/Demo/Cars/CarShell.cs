using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Spectre.Console;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Primitives;

namespace Tomada.Demo.Cars;

/// <summary>Carries out the commands of the car shell.</summary>
/// <param name="config">The car's file.</param>
/// <param name="car">The car.</param>
/// <param name="output">Where results are printed.</param>
/// <param name="isScript">Whether each step begins exactly when the previous one ended.</param>
public sealed class CarShell(CarConfig config, CarClient car, ICarOutput output, bool isScript)
{
    public CarConfig Config => config;

    public CarClient Car => car;

    public ICarOutput Output => output;

    /// <summary>The plans last received, best first.</summary>
    public ImmutableArray<PlanBody> Plans { get; private set; } = [];

    /// <summary>The default currency for price limits.</summary>
    public Currency Currency { get; private set; } = Currency.Brl;

    /// <summary>
    /// The plan that the company offered after the last rejected reservation, if any.
    /// </summary>
    public PlanBody? Instead { get; private set; }

    /// <summary>The trip that was reserved or asked about last.</summary>
    public TripId? Trip { get; private set; } = car.Trip?.Trip;

    /// <summary>The latest state of each trip.</summary>
    public TripStates Trips { get; } = new();

    /// <summary>Changes to reserved trips.</summary>
    public CarChanges Changes => new(this);

    /// <summary>Drives and charges.</summary>
    public CarMoves Moves => field ??= new CarMoves(this, isScript);

    private JourneyBody? _journey;
    private JourneyBody? _journeyInstead;
    private ReservePreferences _preferences = new();
    private ReplacedTrip? _replaces;

    public async Task<CarResult> PlanAsync(PlanRequest request, CancellationToken stop)
    {
        (Plans, Instead) = ([], null);
        _journey = new JourneyBody(request);
        Reply reply = await output.WorkingAsync(
            $"Planning {request.From} to {request.To}",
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

    /// <summary>Shows all plans side by side, or the stops of one.</summary>
    public CarResult ShowPlans(int? number = null)
    {
        if (number is { } one)
        {
            output.Show(CarTables.Stops(PlanOf(one)));
        }
        else
        {
            RequirePlans();
            output.Show(CarTables.Plans(Plans));
            if (Plans.Length == 1)
            {
                output.Show(CarTables.Stops(Plans[0]));
            }
        }

        return CarResult.Done;
    }

    public Task<CarResult> ReserveAsync(
        int number, ReservePreferences prefs, CancellationToken stop)
    {
        PlanBody plan = PlanOf(number);
        _replaces = ReplacedBy(prefs);
        return plan.Stops.IsEmpty
            ? throw Refused("This plan needs no charging stop, so there is nothing to reserve.")
            : ReserveAsync(plan, _journey, prefs, stop);
    }

    /// <summary>
    /// Reserves the plan that was offered after a rejection, or else the best alternative to a
    /// stop that its operator failed to honor.
    /// </summary>
    public Task<CarResult> TakeAsync(CancellationToken stop)
    {
        if (Instead is { } plan)
        {
            return plan.Stops.IsEmpty
                ? throw Refused("The new plan needs no stop, so there is nothing to reserve.")
                : ReserveAsync(plan, _journeyInstead, _preferences, stop);
        }

        if (Trips.Broken is not { Alternatives: [var best, ..] } broken)
        {
            throw Refused("No alternative has been offered, so there is nothing to take.");
        }

        return ReserveAsync(
            limit => car.ReserveAsync(
                new ReserveRequest([new LegBody(best.Evse, best.Window, best.EnergyWh)]),
                limit, Pending, ReplacedTrip.Of(broken)),
            TimeSpan.Zero,
            stop);
    }

    /// <summary>Reserves without a plan.</summary>
    public Task<CarResult> ReserveAsync(
        ImmutableArray<LegBody> legs,
        ReservePreferences prefs,
        CancellationToken stop) => ReserveAsync(
        limit => car.ReserveAsync(
            prefs.Apply(new ReserveRequest(legs)), limit, Pending, ReplacedBy(prefs)),
        prefs.ExtraTime,
        stop);

    /// <summary>Reserves an EVSE from now on.</summary>
    public Task<CarResult> ReserveNowAsync(
        EvseId evse, long energyWh, int? plug, bool isUntilFull, CancellationToken stop) =>
        ReserveAsync(
            limit => car.ChargeNowAsync(
                evse, energyWh, limit, Pending, plug, isUntilFull ? true : null),
            default,
            stop);

    /// <summary>Repeats the unanswered request with the same id.</summary>
    public Task<CarResult> ReserveAgainAsync(CancellationToken stop) =>
        car.Open is { } open
            ? ReserveAsync(
                limit => car.ReserveAsync(open, limit, Pending),
                new ReservePreferences(open.Request.DecideWithinMs, Wait: open.Request.Wait)
                    .ExtraTime,
                stop)
            : throw Refused("There is no unanswered request to repeat. Use 'reserve'.");

    public async Task<CarResult> HistoryAsync(bool isShown, CancellationToken stop)
    {
        Reply reply = await CarAnswers.GetAsync(car, car.HistoryAsync, TimeSpan.Zero, stop);
        if (reply.Ok && reply.TryRead(out HistoryReply? history, out _))
        {
            foreach (ReservationBody trip in history.Trips)
            {
                Trips.Update(trip);
            }

            if (isShown)
            {
                output.Show(CarTables.Trips(history.Trips));
            }
        }

        return CarResult.Of(reply);
    }

    public async Task<CarResult> ReceiptAsync(TripId? of, CancellationToken stop)
    {
        TripId trip = of ?? Trip ?? throw Refused("No trip is reserved yet. Give a trip id.");
        Reply reply = await CarAnswers.GetAsync(
            car, limit => car.ReceiptAsync(trip, limit), TimeSpan.Zero, stop);
        return CarResult.Of(reply);
    }

    /// <summary>Sets the battery level.</summary>
    public CarResult ShowCharge(int socPermille)
    {
        car.ShowCharge(socPermille);
        return Status();
    }

    public CarResult Status()
    {
        output.Show(CarTables.Status(config, car));
        return CarResult.Of(new JsonObject
        {
            ["online"] = car.IsConnected,
            ["socPermille"] = car.SocPermille,
            ["place"] = car.Place,
            ["trip"] = car.Trip?.Trip.ToString(),
            ["receipts"] = car.Receipts.Files().Count,
        });
    }

    public static CarRefusedException Refused(string why) => new(CarResult.Fail(why));

    private void RequirePlans()
    {
        if (Plans.IsEmpty)
        {
            throw Refused("There is no plan yet. Run 'plan FROM TO' first.");
        }
    }

    public PlanBody PlanOf(int number)
    {
        RequirePlans();
        return number >= 1 && number <= Plans.Length
            ? Plans[number - 1]
            : throw Refused($"There is no plan {number}. Choose from 1 to {Plans.Length}.");
    }

    // A trip whose last stop failed has ended, but it is still the one that the driver means.
    private ReplacedTrip? ReplacedBy(ReservePreferences prefs)
    {
        if (!prefs.IsInstead)
        {
            return null;
        }

        if (car.Trip is null && Trips.Broken is { } broken)
        {
            return new ReplacedTrip(broken.Leg.Trip, prefs.Stop);
        }

        (KeptTrip trip, int? stop) = RequireStop(prefs.Stop);
        return new ReplacedTrip(trip.Trip, stop);
    }

    /// <summary>Resolves a stop number to its replacement; null means the next trip.</summary>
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
        ?? throw Refused("The car has no active trip. Run 'reserve' first.");

    private void Pending() => output.Pending("reserve");

    private async Task<CarResult> ReserveAsync(
        PlanBody plan, JourneyBody? journey, ReservePreferences prefs, CancellationToken stop)
    {
        (Instead, _preferences) = (null, prefs);
        Reply? last = null;
        CarResult result = await ReserveAsync(
            async limit => last = await car.ReserveAsync(
                plan, limit, Pending, journey, _replaces, prefs.Apply),
            prefs.ExtraTime,
            stop);
        if (last is { Ok: false } && last.TryRead(out ReserveReply? refused, out _)
            && refused.Replan is { } replan && journey is not null)
        {
            Instead = replan.Plan;
            _journeyInstead = journey with { Replans = replan.Replans, Missed = replan.Missed };
            output.Show(CarTables.Stops(replan.Plan));
            // If no stop was at fault, as with a credit limit, the new plan would fail too.
            bool avoidsStop = !replan.Missed.SequenceEqual(journey.Missed ?? []);
            return result with
            {
                Advice = avoidsStop
                    ? "Nothing is reserved. Type 'take' to reserve the plan above instead: "
                        + $"{CarText.Difference(plan, replan.Plan)}."
                    : "Nothing is reserved. Once the cause is resolved, type 'take' to try the "
                        + "plan above.",
            };
        }

        return result;
    }

    private async Task<CarResult> ReserveAsync(
        Func<CancellationToken, Task<Reply>> ask, TimeSpan extraTime, CancellationToken stop)
    {
        Reply reply = await output.WorkingAsync(
            "Reserving", () => CarAnswers.GetAsync(car, ask, extraTime, stop));
        if (reply.Ok && reply.TryRead(out ReserveReply? reserved, out _)
            && reserved is { Trip: { } trip, Legs: { } legs })
        {
            (Trip, Trips.Broken) = (trip, null);
            Trips.Update(new ReservationBody(
                trip, ReservationState.Confirmed, [.. legs.Select(_ => "CONFIRMED")]));
            output.Show(new Markup(
                $"[green]Reserved {Display.Count(legs.Length, "stop")}[/]: "
                + $"trip [bold]{trip}[/]\n"));
            output.Show(CarTables.Legs(legs));
        }

        return CarResult.Of(reply);
    }
}
