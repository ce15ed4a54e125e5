using System.Globalization;
using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Emsp;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.Emsp.Trips;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Bookings;

/// <summary>
/// Lets an eMSP's backend reserve every member's EVSEs: by the Bookings module, by the
/// tomada-trips module, and by RESERVE_NOW.
/// </summary>
internal sealed class BookingsModule : OcpiModule, IDisposable
{
    private const string OutboxKind = "booking";

    private readonly OcpiContext _context;
    private readonly Func<HistoryView> _readHistory;
    private readonly BookingLocations _locations;
    private EmspService? _emsp;

    public BookingsModule(
        OcpiContext context, SessionsConfig config, TripService trips, PlanJourney plan,
        Func<HistoryView> readHistory)
    {
        (_context, _readHistory) = (context, readHistory);
        _locations = new BookingLocations(context);
        Service = new ReservationService(context, readHistory, trips);
        Service.Changed += Mark;
        ReservationRequests requests = new(context, Service, config, trips);
        Commands = new ReserveCommands(context, Service, requests);
        context.Outbox.Register(OutboxKind, SendAsync);
        context.Outbox.Register(BookingLocations.OutboxKind, _locations.SendAsync);
        context.Outbox.Register(ReserveCommands.OutboxKind, Commands.SendAsync);

        BookingRoutes routes = new(context, Service, requests);
        const string Locations = BookingLocations.Segment;
        MapBookings(HttpMethod.Get, "", ObjectKind.Booking, routes.ListAsync);
        MapBookings(HttpMethod.Post, "", ObjectKind.Booking, routes.PostAsync);
        MapBookings(HttpMethod.Get, Locations, ObjectKind.BookingLocation, _locations.ListAsync);
        MapBookings(
            HttpMethod.Get, Locations + "/{id}", ObjectKind.BookingLocation, _locations.GetAsync);
        MapBookings(
            HttpMethod.Get, Locations + "/{id}/{calendar_id}", ObjectKind.Calendar,
            _locations.GetAsync);
        MapTrips(HttpMethod.Post, "plans", new TripPlans(context, plan).PostAsync);
        MapTrips(HttpMethod.Post, "trips", routes.PostTripAsync);
        MapTrips(HttpMethod.Get, "trips/{trip_id}", routes.GetTripAsync);
    }

    public ReservationService Service { get; }

    public ReserveCommands Commands { get; }

    /// <summary>Creates the module, and lets the backend's cards and commands reach it.</summary>
    public static BookingsModule Create(
        OcpiContext context, EmspModule emsp, EmspService service, TripService trips,
        PlanJourney plan, Func<HistoryView> readHistory)
    {
        BookingsModule module =
            new(context, service.Config, trips, plan, readHistory) { _emsp = service };
        service.AddLegSource(module.FindLeg);
        emsp.Commands.Handle("RESERVE_NOW", module.Commands.ReserveAsync);
        emsp.Commands.Handle("CANCEL_RESERVATION", module.Commands.CancelAsync);
        return module;
    }

    /// <summary>Returns whether bookings and booking locations are pushed to a backend.</summary>
    public static bool IsReceiver(OcpiPartner partner) =>
        HasBookings(partner.Connection, partner.Connection.Version)
        && partner.Offers(ModuleIds.Bookings, OcpiSide.Receiver);

    public static string KeyOf(long number) => number.ToString(CultureInfo.InvariantCulture);

    /// <summary>Finds the reservation of an outbox key, which starts with its number.</summary>
    public static ReservationRow? Find(OcpiContext context, OutboxItem item) =>
        context.Database.Read(db => ReservationRows.Find(
            db, long.Parse(item.Key.Split(' ')[0], CultureInfo.InvariantCulture)));

    /// <summary>Finds the driver and the secret of a leg that a backend reserved.</summary>
    public DriverLeg? FindLeg(LegId leg) =>
        _context.Database.Read(db => ReservationRows.FindStop(db, leg)) is { } stop
            ? new DriverLeg(stop.Use.Driver, stop.Secret, stop.IsUntilFull) { Backend = stop.Use }
            : null;

    public override Task RunAsync(CancellationToken ct) => Task.WhenAll(
        Service.RunAsync(ct),
        _locations.RunAsync(ct),
        _context.Work.RunEveryAsync(
            "no-show fees", BookingLimits.MissedFeesEvery,
            stop => _emsp is null ? Task.CompletedTask : NoteMissedFeesAsync(stop), ct));

    /// <summary>
    /// Finds the no-show fees of trips that have left the state. The node may have been down for
    /// as long as the state had them, and then nothing else gives them a CDR.
    /// </summary>
    public async Task NoteMissedFeesAsync(CancellationToken ct)
    {
        List<LegId> legs = _context.Database.Read(ReservationRows.ListUnsettled);
        foreach (LegId[] some in legs.Chunk(BookingLimits.BatchMax))
        {
            HistoryView history = _readHistory();
            List<LegId> settled = [];
            foreach (LegId leg in some.Where(each => !history.State.Trips.ContainsKey(each.Trip)))
            {
                // The history can be behind the state.
                if (history.Trip(leg.Trip) is not { } past)
                {
                    continue;
                }

                if (past.Broken.Any(each => each.Leg == leg && each.Reason == BreakReason.NotUsed))
                {
                    await _emsp!.Backends.NoteRetiredAsync(
                        leg, past.Trip.Legs[leg.Number - 1].Request.Evse, ct);
                }

                settled.Add(leg);
            }

            if (settled.Count > 0)
            {
                await _context.Database.WriteAsync(
                    db => settled.ForEach(leg => ReservationRows.Settle(db, leg)));
            }
        }
    }

    public override Task RunAsync(OcpiPartner partner, CancellationToken ct) =>
        _context.Work.RunOnceAsync(
            $"booking locations for {partner.Name}",
            stop => _locations.IntroduceAsync(partner, stop), ct);

    public override string? WhyNotRemove(OcpiPartner partner) =>
        _context.Database.Read(db => ReservationRows.ListOpen(db, partner.Name)).Count
            is > 0 and int count
            ? $"The backend has {count} open reservation(s), which would be canceled."
            : null;

    public override async Task RemoveAsync(OcpiPartner partner, CancellationToken ct)
    {
        Database database = _context.Database;
        List<long> open = database.Read(db => ReservationRows.ListOpen(db, partner.Name));
        await Task.WhenAll(open.Select(number => database.WriteAsync(db => Cancel(db, number))));
        foreach (long number in open)
        {
            while (await Service.WaitAsync(
                number, IsSettled, Service.WallNow.Plus(BookingLimits.Recheck), ct)
                is { } row && !IsSettled(row.Value))
            {
                ct.ThrowIfCancellationRequested();
            }
        }

        await database.WriteAsync(db =>
        {
            ReservationRows.Delete(db, ReservationRows.ListOf(db, partner.Name));
            BookingLocations.Forget(db, partner.Name);
        });
    }

    public void Dispose() => _emsp?.RemoveLegSource(FindLeg);

    private static bool HasBookings(OcpiConnection connection, OcpiVersion version) =>
        (version >= OcpiVersion.V230 && connection.IsOwnBackend)
        || HasTrips(connection, version);

    private static bool HasTrips(OcpiConnection connection, OcpiVersion version) =>
        version >= OcpiVersion.V221 && connection.IsOn(OcpiSettings.Trips)
        && connection.IsOwnBackend;

    private static bool IsSettled(Reservation value) => !value.IsOpen || value.Cancellation is null;

    private void Cancel(SqliteConnection db, long number)
    {
        if (ReservationRows.Find(db, number) is { Value.IsOpen: true } row)
        {
            Service.Update(db, row, row.Value with { Cancellation = ReservationRules.NoReason });
        }
    }

    private void MapBookings(
        HttpMethod method, string template, ObjectKind data, OcpiHandler handler)
    {
        ObjectKind body = method == HttpMethod.Post ? ObjectKind.BookingRequest : ObjectKind.None;
        _context.Routes.Map(
            new OcpiRoute(method, ModuleIds.Bookings, OcpiSide.Sender, template, body, data)
            {
                IsOffered = HasBookings,
            },
            handler);
    }

    private void MapTrips(HttpMethod method, string template, OcpiHandler handler)
    {
        ObjectKind body = method == HttpMethod.Post ? ObjectKind.Other : ObjectKind.None;
        _context.Routes.Map(
            new OcpiRoute(
                method, ModuleIds.Trips, OcpiSide.Sender, template, body, ObjectKind.Other)
            {
                IsOffered = HasTrips,
            },
            handler);
    }

    private void Mark(SqliteConnection db, Reservation before, ReservationRow row)
    {
        bool isBooking = row.Value.Kind == ReservationKind.Booking;
        if (_context.Partners.Find(row.Connection) is { } partner
            && (isBooking
                ? IsReceiver(partner)
                : ReserveCommands.IsCanceledByCpo(before, row.Value)))
        {
            _context.Outbox.Mark(
                db, row.Connection, isBooking ? OutboxKind : ReserveCommands.OutboxKind,
                $"{KeyOf(row.Number)} {row.Value.Id}", OutboxPriority.Live);
        }
    }

    private async Task<OcpiResponse?> SendAsync(OutboxItem item, CancellationToken ct)
    {
        if (!IsReceiver(item.Partner) || Find(_context, item) is not { } row)
        {
            return null;
        }

        OcpiConnection connection = item.Partner.Connection;
        OcpiParty party = connection.PartyOf(row.Value.Stop.Terms.Evse.Company);
        return await item.Partner.SendAsync(
            new OcpiCall(
                HttpMethod.Put, ModuleIds.Bookings, OcpiSide.Receiver,
                party.CountryCode, party.PartyId, row.Value.Id)
            {
                Body = new BookingJson(_context.Ledger.State(), connection, _context.Ledger.Self)
                    .WriteBooking(row),
                BodyKind = ObjectKind.Booking,
                From = party,
                To = OcpiParty.Parse(row.Value.Stop.Use.Party),
            },
            ct);
    }
}
