namespace Tomada.Api.Control;

/// <summary>An empty object.</summary>
public sealed record EmptyRequest;

/// <summary>A car or charging station of this company.</summary>
/// <param name="Kind">`car` or `station`.</param>
/// <param name="Id">1 to 40 characters of a-z, 0-9 and `-`.</param>
public sealed record DeviceRequest(string Kind, string Id);

/// <summary>A car or charging station that gets a credential.</summary>
/// <param name="Kind">`car` or `station`.</param>
/// <param name="Id">1 to 40 characters of a-z, 0-9 and `-`.</param>
/// <param name="SameDriver">Confirms that the credential is for the person who made this car's
/// earlier trips. A car that has trips or receipts but no credential needs it.</param>
public sealed record EnrollDeviceRequest(string Kind, string Id, bool SameDriver = false);

/// <summary>An EVSE whose driver has not arrived.</summary>
/// <param name="Evse">Its ID, with or without the company.</param>
public sealed record NoShowRequest(string Evse);

/// <summary>A request to join an existing network.</summary>
/// <param name="Invitation">The invitation from a member.</param>
/// <param name="AcceptBreaks">The digests of the invitation's breaks, which you have confirmed.
/// Default: none.</param>
public sealed record JoinRequest(string Invitation, string[]? AcceptBreaks = null);

/// <summary>A vote for a membership change. Set one of the two fields.</summary>
/// <param name="Proposal">The ID of an open proposal.</param>
/// <param name="Company">A connected candidate to admit.</param>
public sealed record ApproveRequest(string? Proposal = null, string? Company = null);

/// <summary>A member to suspend or remove.</summary>
/// <param name="Company">The member's ID.</param>
/// <param name="Reason">Why. It is published on the ledger, and long text is truncated.</param>
public sealed record MemberRequest(string Company, string? Reason = null);

/// <summary>A member to replace with a candidate.</summary>
/// <param name="Company">The member that leaves.</param>
/// <param name="With">The connected candidate that joins.</param>
/// <param name="Reason">Why. It is published on the ledger, and long text is truncated.</param>
public sealed record ReplaceMemberRequest(string Company, string With, string? Reason = null);

/// <summary>A vote for the next edition of the ledger rules.</summary>
/// <param name="Force">Whether to vote even if a member is not known to support that
/// edition.</param>
public sealed record UpgradeRequest(bool? Force = null);

/// <summary>A key of this company to replace.</summary>
/// <param name="Key">`identity`, `voting` or `tls`.</param>
public sealed record RotateKeyRequest(string Key);

/// <summary>A request for a sign-in link.</summary>
/// <param name="Roles">Any of `look`, `operate`, `money` and `govern`. An empty list grants the
/// first three. A link with `operate` can also do what `govern` allows.</param>
public sealed record LinkRequest(string[] Roles);

/// <summary>A request to sign in.</summary>
/// <param name="Code">The code after `#code=` in a sign-in link.</param>
public sealed record SignInRequest(string Code);
