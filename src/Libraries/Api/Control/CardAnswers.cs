using System.Text.Json.Serialization;

namespace Tomada.Api.Control;

/// <summary>A card to add.</summary>
/// <param name="Id">The ID that a reader reports. Case, spaces, colons and hyphens are ignored.
/// </param>
/// <param name="Type">RFID (the default), APP_USER, AD_HOC_USER or OTHER.</param>
/// <param name="Label">A name for staff, or the number printed on the card.</param>
/// <param name="Driver">The ID of the holder's car device.</param>
/// <param name="Expires">The last valid day in the node's time zone, such as 2030-12-31, or a time
/// in ISO 8601. Omit it for a card that does not expire.</param>
/// <param name="Whitelist">ALLOWED_OFFLINE (the default) lets a CPO accept the card while this
/// node is unreachable. NEVER does not.</param>
/// <param name="Replace">Whether these values replace those of a known card. It keeps the
/// values that are omitted, and an empty text restores a default.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record AddCardRequest(
    string Id, string? Type = null, string? Label = null, string? Driver = null,
    string? Expires = null, string? Whitelist = null, bool Replace = false);

/// <summary>Selects cards by exactly one of its fields.</summary>
/// <param name="Id">A card's ID.</param>
/// <param name="Number">A card's number in this node.</param>
/// <param name="Label">A label. It selects every card that has it.</param>
/// <param name="Driver">The ID of a car device. It selects all cards of that driver.</param>
/// <param name="Numbers">The numbers of several cards.</param>
/// <param name="Drivers">The IDs of several car devices.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record CardsRequest(
    string? Id = null, long? Number = null, string? Label = null, string? Driver = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    long[]? Numbers = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    string[]? Drivers = null);

/// <summary>A request for a page of cards.</summary>
/// <param name="Cards">The cards to list. Omit it for all.</param>
/// <param name="After">The `after` field of the previous page. Omit it for the first.</param>
/// <param name="ShowIds">Whether IDs are returned in full. It needs the role operate.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ListCardsRequest(
    CardsRequest? Cards = null, long After = 0, bool ShowIds = false);

/// <summary>The members that get the company's card list.</summary>
/// <param name="All">True for every member, as soon as it has an EVSE.</param>
/// <param name="Companies">Otherwise, the members' IDs. An empty list ends all sharing.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ShareCardsRequest(bool All = false, string[]? Companies = null);

/// <summary>How a CSV file of cards is read.</summary>
/// <param name="Replace">Whether the file's values replace those of known cards.</param>
/// <param name="IgnoreOtherColumns">Whether unknown columns are skipped, not rejected.</param>
/// <param name="DateOrder">"dmy" or "mdy", for dates that end with the year.</param>
public sealed record CardImportOptions(
    bool Replace = false, bool IgnoreOtherColumns = false, string? DateOrder = null);

/// <summary>One of the company's cards.</summary>
/// <param name="Number">Its number in this node. Logs name a card by this number.</param>
/// <param name="Id">Its ID, masked unless the request asked for full IDs.</param>
/// <param name="Type">RFID, APP_USER, AD_HOC_USER or OTHER.</param>
/// <param name="Status">VALID, BLOCKED or EXPIRED.</param>
/// <param name="Whitelist">ALLOWED_OFFLINE or NEVER.</param>
/// <param name="Label">A name for staff, or the number printed on the card.</param>
/// <param name="Driver">The ID of the holder's car device.</param>
/// <param name="ExpiresAt">The time from which it is expired.</param>
/// <param name="BlockedAt">The time at which it was blocked.</param>
public sealed record OwnCardAnswer(
    long Number, string Id, string Type, string Status, string Whitelist, string? Label,
    string? Driver, DateTimeOffset? ExpiresAt, DateTimeOffset? BlockedAt);

/// <summary>A page of cards, in the order of their numbers.</summary>
/// <param name="Cards">The cards.</param>
/// <param name="After">The value that gets the next page; null on the last page.</param>
public sealed record CardPageAnswer(OwnCardAnswer[] Cards, long? After);

/// <summary>The cards that a request selected.</summary>
/// <param name="Numbers">Their numbers.</param>
public sealed record ChangedCardsAnswer(long[] Numbers);

/// <summary>The result of an import.</summary>
/// <param name="Added">The number of new cards.</param>
/// <param name="Changed">The number of known cards that got other values or were blocked.</param>
/// <param name="Unchanged">The number of known cards that already had the file's values.</param>
/// <param name="Warnings">Things to check, one sentence each.</param>
public sealed record ImportCardsAnswer(int Added, int Changed, int Unchanged, string[] Warnings);

/// <summary>The exchange of card lists with the other members.</summary>
/// <param name="Cards">The number of the company's own cards.</param>
/// <param name="HasLists">Always true.</param>
/// <param name="SharedWith">The members that get the company's list; null for all that have an
/// EVSE.</param>
/// <param name="Members">The other members.</param>
public sealed record CardStatusAnswer(
    long Cards, bool HasLists, string[]? SharedWith, MemberCardsAnswer[] Members);

/// <summary>The exchange of card lists with one member.</summary>
/// <param name="Company">The member.</param>
/// <param name="Sent">Its copy of this company's list.</param>
/// <param name="Received">This node's copy of its list; null if it has sent none.</param>
public sealed record MemberCardsAnswer(
    string Company, SentCardsAnswer Sent, ReceivedCardsAnswer? Received);

/// <summary>A CPO's copy of this company's card list.</summary>
/// <param name="State">CURRENT, SENDING, UNREACHABLE, OVER_QUOTA, THROTTLED, WITHDRAWING or
/// NOT_SHARED.</param>
/// <param name="Cards">The cards in the copy; null if the CPO has not responded since this node
/// started.</param>
/// <param name="Pending">The changed cards that the CPO has not acknowledged.</param>
/// <param name="ConfirmedAt">When the copy was last current; null if it has not been since this
/// node started.</param>
/// <param name="ConflictCount">The cards whose ID another company claims at this CPO.</param>
/// <param name="Conflicts">The first of those cards.</param>
public sealed record SentCardsAnswer(
    string State, long? Cards, long Pending, DateTimeOffset? ConfirmedAt, long ConflictCount,
    SentConflictAnswer[] Conflicts);

/// <summary>One of the company's cards whose ID another company claims at a CPO.</summary>
/// <param name="Number">The card's number.</param>
/// <param name="Id">Its masked ID.</param>
/// <param name="Stands">Whether the CPO treats the card as this company's.</param>
public sealed record SentConflictAnswer(long Number, string Id, bool Stands);

/// <summary>This node's copy of another eMSP's card list.</summary>
/// <param name="Cards">The cards in the copy.</param>
/// <param name="ConfirmedAt">When the eMSP last confirmed it, to the minute; null until the first
/// transfer is complete.</param>
/// <param name="IsFresh">Whether its cards can be accepted while the eMSP is unreachable.</param>
/// <param name="ConflictCount">The cards whose ID another company claims too.</param>
/// <param name="Conflicts">The first of those cards.</param>
public sealed record ReceivedCardsAnswer(
    long Cards, DateTimeOffset? ConfirmedAt, bool IsFresh, long ConflictCount,
    ReceivedConflictAnswer[] Conflicts);

/// <summary>A listed card whose ID several companies claim.</summary>
/// <param name="Id">Its masked ID.</param>
/// <param name="Holder">The company whose claim stands at this node.</param>
public sealed record ReceivedConflictAnswer(string Id, string Holder);
