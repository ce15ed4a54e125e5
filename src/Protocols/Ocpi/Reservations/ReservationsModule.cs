using System.Collections.Concurrent;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Cpo;
using Tomada.Node.Ocpi.Sites;
using Tomada.Node.Roaming.Cpo.Reservations;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Reservations;

/// <summary>
/// Honors the network's reservations at the EVSEs of the company's CPO backends. It runs one
/// <see cref="BackendLeg"/> for each open leg.
/// </summary>
internal sealed class ReservationsModule : OcpiModule
{
    private readonly ConcurrentDictionary<LegId, BackendLeg> _legs = [];
    private readonly ConcurrentDictionary<Task, bool> _running = [];
    private readonly OcpiContext _context;
    private readonly BackendEvses _evses;
    private readonly EvseLocks _locks;
    private readonly ReservationKeeper _keeper;
    private readonly Func<LegId, BackendLeg> _createLeg;

    public ReservationsModule(
        OcpiContext context, BackendEvses evses, ChargingModule charging, ReservationKeeper keeper)
    {
        (_context, _evses, _locks) = (context, evses, new EvseLocks(context, evses, charging));
        SessionPulls sessions = new(context);
        _keeper = keeper;
        _createLeg = leg => new(context, evses, charging, _locks, sessions, keeper, leg);
        KeptLegRows.MoveWatches(context.Database, keeper.Watches);
        _locks.Bookings.Changed += Wake;
        evses.StatusChanged += evse => WakeAt(context.Ledger.State(), evse);
    }

    public override async Task RunAsync(CancellationToken ct)
    {
        LedgerFollower follower = new(_context.Ledger, CatchUpAsync, FollowAsync);
        try
        {
            await _context.Work.RunLoopAsync(
                "reservations", follower.RunAsync, follower.CheckCaughtUp, ct);
        }
        finally
        {
            await Task.WhenAll(_running.Keys)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    public override Task RunAsync(OcpiPartner partner, CancellationToken ct) =>
        _locks.Bookings.RunAsync(partner, ct);

    /// <summary>Checks a leg now instead of at its next regular time.</summary>
    public void Wake(LegId leg) => _legs.GetValueOrDefault(leg)?.Wake();

    /// <summary>Breaks the backend's reservations, which would otherwise end as no-shows.</summary>
    public override async Task RemoveAsync(OcpiPartner partner, CancellationToken ct)
    {
        while (ListAhead(partner) is { Count: > 0 } legs)
        {
            SubmitResult[] results =
                await Task.WhenAll(legs.Select(x => _keeper.BreakAsync(x, ct)));
            await partner.PauseRemovalAsync(results.Min(each => each.RetryIn), ct);
        }

        _locks.Bookings.Forget(partner.Name);
        await _context.Database.WriteAsync(db => KeptLegRows.DeleteLocks(db, partner.Name));
    }

    /// <summary>The EVSEs may have been withdrawn and forgotten already.</summary>
    private List<LegId> ListAhead(OcpiPartner partner)
    {
        (LedgerState state, Timestamp now) = (_context.Ledger.State(), _context.Ledger.Now());
        return
        [
            .. from row in state.Calendar
               where row.Key.Company == _context.Ledger.Self
               let evse = state.Evses[row.Key]
               where evse.Published.IsAtBackend && (_evses.Find(row.Key) is { } known
                   ? known.Connection == partner.Name
                   : evse.IsWithdrawn)
               from booking in row.Value
               where booking.Window.Until > now
               where state.FindLeg(booking.Leg)?.State == LegState.Confirmed
               select booking.Leg,
        ];
    }

    private Task CatchUpAsync(LedgerState state, CancellationToken ct)
    {
        _context.Database.Read(KeptLegRows.ListLegs).ForEach(leg => Start(leg, ct));
        foreach (Trip trip in state.Trips.Values)
        {
            Take(state, trip, ct);
        }

        return Task.CompletedTask;
    }

    private Task FollowAsync(AppliedBlock block, CancellationToken ct)
    {
        foreach (Trip trip in HandlerLedger.ListChangedTrips(block))
        {
            Take(block.After, trip, ct);
        }

        // The lead time or the clock may have changed.
        if (HandlerLedger.EffectsOf(block).Any(each => each is RulesChanged))
        {
            _legs.Keys.ToList().ForEach(Wake);
        }

        return Task.CompletedTask;
    }

    private void Take(LedgerState state, Trip trip, CancellationToken ct)
    {
        foreach (Leg leg in trip.Legs.Where(each => each.Owner == _context.Ledger.Self))
        {
            LegId id = new(trip.Id, leg.Number);
            Wake(id);
            if (BackendLeg.IsKept(state, leg))
            {
                Start(id, ct);
            }
        }
    }

    private void WakeAt(LedgerState state, EvseId evse)
    {
        long leadUntil = _context.Ledger.Now().UnixMs + state.Rules.LeadMs;
        foreach (Booking booking in state.Calendar.GetValueOrDefault(evse, [])
            .TakeWhile(each => each.Window.From.UnixMs <= leadUntil))
        {
            Wake(booking.Leg);
        }
    }

    private void Start(LegId leg, CancellationToken ct)
    {
        BackendLeg open = _createLeg(leg);
        if (_legs.TryAdd(leg, open))
        {
            Task running = KeepAsync(leg, open, ct);
            _running[running] = true;
            _ = running.ContinueWith(
                done => _running.TryRemove(done, out _), TaskScheduler.Default);
        }
    }

    private async Task KeepAsync(LegId leg, BackendLeg open, CancellationToken ct)
    {
        try
        {
            await open.RunAsync(ct);
        }
        finally
        {
            _legs.TryRemove(leg, out _);
        }
    }
}
