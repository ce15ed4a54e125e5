using System.Text.Json.Nodes;
using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Primitives;

namespace Tomada.Demo.Cars;

/// <summary>Implements the <c>drive</c> and <c>charge</c> commands.</summary>
/// <param name="shell">The shell.</param>
/// <param name="isScript">Whether each step begins exactly when the previous one ended.</param>
public sealed class CarMoves(CarShell shell, bool isScript)
{
    /// <summary>How long a drive waits for the trip's latest state, in wall time.</summary>
    private static readonly TimeSpan s_refreshTimeout = TimeSpan.FromSeconds(5);

    /// <summary>A driver who is at most this early waits for the reserved window.</summary>
    private static readonly TimeSpan s_earlyMax = TimeSpan.FromMinutes(15);

    // When the last drive or charge of a script ended. The next one begins then, because on a
    // fast clock a busy machine's pause between two lines would be an hour.
    private Timestamp? _resumeAt;

    private CarClient Car => shell.Car;

    private Timestamp Now => _resumeAt ?? Car.Clock.Now;

    /// <summary>Drives the rest of the trip, or only to the next stop.</summary>
    public async Task<CarResult> DriveAsync(bool isOne, bool skipCharge, CancellationToken stop)
    {
        await RefreshAsync(stop);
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
                    $"The next step is to charge at {due.Evse}. Use 'charge' or "
                    + "'drive --skip-charge'.");
            }
        }

        trip = isOne || journey.Plan is null ? trip : journey;
        if (trip.NextDrive is null && (isOne || trip.Plan is null))
        {
            return CarResult.Done;
        }

        return await MoveAsync(
            isOne ? "Driving" : "Driving and charging",
            async from => isOne
                ? (await Car.StepAsync(trip, stop, from)).At
                : await Car.DriveAsync(trip, stop, from));
    }

    /// <summary>Charges at the next reserved stop.</summary>
    public async Task<CarResult> ChargeAsync(CancellationToken stop, bool isUntilFull = false)
    {
        await RefreshAsync(stop);
        KeptTrip trip = shell.RequireTrip();
        ReservedLegBody leg = trip.NextCharge ?? throw CarShell.Refused(
            $"The car is not at a reserved stop. Use 'drive' to go to {trip.NextDrive!.To}.");
        if (isUntilFull)
        {
            await Car.Clock.WaitUntilAsync(leg.Window.From, stop);
            StartRequest start = new(leg.Evse, Leg: leg.Leg, UntilFull: true);
            Reply reply = await CarAnswers.GetAsync(
                Car, limit => Car.Sessions.StartAsync(start, limit), TimeSpan.Zero, stop);
            if (!reply.Ok)
            {
                return CarResult.Of(reply) with { Advice = "Use 'charge' without --until-full." };
            }
        }

        CarResult charged = await MoveAsync(
            $"Charging at {leg.Evse}", async from => (await Car.StepAsync(trip, stop, from)).At);
        return charged.Ok || Now < leg.Window.Until ? charged : charged with
        {
            Advice = $"The reservation has ended. Use 'charge {leg.Evse}' to charge anyway, or "
                + "'drive --skip-charge' to skip the stop.",
        };
    }

    /// <summary>Charges at an EVSE now, with or without a reservation.</summary>
    /// <param name="evse">An EVSE of any company.</param>
    /// <param name="energyWh">Default: until the battery is full.</param>
    /// <param name="plug">The connector number, if prices differ; default: any.</param>
    /// <param name="isUntilFull">Whether the session may pass the reserved energy and time.</param>
    /// <param name="stop">Stops it.</param>
    public async Task<CarResult> ChargeNowAsync(
        EvseId evse, long? energyWh, int? plug, bool isUntilFull, CancellationToken stop)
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
                return await ChargeAsync(stop, isUntilFull);
            }
        }

        long wanted = energyWh ?? Math.Max(
            1_000, (long)shell.Config.Vehicle.WhAt(1_000) - Car.EnergyWh);
        CarResult asked = await shell.ReserveNowAsync(evse, wanted, plug, isUntilFull, stop);
        if (!asked.Ok)
        {
            return asked;
        }

        // The car is at the EVSE now, whatever it did before.
        _resumeAt = null;
        return await ChargeAsync(stop);
    }

    /// <summary>Lets time pass: the next step begins when its command is given.</summary>
    public void Linger() => _resumeAt = null;

    /// <summary>
    /// Fetches the trip's state, to skip stops that were charged without this shell. An offline
    /// car continues with the state that it has.
    /// </summary>
    private async Task RefreshAsync(CancellationToken stop)
    {
        if (Car.Trip is null || !Car.IsConnected)
        {
            return;
        }

        using CancellationTokenSource timeout = new(s_refreshTimeout, Car.Clock.Wall);
        using CancellationTokenSource limit =
            CancellationTokenSource.CreateLinkedTokenSource(stop, timeout.Token);
        try
        {
            await Car.HistoryAsync(limit.Token);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            // The station rejects a stop that is already used.
        }
    }

    private async Task<CarResult> MoveAsync(string what, Func<Timestamp?, Task<Timestamp>> move)
    {
        try
        {
            Timestamp ended = await shell.Output.WorkingAsync(what, () => move(_resumeAt));
            _resumeAt = isScript ? ended : null;
            return CarResult.Of(new JsonObject
            {
                ["socPermille"] = Car.SocPermille,
                ["place"] = Car.Place,
            });
        }
        catch (DriveFailedException failed)
        {
            return CarResult.Fail(failed.Message);
        }
    }
}
