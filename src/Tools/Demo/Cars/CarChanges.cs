using Spectre.Console;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Primitives;

namespace Tomada.Demo.Cars;

/// <summary>Changes a reserved trip, after showing the driver what that costs.</summary>
public sealed class CarChanges(CarShell shell)
{
    private CarClient Car => shell.Car;

    /// <summary>Cancels the trip, or one of its stops.</summary>
    /// <param name="leg">The stop's number; null for all remaining stops.</param>
    /// <param name="ask">Asks the driver to confirm a fee. A script is never asked.</param>
    /// <param name="stop">Stops it.</param>
    public async Task<CarResult> CancelAsync(
        int? leg, Func<string, string?, Task<string?>> ask, CancellationToken stop)
    {
        if (await WaitingAsync(stop) is { } waiting)
        {
            return await ChangeAsync(limit => Car.CancelAsync(waiting, leg, limit), stop);
        }

        (KeptTrip kept, leg) = shell.RequireStop(leg);
        TripId trip = kept.Trip;
        (CostsReply? costs, CarResult asked) = await CostsAsync(trip, stop);
        if (costs is null)
        {
            return asked;
        }

        if (Fees(costs, leg) is { Length: > 0 } fees
            && !await AgreesAsync($"Canceling costs up to {string.Join(" and ", fees)}.", ask))
        {
            return CarResult.Fail("Nothing was canceled.");
        }

        return await ChangeAsync(
            limit => Car.CancelAsync(trip, leg, limit, () => shell.Output.Pending("cancel")), stop);
    }

    /// <summary>Confirms the cancellation fee for the stops that are replaced.</summary>
    /// <param name="leg">The stop's number; null for all remaining stops.</param>
    /// <param name="ask">As for a cancel.</param>
    /// <param name="stop">Stops it.</param>
    public async Task<bool> AgreesToReplaceAsync(
        int? leg, Func<string, string?, Task<string?>> ask, CancellationToken stop)
    {
        if (Car.Trip is null)
        {
            return true;
        }

        (KeptTrip kept, leg) = shell.RequireStop(leg);
        (CostsReply? costs, _) = await CostsAsync(kept.Trip, stop);
        return costs is null || Fees(costs, leg) is not { Length: > 0 } fees || await AgreesAsync(
            $"Canceling the replaced stops costs up to {string.Join(" and ", fees)}.", ask);
    }

    /// <summary>Pauses the trip on the waiting list.</summary>
    public async Task<CarResult> SnoozeAsync(int minutes, CancellationToken stop) =>
        await WaitingAsync(stop) is { } trip
            ? await ChangeAsync(limit => Car.SnoozeAsync(trip, minutes * 60_000L, limit), stop)
            : throw CarShell.Refused("No trip is on the waiting list. Use 'reserve --wait'.");

    /// <summary>Extends a stop.</summary>
    /// <param name="more">How much longer.</param>
    /// <param name="number">The stop; default: the next one.</param>
    /// <param name="energyWh">The total energy; default: in proportion to the time.</param>
    /// <param name="ask">As for a cancel.</param>
    /// <param name="stop">Stops it.</param>
    public async Task<CarResult> ExtendAsync(
        TimeSpan more,
        int? number,
        long? energyWh,
        Func<string, string?, Task<string?>> ask,
        CancellationToken stop)
    {
        (KeptTrip trip, number) = shell.RequireStop(number ?? NextStop());
        ReservedLegBody leg = trip.Legs.FirstOrDefault(each => each.Leg.Number == number)
            ?? throw CarShell.Refused($"The trip has no stop {number}. Use 'costs' to list them.");
        Timestamp until = leg.Window.Until.Plus(more);
        (CostsReply? costs, _) = await CostsAsync(trip.Trip, stop);
        MoreBody? offer = costs?.Legs.FirstOrDefault(each => each.Leg == leg.Leg)?.More
            .FirstOrDefault(each => each.Until >= until);
        if (offer is not null && energyWh is null
            && !await AgreesAsync($"Extending the stop costs up to {offer.AtMost} more.", ask))
        {
            return CarResult.Fail("The stop was not extended.");
        }

        Reply reply = await CarAnswers.GetAsync(
            Car,
            limit => Car.ExtendAsync(leg.Leg, until, energyWh, limit),
            TimeSpan.Zero,
            stop);
        if (reply.Ok && Car.FindTrip(trip.Trip) is { } longer)
        {
            shell.Output.Show(CarTables.Legs(longer.Legs));
        }

        return CarResult.Of(reply);
    }

    /// <summary>Shows the changes that are still possible, and their costs.</summary>
    public async Task<CarResult> ShowCostsAsync(CancellationToken stop)
    {
        KeptTrip trip = shell.RequireTrip();
        (CostsReply? costs, CarResult asked) = await CostsAsync(trip.Trip, stop);
        if (costs is not null)
        {
            shell.Output.Show(CarTables.Costs(costs, trip.Legs));
        }

        return asked;
    }

    private int? NextStop()
    {
        KeptTrip trip = Car.Journey ?? shell.RequireTrip();
        return trip.Legs.FirstOrDefault(
            each => trip.StepsUntil(each.Leg.Number) > trip.StepsDone)?.Leg.Number;
    }

    /// <summary>Fetches the costs. They are null if the request failed.</summary>
    private async Task<(CostsReply? Costs, CarResult Asked)> CostsAsync(
        TripId trip, CancellationToken stop)
    {
        Reply reply = await CarAnswers.GetAsync(
            Car, limit => Car.CostsAsync(trip, limit), TimeSpan.Zero, stop);
        return (reply.TryRead(out CostsReply? costs, out _) ? costs : null, CarResult.Of(reply));
    }

    /// <summary>Shows a cost and asks for confirmation. A script always agrees.</summary>
    private async Task<bool> AgreesAsync(string what, Func<string, string?, Task<string?>> ask)
    {
        shell.Output.Show(new Text($"{what}\n"));
        return await ask("Type 'yes' to continue:", "yes") == "yes";
    }

    /// <summary>Adds up the current cancellation fees for each currency.</summary>
    private static Money[] Fees(CostsReply costs, int? leg) =>
    [
        .. costs.Legs.Where(each => leg is null || each.Leg.Number == leg)
            .Select(each => each.CancelNow).OfType<Money>()
            .GroupBy(each => each.Currency)
            .Select(group => new Money(group.Sum(each => each.Amount), group.Key))
            .Where(each => each.Amount > 0),
    ];

    private async Task<CarResult> ChangeAsync(
        Func<CancellationToken, Task<Reply>> ask, CancellationToken stop)
    {
        Reply reply = await CarAnswers.GetAsync(Car, ask, TimeSpan.Zero, stop);
        if (reply.Ok && reply.TryRead(out ReservationBody? left, out _))
        {
            shell.Trips.Update(left);
            shell.Output.Show(CarTables.Trips([left]));
        }

        return CarResult.Of(reply);
    }

    /// <summary>Finds the trip on the waiting list, also one from an earlier run.</summary>
    private async Task<TripId?> WaitingAsync(CancellationToken stop)
    {
        if (shell.Trips.Waiting is null && Car.Open is not null)
        {
            await shell.HistoryAsync(false, stop);
        }

        return shell.Trips.Waiting;
    }
}
