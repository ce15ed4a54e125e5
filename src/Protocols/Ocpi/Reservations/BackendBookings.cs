using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Bookings;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Cpo;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Sites;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Reservations;

/// <summary>Books windows at a CPO backend that offers the Bookings module. Thread-safe.</summary>
internal sealed class BackendBookings(OcpiContext context, BackendStations stations)
{
    private const string LocationsPath = "booking_locations";
    private const string Party = "{country_code}/{party_id}";

    private static readonly string[] s_statuses =
    [
        "PENDING", "RESERVED", "CANCELED", "FAILED", "NO_SHOW", "FULFILLED", "REJECTED", "UNKNOWN",
    ];

    private static readonly string[] s_tokenFields =
        ["country_code", "party_id", "uid", "type", "contract_id"];

    // For each connection, the booking location of an EVSE or of a whole location.
    private readonly ConcurrentDictionary<string, ConcurrentDictionary<string, string>> _places =
        [];

    /// <summary>Raised when the status of a leg's booking has changed.</summary>
    public event Action<LegId>? Changed;

    public void MapRoutes()
    {
        foreach (HttpMethod method in new[] { HttpMethod.Put, HttpMethod.Patch })
        {
            Map(method, $"{Party}/{{id}}", ObjectKind.Booking, TakeBookingAsync);
            Map(
                method, $"{Party}/{LocationsPath}/{{id}}", ObjectKind.BookingLocation,
                (request, _) => Task.FromResult(TakeLocation(request, method == HttpMethod.Put)));

            // The node needs no calendars, because the backend decides each request.
            Map(
                method, $"{Party}/{LocationsPath}/{{id}}/{{calendar_id}}", ObjectKind.Calendar,
                (_, _) => Task.FromResult(OcpiReply.Ok()));
        }
    }

    /// <summary>Returns whether the backend's booking locations are still being pulled.</summary>
    public bool IsLoading(string connection) => !_places.ContainsKey(connection)
        && context.Partners.Find(connection)?.Offers(ModuleIds.Bookings, OcpiSide.Sender) == true;

    /// <summary>Returns the ID of the booking location that covers an EVSE, or null.</summary>
    public string? FindLocation(BackendEvse evse) =>
        _places.GetValueOrDefault(evse.Connection) is { } places
            ? places.GetValueOrDefault(KeyOf(evse.Party, evse.LocationId, evse.Uid))
                ?? places.GetValueOrDefault(KeyOf(evse.Party, evse.LocationId, null))
            : null;

    /// <summary>Keeps a backend's booking locations current.</summary>
    public Task RunAsync(OcpiPartner partner, CancellationToken ct)
    {
        return context.Work.RunAsync($"booking locations of {partner.Name}", PullAsync, ct);

        async Task<Due> PullAsync(CancellationToken stop)
        {
            if (!partner.Offers(ModuleIds.Bookings, OcpiSide.Sender))
            {
                Forget(partner.Name);
                return Due.Done;
            }

            ConcurrentDictionary<string, string> pulled = [];
            string? why = await OcpiCrawler.CrawlAsync(
                partner, ModuleIds.Bookings, ObjectKind.BookingLocation, null,
                page =>
                {
                    AddValid(pulled, page);
                    return Task.CompletedTask;
                },
                stop, LocationsPath);
            _places.AddOrUpdate(partner.Name, pulled, (_, known) => why is null ? pulled : known);
            return Due.In(why is null
                ? BackendReservationLimits.BookingLocationsEvery
                : BackendReservationLimits.RetryAfter);
        }
    }

    public void Forget(string connection) => _places.TryRemove(connection, out _);

    /// <summary>Requests, changes or cancels a booking, and stores the status of the response.
    /// </summary>
    public async Task<OcpiResponse> SendAsync(
        OcpiPartner partner, BackendEvse evse, EvseLock booking, bool isCanceled,
        CancellationToken ct)
    {
        OcpiParty party = partner.Connection.PartyOf(booking.Home);
        JsonObject body =
            await stations.CreateBodyAsync(evse, booking.Home, booking.Leg, booking.Window.Until);
        JsonObject request = new()
        {
            ["country_code"] = party.CountryCode,
            ["party_id"] = party.PartyId,
            ["request_id"] = booking.Id,
            ["location_id"] = evse.LocationId,
            ["booking_location_id"] = booking.BookingLocation,
            ["booking_option"] = new JsonObject { ["evse_uid"] = evse.Uid },
            ["tokens"] = new JsonArray(new JsonObject(s_tokenFields.Select(
                name => KeyValuePair.Create(name, body["token"]?[name]?.DeepClone())))),
            ["period"] = BookingTimes.Write(context.Ledger.State(), booking.Window),
            ["authorization_reference"] = body["authorization_reference"]!.DeepClone(),
            ["canceled"] = isCanceled
                ? new JsonObject { ["cancellation_reason"] = "UNKNOWN", ["who_canceled"] = "EMSP" }
                : null,
        };
        OcpiResponse response = await partner.SendAsync(
            new OcpiCall(HttpMethod.Post, ModuleIds.Bookings, OcpiSide.Sender)
            {
                Body = request,
                BodyKind = ObjectKind.BookingRequest,
                DataKind = ObjectKind.Booking,
                From = party,
                To = evse.Party,
                Timeout = BackendChargingLimits.CommandWait,
            },
            ct);

        // An error about a change leaves the booking as it was.
        string? status = response.Outcome == OcpiOutcome.Rejected && !booking.IsHeld
            ? "FAILED"
            : OcpiJson.TextOf(response.Object, "reservation_status")?.ToUpperInvariant();
        await context.Database.WriteAsync(db => Store(
            db, partner.Name, booking.Id, OcpiJson.TextOf(response.Object, "id"), status));
        return response;
    }

    private static string KeyOf(OcpiParty party, string location, string? uid) =>
        $"{party}\n{location}\n{uid}".ToUpperInvariant();

    private static void Add(
        ConcurrentDictionary<string, string> places, OcpiParty party, OcpiFields place)
    {
        string? uid = place.OptionalObject("booking_option")?.OptionalId("evse_uid");
        string key = KeyOf(party, place.Id("location_id"), uid == "#NA" ? null : uid);
        string id = place.Id("id");
        if (places.Count < BackendReservationLimits.BookingLocationsMax)
        {
            places[key] = id;
        }
    }

    private static void AddValid(
        ConcurrentDictionary<string, string> places, IReadOnlyList<JsonObject> page)
    {
        foreach (OcpiFields place in page.Select(each => new OcpiFields(each)))
        {
            try
            {
                Add(places, place.Party(), place);
            }
            catch (OcpiFieldException)
            {
                // Its EVSEs get RESERVE_NOW instead.
            }
        }
    }

    /// <summary>A final status stays, so the order of responses and pushes does not matter.
    /// </summary>
    private static LegId? Store(
        SqliteConnection db, string connection, string id, string? backendId, string? status)
    {
        if (KeptLegRows.FindLock(db, connection, id) is not
            { IsBooking: true, Rejection: null } booking)
        {
            return null;
        }

        if (backendId is not null)
        {
            KeptLegRows.SetBooking(db, booking.Id, backendId);
        }

        if (status is not (null or "PENDING" or "UNKNOWN") && s_statuses.Contains(status))
        {
            bool isHeld = status == "RESERVED";
            KeptLegRows.SetResult(db, booking.Id, isHeld, isHeld ? null : status);
        }

        return booking.Leg;
    }

    private void Map(HttpMethod method, string template, ObjectKind kind, OcpiHandler handler) =>
        context.Routes.Map(
            new OcpiRoute(method, ModuleIds.Bookings, OcpiSide.Receiver, template, kind)
            {
                IsOffered = (_, version) => version >= OcpiVersion.V230,
            },
            handler);

    /// <summary>The path can have the booking's ID or its request's.</summary>
    private async Task<OcpiReply> TakeBookingAsync(OcpiRequest request, CancellationToken ct)
    {
        OcpiFields fields = request.Fields;
        string id = fields.OptionalId("request_id") ?? request.Path["id"];
        string? backendId = fields.OptionalId("id");
        string? status = fields.OptionalChoice("reservation_status", s_statuses);
        if (await context.Database.WriteAsync(
            db => Store(db, request.Partner.Name, id, backendId, status)) is { } leg)
        {
            Changed?.Invoke(leg);
        }

        return OcpiReply.Ok();
    }

    private OcpiReply TakeLocation(OcpiRequest request, bool isWhole)
    {
        if (isWhole)
        {
            Add(_places.GetOrAdd(request.Partner.Name, _ => []), request.From, request.Fields);
        }

        return OcpiReply.Ok();
    }
}
