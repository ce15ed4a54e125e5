namespace Tomada.Api.Control;

/// <summary>A sign-in link for the staff app.</summary>
/// <param name="Address">The link. It works once.</param>
/// <param name="Roles">The roles that it grants.</param>
/// <param name="Until">When it expires.</param>
public sealed record LinkAnswer(string Address, string[] Roles, DateTimeOffset Until);

/// <summary>The current sign-in.</summary>
/// <param name="Company">This node's company.</param>
/// <param name="Roles">Any of `look`, `operate` and `money`; all three for the control
/// token.</param>
/// <param name="Until">When the sign-in expires; null for the control token.</param>
/// <param name="Explorer">The URL of this node's explorer; null until it is served.</param>
public sealed record SignInAnswer(
    string Company,
    string[] Roles,
    DateTimeOffset? Until,
    Uri? Explorer);
