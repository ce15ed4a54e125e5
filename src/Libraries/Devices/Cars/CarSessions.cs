using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>Starts, stops and lists a driver's sessions at any member's EVSE.</summary>
public sealed class CarSessions
{
    private readonly CarClient _car;
    private readonly CarRequests _requests;
    private readonly CarOptions _options;

    internal CarSessions(CarClient car, CarRequests requests, CarOptions options) =>
        (_car, _requests, _options) = (car, requests, options);

    /// <summary>Asks the station to start. The reply's data is a <see cref="StartReply"/>.
    /// </summary>
    public Task<Reply> StartAsync(StartRequest request, CancellationToken ct) =>
        _requests.AskAsync(RequestOp.Start, request, ct);

    /// <summary>Stops a session, or cancels an ad hoc session that has not started.</summary>
    public Task<Reply> StopAsync(StopRequest request, CancellationToken ct) =>
        _requests.AskAsync(RequestOp.Stop, request, ct);

    /// <summary>Lists the latest sessions. The reply's data is a <see cref="SessionsReply"/>.
    /// </summary>
    public Task<Reply> ListAsync(CancellationToken ct) =>
        _requests.AskAsync(RequestOp.Sessions, new SessionsRequest(), ct);

    /// <summary>
    /// After a remote start, plugs in and charges until the battery is full or the station stops.
    /// It does nothing at a station that is not simulated on this machine.
    /// </summary>
    /// <param name="evse">The EVSE.</param>
    /// <param name="leg">The reservation that the start uses, if any.</param>
    /// <param name="ct">Pulls the plug.</param>
    /// <exception cref="DriveFailedException">The station rejected the plug.</exception>
    public Task PlugIfSimulatedAsync(EvseId evse, LegId? leg, CancellationToken ct)
    {
        if (_options.Connect is null && CableFolder.Find(_options.CableFolder, evse) is null)
        {
            return Task.CompletedTask;
        }

        if (leg is not { } reserved)
        {
            long missingWh = (long)_options.Vehicle.WhAt(1_000) - _car.EnergyWh;
            return _car.PlugAsync(evse, Math.Max(1, missingWh), ct);
        }

        return _car.FindTrip(reserved.Trip) is { } trip && trip.NextCharge?.Leg == reserved
            ? _car.StepAsync(trip, ct)
            : throw new DriveFailedException(
                $"The simulated car is not at {evse}. Use 'drive' first, then 'charge'.");
    }
}
