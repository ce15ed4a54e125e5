namespace Tomada.Node.Sessions;

/// <summary>Limits of the session list.</summary>
public static class SessionHistoryLimits
{
    /// <summary>Rows on one page. Further ones are on the next page.</summary>
    public const int RowsPerPage = 500;

    /// <summary>Rows that the list's file reads at a time.</summary>
    public const int RowsPerFilePage = 2_000;

    /// <summary>Characters of a search text. A longer one is rejected.</summary>
    public const int TextMax = 200;

    /// <summary>
    /// Log entries that are searched for the meter readings of one session. Past it, the oldest
    /// readings are left out, and the page shows a note.
    /// </summary>
    public const int ReadingsSearchedMax = 1_000;

    /// <summary>The fewest characters of an ID by which a search looks a session up.</summary>
    public const int IdPrefixMin = 8;
}
