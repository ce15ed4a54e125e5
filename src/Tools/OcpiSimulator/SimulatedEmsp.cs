using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json.Nodes;

namespace Tomada.OcpiSimulator;

/// <summary>The backend's eMSP role: its cards, its app, and what it received.</summary>
public sealed class SimulatedEmsp
{
    private static readonly int[] s_slowSeconds = [2, 5, 8];
    private static readonly int?[] s_routingErrors = [4001, null, 4002, null, 4003, null];

    private readonly ConcurrentDictionary<string, SimulatedCommand> _commands = new();
    private readonly ConcurrentQueue<string> _references = new();
    private readonly BackendContext _context;
    private readonly Partner _partner;
    private readonly Wire _wire;
    private readonly SampleData _samples;
    private int _slowRequests;
    private int _routedRequests;

    internal SimulatedEmsp(BackendContext context, Partner partner, Wire wire)
    {
        (_context, _partner, _wire) = (context, partner, wire);
        _samples = new SampleData(context);
        Tokens = new ObjectStore(context, "Token");
        Locations = new ObjectStore(context, "Location");
        Tariffs = new ObjectStore(context, "Tariff");
        Sessions = new ObjectStore(context, "Session");
        Cdrs = new ObjectStore(context, "Cdr");
        Bookings = new ObjectStore(context, "Booking");
        BookingLocations = new ObjectStore(context, "BookingLocation");
        int cards = context.Options.Roles == BackendRoles.Cpo ? 0 : context.Options.Cards;
        for (int number = 1; number <= cards; number++)
        {
            Tokens.Put(_samples.CreateToken(CardUid(number), "ALLOWED", isValid: true, "RFID"));
        }
    }

    /// <summary>The backend's own cards. The other collections came from the partner.</summary>
    public ObjectStore Tokens { get; }

    public ObjectStore Locations { get; }

    public ObjectStore Tariffs { get; }

    public ObjectStore Sessions { get; }

    public ObjectStore Cdrs { get; }

    public ObjectStore Bookings { get; }

    public ObjectStore BookingLocations { get; }

    /// <summary>The references that the backend gave in real-time authorizations.</summary>
    public IReadOnlyList<string> AuthorizationReferences => [.. _references];

    /// <summary>
    /// Decides a real-time authorization of a known token, such as ALLOWED or NO_CREDIT. By
    /// default a valid token is ALLOWED and any other is BLOCKED.
    /// </summary>
    public Func<JsonObject, Task<string>>? Authorize { get; set; }

    /// <summary>Returns the uid of a generated card. Numbers start at 1.</summary>
    public string CardUid(int number) => _samples.CardUid(number);

    /// <summary>Adds or changes a card, and pushes it.</summary>
    public Task<OcpiReply> PutCardAsync(
        string uid, string whitelist = "ALLOWED", bool isValid = true, string type = "RFID") =>
        PutTokenAsync(_samples.CreateToken(uid, whitelist, isValid, type)
            .With("contract_id", Tokens.Find(uid).Text("contract_id")));

    /// <summary>Stores and pushes a token that has the form of OCPI 2.2.1.</summary>
    public Task<OcpiReply> PutTokenAsync(JsonObject token)
    {
        token = _context.Touch(token.Copy().WithParty(_context.Options.Party));
        Tokens.Put(token);
        JsonObject body = _wire.Encode("Token", token);
        return _partner.PushAsync(HttpMethod.Put, "tokens", PathOf(body), body);
    }

    /// <summary>Makes a card invalid, and pushes the change as a PATCH.</summary>
    public Task<OcpiReply> BlockCardAsync(string uid)
    {
        JsonObject token = _context.Touch(RequireToken(uid).With("valid", false));
        Tokens.Put(token);
        JsonObject body = _wire.Encode("Token", token);
        return _partner.PushAsync(
            HttpMethod.Patch, "tokens", PathOf(body), body.Pick("valid", "last_updated"));
    }

    public Task<SimulatedCommand> StartSessionAsync(
        string uid, string locationId, string? evseUid = null, string? connectorId = null) =>
        SendCommandAsync(
            "START_SESSION",
            CreateOrder(uid, locationId, evseUid).With("connector_id", connectorId),
            Locations.Find(locationId).Party());

    public Task<SimulatedCommand> StopSessionAsync(string sessionId) => SendCommandAsync(
        "STOP_SESSION", new JsonObject { ["session_id"] = sessionId },
        Sessions.Find(sessionId).Party());

    /// <summary>Sends RESERVE_NOW. In OCPI 2.1.1 the reservation ID must be a number.</summary>
    public Task<SimulatedCommand> ReserveNowAsync(
        string uid, string locationId, string? evseUid, DateTimeOffset expiry,
        string reservationId = "1")
    {
        JsonObject body = CreateOrder(uid, locationId, evseUid)
            .With("expiry_date", OcpiJson.FormatTime(expiry));
        body["reservation_id"] = _context.Is211
            ? (JsonNode)int.Parse(reservationId, CultureInfo.InvariantCulture)
            : (JsonNode)reservationId;
        return SendCommandAsync("RESERVE_NOW", body, Locations.Find(locationId).Party());
    }

    public Task<SimulatedCommand> CancelReservationAsync(string reservationId = "1") =>
        SendCommandAsync(
            "CANCEL_RESERVATION", new JsonObject { ["reservation_id"] = reservationId },
            _commands.Values.FirstOrDefault(each =>
                each.Body.Text("reservation_id") == reservationId)?.To);

    public Task<SimulatedCommand> UnlockAsync(
        string locationId, string evseUid, string connectorId = "1") =>
        SendCommandAsync(
            "UNLOCK_CONNECTOR",
            new JsonObject
            {
                ["location_id"] = locationId,
                ["evse_uid"] = evseUid,
                ["connector_id"] = connectorId,
            },
            Locations.Find(locationId).Party());

    /// <summary>Creates a request for one of <see cref="BookingLocations"/>.</summary>
    public JsonObject CreateBookingRequest(
        string requestId, string uid, JsonObject bookingLocation, DateTimeOffset from,
        DateTimeOffset until) =>
        bookingLocation.Pick("location_id", "booking_option")
            .WithParty(_context.Options.Party)
            .With("request_id", requestId)
            .With("booking_location_id", bookingLocation.Text("id"))
            .With("authorization_reference", BackendContext.NewId())
            .With("tokens", new JsonArray(RequireToken(uid)
                .Pick("country_code", "party_id", "uid", "type", "contract_id")))
            .With("period", new JsonObject
            {
                ["start_date_time"] = OcpiJson.FormatTime(from),
                ["end_date_time"] = OcpiJson.FormatTime(until),
            });

    /// <summary>Requests or changes a booking, and stores the booking in the response.</summary>
    public async Task<OcpiReply> BookAsync(JsonObject request)
    {
        OcpiReply reply = await _partner.SendAsync(
            HttpMethod.Post, "bookings", "SENDER", "", request,
            BookingLocations.Find(request.Text("booking_location_id") ?? "").Party());
        if (reply.IsSuccess)
        {
            StoreBooking(reply.Data);
        }

        return reply;
    }

    /// <summary>Asks the tomada-trips module for plans.</summary>
    public Task<OcpiReply> PlanAsync(JsonObject request) =>
        _partner.SendAsync(HttpMethod.Post, "tomada-trips", "SENDER", "plans", request, null);

    /// <summary>Books a trip by the tomada-trips module, and stores its bookings.</summary>
    public async Task<OcpiReply> BookTripAsync(JsonObject trip)
    {
        OcpiReply reply = await _partner.SendAsync(
            HttpMethod.Post, "tomada-trips", "SENDER", "trips", trip, null);
        IEnumerable<JsonNode?> bookings = reply.Data as JsonArray
            ?? reply.Data.Items("bookings").Cast<JsonNode?>();
        bookings.ToList().ForEach(StoreBooking);
        return reply;
    }

    internal async Task<OcpiReply> ServeAuthorizeAsync(ReceivedRequest request, string uid)
    {
        JsonObject? place = request.Body;
        if (request.Method != "POST")
        {
            return OcpiReply.NotAllowed();
        }

        if (place is not null && _context.Reject(request, "LocationReferences", place) is { } fault)
        {
            return fault;
        }

        if (_context.Has(Quirks.SlowAuthorization))
        {
            await Task.Delay(
                TimeSpan.FromSeconds(Next(s_slowSeconds, ref _slowRequests)),
                _context.Options.Time);
        }

        if (_context.Has(Quirks.RoutingErrors)
            && Next(s_routingErrors, ref _routedRequests) is { } error)
        {
            return new OcpiReply(error == 4001 ? 404 : 200, error, null, "No route to the eMSP.");
        }

        JsonObject? token = Tokens.Find(uid) is { } own ? _wire.Encode("Token", own) : null;
        if (token is null || token.Text("type") != request.Query.GetValueOrDefault("type", "RFID"))
        {
            return OcpiReply.NotFound(_context.Is211 ? 2000 : 2004);
        }

        string allowed = token.IsTrue("valid") ? "ALLOWED" : "BLOCKED";
        allowed = Authorize is { } decide ? await decide(token.Copy()) : allowed;
        JsonObject info = new() { ["allowed"] = allowed, ["token"] = token };
        if (allowed == "ALLOWED")
        {
            string reference = BackendContext.NewId();
            _references.Enqueue(reference);
            info.With("location", place).With("authorization_reference", reference);
        }

        return OcpiReply.Ok(_wire.Encode("AuthorizationInfo", info));
    }

    internal OcpiReply ServeResult(ReceivedRequest request, string id)
    {
        if (request.Method != "POST" || !_commands.TryGetValue(id, out SimulatedCommand? command))
        {
            return OcpiReply.NotFound();
        }

        if (_context.Reject(request, "CommandResult", request.Body) is { } rejection)
        {
            return rejection;
        }

        command.AddResult(request.Body.Text("result")!);
        return OcpiReply.Ok();
    }

    private static T Next<T>(T[] cycle, ref int count) =>
        cycle[(Interlocked.Increment(ref count) - 1) % cycle.Length];

    private void StoreBooking(JsonNode? booking)
    {
        if (_context.Validate("The booking response", "Booking", booking) is not null)
        {
            return;
        }

        // A push can overtake the response, so the response never replaces a newer state.
        JsonObject? known = Bookings.Find(booking.Text("id")!, booking.Party());
        if (known is null || known.Time("last_updated") < booking.Time("last_updated")
            || known.Items("booking_requests").Count() < booking.Items("booking_requests").Count())
        {
            Bookings.Put(booking!.AsObject());
        }
    }

    private JsonObject RequireToken(string uid) => Tokens.Find(uid)
        ?? throw new ArgumentException("The backend has no such card. Add the card first.");

    private string PathOf(JsonObject token) => _partner.OwnPath(token.Text("uid")!)
        + (_context.Is211 || token.Text("type") == "RFID" ? "" : $"?type={token.Text("type")}");

    private JsonObject CreateOrder(string uid, string locationId, string? evseUid) => new JsonObject
    {
        ["token"] = RequireToken(uid),
        ["location_id"] = locationId,
        ["authorization_reference"] = BackendContext.NewId(),
    }.With("evse_uid", evseUid);

    private async Task<SimulatedCommand> SendCommandAsync(string type, JsonObject body, string? to)
    {
        string id = BackendContext.NewId();
        body["response_url"] = _context.UrlOf($"emsp/commands/{type}/{id}");
        SimulatedCommand command = new(_context, _partner, type, _wire.Encode(type, body), to);
        _commands[id] = command;
        await command.ResendAsync();
        return command;
    }
}
