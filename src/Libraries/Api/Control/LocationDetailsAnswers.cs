using System.Text.Json.Serialization;

namespace Tomada.Api.Control;

/// <summary>The values that roaming partners get for a location, beyond the ledger's.</summary>
/// <param name="Postcode">Null if it has none.</param>
/// <param name="Owner">The site's owner. If it is null, the company's name is sent.</param>
/// <param name="Evses">Its published EVSEs.</param>
public sealed record LocationDetailsAnswer(
    string? Postcode, string? Owner, OfficialEvseIdAnswer[] Evses);

/// <summary>The eMI3 ID of an EVSE.</summary>
/// <param name="Evse">Its ID on the ledger.</param>
/// <param name="OfficialId">Null if none was entered.</param>
/// <param name="DefaultId">The ID that is sent if none was entered.</param>
public sealed record OfficialEvseIdAnswer(string Evse, string? OfficialId, string DefaultId);

/// <summary>Changes a location's details. An omitted value stays, and "" removes one.</summary>
/// <param name="Location">The location's ID, such as br-aaa/posto.</param>
/// <param name="Postcode">Up to 10 letters, digits, spaces and hyphens.</param>
/// <param name="Owner">The name of the site's owner, in up to 100 characters.</param>
/// <param name="Evse">The EVSE of this location that gets the official ID.</param>
/// <param name="OfficialId">An eMI3 ID that no other EVSE of the company has.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record LocationDetailsRequest(
    string Location, string? Postcode = null, string? Owner = null, string? Evse = null,
    string? OfficialId = null);
