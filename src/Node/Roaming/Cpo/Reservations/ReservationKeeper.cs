using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo.Reservations;

/// <summary>
/// Honors the reservations at the company's EVSEs, whatever their protocol. It accepts, watches,
/// moves, breaks and frees legs as the policies decide. Each check reads the ledger again, so it
/// can continue after a restart. Thread-safe, but only one thread may check a given leg.
/// </summary>
internal sealed class ReservationKeeper(
    HandlerLedger ledger, LegWatches watches, HolderIndex holders,
    Func<LegId, Timestamp?> findArrival)
{
    private readonly LedgerSubmitter _submitter = new(ledger);
    private readonly Timestamp _startedAt = ledger.Now();

    public LegAnswers Answers { get; } = new(ledger);

    public LegWatches Watches => watches;

    public void AddWorkers(Supervisor tasks, FeeJudge fees)
    {
        tasks.Add(watches.CreateWorker(fees.MayForget));
        tasks.AddQueue("reservations", () => _submitter.IsIdle && Answers.Submitter.IsIdle);
        tasks.Watch(_submitter.Failed);
        tasks.Watch(Answers.Submitter.Failed);
    }

    /// <summary>Returns whether an EVSE must still be kept for a leg's driver.</summary>
    public bool IsNeeded(Trip trip, Leg leg, bool hasSession)
    {
        (LegId id, Timestamp now) = (new(trip.Id, leg.Number), ledger.Now());
        return leg.GivenUpAt is null && now < leg.Request.Window.Until
            && (hasSession || !watches[id].MayFree(trip, leg, now, findArrival(id)));
    }

    /// <summary>Returns whether a leg's holder charges ad hoc at the reserved EVSE.</summary>
    public bool IsHolderAt(LegId id, Leg leg) => HolderPolicy.IsAtEvse(leg, holders.Of(id));

    /// <summary>Watches a confirmed leg, and submits the transaction that is due, if any.</summary>
    /// <returns>Whether one was due.</returns>
    public bool Check(LegId id, IEvseAdapter evses, CancellationToken ct)
    {
        // This comes first, because the state may not show a transaction that has just ended.
        bool isWaiting = _submitter.IsRunning($"{id}");
        LedgerState state = ledger.State();
        if (state.FindLeg(id) is not { State: LegState.Confirmed or LegState.Charging } leg)
        {
            return false;
        }

        EvseReport report = evses.Observe(id, leg);
        Timestamp now = new(Math.Max(ledger.Now().UnixMs, state.Time.UnixMs));
        bool isNear = now >= LegReports.StartWindow(state.Rules, leg).From;
        LegWatch watch = watches[id];
        watches[id] = !isNear ? watch : watch.WithSessions(state, leg, holders.Of(id)).See(
            state.Trips[id.Trip], leg,
            ReservationPolicy.FindTrouble(state, leg, report.Seen, evses.Can, now),
            report.HasTried, now, state.Clock.Factor);
        if (isWaiting || leg.State == LegState.Charging)
        {
            return isWaiting;
        }

        if (FindRemedy(state, id, leg, report, evses) is { } remedy)
        {
            if (MaySubmit(id, remedy) && evses.RulesOutSession(id, leg))
            {
                bool isExcuse = isNear && remedy is MoveLeg;
                watches[id] = watches[id].With(isExcuse ? LegExcuse.Moved : LegExcuse.None);
                Submit(id, remedy, ct);
            }

            return true;
        }

        return isNear && !IsNeeded(state.Trips[id.Trip], leg, report.Seen.HasSession)
            && Close(state, id, leg, report, evses, ct);
    }

    /// <summary>Breaks a leg whose EVSE the company no longer operates.</summary>
    public Task<SubmitResult> BreakAsync(LegId id, CancellationToken ct) => _submitter.SubmitAsync(
        $"{id}", ReservationPolicy.Break(ledger.State(), id, BreakReason.Inoperative), ct);

    /// <summary>Uses the station's signature if it is for this leg and this reason.</summary>
    private static BreakLeg Break(LedgerState state, LegId id, BreakReason reason, EvseShown? shown)
    {
        BreakLeg unsigned = ReservationPolicy.Break(state, id, reason);
        if (shown is null)
        {
            return unsigned;
        }

        LegBreak said = unsigned.Break with { At = shown.Since };
        if (shown.Signature is { } signature && shown.Reservation == id
            && state.Evses[said.Evse].Published.StationKey is { } key
            && Ed25519.Verify(key, said.SignedMessage(state.Network), signature))
        {
            return new BreakLeg(said, signature);
        }

        long proposedMs = state.Trips[id.Trip].ProposedAt.UnixMs;
        long atMs = Math.Clamp(said.At.UnixMs, proposedMs, Math.Max(proposedMs, state.Time.UnixMs));
        return new BreakLeg(said with { At = new Timestamp(atMs) }, null);
    }

    /// <summary>Returns the move or the break that the state of a leg's EVSE calls for.</summary>
    private Body? FindRemedy(
        LedgerState state, LegId id, Leg leg, EvseReport report, IEvseAdapter evses)
    {
        (LegWatch watch, Timestamp now) = (watches[id], ledger.Now());
        if (!report.Seen.HasSession
            && ReservationPolicy.FindMoveBack(state, id, report.Starts, now) is { } back)
        {
            return back;
        }

        Body? remedy = ReservationPolicy.Decide(
            state, id, report.Seen with { IsUsed = watch.Excuse == LegExcuse.Used },
            report.Lasted ?? (watch.Trouble is null ? TimeSpan.Zero : now.Since(watch.Since)),
            evses.ListSpares(state, leg.Request.Evse), evses.Can, now);
        return remedy is BreakLeg { Break.Reason: var reason }
            ? Break(state, id, reason, report.Shown)
            : remedy;
    }

    /// <summary>Ends a leg that its driver needs no more, once it is certain to be unused.
    /// </summary>
    private bool Close(
        LedgerState state, LegId id, Leg leg, EvseReport report, IEvseAdapter evses,
        CancellationToken ct)
    {
        (Trip trip, LegWatch watch, Timestamp now) =
            (state.Trips[id.Trip], watches[id], ledger.Now());
        LegEnding ending = watch.FindEnding(state, trip, leg, report.HasTried, now, _startedAt);
        if (ending.CountsOtherEvse && report.FindUse?.Invoke() is var (secret, at)
            && new UseLeg(id, secret, at) is var use && LegReports.Check(state, use, now) is null)
        {
            Submit(id, use, ct);
            return true;
        }

        if (ending.Reason is not { } reason)
        {
            return false;
        }

        EvseShown? shown = report.Shown is { IsOut: false } working
            ? working with { Since = LegWatch.EndOf(leg) }
            : report.Shown;
        BreakLeg end = Break(state, id, reason, shown);
        bool mayFree = watch.MayFree(trip, leg, now, findArrival(id));

        // The release waits too, because a gateway needs the leg to match a queued transaction.
        if (!report.Seen.HasSession && MaySubmit(id, end) && (ending.IsLastChance
            || (ending.MayVerify && evses.TryRelease(id, leg, reason, mayFree))))
        {
            Submit(id, end, ct);
        }

        return true;
    }

    /// <summary>An EVSE is not asked in vain for a transaction that waits for its retry.</summary>
    private bool MaySubmit(LegId id, Body body) => _submitter.FindWait($"{id}", body) is null;

    private void Submit(LegId id, Body body, CancellationToken ct)
    {
        // A fee is decided from the stored watch.
        watches.Save();
        _submitter.TryStart($"{id}", body, ct);
    }
}
