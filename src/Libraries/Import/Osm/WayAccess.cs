using System.Collections.Frozen;
using System.Globalization;

namespace Tomada.Import.Osm;

/// <summary>
/// In which directions a car may use a way, by its access tags (wiki.openstreetmap.org: Key:access,
/// Conditional restrictions, Forward &amp; backward, Key:oneway).
/// </summary>
/// <param name="report">Where tags that have a say and are not applied are counted.</param>
internal sealed class WayAccess(ImportReport report)
{
    /// <summary>Below it a limit of height or width, in m, may keep a car out.</summary>
    private const double CarSizeM = 2.2;

    // From the most special to the most general: the first that is stated decides.
    private static readonly string[] s_keys = ["motorcar", "motor_vehicle", "vehicle", "access"];
    private static readonly string[] s_forward = [.. s_keys.Select(key => key + ":forward")];
    private static readonly string[] s_backward = [.. s_keys.Select(key => key + ":backward")];

    private static readonly string[] s_conditional =
        [.. s_keys.Select(key => key + ":conditional")];

    private static readonly string[] s_seasonal = ["seasonal", "winter_road", "ice_road"];

    private static readonly FrozenSet<string> s_closed = FrozenSet.Create(
        StringComparer.Ordinal,
        "no", "private", "agricultural", "forestry", "military", "emergency", "bus", "psv", "taxi",
        "official", "employees", "residents", "permit", "hov", "hgv", "goods", "bicycle", "foot",
        "use_sidepath");

    // What stands in the way unless its own access tag opens it.
    private static readonly FrozenSet<string> s_closedBarriers = FrozenSet.Create(
        StringComparer.Ordinal,
        "bollard", "block", "jersey_barrier", "debris", "log", "cycle_barrier", "kissing_gate",
        "stile", "turnstile", "chain", "sump_buster", "bus_trap", "planter");

    private static readonly string[] s_sizes = ["maxheight", "maxwidth"];

    /// <summary>The directions; none where the way is closed to cars.</summary>
    public static (bool Forward, bool Backward) Of(OsmTags tags)
    {
        bool isForAll = Value(tags, "4wd_only") != "yes";
        return (
            isForAll && !IsClosed(tags, s_forward),
            isForAll && !IsClosed(tags, s_backward));
    }

    /// <summary>Whether a way or barrier is closed to cars for a month or more a year.</summary>
    public static bool IsSeasonal(OsmTags tags)
    {
        foreach (string key in s_seasonal)
        {
            if (Value(tags, key) is not (null or "no"))
            {
                return true;
            }
        }

        foreach (string key in s_conditional)
        {
            if (Value(tags, key) is { } value && Seasons.LongValues(value).Any(s_closed.Contains))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Whether cars are named at all, by a tag more special than 'access'.</summary>
    public static bool NamesCars(OsmTags tags) =>
        s_keys.Take(3).Any(key => tags.ContainsKey(key));

    /// <summary>Whether no car passes a node with these tags.</summary>
    public static bool IsClosedNode(OsmTags tags)
    {
        if (Value(tags, "barrier") is not { } barrier)
        {
            return false;
        }

        return s_keys.Any(tags.ContainsKey)
            ? IsClosed(tags, s_forward) && IsClosed(tags, s_backward)
            : s_closedBarriers.Contains(barrier) || Value(tags, "locked") == "yes";
    }

    /// <summary>A roundabout and a motorway run one way unless they say otherwise.</summary>
    public static (bool Forward, bool Backward) Directions(
        string highway, OsmTags tags) =>
        (Value(tags, "oneway:motorcar") ?? Value(tags, "oneway:motor_vehicle")
            ?? Value(tags, "oneway:vehicle") ?? Value(tags, "oneway")) switch
        {
            "yes" or "true" or "1" => (true, false),
            "-1" or "reverse" => (false, true),
            "reversible" => (false, false),
            "no" or "false" or "0" or "alternating" => (true, true),
            _ => Value(tags, "junction") is "roundabout" or "circular" || highway == "motorway"
                ? (true, false)
                : (true, true),
        };

    /// <summary>Counts what may close the way, or slow it, at times or for some cars.</summary>
    public void CountOthers(long id, OsmTags tags)
    {
        foreach (KeyValuePair<string, string> tag in tags)
        {
            string key = tag.Key;
            int colon = key.IndexOf(':', StringComparison.Ordinal);
            string first = colon < 0 ? key : key[..colon];
            bool isOfCars = colon > 0
                && (s_keys.Contains(first) || first is "oneway" or "maxspeed");
            if (isOfCars && key.EndsWith(":conditional", StringComparison.Ordinal))
            {
                report.Correct($"{key} ignored: depends on time or weather", "way", id, tag.Value);
            }
            else if (isOfCars && key.Contains(":lanes", StringComparison.Ordinal))
            {
                report.Correct($"{key} ignored: applies per lane", "way", id, tag.Value);
            }
            else if (s_sizes.Contains(key) && double.TryParse(
                tag.Value, NumberStyles.Float, CultureInfo.InvariantCulture, out double metres)
                && metres < CarSizeM)
            {
                report.Correct($"{key} ignored: excludes only some cars", "way", id,
                    tag.Value);
            }
        }
    }

    /// <summary>
    /// Of each key the word for one direction goes before that for both. Of several words, as
    /// 'agricultural;forestry', one that lets cars in is enough.
    /// </summary>
    private static bool IsClosed(OsmTags tags, string[] directed)
    {
        for (int i = 0; i < s_keys.Length; i++)
        {
            if ((Value(tags, directed[i]) ?? Value(tags, s_keys[i])) is { } value)
            {
                return value.Split([';', ',']).All(each => s_closed.Contains(each.Trim()));
            }
        }

        return false;
    }

    private static string? Value(OsmTags tags, string key) =>
        tags.TryGetValue(key, out string? value) ? value : null;
}
