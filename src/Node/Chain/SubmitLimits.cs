namespace Tomada.Node.Chain;

/// <summary>Limits of the retries of the node's automatic transactions.</summary>
internal static class SubmitLimits
{
    /// <summary>Failed transactions that one part of the node remembers. At the limit, all are
    /// forgotten and can be retried at once.</summary>
    public const int FailuresMax = 100_000;

    /// <summary>The first delay after a transaction entered no block. It doubles each time. This is
    /// also the shortest delay before a deadline.</summary>
    public static TimeSpan UndecidedMin { get; } = TimeSpan.FromSeconds(1);

    /// <summary>The longest delay after a transaction entered no block.</summary>
    public static TimeSpan UndecidedMax { get; } = TimeSpan.FromSeconds(8);

    /// <summary>The first delay after a transaction was rejected or made a rule fail. It doubles
    /// each time.</summary>
    public static TimeSpan RejectedMin { get; } = TimeSpan.FromSeconds(8);

    /// <summary>The longest delay after a rejection. A transaction that can never succeed causes
    /// about 24 rejections a day.</summary>
    public static TimeSpan RejectedMax { get; } = TimeSpan.FromHours(1);
}
