namespace Tomada.Node.Common;

/// <summary>Limits on reading a ledger that the members have restricted.</summary>
public static class ReaderLimits
{
    /// <summary>Shortest validity of a new reader token. A shorter one is not created.</summary>
    public static readonly TimeSpan ValidityMin = TimeSpan.FromMinutes(1);

    /// <summary>Longest validity of a new reader token. A longer one is not created.</summary>
    public static readonly TimeSpan ValidityMax = TimeSpan.FromDays(366);

    /// <summary>
    /// Longest remaining validity that a node accepts. The extra day allows for wrong clocks.
    /// </summary>
    public static readonly TimeSpan RemainingMax = TimeSpan.FromDays(367);

    /// <summary>Validity of the token with which the staff app opens the explorer.</summary>
    public static readonly TimeSpan StaffValidity = TimeSpan.FromHours(1);

    /// <summary>
    /// Ledger time for which a former member with no open business still receives blocks, so that
    /// its node gets the block that ended its membership.
    /// </summary>
    public static readonly TimeSpan FormerMemberGrace = TimeSpan.FromMinutes(10);

    /// <summary>Returns whether a new token may be valid for so many milliseconds.</summary>
    public static bool Allows(long validMs) =>
        validMs >= ValidityMin.TotalMilliseconds && validMs <= ValidityMax.TotalMilliseconds;
}
