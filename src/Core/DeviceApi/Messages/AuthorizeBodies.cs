using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Tomada.DeviceApi.Json;
using Tomada.Primitives;

namespace Tomada.DeviceApi;

/// <summary>
/// Asks whether a card may charge at this station. The node replies within 3 s. UNAUTHORIZED means
/// that the card is unknown, blocked or rejected by its eMSP.
/// </summary>
/// <param name="Card">The id that the reader reported. The node never logs it.</param>
/// <param name="Evse">The EVSE, if it is known; default: any EVSE of the station.</param>
/// <param name="StartedAt">The ledger time at which the session started, if the station let the
/// card in without asking.</param>
/// <param name="Reader">How the reader changes IDs: any of six-bytes, reversed, decimal,
/// no-leading-zeros and zero-padded, separated by commas. Default: it changes nothing.</param>
/// <param name="AdHoc">True to get an authorization even if the card's holder has a reservation,
/// because its secret starts no session here.</param>
public sealed record AuthorizeRequest(
    string Card, EvseId? Evse = null, Timestamp? StartedAt = null, string? Reader = null,
    bool? AdHoc = null)
    : IDeviceBody<AuthorizeRequest>
{
    public static JsonTypeInfo<AuthorizeRequest> Json => DeviceJson.Default.AuthorizeRequest;

    public static BodyRules<AuthorizeRequest> Rules { get; } = new BodyRules<AuthorizeRequest>()
        .Text("card", x => x.Card, DeviceLimits.CardMax)
        .Text("reader", x => x.Reader);
}

/// <summary>The card may charge, either ad hoc or on its holder's reservation.</summary>
/// <param name="Authorization">For ad hoc charging: names the payer in request/report. It is valid
/// for one session.</param>
/// <param name="StartBy">The ledger time by which that session must start.</param>
/// <param name="Evse">For a reservation: the reserved EVSE.</param>
/// <param name="Secret">For a reservation: the 32 bytes that start its session.</param>
/// <param name="InPlaceOf">For ad hoc charging: the driver's own reservation at this location. It
/// must not block or stop the session.</param>
/// <param name="OnlineOnly">True if each session of the card must be authorized, so that the
/// station must not keep the card in its cache.</param>
public sealed record AuthorizeReply(
    Digest? Authorization = null,
    Timestamp? StartBy = null,
    EvseId? Evse = null,
    [property: JsonConverter(typeof(SecretConverter))] byte[]? Secret = null,
    LegId? InPlaceOf = null,
    bool? OnlineOnly = null)
    : IDeviceBody<AuthorizeReply>
{
    public static JsonTypeInfo<AuthorizeReply> Json => DeviceJson.Default.AuthorizeReply;

    public static BodyRules<AuthorizeReply> Rules { get; } = new();
}
