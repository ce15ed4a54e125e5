using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using Tomada.Common;

namespace Tomada.OcpiSimulator;

/// <summary>The outcome of tapping a card.</summary>
/// <param name="Allowed">OCPI's AllowedType, or UNKNOWN, NO_RESPONSE or EVSE_OCCUPIED.</param>
/// <param name="Session">The session, if one started.</param>
public sealed record TapResult(string Allowed, SimulatedSession? Session = null);

/// <summary>The backend's CPO role. Objects that you pass have the form of OCPI 2.2.1.</summary>
public sealed class SimulatedCpo
{
    private readonly ConcurrentQueue<SimulatedSession> _sessions = new();
    private readonly Lock _gate = new();
    private readonly SampleData _samples;

    internal SimulatedCpo(BackendContext context, Partner partner, Wire wire, ObjectStore locations)
    {
        (Context, Partner, Wire, Locations) = (context, partner, wire, locations);
        _samples = new SampleData(context);
        Tariffs = new ObjectStore(context, "Tariff");
        Cdrs = new ObjectStore(context, "Cdr");
        Tokens = new ObjectStore(context, "Token");
        Reservations = new ObjectStore(context, "RESERVE_NOW");
        Bookings = new ObjectStore(context, "Booking");
        BookingLocations = new ObjectStore(context, "BookingLocation");
        PublishedSessions = new ObjectStore(context, "Session");
        Commands = new CommandHandler(context, this);
        BookingHandler = new BookingHandler(context, this);
        if (context.Options.Roles != BackendRoles.Emsp)
        {
            Populate(context.Options);
        }
    }

    public ObjectStore Locations { get; }

    public ObjectStore Tariffs { get; }

    public ObjectStore Cdrs { get; }

    /// <summary>The cards that the partner sent.</summary>
    public ObjectStore Tokens { get; }

    /// <summary>The RESERVE_NOW commands that were not used or canceled, by their ID.</summary>
    public ObjectStore Reservations { get; }

    public ObjectStore Bookings { get; }

    public ObjectStore BookingLocations { get; }

    public IReadOnlyList<SimulatedSession> Sessions => [.. _sessions];

    internal ObjectStore PublishedSessions { get; }

    internal CommandHandler Commands { get; }

    internal BookingHandler BookingHandler { get; }

    internal BackendContext Context { get; }

    internal Partner Partner { get; }

    internal Wire Wire { get; }

    /// <summary>Generates the location with a number, without storing it.</summary>
    public JsonObject CreateLocation(int number) => _samples.CreateLocation(number);

    /// <summary>Stores and pushes a location, with the backend's party and the present time.
    /// </summary>
    public Task<OcpiReply> PutLocationAsync(JsonObject location)
    {
        location = Own(location);
        foreach (JsonObject evse in location.Items("evses"))
        {
            evse.Items("connectors").Append(evse).ToList().ForEach(part => Context.Touch(part));
        }

        Store(location);
        return PushAsync("locations", "Location", location);
    }

    public Task<OcpiReply> PutTariffAsync(JsonObject tariff)
    {
        tariff = Own(tariff);
        Tariffs.Put(tariff);
        return PushAsync("tariffs", "Tariff", tariff);
    }

    public Task<OcpiReply> DeleteTariffAsync(string id)
    {
        Tariffs.Remove(id);
        return Partner.PushAsync(HttpMethod.Delete, "tariffs", Partner.OwnPath(id), null);
    }

    /// <summary>Changes the status of an EVSE, and pushes it as a PATCH.</summary>
    public Task<OcpiReply> SetStatusAsync(string locationId, string evseUid, string status)
    {
        StoreStatus(locationId, evseUid, status);
        return PushStatusAsync(locationId, evseUid, status);
    }

    public Task<OcpiReply> RemoveEvseAsync(string locationId, string evseUid)
    {
        if (!Context.Has(Quirks.VanishingEvses))
        {
            return SetStatusAsync(locationId, evseUid, "REMOVED");
        }

        Locations.Update(locationId, null, location =>
            location["evses"]!.AsArray().Remove(location.Child("evses", "uid", evseUid)));
        return Task.FromResult(OcpiReply.NotSent("the EVSE vanished without a push"));
    }

    /// <summary>Taps a card, and starts a session if it is authorized.</summary>
    /// <param name="uid">The card's ID.</param>
    /// <param name="locationId">The location.</param>
    /// <param name="evseUid">The EVSE. By default, the first one that the card can use.</param>
    /// <param name="startedAt">The session's start. By default, the present.</param>
    public async Task<TapResult> TapAsync(
        string uid, string locationId = "LOC1", string? evseUid = null,
        DateTimeOffset? startedAt = null)
    {
        RequireEvse(locationId, evseUid);

        // A station that is reserved for a group must ask for the card's group.
        if (FindUsableEvse(uid, locationId, evseUid, _ => true) is not { } evse)
        {
            return new TapResult("EVSE_OCCUPIED");
        }

        (string allowed, Grant? grant) =
            await new CardReader(Context, this).AuthorizeAsync(uid, locationId, evse);
        if (grant is null)
        {
            return new TapResult(allowed);
        }

        if (Begin(grant, locationId, evse, null, startedAt) is not { } session)
        {
            return new TapResult("EVSE_OCCUPIED");
        }

        await session.AnnounceAsync();
        return new TapResult(allowed, session);
    }

    /// <summary>Starts a session without authorization, as an offline station does.</summary>
    public async Task<SimulatedSession> StartOfflineAsync(
        string uid, string locationId = "LOC1", string? evseUid = null,
        DateTimeOffset? startedAt = null)
    {
        RequireEvse(locationId, evseUid);
        Grant grant = new(Tokens.Find(uid) ?? new JsonObject { ["uid"] = uid }, "WHITELIST", null);
        SimulatedSession session = Begin(grant, locationId, evseUid, null, startedAt)
            ?? throw new InvalidOperationException($"No EVSE is free at {locationId}.");
        await session.AnnounceAsync();
        return session;
    }

    /// <summary>Returns the first session that matches, now or after a change.</summary>
    /// <exception cref="TimeoutException">No session matched in time.</exception>
    public Task<SimulatedSession> WaitForSessionAsync(
        Func<SimulatedSession, bool> matches,
        [CallerArgumentExpression(nameof(matches))] string description = "") =>
        Context.WaitAsync(
            () => _sessions.FirstOrDefault(each => each.IsAnnounced && matches(each)), description);

    /// <summary>Stores a CDR for pulls and posts it. You can change it or send it twice.</summary>
    public Task<OcpiReply> SendCdrAsync(JsonObject cdr)
    {
        Cdrs.Put(cdr);
        return Partner.PushAsync(
            HttpMethod.Post, "cdrs", "", Wire.Encode("Cdr", cdr), cdr["cdr_token"].Party());
    }

    /// <summary>Sends the credit CDR that cancels a CDR. OCPI 2.1.1 has none.</summary>
    public Task<OcpiReply> CreditAsync(JsonObject cdr)
    {
        if (Context.Is211)
        {
            throw new InvalidOperationException("OCPI 2.1.1 has no credit CDRs.");
        }

        JsonNode? total = cdr["total_cost"];
        return SendCdrAsync(Own(cdr)
            .With("id", $"{cdr.Text("id")}-C")
            .With("credit", true)
            .With("credit_reference_id", cdr.Text("id"))
            .With("total_cost", new JsonObject { ["excl_vat"] = -total.Number("excl_vat") }
                .With("incl_vat", -total.Number("incl_vat"))));
    }

    /// <summary>Frees the EVSEs of expired reservations, and pushes their statuses.</summary>
    public Task ExpireReservationsAsync() => Commands.ExpireAsync();

    /// <summary>Ends a booking from the CPO's side, with a status such as CANCELED.</summary>
    public Task<OcpiReply> EndBookingAsync(string id, string status) =>
        BookingHandler.EndAsync(id, status);

    internal Task<OcpiReply> PushStatusAsync(string locationId, string evseUid, string status) =>
        Partner.PushAsync(
            HttpMethod.Patch, "locations", Partner.OwnPath(locationId, evseUid),
            Wire.Encode("Evse", Context.Touch(new() { ["status"] = status }), isPatch: true));

    internal Task<OcpiReply> PushAsync(
        string module, string kind, JsonObject value, string? to = null) =>
        Partner.PushAsync(
            HttpMethod.Put, module, Partner.OwnPath(value.Text("id")!), Wire.Encode(kind, value),
            to);

    /// <summary>Finds an EVSE that is free or reserved for the card. It prefers the latter.
    /// </summary>
    internal string? FindUsableEvse(
        string uid, string locationId, string? evseUid, Func<string, bool>? isInGroup = null) =>
        (from evse in Locations.Find(locationId).Items("evses")
         let id = evse.Text("uid")!
         where evseUid is null || OcpiJson.SameId(id, evseUid)
         let reservation = Commands.FindReservation(locationId, id)
         let holder = reservation.Time("expiry_date") > Context.Now
             ? reservation!["token"].Text("uid")
             : BookingHandler.FindCurrent(locationId, id).Items("booking_tokens")
                 .FirstOrDefault().Text("uid")
         where evse.Text("status") == "AVAILABLE"
             || (evse.Text("status") == "RESERVED" && reservation is not null)
         where holder is null || OcpiJson.SameId(holder, uid)
             || (reservation?["token"].Text("group_id") is { } groupId
                 && isInGroup?.Invoke(groupId) == true)
         orderby OcpiJson.SameId(holder, uid) descending, holder is not null
         select id).FirstOrDefault();

    /// <summary>Occupies an EVSE with a new session, or returns null if it is not usable.</summary>
    internal SimulatedSession? Begin(
        Grant grant, string locationId, string? evseUid, string? connectorId,
        DateTimeOffset? startedAt)
    {
        lock (_gate)
        {
            string? evse = FindUsableEvse(
                grant.Token.Text("uid")!, locationId, evseUid,
                group => OcpiJson.SameId(group, grant.Token.Text("group_id")));
            if (evse is null)
            {
                return null;
            }

            if (Commands.FindReservation(locationId, evse) is { } used)
            {
                Reservations.Remove($"{used["reservation_id"]}");
            }

            SimulatedSession session = new(
                this, grant, StoreStatus(locationId, evse, "CHARGING"), evse, connectorId,
                startedAt ?? Context.Now);
            _sessions.Enqueue(session);
            return session;
        }
    }

    /// <summary>Reserves an EVSE, and returns its uid or null if none is usable.</summary>
    internal string? Reserve(JsonObject command)
    {
        lock (_gate)
        {
            string locationId = command.Text("location_id")!;
            string? evse = FindUsableEvse(
                command["token"].Text("uid")!, locationId, command.Text("evse_uid"));
            if (evse is not null)
            {
                if (Commands.FindReservation(locationId, evse) is { } replaced)
                {
                    Reservations.Remove($"{replaced["reservation_id"]}");
                }

                StoreStatus(locationId, evse, "RESERVED");
                command["evse_uid"] = evse;
                Reservations.Put(command, id: $"{command["reservation_id"]}");
            }

            return evse;
        }
    }

    private static ArgumentException UnknownEvse(string locationId, string? evseUid) =>
        new($"The backend has no {(evseUid is null ? "" : $"EVSE {evseUid} at ")}"
            + $"location {locationId}.");

    private JsonObject Own(JsonObject value) =>
        Context.Touch(value.Copy().WithParty(Context.Options.Party));

    private void Populate(BackendOptions options)
    {
        Tariffs.Put(_samples.CreateTariff());
        if (options.TariffsFile is { } tariffs)
        {
            Load(tariffs, "Tariff").ForEach(tariff => Tariffs.Put(tariff));
        }

        IEnumerable<JsonObject> locations = options.LocationsFile is { } file
            ? Load(file, "Location")
            : Enumerable.Range(1, options.Locations).Select(CreateLocation);
        foreach (JsonObject location in locations)
        {
            Store(location);
        }
    }

    private List<JsonObject> Load(FileInfo file, string kind)
    {
        JsonNode? root;
        try
        {
            root = JsonNode.Parse(
                Files.ReadAll(file, SimulatorLimits.FileBytesMax),
                documentOptions: new() { AllowDuplicateProperties = false });
        }
        catch (JsonException failure)
        {
            throw UserException.Configuration($"{file} is not JSON: {failure.Message}");
        }

        JsonArray items = root as JsonArray ?? (root as JsonObject)?["data"] as JsonArray
            ?? new JsonArray(root);
        return [.. items.Select((item, index) =>
        {
            JsonObject value = Own(item as JsonObject ?? []);
            return Schema.Of(Wire.V221).Check(kind, value).Find(each => each.Rejects) is { } fault
                ? throw UserException.Configuration(
                    $"{file}, object {index + 1}: {fault.Text}. Write it as in OCPI 2.2.1.")
                : value;
        })];
    }

    private void Store(JsonObject location)
    {
        Locations.Put(location);
        BookingHandler.Offer(location);
    }

    private void RequireEvse(string locationId, string? evseUid)
    {
        if (!Locations.Find(locationId).Items("evses")
            .Any(evse => evseUid is null || OcpiJson.SameId(evse.Text("uid"), evseUid)))
        {
            throw UnknownEvse(locationId, evseUid);
        }
    }

    private JsonObject StoreStatus(string locationId, string evseUid, string status) =>
        Locations.Update(locationId, null, location =>
        {
            if (Context.Touch(location).Child("evses", "uid", evseUid) is not { } evse)
            {
                return false;
            }

            Context.Touch(evse)["status"] = status;
            return true;
        }) ?? throw UnknownEvse(locationId, evseUid);
}
