using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Feed;

/// <summary>
/// The OCPI fields that a location's details may contain. It is an allow list without any field
/// that the ledger has, so details cannot override the ledger. Each filter returns a valid copy of
/// a value, or null. That way one member's bad data cannot make a backend reject a location.
/// </summary>
internal static class DetailFields
{
    private const int UrlCharsMax = 255;

    private static readonly Filter s_bool = node =>
        node?.GetValueKind() is JsonValueKind.True or JsonValueKind.False ? node.DeepClone() : null;

    private static readonly Filter s_url = node =>
        FeedJson.TextOf(node) is { Length: <= UrlCharsMax } text && IsAscii(text)
            && Uri.TryCreate(text, UriKind.Absolute, out Uri? url)
            && url.Scheme is "https" or "http"
            ? text
            : null;

    private static readonly Filter s_size = Number(0, 1_000_000);

    private static readonly Filter s_displayText =
        Fields(("language!", Letters(2)), ("text!", Text(512)));

    private static readonly Filter s_image = Fields(
        ("url!", s_url),
        ("thumbnail", s_url),
        ("category!", OneOf("CHARGER ENTRANCE LOCATION NETWORK OPERATOR OTHER OWNER")),
        ("type!", Id(4)),
        ("width", Whole(99_999)),
        ("height", Whole(99_999)));

    private static readonly Filter s_business =
        Fields(("name!", Text(100)), ("website", s_url), ("logo", s_image));

    private static readonly Filter s_energyMix = Fields(
        ("is_green_energy!", s_bool),
        ("energy_sources", List(Fields(
            ("source!", OneOf("NUCLEAR GENERAL_FOSSIL COAL GAS GENERAL_GREEN SOLAR WIND WATER")),
            ("percentage!", Number(0, 100))))),
        ("environ_impact", List(Fields(
            ("category!", OneOf("NUCLEAR_WASTE CARBON_DIOXIDE")), ("amount!", s_size)))),
        ("supplier_name", Text(64)),
        ("energy_product_name", Text(64)));

    private static readonly Filter s_parking = Fields(
        ("id!", Id(36)),
        ("physical_reference", Text(12)),
        ("vehicle_types!", List(OneOf(
            "MOTORCYCLE PERSONAL_VEHICLE PERSONAL_VEHICLE_WITH_TRAILER VAN SEMI_TRACTOR RIGID "
            + "TRUCK_WITH_TRAILER BUS DISABLED"))),
        ("max_vehicle_weight", s_size),
        ("max_vehicle_height", s_size),
        ("max_vehicle_length", s_size),
        ("max_vehicle_width", s_size),
        ("parking_space_length", s_size),
        ("parking_space_width", s_size),
        ("dangerous_goods_allowed", s_bool),
        ("direction", OneOf("PARALLEL PERPENDICULAR ANGLE")),
        ("drive_through", s_bool),
        ("restricted_to_type!", s_bool),
        ("reservation_required!", s_bool),
        ("time_limit", s_size),
        ("roofed", s_bool),
        ("lighting", s_bool),
        ("refrigeration_outlet", s_bool));

    private static readonly Filter s_connector = Fields(
        ("format", OneOf("SOCKET CABLE")),
        ("max_voltage", Whole(10_000)),
        ("max_amperage", Whole(10_000)),
        ("terms_and_conditions", s_url));

    // Charging profiles and token groups do not work across the network, and the ledger decides
    // RESERVABLE.
    private static readonly Filter s_evse = Fields(
        ("evse_id", Id(48)),
        ("capabilities", List(OneOf(
            "CHIP_CARD_SUPPORT CONTACTLESS_CARD_SUPPORT CREDIT_CARD_PAYABLE DEBIT_CARD_PAYABLE "
            + "PED_TERMINAL REMOTE_START_STOP_CAPABLE RFID_READER "
            + "START_SESSION_CONNECTOR_REQUIRED UNLOCK_CAPABLE"))),
        ("floor_level", Id(4)),
        ("coordinates", Fields(("latitude!", Degrees(90)), ("longitude!", Degrees(180)))),
        ("directions", List(s_displayText)),
        ("parking_restrictions", List(OneOf("EV_ONLY PLUGGED DISABLED CUSTOMERS MOTORCYCLES"))),
        ("parking", List(Fields(
            ("parking_id!", Id(36)), ("evse_position", OneOf("LEFT RIGHT CENTER"))))),
        ("images", List(s_image)),
        ("connectors", Named(s_connector)));

    private static readonly Filter s_location = Fields(
        (OwnSiteDetails.Mark, s_bool),
        ("postal_code", Id(10)),
        ("state", Text(20)),
        ("country", Letters(3)),
        ("related_locations", List(Fields(
            ("latitude!", Degrees(90)), ("longitude!", Degrees(180)), ("name", s_displayText)))),
        ("parking_type", OneOf(
            "ALONG_MOTORWAY PARKING_GARAGE PARKING_LOT ON_DRIVEWAY ON_STREET UNDERGROUND_GARAGE")),
        ("parking_places", List(s_parking)),
        ("directions", List(s_displayText)),
        ("operator", s_business),
        ("suboperator", s_business),
        ("owner", s_business),
        ("facilities", List(OneOf(
            "HOTEL RESTAURANT CAFE MALL SUPERMARKET SPORT RECREATION_AREA NATURE MUSEUM "
            + "BIKE_SHARING BUS_STOP TAXI_STAND TRAM_STOP METRO_STATION TRAIN_STATION AIRPORT "
            + "PARKING_LOT CARPOOL_PARKING FUEL_STATION WIFI"))),
        ("charging_when_closed", s_bool),
        ("images", List(s_image)),
        ("energy_mix", s_energyMix),
        ("help_phone", Id(25)),
        ("evses", Named(s_evse)));

    private delegate JsonNode? Filter(JsonNode? node);

    /// <summary>Returns the valid fields of a location's details.</summary>
    /// <param name="details">An OCPI Location, except that its EVSEs are an object with the
    /// ledger's names as keys, and their connectors an object with the numbers as keys.</param>
    public static JsonObject Clean(JsonNode? details) => s_location(details)?.AsObject() ?? [];

    // A name that ends with '!' is required: without that field, the whole object is dropped.
    private static Filter Fields(params (string Name, Filter Filter)[] fields) => node =>
    {
        if (node is not JsonObject given)
        {
            return null;
        }

        JsonObject kept = [];
        foreach ((string marked, Filter filter) in fields)
        {
            string name = marked.TrimEnd('!');
            JsonNode? value = filter(given[name]);
            if (value is null && marked.EndsWith('!'))
            {
                return null;
            }

            kept.With(name, value);
        }

        return kept;
    };

    private static Filter Named(Filter item) => node => node is JsonObject given
        ? given.Where(each => IdRules.IsName(each.Key))
            .Aggregate(new JsonObject(), (kept, each) => kept.With(each.Key, item(each.Value)))
        : null;

    private static Filter List(Filter item) => node => node is JsonArray given
        ? FeedJson.ListOf(given.Take(FeedLimits.DetailItemsMax).Select(each => item(each)))
        : null;

    private static Filter OneOf(string names)
    {
        HashSet<string> allowed = [.. names.Split(' ')];
        return node => FeedJson.TextOf(node) is { } text && allowed.Contains(text) ? text : null;
    }

    private static Filter Text(int charsMax) => node =>
        FeedJson.Cut(FeedJson.TextOf(node) ?? "", charsMax).Trim() is { Length: > 0 } text
            ? text
            : null;

    // A cut ID would be a wrong one, so a long one is dropped.
    private static Filter Id(int charsMax) => node =>
        FeedJson.TextOf(node) is { Length: > 0 } text && text.Length <= charsMax && IsAscii(text)
            ? text
            : null;

    private static Filter Letters(int count) => node =>
        FeedJson.TextOf(node) is { } text && text.Length == count && text.All(char.IsAsciiLetter)
            ? text
            : null;

    private static Filter Number(decimal min, decimal max) => node =>
        NumberOf(node) is { } number && number >= min && number <= max ? number : null;

    private static Filter Whole(int max) => node =>
        NumberOf(node) is { } number && number >= 1 && number <= max ? (int)number : null;

    private static Filter Degrees(int max) => node =>
        NumberOf(node) is { } degrees && Math.Abs(degrees) <= max
            ? degrees.ToString("F6", CultureInfo.InvariantCulture)
            : null;

    private static decimal? NumberOf(JsonNode? node) => node is JsonValue && decimal.TryParse(
        FeedJson.TextOf(node) ?? node.ToJsonString(), NumberStyles.Float,
        CultureInfo.InvariantCulture, out decimal number)
        ? number
        : null;

    private static bool IsAscii(string text) => !text.AsSpan().ContainsAnyExceptInRange(' ', '~');
}
