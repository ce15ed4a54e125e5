using System.Text.Json;

namespace Tomada.Api.Control;

/// <summary>A sign-in link or an invitation for the staff app.</summary>
/// <param name="Address">The link. It works once.</param>
/// <param name="Roles">The roles that it grants.</param>
/// <param name="Until">When it expires.</param>
public sealed record LinkAnswer(string Address, string[] Roles, DateTimeOffset Until);

/// <summary>The current sign-in.</summary>
/// <param name="Company">This node's company.</param>
/// <param name="Roles">Any of `look`, `operate`, `money`, `govern` and `admin`. The control token
/// reports the first three and may do everything.</param>
/// <param name="Until">When the sign-in or API token expires; null if it never does.</param>
/// <param name="Explorer">The URL of this node's explorer; null until it is served.</param>
/// <param name="Account">The name of the staff account; null for a link or a token.</param>
public sealed record SignInAnswer(
    string Company,
    string[] Roles,
    DateTimeOffset? Until,
    Uri? Explorer,
    string? Account = null);

/// <summary>The ways to sign in at the address of this request.</summary>
/// <param name="Passkey">Whether passkeys work here. They need a host name.</param>
/// <param name="Provider">The host name of the OpenID Connect provider; null if none.</param>
public sealed record SignInMethodsAnswer(bool Passkey, string? Provider);

/// <summary>A challenge for the browser's WebAuthn API.</summary>
/// <param name="Ticket">Identifies the challenge. Send it back with the credential.</param>
/// <param name="Options">The options for `navigator.credentials.create` if the request had an
/// invitation, and otherwise for `navigator.credentials.get`.</param>
public sealed record PasskeyChallengeAnswer(string Ticket, JsonElement Options);

/// <summary>A named staff account.</summary>
/// <param name="Name">Its name or email address.</param>
/// <param name="Roles">Its roles.</param>
/// <param name="Passkeys">The number of its passkeys.</param>
/// <param name="Oidc">Whether it is linked to a user of the OpenID Connect provider.</param>
/// <param name="InvitedUntil">When its open invitation expires; null if there is none.</param>
/// <param name="LastSignIn">When it last signed in; null if it never did.</param>
/// <param name="Confirmed">False after a restore, until the operator confirms it.</param>
public sealed record StaffAccountAnswer(
    string Name,
    string[] Roles,
    int Passkeys,
    bool Oidc,
    DateTimeOffset? InvitedUntil,
    DateTimeOffset? LastSignIn,
    bool Confirmed);

/// <summary>A browser that is signed in.</summary>
/// <param name="Id">Identifies the sign-in. It is not secret.</param>
/// <param name="Actor">`staff:NAME` or `link:ID`.</param>
/// <param name="Method">`passkey`, `oidc` or `link`.</param>
/// <param name="Address">The IP address from which it signed in.</param>
/// <param name="Until">When it expires.</param>
public sealed record StaffSignInAnswer(
    string Id, string Actor, string Method, string Address, DateTimeOffset Until);

/// <summary>A named API token.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Roles">Its roles.</param>
/// <param name="CreatedBy">The actor that created it.</param>
/// <param name="Created">When it was created.</param>
/// <param name="Until">When it expires; null if it never does.</param>
/// <param name="Confirmed">False after a restore, until the operator confirms it.</param>
public sealed record ApiTokenAnswer(
    string Name,
    string[] Roles,
    string CreatedBy,
    DateTimeOffset Created,
    DateTimeOffset? Until,
    bool Confirmed);

/// <summary>A new API token.</summary>
/// <param name="Token">Its name, roles and expiry.</param>
/// <param name="Secret">The bearer token. It is returned only once.</param>
public sealed record NewApiTokenAnswer(ApiTokenAnswer Token, string Secret);

/// <summary>One change that was requested through the control API.</summary>
/// <param name="Number">Its position in the audit log.</param>
/// <param name="Time">When the request arrived.</param>
/// <param name="Actor">`staff:NAME`, `token:NAME`, `link:ID` or `control.token`.</param>
/// <param name="Address">The IP address of the client.</param>
/// <param name="Action">The operation ID of the route, such as `revokeDevice`.</param>
/// <param name="Subject">The object of the change, such as `car/ana`; null if unknown.</param>
/// <param name="Status">The HTTP status of the response. It is null while the request runs, and
/// if the client or the node stopped first. The change may then have been made.</param>
public sealed record AuditEntryAnswer(
    long Number,
    DateTimeOffset Time,
    string Actor,
    string Address,
    string Action,
    string? Subject,
    int? Status);

/// <summary>A page of the audit log, newest first.</summary>
/// <param name="Items">The entries.</param>
/// <param name="Before">Pass it as `before` to get the next page; null on the last.</param>
public sealed record AuditPageAnswer(AuditEntryAnswer[] Items, long? Before);
