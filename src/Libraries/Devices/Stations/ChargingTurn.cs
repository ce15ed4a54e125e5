using System.Net.Sockets;
using System.Threading.Channels;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>Limits the power of a running session, or ends its charging.</summary>
/// <param name="At">The ledger time from which it applies.</param>
/// <param name="PowerMaxW">0 suspends charging. Null stops it.</param>
/// <param name="Why">For the driver.</param>
/// <param name="Reason">The reason for the end, if it stops charging.</param>
internal sealed record PowerOrder(
    Timestamp At, int? PowerMaxW, string Why, SessionEndReason Reason = SessionEndReason.Fault)
{
    /// <summary>The new end and energy of an extended reservation.</summary>
    public (Timestamp Until, long EnergyWh)? Longer { get; init; }
}

/// <summary>
/// Follows one reserved session until the car is unplugged. A simulated car's lines are checked
/// here. A gateway has already checked its own, and only its Unplug line ends the session.
/// </summary>
internal sealed class ChargingTurn(
    SocketParts parts, IPlug plug, Reservation reservation, SignedSession session,
    StationSocket socket)
{
    private readonly Channel<PowerOrder> _orders =
        Channel.CreateBounded<PowerOrder>(ClientLimits.PowerOrdersMax);
    private readonly UnbilledSpan _unbilled = new();
    private Reservation _reservation = reservation;
    private PowerOrder? _overflow;
    private (Timestamp At, Task Ends)? _windowEnd;
    private bool _isHeldBack;
    private bool _isParked;
    private CableLine? _unplug;

    // This reason remains if the process is stopped.
    private SessionEndReason _reason = SessionEndReason.Fault;

    private bool IsComplete => session.EnergyWh >= _reservation.EnergyWh;

    private Timestamp Until => _reservation.Window.Until;

    private LedgerClock Clock => parts.Link.Clock;

    /// <summary>Limits or stops the session. An order that does not fit the queue stops it.
    /// </summary>
    public void Order(PowerOrder order)
    {
        if (order is { PowerMaxW: null, Reason: SessionEndReason.Fault })
        {
            _unbilled.Begin(order.At);
        }

        if (!_orders.Writer.TryWrite(order))
        {
            _overflow = order with { PowerMaxW = null };
        }
    }

    /// <summary>Bills no time from now on.</summary>
    public void EndParking()
    {
        _unbilled.Begin(Clock.Now);
        plug.EndParking();
    }

    /// <summary>Applies an extension of the reservation. A duplicate changes nothing.</summary>
    public void Extend(Timestamp until, long energyWh)
    {
        if ((until, energyWh) != (Until, _reservation.EnergyWh))
        {
            Order(new PowerOrder(Clock.Now, parts.Evse.PowerMaxW, "the stop was extended")
            {
                Longer = (until, energyWh),
            });
        }
    }

    /// <summary>
    /// The end is in the journal when this returns, unless the power was cut. The next start then
    /// continues or ends the session.
    /// </summary>
    public async Task RunAsync(CancellationToken ct)
    {
        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(ct);
        parts.Progress.Report(new StationEvent.SessionStarted(
            parts.Name, session.Id, parts.Evse.Id, session.EndAt));
        try
        {
            await plug.SendAsync(
                new CableLine(
                    CableKind.Started,
                    Secret: session.IsGateway ? Convert.ToHexStringLower(session.Secret) : null,
                    MaxPowerW: parts.Evse.PowerMaxW,
                    Session: session.Id.ToString(),
                    EnergyWh: _reservation.EnergyWh,
                    AtMs: session.EndAt.UnixMs),
                ct).ConfigureAwait(false);
            await FollowAsync(stop.Token).ConfigureAwait(false);
        }
        catch (Exception broken)
            when (!session.IsGateway && broken is IOException or SocketException)
        {
            _reason = SessionEndReason.Driver;
        }
        finally
        {
            await stop.CancelAsync().ConfigureAwait(false);
            if (!parts.Power.IsCut)
            {
                session.Close(_reason, _reservation, _unplug);
            }
        }
    }

    /// <summary>Reads until the car is unplugged or charging is stopped.</summary>
    private async Task FollowAsync(CancellationToken ct)
    {
        Task<CableLine?> read = plug.ReadAsync(ct);
        Task<bool> ordered = _orders.Reader.WaitToReadAsync(ct).AsTask();
        while (true)
        {
            await Task.WhenAny(read, WindowEndAsync(ct), ordered).ConfigureAwait(false);
            ct.ThrowIfCancellationRequested();
            PowerOrder? off = await ObeyAsync(ct).ConfigureAwait(false);
            if (off is null && !read.IsCompleted && WindowEndAsync(ct).IsCompletedSuccessfully)
            {
                off = new(Until, null, "the reservation has ended", SessionEndReason.WindowEnded);
            }

            if (off is not null)
            {
                await SwitchOffAsync(read, off, ct).ConfigureAwait(false);
                return;
            }

            ordered = ordered.IsCompleted ? _orders.Reader.WaitToReadAsync(ct).AsTask() : ordered;
            if (!read.IsCompleted)
            {
                continue;
            }

            CableLine? line = await read.ConfigureAwait(false);
            if (!Take(line))
            {
                _reason = line is null ? SessionEndReason.Driver : SessionEndReason.Fault;
                return;
            }

            if (line!.Kind == CableKind.Unplug)
            {
                _reason = ReasonOf(line, SessionEndReason.WindowEnded);
                return;
            }

            Report(line);
            read = plug.ReadAsync(ct);
        }
    }

    /// <summary>A car that left within its window was not stopped by the window's end.</summary>
    private SessionEndReason ReasonOf(CableLine unplug, SessionEndReason stoppedFor)
    {
        if (IsComplete)
        {
            return SessionEndReason.Complete;
        }

        return stoppedFor == SessionEndReason.WindowEnded && session.EndAt < Until
            ? unplug.Reason ?? SessionEndReason.Driver
            : stoppedFor;
    }

    /// <summary>Completes at the end of the window, which an extension can move.</summary>
    private Task WindowEndAsync(CancellationToken ct)
    {
        if (_windowEnd is not { } last || last.At != Until)
        {
            _windowEnd = (Until, Clock.WaitUntilAsync(Until, ct));
        }

        return _windowEnd.Value.Ends;
    }

    /// <summary>Passes limits on to the car. Returns the order to stop, if there is one.</summary>
    private async Task<PowerOrder?> ObeyAsync(CancellationToken ct)
    {
        while (_orders.Reader.TryRead(out PowerOrder? order))
        {
            if (order.PowerMaxW is not { } powerW)
            {
                return order;
            }

            CableLine limit = new(CableKind.Limit, AtMs: order.At.UnixMs, Why: order.Why);
            if (order.Longer is (var until, var energyWh))
            {
                _reservation = _reservation with
                {
                    Window = _reservation.Window with { Until = until },
                    EnergyWh = energyWh,
                };
                limit = limit with { EnergyWh = energyWh, UntilMs = until.UnixMs };
            }
            else
            {
                _isHeldBack = powerW == 0;
                if (_isHeldBack)
                {
                    _unbilled.Begin(order.At);
                }
                else
                {
                    _unbilled.End(order.At);
                }

                socket.Show(
                    _isHeldBack ? TransactionPhase.SuspendedEvse : TransactionPhase.Charging,
                    order.At);
            }

            await plug.SendAsync(limit with { MaxPowerW = _isHeldBack ? 0 : powerW }, ct)
                .ConfigureAwait(false);
        }

        return _overflow;
    }

    private async Task SwitchOffAsync(Task<CableLine?> read, PowerOrder off, CancellationToken ct)
    {
        _reason = off.Reason;
        if (off.Reason == SessionEndReason.WindowEnded && _isHeldBack)
        {
            _unbilled.End(off.At);
        }

        if (!_isParked)
        {
            await plug.SendAsync(
                new CableLine(CableKind.Stop, AtMs: off.At.UnixMs, Why: off.Why),
                ct).ConfigureAwait(false);
        }

        await (session.IsGateway ? AwaitUnplugAsync(read, ct) : AwaitLastLineAsync(read, off, ct))
            .ConfigureAwait(false);
    }

    /// <summary>
    /// Waits without a timeout. A charging station that was offline sends its readings when it is
    /// back, and a car that stays connected pays for parking.
    /// </summary>
    private async Task AwaitUnplugAsync(Task<CableLine?> read, CancellationToken ct)
    {
        for (CableLine? line = await read.ConfigureAwait(false); Take(line);
            line = await plug.ReadAsync(ct).ConfigureAwait(false))
        {
            if (line!.Kind == CableKind.Unplug)
            {
                _reason = ReasonOf(line, _reason);
                return;
            }

            Meter(line);
        }
    }

    /// <summary>
    /// Waits for a simulated car's energy at the time of the stop. Its earlier lines may be old if
    /// the clock is fast. A car that stays after its window parks until it is unplugged.
    /// </summary>
    private async Task AwaitLastLineAsync(
        Task<CableLine?> read, PowerOrder off, CancellationToken ct)
    {
        Task never = Task.Delay(Timeout.InfiniteTimeSpan, Clock.Wall, ct);
        Task late = Task.Delay(parts.Options.LastWordMax, Clock.Wall, ct);
        while (true)
        {
            if (off.Reason == SessionEndReason.WindowEnded && session.EndAt == off.At)
            {
                Park();
            }

            if (await Task.WhenAny(read, _isParked ? never : late).ConfigureAwait(false) != read)
            {
                ct.ThrowIfCancellationRequested();
                session.Add(off.At, session.EnergyWh, TimeUse.Unbilled);
                return;
            }

            CableLine? line = await read.ConfigureAwait(false);
            if (!Take(line) || line!.Kind == CableKind.Unplug)
            {
                _reason = IsComplete ? SessionEndReason.Complete : _reason;
                return;
            }

            read = plug.ReadAsync(ct);
        }
    }

    /// <summary>Signs the reading that separates charging from parking, for their prices.</summary>
    private void Park()
    {
        if (!_isParked)
        {
            _isParked = true;
            session.Sign();
            bool mayRetry = session.WouldFail(_reservation);
            socket.Change(m => m.Park(mayRetry), session.EndAt);
        }
    }

    /// <summary>Takes a reading. Returns false if the session cannot continue.</summary>
    private bool Take(CableLine? line)
    {
        Timestamp now = Clock.Now;
        if (session.IsGateway && line is not null)
        {
            // A gateway repeats old readings after a restart. Only its final energy can be lower.
            _unplug = line.Kind == CableKind.Unplug ? line : null;
            long wh = line.EnergyWh ?? session.EnergyWh;
            session.Add(
                PlugTimes.Of(line, session.EndAt, now),
                _unplug is null ? Math.Max(wh, session.EnergyWh) : wh,
                line.Time);
            return true;
        }

        if (line is not { Kind: CableKind.Draw or CableKind.Unplug, EnergyWh: { } energyWh }
            || energyWh < session.EnergyWh || energyWh > LedgerLimits.EnergyWhMax
            || (_isParked && energyWh > session.EnergyWh)
            || line.PowerW > parts.Evse.PowerMaxW)
        {
            return false;
        }

        Timestamp latest = now < Until || _isParked ? now : Until;
        Timestamp at = PlugTimes.Of(line, session.EndAt, latest);
        session.Add(at, energyWh, _unbilled.Take(session.EndAt, at));
        return true;
    }

    private void Report(CableLine line)
    {
        if (session.EnergyWh > _reservation.EnergyWh)
        {
            // A real meter is read only at intervals, so the excess has flowed and is billed.
            Order(new PowerOrder(
                session.EndAt, null, "the reserved energy was delivered",
                SessionEndReason.Complete));
        }

        if (!_isHeldBack && !line.IsParked)
        {
            socket.Show(
                line.PowerW is > 0 ? TransactionPhase.Charging : TransactionPhase.SuspendedEv,
                session.EndAt);
        }

        Meter(line);
    }

    private void Meter(CableLine line)
    {
        session.Report(line);
        if (line.IsParked)
        {
            Park();
        }
    }
}
