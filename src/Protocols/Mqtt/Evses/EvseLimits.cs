namespace Tomada.Node.Evses;

/// <summary>Limits of the dashboard, and of the history and offers of your EVSEs.</summary>
public static class EvseLimits
{
    /// <summary>How often the node records status changes. A shorter status may be missed.
    /// </summary>
    public static readonly TimeSpan RecordInterval = TimeSpan.FromSeconds(2);

    /// <summary>Longest delay before statuses are recorded again after a failed write.</summary>
    public static readonly TimeSpan RecordRetryMax = TimeSpan.FromMinutes(1);

    /// <summary>How long an EVSE is faulted or offline before a health check reports it.</summary>
    public static readonly TimeSpan DownGrace = TimeSpan.FromMinutes(5);

    /// <summary>Status changes that are kept for each EVSE. The oldest are deleted.</summary>
    public const int HistoryMax = 500;

    /// <summary>Messages in the log of an EVSE, for each protocol.</summary>
    public const int LogEntriesMax = 100;

    /// <summary>Status reports that are read for the log, including repeated ones.</summary>
    public const int LogReportsMax = 5_000;

    /// <summary>Bytes that the log reads from the end of an OCPP message file.</summary>
    public const int LogBytesMax = 128 * 1024;

    /// <summary>Reservations in a list, earliest first. Filter by EVSE to see the rest.</summary>
    public const int ReservationsMax = 5_000;

    /// <summary>Characters in a search for locations. A longer one gets status 400.</summary>
    public const int SearchTextMax = 200;

    /// <summary>Days of the dashboard if you name none, and of each EVSE's uptime.</summary>
    public const int DaysDefault = 30;

    /// <summary>Days that the dashboard can cover.</summary>
    public const int DaysMax = 365;

    /// <summary>EVSEs that the dashboard names as problems. It counts the others.</summary>
    public const int ProblemsMax = 6;

    /// <summary>How long an offer from the staff app, or a renewed one, is valid.</summary>
    public static readonly TimeSpan OfferLife = TimeSpan.FromDays(29);

    /// <summary>The node renews an offer that was made for longer than this.</summary>
    public static readonly TimeSpan StandingOfferMin = TimeSpan.FromDays(20);

    /// <summary>How long before its end the node renews such an offer.</summary>
    public static readonly TimeSpan RenewedBefore = TimeSpan.FromDays(14);

    /// <summary>How often the node looks for offers to renew.</summary>
    public static readonly TimeSpan RenewalPeriod = TimeSpan.FromMinutes(1);

    /// <summary>The pause between two batches of renewals.</summary>
    public static readonly TimeSpan RenewalPause = TimeSpan.FromSeconds(1);

    /// <summary>How long before an offer expires the dashboard warns.</summary>
    public static readonly TimeSpan OfferWarning = TimeSpan.FromDays(7);

    /// <summary>A requested renewal skips an offer that is still valid for this long.</summary>
    public static readonly TimeSpan RenewalSkip = TimeSpan.FromDays(21);

    /// <summary>Offers that one batch or request renews. A response counts the rest.</summary>
    public const int RenewalsMax = 200;
}
