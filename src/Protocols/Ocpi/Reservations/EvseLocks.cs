using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Bookings;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Cpo;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Sites;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Reservations;

/// <summary>Sends locks to backends, and cancels them through the outbox. Thread-safe.</summary>
internal sealed class EvseLocks
{
    /// <summary>The problem of an EVSE that rejects RESERVE_NOW without a reason.</summary>
    public const string RejectedProblem = "lock-rejected";

    public const string Occupied = "EVSE_OCCUPIED";
    public const string Inoperative = "EVSE_INOPERATIVE";

    private const string CancelKind = "cancel-reservation";

    private readonly OcpiContext _context;
    private readonly BackendEvses _evses;
    private readonly ChargingModule _charging;

    public EvseLocks(OcpiContext context, BackendEvses evses, ChargingModule charging)
    {
        (_context, _evses, _charging) = (context, evses, charging);
        Bookings = new BackendBookings(context, charging.Stations);
        Bookings.MapRoutes();
        context.Outbox.Register(CancelKind, CancelAsync);
    }

    public BackendBookings Bookings { get; }

    /// <summary>Creates a lock. OCPI 2.1.1 needs an integer as its reservation ID.</summary>
    public static EvseLock Create(Trip trip, Leg leg, BackendEvse evse, string? bookingLocation)
    {
        TimeWindow window = leg.Request.Window;
        return new EvseLock(
            bookingLocation is null
                ? RandomNumberGenerator.GetInt32(1, int.MaxValue)
                    .ToString(CultureInfo.InvariantCulture)
                : Ticket.NewReference(),
            new LegId(trip.Id, leg.Number), evse.Connection, evse.Id, trip.Home, bookingLocation,
            window with { From = BookingTimes.Later(window.From, trip.ProposedAt) });
    }

    public List<EvseLock> Of(LegId leg) =>
        _context.Database.Read(db => KeptLegRows.ListLocks(db, leg));

    /// <summary>Requests a booking or its extension.</summary>
    public async Task BookAsync(BackendEvse evse, EvseLock booking, CancellationToken ct)
    {
        if (_context.Partners.Find(evse.Connection) is not { } partner)
        {
            return;
        }

        // An extension is stored once it has arrived, so that it is sent again until then.
        if (!booking.IsHeld)
        {
            await _context.Database.WriteAsync(db => KeptLegRows.Save(db, booking));
        }

        OcpiResponse response = await Bookings.SendAsync(partner, evse, booking, false, ct);
        if (booking.IsHeld && response.Outcome is OcpiOutcome.Success or OcpiOutcome.Rejected)
        {
            await _context.Database.WriteAsync(db => KeptLegRows.Save(db, booking));
        }
    }

    /// <summary>Sends RESERVE_NOW. Pass its result to <see cref="StoreAsync"/>.</summary>
    public async Task<SentCommand> ReserveAsync(
        BackendEvse evse, EvseLock reservation, CancellationToken ct)
    {
        if (!reservation.IsHeld)
        {
            await _context.Database.WriteAsync(db => KeptLegRows.Save(db, reservation));
        }

        JsonObject body = await _charging.Stations.CreateBodyAsync(
            evse, reservation.Home, reservation.Leg, reservation.Window.Until);
        body["token"]?["group_id"] = Ticket.GroupOf(reservation.Leg);
        body["reservation_id"] = reservation.Id;
        body["expiry_date"] = BookingTimes.Write(_context.Ledger.State(), reservation.Window.Until);
        return await SendAsync(evse, reservation, ObjectKind.ReserveNow, body, ct);
    }

    /// <summary>Stores the result of RESERVE_NOW. A rejected extension keeps the lock.</summary>
    public Task StoreAsync(EvseLock sent, string result) =>
        result is BackendCommands.Unreachable or BackendCommands.TimedOut
            ? Task.CompletedTask
            : _context.Database.WriteAsync(db =>
            {
                bool isHeld = sent.IsHeld || result == BackendCommands.Accepted;
                KeptLegRows.Save(db, sent);
                KeptLegRows.SetResult(db, sent.Id, isHeld, isHeld ? null : result);
                if (isHeld)
                {
                    OcpiProblems.Clear(db, sent.Connection, RejectedProblem, $"{sent.Evse}");
                }
                else if (result is not (Occupied or Inoperative))
                {
                    _context.Problems.Raise(db, new OcpiProblem(
                        sent.Connection, RejectedProblem, $"{sent.Evse}",
                        $"The backend responded with {result} to RESERVE_NOW, so the EVSE was not "
                        + "locked. Check the charging station, or run 'tomada ocpi set "
                        + $"{sent.Connection} --keeps promised'."));
                }
            });

    /// <summary>Records that the backend has dropped a lock, so that it is sent again.</summary>
    public Task LoseAsync(EvseLock lost) =>
        _context.Database.WriteAsync(db => KeptLegRows.SetResult(db, lost.Id, false, null));

    /// <summary>Queues the cancellation of a lock, or only forgets a lock that was used.</summary>
    public Task ReleaseAsync(EvseLock held, bool isUsed) => _context.Database.WriteAsync(db =>
    {
        if (isUsed || _context.Partners.Find(held.Connection) is null)
        {
            KeptLegRows.DeleteLock(db, held.Id);
            return;
        }

        KeptLegRows.SetReleased(db, held.Id);
        _context.Outbox.Mark(db, held.Connection, CancelKind, held.Id, OutboxPriority.Urgent);
    });

    /// <summary>Waits briefly for the result, so that commands for one lock stay in order.
    /// </summary>
    private async Task<SentCommand> SendAsync(
        BackendEvse evse, EvseLock about, ObjectKind kind, JsonObject body, CancellationToken ct)
    {
        SentCommand sent = await _charging.Commands.SendAsync(evse, about.Home, kind, body, ct);
        await ((Task)sent.Result).WaitAsync(BackendChargingLimits.CommandWait, _context.Clock, ct)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        ct.ThrowIfCancellationRequested();
        return sent;
    }

    private async Task<OcpiResponse?> CancelAsync(OutboxItem item, CancellationToken ct)
    {
        OcpiPartner partner = item.Partner;
        EvseLock? held =
            _context.Database.Read(db => KeptLegRows.FindLock(db, partner.Name, item.Key));
        if (held is not null && held.Window.Until > _context.Ledger.Now()
            && _evses.Find(held.Evse) is { } evse && !await TryCancelAsync(partner, evse, held, ct))
        {
            return OcpiResponse.NotSent("The cancellation of a reservation did not arrive.");
        }

        await _context.Database.WriteAsync(db => KeptLegRows.DeleteLock(db, item.Key));
        return null;
    }

    /// <summary>Returns false if the cancellation must be sent again.</summary>
    private async Task<bool> TryCancelAsync(
        OcpiPartner partner, BackendEvse evse, EvseLock held, CancellationToken ct)
    {
        if (held.IsBooking)
        {
            return held.Rejection is not null
                || (await Bookings.SendAsync(partner, evse, held, true, ct)).Outcome
                != OcpiOutcome.Unavailable;
        }

        if (!partner.Connection.HasCancelReservation)
        {
            return true;
        }

        JsonObject body = new() { ["reservation_id"] = held.Id };
        SentCommand sent = await SendAsync(evse, held, ObjectKind.CancelReservation, body, ct);
        return !sent.Result.IsCompleted
            || await sent.Result is not (BackendCommands.Unreachable or BackendCommands.TimedOut);
    }
}
