using Tomada.Charging;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// Does what one open session needs next: gets its voucher, sends its progress, stops it and bills
/// it. It acts only on what is stored, so a new worker continues after a restart.
/// </summary>
internal sealed class SessionWorker(
    Digest id, HandlerLedger ledger, TimeProvider wall, SessionBook book, SessionPricing pricing,
    EmspCalls emsp, SessionBilling billing, BackendIntake backend, StationRouter stations,
    StandingCovers covers, FeeJudge fees, RequestWriter requests)
{
    private static readonly Backoff s_retry = new(CpoLimits.RetryMin, CpoLimits.RetryMax);

    private readonly RetryTimer _calls = new(s_retry, wall);
    private readonly RetryTimer _stops = new(s_retry, wall);
    private readonly RetryTimer _billing = new(s_retry, wall);
    private ReportRequest? _tried;
    private ReportRequest? _sent;
    private ReportRequest? _settled;
    private Timestamp? _failingSince;
    private string? _acknowledgedStop;
    private bool _hasAsked;
    private int _finalRaises;

    /// <summary>Takes the next step. It is done when the session needs nothing more.</summary>
    public async Task<Due> StepAsync(CancellationToken ct)
    {
        try
        {
            (CpoSession session, Task changed) = await book.WatchAsync(id);
            if ((billing.DoubtInvoice(session) ?? requests.Resume(session)) is { } next)
            {
                await book.UpdateAsync(id, now => ReferenceEquals(now, session) ? next : null);
                return Due.Now;
            }

            if (!session.IsOpen && book.TryClose(session))
            {
                await backend.ReleaseAsync(session);
                return Due.Done;
            }

            if (billing.AwaitsArchive(session))
            {
                return Due.In(CpoLimits.RetryMin).Or(changed);
            }

            if (await billing.TryTakeFromLedgerAsync(session))
            {
                return Due.Now;
            }

            TimeSpan wait = BillingPolicy.NextTask(session) switch
            {
                SessionTask.Advance => await AdvanceAsync(),
                SessionTask.Ask => await AskAsync(session, ct),
                SessionTask.UseLeg => await SubmitAsync(session, ct),
                SessionTask.Settle => await SettleAsync(session, ct),
                SessionTask.Follow => billing.LimitWait(session, await FollowAsync(session, ct)),
                SessionTask.End => await EndAsync(session),
                _ => TimeSpan.Zero,
            };
            return Due.In(wait).Or(changed);
        }
        catch (OperationCanceledException)
        {
            // The node is stopping. If a write has failed, the store reports the cause.
            return Due.Done;
        }
    }

    private static TimeSpan Min(TimeSpan left, TimeSpan right) => left < right ? left : right;

    /// <summary>Looks after a running session. Returns how long nothing is due.</summary>
    private async Task<TimeSpan> FollowAsync(CpoSession session, CancellationToken ct)
    {
        if (session.Grant is { Alias: not null, Voucher: null } && _calls.IsDue)
        {
            CpoSession? asked = await emsp.RequestVoucherAsync(session, ct);
            NoteCall(asked is not null);
            session = asked ?? session;
        }

        bool hasProgress = session.Voucher is not null || session.Leg is not null;
        if (hasProgress)
        {
            session = await SendProgressAsync(session, ct);
        }

        Timestamp time = ledger.Now();
        bool isOutage = time >= _failingSince?.Plus(ChargingLimits.RetryBeforeStop);
        StandingCover? extended = isOutage ? await covers.ExtendAsync(session) : null;
        if (session.Stop is null && pricing.WhyStop(
            ledger.State(), session, _failingSince, time, extended) is { } why)
        {
            await book.UpdateAsync(id, now => now! with { Stop = now.Stop ?? why });
            return TimeSpan.Zero;
        }

        bool hasCall = session.Grant is { Alias: not null, Voucher: null }
            || (hasProgress && !ReferenceEquals(_sent, session.Report));
        TimeSpan wait = Min(await StopAsync(session, ct), await WatchSilenceAsync(session));
        if (session is { Backend: not null, Stop: null })
        {
            TimeSpan interval = CpoLimits.CalendarInterval / ledger.State().Clock.Factor;
            wait = Min(wait, interval > CpoLimits.RetryMin ? interval : CpoLimits.RetryMin);
        }

        return hasCall ? Min(wait, _calls.Left) : wait;
    }

    /// <summary>Returns the session with the report that was sent and the newest voucher.</summary>
    private async Task<CpoSession> SendProgressAsync(CpoSession session, CancellationToken ct)
    {
        if (ReferenceEquals(_sent, session.Report))
        {
            return session;
        }

        Money needed = pricing.CostAhead(session, intervals: 2);
        bool isUrgent = !ReferenceEquals(_tried, session.Report)
            && session.Stop is null && needed.Amount > session.Voucher?.Cap.Amount;
        if (!isUrgent && !_calls.IsDue)
        {
            return session;
        }

        _tried = session.Report;
        if (await emsp.SendProgressAsync(session, needed, ct) is not { } updated)
        {
            NoteCall(succeeded: false);
            return session;
        }

        NoteCall(succeeded: true);
        _sent = session.Report;
        _calls.Reset(CpoLimits.ProgressPause);
        return session with { Grant = updated.Grant, Stop = updated.Stop };
    }

    private void NoteCall(bool succeeded)
    {
        _calls.Note(succeeded);
        _failingSince = succeeded ? null : _failingSince ?? ledger.Now();
    }

    private async Task<TimeSpan> StopAsync(CpoSession session, CancellationToken ct)
    {
        if (session.Stop is not { } why || why == _acknowledgedStop)
        {
            return CpoLimits.SilenceMax;
        }

        // Without an authorization a command could stop a later session. The reply to the next
        // report stops this one.
        if (session is { Grant: null, Backend: null })
        {
            return CpoLimits.SilenceMax;
        }

        if (_stops.IsDue)
        {
            // A driver cannot end parking by a stop, but staff can.
            bool? byStaff = why == SessionLifecycle.StoppedByStaff ? true : null;
            OrderResult result = await (session.Backend is null
                ? stations.StopAsync(new(session.Report.Evse, why, session.Grant!.Id, byStaff), ct)
                : stations.StopSessionAsync(session.Report.Session, ct));
            _acknowledgedStop = result.Code == ReplyCode.Unavailable ? null : why;
            _stops.Note(_acknowledgedStop is not null);
        }

        return _stops.Left;
    }

    private async Task<TimeSpan> WatchSilenceAsync(CpoSession session)
    {
        TimeSpan left = CpoLimits.SilenceMax - wall.Now().Since(session.HeardAt);
        if (left > TimeSpan.Zero)
        {
            return Min(left, CpoLimits.SilenceMax);
        }

        await book.ApplyAsync(
            id, now => now.HeardAt == session.HeardAt ? new CpoEvent.FellSilent() : null);
        return CpoLimits.SilenceMax;
    }

    private async Task<TimeSpan> EndAsync(CpoSession session)
    {
        CpoSession ended = billing.End(session);
        await book.UpdateAsync(
            id, now => ReferenceEquals(now, session) ? billing.HoldIfOverlapping(ended) : null);
        _calls.Reset(TimeSpan.Zero);
        return TimeSpan.Zero;
    }

    private async Task<TimeSpan> AskAsync(CpoSession session, CancellationToken ct)
    {
        if (_calls.IsDue)
        {
            _calls.Note(await emsp.AskStaffAsync(session, ct));
        }

        return _calls.Left;
    }

    private async Task<TimeSpan> AdvanceAsync()
    {
        await book.UpdateAsync(id, now => backend.Advance(now!));
        return TimeSpan.Zero;
    }

    /// <summary>Looks after a session that has ended. Returns how long nothing is due.</summary>
    private async Task<TimeSpan> SettleAsync(CpoSession session, CancellationToken ct)
    {
        // A backend's report can arrive already ended, and must not wait for an earlier pause.
        if (session.Backend is not null && !ReferenceEquals(_settled, session.Report))
        {
            _settled = session.Report;
            _calls.Reset(TimeSpan.Zero);
        }

        // The eMSP is asked first, so that it learns the card and can sign for more.
        if ((_hasAsked || session.IsEndSent) && await emsp.TryAdoptStandingAsync(session))
        {
            return TimeSpan.Zero;
        }

        if (_hasAsked && await DeferIfStuckAsync(session))
        {
            return CpoLimits.RetryMax;
        }

        _hasAsked |= _calls.IsDue;
        if (session.Grant is { Alias: not null, Voucher: null })
        {
            if (_calls.IsDue)
            {
                _calls.Note(await emsp.RequestVoucherAsync(session, ct) is not null);
            }

            return _calls.Left;
        }

        if (!session.IsEndSent && _calls.IsDue)
        {
            bool isSent = await SendEndAsync(session, ct);
            _calls.Note(isSent);
            if (isSent)
            {
                return TimeSpan.Zero;
            }
        }

        (LedgerState state, Timestamp time) = (ledger.StateWith(session.Leg), ledger.Now());
        if (BillingPolicy.WaitOf(state, session, time) is var wait && wait > TimeSpan.Zero)
        {
            return Min(wait, session.IsEndSent ? CpoLimits.SilenceMax : _calls.Left);
        }

        if (session.AwaitsCdr)
        {
            await book.UpdateAsync(id, now => now!.AwaitsCdr
                ? billing.HoldIfOverlapping(
                    now with { Backend = now.Backend! with { Stage = BackendStage.Overdue } })
                : null);
            return TimeSpan.Zero;
        }

        return BillingPolicy.MaySubmit(state, session, wall.Now(), time)
            ? await SubmitAsync(session, ct)
            : WaitForEmsp(session);
    }

    /// <summary>Lets staff decide a session that a former member keeps from the ledger.</summary>
    private async Task<bool> DeferIfStuckAsync(CpoSession session)
    {
        if (FormerMemberPolicy.WhyStuck(
            ledger.State(), ledger.Self, session, wall.Now(), ledger.Now()) is not { } why)
        {
            return false;
        }

        await book.ApplyAsync(id, now => ReferenceEquals(now, session) && now.EmspWait != why
            ? new CpoEvent.EmspDeferred(why)
            : null);
        return true;
    }

    /// <summary>The time to report without the eMSP can come before the next call.</summary>
    private TimeSpan WaitForEmsp(CpoSession session)
    {
        TimeSpan left = ChargingLimits.FinalProgressWait - wall.Now().Since(session.HeardAt);
        return left > TimeSpan.Zero ? Min(left, _calls.Left) : _calls.Left;
    }

    /// <summary>
    /// An unfinished step is checked again soon, because the ledger may have changed. The submitter
    /// decides whether a check may send a transaction.
    /// </summary>
    private async Task<TimeSpan> SubmitAsync(CpoSession session, CancellationToken ct)
    {
        if (_billing.IsDue)
        {
            _billing.Note(await billing.SubmitAsync(session, ct));
        }

        return _billing.Left;
    }

    /// <summary>Sends the final cost, until the cap covers it or stops rising.</summary>
    private async Task<bool> SendEndAsync(CpoSession session, CancellationToken ct)
    {
        LedgerState state = ledger.State();
        Timestamp until = session.Voucher is { } voucher
            ? Vouchers.DeadlineOf(state, voucher)
            : session.Start.Plus(ChargingLimits.VoucherWait);

        // The ledger's deadline does not limit what staff decide about the company's own drivers.
        bool isOwn = session.Voucher is not null && session.IsOffLedger(ledger.Self);
        CpoSession known = session;
        if (isOwn || state.DecidedTime(ledger.Now()) <= until)
        {
            if (session.Grant?.Alias is not null && !await emsp.SendCardAsync(session, ct))
            {
                return false;
            }

            if (await emsp.SendProgressAsync(session, null, ct) is not { } updated)
            {
                return false;
            }

            if (updated.EmspWait is not null)
            {
                return false;
            }

            long? cap = updated.Voucher?.Cap.Amount;
            if (cap > session.Voucher?.Cap.Amount && cap < session.Cost?.Amount
                && ++_finalRaises < CpoLimits.FinalRaisesMax)
            {
                return true;
            }

            known = updated;
        }

        // A session that is too late to bill still shows that its driver came.
        await fees.ReviewAsync(known);

        // Staff may have decided again during the call, even if they changed only the amount,
        // or the backend may have sent its CDR. Otherwise the cap is now final, and may end a hold.
        _finalRaises = 0;
        await book.UpdateAsync(id, now =>
            now!.State == session.State && now.Total == session.Total
                && ReferenceEquals(now.Correction, session.Correction)
                && ReferenceEquals(now.Backend, session.Backend)
                ? (now with { IsEndSent = true }).Apply(billing.ReadFacts(now))
                : null);
        return true;
    }
}
