using Tomada.DeviceApi;
using Tomada.Devices;

namespace Tomada.Ocpp;

/// <summary>The status that a charging station reported for one connector.</summary>
/// <param name="Connector">The connector number in OCPP 1.6, or the EVSE number in 2.0.1. 0 is the
/// whole station.</param>
/// <param name="ConnectorId">The connector within the EVSE in OCPP 2.0.1. Null in 1.6.</param>
/// <param name="State">The status.</param>
/// <param name="Error">The station's description of a fault.</param>
/// <param name="Since">When the status began, by the gateway's clock.</param>
/// <param name="HeardAt">When the gateway received it.</param>
internal sealed record ConnectorStatusAt(
    int Connector, int? ConnectorId, ConnectorState State, string? Error, DateTimeOffset Since,
    DateTimeOffset HeardAt)
{
    /// <summary>Whether a car was plugged in when the fault began.</summary>
    public bool FaultedWithCar { get; init; }

    /// <inheritdoc cref="StatusReport.HasErrorCode"/>
    public bool HasErrorCode { get; init; }

    /// <summary>Since when the gateway has missed no status of this connector.</summary>
    public DateTimeOffset WatchedSince { get; init; }

    public bool IsCharging => State is ConnectorState.Charging or ConnectorState.SuspendedEV
        or ConnectorState.SuspendedEVSE;

    /// <summary>Whether a car is plugged in.</summary>
    public bool IsOccupied =>
        IsCharging || State is ConnectorState.Preparing or ConnectorState.Finishing;

    public bool IsFaulted => State == ConnectorState.Faulted;

    /// <summary>Combines the statuses of an EVSE's connectors into the EVSE's status.</summary>
    /// <param name="station">The status of the whole station, if it has reported one.</param>
    /// <param name="own">The EVSE's connectors. Null for one that has not reported.</param>
    /// <param name="isInUse">Whether a transaction is open at a connector number.</param>
    public static SocketReport Combine(
        ConnectorStatusAt? station, IReadOnlyList<ConnectorStatusAt?> own, Func<int, bool> isInUse)
    {
        ConnectorStatusAt? broken = FaultOf(own, isInUse);
        bool isOff = station?.State == ConnectorState.Unavailable
            || own.All(each => each?.State is ConnectorState.Unavailable or ConnectorState.Faulted);
        return new SocketReport(DescribeFault(broken), isOff && broken is null, own.Max(PhaseOf))
        {
            Warning = DescribeFault(station),
        };
    }

    private static string? DescribeFault(ConnectorStatusAt? status) => status switch
    {
        not { IsFaulted: true } => null,
        { Error.Length: > 0 } => status.Error,
        _ => "Faulted",
    };

    /// <summary>An EVSE is faulted if all its connectors are, or the one in use is.</summary>
    private static ConnectorStatusAt? FaultOf(
        IReadOnlyList<ConnectorStatusAt?> own, Func<int, bool> isInUse)
    {
        if (own.All(each => each is { IsFaulted: true }))
        {
            return own[0];
        }

        // In OCPP 2.0.1 the connectors of an EVSE share its number, so the car identifies the one.
        return own.FirstOrDefault(each => each is { IsFaulted: true }
            && (each.ConnectorId is null || each.FaultedWithCar)
            && isInUse(each.Connector));
    }

    /// <summary>A car blocks the EVSE even if it charges without a transaction.</summary>
    private static TransactionPhase PhaseOf(ConnectorStatusAt? status) => status switch
    {
        { State: ConnectorState.Finishing } => TransactionPhase.Finishing,
        { IsOccupied: true } => TransactionPhase.EvConnected,
        _ => TransactionPhase.Idle,
    };
}
