using System.Text.Json.Nodes;

namespace Tomada.Node.Ocpi.Protocol;

/// <summary>Applies a PATCH to a stored object.</summary>
internal static class OcpiPatch
{
    /// <summary>Returns whether an update has an earlier <c>last_updated</c>.</summary>
    public static bool IsOlder(JsonObject update, JsonObject stored) =>
        OcpiJson.LastUpdatedOf(update) < OcpiJson.LastUpdatedOf(stored);

    /// <summary>
    /// Replaces the fields that the patch names. Two lists are merged instead: <c>evses</c> by
    /// <c>uid</c>, and <c>charging_periods</c> by start time.
    /// </summary>
    /// <param name="stored">It is changed in place, also in part if this throws.</param>
    /// <param name="patch">It is not changed.</param>
    /// <returns>False if the patch is older than the stored object, and was ignored.</returns>
    /// <exception cref="OcpiFieldException">An item of a merged list has no key.</exception>
    public static bool Apply(JsonObject stored, JsonObject patch)
    {
        if (IsOlder(patch, stored))
        {
            return false;
        }

        OcpiFields fields = new(patch);
        foreach ((string name, JsonNode? value) in patch)
        {
            if (name == "evses" && stored[name] is JsonArray evses)
            {
                MergeEvses(evses, fields.Objects(name));
            }
            else if (name == "charging_periods")
            {
                stored[name] = MergePeriods(
                    new OcpiFields(stored).Objects(name).Concat(fields.Objects(name)));
            }
            else if (value is not null)
            {
                stored[name] = value.DeepClone();
            }
        }

        return true;
    }

    private static void MergeEvses(JsonArray stored, List<OcpiFields> patches)
    {
        Dictionary<string, JsonObject> known = new(StringComparer.OrdinalIgnoreCase);
        foreach (JsonObject evse in stored.OfType<JsonObject>())
        {
            known[evse["uid"]?.ToString() ?? ""] = evse;
        }

        foreach (OcpiFields patch in patches)
        {
            string uid = patch.Text("uid");
            if (known.TryGetValue(uid, out JsonObject? evse))
            {
                Apply(evse, patch.Json);
            }
            else
            {
                known[uid] = (JsonObject)patch.Json.DeepClone();
                stored.Add((JsonNode)known[uid]);
            }
        }
    }

    private static JsonArray MergePeriods(IEnumerable<OcpiFields> periods) => new(
    [
        .. periods.GroupBy(period => period.Time("start_date_time"))
            .OrderBy(same => same.Key)
            .Select(same => same.Last().Json.DeepClone()),
    ]);
}
