using System.Collections.Immutable;

namespace Tomada.Ocpp;

/// <summary>A TransactionEvent of OCPP 2.0.1. Most fields are sent only when they change.</summary>
/// <param name="Name">The charging station's transaction ID.</param>
/// <param name="Type">Started, Updated or Ended.</param>
/// <param name="At">By the charging station's clock.</param>
/// <param name="Readings">The oldest first.</param>
internal sealed record TransactionEvent(
    string Name, string? Type, DateTimeOffset? At, ImmutableArray<MeterSample> Readings)
{
    public long? SeqNo { get; init; }

    public bool IsOffline { get; init; }

    public string? Trigger { get; init; }

    public string? ChargingState { get; init; }

    public int? Evse { get; init; }

    public int? ConnectorId { get; init; }

    public string? Token { get; init; }

    public int? RemoteStartId { get; init; }

    /// <summary>Present if the transaction has ended.</summary>
    public StopReport? Stop { get; init; }

    public bool IsCharging => ChargingState == "Charging";

    /// <summary>Whether it reports the end of the authorization.</summary>
    public bool IsStopTrigger => Trigger is "RemoteStop" or "StopAuthorized" or "Deauthorized"
        or "EnergyLimitReached" or "TimeLimitReached";

    /// <summary>Whether it reports a new authorization.</summary>
    public bool IsStartTrigger => Trigger is "Authorized" or "RemoteStart";
}

/// <summary>The position of a transaction in its sequence of events.</summary>
/// <param name="SeqNo">The highest sequence number so far.</param>
/// <param name="NewestAt">The timestamp of that event.</param>
/// <param name="StartedAt">The timestamp of the Started event, if it has arrived.</param>
internal sealed record EventSequence(
    long? SeqNo = null, DateTimeOffset? NewestAt = null, DateTimeOffset? StartedAt = null)
{
    /// <summary>
    /// Returns true unless an event is a repeat or was overtaken. The timestamp decides if a
    /// charging station does not count, or starts counting again after a restart.
    /// </summary>
    public bool IsNewest(TransactionEvent next) =>
        SeqNo is null || next.SeqNo > SeqNo || next.At > NewestAt || next.At is null;

    public EventSequence With(TransactionEvent next) => new(
        IsNewest(next) ? next.SeqNo : SeqNo,
        IsNewest(next) ? next.At : NewestAt,
        StartedAt ?? (next.Type == "Started" ? next.At : null));
}

/// <summary>
/// The events of an OCPP 2.0.1 transaction that cannot become a session yet, because its token or
/// its EVSE has not arrived.
/// </summary>
/// <param name="Name">The charging station's transaction ID.</param>
/// <param name="Events">Its position in the sequence of events.</param>
/// <param name="Readings">The readings so far, the oldest first.</param>
internal sealed record PendingTransaction(
    string Name, EventSequence Events, ImmutableArray<MeterSample> Readings)
{
    /// <summary>The ID of the session that it will become.</summary>
    public Guid Session { get; init; } = Guid.CreateVersion7();

    public int? Evse { get; init; }

    public int? ConnectorId { get; init; }

    public string? Token { get; init; }

    public int? RemoteStartId { get; init; }

    public string? ChargingState { get; init; }

    /// <summary>The timestamp of the latest event that brought a token, EVSE or power.</summary>
    public DateTimeOffset? ReadyAt { get; init; }

    public bool IsOffline { get; init; }

    public StopReport? Stop { get; init; }

    /// <summary>When its last event arrived.</summary>
    public DateTimeOffset HeardAt { get; init; }

    /// <summary>Returns the register before any energy flowed, if it is known.</summary>
    public RegisterValue? FirstRegister() =>
        Readings.FirstOrDefault(each => each.Begin is not null)?.Begin
        ?? Readings.FirstOrDefault(each => each.Register is not null)?.Register;

    /// <summary>Returns true if the readings show that energy has flowed.</summary>
    public bool HasMoved() => FirstRegister() is { } first
        && Readings.Any(each => each.Register?.Wh > first.Wh + OcppLimits.StandbyWh);

    /// <summary>Adds an event, in any order.</summary>
    public PendingTransaction With(TransactionEvent next, DateTimeOffset now)
    {
        bool isNewest = Events.IsNewest(next);
        bool isStep = (Token is null && RemoteStartId is null
                && (next.Token is not null || next.RemoteStartId is not null))
            || (Evse is null && next.Evse is not null)
            || (next.IsCharging && ChargingState != "Charging");
        MeterSample[] all = [.. Readings.Concat(next.Readings).OrderBy(each => each.At)];
        return this with
        {
            Events = Events.With(next),
            Readings = all.Length > OcppLimits.PendingReadingsMax
                ? [all[0], .. all[^(OcppLimits.PendingReadingsMax - 1)..]]
                : [.. all],
            Evse = Evse ?? next.Evse,
            ConnectorId = ConnectorId ?? next.ConnectorId,
            Token = isNewest ? next.Token ?? Token : Token ?? next.Token,
            RemoteStartId = next.RemoteStartId ?? RemoteStartId,
            ChargingState = isNewest ? next.ChargingState ?? ChargingState : ChargingState,
            ReadyAt = isStep && next.Stop is null && !(next.At < ReadyAt) ? next.At : ReadyAt,
            IsOffline = next.IsOffline || !isNewest,
            Stop = Stop ?? next.Stop,
            HeardAt = now,
        };
    }
}
