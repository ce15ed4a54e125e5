using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>Sends commands to this company's charging stations, from any thread.</summary>
internal interface ICpoStations
{
    /// <summary>Starts a session if the EVSE is free or reserved for it.</summary>
    Task<OrderResult> StartAsync(StartCommand command, CancellationToken ct);

    /// <summary>Stops a session. The code is UNAVAILABLE if the station did not respond.</summary>
    Task<OrderResult> StopAsync(StopCommand command, CancellationToken ct);

    /// <summary>Stops a reserved session, unless its station shows that it has ended.</summary>
    Task<OrderResult> StopLegAsync(LegId leg, StopCommand command, CancellationToken ct);
}

/// <summary>Sends commands to the EVSEs of the company's backends, from any thread.</summary>
internal interface ICpoBackend : ICpoStations
{
    /// <summary>Returns whether a backend operates the EVSE.</summary>
    bool Operates(EvseId evse);

    /// <summary>Stops a session, also one that has no authorization. It waits only briefly, and
    /// the code is PENDING if the backend has the command but no result yet.</summary>
    Task<OrderResult> StopSessionAsync(MessageId session, CancellationToken ct);

    /// <summary>Unlocks a connector, if its latest session belongs to the eMSP.</summary>
    Task<OrderResult> UnlockAsync(CompanyId home, UnlockCall call, CancellationToken ct);
}

/// <summary>Sends each command to the EVSE's backend if it has one, or else to its station.
/// </summary>
internal sealed class StationRouter : ICpoStations
{
    /// <summary>Null until the node serves its charging stations.</summary>
    public ICpoStations? Stations
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    /// <summary>Null while the company has no backend.</summary>
    public ICpoBackend? Backend
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    public Task<OrderResult> StartAsync(StartCommand command, CancellationToken ct) =>
        For(command.Evse)?.StartAsync(command, ct) ?? NotReady();

    public Task<OrderResult> StopAsync(StopCommand command, CancellationToken ct) =>
        For(command.Evse)?.StopAsync(command, ct) ?? NotReady();

    public Task<OrderResult> StopLegAsync(LegId leg, StopCommand command, CancellationToken ct) =>
        For(command.Evse)?.StopLegAsync(leg, command, ct) ?? NotReady();

    public Task<OrderResult> StopSessionAsync(MessageId session, CancellationToken ct) =>
        Backend?.StopSessionAsync(session, ct) ?? Task.FromResult(
            OrderResult.Rejected(ReplyCode.Unavailable, "the CPO's backend is not connected"));

    private static Task<OrderResult> NotReady() => Task.FromResult(
        OrderResult.Rejected(ReplyCode.Unavailable, "the CPO's node is starting; try again"));

    private ICpoStations? For(EvseId evse) =>
        Backend is { } backend && backend.Operates(evse) ? backend : Stations;
}
