using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Chain;

/// <summary>The result of <see cref="LedgerSubmitter.SubmitAsync"/>.</summary>
/// <param name="End">How the transaction ended, or the earlier one if it was not sent.</param>
/// <param name="RetryIn">The time until it can be sent again; zero if it was applied.</param>
/// <param name="WasSent">False if it must still wait.</param>
internal sealed record SubmitResult(Submission End, TimeSpan RetryIn, bool WasSent)
{
    /// <summary>The outcome in a block; null if this call got none.</summary>
    public Outcome? Outcome => WasSent ? End.Outcome : null;
}

/// <summary>
/// Decides when the node may submit an automatic transaction. A key names one duty, and has one
/// transaction in flight. The submitter never retries by itself and never gives up: the caller
/// reads from the ledger whether the duty remains, and then asks again. Thread-safe.
/// <list type="bullet">
/// <item>After a transaction entered no block, its key waits for a short time.</item>
/// <item>After a block rejected it or it made a rule throw, the same transaction waits much longer,
/// because every rejection is public. A different one under the key is not affected by that.</item>
/// <item>No delay takes more than half of the time until the transaction's deadline.</item>
/// </list>
/// </summary>
internal sealed class LedgerSubmitter(HandlerLedger ledger)
{
    private static readonly Backoff s_undecided =
        new(SubmitLimits.UndecidedMin, SubmitLimits.UndecidedMax);

    private static readonly Backoff s_rejected =
        new(SubmitLimits.RejectedMin, SubmitLimits.RejectedMax);

    private static readonly SubmitResult s_inFlight = new(
        new Submission(default, null, "an earlier transaction is still waiting for a block"),
        SubmitLimits.UndecidedMin, WasSent: false);

    private readonly Lock _gate = new();
    private readonly HashSet<string> _running = [];
    private readonly Dictionary<string, Failure> _failures = [];
    private readonly TaskCompletionSource _failed =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private TimeSpan _sweepAt;

    /// <summary>Fails if a transaction of <see cref="TryStart"/> throws.</summary>
    public Task Failed => _failed.Task;

    /// <summary>Whether no transaction is in flight.</summary>
    public bool IsIdle => Read(() => _running.Count == 0);

    private TimeSpan Now => TimeSpan.FromMilliseconds(ledger.Wall.MonotonicMs());

    public bool IsRunning(string key) => Read(() => _running.Contains(key));

    /// <summary>Returns whether no transaction at all may be submitted under a key yet.</summary>
    public bool IsPaused(string key) =>
        Read(() => _failures.GetValueOrDefault(key)?.PausedUntil > Now);

    /// <summary>Returns whether a key's transaction was rejected, and none was applied since.
    /// </summary>
    public bool WasRejected(string key) =>
        Read(() => _failures.GetValueOrDefault(key)?.Rejections > 0);

    /// <summary>Submits a transaction and waits for its end, unless it must still wait.</summary>
    public async Task<SubmitResult> SubmitAsync(string key, Body body, CancellationToken ct) =>
        Begin(key, body) ?? await SendAsync(key, body, ct);

    /// <summary>Submits a transaction in the background. Returns false if it must still wait.
    /// </summary>
    public bool TryStart(string key, Body body, CancellationToken ct, Action? ended = null)
    {
        bool isSent = Begin(key, body) is null;
        _ = isSent ? RunAsync() : null;
        return isSent;

        async Task RunAsync()
        {
            try
            {
                await SendAsync(key, body, ct).ConfigureAwait(false);
                ended?.Invoke();
            }
            catch (Exception defect) when (!ct.IsCancellationRequested)
            {
                _failed.TrySetException(defect);
            }
        }
    }

    /// <summary>
    /// For a caller that submits by itself. Returns why it must wait, or null if it must now submit
    /// and then call <see cref="End"/>.
    /// </summary>
    public SubmitResult? Begin(string key, Body body)
    {
        lock (_gate)
        {
            return FindWait(key, body) ?? (_running.Add(key) ? null : s_inFlight);
        }
    }

    /// <summary>Returns the delay that an earlier failure imposes on a transaction, or null.
    /// </summary>
    public SubmitResult? FindWait(string key, Body body)
    {
        lock (_gate)
        {
            if (_failures.GetValueOrDefault(key) is not { } last || _running.Contains(key))
            {
                return null;
            }

            TimeSpan now = Now;
            TimeSpan due = last.RetryAt > now && last.Body == Identify(body)
                ? last.RetryAt
                : last.PausedUntil;
            return due > now ? new SubmitResult(last.End, due - now, WasSent: false) : null;
        }
    }

    /// <summary>Records how a transaction ended. Returns the time until its retry.</summary>
    public TimeSpan End(string key, Body body, Submission end)
    {
        lock (_gate)
        {
            _running.Remove(key);
            _failures.Remove(key, out Failure? last);
            if (end.Outcome is { IsApplied: true })
            {
                return TimeSpan.Zero;
            }

            TimeSpan now = Now;
            Digest id = Identify(body);
            bool isRejected = end.Outcome is not null || end.HasFailed;
            int undecided = end.Outcome is null ? (last?.Undecided ?? 0) + 1 : 0;
            int rejections = (last?.Body == id ? last.Rejections : 0) + (isRejected ? 1 : 0);
            TimeSpan pause = undecided > 0 ? Limit(s_undecided.After(undecided), body) : default;
            TimeSpan delay = isRejected ? Limit(s_rejected.After(rejections), body) : pause;
            delay = delay > pause ? delay : pause;
            Sweep_NeedsLock(now);
            _failures[key] = new Failure(end, id, undecided, rejections, now + pause, now + delay);
            return delay;
        }
    }

    /// <summary>Forgets a key's failures. Call it when a rejection has ended the duty, so that a
    /// new request for the same transaction does not wait.</summary>
    public void Forget(string key) => _ = Read(() => _failures.Remove(key));

    /// <summary>A time that moves with the clock does not make a transaction a different one.
    /// </summary>
    private static Digest Identify(Body body) => Digest.Of(Body.Codec.Encode(body switch
    {
        SetEvseAvailability offer => offer with { ValidUntil = default },
        BreakLeg broken => broken with { Break = broken.Break with { At = default } },
        _ => body,
    }));

    internal static Timestamp? FindDeadline(Func<LedgerState> state, Body body, Timestamp now)
    {
        return body switch
        {
            AnswerLeg each => DecideBy(each.Leg),
            AcceptLegs each => each.Legs.Min(DecideBy),
            MoveLeg each => NextBound(each.Leg),
            BreakLeg each => NextBound(each.Break.Leg),
            CancelTrip { Leg: { } number } each => NextBound(new LegId(each.Trip, number)),
            ExtendLeg each => Find(each.Leg)?.Request.Window.Until,
            UseLeg each => NextBound(each.Leg),
            StartSession each => NextBound(each.Start.Session.Leg),
            ReportMeter each => NextBound(each.Reading.Session.Leg),
            EndSession each => NextBound(each.End.Session.Leg),
            ReportLeg each => LegReports.DeadlineOf(state(), each.Session.Leg),
            ReportCharge each => Vouchers.DeadlineOf(state(), each.Voucher.Voucher),
            RevokeCharge each => RevokeBy(each.Session),
            UpholdCdr each => Deadlines.Find(state(), DeadlineKind.Dispute, $"{each.Session}"),
            VoteDispute each => Deadlines.Find(state(), DeadlineKind.Dispute, $"{each.Session}"),
            _ => null,
        };

        Timestamp? RevokeBy(SessionId session) =>
            state().Of(Tables.Reports).GetValueOrDefault(session) is { } reported
                ? Vouchers.DeadlineOf(state(), reported.Report.Voucher.Voucher)
                : LegReports.DeadlineOf(state(), session.Leg);

        Timestamp? DecideBy(LegId leg) => state().Trips.GetValueOrDefault(leg.Trip)?.DecideBy;

        Leg? Find(LegId leg) =>
            state().Trips.GetValueOrDefault(leg.Trip)?.Legs.ElementAtOrDefault(leg.Number - 1);

        // After its window, a leg can still be used or broken until the grace period ends.
        Timestamp? NextBound(LegId leg) => Find(leg)?.Request.Window switch
        {
            null => null,
            { } window when now < window.From => window.From,
            { } window when now < window.Until => window.Until,
            { } window => new Timestamp(window.Until.UnixMs + state().Rules.SessionGraceMs),
        };
    }

    private async Task<SubmitResult> SendAsync(string key, Body body, CancellationToken ct)
    {
        Submission end;
        try
        {
            end = await ledger.Submit(body, ct).ConfigureAwait(false);
        }
        catch
        {
            _ = Read(() => _running.Remove(key));
            throw;
        }

        return new SubmitResult(end, End(key, body, end), WasSent: true);
    }

    private TimeSpan Limit(TimeSpan delay, Body body)
    {
        Timestamp now = ledger.Now();
        if (FindDeadline(ledger.State, body, now) is not { } deadline || deadline <= now)
        {
            return delay;
        }

        TimeSpan half = TimeSpan.FromMilliseconds(
            (deadline.UnixMs - now.UnixMs) / ledger.State().Clock.Factor / 2);
        return TimeSpan.FromTicks(
            Math.Clamp(half.Ticks, SubmitLimits.UndecidedMin.Ticks, delay.Ticks));
    }

    /// <summary>Forgets the duties that no caller has retried.</summary>
    private void Sweep_NeedsLock(TimeSpan now)
    {
        if (now >= _sweepAt)
        {
            _sweepAt = now + SubmitLimits.RejectedMax;
            _failures.Where(each => each.Value.RetryAt + SubmitLimits.RejectedMax < now)
                .ToList().ForEach(each => _failures.Remove(each.Key));
        }

        if (_failures.Count >= SubmitLimits.FailuresMax)
        {
            _failures.Clear();
        }
    }

    private T Read<T>(Func<T> read)
    {
        lock (_gate)
        {
            return read();
        }
    }

    private sealed record Failure(
        Submission End, Digest Body, int Undecided, int Rejections, TimeSpan PausedUntil,
        TimeSpan RetryAt);
}
