namespace Tomada.OcpiSimulator;

/// <summary>The ways in which real backends depart from OCPI, or use its freedoms.</summary>
[Flags]
public enum Quirks : long
{
    None = 0,

    /// <summary>Sends and accepts credentials tokens only without Base64.</summary>
    PlainToken = 1L << 0,

    /// <summary>Keeps sending the token with which the handshake began.</summary>
    MixedUpTokens = 1L << 1,

    /// <summary>Lists versions that do not exist.</summary>
    UnknownVersions = 1L << 2,

    /// <summary>Lists each module under both interface roles. The unused URL gives 404.</summary>
    ModulesUnderBothRoles = 1L << 3,

    /// <summary>Sends no routing headers.</summary>
    NoRoutingHeaders = 1L << 4,

    /// <summary>Swaps the sender and the receiver in routing headers.</summary>
    WrongRoutingHeaders = 1L << 5,

    /// <summary>Ends its requests' paths with a slash, and gives 404 without one.</summary>
    TrailingSlash = 1L << 6,

    /// <summary>Sends absent optional fields as null, and requires the same.</summary>
    NullsRequired = 1L << 7,

    /// <summary>Wraps a single object of a response in a list.</summary>
    ObjectAsList = 1L << 8,

    /// <summary>Responds with HTTP 200 to everything, also for errors and new objects.</summary>
    AlwaysHttp200 = 1L << 9,

    /// <summary>Writes times with an offset and seven decimals.</summary>
    TimesWithOffsets = 1L << 10,

    /// <summary>Sends no Link header.</summary>
    NoLink = 1L << 11,

    /// <summary>Sends a Link header that leads to 404.</summary>
    BrokenLink = 1L << 12,

    /// <summary>Drops a removed EVSE from its location, without a push.</summary>
    VanishingEvses = 1L << 13,

    /// <summary>Generates the same EVSE uids (1, 2 and so on) at every location.</summary>
    RepeatedEvseUids = 1L << 14,

    /// <summary>Sets last_updated to the present in every page.</summary>
    ChangingLastUpdated = 1L << 15,

    /// <summary>Always rejects the coordinates of the first location that it was sent.</summary>
    RejectsCoordinates = 1L << 16,

    /// <summary>Names the location's first EVSE in every authorization request.</summary>
    AuthorizeNamesFirstEvse = 1L << 17,

    /// <summary>Takes any HTTP 2xx response to an authorization request as ALLOWED.</summary>
    HttpStatusIsVerdict = 1L << 18,

    /// <summary>Requires and sends the nonstandard authorization_id in OCPI 2.1.1.</summary>
    RequiresAuthorizationId = 1L << 19,

    /// <summary>Sends authorization requests only to an older partner, so never to this one.
    /// </summary>
    AsksOnlyFirstPartner = 1L << 20,

    /// <summary>Reports TIMEOUT for START_SESSION, and then starts the session.</summary>
    SessionAfterTimeout = 1L << 21,

    /// <summary>Reports ACCEPTED for START_SESSION, and starts no session.</summary>
    NoSessionAfterAccepted = 1L << 22,

    /// <summary>Leaves a session that START_SESSION created in the status PENDING.</summary>
    PendingForever = 1L << 23,

    /// <summary>Updates a session by PATCH with only the new charging period.</summary>
    PatchAddsPeriods = 1L << 24,

    /// <summary>Updates a session by PATCH with all charging periods.</summary>
    PatchReplacesPeriods = 1L << 25,

    /// <summary>Publishes no sessions, and leaves session_id out of CDRs.</summary>
    CdrWithoutSession = 1L << 26,

    /// <summary>Always reports the method WHITELIST, without authorization_reference.</summary>
    AlwaysWhitelist = 1L << 27,

    /// <summary>Writes the energy of charging periods in Wh. Totals stay in kWh.</summary>
    EnergyInWh = 1L << 28,

    /// <summary>Makes no CDR for a session that costs nothing.</summary>
    NoCdrWhenFree = 1L << 29,

    /// <summary>Sends OCMF as text in signed_data, without Base64.</summary>
    OcmfAsText = 1L << 30,

    /// <summary>Sends OCMF's payload in plain_data and its signature in signed_data.</summary>
    OcmfSplit = 1L << 31,

    /// <summary>Sends OCMF in plain_data, and leaves signed_data empty.</summary>
    OcmfInPlainData = 1L << 32,

    /// <summary>Pushes nothing, so the partner must pull.</summary>
    NoPush = 1L << 33,

    /// <summary>Responds NOT_SUPPORTED to RESERVE_NOW and CANCEL_RESERVATION.</summary>
    NoReservations = 1L << 34,

    /// <summary>Reports a total cost of zero in every CDR.</summary>
    ZeroTotal = 1L << 35,

    /// <summary>Prices parking time as charging time in its own total.</summary>
    ParkingPricedAsCharging = 1L << 36,

    /// <summary>Rejects every party that the handshake did not list, even behind a hub.</summary>
    OnlyRegisteredParty = 1L << 37,

    /// <summary>Requests authorization only for cards that it was sent before.</summary>
    AsksOnlyKnownCards = 1L << 38,

    /// <summary>Takes 2, 5 and 8 seconds in turn to respond to an authorization request.</summary>
    SlowAuthorization = 1L << 39,

    /// <summary>Responds to every other authorization request with a hub's routing error.</summary>
    RoutingErrors = 1L << 40,
}
