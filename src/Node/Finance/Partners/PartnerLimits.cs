namespace Tomada.Node.Partners;

/// <summary>Limits of the company details that members send each other.</summary>
internal static class PartnerLimits
{
    /// <summary>Bank accounts that a company sends, one for each currency. It omits the rest.
    /// </summary>
    public const int AccountsMax = 16;

    /// <summary>Changes that are stored per partner and minute. The partner retries the rest.
    /// </summary>
    public const int ChangesMax = 10;

    /// <summary>How often the node looks for new members and for edits of accounts.json.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    /// <summary>The first delay after a failure. It doubles up to the interval.</summary>
    public static readonly TimeSpan RetryMin = TimeSpan.FromSeconds(2);

    /// <summary>How long a partner may take to respond.</summary>
    public static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(5);
}
