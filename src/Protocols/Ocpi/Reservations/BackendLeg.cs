using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Cpo;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Sites;
using Tomada.Node.Roaming.Cpo.Reservations;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Reservations;

/// <summary>
/// Connects one leg at a backend's EVSE to the keeper of reservations, and locks the EVSE for it.
/// Each step reads the ledger and the database again, so it can continue after a restart.
/// </summary>
internal sealed class BackendLeg(
    OcpiContext context, BackendEvses evses, ChargingModule charging, EvseLocks locks,
    SessionPulls sessions, ReservationKeeper keeper, LegId id) : IEvseAdapter
{
    private readonly Wakeup _wakeup = new();
    private readonly LegLock _lock = new(context, locks, id);
    private readonly long _startedAt = context.Clock.GetTimestamp();
    private readonly HashSet<EvseId> _rejecting = [];

    // The backend whose sessions the keeper waits for, and whether this step has got them all.
    private string? _wantedPull;
    private bool? _hasPulled;

    public Capabilities Can => Capabilities.Backend;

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
            return await StepAsync(stop) is { } wait ? Due.In(wait) : Due.Done;
        }
    }

    public EvseReport Observe(LegId id, Leg leg)
    {
        // The leg may have been moved since its locks were read.
        _lock.Select(leg.Request.Evse);
        BreakReason? lockTrouble = _lock.Reservation?.Rejection switch
        {
            EvseLocks.Inoperative => BreakReason.Inoperative,
            EvseLocks.Occupied => BreakReason.Occupied,
            _ => null,
        };
        return new(new(StatusOf(leg.Request.Evse), IsCharging(leg), lockTrouble, _lock.IsRejected))
        {
            HasTried = charging.HasTried(id),
            FindUse = () => charging.FindLastUse(id, leg),
        };
    }

    public IEnumerable<SpareEvse> ListSpares(LedgerState state, EvseId evse) =>
        from each in evses.Find(evse) is { } known ? evses.At(known.Location) : []
        where each.Id != evse
        let status = evses.StatusOf(each.Id).ToStation()
        select new SpareEvse(each.Id, status, _rejecting.Contains(each.Id));

    public bool RulesOutSession(LegId id, Leg leg) => Pull(leg) is not null;

    public bool TryRelease(LegId id, Leg leg, BreakReason reason, bool mayFree) =>
        Pull(leg) == true;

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
            return null;
        }

        Trip trip = state.Trips[id.Trip];
        BackendEvse? evse = evses.Find(leg.Request.Evse);
        if (leg.State == LegState.Held)
        {
            RefusalReason? refusal = await DecideAsync(state, trip, leg, evse, ct);
            if (refusal != RefusalReason.StationUnreachable || keeper.Answers.IsOverdue(
                trip, context.Clock.GetElapsedTime(_startedAt), BackendReservationLimits.HoldWait))
            {
                keeper.Answers.Add(id, refusal, ct);
                keeper.Answers.Send(ct);
            }

            return BackendReservationLimits.CheckEveryMin;
        }

        bool isNeeded = keeper.IsNeeded(trip, leg, IsCharging(leg));
        await _lock.ReleaseAsync(isNeeded ? leg.Request.Evse : null, usedAt);
        if (isNeeded && evse is not null)
        {
            await LockAsync(state, trip, leg, evse, ct);
        }

        if (leg.State == LegState.Confirmed && await CheckAsync(ct))
        {
            return CheckEvery;
        }

        (Timestamp now, Timestamp leadFrom) = (Now, LegReports.StartWindow(state.Rules, leg).From);
        bool isBooking = _lock.Booking is { Rejection: null } booking
            && (!booking.IsHeld || booking.Window.Until != leg.Request.Window.Until);
        return isNeeded && ((leg.State == LegState.Confirmed && now >= leadFrom) || isBooking
            || locks.Bookings.IsLoading(evse?.Connection ?? ""))
            ? CheckEvery
            : ToWall(now < leadFrom ? leadFrom.Since(now) : null);
    }

    /// <summary>Returns whether the keeper has a transaction to submit.</summary>
    private async Task<bool> CheckAsync(CancellationToken ct)
    {
        (_wantedPull, _hasPulled) = (null, null);
        bool isDue = keeper.Check(id, this, ct);
        if (_wantedPull is { } connection)
        {
            _hasPulled = await sessions.PullAsync(connection, ct);
            keeper.Check(id, this, ct);
        }

        return isDue;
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

    private bool IsCharging(Leg leg) => charging.IsCharging(id) || keeper.IsHolderAt(id, leg);

    /// <summary>An EVSE that this leg has locked is available to its driver.</summary>
    private EvseStatus StatusOf(EvseId evse) => evses.StatusOf(evse) switch
    {
        BackendStatus.Reserved when _lock.MayHold => EvseStatus.Available,
        var status => status.ToStation(),
    };

    private async Task LockAsync(
        LedgerState state, Trip trip, Leg leg, BackendEvse evse, CancellationToken ct)
    {
        bool isLocked = IsLocked(state, leg);
        if (isLocked && (leg.State == LegState.Confirmed || _lock.Booking is not null))
        {
            await _lock.BookAsync(trip, leg, evse, ct);
        }

        if (isLocked && leg.State == LegState.Confirmed && HoldPolicy.IsDue(state, leg, Now)
            && !IsCharging(leg) && !locks.Bookings.IsLoading(evse.Connection))
        {
            await _lock.ReserveAsync(trip, leg, evse, evses.StatusOf(evse.Id), ct);
        }

        if (_lock.IsRejected)
        {
            _rejecting.Add(evse.Id);
        }
    }

    /// <summary>
    /// Asks for the sessions that the backend has not pushed. Returns whether all have arrived, or
    /// null before the pull, and if no pull can show that the driver is absent.
    /// </summary>
    private bool? Pull(Leg leg)
    {
        // A backend without the Sessions module reports a session only with its CDR.
        if (evses.Find(leg.Request.Evse) is not { } evse
            || (evses.StatusOf(evse.Id) == BackendStatus.Charging && charging.HasTried(id)
                && context.Partners.Find(evse.Connection)
                    ?.Offers(ModuleIds.Sessions, OcpiSide.Sender) == false))
        {
            return null;
        }

        _wantedPull = evse.Connection;
        return _hasPulled;
    }

    /// <summary>Converts a ledger duration to a time to wait. Null is the longest one.</summary>
    private TimeSpan ToWall(TimeSpan? duration) => TimeSpan.FromTicks(Math.Clamp(
        duration?.Ticks / State.Clock.Factor ?? long.MaxValue,
        BackendReservationLimits.CheckEveryMin.Ticks,
        BackendReservationLimits.CheckEveryMax.Ticks));
}
