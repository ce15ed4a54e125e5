using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>Sends commands to the EVSEs of the company's backends, from any thread.</summary>
internal interface ICpoBackend : ICpoStations
{
    /// <summary>Returns whether a backend operates the EVSE.</summary>
    bool Operates(EvseId evse);

    /// <summary>Stops a session, also one that has no authorization.</summary>
    Task<OrderResult> StopSessionAsync(MessageId session, CancellationToken ct);

    /// <summary>Unlocks a connector, if its latest session belongs to the eMSP.</summary>
    Task<OrderResult> UnlockAsync(CompanyId home, UnlockCall call, CancellationToken ct);
}

/// <summary>Sends each command to the EVSE's backend if it has one, or else to its station.
/// </summary>
internal sealed class StationRouter(ICpoStations stations) : ICpoStations
{
    /// <summary>Null while the company has no backend.</summary>
    public ICpoBackend? Backend
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    public Task<OrderResult> StartAsync(StartCommand command, CancellationToken ct) =>
        For(command.Evse).StartAsync(command, ct);

    public Task<OrderResult> StopAsync(StopCommand command, CancellationToken ct) =>
        For(command.Evse).StopAsync(command, ct);

    public Task<OrderResult> StopLegAsync(LegId leg, StopCommand command, CancellationToken ct) =>
        For(command.Evse).StopLegAsync(leg, command, ct);

    public Task<OrderResult> StopSessionAsync(MessageId session, CancellationToken ct) =>
        Backend?.StopSessionAsync(session, ct) ?? Task.FromResult(
            CpoParts.Rejected(ReplyCode.Unavailable, "the CPO's backend is not connected"));

    private ICpoStations For(EvseId evse) =>
        Backend is { } backend && backend.Operates(evse) ? backend : stations;
}
