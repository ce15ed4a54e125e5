using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Roaming;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Feed;

/// <summary>
/// Brings the feed's rows up to date within one database write, and marks them for the backends. A
/// row's time changes only when its content does.
/// </summary>
/// <param name="db">ocpi.db, within a write.</param>
/// <param name="context">The bridge.</param>
/// <param name="state">The ledger.</param>
/// <param name="pusher">Marks changed objects.</param>
/// <param name="statusOf">Returns an EVSE's status; null keeps the stored one.</param>
internal sealed class FeedWriter(
    SqliteConnection db, OcpiContext context, LedgerState state, FeedPusher pusher,
    Func<EvseId, EvseStatus?> statusOf)
{
    private readonly long _now = context.Clock.GetUtcNow().ToUnixTimeSeconds();
    private bool _hasMarkedTariffs;

    /// <summary>Updates a tariff.</summary>
    /// <param name="id">The tariff.</param>
    /// <param name="isFromBackend">Whether one of the company's backends publishes it.</param>
    public void UpdateTariff(TariffId id, bool isFromBackend)
    {
        TariffRow? row = FeedRows.FindTariff(db, id);
        TariffContent? content = state.Members.ContainsKey(id.Company)
            && state.TariffHashes.TryGetValue(id, out Digest hash)
            ? TariffContent.Find(state, hash)
            : null;
        if (content is null && row is not null)
        {
            db.Execute("DELETE FROM feed_tariffs WHERE number = ?1", row.Number);
            pusher.MarkTariff(db, id, isPrivate: row.IsFromBackend);
        }
        else if (content is not null
            && (row?.Content.Hash() != content.Hash() || (isFromBackend && !row.IsFromBackend)))
        {
            FeedRows.Put(db, new TariffRow(
                row?.Number ?? 0, id, isFromBackend, Later(row?.Updated), content));
            pusher.MarkTariff(db, id, isPrivate: isFromBackend && row?.IsFromBackend != false);
        }
    }

    /// <summary>Updates a location with its stored EVSEs, and adds those that are new.</summary>
    public void UpdateLocation(LocationId id, IEnumerable<EvseId> candidates)
    {
        LocationRow? row = FeedRows.FindLocation(db, OutgoingIds.Of(id));
        Dictionary<EvseId, EvseRow> stored =
            (row is null ? [] : FeedRows.EvsesAt(db, row.Number)).ToDictionary(each => each.Id);
        PutEvse[] current =
            [.. stored.Keys.Union(candidates).Select(each => Current(each, id)).OfType<PutEvse>()];
        if (current.Length > 0)
        {
            UpdateContent(row, state.Locations[id], current, stored);
        }

        foreach (EvseRow gone in stored.Values.Where(each => Current(each.Id, id) is null))
        {
            UpdateStatus(gone);
        }
    }

    public void UpdateStatus(EvseId id) =>
        FeedRows.RowsOf(db, OutgoingIds.Of(id)).ForEach(UpdateStatus);

    private void UpdateStatus(EvseRow evse)
    {
        LocationRow location = FeedRows.FindLocation(db, evse.Location)!;
        bool isCurrent = Current(evse.Id, location.Id) is not null;

        // An EVSE that is published again comes back with its content.
        string status = isCurrent ? StatusOf(evse.Id, evse) : EvseRow.Removed;
        if (status == evse.Status || evse.Status == EvseRow.Removed)
        {
            return;
        }

        long version = location.Version + 1;
        long now = Later(location.Updated);
        FeedRows.Put(db, evse with { Status = status, Updated = now, Version = version });
        FeedRows.Put(db, location with { Updated = now, Version = version });
        pusher.MarkLocation(db, location.Id, location.IsFromBackend, isStatus: true);
        MarkTariffs(!isCurrent, location.Id);
    }

    /// <summary>A changed EVSE can change which rule of a plan applies to a tariff.</summary>
    private void MarkTariffs(bool isChanged, LocationId at)
    {
        if (isChanged && !_hasMarkedTariffs && at.Company == context.Ledger.Self)
        {
            _hasMarkedTariffs = true;
            pusher.MarkByCurrent(db);
        }
    }

    private void UpdateContent(
        LocationRow? row, PutLocation location, PutEvse[] evses, Dictionary<EvseId, EvseRow> stored)
    {
        LocationId id = location.Location;
        JsonObject details = FeedJson.Parse(SiteDetails.Find(db, id) ?? "{}");

        // Before edition 3, a backend's EVSEs have the same placeholder key as imported ones.
        bool isFromBackend = id.Company == context.Ledger.Self
            && (OwnSiteDetails.IsFromBackend(details) || evses.Any(each => each.IsAtBackend
                || (row?.IsFromBackend == true && each.StationKey == StationKeys.None)));
        string json = LocationJson.Write(state, location, details).ToJsonString();
        (long now, long version) = (Later(row?.Updated), (row?.Version ?? 0) + 1);
        List<EvseRow> changed = [];
        List<EvseRow> unchanged = [];
        foreach (PutEvse evse in evses)
        {
            EvseRow? known = stored.GetValueOrDefault(evse.Evse);
            string content = LocationJson.Write(evse, details).ToJsonString();
            if (known is { Status: not EvseRow.Removed } && known.Json == content)
            {
                unchanged.Add(known);
                continue;
            }

            changed.Add(new(0, evse.Evse, StatusOf(evse.Evse, known), now, now, version, content));
        }

        if (changed.Count > 0 || row?.Json != json || row.IsFromBackend != isFromBackend)
        {
            long number = FeedRows.Put(db, new LocationRow(
                row?.Number ?? 0, id, isFromBackend, now, version, version, json));
            changed.ForEach(each => FeedRows.Put(db, each with { Location = number }));
            pusher.MarkLocation(
                db, id, isPrivate: isFromBackend && row?.IsFromBackend != false, isStatus: false);
            MarkTariffs(changed.Count > 0, id);
        }

        unchanged.FindAll(each => StatusOf(each.Id, each) != each.Status).ForEach(UpdateStatus);
    }

    private PutEvse? Current(EvseId id, LocationId location) =>
        state.Evses.TryGetValue(id, out Evse? evse) && !evse.IsWithdrawn
            && evse.Published.Location == location && state.Members.ContainsKey(id.Company)
            ? evse.Published
            : null;

    private string StatusOf(EvseId id, EvseRow? stored) =>
        statusOf(id)?.ToString().ToUpperInvariant()
        ?? (stored is { Status: not EvseRow.Removed } ? stored.Status : "UNKNOWN");

    // Backends ignore a change with an older time, so a clock that is set back must not show.
    private long Later(long? updated) => Math.Max(_now, updated ?? 0);
}
