using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>The node's OCPI listener and connections.</summary>
/// <param name="Listen">The listener's address; null if it has never started.</param>
/// <param name="VersionsUrl">The URL that backends use; null if there is no listener.</param>
/// <param name="ListenFailure">Why the node cannot listen; null if it can.</param>
/// <param name="Connections">The connections, by name.</param>
public sealed record OcpiAnswer(
    string? Listen, string? VersionsUrl, string? ListenFailure, OcpiConnectionAnswer[] Connections);

/// <summary>A connection to one of the company's backends. It contains no token.</summary>
/// <param name="Name">The connection's name.</param>
/// <param name="State">WAITING for the handshake, ONLINE, OFFLINE or REMOVING.</param>
/// <param name="Failure">What is wrong with the connection; null if nothing is.</param>
/// <param name="Parties">The parties that the backend may act for.</param>
/// <param name="NetworkParty">The party under which the network appears.</param>
/// <param name="Hub">Whether each member appears as its own party.</param>
/// <param name="Version">The OCPI version; null before the handshake.</param>
/// <param name="BusinessName">The name that the backend registered.</param>
/// <param name="Url">The backend's versions URL.</param>
/// <param name="Roles">The registered roles, such as "CPO BR-ABC".</param>
/// <param name="Modules">The backend's interfaces, such as "locations SENDER".</param>
/// <param name="Origins">The extra origins that the node may call.</param>
/// <param name="Settings">Every setting, including those with their default.</param>
/// <param name="LastSeen">The wall time of the backend's last response to a ping.</param>
/// <param name="Unsent">The changes that the backend has not confirmed.</param>
/// <param name="Problems">The problems that are listed for staff.</param>
/// <param name="Evses">The backend's EVSEs that the node knows, published or not.</param>
/// <param name="IgnoredCdrs">The CDRs of the last 100 days that the node acknowledged and that
/// belong to no session, such as those of the backend's own customers.</param>
/// <param name="PaymentProvider">Whether it takes the payments of guests.</param>
/// <param name="Partner">`EMSP` or `HUB` for a roaming partner outside the network.</param>
/// <param name="Warning">What to check if the connection may belong to another company.</param>
public sealed record OcpiConnectionAnswer(
    string Name, string State, string? Failure, string[] Parties, string NetworkParty, bool Hub,
    string? Version, string? BusinessName, string? Url, string[] Roles, string[] Modules,
    string[] Origins, OcpiSettingValue[] Settings, Timestamp? LastSeen, long Unsent, long Problems,
    int Evses, long IgnoredCdrs = 0, bool PaymentProvider = false, string? Partner = null,
    string? Warning = null);

/// <summary>One setting of a connection.</summary>
/// <param name="Name">The option of <c>tomada ocpi set</c>, without its dashes.</param>
/// <param name="Value">Its value. A flag is "true" or "false".</param>
public sealed record OcpiSettingValue(string Name, string Value);

/// <summary>Adds a connection. With a URL and a token, the node starts the handshake.</summary>
/// <param name="Name">Lower-case letters, digits and hyphens.</param>
/// <param name="Parties">The parties that the backend may act for, such as BR-ABC.</param>
/// <param name="NetworkParty">The network's party. Default: the country code and TOM.</param>
/// <param name="Hub">Whether each member appears as its own party. Default: false.</param>
/// <param name="Role">The only role of the backend: CPO or EMSP. Default: both.</param>
/// <param name="Version">The only OCPI version to offer. Default: all.</param>
/// <param name="Origins">Extra origins that the node may call.</param>
/// <param name="Settings">The settings that differ from their defaults.</param>
/// <param name="Url">The backend's versions URL.</param>
/// <param name="Token">The backend's token A.</param>
/// <param name="PaymentProvider">Whether it takes the payments of guests. It is then an eMSP that
/// can only start sessions at the company's own EVSEs. Default: false.</param>
/// <param name="Partner">`EMSP` or `HUB` for a roaming partner outside the network. It gets only
/// the company's own EVSEs, and its eMSPs get invoices. Default: one of the company's backends.
/// </param>
public sealed record AddOcpiRequest(
    string Name, string[] Parties, string? NetworkParty = null, bool? Hub = null,
    string? Role = null, string? Version = null, string[]? Origins = null,
    OcpiSettingValue[]? Settings = null, string? Url = null, string? Token = null,
    bool? PaymentProvider = null, string? Partner = null);

/// <summary>Changes a connection. What is left out stays as it is.</summary>
/// <param name="Parties">Replaces the parties that the backend may act for.</param>
/// <param name="Origins">Replaces the extra origins.</param>
/// <param name="Settings">The settings to change.</param>
/// <param name="Version">The only OCPI version of the next handshake, or "any".</param>
public sealed record SetOcpiRequest(
    string[]? Parties = null, string[]? Origins = null, OcpiSettingValue[]? Settings = null,
    string? Version = null);

/// <summary>Renews a connection's tokens, or registers it again.</summary>
/// <param name="Url">The backend's versions URL. Default: the stored one.</param>
/// <param name="Token">A new token A of the backend.</param>
/// <param name="NewToken">Revokes all tokens, and creates a token A for the backend.</param>
public sealed record RenewOcpiRequest(
    string? Url = null, string? Token = null, bool? NewToken = null);

/// <summary>The result of adding or renewing a connection.</summary>
/// <param name="Connection">The connection.</param>
/// <param name="VersionsUrl">The node's versions URL.</param>
/// <param name="Token">Token A, if the backend must start the handshake. It is shown once.</param>
public sealed record OcpiHandshakeAnswer(
    OcpiConnectionAnswer Connection, string VersionsUrl, string? Token);

/// <summary>Removes a connection.</summary>
/// <param name="Force">Whether to remove it although CDRs or sessions would be lost.</param>
public sealed record RemoveOcpiRequest(bool? Force = null);

/// <summary>Moves the OCPI listener. What is left out stays as it is.</summary>
/// <param name="Listen">An IP address and a port. Port 0 takes a free one and keeps it.</param>
/// <param name="PublicUrl">The listener's URL behind a reverse proxy; "" for none.</param>
public sealed record OcpiListenRequest(string? Listen = null, string? PublicUrl = null);

/// <summary>A request between the node and a backend, without tokens and card IDs.</summary>
/// <param name="Number">It rises until the node restarts.</param>
/// <param name="At">The wall time of the response.</param>
/// <param name="Incoming">Whether the backend sent the request.</param>
/// <param name="Method">The HTTP method.</param>
/// <param name="Path">The module and the path after it.</param>
/// <param name="HttpStatus">0 if there was no response.</param>
/// <param name="OcpiStatus">0 if the response had none.</param>
/// <param name="DurationMs">The time until the response.</param>
/// <param name="Message">The reason for a failure.</param>
/// <param name="Request">The start of the request's body, if it was recorded.</param>
/// <param name="Response">The start of the response's data, if it was recorded.</param>
public sealed record OcpiTraceAnswer(
    long Number, Timestamp At, bool Incoming, string Method, string Path, int HttpStatus,
    int OcpiStatus, long DurationMs, string? Message, string? Request, string? Response);

/// <summary>Something about an OCPI connection that staff must look at.</summary>
/// <param name="Number">The number by which it is resolved.</param>
/// <param name="Connection">The connection's name.</param>
/// <param name="Kind">The kind, which the OCPI reference explains.</param>
/// <param name="Key">The object that it concerns.</param>
/// <param name="Group">A cause that it shares with other problems; empty if none.</param>
/// <param name="Text">What is wrong, and what to do.</param>
/// <param name="Actions">The actions that resolve it.</param>
/// <param name="AboutMoney">Whether money is in doubt.</param>
/// <param name="Since">The wall time at which it was first listed.</param>
public sealed record OcpiProblemAnswer(
    long Number, string Connection, string Kind, string Key, string Group, string Text,
    string[] Actions, bool AboutMoney, Timestamp Since);

/// <summary>Resolves a problem.</summary>
/// <param name="Action">One of the problem's actions.</param>
public sealed record ResolveOcpiRequest(string Action);
