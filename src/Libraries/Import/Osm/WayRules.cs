using System.Collections.Frozen;
using System.Globalization;
using System.Text;
using Tomada.Routing;

namespace Tomada.Import.Osm;

/// <summary>
/// Whether and how cars use a way, by its tags (wiki.openstreetmap.org: Key:highway, Key:oneway,
/// Key:access, Key:maxspeed, Tag:route=ferry). Every decision not to is counted.
/// </summary>
/// <param name="isBrazil">Which limits hold where none is stated.</param>
/// <param name="report">Where what is left aside is counted.</param>
/// <param name="keepsSeasonal">Whether to keep the roads that close for months.</param>
internal sealed class WayRules(bool isBrazil, ImportReport report, bool keepsSeasonal = false)
{
    private const int FerryKmh = 20;

    /// <summary>Only on roads with such a limit does "none" mean that there is none.</summary>
    private const int FastRoadKmh = 100;

    private static readonly FrozenSet<string> s_closedServices = FrozenSet.Create(
        StringComparer.Ordinal, "driveway", "emergency_access", "drive-through", "bus");

    // Where a street's limit may stand when 'maxspeed' does not say it.
    private static readonly string[] s_limits =
        ["maxspeed:type", "source:maxspeed", "zone:maxspeed", "zone:traffic"];

    private readonly WayAccess _access = new(report);

    /// <summary>How cars use the way; null where they do not, and that is counted.</summary>
    public WayUse? Use(long id, OsmTags tags)
    {
        if (Value(tags, "route") == "ferry")
        {
            return Ferry(id, tags);
        }

        if (Value(tags, "highway") is not { } highway)
        {
            report.Refuse("not a road", "way", id);
            return null;
        }

        if (!RoadClasses.TryFind(highway, out RoadClass found))
        {
            report.Refuse("highway class is not for cars", "way", id, highway);
            return null;
        }

        return RejectSeasonal(id, tags) ? null : Road(id, highway, found, tags);
    }

    /// <summary>Whether a node stops cars.</summary>
    public bool IsClosedNode(OsmTags tags) => WayAccess.IsClosedNode(tags)
        || (!keepsSeasonal && tags.ContainsKey("barrier") && WayAccess.IsSeasonal(tags));

    private WayUse? Road(long id, string highway, RoadClass found, OsmTags tags)
    {
        (bool isOpen, bool isOpenBack) = WayAccess.Of(tags);
        if (!(isOpen || isOpenBack) || Value(tags, "area") == "yes")
        {
            report.Refuse("road closed to cars", "way", id);
            return null;
        }

        if (Value(tags, "service") is { } service && s_closedServices.Contains(service))
        {
            report.Refuse("driveway or similar service road", "way", id, service);
            return null;
        }

        (bool forward, bool backward) = WayAccess.Directions(highway, tags);
        if (!forward && !backward)
        {
            report.Refuse("road whose direction depends on the time", "way", id);
            return null;
        }

        (forward, backward) = (forward && isOpen, backward && isOpenBack);
        if (!forward && !backward)
        {
            report.Refuse("one-way road closed to cars in its direction", "way", id);
            return null;
        }

        _access.CountOthers(id, tags);

        return new WayUse(
            forward ? Kmh(id, found, tags, "maxspeed:forward") : 0,
            backward ? Kmh(id, found, tags, "maxspeed:backward") : 0,
            Label(tags, highway),
            Value(tags, "toll") == "yes" ? RoadTraits.Toll : RoadTraits.None,
            Incline: Value(tags, "incline") is { } text ? Inclines.Read(id, text, report) : null,
            IsOffGround: Value(tags, "bridge") is not (null or "no")
                || Value(tags, "tunnel") is not (null or "no"),
            Kind: OsmDrawing.KindOf(highway),
            IsThroughOnly: IsThroughOnly(highway, tags));
    }

    private bool RejectSeasonal(long id, OsmTags tags)
    {
        if (keepsSeasonal || !WayAccess.IsSeasonal(tags))
        {
            return false;
        }

        report.Refuse("road closed for months; --keep-seasonal imports it", "way", id);
        return true;
    }

    private static bool IsThroughOnly(string highway, OsmTags tags) =>
        highway is "motorway" or "motorway_link"
        || Value(tags, "motorroad") == "yes"
        || Value(tags, "tunnel") is not (null or "no" or "building_passage");

    private WayUse? Ferry(long id, OsmTags tags)
    {
        (bool isOpen, bool isOpenBack) = WayAccess.Of(tags);
        (bool forward, bool backward) = WayAccess.Directions("ferry", tags);
        (forward, backward) = (forward && isOpen, backward && isOpenBack);
        bool isForPeople = !WayAccess.NamesCars(tags)
            && (tags.ContainsKey("foot") || tags.ContainsKey("bicycle"));
        if (!(forward || backward) || isForPeople)
        {
            report.Refuse("ferry that carries no cars", "way", id);
            return null;
        }

        if (RejectSeasonal(id, tags))
        {
            return null;
        }

        TimeSpan? time = Duration(Value(tags, "duration"));
        if (time is null)
        {
            report.Correct(
                $"ferry without a duration: {FerryKmh} km/h assumed", "way", id);
        }

        RoadTraits toll = Value(tags, "toll") == "yes" ? RoadTraits.Toll : RoadTraits.None;
        return new WayUse(
            forward ? FerryKmh : 0,
            backward ? FerryKmh : 0,
            Label(tags, "ferry"),
            RoadTraits.Ferry | toll,
            time,
            Kind: RoadKind.Ferry,
            IsThroughOnly: true);
    }

    private int Kmh(long id, RoadClass of, OsmTags tags, string directed)
    {
        double? limit = null;
        string? said = Value(tags, directed) ?? Value(tags, "maxspeed:motorcar")
            ?? Value(tags, "maxspeed");
        if (said is null)
        {
            foreach (string key in s_limits)
            {
                limit ??= Value(tags, key) is { } zone
                    && SpeedLimits.Parse(zone, out _) is > 0 and double kmh ? kmh : null;
            }
        }
        else if (said.Trim() == "none" && of.LimitKmh < FastRoadKmh)
        {
            report.Correct(
                "maxspeed=none on a minor road: class default used", "way", id);
        }
        else
        {
            limit = SpeedLimits.Parse(said, out bool isUnderstood);
            if (!isUnderstood)
            {
                report.Correct(
                    "invalid maxspeed: class default used", "way", id, said);
            }
        }

        return RoadClasses.TypicalKmh(of, limit, Value(tags, "surface"), isBrazil);
    }

    /// <summary>hh:mm, hh:mm:ss, minutes, or PT1H30M.</summary>
    private static TimeSpan? Duration(string? text)
    {
        if (text is null)
        {
            return null;
        }

        if (text.StartsWith("PT", StringComparison.Ordinal))
        {
            try
            {
                return Positive(System.Xml.XmlConvert.ToTimeSpan(text));
            }
            catch (Exception unknown) when (unknown is FormatException or OverflowException)
            {
                return null;
            }
        }

        if (int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int minutes))
        {
            return Positive(TimeSpan.FromMinutes(Math.Min(minutes, 100_000)));
        }

        return TimeSpan.TryParse(text, CultureInfo.InvariantCulture, out TimeSpan time)
            ? Positive(time)
            : null;
    }

    private static TimeSpan? Positive(TimeSpan time) => time > TimeSpan.Zero ? time : null;

    private static string Label(OsmTags tags, string otherwise)
    {
        string sign = Value(tags, "ref")?.Split(';')[0] ?? Value(tags, "name") ?? otherwise;
        if (Encoding.UTF8.GetByteCount(sign) <= RoutingLimits.HighwayBytesMax
            && !string.IsNullOrWhiteSpace(sign)
            && !sign.ContainsAnyInRange('\0', '\x1F') && !sign.ContainsAnyInRange('\x7F', '\x9F'))
        {
            return sign.Trim();
        }

        StringBuilder label = new();
        int bytes = 0;
        foreach (Rune rune in sign.Trim().EnumerateRunes())
        {
            bytes += rune.Utf8SequenceLength;
            if (bytes > RoutingLimits.HighwayBytesMax)
            {
                break;
            }

            label.Append(Rune.IsControl(rune) ? " " : rune.ToString());
        }

        string text = label.ToString().Trim();
        return text.Length == 0 ? otherwise : text;
    }

    private static string? Value(OsmTags tags, string key) =>
        tags.TryGetValue(key, out string? value) ? value : null;
}
