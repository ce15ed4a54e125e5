namespace Tomada.Node.Common;

/// <summary>Limits on who reads the ledger, and when.</summary>
public static class ReaderLimits
{
    /// <summary>
    /// How long after a trip's end its places and windows stay withheld from readers without a
    /// token.
    /// </summary>
    public static readonly TimeSpan TripDelay = TimeSpan.FromDays(1);

    /// <summary>Shortest validity of a new reader token. A shorter one is not created.</summary>
    public static readonly TimeSpan ValidityMin = TimeSpan.FromMinutes(1);

    /// <summary>Longest validity of a new reader token. A longer one is not created.</summary>
    public static readonly TimeSpan ValidityMax = TimeSpan.FromDays(366);

    /// <summary>
    /// Longest remaining validity that a node accepts. The extra day allows for wrong clocks.
    /// </summary>
    public static readonly TimeSpan RemainingMax = TimeSpan.FromDays(367);

    /// <summary>
    /// Largest list of revoked tokens, about 1,300 of them. Beyond it, every token is rejected.
    /// </summary>
    public const int RevokedBytesMax = 256 * 1024;

    /// <summary>Validity of the token with which the staff app opens the explorer.</summary>
    public static readonly TimeSpan StaffValidity = TimeSpan.FromHours(1);

    /// <summary>
    /// How long a former member still receives blocks after its membership or its last open
    /// business has ended, so that its node gets that block.
    /// </summary>
    public static readonly TimeSpan FormerMemberGrace = TimeSpan.FromMinutes(10);

    /// <summary>Returns whether a new token may be valid for so many milliseconds.</summary>
    public static bool Allows(long validMs) =>
        validMs >= ValidityMin.TotalMilliseconds && validMs <= ValidityMax.TotalMilliseconds;
}
