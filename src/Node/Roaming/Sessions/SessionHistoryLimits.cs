namespace Tomada.Node.Sessions;

/// <summary>Limits of the session list.</summary>
public static class SessionHistoryLimits
{
    /// <summary>
    /// Records that one page reads from each source: the network's trips, your drivers' ad hoc
    /// sessions, and the ad hoc sessions at your EVSEs. Further ones are on the next page.
    /// </summary>
    public const int RecordsPerPage = 500;

    /// <summary>
    /// Log entries that are searched for the meter readings of one session. Past it, the oldest
    /// readings are left out, and the page shows a note.
    /// </summary>
    public const int ReadingsSearchedMax = 1_000;

    /// <summary>The fewest characters of an ID by which a search looks a session up.</summary>
    public const int IdPrefixMin = 8;
}
