namespace Tomada.Node.Roaming.Journal;

/// <summary>Limits of the company's journal.</summary>
public static class JournalLimits
{
    /// <summary>Records or lines that the journal reads at a time.</summary>
    public const int PageSize = 500;

    /// <summary>Pages of earlier sessions that a search or a total books before it responds. Past
    /// it, as after an upgrade, the response is marked as incomplete.</summary>
    public const int PagesPerRequestMax = 4;

    /// <summary>How often the node tries to book a session that it cannot price. After that, it
    /// tries again only if the session changes.</summary>
    public const int BookingTriesMax = 400;

    /// <summary>How often changes are booked. A total or an export books them at once.</summary>
    public static TimeSpan BookingInterval { get; } = TimeSpan.FromMinutes(1);

    /// <summary>The longest pause between two tries to book a session.</summary>
    public static TimeSpan BookingRetryMax { get; } = TimeSpan.FromDays(1);
}
