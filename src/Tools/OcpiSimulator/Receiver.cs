using System.Text.Json.Nodes;

namespace Tomada.OcpiSimulator;

/// <summary>Validates and stores the objects that the partner pushes.</summary>
internal sealed class Receiver(BackendContext context, Partner partner, ObjectStore locations)
{
    private readonly Lock _cdrGate = new();
    private string? _rejectedLocation;

    /// <summary>Finds an EVSE, connector or calendar by the IDs below its root object.</summary>
    public static JsonObject? Descend(JsonObject? value, string kind, string[] ids)
    {
        foreach (string id in ids)
        {
            if (PartOf(kind) is not { } part)
            {
                return null;
            }

            value = value.Child(part.List, part.Key, id);
            kind = part.Kind;
        }

        return value;
    }

    /// <summary>Serves a path of the form COUNTRY/PARTY/ID, with the IDs of parts after it.
    /// </summary>
    public OcpiReply Serve(ReceivedRequest request, ObjectStore store, IReadOnlyList<string> path)
    {
        if (path.Count < 3)
        {
            return OcpiReply.NotFound();
        }

        string party = $"{path[0]}-{path[1]}".ToUpperInvariant();
        string id = path[2];
        string[] parts = [.. path.Skip(3)];
        if (!partner.Represents(party))
        {
            return context.Reject(request, $"the party {party} is not registered");
        }

        return request.Method switch
        {
            "GET" => Descend(store.Find(id, party), store.Kind, parts) is { } found
                ? OcpiReply.Ok(found)
                : OcpiReply.NotFound(),
            "DELETE" when store.Kind == "Tariff" =>
                store.Remove(id, party) ? OcpiReply.Ok() : OcpiReply.NotFound(),
            "PATCH" when store.Kind == "Tariff" && !context.Is211 => OcpiReply.NotAllowed(),
            "PUT" or "PATCH" => Write(request, store, party, id, parts),
            _ => OcpiReply.NotAllowed(),
        };
    }

    public OcpiReply ServeCdrs(ReceivedRequest request, ObjectStore cdrs)
    {
        if (request is { Method: "GET", Path: [string known] })
        {
            return cdrs.Find(known) is { } found ? OcpiReply.Ok(found) : OcpiReply.NotFound();
        }

        if (request is not { Method: "POST", Path: [] })
        {
            return OcpiReply.NotAllowed();
        }

        JsonObject? cdr = request.Body;
        if (context.Reject(request, "Cdr", cdr) is { } rejection)
        {
            return rejection;
        }

        if (StoreCdr(cdrs, cdr!) is { } fault)
        {
            return context.Reject(request, fault);
        }

        string url = context.UrlOf(Partner.PathOf("emsp", "cdrs", cdr.Text("id")!));
        return OcpiReply.Stored(isNew: true) with
        {
            Headers = new Dictionary<string, string> { ["Location"] = url },
        };
    }

    /// <summary>Stores a CDR, or returns its fault. An identical duplicate is harmless.</summary>
    public string? StoreCdr(ObjectStore cdrs, JsonObject cdr)
    {
        string id = cdr.Text("id")!;
        bool isCredit = cdr.IsTrue("credit");
        if (cdr.Party() is { } party && !partner.Represents(party))
        {
            return $"the party {party} is not registered";
        }

        if (isCredit && (cdr.Text("credit_reference_id") is null || cdr.TotalCost() > 0))
        {
            return $"the credit CDR {id} needs credit_reference_id and a negative total_cost";
        }

        if (!isCredit && id.Length > 36)
        {
            return "id is longer than 36 characters";
        }

        string end = context.Is211 ? "stop_date_time" : "end_date_time";
        if (cdr.Time(end) < cdr.Time("start_date_time"))
        {
            return $"the CDR {id} ends before it starts";
        }

        // An eMSP keeps such a CDR, and disputes it.
        JsonObject? location = locations.Find(cdr["cdr_location"].Text("id") ?? "", cdr.Party());
        if (CdrRepricing.FindMismatch(cdr, location.Text("time_zone")) is { } mismatch)
        {
            context.AddViolation(mismatch);
        }

        lock (_cdrGate)
        {
            if (cdrs.Find(id, cdr.Party()) is { } earlier
                && !JsonNode.DeepEquals(WithoutNulls(earlier), WithoutNulls(cdr)))
            {
                return $"the CDR {id} was sent before with other content";
            }

            cdrs.Put(cdr);
            return null;
        }
    }

    public OcpiReply ServeClientInfo(ReceivedRequest request, ObjectStore clients)
    {
        JsonObject? body = request.Body;
        switch (request)
        {
            case { Method: "GET", Path: [string country, string id] }:
                return clients.All().FirstOrDefault(each =>
                    OcpiJson.SameId(each.Party(), $"{country}-{id}")) is { } found
                    ? OcpiReply.Ok(found)
                    : OcpiReply.NotFound();
            case { Method: "PUT", Path: [_, _] }:
                return context.Reject(request, clients.Kind, body) ?? OcpiReply.Stored(
                    clients.Put(body!, id: $"{body.Party()}/{body.Text("role")}"));
            default:
                return OcpiReply.NotAllowed();
        }
    }

    private static JsonObject WithoutNulls(JsonObject value) =>
        value.Pick([.. value.Select(pair => pair.Key)]);

    private static Part? PartOf(string kind) => kind switch
    {
        "Location" => new Part("Evse", "evses", "uid"),
        "Evse" => new Part("Connector", "connectors", "id"),
        "BookingLocation" => new Part("Calendar", "calendars", "id"),
        _ => null,
    };

    private static bool Patch(JsonObject? target, JsonObject patch)
    {
        if (target is null)
        {
            return false;
        }

        foreach ((string name, JsonNode? value) in patch)
        {
            target[name] = name == "charging_periods"
                ? target.Items(name).Concat(patch.Items(name)).Select(p => p.Copy()).ToJsonArray()
                : value?.DeepClone();
        }

        return true;
    }

    private static bool PutPart(JsonObject? parent, Part part, JsonObject value)
    {
        if (parent is null)
        {
            return false;
        }

        JsonArray items = (parent[part.List] ??= new JsonArray()).AsArray();
        if (parent.Child(part.List, part.Key, value.Text(part.Key)) is { } old)
        {
            items[items.IndexOf(old)] = value.Copy();
        }
        else
        {
            items.Add((JsonNode)value.Copy());
        }

        return true;
    }

    private OcpiReply Write(
        ReceivedRequest request, ObjectStore store, string party, string id, string[] ids)
    {
        Part? part = ids.Aggregate(
            (Part?)new Part(store.Kind, "", store.IdField),
            (parent, _) => parent is null ? null : PartOf(parent.Kind));
        if (part is null)
        {
            return OcpiReply.NotFound();
        }

        JsonObject? body = request.Body;
        OcpiReply? rejection = context.Reject(request, part.Kind, body)
            ?? CheckIdentity(request, body!, party, part.Key, ids.LastOrDefault(id));
        if (rejection is not null)
        {
            return rejection;
        }

        if (request.Method == "PUT" && ids.Length == 0)
        {
            return part.Kind == "Location" && context.Has(Quirks.RejectsCoordinates)
                && (Interlocked.CompareExchange(ref _rejectedLocation, id, null) ?? id) == id
                ? OcpiReply.Invalid("coordinates.latitude is invalid")
                : OcpiReply.Stored(store.Put(body!, party, id));
        }

        JsonObject? changed = store.Update(id, party, root =>
        {
            // A change of a part also updates its parents.
            for (int depth = 0; depth < ids.Length; depth++)
            {
                Patch(Descend(root, store.Kind, ids[..depth]), body!.Pick("last_updated"));
            }

            return request.Method == "PATCH"
                ? Patch(Descend(root, store.Kind, ids), body!)
                : PutPart(Descend(root, store.Kind, ids[..^1]), part, body!);
        });
        return changed is null
            ? OcpiReply.NotFound(store.Kind == "Location" ? 2003 : 2000)
            : OcpiReply.Ok();
    }

    private OcpiReply? CheckIdentity(
        ReceivedRequest request, JsonObject body, string party, string key, string id)
    {
        if (!OcpiJson.SameId(body.Text(key) ?? id, id) || (body.Party() ?? party) != party)
        {
            return context.Reject(request, $"{key} or the party differs from the URL");
        }

        return request.Module == "tokens" && !context.Is211 && body.Text("type") is { } type
            && type != request.Query.GetValueOrDefault("type", "RFID")
            ? context.Reject(request, "type differs from the URL")
            : null;
    }

    private sealed record Part(string Kind, string List, string Key);
}
