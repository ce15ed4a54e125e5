namespace Tomada.Node.Roaming.Disputes;

/// <summary>Limits of the statements that companies write in disputes.</summary>
public static class DisputeLimits
{
    /// <summary>Maximum length of a statement, in characters. A longer one is rejected.</summary>
    public const int StatementCharsMax = 4_000;

    /// <summary>Expired statements that are deleted whenever a new one is stored.</summary>
    public const int DeletesPerWriteMax = 64;

    /// <summary>How long a node keeps a statement, whether it wrote or fetched it.</summary>
    public static readonly TimeSpan Retention = TimeSpan.FromDays(400);

    /// <summary>How long a node waits for a member to send a statement.</summary>
    public static readonly TimeSpan FetchTimeout = TimeSpan.FromSeconds(4);
}
