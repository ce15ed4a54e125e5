using System.Text.Json;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Primitives;

namespace Tomada.Demo.Cars;

/// <summary>The commands by which a car drives and charges.</summary>
/// <param name="shell">Its other commands.</param>
/// <param name="isScript">Whether its driver goes on at once after each drive and charge.</param>
public sealed class CarMoves(CarShell shell, bool isScript)
{
    /// <summary>How long a drive waits to hear what was charged elsewhere, in wall time.</summary>
    private static readonly TimeSpan s_newsWait = TimeSpan.FromSeconds(5);

    /// <summary>Who comes to his plug so much before his window waits for it.</summary>
    private static readonly TimeSpan s_earlyMax = TimeSpan.FromMinutes(15);

    // When the last drive or charge of a script ended. The next one begins then: where the clock
    // is fast, the moment that a busy machine takes between two lines would be an hour.
    private Timestamp? _goesOnFrom;

    private CarClient Car => shell.Car;

    private Timestamp Now => _goesOnFrom ?? Car.Clock.Now;

    /// <summary>The whole rest of the trip, or only its next drive.</summary>
    public async Task<CarResult> DriveAsync(bool isOne, bool skipCharge, CancellationToken stop)
    {
        await HearNewsAsync(stop);
        KeptTrip trip = shell.RequireTrip();
        KeptTrip journey = Car.Journey ?? trip;
        if (trip.NextCharge is { } due)
        {
            if (skipCharge)
            {
                Car.Skip(trip);
                journey = Car.FindTrip(journey.Trip) ?? journey;
                trip = Car.FindTrip(trip.Trip) is { } left && left.StepsDone < left.Steps
                    ? left
                    : journey;
            }
            else if (isOne || (journey.Plan ?? trip.Plan) is null)
            {
                throw CarShell.Refused(
                    $"a charge at {due.Evse} is next: 'charge', or drive --skip-charge");
            }
        }

        trip = isOne || journey.Plan is null ? trip : journey;
        if (trip.NextDrive is null && (isOne || trip.Plan is null))
        {
            return CarResult.Done;
        }

        return await MoveAsync(
            isOne ? "driving" : "driving and charging",
            async from => isOne
                ? (await Car.StepAsync(trip, stop, from)).At
                : await Car.DriveAsync(trip, stop, from));
    }

    /// <summary>The charge that is next.</summary>
    public async Task<CarResult> ChargeAsync(CancellationToken stop)
    {
        await HearNewsAsync(stop);
        KeptTrip trip = shell.RequireTrip();
        ReservedLegBody leg = trip.NextCharge ?? throw CarShell.Refused(
            $"a drive to {trip.NextDrive!.To} is next: the car is not at a reserved plug");
        CarResult charged = await MoveAsync(
            $"charging at {leg.Evse}", async from => (await Car.StepAsync(trip, stop, from)).At);
        return charged.Ok || Now < leg.Window.Until ? charged : charged with
        {
            Advice = $"Its time is over. 'charge {leg.Evse}' asks for the plug anew; "
                + "drive --skip-charge leaves the stop out.",
        };
    }

    /// <summary>Charges at the plug where the car stands, reserved for it or not.</summary>
    /// <param name="evse">Of any company.</param>
    /// <param name="energyWh">Default: until the battery is full.</param>
    /// <param name="plug">Its number, where plugs differ in price; default: any.</param>
    /// <param name="stop">Stops it.</param>
    public async Task<CarResult> ChargeNowAsync(
        EvseId evse, long? energyWh, int? plug, CancellationToken stop)
    {
        if (Car.Trip is { NextCharge: { } due } trip && due.Evse == evse)
        {
            if (Now >= due.Window.Until)
            {
                Car.Skip(trip);
            }
            else if (Car.Journey?.Plan is not null || Now.Plus(s_earlyMax) >= due.Window.From)
            {
                // A plan has brought the car here, or its time is near.
                return await ChargeAsync(stop);
            }
        }

        long wanted = energyWh ?? Math.Max(
            1_000, (long)shell.Config.Vehicle.WhAt(1_000) - Car.EnergyWh);
        CarResult asked = await shell.ReserveNowAsync(evse, wanted, plug, stop);
        if (!asked.Ok)
        {
            return asked;
        }

        // It stands at the plug, whatever it did before.
        _goesOnFrom = null;
        return await ChargeAsync(stop);
    }

    /// <summary>The driver stands and waits: what he does next begins when he does it.</summary>
    public void Linger() => _goesOnFrom = null;

    /// <summary>
    /// A stop that was charged by its code, or after the car was switched off, is behind it. Who is
    /// not connected goes on with what he knows.
    /// </summary>
    private async Task HearNewsAsync(CancellationToken stop)
    {
        if (Car.Trip is null || !Car.IsConnected)
        {
            return;
        }

        using CancellationTokenSource limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(s_newsWait);
        try
        {
            await Car.HistoryAsync(limit.Token);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            // The plug says no where a stop is used up.
        }
    }

    private async Task<CarResult> MoveAsync(string what, Func<Timestamp?, Task<Timestamp>> move)
    {
        try
        {
            Timestamp ended = await shell.Voice.WorkingAsync(what, () => move(_goesOnFrom));
            _goesOnFrom = isScript ? ended : null;
            return CarResult.Done with
            {
                Body = JsonSerializer.SerializeToElement(new Dictionary<string, object?>
                {
                    ["socPermille"] = Car.SocPermille,
                    ["place"] = Car.Place,
                }),
            };
        }
        catch (DriveFailedException failed)
        {
            return CarResult.Fail(failed.Message);
        }
    }
}
