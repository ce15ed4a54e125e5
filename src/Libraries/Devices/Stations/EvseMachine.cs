using Tomada.Charging;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.DeviceApi.States;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>
/// A window that a station keeps for a leg; the hash is there once the trip is confirmed.
/// </summary>
internal sealed record Reservation(
    LegId Leg, TimeWindow Window, long LeadMs, long EnergyWh, Digest? SecretHash)
{
    /// <summary>Whether a failed attempt leaves the reservation for another one.</summary>
    public bool Retries { get; init; }

    public bool IsConfirmed => SecretHash is not null;

    public Timestamp ShownFrom => new(Window.From.UnixMs - LeadMs);
}

/// <summary>What a charger says of one of its sockets, apart from sessions.</summary>
/// <param name="Fault">What is broken; null when nothing is.</param>
/// <param name="IsOff">Whether it lets nobody charge.</param>
/// <param name="Standing">EvConnected or Finishing while a car without a session is plugged in;
/// else Idle.</param>
public sealed record SocketReport(
    string? Fault = null,
    bool IsOff = false,
    TransactionPhase Standing = TransactionPhase.Idle)
{
    /// <summary>Whether a reboot has cut off the session, which only waits for its stop.</summary>
    public bool IsSessionLost { get; init; }

    /// <summary>
    /// A fault of the whole charging station. It is shown and prevents reservations, but rejects no
    /// driver, because many stations still charge with one.
    /// </summary>
    public string? Warning { get; init; }
}

/// <summary>Whose time it is at an EVSE, from the lead on.</summary>
/// <param name="Leg">Of a confirmed trip.</param>
/// <param name="Window">Of ledger time.</param>
public sealed record EvseTurn(LegId Leg, TimeWindow Window);

/// <summary>What an EVSE shows.</summary>
internal sealed record EvseView(
    EvseStatus Status, TransactionPhase Phase, LegId? Reservation, string? Error,
    bool MayStart = false);

/// <summary>
/// The state of one EVSE on two axes, as OCPP 2.0.1 has them: what the connector shows, and where
/// its transaction stands. Time is an argument; whoever calls keeps calls one after another.
/// </summary>
internal sealed class EvseMachine
{
    private readonly SortedDictionary<LegId, Reservation> _reservations = [];
    private readonly long _keptMs;
    private SocketReport _word = new();
    private string? _fault;
    private bool _isOff;
    private bool _hasWalkIn;
    private bool _mayRetry;
    private LegId? _charging;
    private TransactionPhase _phase = TransactionPhase.Idle;

    /// <param name="kept">Confirmed before this station was started again.</param>
    /// <param name="keptMs">How long a window that is over is kept for a session that is told
    /// late.</param>
    /// <param name="cutOff">Whether the session of a leg goes on that the last end cut off.</param>
    public EvseMachine(
        IEnumerable<ReserveCommand>? kept = null, long keptMs = 0, Func<LegId, bool>? cutOff = null)
    {
        _keptMs = keptMs;
        foreach (ReserveCommand each in kept ?? [])
        {
            _reservations[each.Leg] = Confirmed(each);
            if (cutOff?.Invoke(each.Leg) == true)
            {
                _charging = each.Leg;
                _phase = TransactionPhase.Charging;
            }
        }
    }

    /// <summary>Whether a reserved session runs, other than a failed attempt that is over.
    /// </summary>
    public bool IsTurnTaken => _charging is not null && !_mayRetry;

    /// <summary>
    /// Whether a session is charging. A parked session does not count, because its gateway ends it
    /// before it starts the next one.
    /// </summary>
    public bool IsInUse =>
        (_charging is not null || _hasWalkIn) && Phase != TransactionPhase.Finishing;

    /// <summary>The windows that belong to somebody, by leg.</summary>
    public IEnumerable<Reservation> AllConfirmed =>
        _reservations.Values.Where(each => each.IsConfirmed);

    /// <summary>
    /// Whether the window can be kept. An unconfirmed one in the way gives place: the ledger gives
    /// a time to one leg only, so the older hold must have ended there already.
    /// </summary>
    public ReplyCode Hold(HoldCommand command, Timestamp now)
    {
        Sweep(now);
        if (ShownFault is not null || IsOff)
        {
            return ReplyCode.Unavailable;
        }

        if (_reservations.TryGetValue(command.Leg, out Reservation? same) && same.IsConfirmed)
        {
            return ReplyCode.Ok;
        }

        if (command.Window.From <= now && (_charging is not null || _hasWalkIn))
        {
            // Whoever wants to charge now does not stand at this plug: somebody else does.
            return ReplyCode.Occupied;
        }

        Reservation hold = new(command.Leg, command.Window, 0, command.EnergyWh, null);
        return Put(hold);
    }

    /// <summary>The window belongs to the leg; the same leg again replaces it.</summary>
    public ReplyCode Reserve(ReserveCommand command, Timestamp now)
    {
        Sweep(now);
        return Put(Confirmed(command));
    }

    /// <summary>Nobody is let in for the leg any more, unless its car charges.</summary>
    public ReplyCode Release(LegId leg)
    {
        if (_charging == leg)
        {
            return ReplyCode.Conflict;
        }

        _reservations.Remove(leg);
        return ReplyCode.Ok;
    }

    /// <summary>A reservation that it has.</summary>
    public Reservation Of(LegId leg) => _reservations[leg];

    /// <summary>Whether the session of that leg runs.</summary>
    public bool Charges(LegId leg) => _charging == leg;

    /// <summary>The reservation that a secret opens at a time, or why none.</summary>
    /// <param name="secret">As it was shown.</param>
    /// <param name="now">Ledger time.</param>
    /// <param name="why">Why none.</param>
    /// <param name="isPast">Whether that time is over: how the EVSE is now does not matter.</param>
    public Reservation? Match(byte[] secret, Timestamp now, out string? why, bool isPast = false)
    {
        Digest hash = LegRequest.HashSecret(secret);
        Reservation? mine = _reservations.Values.FirstOrDefault(each => each.SecretHash == hash);
        why = mine is null
            ? "the code matches no reservation of this EVSE"
            : (isPast ? null : WhyNotNow ?? WhyUsed(mine)) ?? WhyOutside(mine.Window, now);
        return why is null ? mine : null;
    }

    /// <summary>
    /// Whether the company has asked for the present time, and not said yet whose it is.
    /// </summary>
    public bool IsHeld(Timestamp now) => _reservations.Values.Any(each =>
        !each.IsConfirmed && each.Window.From <= now && now < each.Window.Until);

    /// <summary>The reservation whose session was cut off, for who has its secret.</summary>
    public Reservation? Resume(byte[] secret) => _charging is { } leg
        && _reservations[leg] is var mine && mine.SecretHash == LegRequest.HashSecret(secret)
            ? mine
            : null;

    /// <summary>Whose time it is, from the lead on, as long as it has not charged.</summary>
    public Reservation? TurnAt(Timestamp now) => AllConfirmed
        .Where(each => each.ShownFrom <= now && now < each.Window.Until)
        .MinBy(each => each.Window.From);

    /// <summary>Lets the car of a reservation charge, or says why not.</summary>
    public Reservation? Admit(
        byte[] secret, Timestamp now, out string? why, bool isPast = false)
    {
        Reservation? mine = Match(secret, now, out why, isPast);
        if (mine is not null)
        {
            SetPhase(TransactionPhase.Charging);
            _charging = mine.Leg;
        }

        return mine;
    }

    /// <summary>An ad hoc session starts, or continues after a restart.</summary>
    public void StartAdHoc()
    {
        _hasWalkIn = true;
        _phase = TransactionPhase.Charging;
    }

    /// <summary>Returns why no ad hoc session can start now, or null.</summary>
    /// <param name="now">The ledger time.</param>
    /// <param name="held">The driver's own reservation, which is no obstacle.</param>
    public string? WhyNoWalkIn(Timestamp now, LegId? held = null) =>
        WhyNotNow ?? WhyNoCard(now, held);

    /// <summary>Does the same, but leaves it to the charging station whether the EVSE is in use.
    /// </summary>
    public string? WhyNoCard(Timestamp now, LegId? held) => WhyOutOfService
        ?? (LeaveBy(now, held) is { } leave && AdHocPolicy.IsTooLate(leave, now)
            ? $"the EVSE is reserved from {Display.Zoned(leave)}"
            : null);

    /// <summary>Returns when another driver's reservation needs the EVSE, or null.</summary>
    public Timestamp? LeaveBy(Timestamp now, LegId? held = null)
    {
        TimeWindow? own = held is { } leg ? _reservations.GetValueOrDefault(leg)?.Window : null;
        return _reservations.Values
            .Where(each => each.Window.Until > now && each.Leg != held && WhyUsed(each) is null)
            .Min(each => (Timestamp?)AdHocPolicy.LeaveBy(each.Window, each.LeadMs, own));
    }

    /// <summary>Sets the phase of the running session. A parked session stays parked.</summary>
    public void SetPhase(TransactionPhase phase)
    {
        if (_phase == TransactionPhase.Finishing)
        {
            return;
        }

        Invariant.Require(
            phase == _phase || StatusTable.Allows(_phase, phase), $"{phase} follows {_phase}");
        _phase = phase;
    }

    /// <summary>The reserved session has stopped charging, but its car is connected.</summary>
    /// <param name="mayRetry">Whether it was a failed attempt.</param>
    public void Park(bool mayRetry)
    {
        SetPhase(TransactionPhase.Finishing);
        _mayRetry = mayRetry;
    }

    /// <summary>The leg's session is over. Only a failed attempt leaves its reservation.</summary>
    public void EndTurn(LegId leg, bool isFailedAttempt = false)
    {
        _charging = null;
        _mayRetry = false;
        _phase = TransactionPhase.Idle;
        if (!isFailedAttempt)
        {
            _reservations.Remove(leg);
        }
    }

    /// <summary>The car of the ad hoc session has left.</summary>
    public void EndAdHoc()
    {
        _hasWalkIn = false;
        _phase = TransactionPhase.Idle;
    }

    public void SetFault(string? fault) => _fault = fault;

    /// <summary>What the charger itself says.</summary>
    public void Hear(SocketReport word) => _word = word;

    /// <summary>The company's own switch: nobody new is let in while it is off.</summary>
    public void Switch(bool isOff) => _isOff = isOff;

    private TransactionPhase Phase => _word.IsSessionLost ? TransactionPhase.Finishing : _phase;

    private string? Fault => _fault ?? _word.Fault;

    private string? ShownFault => _fault ?? _word.Warning ?? _word.Fault;

    private bool IsOff => _isOff || _word.IsOff;

    private string? WhyOutOfService => Fault ?? (IsOff ? "the EVSE is switched off" : null);

    private string? WhyNotNow => WhyOutOfService ?? this switch
    {
        { IsInUse: true, _charging: not null } => "a session is already running",
        { IsInUse: true } => "another car is plugged in",
        _ => null,
    };

    private string? WhyUsed(Reservation reservation) =>
        reservation.Leg == _charging && !_mayRetry ? "the reservation has been used" : null;

    private static string? WhyOutside(TimeWindow window, Timestamp now)
    {
        if (now < window.From)
        {
            return $"the reservation starts at {Display.Zoned(window.From)}; it is now "
                + Display.Time(now);
        }

        return now >= window.Until
            ? $"the reservation ended at {Display.Zoned(window.Until)}; it is now "
                + Display.Time(now)
            : null;
    }

    /// <summary>What is shown at this ledger time.</summary>
    public EvseView View(Timestamp now)
    {
        Reservation? turn = TurnAt(now);
        ConnectorStatus connector = ShownFault is not null ? ConnectorStatus.Faulted
            : _charging is not null || _hasWalkIn ? ConnectorStatus.Occupied
            : IsOff ? ConnectorStatus.Unavailable
            : turn is not null ? ConnectorStatus.Reserved
            : ConnectorStatus.Available;
        LegId? leg = connector == ConnectorStatus.Reserved ? turn!.Leg : _charging;
        TransactionPhase phase = _phase == TransactionPhase.Idle ? _word.Standing : Phase;
        return new EvseView(
            StatusTable.Of(connector, phase), phase, leg, ShownFault,
            MayStart: ShownFault is not null && WhyNotNow is null);
    }

    /// <summary>When the view changes by time alone.</summary>
    public Timestamp? NextChange(Timestamp now)
    {
        Timestamp? next = null;
        foreach (Reservation each in AllConfirmed)
        {
            foreach (Timestamp at in (Timestamp[])[each.ShownFrom, each.Window.Until])
            {
                next = at > now && (next is null || at < next) ? at : next;
            }
        }

        return next;
    }

    private static Reservation Confirmed(ReserveCommand command) => new(
        command.Leg, command.Window, command.LeadMs, command.EnergyWh, command.SecretHash)
    {
        Retries = command.Retries == true,
    };

    private ReplyCode Put(Reservation reservation)
    {
        Reservation[] inTheWay = [.. _reservations.Values.Where(
            each => each.Leg != reservation.Leg && each.Window.Overlaps(reservation.Window))];
        if (inTheWay.Any(each => each.IsConfirmed))
        {
            return ReplyCode.Occupied;
        }

        foreach (Reservation lapsed in inTheWay)
        {
            _reservations.Remove(lapsed.Leg);
        }

        if (_reservations.Count >= ClientLimits.ReservationsMax
            && !_reservations.ContainsKey(reservation.Leg))
        {
            return ReplyCode.Busy;
        }

        _reservations[reservation.Leg] = reservation;
        return ReplyCode.Ok;
    }

    private void Sweep(Timestamp now)
    {
        LegId[] over = [.. _reservations.Values
            .Where(each => each.Window.Until.UnixMs + _keptMs <= now.UnixMs
                && each.Leg != _charging)
            .Select(each => each.Leg)];
        foreach (LegId leg in over)
        {
            _reservations.Remove(leg);
        }
    }
}
