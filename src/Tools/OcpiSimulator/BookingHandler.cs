using System.Text.Json.Nodes;

namespace Tomada.OcpiSimulator;

/// <summary>Implements the CPO's side of Bookings. Each EVSE is one booking location.</summary>
internal sealed class BookingHandler(BackendContext context, SimulatedCpo cpo)
{
    private readonly Lock _gate = new();

    public void Offer(JsonObject location)
    {
        foreach (JsonObject evse in context.Options.OffersBookings ? location.Items("evses") : [])
        {
            cpo.BookingLocations.Put(context.Touch(new JsonObject
            {
                ["id"] = $"B-{evse.Text("uid")}",
                ["location_id"] = location.Text("id"),
                ["booking_option"] = new JsonObject { ["evse_uid"] = evse.Text("uid") },
                ["booking_terms"] = CreateTerms(),
            }.WithParty(context.Options.Party)));
        }
    }

    /// <summary>Finds the booking that holds an EVSE at present.</summary>
    public JsonObject? FindCurrent(string locationId, string evseUid) =>
        FindOverlapping(locationId, evseUid, context.Now, context.Now.AddTicks(1)).FirstOrDefault();

    /// <summary>Creates, changes or cancels the booking with the request's request_id.</summary>
    public OcpiReply Serve(ReceivedRequest received)
    {
        JsonObject? request = received.Body;
        if (context.Reject(received, "BookingRequest", request) is { } rejection)
        {
            return rejection;
        }

        if (cpo.BookingLocations.Find(request.Text("booking_location_id")!) is not { } place)
        {
            return OcpiReply.NotFound(2003);
        }

        lock (_gate)
        {
            JsonObject booking = Decide(request!, place);
            cpo.Bookings.Put(context.Touch(booking));
            return OcpiReply.Ok(cpo.Wire.Encode("Booking", booking));
        }
    }

    public Task<OcpiReply> EndAsync(string id, string status)
    {
        JsonObject booking = cpo.Bookings.Update(id, null, each =>
        {
            context.Touch(each)["reservation_status"] = status;
            each.With("canceled", status != "CANCELED" ? null : new JsonObject
            {
                ["cancellation_reason"] = "BROKEN_CHARGER",
                ["who_canceled"] = "CPO",
            });
            return true;
        }) ?? throw new ArgumentException($"The backend has no booking {id}.");
        return cpo.PushAsync(
            "bookings", "Booking", booking,
            booking.Items("booking_requests").First()["booking_request"].Party());
    }

    private static JsonObject CreateTerms() => new()
    {
        ["supported_access_methods"] = new JsonArray("OPEN"),
        ["change_until_minutes"] = 0,
        ["cancel_until_minutes"] = 0,
    };

    private IEnumerable<JsonObject> FindOverlapping(
        string? locationId, string? evseUid, DateTimeOffset? from, DateTimeOffset? until) =>
        cpo.Bookings.All().Where(each => each.Text("reservation_status") == "RESERVED"
            && OcpiJson.SameId(each.Text("location_id"), locationId)
            && OcpiJson.SameId(each["booking_option"].Text("evse_uid"), evseUid)
            && each["period"].Time("start_date_time") < until
            && each["period"].Time("end_date_time") > from);

    private JsonObject Decide(JsonObject request, JsonObject place)
    {
        JsonObject? known = cpo.Bookings.All().FirstOrDefault(each =>
            OcpiJson.SameId(each.Text("request_id"), request.Text("request_id")));
        JsonObject booking = known ?? request.Pick("request_id")
            .WithParty(context.Options.Party).With("id", BackendContext.NewId())
            .With("booking_terms", CreateTerms()).With("booking_requests", new JsonArray());
        DateTimeOffset? from = request["period"].Time("start_date_time");
        DateTimeOffset? until = request["period"].Time("end_date_time");
        bool isOpen = known is null || known.Text("reservation_status") == "RESERVED";
        bool isCancellation = request["canceled"] is not null;
        bool isFree = from < until && until > context.Now && FindOverlapping(
                place.Text("location_id"), place["booking_option"].Text("evse_uid"), from, until)
            .All(other => other.Text("id") == booking.Text("id"));
        bool isAccepted = isOpen && (isCancellation || isFree);
        if (isAccepted || known is null)
        {
            booking.With("location_id", place.Text("location_id"))
                .With("booking_option", place["booking_option"]!.DeepClone())
                .With("period", request["period"]!.DeepClone())
                .With("booking_tokens", request["tokens"]?.DeepClone())
                .With("authorization_reference", request.Text("authorization_reference"))
                .With("canceled", request["canceled"]?.DeepClone())
                .With("reservation_status", isFree ? "RESERVED" : "REJECTED")
                .With("reservation_status", isCancellation ? "CANCELED" : null);
        }

        booking["booking_requests"]!.AsArray().Add((JsonNode)new JsonObject
        {
            ["request_status"] = isAccepted ? "ACCEPTED" : "DECLINED",
            ["booking_request"] = request.Copy(),
            ["request_received"] = OcpiJson.FormatTime(context.Now),
        });
        return booking;
    }
}
