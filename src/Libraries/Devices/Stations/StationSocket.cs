using Tomada.Common;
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
    private volatile bool _isPast;
    private PlugHandler? _handler;
    private AutoPlug? _autoPlug;

    public EvseId Id => parts.Evse.Id;

    private DeviceLink Link => parts.Link;

    private LedgerClock Clock => parts.Link.Clock;

    private PlugHandler Handler =>
        LazyInitializer.EnsureInitialized(ref _handler, () => new PlugHandler(parts, this));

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
            Handler.Reserved?.Extend(command.Window.Until, command.EnergyWh);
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

    /// <summary>Stops the running session, or only the one with the given authorization.</summary>
    public void Stop(string why, Digest? authorization = null, bool endsParking = false)
    {
        if (authorization is not { } only)
        {
            Handler.Stop(why, SessionEndReason.Driver);
            EndParking(null);
            return;
        }

        parts.Cards.Cancel(only);
        parts.Invitation.RemoveIf(each => each.Command.Authorization == only);
        if (parts.AdHoc.Find(only) is { } session)
        {
            parts.AdHoc.Stop(session.Id, why);
            EndParking(session.Id);
        }

        void EndParking(MessageId? id)
        {
            if (endsParking)
            {
                Handler.EndParking(id);
            }
        }
    }

    /// <summary>Keeps a remote start for the next car that has no card or plug code.</summary>
    public void Invite(StartCommand command)
    {
        parts.Invitation.Save(new Invitation(Clock.Now, command));
        _autoPlug?.Wake();
    }

    /// <summary>
    /// Takes the status that the charging station reports. A gateway's transaction can outlast a
    /// fault, so the fault does not end it.
    /// </summary>
    public void Hear(SocketReport word)
    {
        Change(m => m.Hear(word));
        EndFor(Handler.IsGateway ? null : word.Fault);
    }

    /// <summary>Whether the gateway continues an ad hoc session that a restart interrupted.
    /// </summary>
    public bool GoesOn(AdHocRecord open) =>
        open.Report.Evse == Id && parts.Plugs.GoesOn(open.Id);

    /// <summary>Whether a plug goes on with a session that was cut off.</summary>
    public bool GoesOn(SessionBody open) =>
        open.Evse == Id && parts.CutOff(open.Session.Leg) is not null;

    /// <summary>Whose time it is now; null for nobody's, and while a session runs.</summary>
    public EvseTurn? Turn()
    {
        lock (_gate)
        {
            return !_machine.IsTurnTaken && _machine.TurnAt(Clock.Now) is { } turn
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

    /// <summary>Asks this station, and then the node, whether the EVSE is free.</summary>
    public async Task<WalkInAnswer> AskAsync(LegId? held, TimeSpan timeout, CancellationToken ct)
    {
        Timestamp deadline = Clock.WallNow.Plus(timeout);
        await WaitForEndAsync(timeout, ct).ConfigureAwait(false);
        if (WhyNoWalkIn(held) is { } why)
        {
            return new WalkInAnswer(why, null);
        }

        WalkInAnswer answer = await parts.Node
            .AskAsync(new StartRequest(Id, Leg: held), deadline.Since(Clock.WallNow), ct)
            .ConfigureAwait(false);
        lock (_gate)
        {
            // The node and the station can each know of a reservation that the other does not.
            return new WalkInAnswer(
                answer.Why ?? _machine.WhyNoWalkIn(Clock.Now, held),
                PlugTimes.Earlier(answer.LeaveBy, _machine.LeaveBy(Clock.Now, held)));
        }
    }

    /// <summary>Checks that an accepted card can start a session here now.</summary>
    public async Task<CardAnswer> CheckAsync(
        AuthorizeReply reply, TimeSpan timeout, CancellationToken ct)
    {
        if (reply.Secret is not { } secret)
        {
            lock (_gate)
            {
                return new CardAnswer(
                    _machine.WhyNoCard(Clock.Now, reply.InPlaceOf),
                    _machine.LeaveBy(Clock.Now, reply.InPlaceOf));
            }
        }

        await WaitForEndAsync(timeout, ct).ConfigureAwait(false);
        return WhyNot(secret, Clock.Now, isPast: false) is { } why
            ? new CardAnswer(why)
            : new CardAnswer(null, Evse: Id, Secret: secret);
    }

    /// <summary>
    /// Waits a moment while a session is charging. The gateway may have passed on its end just
    /// before the next card was presented.
    /// </summary>
    private async Task WaitForEndAsync(TimeSpan timeout, CancellationToken ct)
    {
        Task? late = null;
        while (timeout > TimeSpan.Zero && NextWhile(m => m.IsInUse) is { } changed)
        {
            late ??= Task.Delay(
                timeout < ClientLimits.EndWait ? timeout : ClientLimits.EndWait, Clock.Wall, ct);
            if (await Task.WhenAny(changed, late).ConfigureAwait(false) == late)
            {
                return;
            }
        }
    }

    /// <summary>Holds power back from a running session, or lets it flow again.</summary>
    public void HoldBack(bool isHeld) => Handler.Reserved?.Order(new PowerOrder(
        Clock.Now, isHeld ? 0 : parts.Evse.PowerMaxW, isHeld ? "charging suspended" : "resumed"));

    /// <summary>Says the state again, as after a new connection.</summary>
    public Task<bool> SayStateAsync(CancellationToken ct) =>
        Link.SendNowAsync(new UpTopic.EvseState(parts.Evse.Id.Name), Body(Look()), ct);

    /// <summary>Shows what is due when it is due, and takes cars in one after another.</summary>
    public Task RunAsync(CancellationToken ct)
    {
        _autoPlug = parts.Options.AutoPlug
            ? new(parts, secret => Change(m => m.Match(secret, Clock.Now, out _)?.EnergyWh))
            : null;
        return Task.WhenAll(
            ShowAsync(ct), ServeAsync(ct), _autoPlug?.RunAsync(ct) ?? Task.CompletedTask);
    }

    /// <summary>What was shown before and what is after are both shown, however late.</summary>
    public T Change<T>(Func<EvseMachine, T> change, Timestamp? at = null)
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

    public void Change(Action<EvseMachine> change, Timestamp? at = null) => Change(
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
            Handler.Stop(fault, SessionEndReason.Fault);
        }
    }

    public void Show(TransactionPhase phase, Timestamp at) =>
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
        ShownView? last = null;
        Task renewal = Task.Delay(s_stateValid / 2, Clock.Wall, ct);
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
                await PublishAsync(last = shown, ct).ConfigureAwait(false);
                continue;
            }

            if (renewal.IsCompleted)
            {
                // The node shows UNKNOWN once a status has expired.
                renewal = Task.Delay(s_stateValid / 2, Clock.Wall, ct);
                await PublishAsync(last, ct).ConfigureAwait(false);
                continue;
            }

            using CancellationTokenSource stop =
                CancellationTokenSource.CreateLinkedTokenSource(ct);
            Task due = next is { } at ? Clock.WaitUntilAsync(at, stop.Token) : renewal;
            await Task.WhenAny(changed, due, renewal).ConfigureAwait(false);
            await stop.CancelAsync().ConfigureAwait(false);
        }
    }

    /// <summary>Sends nothing while offline, because each connection begins with the state.
    /// </summary>
    private Task PublishAsync(ShownView? shown, CancellationToken ct) =>
        shown is not null && Link.IsConnected
            ? Link.PublishAsync(new UpTopic.EvseState(parts.Evse.Id.Name), Body(shown), ct)
            : Task.CompletedTask;

    private async Task ServeAsync(CancellationToken ct)
    {
        await using IPlugSource plugs = parts.Plugs;
        while (!ct.IsCancellationRequested)
        {
            await using IPlug plug = await plugs.NextAsync(ct).ConfigureAwait(false);
            _isPast = plug.IsPast;
            await Handler.ServeAsync(plug, ct).ConfigureAwait(false);
            if (_isPast)
            {
                _isPast = false;
                Change(_ => { });
            }
        }
    }

    /// <summary>Completes at the next change. Null unless the present time is on hold.</summary>
    public Task? NextWhileHeld() => NextWhile(m => m.IsHeld(Clock.Now));

    private Task? NextWhile(Func<EvseMachine, bool> holds)
    {
        lock (_gate)
        {
            return holds(_machine) ? _changed.Task : null;
        }
    }

    private string? WhyNoWalkIn(LegId? held)
    {
        lock (_gate)
        {
            return _machine.WhyNoWalkIn(Clock.Now, held);
        }
    }
}
