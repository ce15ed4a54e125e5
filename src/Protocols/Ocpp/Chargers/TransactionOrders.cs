using Tomada.Devices;

namespace Tomada.Ocpp;

/// <summary>
/// Sends and repeats the requests for a transaction: to stop, and to report a reading. The caller
/// serializes access.
/// </summary>
internal sealed class TransactionOrders(ChargerParts parts)
{
    private const int StopsPerTimeout = 3;

    private readonly Dictionary<int, Stopping> _stopping = [];
    private readonly Dictionary<int, TaskCompletionSource<RemoteResult>> _stopResults = [];
    private readonly Dictionary<int, DateTimeOffset> _readingAskedAt = [];
    private readonly Dictionary<int, DateTimeOffset> _statusAskedAt = [];

    private DateTimeOffset Now => parts.Wall.GetUtcNow();

    /// <summary>Requests a stop. Energy counts until the charging station reports it.</summary>
    public void Stop(OcppTransaction transaction)
    {
        if (_stopping.TryAdd(transaction.Number, new Stopping(Now, Now)) && !transaction.IsHalted)
        {
            SendAwaitedStop(transaction);
        }
    }

    /// <summary>Returns the response to a stop. One that has failed is sent again.</summary>
    public Task<RemoteResult> WaitForStopAsync(OcppTransaction? open)
    {
        if (open is not { IsHalted: false })
        {
            return Task.FromResult(RemoteResult.Accepted);
        }

        if (HasStopFailed(open.Number))
        {
            SendAwaitedStop(open);
        }

        return StopResultOf(open.Number).Task;
    }

    public bool IsStopping(int number) => _stopping.ContainsKey(number);

    /// <summary>Returns true if the station was online for the whole time to stop.</summary>
    public bool IsOverdue(int number) =>
        _stopping.TryGetValue(number, out Stopping? stopping)
        && parts.Contact.OnlineSince(stopping.Since) > parts.Patience.LastWordMax;

    /// <summary>Repeats a stop request after a pause or a reconnection.</summary>
    public void RepeatStop(OcppTransaction transaction)
    {
        if (_stopping.TryGetValue(transaction.Number, out Stopping? stopping)
            && (stopping.SentAt < parts.Contact.ConnectedAt
                || Now > StopDueAt(transaction.Number)))
        {
            _stopping[transaction.Number] = stopping with { SentAt = Now };
            SendAwaitedStop(transaction);
        }
    }

    /// <summary>Returns when a stop request is repeated, or null if there is none.</summary>
    public DateTimeOffset? StopDueAt(int number) =>
        _stopping.GetValueOrDefault(number)?.SentAt
        + (parts.Patience.LastWordMax / StopsPerTimeout);

    /// <summary>Requests a reading if the last one is too old.</summary>
    /// <param name="transaction">An open transaction.</param>
    /// <param name="dueAt">When the planned energy can have been delivered, if there is a plan.
    /// </param>
    public void AskIfDue(OcppTransaction transaction, DateTimeOffset? dueAt)
    {
        DateTimeOffset askedAt = _readingAskedAt.GetValueOrDefault(transaction.Number);
        bool isPlanDue = dueAt <= Now && askedAt < transaction.HeardAt
            && Now - askedAt > OcppLimits.ReadingPauseMin;
        if (isPlanDue || Now > ReadingDueAt(transaction))
        {
            AskForReading(transaction);
        }
    }

    /// <summary>Returns when the last reading, and the last request for one, are too old.</summary>
    public DateTimeOffset ReadingDueAt(OcppTransaction transaction) =>
        Later(transaction.HeardAt, _readingAskedAt.GetValueOrDefault(transaction.Number))
        + parts.Patience.ReadingAsked;

    /// <summary>Returns the same for the status of a parked car's connector.</summary>
    public DateTimeOffset StatusDueAt(int connector, DateTimeOffset heardAt) =>
        Later(heardAt, _statusAskedAt.GetValueOrDefault(connector)) + parts.Patience.ParkingAsked;

    public void AskForReading(OcppTransaction transaction)
    {
        _readingAskedAt[transaction.Number] = Now;
        parts.Tell("reading", version => version.Trigger("MeterValues", transaction.Connector));
    }

    /// <summary>Requests the status of a parked car's connector if the last one is too old.
    /// </summary>
    public void AskForStatusIfDue(int connector, DateTimeOffset heardAt)
    {
        if (parts.IsConnected && Now > StatusDueAt(connector, heardAt))
        {
            _statusAskedAt[connector] = Now;
            parts.Tell("status", version => version.Trigger("StatusNotification", connector));
        }
    }

    /// <summary>Returns true if a status may be the response to a request.</summary>
    public bool WasAsked(ConnectorStatusAt status) =>
        status.HeardAt - parts.Contact.StatusAskedAt < OcppLimits.QuietCallMax
        || (status.HeardAt - _statusAskedAt.GetValueOrDefault(status.Connector)
            is { Ticks: >= 0 } wait && wait < OcppLimits.QuietCallMax);

    /// <summary>Returns true if the only recent request for a status was for this connector.
    /// </summary>
    public bool WasAskedOnce(ConnectorStatusAt status) =>
        status.HeardAt - parts.Contact.StatusAskedAt >= OcppLimits.QuietCallMax
        && _statusAskedAt.Where(each => status.HeardAt - each.Value < OcppLimits.QuietCallMax)
            .Select(each => each.Key).SequenceEqual([status.Connector]);

    /// <summary>Ends the requests for a transaction that is over.</summary>
    public void Forget(int number, bool hasStopped = false)
    {
        _stopping.Remove(number);
        _readingAskedAt.Remove(number);
        if (_stopResults.Remove(number, out TaskCompletionSource<RemoteResult>? result))
        {
            result.TrySetResult(hasStopped ? RemoteResult.Accepted : RemoteResult.Unknown);
        }
    }

    /// <summary>Requests a stop once.</summary>
    public void SendStop(OcppTransaction transaction) =>
        parts.Tell("stop", version => version.Stop(transaction));

    private static DateTimeOffset Later(DateTimeOffset one, DateTimeOffset other) =>
        one > other ? one : other;

    private bool HasStopFailed(int number) =>
        StopResultOf(number).Task is { IsCompleted: true } sent
        && sent.Result != RemoteResult.Accepted;

    private void SendAwaitedStop(OcppTransaction transaction)
    {
        if (StopResultOf(transaction.Number).Task.IsCompleted)
        {
            _stopResults.Remove(transaction.Number);
        }

        _ = SendAsync(StopResultOf(transaction.Number));

        async Task SendAsync(TaskCompletionSource<RemoteResult> result) =>
            result.TrySetResult(StartOrders.ResultOf(await parts
                .TellAsync("stop", version => version.Stop(transaction)).ConfigureAwait(false)));
    }

    private TaskCompletionSource<RemoteResult> StopResultOf(int number)
    {
        _stopResults.TryAdd(number, new(TaskCreationOptions.RunContinuationsAsynchronously));
        return _stopResults[number];
    }

    private sealed record Stopping(DateTimeOffset Since, DateTimeOffset SentAt);
}
