using System.Text;
using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Feed;

/// <summary>A new value for a field of a location or of one of its EVSEs.</summary>
/// <param name="Location">The location.</param>
/// <param name="Field">The field.</param>
/// <param name="Value">A valid value, or "" for the default.</param>
/// <param name="Evse">The EVSE, if the field is its official ID.</param>
internal sealed record SiteEdit(
    LocationId Location, SiteField Field, string Value, EvseId? Evse = null);

/// <summary>Reads and changes the details that staff enter for locations without a backend.
/// </summary>
internal static class OwnSiteDetails
{
    /// <summary>The field that tells these details from a backend's. OCPI never shows it.</summary>
    public const string Mark = "entered";

    public static bool IsFromBackend(JsonObject details) =>
        details.Count > 0 && !details.ContainsKey(Mark);

    public static JsonObject Read(SqliteConnection db, LocationId id) =>
        FeedJson.Parse(SiteDetails.Find(db, id) ?? "{}");

    /// <summary>Returns whether staff have entered details for any location.</summary>
    public static bool HasAny(SqliteConnection db) => db.Select(
        "SELECT 1 FROM feed_details WHERE json_extract(json, '$.entered') LIMIT 1",
        row => row.GetInt64(0)).Count > 0;

    /// <summary>Lists the company's locations in the feed that have EVSEs, but no backend and no
    /// postcode.</summary>
    public static List<LocationId> ListWithoutPostcode(SqliteConnection db, CompanyId self) =>
        db.Select(
            """
            SELECT l.ledger_id FROM feed_locations l
            WHERE l.company = ?1 AND NOT l.from_backend
                AND json_extract(l.json, '$.postal_code') IS NULL
                AND EXISTS (SELECT 1 FROM feed_evses WHERE location = l.number AND status != ?2)
            ORDER BY l.ledger_id
            """,
            row => LocationId.Parse(row.GetString(0)), self.Value, EvseRow.Removed);

    /// <summary>Reads the company's stored EVSE IDs, including those from its backends.</summary>
    public static Dictionary<(LocationId, string), string> ReadIds(
        SqliteConnection db, CompanyId self) => db.Select(
            """
            SELECT d.location, e.key, json_extract(e.value, '$.evse_id')
            FROM feed_details d, json_each(d.json, '$.evses') e
            WHERE d.company = ?1 AND json_extract(e.value, '$.evse_id') IS NOT NULL
            """,
            row => ((LocationId.Parse(row.GetString(0)), row.GetString(1)), row.GetString(2)),
            self.Value).ToDictionary();

    /// <summary>Groups the company's published EVSEs by the key of the ID that is sent.</summary>
    public static ILookup<string, EvseId> GroupById(
        LedgerState state, CompanyId self, Dictionary<(LocationId, string), string> stored) =>
        state.Evses.Values
            .Where(each => !each.IsWithdrawn && each.Published.Evse.Company == self)
            .Select(each => each.Published)
            .ToLookup(
                each => KeyOf(stored.GetValueOrDefault((each.Location, each.Evse.Name))
                    ?? OutgoingIds.PrintedId(each.Evse)),
                each => each.Evse);

    /// <summary>Reduces an EVSE ID for comparison. eMI3 ignores case and separators.</summary>
    public static string KeyOf(string id) =>
        id.Replace("*", "", StringComparison.Ordinal).ToUpperInvariant();

    /// <summary>Applies edits within a write.</summary>
    /// <exception cref="ControlProblemException">An edit is not allowed.</exception>
    public static void Save(
        SqliteConnection db, LedgerState state, CompanyId self, IReadOnlyList<SiteEdit> edits)
    {
        foreach (IGrouping<LocationId, SiteEdit> location in edits.GroupBy(each => each.Location))
        {
            SaveLocation(db, location.Key, location);
        }

        ILookup<string, EvseId>? holders = null;
        foreach (SiteEdit edit in edits)
        {
            if (edit.Evse is not { } evse)
            {
                continue;
            }

            holders ??= GroupById(state, self, ReadIds(db, self));
            string id = edit.Value.Length > 0 ? edit.Value : OutgoingIds.PrintedId(evse);
            if (holders[KeyOf(id)].Where(each => each != evse).ToArray() is [var other, ..])
            {
                throw ControlProblem.Unprocessable(
                    $"{other} already has the EVSE ID {id}. Use another ID, or change that one.",
                    $"{other} já tem o ID de EVSE {id}. Use outro ID ou altere aquele.");
            }
        }
    }

    private static void SaveLocation(
        SqliteConnection db, LocationId id, IEnumerable<SiteEdit> edits)
    {
        JsonObject details = Read(db, id);
        if (IsFromBackend(details))
        {
            throw ControlProblem.Unprocessable(
                $"Location {id} comes from a backend. Change it there.",
                $"O local {id} vem de um backend. Altere-o lá.");
        }

        details[Mark] = true;
        foreach (SiteEdit edit in edits)
        {
            edit.Field.Write(details, edit);
        }

        // Cleaning drops the values that are empty.
        string json = DetailFields.Clean(details).ToJsonString();
        if (json.Length > FeedLimits.DetailBytesMax)
        {
            throw ControlProblem.Unprocessable(
                $"Location {id} has too many official EVSE IDs. Split it into two locations.",
                $"O local {id} tem IDs oficiais de EVSE demais. Divida-o em dois locais.");
        }

        SiteDetails.Store(db, id, SiteDetails.Hash(Encoding.UTF8.GetBytes(json)), json);
    }
}
