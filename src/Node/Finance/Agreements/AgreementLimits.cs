namespace Tomada.Node.Agreements;

/// <summary>Limits of the exchange of roaming agreements and rebates between two nodes.</summary>
public static class AgreementLimits
{
    /// <summary>The size of one page of signed records that a node fetches.</summary>
    public const int PageBytesMax = 256 * 1024;

    /// <summary>The pages that a node fetches from one partner in one attempt.</summary>
    public const int PagesMax = 64;

    /// <summary>The groups into which the lines of a rebate are hashed for a comparison.</summary>
    public const int LineGroups = 1_024;

    /// <summary>The lines that one comparison of two rebates covers.</summary>
    public const int ComparedLinesMax = 4_000;

    /// <summary>Time to wait for a partner's node.</summary>
    public static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(60);

    /// <summary>The first delay before an exchange or a computation is repeated.</summary>
    public static readonly TimeSpan RetryMin = TimeSpan.FromSeconds(2);

    /// <summary>The longest delay before an exchange or a computation is repeated.</summary>
    public static readonly TimeSpan RetryMax = TimeSpan.FromMinutes(5);

    /// <summary>How far ahead a partner can date a record. A later one is ignored.</summary>
    public static readonly TimeSpan AheadMax = TimeSpan.FromDays(1);

    /// <summary>Time for which a partner's notice is reported to staff.</summary>
    public static readonly TimeSpan NoticeReportedFor = TimeSpan.FromDays(7);

    /// <summary>Time after a period's end from which a missing rebate is reported.</summary>
    public static readonly TimeSpan MissingAfter = TimeSpan.FromDays(1);
}
