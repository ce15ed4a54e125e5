using System.Text.Json;

namespace Tomada.Api.Control;

/// <summary>A request to invite a person.</summary>
/// <param name="Name">The account's name or email address.</param>
/// <param name="Roles">Roles to add. A new account also gets `look`, and an existing one keeps
/// those that it has.</param>
/// <param name="Reset">Whether to delete the account's passkeys, its link to the OpenID Connect
/// provider and its sign-ins.</param>
public sealed record InviteStaffRequest(string Name, string[]? Roles = null, bool? Reset = null);

/// <summary>New roles for a staff account.</summary>
/// <param name="Name">The account's name.</param>
/// <param name="Roles">Any of `look`, `operate`, `money`, `govern` and `admin`.</param>
public sealed record StaffRolesRequest(string Name, string[] Roles);

/// <summary>A staff account, sign-in or API token.</summary>
/// <param name="Name">Its name, or the ID of a sign-in.</param>
public sealed record NameRequest(string Name);

/// <summary>A request for a named API token.</summary>
/// <param name="Name">The token's name.</param>
/// <param name="Roles">Its roles. If omitted, it gets `look`.</param>
/// <param name="Days">The days until it expires. Default: 365.</param>
public sealed record CreateApiTokenRequest(string Name, string[]? Roles = null, int? Days = null);

/// <summary>The first step of a sign-in with a passkey or OpenID Connect.</summary>
/// <param name="Invitation">The code after `#invitation=` in an invitation, if there is
/// one.</param>
public sealed record StartSignInRequest(string? Invitation = null);

/// <summary>The browser's response to a passkey challenge.</summary>
/// <param name="Ticket">The ticket of the challenge.</param>
/// <param name="Credential">The JSON form of the `PublicKeyCredential`.</param>
public sealed record PasskeySignInRequest(string Ticket, JsonElement Credential);

/// <summary>The query parameters with which an OpenID Connect provider redirected back.</summary>
/// <param name="Code">The authorization code.</param>
/// <param name="State">The state.</param>
public sealed record OidcSignInRequest(string Code, string State);
