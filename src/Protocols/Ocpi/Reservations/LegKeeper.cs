using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Cpo;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Sites;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Reservations;

/// <summary>
/// Honors one leg at a backend's EVSE, from its hold to its session. Each step reads the ledger and
/// the database again, so it can continue after a restart.
/// </summary>
internal sealed class LegKeeper(
    OcpiContext context, BackendEvses evses, ChargingModule charging, EvseLocks locks,
    SessionPulls sessions, LegId id)
{
    private readonly Wakeup _wakeup = new();
    private readonly LegLock _lock = new(context, locks, id);
    private readonly long _startedAt = context.Clock.GetTimestamp();
    private readonly Timestamp _keptSince = context.Ledger.Now();
    private readonly HashSet<EvseId> _rejecting = [];
    private LegWatch? _stored;
    private LegWatch? _watch;
    private TimeSpan _retryIn;

    private LedgerState State => context.Ledger.State();

    private Timestamp Now => context.Ledger.Now();

    private TimeSpan CheckEvery => ToWall(BackendReservationLimits.CheckEvery);

    /// <summary>Returns whether a leg is open, and at a backend's EVSE.</summary>
    public static bool IsKept(LedgerState state, Leg leg) =>
        leg.State is LegState.Held or LegState.Accepted or LegState.Confirmed or LegState.Charging
        && state.Evses.GetValueOrDefault(leg.Request.Evse)?.Published.IsAtBackend == true;

    public void Wake() => _wakeup.Set();

    /// <summary>Runs until the leg has ended and its locks are released.</summary>
    public Task RunAsync(CancellationToken ct)
    {
        return context.Work.RunAsync($"reservation {id}", NextAsync, _wakeup, ct);

        async Task<Due> NextAsync(CancellationToken stop)
        {
            // The first step must not hold up the follower that starts it.
            await Task.Yield();
            _retryIn = TimeSpan.Zero;
            return await StepAsync(stop) is { } wait
                ? Due.In(_retryIn > TimeSpan.Zero && _retryIn < wait ? _retryIn : wait)
                : Due.Done;
        }
    }

    /// <summary>Returns the time until the next step, or null after the last one.</summary>
    private async Task<TimeSpan?> StepAsync(CancellationToken ct)
    {
        LedgerState state = State;
        Leg? leg = state.FindLeg(id);
        await _lock.LoadAsync(leg?.Request.Evse);
        EvseId? usedAt =
            leg?.State is LegState.Charging or LegState.Fulfilled ? leg.Request.Evse : null;
        if (leg is null || !IsKept(state, leg))
        {
            await _lock.ReleaseAsync(null, usedAt);
            return await TryForgetAsync() ? null : CheckEvery;
        }

        Trip trip = state.Trips[id.Trip];
        await LoadWatchAsync(state, trip, leg);
        BackendEvse? evse = evses.Find(leg.Request.Evse);
        if (leg.State == LegState.Held)
        {
            return await AnswerAsync(state, trip, leg, evse, ct);
        }

        Timestamp now = Now;
        Timestamp leadFrom = LegReports.StartWindow(state.Rules, leg).From;
        bool isNear = leg.State == LegState.Confirmed && now >= leadFrom;
        if (isNear)
        {
            await WatchAsync(state, trip, leg, now);
        }

        bool isOver = leg.GivenUpAt is not null || now >= leg.Request.Window.Until
            || (isNear && _watch!.MayFree(trip, leg, now) && !IsCharging());
        await _lock.ReleaseAsync(isOver ? null : leg.Request.Evse, usedAt);
        if (isOver)
        {
            return isNear ? await CloseAsync(state, trip, leg, evse, ct) : ToWall(null);
        }

        if (evse is not null)
        {
            await KeepAsync(state, trip, leg, evse, isNear, ct);
        }

        bool isBooking = _lock.Booking is { Rejection: null } booking
            && (!booking.IsHeld || booking.Window.Until != leg.Request.Window.Until);
        return isNear || isBooking || locks.Bookings.IsLoading(evse?.Connection ?? "")
            ? CheckEvery
            : ToWall(now < leadFrom ? leadFrom.Since(now) : null);
    }

    private async Task<TimeSpan> AnswerAsync(
        LedgerState state, Trip trip, Leg leg, BackendEvse? evse, CancellationToken ct)
    {
        RefusalReason? refusal = await DecideAsync(state, trip, leg, evse, ct);
        TimeSpan waited = context.Clock.GetElapsedTime(_startedAt);
        if (refusal == RefusalReason.StationUnreachable
            && waited < BackendReservationLimits.HoldWait
            && waited < ToWall(trip.DecideBy.Since(Now)) / 2)
        {
            return BackendReservationLimits.CheckEveryMin;
        }

        if (State.FindLeg(id)?.State == LegState.Held)
        {
            await SubmitAsync(new AnswerLeg(id, refusal), ct);
        }

        return _retryIn;
    }

    private async Task<RefusalReason?> DecideAsync(
        LedgerState state, Trip trip, Leg leg, BackendEvse? evse, CancellationToken ct)
    {
        if (evse is null || context.Partners.Find(evse.Connection) is not { } partner)
        {
            return RefusalReason.StationUnreachable;
        }

        List<EvseId> location = [.. evses.At(evse.Location).Select(each => each.Id)];
        RefusalReason? refusal = HoldPolicy.Decide(
            state, id, StatusOf(evse.Id), location,
            SiteSettings.PromisedMax(partner.Connection, location.Count), Now);
        if (refusal is not null || !IsLocked(state, leg))
        {
            return refusal;
        }

        await _lock.BookAsync(trip, leg, evse, ct);
        return _lock.Booking switch
        {
            null when locks.Bookings.IsLoading(evse.Connection) =>
                RefusalReason.StationUnreachable,
            null or { IsHeld: true } => null,
            { Rejection: null } => RefusalReason.StationUnreachable,
            { Rejection: "REJECTED" } => RefusalReason.Occupied,
            _ => RefusalReason.StationRefused,
        };
    }

    private static bool IsLocked(LedgerState state, Leg leg) =>
        state.Evses[leg.Request.Evse].Published.Guarantee == ReservationGuarantee.Locked;

    /// <summary>A leg with a fee is stored at once, because it stands only with a watch.</summary>
    private async Task LoadWatchAsync(LedgerState state, Trip trip, Leg leg)
    {
        if (_watch is not null)
        {
            return;
        }

        LegWatch? stored = context.Database.Read(db => KeptLegRows.FindWatch(db, id));
        LegWatch watch = stored ?? new LegWatch(default, null);
        if (stored is null && NoShowPolicy.HasFee(state, trip, leg))
        {
            await context.Database.WriteAsync(db => KeptLegRows.Save(db, id, watch));
        }

        _watch = _stored = watch;
    }

    /// <summary>Deletes the ended leg's watch. Returns false while its fee still needs it.
    /// </summary>
    private async Task<bool> TryForgetAsync()
    {
        if ((_watch ?? context.Database.Read(db => KeptLegRows.FindWatch(db, id))) is not { } watch)
        {
            return true;
        }

        if (!charging.Fees.MayForget(id, watch))
        {
            return false;
        }

        await context.Database.WriteAsync(db => KeptLegRows.DeleteWatch(db, id));
        return true;
    }

    /// <summary>Returns whether the holder charges with the leg, or ad hoc at its EVSE.</summary>
    private bool IsCharging() => charging.IsCharging(id)
        || (State.FindLeg(id) is { } leg && HolderPolicy.IsAtEvse(leg, charging.Holders.Of(id)));

    private async Task WatchAsync(LedgerState state, Trip trip, Leg leg, Timestamp now)
    {
        BreakReason? trouble = ReservationPolicy.FindTrouble(
            state, leg, Observe(leg.Request.Evse), Capabilities.Backend, now);
        await SaveAsync(leg, _watch!.WithSessions(state, leg, charging.Holders.Of(id)).See(
            trip, leg, trouble, trouble is not null && charging.HasTried(id), now,
            state.Clock.Factor));
    }

    private async Task SaveAsync(Leg leg, LegWatch watch)
    {
        _watch = watch;
        if (watch.DiffersFrom(_stored!, leg))
        {
            await context.Database.WriteAsync(db => KeptLegRows.Save(db, id, watch));
            _stored = watch;
        }
    }

    /// <summary>An EVSE that this leg has locked is available to its driver.</summary>
    private EvseStatus StatusOf(EvseId evse) => evses.StatusOf(evse) switch
    {
        BackendStatus.Reserved when _lock.MayHold => EvseStatus.Available,
        var status => status.ToStation(),
    };

    private EvseObservation Observe(EvseId evse) => new(
        StatusOf(evse), IsCharging(),
        _lock.Reservation?.Rejection switch
        {
            EvseLocks.Inoperative => BreakReason.Inoperative,
            EvseLocks.Occupied => BreakReason.Occupied,
            _ => null,
        },
        _lock.IsRejected)
    {
        IsUsed = _watch?.Excuse == LegExcuse.Used,
    };

    private async Task KeepAsync(
        LedgerState state, Trip trip, Leg leg, BackendEvse evse, bool isNear, CancellationToken ct)
    {
        bool isLocked = IsLocked(state, leg);
        if (isLocked && (leg.State == LegState.Confirmed || _lock.Booking is not null))
        {
            await _lock.BookAsync(trip, leg, evse, ct);
        }

        if (leg.State != LegState.Confirmed || IsCharging())
        {
            return;
        }

        if (isLocked && HoldPolicy.IsDue(state, leg, Now)
            && !locks.Bookings.IsLoading(evse.Connection))
        {
            await _lock.ReserveAsync(trip, leg, evse, evses.StatusOf(evse.Id), ct);
        }

        if (_lock.IsRejected)
        {
            _rejecting.Add(evse.Id);
        }

        if (FindRemedy(evse, isNear) is not { } due || MustWait(due))
        {
            return;
        }

        // The car at the EVSE may be the driver's, in a session that the backend has not pushed.
        await sessions.PullAsync(evse.Connection, ct);
        if (FindRemedy(evse, isNear) is not { } remedy)
        {
            return;
        }

        if (remedy is MoveLeg && isNear)
        {
            await SaveAsync(leg, _watch!.With(LegExcuse.Moved));
        }

        await SubmitAsync(remedy, ct);
    }

    /// <summary>Returns the move or the break that is due, or null.</summary>
    private Body? FindRemedy(BackendEvse evse, bool isNear)
    {
        (LedgerState state, Timestamp now) = (State, Now);
        if (state.FindLeg(id) is not { } leg || leg.Request.Evse != evse.Id)
        {
            return null;
        }

        EvseObservation seen = Observe(evse.Id);
        bool isWatched = isNear && _watch!.Trouble
            == ReservationPolicy.FindTrouble(state, leg, seen, Capabilities.Backend, now);
        IEnumerable<SpareEvse> spares =
            from each in evses.At(evse.Location)
            where each.Id != evse.Id
            let status = evses.StatusOf(each.Id).ToStation()
            select new SpareEvse(each.Id, status, _rejecting.Contains(each.Id));
        Body? remedy = ReservationPolicy.Decide(
            state, id, seen, isWatched ? now.Since(_watch!.Since) : TimeSpan.Zero, spares,
            Capabilities.Backend, now);
        return remedy is null || MayBeCharging(evse) ? null : remedy;
    }

    /// <summary>A backend without the Sessions module reports a session only with its CDR.
    /// </summary>
    private bool MayBeCharging(BackendEvse evse) => IsCharging()
        || (evses.StatusOf(evse.Id) == BackendStatus.Charging
            && context.Partners.Find(evse.Connection)?.Offers(ModuleIds.Sessions, OcpiSide.Sender)
                == false
            && charging.HasTried(id));

    /// <summary>Ends a leg that was canceled late, or whose window has passed.</summary>
    private async Task<TimeSpan> CloseAsync(
        LedgerState state, Trip trip, Leg leg, BackendEvse? evse, CancellationToken ct)
    {
        LegEnding ending =
            _watch!.FindEnding(state, trip, leg, charging.HasTried(id), Now, _keptSince);
        if (FindUse() is { } use)
        {
            await SubmitAsync(use, ct);
            return CheckEvery;
        }

        if (ending.Reason is not { } reason)
        {
            return ToWall(null);
        }

        if (MustWait(ReservationPolicy.Break(state, id, reason)))
        {
            return CheckEvery;
        }

        // The pull can bring the CDR of a session at another EVSE.
        bool isUnused = ending.IsLastChance || (ending.MayVerify && evse is not null
            && !MayBeCharging(evse) && await sessions.PullAsync(evse.Connection, ct));
        if (isUnused && !IsCharging() && FindUse() is null
            && State.FindLeg(id) == leg)
        {
            await SubmitAsync(ReservationPolicy.Break(State, id, reason), ct);
        }

        return CheckEvery;

        UseLeg? FindUse() =>
            ending.CountsOtherEvse && charging.FindLastUse(id, leg) is { } found
            && LegReports.Check(State, found, Now) is null
                ? found
                : null;
    }

    private async Task SubmitAsync(Body body, CancellationToken ct) =>
        _retryIn = (await context.Submitter.SubmitAsync(KeyOf(body), body, ct)).RetryIn;

    /// <summary>Returns whether a transaction waits for its retry, so that a pull is wasted.
    /// </summary>
    private bool MustWait(Body body)
    {
        _retryIn = context.Submitter.FindWait(KeyOf(body), body)?.RetryIn ?? TimeSpan.Zero;
        return _retryIn > TimeSpan.Zero;
    }

    private string KeyOf(Body body) => $"{body.Kind} {id}";

    /// <summary>Converts a ledger duration to a time to wait. Null is the longest one.</summary>
    private TimeSpan ToWall(TimeSpan? duration) => TimeSpan.FromTicks(Math.Clamp(
        duration?.Ticks / State.Clock.Factor ?? long.MaxValue,
        BackendReservationLimits.CheckEveryMin.Ticks,
        BackendReservationLimits.CheckEveryMax.Ticks));
}
