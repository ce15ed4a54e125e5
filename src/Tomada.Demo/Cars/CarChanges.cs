using Spectre.Console;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Primitives;

namespace Tomada.Demo.Cars;

/// <summary>What a driver changes of a reserved trip; he is told before what it costs.</summary>
public sealed class CarChanges(CarShell shell)
{
    private CarClient Car => shell.Car;

    /// <summary>Takes back the trip, or one stop of it.</summary>
    /// <param name="leg">Its number; null for all that is left.</param>
    /// <param name="ask">Asks the driver whether he wants what costs something; a script is asked
    /// nothing.</param>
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
            && !await AgreesAsync($"this costs up to {string.Join(" and ", fees)}", ask))
        {
            return CarResult.Fail("nothing was taken back");
        }

        return await ChangeAsync(
            limit => Car.CancelAsync(trip, leg, limit, () => shell.Voice.Pending("cancel")), stop);
    }

    /// <summary>What is replaced is taken back, which may cost what a cancel does.</summary>
    /// <param name="leg">Its number; null for all that is left.</param>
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
            $"giving up what it replaces costs up to {string.Join(" and ", fees)}", ask);
    }

    /// <summary>The trip on the waiting list takes nothing for a while.</summary>
    public async Task<CarResult> SnoozeAsync(int minutes, CancellationToken stop) =>
        await WaitingAsync(stop) is { } trip
            ? await ChangeAsync(limit => Car.SnoozeAsync(trip, minutes * 60_000L, limit), stop)
            : throw CarShell.Refused("no trip of this car waits: 'reserve --wait' lets one");

    /// <summary>A longer stop.</summary>
    /// <param name="more">How much longer.</param>
    /// <param name="number">Which; default: the one that is next.</param>
    /// <param name="energyWh">All that shall flow; default: in proportion.</param>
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
            ?? throw CarShell.Refused($"the trip has no stop {number}");
        Timestamp until = leg.Window.Until.Plus(more);
        (CostsReply? costs, _) = await CostsAsync(trip.Trip, stop);
        MoreBody? offer = costs?.Legs.FirstOrDefault(each => each.Leg == leg.Leg)?.More
            .FirstOrDefault(each => each.Until >= until);
        if (offer is not null && energyWh is null
            && !await AgreesAsync($"this stop can cost up to {offer.AtMost} more then", ask))
        {
            return CarResult.Fail("the stop is as it was");
        }

        Reply reply = await CarAnswers.GetAsync(
            Car,
            limit => Car.ExtendAsync(leg.Leg, until, energyWh, limit),
            TimeSpan.Zero,
            stop);
        if (reply.Ok && Car.FindTrip(trip.Trip) is { } longer)
        {
            shell.Voice.Show(CarTables.Legs(longer.Legs));
        }

        return CarResult.Of(reply);
    }

    /// <summary>What can still be done, and what each thing costs.</summary>
    public async Task<CarResult> ShowCostsAsync(CancellationToken stop)
    {
        (CostsReply? costs, CarResult asked) = await CostsAsync(shell.RequireTrip().Trip, stop);
        if (costs is not null)
        {
            shell.Voice.Show(CarTables.Costs(costs));
        }

        return asked;
    }

    private int? NextStop()
    {
        KeptTrip trip = Car.Journey ?? shell.RequireTrip();
        return trip.Legs.FirstOrDefault(
            each => trip.StepsUntil(each.Leg.Number) > trip.StepsDone)?.Leg.Number;
    }

    /// <summary>Null when the company did not say it; then why.</summary>
    private async Task<(CostsReply? Costs, CarResult Asked)> CostsAsync(
        TripId trip, CancellationToken stop)
    {
        Reply reply = await CarAnswers.GetAsync(
            Car, limit => Car.CostsAsync(trip, limit), TimeSpan.Zero, stop);
        return (reply.TryRead(out CostsReply? costs, out _) ? costs : null, CarResult.Of(reply));
    }

    /// <summary>Says what it costs; a script agrees to what it asked for.</summary>
    private async Task<bool> AgreesAsync(string what, Func<string, string?, Task<string?>> ask)
    {
        shell.Voice.Show(new Text($"{what}\n"));
        return await ask("'yes' to go on", "yes") == "yes";
    }

    /// <summary>What canceling costs now, by currency; nothing where it is free.</summary>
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
            shell.Trips.Take(left);
            shell.Voice.Show(CarTables.Trips([left]));
        }

        return CarResult.Of(reply);
    }

    /// <summary>The trip that waits; asked for where an earlier program let it wait.</summary>
    private async Task<TripId?> WaitingAsync(CancellationToken stop)
    {
        if (shell.Trips.Waiting is null && Car.Open is not null)
        {
            await shell.HistoryAsync(false, stop);
        }

        return shell.Trips.Waiting;
    }
}
