using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Sites;

/// <summary>How an update ended.</summary>
internal enum Stored
{
    Created,

    /// <summary>The object is known. The update was applied, unless it was outdated.</summary>
    Updated,

    /// <summary>The object or its parent is unknown, and nothing changed.</summary>
    Unknown,
}

/// <summary>
/// Applies a backend's updates to the stored locations. Call each method inside a write. An
/// <see cref="OcpiFieldException"/> rolls that write back.
/// </summary>
internal sealed class LocationStore(
    OcpiContext context, SiteRows rows, SiteNames names, BackendEvses evses, Sightings sightings,
    Action<LocationId> changed)
{
    private DateTimeOffset Now => context.Clock.GetUtcNow();

    /// <summary>Returns a location as the backend has sent it; null if it is unknown.</summary>
    public JsonObject? Find(SqliteConnection db, BackendKey key) =>
        rows.FindLocation(db, key) is { } row ? row.Compose(rows.ListEvses(db, row.Id)) : null;

    /// <summary>Replaces a location. EVSEs that it omits stay, with an unknown status.</summary>
    public Stored Put(SqliteConnection db, BackendKey key, JsonObject body)
    {
        SiteJson.ValidateLocation(new OcpiFields(body), key.Id);
        JsonObject location = body.DeepClone().AsObject();
        string[] received = [.. body.Items("evses").Select(each => each.IdOf("uid"))];
        JsonObject? stored = Find(db, key);
        Save(db, key, stored is null ? location : Merge(stored, location), received);
        return stored is null ? Stored.Created : Stored.Updated;
    }

    public Stored Patch(SqliteConnection db, BackendKey key, JsonObject patch)
    {
        if (Find(db, key) is not { } location)
        {
            return Stored.Unknown;
        }

        SiteJson.Patch(location, patch, Now);
        SiteJson.ValidateLocation(new OcpiFields(location), key.Id);
        Save(db, key, location, [.. patch.Items("evses").Select(each => each.IdOf("uid"))]);
        return Stored.Updated;
    }

    /// <summary>Applies a PUT or a PATCH to an EVSE.</summary>
    public Stored UpdateEvse(
        SqliteConnection db, BackendKey key, string uid, JsonObject body, bool isPatch)
    {
        if (isPatch && TryPatchStatus(db, key, uid, body))
        {
            return Stored.Updated;
        }

        JsonObject? location = Find(db, key);
        Stored result = Update(location, "evses", "uid", uid, body, isPatch);
        if (result != Stored.Unknown)
        {
            SiteJson.ValidateEvse(new OcpiFields(location!.FindItem("evses", "uid", uid)!));
            SiteJson.ValidateLocation(new OcpiFields(location!), key.Id);
            Save(db, key, location!, [uid]);
        }

        return result;
    }

    /// <summary>Applies a PUT or a PATCH to a connector.</summary>
    public Stored UpdateConnector(
        SqliteConnection db, BackendKey key, string uid, string id, JsonObject body, bool isPatch)
    {
        JsonObject? location = Find(db, key);
        JsonObject? evse = location?.FindItem("evses", "uid", uid);
        Stored result = Update(evse, "connectors", "id", id, body, isPatch);
        if (result != Stored.Unknown)
        {
            SiteJson.ValidateConnector(new OcpiFields(evse!.FindItem("connectors", "id", id)!));
            Save(db, key, location!, [uid]);
        }

        return result;
    }

    /// <summary>Stores an EVSE's row if it has changed.</summary>
    public void Save(SqliteConnection db, EvseRow? before, EvseRow row)
    {
        if (row == before)
        {
            return;
        }

        SiteRows.Put(db, row);
        context.Database.AfterSync(() =>
        {
            evses.Put(row.Evse, row.Status);
            if (row.Status.Exists() != before?.Status.Exists())
            {
                changed(row.Evse.Location);
            }
        });
    }

    /// <summary>Stores a status without reading the location, which is much faster.</summary>
    private bool TryPatchStatus(SqliteConnection db, BackendKey key, string uid, JsonObject patch)
    {
        OcpiFields fields = new(patch);
        if (!fields.Has("status")
            || patch.Any(field => field.Key is not ("status" or "last_updated"))
            || rows.FindEvse(db, key, uid) is not { } row || !row.Status.Exists())
        {
            return false;
        }

        BackendStatus status = BackendStatuses.Read(fields);
        DateTimeOffset time = fields.OptionalTime("last_updated") ?? row.Updated;
        sightings.Note(key.Connection, row.Evse.Id.Name);
        if (!SiteJson.IsOutdated(time, row.Updated, Now))
        {
            Save(db, row, row with { Status = status, Updated = time, Missed = 0 });
        }

        return true;
    }

    /// <summary>Adds, replaces or patches one item of a list.</summary>
    private Stored Update(
        JsonObject? parent, string list, string field, string id, JsonObject body, bool isPatch)
    {
        JsonObject? item = parent?.FindItem(list, field, id);
        if (parent is null || (item is null && isPatch))
        {
            return Stored.Unknown;
        }

        if (!isPatch || body[field] is not null)
        {
            SiteJson.RequireId(new OcpiFields(body), field, id);
        }

        if (item is null)
        {
            (parent[list] ??= new JsonArray()).AsArray().Add(body.DeepClone());
            return Stored.Created;
        }

        if (isPatch)
        {
            SiteJson.Patch(item, body, Now);
        }
        else if (!IsOutdated(OcpiJson.LastUpdatedOf(body), item))
        {
            parent[list]![item.GetElementIndex()] = body.DeepClone();
        }

        return Stored.Updated;
    }

    /// <summary>Keeps the newer version of the location and of each EVSE.</summary>
    private JsonObject Merge(JsonObject stored, JsonObject sent)
    {
        DateTimeOffset? sentAt = OcpiJson.LastUpdatedOf(sent);
        OrderedDictionary<string, JsonObject> merged = new(StringComparer.OrdinalIgnoreCase);
        foreach (JsonObject evse in sent.Items("evses"))
        {
            merged[evse.IdOf("uid")] = evse;
        }

        foreach (JsonObject evse in stored.Items("evses"))
        {
            string uid = evse.IdOf("uid");
            JsonObject? update = merged.GetValueOrDefault(uid);

            // Some backends do not advance an EVSE's time with its status, but only the location's.
            DateTimeOffset? time = ((DateTimeOffset?[])[sentAt, OcpiJson.LastUpdatedOf(update)])
                .Max();
            if (sent["evses"] is null || IsOutdated(time, evse))
            {
                merged[uid] = evse;
            }
            else if (update is null && BackendStatuses.Read(new OcpiFields(evse)).Exists())
            {
                evse["status"] = BackendStatus.Unknown.ToOcpi();
                merged[uid] = evse;
            }
        }

        JsonObject location = IsOutdated(sentAt, stored) ? stored : sent;
        location["evses"] = new JsonArray([.. merged.Values.Select(each => each.DeepClone())]);
        return location;
    }

    private bool IsOutdated(DateTimeOffset? update, JsonObject stored) =>
        SiteJson.IsOutdated(update, OcpiJson.LastUpdatedOf(stored), Now);

    /// <summary>Splits a valid location into rows. It changes the JSON.</summary>
    private void Save(SqliteConnection db, BackendKey key, JsonObject location, string[] received)
    {
        LocationRow? before = rows.FindLocation(db, key);
        LocationRow row = before ?? new(names.ForLocation(db, key, received), key, default, "");
        context.Database.AfterSync(() => evses.Add(row.Key, row.Id));
        Dictionary<string, EvseRow> known = EvseRow.ByUid(rows.ListEvses(db, row.Id));
        HashSet<string> receivedUids = new(received, StringComparer.OrdinalIgnoreCase);
        foreach (JsonObject evse in location.Items("evses"))
        {
            known.Remove(evse.IdOf("uid"), out EvseRow? old);
            EvseRow next = ToRow(db, row, new OcpiFields(evse), old);
            if (receivedUids.Contains(next.Evse.Uid))
            {
                sightings.Note(key.Connection, next.Evse.Id.Name);
                next = next with { Missed = 0 };
            }

            Save(db, old, next);
            evse.Remove("status");
            evse.Remove("last_updated");
        }

        DateTimeOffset updated = OcpiJson.LastUpdatedOf(location)!.Value;
        location.Remove("last_updated");
        (location["country_code"], location["party_id"]) =
            (key.Party.CountryCode, key.Party.PartyId);
        LocationRow saved = row with { Updated = updated, Json = SiteJson.Serialize(location) };
        if (saved != before)
        {
            SiteRows.Put(db, saved);
        }

        if (saved.Json != before?.Json)
        {
            context.Database.AfterSync(() => changed(row.Id));
        }
    }

    private EvseRow ToRow(SqliteConnection db, LocationRow location, OcpiFields json, EvseRow? old)
    {
        string uid = json.SiteId("uid");
        List<string> connectors = json.Objects("connectors").ConvertAll(each => each.Id("id"));
        BackendEvse evse = new(
            old?.Evse.Id ?? names.ForEvse(db, location, uid), location.Id, location.Key.Connection,
            location.Key.Party, location.Key.Id, old?.Evse.Uid ?? uid,
            connectors.Count == 0
                ? old?.Evse.Connectors ?? []
                : SiteNames.Number(connectors, old?.Evse),
            [.. SiteJson.CapabilitiesOf(json)]);
        bool isSame = old is not null && old.Evse.Connectors.SequenceEqual(evse.Connectors)
            && old.Evse.Capabilities.SequenceEqual(evse.Capabilities);
        return new EvseRow(
            isSame ? old!.Evse : evse, BackendStatuses.Read(json),
            json.OptionalTime("last_updated") ?? old?.Updated ?? DateTimeOffset.UnixEpoch,
            old?.Missed ?? 0);
    }
}
