using System.Text.RegularExpressions;

namespace Tomada.Import;

/// <summary>
/// Maps an import message to its key in JSON files. Programs count by these keys, so a key never
/// changes. If you reword a message, keep its key here. A message without an entry is its own key.
/// </summary>
public static class RuleKeys
{
    /// <summary>The first match wins. In a key, $1 and $2 stand for what each * matched.</summary>
    public static IReadOnlyList<(string Message, string Key)> All { get; } =
    [
        // Whole records
        ("record: duplicate field or invalid string",
            "it has a field twice, or a text that is none"),
        ("record: not a JSON object", "it is no object"),
        ("record: duplicate id; the newest is kept",
            "another record has the same id, and is newer or came first"),
        ("*: field renamed to '*'", "$1: a field was spelled in another way than '$2'"),
        ("*: item that is not an object skipped", "$1: an item that is no object was left out"),
        ("invalid timestamp ignored", "a time that is none was left out"),
        ("timestamp without Z read as UTC or converted to UTC",
            "a time without Z was taken as UTC, or brought to it"),

        // Locations
        ("location: no id", "location: it has no id"),
        ("location: id longer than * characters", "location: its id has more than $1 characters"),
        ("location: missing 'publish' set to true", "location: without 'publish' it is public"),
        ("location: 'publish' is not true", "location: its owner does not publish it"),
        ("location: surrounding whitespace removed", "location: blanks around a text were cut"),
        ("location: no valid country_code and party_id; pass --party",
            "location: it does not say whose it is (country_code, party_id); "
                + "--party says it for all"),
        ("location: country_code and party_id taken from --party",
            "location: whose it is was taken from --party"),
        ("location: country replaced by its three-letter code",
            "location: a country that is no code of three letters was corrected"),
        ("location: unknown country*", "location: its country is not known"),
        ("location: no coordinates", "location: it has no coordinates"),
        ("location: invalid coordinates", "location: its coordinates are nowhere"),
        ("location: numeric coordinate converted to a string",
            "location: coordinates that were numbers became texts"),
        ("location: OCPI 2.1.1 'type' converted to 'parking_type' or removed",
            "location: 'type' of OCPI 2.1.1 became 'parking_type' where it says one"),
        ("location: time zone set to the country's only zone",
            "location: a time zone that is none became that of the country"),
        ("location: time zone set to that of the city it names",
            "location: a time zone that is none became that of the city it names"),
        ("location: misspelled time zone corrected",
            "location: a misspelled time zone was corrected"),
        ("location: time zone taken from the nearest location",
            "location: a time zone that is none became that of the nearest location"),
        ("location: time zone set to the country's nearest zone",
            "location: a time zone that is none became the country's nearest"),
        ("location: no valid time zone, and none can be inferred",
            "location: its time zone is none, and no other one is near"),
        ("location: no last_updated in the record or the feed",
            "location: nothing says when it changed"),
        ("location: no usable EVSE", "location: no EVSE of it can be used"),
        ("location: opening_times is not an object",
            "location: its opening times are none of OCPI's"),
        ("location: opening_times has the unknown field '*'",
            "location: its opening times say '$1', which OCPI does not"),
        ("location: opening_times has no open hours",
            "location: it is not always open, and no hour is said"),
        ("location: regular_hours removed because twentyfourseven is true",
            "location: it is always open, and its hours beside that were left out"),
        ("location: invalid period in * skipped",
            "location: a period of $1 that cannot be read was left out"),

        // EVSEs
        ("EVSE: invalid status replaced by UNKNOWN",
            "EVSE: a status that is none of OCPI's became UNKNOWN"),
        ("EVSE skipped: status is REMOVED", "EVSE left out: it is REMOVED"),
        ("EVSE skipped: parking is restricted to MOTORCYCLES",
            "EVSE left out: its parking is for motorcycles alone"),
        ("EVSE skipped: parking is restricted to DISABLED",
            "EVSE left out: its parking is for disabled people alone"),
        ("EVSE: missing uid replaced by its evse_id or position",
            "EVSE: without a uid it got its evse_id or its place as one"),
        ("EVSE skipped: no usable connector", "EVSE left out: no connector of it can be used"),
        ("EVSE skipped: duplicate uid", "EVSE left out: another one has its uid"),
        ("EVSE: status_schedule period without a begin or status skipped",
            "EVSE: a planned state without a begin or a status was left out"),

        // Connectors
        ("connector skipped: duplicate id", "connector left out: another one has its id"),
        ("connector skipped: unknown standard",
            "connector left out: its standard is none of OCPI's"),
        ("connector skipped: missing or impossible power",
            "connector left out: its power cannot be"),
        ("connector: OCPI 2.1.1 'tariff_id' converted to 'tariff_ids'",
            "connector: 'tariff_id' of OCPI 2.1.1 became a list"),
        ("connector: 'tariff_ids' was not an array", "connector: 'tariff_ids' was no list"),
        ("connector: power type of a DC-only standard set to DC",
            "connector: a plug for direct current alone was called something else"),
        ("connector: power type inferred from standard, power and voltage",
            "connector: an unknown power type follows from plug, power and voltage"),
        ("connector: OCPI 2.1.1 '*' renamed to '*'", "connector: '$1' of OCPI 2.1.1 became '$2'"),
        ("connector: missing or impossible voltage replaced by the default",
            "connector: a voltage that cannot be became the usual one"),
        ("connector: power below 1,000 read as kW",
            "connector: a power below 1,000 W was taken for kW"),
        ("connector: power computed from voltage and current",
            "connector: its power follows from voltage and current"),
        ("connector: missing id replaced by its position",
            "connector: without an id it got its place as one"),
        ("connector: missing format set to CABLE (DC) or SOCKET (AC)",
            "connector: without a format, CABLE for DC and SOCKET for AC"),

        // Tariffs
        ("tariff: country_code and party_id taken from --party",
            "tariff: whose it is was taken from --party"),
        ("tariff: no id", "tariff: it cannot be priced exactly"),
        ("tariff: no valid country_code and party_id; pass --party",
            "tariff: it cannot be priced exactly"),
        ("tariff: cannot be priced exactly", "tariff: it cannot be priced exactly"),
        ("element: '*' renamed to '*'", "element: '$1' was taken for '$2'"),
        ("tariff: numeric '*' used with and without VAT",
            "tariff: '$1' was one number, and no tax is known"),
        ("tariff: string converted to a number", "tariff: a number was written as a text"),

        // OpenChargeMap
        ("location: no ID", "location: it has no ID"),
        ("location: not published", "location: it is not published"),
        ("location: private access", "location: it is private"),
        ("location: operated by a private person", "location: it is a private person's"),
        ("connection skipped: less than 1 kW", "connection left out: less than 1 kW"),
        ("connection: quantity limited to 1 to *",
            "connection: a number of plugs outside 1 to $1 became the nearest of them"),
        ("connection: missing power set to the minimum of its level",
            "connection: a power that is not said is the least of its level"),

        // Station folders
        ("*: belongs to another company", "$1: another company's"),
        ("EVSE: ID cannot be converted to a Tomada ID",
            "EVSE: its uid has none of the signs of ids here"),
        ("*: ID cannot be converted to a Tomada ID",
            "$1: its id has none of the signs of ids here"),
        ("EVSE: duplicate ID after conversion to a Tomada ID",
            "EVSE: another one has its uid, but for signs that ids here do not have"),
        ("*: duplicate ID after conversion to a Tomada ID",
            "$1: another one has its id, but for signs that ids here do not have"),
        ("tariff: depends on the current, which is unknown before charging",
            "tariff: it depends on the current, which nobody knows before the charge"),
        ("EVSE: no supported connector", "EVSE: no plug that a car here has"),
        ("connector: more than 1.5 MW", "connector: no plug that a car here has"),
        ("connector: refers to a missing tariff",
            "connector: a price list that it names is not there"),
        ("connector: tariff of type * is not for roaming",
            "connector: a price list for other drivers ($1)"),
        ("connector: no price, because two tariffs are valid at the same time",
            "connector: two price lists hold at once, so its price is not known"),

        // Maps
        ("incline without a value ignored", "incline without an amount not applied"),
        ("invalid or implausible incline ignored",
            "incline that is no slope of a road not applied"),
        ("elevation tile missing", "elevation tile missing: no heights there"),
        ("node without elevation: gap in its tile",
            "node at a gap of its elevation tile: no height"),
        ("object without an ID or content skipped", "object without an id or content left aside"),
        ("node with invalid coordinates skipped", "node off the earth left aside"),
        ("not a road", "way that is no road"),
        ("turn restriction ignored: conditional or for other vehicles",
            "turn restriction by hour or for other vehicles not applied"),
        ("turn restriction ignored: cars are exempt",
            "turn restriction that excepts cars not applied"),
        ("turn restriction ignored: unknown type",
            "turn restriction of an unknown kind not applied"),
        ("turn restriction ignored: via is a way", "turn restriction over a whole way not applied"),
        ("turn restriction ignored: incomplete", "turn restriction that is not whole not applied"),
        ("turn restriction ignored: via is not an end of its ways",
            "turn restriction at no junction of its ways not applied"),
        ("road split at a node missing from the file", "road cut where the file lacks a node"),
        ("road split at a bollard or a closed gate", "road cut at a bollard or a closed gate"),
        ("segment from a node to itself skipped", "stretch from a node to itself left aside"),
        ("* ignored: depends on time or weather", "$1: by hour or weather, not applied"),
        ("* ignored: applies per lane", "$1: by lane, not applied"),
        ("* ignored: excludes only some cars", "$1: too little for some cars, not applied"),
        ("highway class is not for cars", "road of a class that cars do not use"),
        ("driveway or similar service road", "driveway or other way of service to one place"),
        ("road whose direction depends on the time", "road that changes its direction by the hour"),
        ("ferry without a duration: * km/h assumed", "ferry without a duration: taken as $1 km/h"),
        ("maxspeed=none on a minor road: class default used",
            "maxspeed=none on a small road: the class's own taken"),
        ("invalid maxspeed: class default used", "maxspeed not understood: the class's own taken"),
    ];

    private static readonly (Regex Pattern, string Key)[] s_patterns =
        [.. All.Select(each => (PatternOf(each.Message), each.Key))];

    public static string Of(string message)
    {
        foreach ((Regex pattern, string key) in s_patterns)
        {
            if (pattern.Match(message) is { Success: true } match)
            {
                return match.Result(key);
            }
        }

        return message;
    }

    /// <summary>Groups items by the key of their message, in the order of the keys.</summary>
    public static IEnumerable<IGrouping<string, T>> Group<T>(
        IEnumerable<T> items, Func<T, string> message) =>
        items.GroupBy(each => Of(message(each))).OrderBy(each => each.Key, StringComparer.Ordinal);

    private static Regex PatternOf(string message) => new(
        $@"^{string.Join("(.*)", message.Split('*').Select(Regex.Escape))}\z",
        RegexOptions.Singleline);
}
