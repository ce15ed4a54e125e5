using Tomada.Ledger;
using Tomada.Node.Ocpi.Sites;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Reservations;

/// <summary>Keeps one leg's locks at the backend in line with the ledger.</summary>
internal sealed class LegLock(OcpiContext context, EvseLocks locks, LegId id)
{
    private List<EvseLock> _all = [];
    private (EvseLock Lock, Task<string> Result)? _pending;
    private (EvseLock Lock, long At)? _lastSent;
    private bool _wasReserved;

    /// <summary>The leg's booking at its present EVSE.</summary>
    public EvseLock? Booking { get; private set; }

    /// <summary>The leg's RESERVE_NOW at its present EVSE.</summary>
    public EvseLock? Reservation { get; private set; }

    /// <summary>Whether the present EVSE refuses to be locked, although another one may not.
    /// </summary>
    public bool IsRejected => Reservation is null
        ? Booking?.Rejection is "REJECTED" or "FAILED" or "CANCELED"
        : Reservation.Rejection is not (null or "NOT_SUPPORTED");

    /// <summary>Whether the status RESERVED can be the result of this leg's lock.</summary>
    public bool MayHold => Booking is { Rejection: null } || Reservation is { Rejection: null };

    /// <summary>Stores a result that has arrived, and reads the locks again.</summary>
    public async Task LoadAsync(EvseId? evse)
    {
        if (_pending is { Result.IsCompleted: true } done)
        {
            _pending = null;
            await locks.StoreAsync(done.Lock, await done.Result);
        }

        _all = locks.Of(id);
        Select(evse);
    }

    /// <summary>Sets the leg's present EVSE.</summary>
    public void Select(EvseId? evse)
    {
        Booking = _all.Find(each => each.Evse == evse && each.IsBooking);
        Reservation = _all.Find(each => each.Evse == evse && !each.IsBooking);
    }

    /// <summary>Cancels the locks, except those at one EVSE.</summary>
    /// <param name="kept">The EVSE whose locks stay.</param>
    /// <param name="usedAt">The EVSE at which a session has used up the RESERVE_NOW.</param>
    public async Task ReleaseAsync(EvseId? kept, EvseId? usedAt)
    {
        foreach (EvseLock each in _all)
        {
            bool isUsed = each.Evse == usedAt && !each.IsBooking;
            if (isUsed || each.Evse != kept)
            {
                _pending = _pending?.Lock.Id == each.Id ? null : _pending;
                await locks.ReleaseAsync(each, isUsed);
            }
        }
    }

    /// <summary>Books the window if the EVSE has a booking location, or extends the booking.
    /// </summary>
    public async Task BookAsync(Trip trip, Leg leg, BackendEvse evse, CancellationToken ct)
    {
        EvseLock? known = Booking
            ?? (Reservation is null && locks.Bookings.FindLocation(evse) is { } place
                ? EvseLocks.Create(trip, leg, evse, place)
                : null);
        if (known is { Rejection: null } && TakeDue(known, leg) is { } due)
        {
            await locks.BookAsync(evse, due, ct);
            await LoadAsync(evse.Id);
        }
    }

    /// <summary>Sends RESERVE_NOW, unless a booking holds the EVSE or the lock is current.
    /// </summary>
    public async Task ReserveAsync(
        Trip trip, Leg leg, BackendEvse evse, BackendStatus status, CancellationToken ct)
    {
        // A failed start uses up the lock. Some backends never show RESERVED, so AVAILABLE alone
        // does not prove that.
        bool isLost = _wasReserved && status == BackendStatus.Available;
        _wasReserved = Reservation is { IsHeld: true } && !isLost
            && (_wasReserved || status == BackendStatus.Reserved);
        if (isLost && Reservation is { IsHeld: true } lost)
        {
            await locks.LoseAsync(lost);
            await LoadAsync(evse.Id);
        }

        if (Booking is { IsHeld: true } || _pending is not null
            || status is not (BackendStatus.Available or BackendStatus.Reserved)
            || TakeDue(Reservation ?? EvseLocks.Create(trip, leg, evse, null), leg) is not { } due)
        {
            return;
        }

        _pending = (due, (await locks.ReserveAsync(evse, due, ct)).Result);
        await LoadAsync(evse.Id);
    }

    /// <summary>Returns the lock to send now; null if it is current or was sent lately.</summary>
    private EvseLock? TakeDue(EvseLock known, Leg leg)
    {
        TimeWindow window = known.Window with { Until = leg.Request.Window.Until };
        if (known.IsHeld && known.Window == window)
        {
            return null;
        }

        if (_lastSent is { } last && last.Lock.Id == known.Id && last.Lock.Window == window
            && context.Clock.GetElapsedTime(last.At) < BackendReservationLimits.RetryAfter)
        {
            return null;
        }

        EvseLock due = known with { Window = window };
        _lastSent = (due, context.Clock.GetTimestamp());
        return due;
    }
}
