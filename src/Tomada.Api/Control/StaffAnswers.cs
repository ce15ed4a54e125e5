namespace Tomada.Api.Control;

/// <summary>A link to the staff's page.</summary>
/// <param name="Address">Good for one sign-in.</param>
/// <param name="Roles">What the sign-in will be allowed.</param>
/// <param name="Until">Until when the link waits.</param>
public sealed record LinkAnswer(string Address, string[] Roles, DateTimeOffset Until);

/// <summary>Who looks at the page, and whose it is.</summary>
/// <param name="Company">Whose node.</param>
/// <param name="Roles">look, operate, money; all of them for the token.</param>
/// <param name="Until">When the sign-in ends; null for the token.</param>
/// <param name="Explorer">The public page of the same node; null until it runs.</param>
public sealed record SignInAnswer(
    string Company, string[] Roles, DateTimeOffset? Until, Uri? Explorer);
