using System.Net.Sockets;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>
/// Serves the cars of one EVSE, one after another. It finds out who pays, and runs a reserved
/// session or an ad hoc session.
/// </summary>
internal sealed class PlugHandler(SocketParts parts, StationSocket socket)
{
    private volatile ChargingTurn? _reserved;
    private volatile AdHocSession? _adHoc;
    private volatile bool _isGateway;
    private Timestamp _pluggedAt;
    private Timestamp _freeFrom = parts.Journal.FreeFrom(parts.Evse.Id);

    /// <summary>The reserved session that is running, if any.</summary>
    public ChargingTurn? Reserved => _reserved;

    /// <summary>Whether a gateway decides when the present session ends.</summary>
    public bool IsGateway => _isGateway;

    private LedgerClock Clock => parts.Link.Clock;

    /// <summary>Stops the running session from charging.</summary>
    public void Stop(string why, SessionEndReason reason)
    {
        _reserved?.Order(new PowerOrder(Clock.Now, null, why, reason));
        _adHoc?.Stop(why, reason == SessionEndReason.Fault);
    }

    /// <summary>Bills no more parking for the running session.</summary>
    /// <param name="only">The ad hoc session that is meant. Null for any session.</param>
    public void EndParking(MessageId? only)
    {
        if (only is null)
        {
            _reserved?.EndParking();
        }

        if (_adHoc is { } adHoc && adHoc.Id == (only ?? adHoc.Id))
        {
            adHoc.EndParking();
        }
    }

    public async Task ServeAsync(IPlug plug, CancellationToken ct)
    {
        try
        {
            CableLine? line = await plug.ReadAsync(ct).ConfigureAwait(false);
            _isGateway = line?.Transaction is not null;
            _pluggedAt = Clock.Now;
            if (line is not { Kind: CableKind.Plug })
            {
                await RefuseAsync(plug, "kind: the first line must be Plug", ct)
                    .ConfigureAwait(false);
            }
            else if (!await ContinueAsync(plug, line, ct).ConfigureAwait(false))
            {
                await StartAsync(plug, line, ct).ConfigureAwait(false);
            }
        }
        catch (Exception broken) when (!_isGateway && broken is IOException or SocketException)
        {
            // The cable was pulled while a line was written. A running session has been ended.
            parts.Progress.Report(
                new StationEvent.PlugRefused(parts.Name, parts.Evse.Id, broken.Message));
        }
    }

    /// <summary>Serves a transaction that the gateway offers again. False for a new one.</summary>
    private async Task<bool> ContinueAsync(IPlug plug, CableLine line, CancellationToken ct)
    {
        if (line.Transaction is not { } id)
        {
            return false;
        }

        if (parts.AdHoc.Find(id) is { } record)
        {
            await (record.IsEnded
                ? SendEndedAsync(plug, record.EnergyWh, record.LastAt, ct)
                : RunAdHocAsync(plug, record, ct)).ConfigureAwait(false);
            return true;
        }

        if (parts.Journal.Find(id) is not { } kept)
        {
            return false;
        }

        SessionBody start = kept.Messages[0];
        await parts.Link.WaitForNetworkAsync(ct).ConfigureAwait(false);
        if (kept.Last.Event != SessionEvent.Ended
            && socket.Change(m => m.Resume(start.Secret!)) is { } reservation)
        {
            await RunReservedAsync(plug, line, reservation, start.Secret!, start.At, ct)
                .ConfigureAwait(false);
            return true;
        }

        await SendEndedAsync(plug, kept.Last.MeterWh - start.MeterWh, kept.Last.At, ct)
            .ConfigureAwait(false);
        return true;
    }

    private async Task StartAsync(IPlug plug, CableLine line, CancellationToken ct)
    {
        if (_isGateway)
        {
            // A gateway's times are on the ledger clock only once the station knows that clock.
            await parts.Link.WaitForNetworkAsync(ct).ConfigureAwait(false);
        }

        PayerFinder payers = new(parts, line);
        Payer payer = await payers.FindAsync(ct).ConfigureAwait(false);
        if (payer.Secret is { } secret)
        {
            if (await TryReservedAsync(plug, line, secret, ct).ConfigureAwait(false) is not { } why)
            {
                return;
            }

            payer = await payers.FindAdHocAsync(ct).ConfigureAwait(false)
                ?? payer with { Why = why };
        }

        if (payer.Why is null && !plug.IsPast)
        {
            WalkInAnswer free = await socket.AskAsync(payer.InPlaceOf, ClientLimits.AskMax, ct)
                .ConfigureAwait(false);
            payer = payer with
            {
                Why = free.Why,
                LeaveBy = PlugTimes.Earlier(free.LeaveBy, payer.LeaveBy),
            };
        }

        await StartAdHocAsync(plug, line, payer, ct).ConfigureAwait(false);
    }

    /// <summary>Runs a reserved session, or returns why the secret starts none.</summary>
    private async Task<string?> TryReservedAsync(
        IPlug plug, CableLine line, byte[] secret, CancellationToken ct)
    {
        if (parts.Journal.IsFull && !plug.IsPast)
        {
            return $"{ClientLimits.SessionQueueMax} session messages are still undelivered";
        }

        await parts.Link.WaitForNetworkAsync(ct).ConfigureAwait(false);
        await HoldWait.RunAsync(socket.NextWhileHeld, Clock.Wall, ct).ConfigureAwait(false);
        string? why = null;
        Timestamp at = PlugTimes.Came(line, Clock, parts.Options.PlugLateMax, _freeFrom);
        Reservation? reservation = socket.Change(
            m => m.Resume(secret) ?? m.Admit(secret, at, out why, plug.IsPast), at);
        if (reservation is not null)
        {
            await RunReservedAsync(plug, line, reservation, secret, at, ct).ConfigureAwait(false);
        }

        return why;
    }

    private async Task RunReservedAsync(
        IPlug plug, CableLine line, Reservation reservation, byte[] secret, Timestamp at,
        CancellationToken ct)
    {
        SignedSession session = new(parts, reservation.Leg, secret, at, line.Transaction);
        ChargingTurn turn = new(parts, plug, reservation, session, socket);
        _reserved = turn;
        parts.Invitation.RemoveIf(each => each.Command.Secret.AsSpan().SequenceEqual(secret));
        (string? fault, Reservation newest) =
            socket.Change(m => (m.View(at).Error, m.Of(reservation.Leg)), at);
        turn.Extend(newest.Window.Until, newest.EnergyWh);
        if (fault is not null && !plug.IsPast && !_isGateway)
        {
            // The EVSE failed after the car was admitted and before the session existed.
            turn.Order(new PowerOrder(Clock.Now, null, fault));
        }

        try
        {
            await turn.RunAsync(ct).ConfigureAwait(false);
        }
        finally
        {
            _reserved = null;
            _freeFrom = session.EndAt;
            socket.Change(m => m.EndTurn(reservation.Leg, session.IsFailedAttempt));
        }

        await SendEndedAsync(plug, session.EnergyWh, session.EndAt, ct).ConfigureAwait(false);
    }

    private async Task StartAdHocAsync(
        IPlug plug, CableLine line, Payer payer, CancellationToken ct)
    {
        if (!_isGateway && (payer.Why is not null || !parts.AdHoc.MakeRoom()))
        {
            string why = payer.Why ?? $"{ClientLimits.AdHocQueueMax} sessions are still unreported";
            await RefuseAsync(plug, why, ct).ConfigureAwait(false);
            return;
        }

        // A transaction stays in the gateway's own records until the journal has room for it.
        for (Task next = parts.AdHoc.Changed; !parts.AdHoc.MakeRoom(); next = parts.AdHoc.Changed)
        {
            await next.WaitAsync(ct).ConfigureAwait(false);
        }

        int? connector = line.Connector ?? payer.Invitation?.Command.Connector;
        AdHocRecord record = new(
            new AdHocState(payer.PendingCard, payer.LeaveBy?.UnixMs, payer.Why),
            new ReportRequest(
                line.Transaction ?? parts.Link.NewId(),
                parts.Evse.Id,
                payer.Start,
                [],
                payer.Authorization,
                Free: payer.IsFree ? true : null,
                Connector: connector is >= 1 and <= DeviceLimits.ConnectorMax ? connector : null,
                Gateway: _isGateway ? true : null));
        parts.AdHoc.Add(record);
        parts.Invitation.RemoveIf(each => each.At == payer.Invitation?.At);
        await RunAdHocAsync(plug, record, ct).ConfigureAwait(false);
    }

    private async Task RunAdHocAsync(IPlug plug, AdHocRecord record, CancellationToken ct)
    {
        // A refused transaction does not occupy the EVSE: the charging station's status shows it.
        bool isShown = record.State.Refused is null && !plug.IsPast;
        AdHocSession session = new(parts, plug, record, isShown ? socket.Show : (_, _) => { });
        _adHoc = session;
        if (isShown)
        {
            socket.Change(m => m.StartAdHoc());
        }

        Timestamp? leaveBy = record.State.LeaveByMs is { } ms ? new Timestamp(ms) : null;
        parts.Progress.Report(record.State.Refused is { } why
            ? new StationEvent.PlugRefused(parts.Name, parts.Evse.Id, why)
            : new StationEvent.WalkInCame(
                parts.Name, parts.Evse.Id, record.Report.StartedAt, leaveBy));
        try
        {
            await session.RunAsync(ct).ConfigureAwait(false);
        }
        finally
        {
            _adHoc = null;
            if (isShown)
            {
                _freeFrom = session.EndAt;
                socket.Change(m => m.EndAdHoc());
            }

            if (record.State.Refused is null)
            {
                parts.Progress.Report(new StationEvent.WalkInLeft(
                    parts.Name, parts.Evse.Id, session.EnergyWh, session.EndAt));
            }
        }

        if (_isGateway)
        {
            await SendEndedAsync(plug, session.EnergyWh, session.EndAt, ct).ConfigureAwait(false);
        }
    }

    /// <summary>A gateway forgets the transaction on this line, so the end must be on disk.
    /// </summary>
    private Task SendEndedAsync(IPlug plug, long energyWh, Timestamp at, CancellationToken ct) =>
        parts.Power.IsCut
            ? Task.CompletedTask
            : plug.SendAsync(
                new CableLine(CableKind.Ended, EnergyWh: energyWh, AtMs: at.UnixMs), ct);

    private Task RefuseAsync(IPlug plug, string why, CancellationToken ct)
    {
        parts.Progress.Report(new StationEvent.PlugRefused(parts.Name, parts.Evse.Id, why));
        return plug.SendAsync(
            new CableLine(CableKind.Refused, AtMs: _pluggedAt.UnixMs, Why: why), ct);
    }
}
