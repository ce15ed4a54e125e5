using System.Collections.Immutable;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>
/// A station: one MQTT client with one or more EVSEs, each with a socket. What happens at the plugs
/// is simulated, or said by a real charger.
/// </summary>
public sealed class Station : IAsyncDisposable
{
    private readonly StationOptions _options;
    private readonly IProgress<StationEvent> _progress;
    private readonly DeviceLink _link;
    private readonly StationKey _key;
    private readonly SessionSigner _signer;
    private readonly SessionJournal _journal;
    private readonly AdHocJournal _adHoc;
    private readonly AcceptedCards _cards;
    private readonly NodeRequests _node;
    private readonly ImmutableSortedDictionary<EvseId, StationSocket> _sockets;
    private readonly PowerSupply _power = new();
    private readonly RemoteStarts _starts = new();
    private readonly SemaphoreSlim _bootDue = new(0);

    public Station(StationOptions options, IProgress<StationEvent> progress)
    {
        _options = options;
        _progress = progress;
        _link = new DeviceLink(options.Link);
        _key = StationKey.LoadOrCreate(options.Link.Folder);
        _journal = new SessionJournal(options.Link.Folder, options.SessionsKept);
        _adHoc = new AdHocJournal(options.Records, _power);
        _cards = new AcceptedCards(_link.Clock);
        _node = new NodeRequests(_link, options.CardReader);
        KeptNode node = new(options.Link.Folder);
        if (node.Load() is { } said)
        {
            _link.Learn(said.Node, said.SaidAt);
        }

        _link.OnLearned = node.Keep;
        _signer = new SessionSigner(_key, _link);
        _sockets = options.Evses.ToImmutableSortedDictionary(
            evse => evse.Id,
            evse => new StationSocket(new SocketParts(
                evse, options, _link, _signer, _journal, progress, _power, _adHoc, _cards)));
        _link.OnConnected = SayStatesAsync;
        _link.OnOffline = why => progress.Report(new StationEvent.Offline(Name, why));
    }

    public PublicKey PublicKey => _key.Public;

    public LedgerClock Clock => _link.Clock;

    private string Name => _options.Link.Address.Id;

    /// <summary>Makes an EVSE fail until cleared with null; for demonstrations and tests.</summary>
    public void SetFault(EvseId evse, string? fault) => _sockets[evse].SetFault(fault);

    /// <summary>What a real charger says of one of its sockets.</summary>
    public void Hear(EvseId evse, SocketReport word) => _sockets[evse].Hear(word);

    /// <summary>Whose time it is at an EVSE; null for nobody's, and while a session runs.</summary>
    public EvseTurn? TurnOf(EvseId evse) => _sockets[evse].Turn();

    /// <summary>Why a leg's secret opens nothing at an EVSE at a time; null when it does.</summary>
    /// <param name="evse">One of this station.</param>
    /// <param name="secret">As it was shown.</param>
    /// <param name="at">Ledger time.</param>
    /// <param name="isPast">Whether that was long ago: how the EVSE is now does not matter.</param>
    public string? WhyNot(EvseId evse, byte[] secret, Timestamp at, bool isPast = false) =>
        _sockets[evse].WhyNot(secret, at, isPast);

    /// <summary>
    /// Waits a moment while the company has asked for an EVSE's present time and not said whose it
    /// is: a driver may hear that before his station does.
    /// </summary>
    public Task WaitWhileHeldAsync(EvseId evse, CancellationToken ct) =>
        HoldWait.RunAsync(_sockets[evse].NextWhileHeld, _link.Clock.Wall, ct);

    /// <summary>Returns whether an EVSE is free for ad hoc charging, within 3 s.</summary>
    public Task<WalkInAnswer> AskWalkInAsync(EvseId evse, CancellationToken ct) =>
        _sockets[evse].AskAsync(null, ClientLimits.AuthorizeTimeout, ct);

    /// <summary>
    /// Asks the node whether a card may charge, within 3 s. The station remembers the result for
    /// the next plug with that card.
    /// </summary>
    /// <param name="card">The id that the reader reported.</param>
    /// <param name="evse">The EVSE, if it is known.</param>
    /// <param name="ct">Cancels the request.</param>
    public async Task<CardAnswer> AuthorizeAsync(string card, EvseId? evse, CancellationToken ct)
    {
        Timestamp deadline = Clock.WallNow.Plus(ClientLimits.AuthorizeTimeout);
        AuthorizeRequest request = new(card, evse);
        CardAnswer answer = await DecideAsync(request, deadline, ct).ConfigureAwait(false);
        if (answer is not { Why: not null, Secret: not null })
        {
            return answer;
        }

        // A holder whose reservation cannot start is served like any other driver.
        return await DecideAsync(request with { AdHoc = true }, deadline, ct)
            .ConfigureAwait(false);
    }

    /// <summary>Returns whether a card must be authorized for each session, or null if the node
    /// has not accepted it lately.</summary>
    public bool? IsOnlineOnly(string card) => _node.IsOnlineOnly(card);

    /// <summary>
    /// Checks the card of a session that began earlier. Only a rejection of the card itself is a
    /// decision, because the terms at that start apply. It keeps no authorization.
    /// </summary>
    public async Task<CardAnswer> CheckCardAsync(string card, EvseId evse, CancellationToken ct)
    {
        CardDecision decision =
            await _node.AuthorizeAsync(new(card, evse), ct).ConfigureAwait(false);
        bool isDecided = decision.Why is null
            or CardReaders.UnknownCard or CardReaders.SeveralCards or CardReaders.BlockedCard;
        return new CardAnswer(decision.Why) { IsUndecided = !isDecided };
    }

    private async Task<CardAnswer> DecideAsync(
        AuthorizeRequest request, Timestamp deadline, CancellationToken ct)
    {
        (string card, EvseId? evse) = (request.Card, request.Evse);
        CardDecision decision = await _node.AuthorizeAsync(request, ct).ConfigureAwait(false);
        if (decision.Accepted is not { } reply)
        {
            return new CardAnswer(decision.Why) { IsUndecided = !decision.IsAnswered };
        }

        AcceptedCard accepted = new(card, reply, Clock.Now, evse);
        EvseId? at = reply.Evse ?? evse ?? (_sockets.Count == 1 ? _sockets.Keys.Single() : null);
        CardAnswer answer = at is { } id && _sockets.TryGetValue(id, out StationSocket? socket)
            ? await socket.CheckAsync(reply, deadline.Since(Clock.WallNow), ct)
                .ConfigureAwait(false)
            : new CardAnswer(at is null ? null : $"this station has no EVSE {at}");
        if (answer.Why is null)
        {
            _cards.Add(accepted);
        }

        StationSocket? held = _sockets.Values.FirstOrDefault(
            each => each.Turn() is { } turn && turn.Leg == reply.InPlaceOf);
        return answer with { Evse = answer.Evse ?? held?.Id, Secret = reply.Secret };
    }

    /// <summary>Whether the node has every signed message and every ad hoc report.</summary>
    public bool IsDelivered => _journal.Unsent.Count == 0 && _adHoc.IsDelivered;

    /// <summary>Sets whether a gateway keeps this station connected. Clear it, and wait for
    /// <see cref="IsDelivered"/>, before you cut the network.</summary>
    public void SetStaysConnected(bool stays) => _adHoc.StaysConnected = stays;

    /// <summary>Holds power back from a running session, or lets it flow again.</summary>
    public void HoldBack(EvseId evse, bool isHeld) => _sockets[evse].HoldBack(isHeld);

    /// <summary>Loses the network without a goodbye, until <see cref="Restore"/>.</summary>
    public Task CutNetworkAsync() => _link.CutAsync();

    /// <summary>Has the network again.</summary>
    public void Restore() => _link.Restore();

    /// <summary>
    /// Loses its power: no goodbye, and nothing more is written. A running session is ended by the
    /// next start with what the journal has. Cancel what runs after this.
    /// </summary>
    public Task CutPowerAsync()
    {
        _power.Cut();
        return _link.CutAsync();
    }

    /// <summary>Works until cancelled. Losing the broker stops nothing but the reports.</summary>
    public async Task RunAsync(CancellationToken ct)
    {
        CloseOpenAdHocSessions();
        Task[] work =
        [
            _link.RunAsync(ct),
            Quietly(BootAsync(ct)),
            Quietly(ObeyAsync(ct)),
            Quietly(CloseOpenSessionsAsync(ct)),
            Quietly(SendSessionsAsync(ct)),
            Quietly(new AdHocReporter(_adHoc, _node, Warn).RunAsync(ct)),
            .. _sockets.Values.Select(socket => Quietly(socket.RunAsync(ct))),
        ];

        // A failure of one part stops the station: half a station would only look alive.
        await Task.WhenAny([Task.WhenAll(work), .. work.Select(FailureOf)]).Unwrap().ConfigureAwait(
            false);
    }

    public async ValueTask DisposeAsync()
    {
        await _link.DisposeAsync().ConfigureAwait(false);
        _key.Dispose();
        _bootDue.Dispose();
    }

    private static async Task Quietly(Task work)
    {
        try
        {
            await work.ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            // Stopping is how work ends here.
        }
    }

    /// <summary>Ends only when the work fails.</summary>
    private static Task FailureOf(Task work)
    {
        TaskCompletionSource failed = Signal.New();
        _ = work.ContinueWith(
            done => failed.SetException(done.Exception!.InnerException!),
            CancellationToken.None,
            TaskContinuationOptions.OnlyOnFaulted,
            TaskScheduler.Default);
        return failed.Task;
    }

    private async Task SayStatesAsync(CancellationToken ct)
    {
        _link.HasBooted = false;
        foreach (StationSocket socket in _sockets.Values)
        {
            await socket.SayStateAsync(ct).ConfigureAwait(false);
        }

        _bootDue.Release();
        _adHoc.RepeatProgress();
        _progress.Report(new StationEvent.Online(Name));
    }

    /// <summary>
    /// Introduces itself after each connection: the node then says every reservation again.
    /// </summary>
    private async Task BootAsync(CancellationToken ct)
    {
        while (true)
        {
            await _bootDue.WaitAsync(ct).ConfigureAwait(false);
            BootRequest boot = new(
                _options.Link.Model, _options.Link.Firmware, [.. _sockets.Keys], AdHoc: true,
                InPlaceOf: true);
            await _link.RequestAsync(RequestOp.Boot, boot, ct).ConfigureAwait(false);
            _link.HasBooted = _bootDue.CurrentCount == 0;
        }
    }

    private async Task ObeyAsync(CancellationToken ct)
    {
        await foreach (Incoming incoming in _link.Inbox.ReadAllAsync(ct).ConfigureAwait(false))
        {
            if (incoming.Topic is DownTopic.Command command)
            {
                Reply ack = Obey(command.Op, incoming.Envelope);
                UpTopic.Ack topic = new(command.Op);
                if (ack.Ok && AskCharger(command.Op, incoming.Envelope) is { } result)
                {
                    // Other commands must not wait for the charging station.
                    _ = Quietly(AcknowledgeLaterAsync(topic, ack.Re, result, ct));
                    continue;
                }

                await _link.PublishAsync(topic, ack, ct).ConfigureAwait(false);
            }
        }
    }

    /// <summary>Returns null unless a gateway's charging station decides the result.</summary>
    private Task<RemoteResult>? AskCharger(CommandOp op, Envelope envelope) => op switch
    {
        CommandOp.Start when _options.Remote is { } remote
            && envelope.TryRead(out StartCommand? start, out _)
            && (start.Authorization is not { } id || _adHoc.Find(id) is null) =>
            StartAtChargerAsync(remote, start),
        CommandOp.Stop when envelope.TryRead(out StopCommand? stop, out _)
            && (stop.Authorization is not { } id || _adHoc.Find(id) is { IsEnded: false }) =>
            _options.Remote?.WaitForStopAsync(stop.Evse),
        _ => null,
    };

    private async Task<RemoteResult> StartAtChargerAsync(RemoteControl remote, StartCommand start)
    {
        RemoteResult result = await _starts.SendOnceAsync(remote, start).ConfigureAwait(false);
        if (RemoteStarts.IsFailure(result)
            && start.Authorization is { } id && _adHoc.Find(id) is null)
        {
            // The next car must not get an authorization that its eMSP has withdrawn.
            _sockets[start.Evse].Stop("the start was rejected", id);
        }

        return result;
    }

    private async Task AcknowledgeLaterAsync(
        UpTopic.Ack topic, MessageId re, Task<RemoteResult> result, CancellationToken ct)
    {
        await _link.PublishAsync(topic, Reply.Pending(re), ct).ConfigureAwait(false);
        Reply ack = RemoteControl.Acknowledge(re, await result.WaitAsync(ct).ConfigureAwait(false));
        await _link.PublishAsync(topic, ack, ct).ConfigureAwait(false);
    }

    private Reply Obey(CommandOp op, Envelope envelope)
    {
        if (envelope.Exp is { } exp && _link.Clock.WallNow >= exp)
        {
            return Reply.Refused(envelope.Id, ReplyCode.Expired, "the command has expired");
        }

        string? why;
        switch (op)
        {
            case CommandOp.Hold when envelope.TryRead(out HoldCommand? hold, out why):
                return At(envelope.Id, hold.Evse, socket => Held(hold, socket.Hold(hold)));
            case CommandOp.Reserve when envelope.TryRead(out ReserveCommand? reserve, out why):
                return At(envelope.Id, reserve.Evse, socket => Reserved(
                    reserve, socket.Reserve(reserve)));
            case CommandOp.Release when envelope.TryRead(out ReleaseCommand? release, out why):
                return At(envelope.Id, release.Evse, socket => Released(release.Leg, socket));
            case CommandOp.Start when envelope.TryRead(out StartCommand? start, out why):
                return At(envelope.Id, start.Evse, socket => Done(() => Invite(start, socket)));
            case CommandOp.Stop when envelope.TryRead(out StopCommand? stop, out why):
                return At(envelope.Id, stop.Evse, socket => Done(
                    () => socket.Stop(stop.Why, stop.Authorization, stop.EndsParking == true)));
            case CommandOp.Availability when envelope.TryRead(
                out AvailabilityCommand? available, out why):
                return At(envelope.Id, available.Evse, socket => Done(() =>
                {
                    socket.Switch(!available.Operative);
                    _progress.Report(new StationEvent.Switched(
                        Name, available.Evse, available.Operative));
                }));
            case CommandOp.Resend when envelope.TryRead(out ResendCommand? resend, out why):
                return resend.Session is { } session
                    && _journal.Resend(session, resend.FromTxSeq!.Value)
                    ? Reply.Done(envelope.Id)
                    : Reply.Refused(
                        envelope.Id, ReplyCode.NotFound, $"unknown session {resend.Session}");
            default:
                why = "body: does not match this command";
                break;
        }

        return Reply.Refused(envelope.Id, ReplyCode.Invalid, why);
    }

    private Reply At(MessageId re, EvseId evse, Func<StationSocket, ReplyCode> obey)
    {
        if (!_sockets.TryGetValue(evse, out StationSocket? socket))
        {
            return Reply.Refused(re, ReplyCode.NotFound, $"evse: this station has no {evse}");
        }

        ReplyCode code = obey(socket);
        return code == ReplyCode.Ok
            ? Reply.Done(re)
            : Reply.Refused(re, code, $"{evse} returned {code}");
    }

    private static ReplyCode Done(Action act)
    {
        act();
        return ReplyCode.Ok;
    }

    private void Invite(StartCommand start, StationSocket socket)
    {
        if (start.Authorization is { } used && _adHoc.Find(used) is not null)
        {
            // This is a duplicate of the command that started that session.
            return;
        }

        socket.Invite(start);
        _progress.Report(new StationEvent.Invited(Name, start.Evse, start.LeaveBy)
        {
            Secret = start.Secret,
            Connector = start.Connector,
        });
    }

    private void Warn(string text) => _progress.Report(new StationEvent.Warned(Name, text));

    /// <summary>Ends the ad hoc sessions that a crash interrupted and no gateway continues.
    /// </summary>
    private void CloseOpenAdHocSessions()
    {
        foreach (string path in _adHoc.Unreadable)
        {
            Warn($"Cannot read the ad hoc session in {path}. Repair the file and restart.");
        }

        foreach (AdHocRecord open in _adHoc.Open)
        {
            if (!_sockets.Values.Any(socket => socket.GoesOn(open)))
            {
                _adHoc.Update(open.Id, record => record.End(SessionEndReason.Fault));
            }
        }
    }

    private ReplyCode Held(HoldCommand hold, ReplyCode code)
    {
        _progress.Report(new StationEvent.Held(Name, hold.Leg, code));
        return code;
    }

    private ReplyCode Reserved(ReserveCommand reserve, ReplyCode code)
    {
        _progress.Report(new StationEvent.Reserved(Name, reserve.Leg, reserve.Window, code));
        return code;
    }

    private ReplyCode Released(LegId leg, StationSocket socket)
    {
        ReplyCode code = socket.Release(leg);
        if (code == ReplyCode.Ok)
        {
            _progress.Report(new StationEvent.Released(Name, leg));
        }

        return code;
    }

    /// <summary>
    /// A crash took the power off: what was metered until then is what was delivered, unless the
    /// plug goes on.
    /// </summary>
    private async Task CloseOpenSessionsAsync(CancellationToken ct)
    {
        ImmutableArray<SessionBody> open =
            [.. _journal.Open.Where(each => !_sockets.Values.Any(at => at.GoesOn(each)))];
        if (open.IsEmpty)
        {
            return;
        }

        await _link.WaitForNetworkAsync(ct).ConfigureAwait(false);
        foreach (SessionBody last in open)
        {
            _journal.Append(_signer.End(
                last, last.At, last.MeterWh, SessionEndReason.Fault));
        }
    }

    private async Task SendSessionsAsync(CancellationToken ct)
    {
        while (await _journal.Unsent.WaitToReadAsync(ct).ConfigureAwait(false))
        {
            if (_journal.Unsent.TryPeek(out SessionBody? body))
            {
                Published sent = await _link.PublishAsync(
                    new UpTopic.Session(body.Session), body, ct).ConfigureAwait(false);
                if (sent.Accepted && !_power.IsCut)
                {
                    _journal.MarkSent(body);
                }

                _journal.Unsent.TryRead(out _);
            }
        }
    }
}
