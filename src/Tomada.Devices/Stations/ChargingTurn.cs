using System.Net.Sockets;
using System.Threading.Channels;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>
/// What a station does to a running session: from a time on no more than so much power, and why.
/// </summary>
/// <param name="At">Ledger time.</param>
/// <param name="PowerMaxW">0 while the station holds power back; null ends the session.</param>
/// <param name="Why">For people.</param>
/// <param name="Reason">Of the session's end, when it ends it.</param>
internal sealed record PowerOrder(
    Timestamp At, int? PowerMaxW, string Why, SessionEndReason Reason = SessionEndReason.Fault)
{
    /// <summary>What the driver has now instead of what he had reserved; power stays.</summary>
    public (Timestamp Until, long EnergyWh)? Longer { get; init; }
}

/// <summary>One car's turn at a socket: the session from its start to its end.</summary>
internal sealed class ChargingTurn
{
    private readonly SocketParts _parts;
    private readonly IPlug _plug;
    private Reservation _turn;
    private readonly long _startWh;
    private readonly Action<TransactionPhase, Timestamp> _show;
    private readonly Channel<PowerOrder> _orders =
        Channel.CreateBounded<PowerOrder>(ClientLimits.PowerOrdersMax);
    private PowerOrder? _unheard;
    private (Timestamp At, Task Ends)? _windowEnd;
    private bool _isHeldBack;
    private bool _isStaying;
    private Timestamp _sampled;
    private SessionBody _last;
    private long _deliveredWh;

    /// <summary>
    /// Starts the session, or goes on with one that was cut off: it is in the journal when this
    /// returns.
    /// </summary>
    /// <param name="parts">The socket.</param>
    /// <param name="plug">To the car.</param>
    /// <param name="turn">Whose turn it is.</param>
    /// <param name="secret">What the car showed for it.</param>
    /// <param name="at">When it plugged in.</param>
    /// <param name="show">Told where the transaction stands.</param>
    public ChargingTurn(
        SocketParts parts,
        IPlug plug,
        Reservation turn,
        byte[] secret,
        Timestamp at,
        Action<TransactionPhase, Timestamp> show)
    {
        _show = show;
        _parts = parts;
        _plug = plug;
        _turn = turn;
        if (parts.CutOff(turn.Leg) is { } cutOff)
        {
            _startWh = cutOff.Messages[0].MeterWh;
            _last = cutOff.Last;
            _deliveredWh = _last.MeterWh - _startWh;
            EndAt = _last.At;
            return;
        }

        _startWh = parts.Meter.Read();
        _last = parts.Signer.Start(
            parts.Journal.NextOf(turn.Leg), parts.Evse.Id, secret, at, _startWh);
        EndAt = at;
        parts.Journal.Append(_last);
    }

    /// <summary>When the last of what was metered had flowed.</summary>
    public Timestamp EndAt { get; private set; }

    // What the end says unless something else is learned: this process was stopped.
    private SessionEndReason Reason { get; set; } = SessionEndReason.Fault;

    private bool IsComplete => _deliveredWh >= _turn.EnergyWh;

    private LedgerClock Clock => _parts.Link.Clock;

    /// <summary>Limits or ends the session; one more than may wait ends it.</summary>
    public void Order(PowerOrder order)
    {
        if (!_orders.Writer.TryWrite(order))
        {
            _unheard = order with { PowerMaxW = null };
        }
    }

    /// <summary>The driver has more of it now; said again it changes nothing.</summary>
    public void Extend(Timestamp until, long energyWh)
    {
        if ((until, energyWh) != (_turn.Window.Until, _turn.EnergyWh))
        {
            Order(new PowerOrder(Clock.Now, _parts.Evse.PowerMaxW, "the stop was extended")
            {
                Longer = (until, energyWh),
            });
        }
    }

    /// <summary>
    /// Until the session has ended; the end is in the journal when this returns, unless the power
    /// was cut: then the next start writes it.
    /// </summary>
    public async Task RunAsync(CancellationToken ct)
    {
        // Whoever hears of it may give orders at once: by now the socket passes them on.
        _parts.Progress.Report(new StationEvent.SessionStarted(
            _parts.Name, _last.Session, _parts.Evse.Id, _last.At));
        try
        {
            await _plug.SendAsync(
                new CableLine(
                    CableKind.Started,
                    MaxPowerW: _parts.Evse.PowerMaxW,
                    Session: _last.Session.ToString(),
                    EnergyWh: _turn.EnergyWh,
                    AtMs: _last.At.UnixMs),
                ct).ConfigureAwait(false);
            await FollowAsync(ct).ConfigureAwait(false);
        }
        catch (Exception broken) when (broken is IOException or SocketException)
        {
            Reason = SessionEndReason.Driver;
        }
        finally
        {
            if (!_parts.Power.IsCut)
            {
                Close();
            }
        }
    }

    /// <summary>Tells the car what was metered: the station has the last word.</summary>
    public Task SayEndAsync(CancellationToken ct) => _plug.SendAsync(
        new CableLine(CableKind.Ended, EnergyWh: _deliveredWh, AtMs: EndAt.UnixMs), ct);

    /// <summary>
    /// Until the plug is out, the window ends or the promised energy has flowed.
    /// </summary>
    private async Task FollowAsync(CancellationToken ct)
    {
        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(ct);
        Task<CableLine?> read = _plug.ReadAsync(stop.Token);
        Task<bool> ordered = _orders.Reader.WaitToReadAsync(stop.Token).AsTask();
        while (true)
        {
            await Task.WhenAny(read, WindowEndAsync(stop.Token), ordered).ConfigureAwait(false);
            ct.ThrowIfCancellationRequested();
            if (await ObeyAsync(stop.Token).ConfigureAwait(false) is { } off)
            {
                await SwitchOffAsync(read, off, off.Reason, stop.Token).ConfigureAwait(false);
                break;
            }

            if (ordered.IsCompleted)
            {
                ordered = _orders.Reader.WaitToReadAsync(stop.Token).AsTask();
            }

            if (!read.IsCompleted && WindowEndAsync(stop.Token).IsCompleted)
            {
                PowerOrder end = new(_turn.Window.Until, null, "the reservation has ended");
                await SwitchOffAsync(
                    read, end, SessionEndReason.WindowEnded, stop.Token).ConfigureAwait(false);
                break;
            }

            if (!read.IsCompleted)
            {
                continue;
            }

            CableLine? line = await read.ConfigureAwait(false);
            if (!Take(line))
            {
                Reason = line is null ? SessionEndReason.Driver : SessionEndReason.Fault;
                break;
            }

            if (line!.Kind == CableKind.Unplug)
            {
                Reason = IsComplete ? SessionEndReason.Complete
                    : EndAt == _turn.Window.Until ? SessionEndReason.WindowEnded
                    : line.Reason ?? SessionEndReason.Driver;
                break;
            }

            Report(line);
            read = _plug.ReadAsync(stop.Token);
        }

        await stop.CancelAsync().ConfigureAwait(false);
    }

    /// <summary>Ends with the window, which may have got longer since it was asked for last.
    /// </summary>
    private Task WindowEndAsync(CancellationToken ct)
    {
        if (_windowEnd is not { } last || last.At != _turn.Window.Until)
        {
            _windowEnd = (_turn.Window.Until, Clock.WaitUntilAsync(_turn.Window.Until, ct));
        }

        return _windowEnd.Value.Ends;
    }

    /// <summary>Passes limits on to the car; the order that ends the session, if any.</summary>
    private async Task<PowerOrder?> ObeyAsync(CancellationToken ct)
    {
        while (_orders.Reader.TryRead(out PowerOrder? order))
        {
            if (order.PowerMaxW is not { } powerW)
            {
                return order;
            }

            if (order.Longer is { } longer)
            {
                await ExtendAsync(order, longer.Until, longer.EnergyWh, ct).ConfigureAwait(false);
                continue;
            }

            _isHeldBack = powerW == 0;
            _show(
                _isHeldBack ? TransactionPhase.SuspendedEvse : TransactionPhase.Charging,
                order.At);
            await _plug.SendAsync(
                new CableLine(
                    CableKind.Limit, MaxPowerW: powerW, AtMs: order.At.UnixMs, Why: order.Why),
                ct).ConfigureAwait(false);
        }

        return _unheard;
    }

    private async Task ExtendAsync(
        PowerOrder order, Timestamp until, long energyWh, CancellationToken ct)
    {
        _turn = _turn with
        {
            Window = _turn.Window with { Until = until },
            EnergyWh = energyWh,
        };
        await _plug.SendAsync(
            new CableLine(
                CableKind.Limit, MaxPowerW: _isHeldBack ? 0 : order.PowerMaxW,
                EnergyWh: energyWh, AtMs: order.At.UnixMs, Why: order.Why, UntilMs: until.UnixMs),
            ct).ConfigureAwait(false);
    }

    /// <summary>
    /// Power is off since a time, and flowed until then. How much, the car's last word says; what
    /// it said before may be old, or nothing, where the clock is fast and processes wait. A car
    /// that stays after its window parks, and its session lasts until the plug is out.
    /// </summary>
    private async Task SwitchOffAsync(
        Task<CableLine?> read, PowerOrder off, SessionEndReason reason, CancellationToken ct)
    {
        Reason = reason;
        await _plug.SendAsync(
            new CableLine(CableKind.Stop, AtMs: off.At.UnixMs, Why: off.Why),
            ct).ConfigureAwait(false);
        ParkIfThere(reason, off.At);
        Task late = _isStaying
            ? Task.Delay(Timeout.InfiniteTimeSpan, Clock.Wall, ct)
            : Task.Delay(_parts.Options.LastWordMax, Clock.Wall, ct);
        while (await Task.WhenAny(read, late).ConfigureAwait(false) == read)
        {
            CableLine? line = await read.ConfigureAwait(false);
            if (!Take(line) || line!.Kind == CableKind.Unplug)
            {
                Reason = IsComplete ? SessionEndReason.Complete : Reason;
                return;
            }

            ParkIfThere(reason, off.At);
            late = _isStaying ? Task.Delay(Timeout.InfiniteTimeSpan, Clock.Wall, ct) : late;
            read = _plug.ReadAsync(ct);
        }

        ct.ThrowIfCancellationRequested();
        EndAt = off.At;
    }

    /// <summary>A car that still speaks at the window's end has not left.</summary>
    private void ParkIfThere(SessionEndReason reason, Timestamp off)
    {
        if (reason == SessionEndReason.WindowEnded && EndAt == off && !_isStaying)
        {
            // A reading of its own tells charging from parking, which may have another price; the
            // car may have said this very one before the window's end was noticed.
            _isStaying = true;
            if (EndAt > _last.At)
            {
                Sign();
            }

            _show(TransactionPhase.Finishing, off);
        }
    }

    /// <summary>Meters what flowed; false for what this socket cannot have delivered.</summary>
    private bool Take(CableLine? line)
    {
        if (line is not { Kind: CableKind.Draw or CableKind.Unplug, EnergyWh: { } energyWh }
            || energyWh < _deliveredWh || energyWh > LedgerLimits.EnergyWhMax
            || (_isStaying && energyWh > _deliveredWh)
            || line.PowerW > _parts.Evse.PowerMaxW)
        {
            return false;
        }

        Timestamp now = Clock.Now;
        Timestamp until = _turn.Window.Until;
        _deliveredWh = energyWh;
        EndAt = PlugTimes.Within(
            line.AtMs is { } ms ? new Timestamp(ms) : now, EndAt,
            now < until || _isStaying ? now : until);
        return true;
    }

    private void Report(CableLine line)
    {
        if (_deliveredWh > _turn.EnergyWh)
        {
            // A real meter is read now and then: what flowed too much by then has flowed.
            Order(new PowerOrder(
                EndAt, null, "the reserved energy was delivered", SessionEndReason.Complete));
        }

        int powerW = line.PowerW ?? 0;
        if (!_isHeldBack)
        {
            _show(
                powerW == 0 ? TransactionPhase.SuspendedEv : TransactionPhase.Charging, EndAt);
        }

        TimeSpan floor = ClientLimits.MeterPauseMin * Clock.Factor;
        if (EndAt.Since(_sampled) >= floor)
        {
            _sampled = EndAt;
            Sample(line, powerW);
        }

        TimeSpan interval = _parts.Options.MeterInterval;
        if (EndAt.Since(_last.At) < (interval > floor ? interval : floor))
        {
            return;
        }

        Sign();
        _parts.Progress.Report(
            new StationEvent.Metered(_parts.Name, _last.Session, _deliveredWh, powerW));
    }

    private void Sign()
    {
        _last = _parts.Signer.Update(_last, EndAt, _startWh + _deliveredWh);
        _parts.Meter.Write(_last.MeterWh);
        _parts.Journal.Append(_last);
    }

    /// <summary>Loss is allowed: nobody waits for it.</summary>
    private void Sample(CableLine line, int powerW)
    {
        MeterBody sample = new(
            _startWh + _deliveredWh,
            powerW,
            _last.Session,
            line.VoltageMv,
            line.VoltageMv is { } mv ? PackVoltage.CurrentMa(powerW, mv) : null,
            line.SocPermille);
        _parts.Progress.Report(
            new StationEvent.Sampled(_parts.Name, _parts.Evse.Id, sample, EndAt));
        _ = _parts.Link.SendNowAsync(
            new UpTopic.Meter(_parts.Evse.Id.Name), sample, CancellationToken.None);
    }

    private void Close()
    {
        _last = _parts.Signer.End(_last, EndAt, _startWh + _deliveredWh, Reason);
        EndAt = _last.At;
        _parts.Meter.Write(_last.MeterWh);
        _parts.Journal.Append(_last);
        _parts.Progress.Report(new StationEvent.SessionEnded(
            _parts.Name, _last.Session, _deliveredWh, Reason, _last.At));
    }
}
