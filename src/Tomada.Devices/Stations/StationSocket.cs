using System.Net.Sockets;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>One EVSE at work: what it shows, its socket, and who charges there.</summary>
internal sealed class StationSocket(SocketParts parts)
{
    private static readonly TimeSpan s_stateValid = TimeSpan.FromHours(1);

    private readonly Lock _gate = new();
    private readonly EvseMachine _machine = new(
        parts.Reservations.Load().Where(each =>
            !parts.Journal.HasHadItsTurn(each.Leg) || parts.CutOff(each.Leg) is not null),
        (long)parts.Options.PlugLateMax.TotalMilliseconds * parts.Link.Clock.Factor,
        leg => parts.CutOff(leg) is not null);
    private TaskCompletionSource _changed = Signal.New();
    private readonly ShownViews _views = new();
    private volatile ChargingTurn? _turn;
    private volatile WalkInTurn? _walkIn;
    private readonly WalkInAsking _asking = new(parts.Link, parts.Evse.Id);
    private volatile bool _isPast;
    private Timestamp _freeFrom = parts.Journal.FreeFrom(parts.Evse.Id);

    public EvseId Id => parts.Evse.Id;

    private DeviceLink Link => parts.Link;

    private LedgerClock Clock => parts.Link.Clock;

    public ReplyCode Hold(HoldCommand command) => Change(m => m.Hold(command, Clock.Now));

    /// <summary>
    /// The company may say again what is over here: it does not know yet, and nothing is refused.
    /// </summary>
    public ReplyCode Reserve(ReserveCommand command)
    {
        (ReplyCode code, bool charges) = Change(m => (
            parts.Journal.HasHadItsTurn(command.Leg) && !m.Charges(command.Leg)
                ? ReplyCode.Ok
                : m.Reserve(command, Clock.Now),
            m.Charges(command.Leg)));
        if (charges && code == ReplyCode.Ok)
        {
            _turn?.Extend(command.Window.Until, command.EnergyWh);
        }

        return code;
    }

    /// <summary>A leg that was charged is not free: its session is on its way.</summary>
    public ReplyCode Release(LegId leg) => Change(
        m => parts.Journal.HasHadItsTurn(leg) ? ReplyCode.Conflict : m.Release(leg));

    /// <summary>A fault shows until it is cleared with null; it ends a running session.</summary>
    public void SetFault(string? fault)
    {
        Change(m => m.SetFault(fault));
        EndFor(fault);
    }

    /// <summary>The company switches the EVSE off, or on again; what runs goes on.</summary>
    public void Switch(bool isOff) => Change(m => m.Switch(isOff));

    /// <summary>Ends what charges here.</summary>
    public void Stop(string why)
    {
        _turn?.Order(new PowerOrder(Clock.Now, null, why, SessionEndReason.Driver));
        _walkIn?.Stop(why);
    }

    /// <summary>Who plugs in next without a reservation may charge.</summary>
    public void Invite(Timestamp? leaveBy) => _asking.Invite(leaveBy);

    /// <summary>What the charger itself says; a fault ends a running session.</summary>
    public void Hear(SocketReport word)
    {
        Change(m => m.Hear(word));
        EndFor(word.Fault);
    }

    /// <summary>Whether a plug goes on with a session that was cut off.</summary>
    public bool GoesOn(SessionBody open) =>
        open.Evse == Id && parts.CutOff(open.Session.Leg) is not null;

    /// <summary>Whose time it is now; null for nobody's, and while a session runs.</summary>
    public EvseTurn? Turn()
    {
        lock (_gate)
        {
            return !_machine.IsCharging && _machine.TurnAt(Clock.Now) is { } turn
                ? new EvseTurn(turn.Leg, turn.Window)
                : null;
        }
    }

    /// <summary>Why a secret opens nothing here at this time; null when it does.</summary>
    public string? WhyNot(byte[] secret, Timestamp at, bool isPast)
    {
        lock (_gate)
        {
            _machine.Match(secret, at, out string? why, isPast);
            return why;
        }
    }

    /// <summary>
    /// Whether somebody without a reservation may charge; who may is let in when he plugs in.
    /// </summary>
    public async Task<WalkInAnswer> AskAsync(CancellationToken ct)
    {
        Timestamp now = Clock.Now;
        string? why;
        lock (_gate)
        {
            why = _machine.WhyNoWalkIn(now);
        }

        if (why is not null)
        {
            return new WalkInAnswer(why, null);
        }

        WalkInAnswer answer = await _asking.AskAsync(now, ct).ConfigureAwait(false);
        if (answer.Why is null)
        {
            Invite(answer.LeaveBy);
        }

        return answer;
    }

    /// <summary>Holds power back from a running session, or lets it flow again.</summary>
    public void HoldBack(bool isHeld) => _turn?.Order(new PowerOrder(
        Clock.Now, isHeld ? 0 : parts.Evse.PowerMaxW, isHeld ? "charging suspended" : "resumed"));

    /// <summary>Says the state again, as after a new connection.</summary>
    public Task<bool> SayStateAsync(CancellationToken ct) =>
        Link.SendNowAsync(new UpTopic.EvseState(parts.Evse.Id.Name), Body(Look()), ct);

    /// <summary>Shows what is due when it is due, and takes cars in one after another.</summary>
    public Task RunAsync(CancellationToken ct) => Task.WhenAll(ShowAsync(ct), ServeAsync(ct));

    /// <summary>What was shown before and what is after are both shown, however late.</summary>
    private T Change<T>(Func<EvseMachine, T> change, Timestamp? at = null)
    {
        TaskCompletionSource changed;
        T result;
        lock (_gate)
        {
            Timestamp when = at ?? Clock.Now;
            Note(when);
            result = change(_machine);
            Save();
            Note(when);
            changed = _changed;
            _changed = Signal.New();
        }

        changed.SetResult();
        return result;
    }

    private void Change(Action<EvseMachine> change, Timestamp? at = null) => Change(
        m =>
        {
            change(m);
            return true;
        },
        at);

    private void EndFor(string? fault)
    {
        if (fault is not null)
        {
            _turn?.Order(new PowerOrder(Clock.Now, null, fault));
            _walkIn?.Stop(fault);
        }
    }

    private void Show(TransactionPhase phase, Timestamp at) =>
        Change(m => m.SetPhase(phase), at);

    /// <summary>What the company is told to be reserved is on disk first.</summary>
    private void Save()
    {
        if (!parts.Power.IsCut)
        {
            parts.Reservations.Save([.. _machine.AllConfirmed]);
        }
    }

    private void Note(Timestamp at)
    {
        if (!_isPast)
        {
            _views.Note(_machine.View(at), at);
        }
    }

    private ShownView Look()
    {
        lock (_gate)
        {
            Timestamp now = Clock.Now;
            return new ShownView(_machine.View(now), now);
        }
    }

    private EvseStateBody Body(ShownView shown) =>
        shown.Body(Clock.WallNow.Plus(s_stateValid));

    private async Task ShowAsync(CancellationToken ct)
    {
        while (!ct.IsCancellationRequested)
        {
            Task changed;
            ShownView? shown;
            Timestamp? next;
            lock (_gate)
            {
                Timestamp now = Clock.Now;
                Note(now);
                changed = _changed.Task;
                shown = _views.Next();
                next = _machine.NextChange(now);
            }

            if (shown is not null)
            {
                parts.Progress.Report(new StationEvent.StatusChanged(
                    parts.Name,
                    parts.Evse.Id,
                    shown.View.Status,
                    shown.View.Phase,
                    shown.View.Reservation,
                    shown.At));

                // A connection that comes begins with the newest state.
                if (Link.IsConnected)
                {
                    await Link.PublishAsync(
                        new UpTopic.EvseState(parts.Evse.Id.Name), Body(shown), ct)
                        .ConfigureAwait(false);
                }

                continue;
            }

            using CancellationTokenSource stop =
                CancellationTokenSource.CreateLinkedTokenSource(ct);
            Task due = next is { } at
                ? Clock.WaitUntilAsync(at, stop.Token)
                : Task.Delay(s_stateValid / 2, Clock.Wall, stop.Token);
            await Task.WhenAny(changed, due).ConfigureAwait(false);
            await stop.CancelAsync().ConfigureAwait(false);
        }
    }

    private async Task ServeAsync(CancellationToken ct)
    {
        await using IPlugSource plugs = parts.Plugs;
        while (!ct.IsCancellationRequested)
        {
            await using IPlug plug = await plugs.NextAsync(ct).ConfigureAwait(false);
            _isPast = plug.IsPast;
            await ServeCarAsync(plug, ct).ConfigureAwait(false);
            if (_isPast)
            {
                _isPast = false;
                Change(_ => { });
            }
        }
    }

    private async Task ServeCarAsync(IPlug plug, CancellationToken ct)
    {
        try
        {
            CableLine? said = await plug.ReadAsync(ct).ConfigureAwait(false);
            if (said is { Kind: CableKind.Plug, Secret: null })
            {
                // Nobody waits for him: his time is now, however late he says that he came.
                await ServeWalkInAsync(plug, Clock.Now, ct).ConfigureAwait(false);
                return;
            }

            byte[]? secret = said is { Kind: CableKind.Plug }
                && Digest.TryParse(said.Secret, out Digest shown) ? shown.ToArray() : null;
            if (secret is null)
            {
                await RefuseAsync(
                    plug, "secret: must be 64 hexadecimal digits", ct).ConfigureAwait(false);
                return;
            }

            if (parts.Journal.IsFull && !plug.IsPast)
            {
                await RefuseAsync(
                    plug,
                    $"{ClientLimits.SessionQueueMax} session messages are still undelivered",
                    ct).ConfigureAwait(false);
                return;
            }

            await Link.WaitForNetworkAsync(ct).ConfigureAwait(false);
            await HoldWait.RunAsync(NextWhileHeld, Clock.Wall, ct).ConfigureAwait(false);
            string? why = null;
            Timestamp at = PlugTimes.Came(said!, Clock, parts.Options.PlugLateMax, _freeFrom);
            Reservation? reservation = Change(
                m => m.Resume(secret) ?? m.Admit(secret, at, out why, plug.IsPast), at);
            if (reservation is null)
            {
                await RefuseAsync(plug, why!, ct).ConfigureAwait(false);
                return;
            }

            await ChargeAsync(plug, reservation, secret, at, ct).ConfigureAwait(false);
        }
        catch (Exception broken) when (broken is IOException or SocketException)
        {
            // The plug was pulled while a line was written; a running session has been ended.
            parts.Progress.Report(
                new StationEvent.PlugRefused(parts.Name, parts.Evse.Id, broken.Message));
        }
    }

    /// <summary>Ends when it changes; null when nobody asks for the present time.</summary>
    public Task? NextWhileHeld()
    {
        lock (_gate)
        {
            return _machine.IsHeld(Clock.Now) ? _changed.Task : null;
        }
    }

    private async Task RefuseAsync(IPlug plug, string why, CancellationToken ct)
    {
        parts.Progress.Report(new StationEvent.PlugRefused(parts.Name, parts.Evse.Id, why));
        await plug.SendAsync(new CableLine(CableKind.Refused, Why: why), ct).ConfigureAwait(false);
    }

    private async Task ChargeAsync(
        IPlug plug, Reservation reservation, byte[] secret, Timestamp at, CancellationToken ct)
    {
        ChargingTurn turn = new(parts, plug, reservation, secret, at, Show);
        _turn = turn;
        (string? fault, Reservation newest) =
            Change(m => (m.View(at).Error, m.Of(reservation.Leg)), at);
        turn.Extend(newest.Window.Until, newest.EnergyWh);
        if (fault is not null && !plug.IsPast)
        {
            // It failed since the car was let in, when there was no turn to tell.
            turn.Order(new PowerOrder(Clock.Now, null, fault));
        }

        try
        {
            await turn.RunAsync(ct).ConfigureAwait(false);
        }
        finally
        {
            _turn = null;
            _freeFrom = turn.EndAt;
            Change(m => m.EndTurn(reservation.Leg));
        }

        await turn.SayEndAsync(ct).ConfigureAwait(false);
    }

    private async Task ServeWalkInAsync(IPlug plug, Timestamp at, CancellationToken ct)
    {
        (string? why, Timestamp? leaveBy) =
            await _asking.AskAsync(at, ct).ConfigureAwait(false);
        why ??= Change(m => m.AdmitWalkIn(at), at);
        if (why is not null)
        {
            await RefuseAsync(plug, why, ct).ConfigureAwait(false);
            return;
        }

        // The company may know of a reservation that this station was not told of, or it of one.
        Timestamp? own = Change(m => m.LeaveBy(at));
        WalkInTurn turn = new(
            parts, plug, at, own is null || leaveBy < own ? leaveBy : own, Show);
        _walkIn = turn;
        try
        {
            await turn.RunAsync(ct).ConfigureAwait(false);
        }
        finally
        {
            _walkIn = null;
            _freeFrom = turn.EndAt;
            Change(m => m.EndWalkIn());
        }
    }
}
