using System.Text.Json.Serialization;
using Tomada.Ledger;

namespace Tomada.Api.Control;

/// <summary>The steps that a new company has completed on the way to its first charge.</summary>
/// <param name="HasLocation">Whether it has published a location.</param>
/// <param name="HasTariff">Whether it has published a tariff.</param>
/// <param name="HasCharger">Whether a charging station has a credential.</param>
/// <param name="IsConnected">Whether a charging station is connected now.</param>
/// <param name="HasDriver">Whether it has a driver.</param>
/// <param name="HasCdr">Whether one of its EVSEs has a CDR on the ledger, or a finished ad hoc
/// session of one of its own drivers. For a company without locations, whether one of its drivers
/// has a CDR.</param>
public sealed record SetupAnswer(
    bool HasLocation, bool HasTariff, bool HasCharger, bool IsConnected, bool HasDriver,
    bool HasCdr);

/// <summary>The company's tariffs, with what an editor needs.</summary>
/// <param name="TimeZones">The value of `timeZones` for a new tariff.</param>
/// <param name="Tariffs">The tariffs.</param>
public sealed record OwnTariffsAnswer(string TimeZones, OwnTariffAnswer[] Tariffs);

/// <summary>One of the company's tariffs.</summary>
/// <param name="Published">The `PutTariff` or `PutOcpiTariff` that would create it.</param>
/// <param name="Evses">The number of EVSEs that use it.</param>
/// <param name="Zone">The time zone of one of those EVSEs; null if there is none.</param>
/// <param name="Backend">The OCPI connection that it comes from; null if there is none.</param>
public sealed record OwnTariffAnswer(Body Published, int Evses, string? Zone, string? Backend);

/// <summary>The OCPP gateway of this company.</summary>
/// <param name="Mode">OFF, NODE (started through this API), CONFIGURED (started by `ocpp` in
/// tomada.json), PUBLIC (only at the public URL, by `onePort`) or SEPARATE (it has charging
/// stations, but this node does not run it).</param>
/// <param name="Listen">Its address and port, or its URL if PUBLIC; null while it is off.</param>
/// <param name="IsListening">Whether that port is open on this machine.</param>
public sealed record GatewayAnswer(string Mode, string? Listen, bool IsListening);

/// <summary>Starts, moves or stops the OCPP gateway in the node.</summary>
/// <param name="Listen">An IPv4 address and a port from 1024, such as 0.0.0.0:9000. `off` stops
/// the gateway.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record GatewayRequest(string Listen);

/// <summary>An OCPP charging station whose EVSEs are about to be published.</summary>
/// <param name="Charger">The identity that it sends when it connects.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ChargerKeyRequest(string Charger);

/// <summary>A driver to add or rename.</summary>
/// <param name="Name">The name that staff see. It never leaves this company.</param>
/// <param name="Id">The car ID of the driver to rename. Omit it to add a driver.</param>
/// <param name="Card">The ID of a new driver's card. If it is rejected, nothing is saved.</param>
/// <param name="CardLabel">That card's name for staff, or the number printed on it.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record SaveDriverRequest(
    string Name, string? Id = null, string? Card = null, string? CardLabel = null);

/// <summary>A search for drivers.</summary>
/// <param name="Text">A part of the name or ID. Case and accents are ignored.</param>
/// <param name="Id">The exact car ID of one driver.</param>
/// <param name="Ids">The exact car IDs of several drivers.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ListDriversRequest(
    string? Text = null, string? Id = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    string[]? Ids = null);

/// <summary>A driver who needs a sign-in link.</summary>
/// <param name="Id">The driver's car ID.</param>
/// <param name="SameDriver">Confirms that the link is for the person who made this driver's
/// earlier trips. A driver who has trips or receipts but no credential needs it.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record DriverLinkRequest(string Id, bool SameDriver = false);

/// <summary>One of the company's drivers.</summary>
/// <param name="Id">The car ID.</param>
/// <param name="Name">The name that staff see; null if none was entered.</param>
/// <param name="Access">SIGNED_IN, INVITED (a sign-in link is unused) or NONE.</param>
/// <param name="Cards">The number of the driver's cards.</param>
public sealed record DriverAnswer(string Id, string? Name, string Access, int Cards);

/// <summary>The first drivers that match a search, in the order of their names.</summary>
/// <param name="Drivers">The drivers.</param>
/// <param name="Total">The number of all matches.</param>
public sealed record DriverListAnswer(DriverAnswer[] Drivers, int Total);

/// <summary>What an import would publish. Nothing has changed yet.</summary>
/// <param name="Id">The value that starts this import.</param>
/// <param name="Parties">The companies other than this one that own records in the files.</param>
/// <param name="Locations">The changes to locations.</param>
/// <param name="Evses">The changes to EVSEs.</param>
/// <param name="Tariffs">The changes to tariffs.</param>
/// <param name="Repriced">The number of published EVSEs that would get another tariff.</param>
/// <param name="Unpriced">The number of EVSEs that are skipped because they have no tariff.</param>
/// <param name="Rows">The locations.</param>
/// <param name="Skipped">What is not imported, by reason.</param>
/// <param name="Corrected">The values that were corrected, and warnings about whole files.</param>
/// <param name="Unusual">A price that differs from the network's median by a factor of 10 or more.
/// </param>
/// <param name="Gaps">The tariffs that lack a price from some time on.</param>
public sealed record ImportPreviewAnswer(
    string Id, string[] Parties, ImportCountsAnswer Locations, ImportCountsAnswer Evses,
    ImportCountsAnswer Tariffs, int Repriced, int Unpriced, ImportRowAnswer[] Rows,
    ImportNoteAnswer[] Skipped, ImportNoteAnswer[] Corrected, UnusualPriceAnswer? Unusual,
    PriceGapAnswer[]? Gaps = null);

/// <summary>How the records of one kind compare with the ledger.</summary>
/// <param name="Added">The records that are not on the ledger.</param>
/// <param name="Changed">The records that replace others.</param>
/// <param name="Unchanged">The records that are on the ledger already.</param>
public sealed record ImportCountsAnswer(int Added, int Changed, int Unchanged);

/// <summary>A location in an import.</summary>
/// <param name="Id">Its ID on the ledger.</param>
/// <param name="Name">Its name.</param>
/// <param name="City">Its city.</param>
/// <param name="LatitudeE6">Its latitude, in millionths of a degree.</param>
/// <param name="LongitudeE6">Its longitude, in millionths of a degree.</param>
/// <param name="Evses">The number of its EVSEs.</param>
/// <param name="Change">ADDED, CHANGED (the location or one of its EVSEs) or UNCHANGED.</param>
public sealed record ImportRowAnswer(
    string Id, string Name, string City, int LatitudeE6, int LongitudeE6, int Evses, string Change);

/// <summary>A rule that applied to the files of an import.</summary>
/// <param name="Reason">The rule, worded as in the report of `tomada import`.</param>
/// <param name="Count">How often it applied.</param>
/// <param name="First">The first record that it applied to, if that is known.</param>
public sealed record ImportNoteAnswer(string Reason, long Count, string? First);

/// <summary>An import to start.</summary>
/// <param name="Preview">The ID of the latest preview.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record StartImportRequest(string Preview);

/// <summary>The progress or result of the latest import.</summary>
/// <param name="State">NONE, RUNNING, DONE, PARTIAL (some records failed) or INTERRUPTED (the node
/// stopped, and the counts are unknown). To finish an import, run it again.</param>
/// <param name="StartedAt">When it started; null if there was no import.</param>
/// <param name="Total">The number of records that it must publish.</param>
/// <param name="Published">The number of records that are on the ledger.</param>
/// <param name="Failures">The first records that failed.</param>
public sealed record ImportRunAnswer(
    string State, DateTimeOffset? StartedAt, int Total, int Published,
    ImportFailureAnswer[] Failures);

/// <summary>A record that an import could not publish.</summary>
/// <param name="Record">The ID of the tariff, location or EVSE.</param>
/// <param name="Reason">Why it failed.</param>
public sealed record ImportFailureAnswer(string Record, string Reason);
