using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Emsp;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Bookings;

/// <summary>Handles a backend's booking requests, alone or as the stops of one trip.</summary>
internal sealed class BookingRoutes(
    OcpiContext context, ReservationService service, ReservationRequests requests)
{
    private const string Location = "booking_location_id";
    private const string Option = "booking_option";
    private const string Unknown = "is unknown";

    private static readonly string[] s_reasons =
    [
        "POWER_OUTAGE", "BROKEN_CHARGER", "FULL", "BLOCKED", "TRAFFIC", "BROKEN_VEHICLE",
        "NO_CANCELED", ReservationRules.NoReason,
    ];

    public Task<OcpiReply> ListAsync(OcpiRequest request, CancellationToken _)
    {
        PageQuery page = request.ReadPage();
        long after = request.ReadCursorNumber();
        (List<ReservationRow> rows, long total) = context.Database.Read(
            db => ReservationRows.ListBookings(db, request.Partner.Name, page, after));
        return Task.FromResult(OcpiReply.Page(
            rows.Take(page.Limit).Select(Json(request).WriteBooking),
            total,
            rows.Count > page.Limit ? BookingsModule.KeyOf(rows[page.Limit - 1].Number) : null));
    }

    /// <summary>Makes, changes or cancels a booking.</summary>
    public Task<OcpiReply> PostAsync(OcpiRequest request, CancellationToken ct) => DecideAsync(
        db => Take(db, request.Partner, request.Fields),
        (_, row) => Json(request).WriteBooking(row),
        ct);

    /// <summary>Makes all bookings of a trip, or none.</summary>
    public Task<OcpiReply> PostTripAsync(OcpiRequest request, CancellationToken ct) => DecideAsync(
        db => TakeTrip(db, request.Partner, request.Fields),
        (db, row) => Json(request).WriteTrip(
            ReservationRows.ListTrip(db, row.Connection, row.Value.TripId!)),
        ct);

    public Task<OcpiReply> GetTripAsync(OcpiRequest request, CancellationToken _) =>
        Task.FromResult(context.Database.Read(db => ReservationRows.ListTrip(
            db, request.Partner.Name, request.Path["trip_id"])) is [_, ..] rows
            ? OcpiReply.Ok(Json(request).WriteTrip(rows))
            : OcpiReply.NotFound("The trip is unknown."));

    private static BackendUse ReadUse(OcpiPartner partner, OcpiFields fields)
    {
        string reference = fields.Id("authorization_reference");
        BackendUse[] uses =
        [
            .. fields.Objects("tokens", 1, BookingLimits.TokensMax)
                .Select(token => BackendTokens.UseOf(partner, token, reference)),
        ];
        if (uses[0].Party != fields.Party().ToString())
        {
            throw fields.Invalid("tokens", "must belong to the party of the request");
        }

        return uses.All(each => each.Driver == uses[0].Driver)
            ? uses[0]
            : throw fields.Invalid("tokens", "must all have the same contract_id");
    }

    private static int? ReadConnector(OcpiFields fields, PutEvse evse)
    {
        if (fields.OptionalObject(Option) is not { } option
            || option.OptionalId("connector_id") is not { } id)
        {
            return null;
        }

        int? number = OutgoingIds.FindConnector(id);
        return evse.Connectors.Any(each => each.Number == number)
            ? number
            : throw option.Invalid("connector_id", "must be a connector of the EVSE");
    }

    /// <summary>Reads the EVSE that a request names. Its option overrides its booking location.
    /// </summary>
    private static string ReadUid(OcpiFields fields) =>
        fields.OptionalObject(Option)?.OptionalId("evse_uid") is { } uid and not "#NA"
            ? uid
            : fields.Id(Location);

    private static int? PricedConnector(PutEvse evse, int? number) => evse.Connectors
        .FirstOrDefault(each => each.Number == number && each.Tariff is not null)?.Number;

    private async Task<OcpiReply> DecideAsync(
        Func<SqliteConnection, long> take, Func<SqliteConnection, ReservationRow, JsonObject> write,
        CancellationToken ct)
    {
        Timestamp until = service.WallNow.Plus(BookingLimits.DecisionWait);
        long number;
        try
        {
            number = await context.Database.WriteAsync(take);
        }
        catch (OcpiFieldException unknown)
            when (unknown.Message.EndsWith($"{Location} {Unknown}", StringComparison.Ordinal))
        {
            return OcpiReply.Error(OcpiStatus.UnknownLocation, unknown.Message);
        }

        return await service.WaitAsync(number, value => !value.IsUndecided, until, ct) is { } row
            ? OcpiReply.Ok(context.Database.Read(db => write(db, row)))
            : OcpiReply.NotFound("The booking has been deleted.");
    }

    private long Take(SqliteConnection db, OcpiPartner partner, OcpiFields fields)
    {
        LedgerState state = context.Ledger.State();
        string id = fields.Id("request_id");
        if (ReservationRows.Find(db, partner.Name, ReservationKind.Booking, id) is not { } row)
        {
            WantedStop wanted = fields.Has("canceled")
                ? throw fields.Invalid("request_id", "names no booking that could be canceled")
                : Read(db, state, partner, fields, legs: 1);
            return requests.Create(db, state, ReservationKind.Booking, null, wanted)[0];
        }

        Reservation value = row.Value;
        if (fields.Party().ToString() != value.Stop.Use.Party)
        {
            throw fields.Invalid("request_id", "belongs to a booking of another party");
        }

        // A change that failed can be tried again. A booking that failed has ended.
        ReceivedRequest last = value.Requests[^1];
        if (ReservationRequests.Repeats(fields, last)
            && (last.Status is RequestStatus.Pending or RequestStatus.Accepted || !value.IsOpen))
        {
            return row.Number;
        }

        string json = ReservationRequests.Encode(fields);
        if (fields.OptionalObject("canceled") is { } canceled)
        {
            return requests.Cancel(
                db, row, json, canceled.Choice("cancellation_reason", s_reasons));
        }

        return ReservationRequests.WhyNotChange(value) is { } why
            ? requests.Decline(db, row, json, why)
            : Change(db, state, partner, row, fields);
    }

    private long Change(
        SqliteConnection db, LedgerState state, OcpiPartner partner, ReservationRow row,
        OcpiFields fields)
    {
        WantedStop wanted = Read(db, state, partner, fields, legs: 1);
        ReservedStop stop = row.Value.Stop;
        LegRequest terms = stop.Terms;
        OcpiFields earlier = new(ReservationRequests.Decode(stop.Request));
        OcpiConnection connection = partner.Connection;
        if (connection.PartyOf(wanted.Evse.Evse.Company) != connection.PartyOf(terms.Evse.Company))
        {
            return requests.Decline(
                db, row, wanted.Json, "The booking belongs to another CPO. Cancel and book again.");
        }

        // The backend may still name the EVSE from which the CPO has moved the leg.
        DateTimeOffset start = fields.Object("period").Time("start_date_time");
        bool isSameStart = start == earlier.Object("period").Time("start_date_time")
            || terms.Window.From
                == BookingTimes.Floor(BookingTimes.ToLedger(state, start), state.Rules.GridMs);
        if (isSameStart && wanted.Evse.Evse != terms.Evse
            && ReadUid(fields).Equals(ReadUid(earlier), StringComparison.OrdinalIgnoreCase)
            && state.Evses.TryGetValue(terms.Evse, out Evse? moved))
        {
            wanted = wanted with
            {
                Evse = moved.Published,
                Use = wanted.Use with { Connector = stop.Use.Connector },
            };
        }

        if (!isSameStart || wanted.Evse.Evse != terms.Evse
            || (wanted.Use.Connector != stop.Use.Connector
                && PricedConnector(wanted.Evse, wanted.Use.Connector) != terms.Connector))
        {
            return requests.Replace(db, state, row, wanted);
        }

        return wanted.Window.Until < terms.Window.Until
            ? requests.Decline(
                db, row, wanted.Json,
                "A booking cannot be shortened. Its EVSE is released when the session ends.")
            : requests.Extend(
                db, state, row,
                wanted with { Window = terms.Window with { Until = wanted.Window.Until } });
    }

    private long TakeTrip(SqliteConnection db, OcpiPartner partner, OcpiFields fields)
    {
        string tripId = fields.Id("trip_id");
        List<OcpiFields> stops = fields.Objects("booking_requests", 1, LegId.NumberMax);
        if (ReservationRows.ListTrip(db, partner.Name, tripId) is [var first, ..] known)
        {
            return known.Count == stops.Count && stops.Zip(known)
                .All(x => ReservationRequests.Repeats(x.First, x.Second.Value.Requests[0]))
                ? first.Number
                : throw fields.Invalid("trip_id", "is already used for other booking requests");
        }

        LedgerState state = context.Ledger.State();
        HashSet<string> ids = new(StringComparer.OrdinalIgnoreCase);
        foreach (OcpiFields stop in stops)
        {
            string id = stop.Id("request_id");
            if (!ids.Add(id)
                || ReservationRows.Find(db, partner.Name, ReservationKind.Booking, id) is not null)
            {
                throw stop.Invalid("request_id", "is already used");
            }

            if (stop.Has("canceled"))
            {
                throw stop.Invalid("canceled", "is not allowed in a new trip");
            }
        }

        ImmutableArray<WantedStop> wanted =
            [.. stops.Select(stop => Read(db, state, partner, stop, stops.Count))];
        return requests.Create(db, state, ReservationKind.Booking, tripId, wanted)[0];
    }

    private WantedStop Read(
        SqliteConnection db, LedgerState state, OcpiPartner partner, OcpiFields fields, int legs)
    {
        string id = fields.Id("request_id");
        BackendUse use = ReadUse(partner, fields);
        TimeWindow window = ReadWindow(state, fields.Object("period"), legs);
        PutEvse evse = ReadEvse(db, state, partner.Connection, fields);
        return new WantedStop(
            id, ReservationRequests.Encode(fields), evse, window,
            use with { Connector = ReadConnector(fields, evse), Booking = id })
        {
            EnergyWh = (long?)(
                fields.OptionalNumber("energy_kwh", 0.001m, LedgerLimits.EnergyWhMax / 1_000m)
                * 1_000),
            PowerW = fields.OptionalInteger("power_required") is { } kw and > 0
                ? kw * 1_000L
                : null,
            IsUntilFull = fields.OptionalFlag("until_full") == true,
        };
    }

    private PutEvse ReadEvse(
        SqliteConnection db, LedgerState state, OcpiConnection connection, OcpiFields fields)
    {
        PutEvse evse = requests.FindEvse(db, state, connection, fields.Id(Location))?.Published
            ?? throw fields.Invalid(Location, Unknown);
        if (!fields.Id("location_id")
            .Equals(OutgoingIds.Of(evse.Location), StringComparison.OrdinalIgnoreCase))
        {
            throw fields.Invalid("location_id", "must be the location of booking_location_id");
        }

        return requests.FindEvse(db, state, connection, ReadUid(fields))?.Published is { } named
            && named.Location == evse.Location
                ? named
                : throw fields.Object(Option).Invalid("evse_uid", "must be at the location");
    }

    /// <summary>Widens a period to the grid, and cuts off the part that has passed.</summary>
    private TimeWindow ReadWindow(LedgerState state, OcpiFields period, int legs)
    {
        const string End = "end_date_time";
        Rules rules = state.Rules;
        Timestamp now = context.Ledger.Now();
        DateTimeOffset start = period.Time("start_date_time");
        if (period.Time(End) <= start)
        {
            throw period.Invalid(End, "must be after start_date_time");
        }

        Timestamp end = BookingTimes.ToLedger(state, period.Time(End));
        TimeWindow window = new(
            BookingTimes.Later(
                BookingTimes.Floor(BookingTimes.ToLedger(state, start), rules.GridMs),
                BookingTimes.EarliestStart(state, now, legs)),
            BookingTimes.Ceiling(end, rules.GridMs));
        if (end <= now || window.Until <= window.From)
        {
            throw period.Invalid(End, "must be further in the future");
        }

        Timestamp latest = BookingTimes.Floor(
            new Timestamp(
                Math.Min(now.UnixMs + rules.HorizonMs, window.From.UnixMs + rules.WindowMaxMs)),
            rules.GridMs);
        return window.Until <= latest
            ? window
            : throw period.Invalid(End, $"must not be after {BookingTimes.Write(state, latest)}");
    }

    private BookingJson Json(OcpiRequest request) =>
        new(context.Ledger.State(), request.Partner.Connection, context.Ledger.Self);
}
