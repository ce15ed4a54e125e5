using System.Text.Json.Nodes;

namespace Tomada.OcpiSimulator;

/// <summary>Executes the commands that the CPO receives, and posts their results.</summary>
internal sealed class CommandHandler(BackendContext context, SimulatedCpo cpo)
{
    private const int TimeoutSeconds = 30;

    public JsonObject? FindReservation(string locationId, string evseUid) =>
        cpo.Reservations.All().FirstOrDefault(each =>
            OcpiJson.SameId(each.Text("location_id"), locationId)
            && OcpiJson.SameId(each.Text("evse_uid"), evseUid));

    public OcpiReply Serve(ReceivedRequest request, string type)
    {
        Func<JsonObject, Func<string, Task>, Task>? execute = type switch
        {
            "START_SESSION" => StartAsync,
            "STOP_SESSION" => StopAsync,
            "RESERVE_NOW" => ReserveAsync,
            "CANCEL_RESERVATION" when !context.Is211 => CancelAsync,
            "UNLOCK_CONNECTOR" => (_, report) => report("ACCEPTED"),
            _ => null,
        };
        if (execute is null || request.Method != "POST")
        {
            return context.Reject(request, $"OCPI {context.Options.Version} has no such command");
        }

        JsonObject? body = request.Body;
        if (context.Reject(request, type, body) is { } rejection)
        {
            return rejection;
        }

        Uri url = new(body.Text("response_url")!);
        if (!cpo.Partner.HasOrigin(url))
        {
            return context.Reject(request, "response_url is not a URL of the partner");
        }

        string response = Decide(type, body!);
        JsonObject data = new() { ["result"] = response, ["timeout"] = TimeoutSeconds };
        return OcpiReply.Ok(cpo.Wire.Encode("CommandResponse", data)) with
        {
            FollowUp = response != "ACCEPTED"
                ? null
                : () => execute(body!, result => ReportAsync(url, request.From, result)),
        };
    }

    /// <summary>Ends the reservations whose expiry_date has passed.</summary>
    public async Task ExpireAsync()
    {
        foreach (JsonObject each in cpo.Reservations.All())
        {
            if (each.Time("expiry_date") <= context.Now
                && cpo.Reservations.Remove($"{each["reservation_id"]}"))
            {
                await ReleaseAsync(each);
            }
        }
    }

    private string Decide(string type, JsonObject body)
    {
        if (type is "RESERVE_NOW" or "CANCEL_RESERVATION" && context.Has(Quirks.NoReservations))
        {
            return "NOT_SUPPORTED";
        }

        if (type == "STOP_SESSION")
        {
            return FindSession(body) is { IsStopped: false } ? "ACCEPTED" : "UNKNOWN_SESSION";
        }

        if (type == "START_SESSION" && context.Is211 && context.Has(Quirks.RequiresAuthorizationId)
            && body.Text("authorization_id") is null)
        {
            return "REJECTED";
        }

        if (body["token"].Party() is { } party && !cpo.Partner.Represents(party))
        {
            return "REJECTED";
        }

        string?[] named = [body.Text("evse_uid"), body.Text("connector_id")];
        string[] ids = [.. named.TakeWhile(id => id is not null).OfType<string>()];
        return body.Text("location_id") is { } location
            && Receiver.Descend(cpo.Locations.Find(location), "Location", ids) is null
            ? "REJECTED"
            : "ACCEPTED";
    }

    private Task<OcpiReply> ReportAsync(Uri url, string? to, string result)
    {
        result = context.Is211 && result is not ("ACCEPTED" or "TIMEOUT") ? "REJECTED" : result;
        return cpo.Partner.SendAsync(
            HttpMethod.Post, url, new JsonObject { ["result"] = result }, to);
    }

    private SimulatedSession? FindSession(JsonObject body) =>
        cpo.Sessions.FirstOrDefault(each => OcpiJson.SameId(each.Id, body.Text("session_id")));

    private string ExplainFailure(JsonObject body) =>
        cpo.Locations.Find(body.Text("location_id")!).Child("evses", "uid", body.Text("evse_uid"))
            .Text("status") is "OUTOFORDER" or "INOPERATIVE" or "REMOVED" or "PLANNED"
            ? "EVSE_INOPERATIVE"
            : "EVSE_OCCUPIED";

    private async Task StartAsync(JsonObject body, Func<string, Task> report)
    {
        if (context.Has(Quirks.NoSessionAfterAccepted))
        {
            await report("ACCEPTED");
            return;
        }

        Grant grant = new(
            body["token"]!.AsObject(), "COMMAND",
            body.Text("authorization_reference") ?? body.Text("authorization_id"));
        SimulatedSession? session = cpo.Begin(
            grant, body.Text("location_id")!, body.Text("evse_uid"), body.Text("connector_id"),
            startedAt: null);
        if (session is null)
        {
            await report(ExplainFailure(body));
            return;
        }

        await report(context.Has(Quirks.SessionAfterTimeout) ? "TIMEOUT" : "ACCEPTED");
        await session.AnnounceAsync();
    }

    private async Task StopAsync(JsonObject body, Func<string, Task> report)
    {
        await report("ACCEPTED");
        await FindSession(body)!.StopAsync();
    }

    private async Task ReserveAsync(JsonObject body, Func<string, Task> report)
    {
        if (body.Time("expiry_date") <= context.Now)
        {
            await report("REJECTED");
            return;
        }

        JsonObject? earlier = cpo.Reservations.Find($"{body["reservation_id"]}");
        if (cpo.Reserve(body) is not { } evse)
        {
            await report(ExplainFailure(body));
            return;
        }

        await report("ACCEPTED");

        // The partner has the result, and may have canceled or used the reservation already.
        string location = body.Text("location_id")!;
        if (FindReservation(location, evse) is not null)
        {
            await cpo.PushStatusAsync(location, evse, "RESERVED");
        }

        if (earlier is not null)
        {
            await ReleaseAsync(earlier);
        }
    }

    private async Task CancelAsync(JsonObject body, Func<string, Task> report)
    {
        string id = body.Text("reservation_id")!;
        if (cpo.Reservations.Find(id) is not { } reservation)
        {
            await report("UNKNOWN_RESERVATION");
            return;
        }

        cpo.Reservations.Remove(id);
        await ReleaseAsync(reservation);
        await report("ACCEPTED");
    }

    /// <summary>Frees the EVSE of an ended reservation, unless it has another use.</summary>
    private async Task ReleaseAsync(JsonObject reservation)
    {
        string location = reservation.Text("location_id")!;
        string evse = reservation.Text("evse_uid")!;
        string? status = cpo.Locations.Find(location).Child("evses", "uid", evse).Text("status");
        if (status == "RESERVED" && FindReservation(location, evse) is null)
        {
            await cpo.SetStatusAsync(location, evse, "AVAILABLE");
        }
    }
}
