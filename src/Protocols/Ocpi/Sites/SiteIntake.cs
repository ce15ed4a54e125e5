using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Ocpi.Sites;

/// <summary>Receives locations and tariffs from a backend, by push and by pull.</summary>
internal sealed class SiteIntake(OcpiContext context, LocationStore locations, TariffStore tariffs)
{
    private const string Party = "{country_code}/{party_id}";

    private readonly ConcurrentDictionary<BackendKey, bool> _fetching = [];

    private Database Database => context.Database;

    public void MapRoutes()
    {
        const string Location = Party + "/{location_id}";
        const string Evse = Location + "/{evse_uid}";
        Map(ModuleIds.Locations, Location, ObjectKind.Location, FindLocation, UpdateLocationAsync);
        Map(ModuleIds.Locations, Evse, ObjectKind.Evse, FindLocation, UpdateLocationAsync);
        Map(ModuleIds.Locations, Evse + "/{connector_id}", ObjectKind.Connector, FindLocation,
            UpdateLocationAsync);

        // Only OCPI 2.1.1 has a PATCH of tariffs.
        const string Tariff = Party + "/{tariff_id}";
        Map(ModuleIds.Tariffs, Tariff, ObjectKind.Tariff, FindTariff, UpdateTariffAsync);
        context.Routes.Map(
            new OcpiRoute(HttpMethod.Delete, ModuleIds.Tariffs, OcpiSide.Receiver, Tariff),
            async (request, _) => ReplyTo(await Database.WriteAsync(
                db => tariffs.Delete(db, KeyOf(request, "tariff_id")))) ?? UnknownTariff());
    }

    /// <summary>Stores pulled objects. An invalid one is listed as a problem and skipped.</summary>
    public async Task TakeAsync(OcpiPartner partner, ObjectKind kind, IEnumerable<JsonObject> page)
    {
        foreach (JsonObject[] part in page.Chunk(SiteLimits.StoredTogetherMax))
        {
            await Task.WhenAll(part.Select(each => TakeAsync(partner, kind, each)));
        }
    }

    private static BackendKey KeyOf(OcpiRequest request, string name) =>
        new(request.Partner.Name, request.From, request.Path[name]);

    private static OcpiReply? ReplyTo(Stored result) => result switch
    {
        Stored.Created => OcpiReply.Created(),
        Stored.Updated => OcpiReply.Ok(),
        _ => null,
    };

    private static OcpiReply UnknownTariff() =>
        OcpiReply.NotFound("The tariff is unknown. Send it with PUT.");

    private static OcpiReply UnknownLocation() => OcpiReply.UnknownLocation(
        "The location, EVSE or connector is unknown. Send the whole location with PUT.");

    /// <summary>Removes the invalid EVSEs of a location, and returns the first error.</summary>
    private static string? DropInvalidEvses(JsonObject location)
    {
        string? first = null;
        JsonArray evses = location["evses"] as JsonArray ?? [];
        HashSet<string> uids = new(StringComparer.OrdinalIgnoreCase);
        JsonNode?[] all = [.. evses];
        evses.Clear();
        for (int i = 0; i < all.Length; i++)
        {
            try
            {
                OcpiFields evse = new(all[i] as JsonObject ?? [], $"evses[{i}]");
                SiteJson.ValidateEvse(evse);
                evses.Add(uids.Add(evse.SiteId("uid"))
                    ? all[i]
                    : throw evse.Invalid("uid", "must be unique in its list"));
            }
            catch (OcpiFieldException invalid)
            {
                first ??= invalid.Message;
            }
        }

        return first;
    }

    private void Map(
        string module, string template, ObjectKind kind, Func<OcpiRequest, OcpiReply> find,
        Func<OcpiRequest, bool, Task<OcpiReply>> update)
    {
        OcpiRoute route = new(HttpMethod.Put, module, OcpiSide.Receiver, template, kind);
        context.Routes.Map(route, (request, _) => update(request, false));
        context.Routes.Map(
            route with { Method = HttpMethod.Patch }, (request, _) => update(request, true));
        context.Routes.Map(
            route with { Method = HttpMethod.Get, BodyKind = ObjectKind.None, DataKind = kind },
            (request, _) => Task.FromResult(find(request)));
    }

    private OcpiReply FindLocation(OcpiRequest request)
    {
        JsonObject? found = Database.Read(db => locations.Find(db, KeyOf(request, "location_id")));
        if (found is not null)
        {
            foreach (JsonObject evse in found.Items("evses"))
            {
                AdvanceTime(evse, "connectors");
            }

            AdvanceTime(found, "evses");
        }

        if (request.Path.TryGetValue("evse_uid", out string? uid))
        {
            found = found?.FindItem("evses", "uid", uid);
        }

        if (request.Path.TryGetValue("connector_id", out string? id))
        {
            found = found?.FindItem("connectors", "id", id);
        }

        return found is null ? UnknownLocation() : OcpiReply.Ok(found.DeepClone());

        // OCPI requires a parent's time to advance with that of its children.
        static void AdvanceTime(JsonObject parent, string list) => parent["last_updated"] =
            SiteJson.Time(parent.Items(list).Append(parent).Max(OcpiJson.LastUpdatedOf)!.Value);
    }

    private OcpiReply FindTariff(OcpiRequest request) =>
        Database.Read(db => tariffs.Find(db, KeyOf(request, "tariff_id"))) is { } found
            ? OcpiReply.Ok(found)
            : UnknownTariff();

    private async Task<OcpiReply> UpdateLocationAsync(OcpiRequest request, bool isPatch)
    {
        BackendKey key = KeyOf(request, "location_id");
        JsonObject body = request.Fields.Json;
        Task<Stored> storing = (
            request.Path.GetValueOrDefault("evse_uid"),
            request.Path.GetValueOrDefault("connector_id")) switch
        {
            (null, _) when isPatch => Database.WriteAsync(db => locations.Patch(db, key, body)),
            (null, _) => PutAsync(ObjectKind.Location, key, body),
            ({ } uid, null) =>
                Database.WriteAsync(db => locations.UpdateEvse(db, key, uid, body, isPatch)),
            ({ } uid, { } id) => Database.WriteAsync(
                db => locations.UpdateConnector(db, key, uid, id, body, isPatch)),
        };
        return ReplyTo(await storing) ?? UnknownLocation() with
        {
            Afterwards = ct => FetchAsync(request.Partner, key, ct),
        };
    }

    private async Task<OcpiReply> UpdateTariffAsync(OcpiRequest request, bool isPatch)
    {
        BackendKey key = KeyOf(request, "tariff_id");
        JsonObject body = request.Fields.Json;
        return ReplyTo(await (isPatch
            ? Database.WriteAsync(db => tariffs.Patch(db, key, body))
            : PutAsync(ObjectKind.Tariff, key, body))) ?? UnknownTariff();
    }

    /// <summary>Requests a location of which the backend has pushed only a part.</summary>
    private async Task FetchAsync(OcpiPartner partner, BackendKey key, CancellationToken ct)
    {
        if (_fetching.Count >= SiteLimits.FetchesMax || !_fetching.TryAdd(key, true))
        {
            return;
        }

        try
        {
            OcpiResponse response = await partner.SendAsync(
                new OcpiCall(HttpMethod.Get, ModuleIds.Locations, OcpiSide.Sender, key.Id)
                {
                    DataKind = ObjectKind.Location,
                    To = key.Party,
                },
                ct);
            if (response is { IsSuccess: true, Object: { } location })
            {
                await TakeAsync(partner, ObjectKind.Location, location);
            }
        }
        finally
        {
            _fetching.TryRemove(key, out _);
        }
    }

    private async Task TakeAsync(OcpiPartner partner, ObjectKind kind, JsonObject json)
    {
        OcpiParty[] parties = [.. partner.Connection.PartiesAs(OcpiRole.Cpo)];
        OcpiParty? party = json["party_id"] is null
            ? parties.Cast<OcpiParty?>().FirstOrDefault()
            : OcpiParty.From(json["country_code"]?.ToString(), json["party_id"]!.ToString());
        if (party is not { } owner || !parties.Contains(owner))
        {
            return;
        }

        try
        {
            string? skipped = kind == ObjectKind.Location ? DropInvalidEvses(json) : null;
            await PutAsync(kind, new(partner.Name, owner, json.IdOf("id")), json, skipped);
        }
        catch (OcpiFieldException)
        {
            // It is listed as a problem, and must not hold up the other objects.
        }
    }

    /// <summary>Stores a whole object, and lists or clears the problem of an invalid one.</summary>
    private async Task<Stored> PutAsync(
        ObjectKind kind, BackendKey key, JsonObject json, string? skipped = null)
    {
        const int IdShownMax = 36;
        BackendKey listed = key with { Id = string.Concat(key.Id.Take(IdShownMax)) };
        OcpiProblem problem = new(
            key.Connection,
            kind == ObjectKind.Tariff ? SiteProblems.InvalidTariff : SiteProblems.InvalidLocation,
            listed.ToString(), "");
        try
        {
            return await Database.WriteAsync(Store);
        }
        catch (OcpiFieldException invalid)
        {
            await context.Problems.RaiseAsync(problem with
            {
                Text = $"{kind} '{listed.Id}' was rejected: {invalid.Message}. An earlier version "
                    + "stays published. Correct it in the backend.",
            });
            throw;
        }

        Stored Store(SqliteConnection db)
        {
            if (skipped is null)
            {
                OcpiProblems.Clear(db, problem.Connection, problem.Kind, problem.Key);
            }
            else
            {
                context.Problems.Raise(db, problem with
                {
                    Text = $"An EVSE of location '{listed.Id}' was skipped: {skipped}. Correct it "
                        + "in the backend.",
                });
            }

            return kind == ObjectKind.Tariff
                ? tariffs.Put(db, key, json)
                : locations.Put(db, key, json);
        }
    }
}
