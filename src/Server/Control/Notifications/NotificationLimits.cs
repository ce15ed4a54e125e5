namespace Tomada.Node.Control.Notifications;

/// <summary>Limits of the webhooks and emails to staff.</summary>
internal static class NotificationLimits
{
    /// <summary>New problems in one notification. The next one has the rest.</summary>
    public const int ProblemsMax = 50;

    /// <summary>Recipients of an email. More get status 400.</summary>
    public const int RecipientsMax = 20;

    /// <summary>Retries while the mail server defers one recipient and accepts another. After that,
    /// only the others get the email.</summary>
    public const int DeferralsMax = 4;

    /// <summary>Characters of a URL, email address, username or password. More get status 400.
    /// </summary>
    public const int TextMax = 1_000;

    /// <summary>Characters of a server's reply that a failed test shows.</summary>
    public const int ReplyMax = 400;

    /// <summary>How often the node looks for changes to send.</summary>
    public static readonly TimeSpan Period = TimeSpan.FromSeconds(10);

    /// <summary>How long a problem must last before it is sent.</summary>
    public static readonly TimeSpan BeginsAfter = TimeSpan.FromMinutes(1);

    /// <summary>How long a problem must be absent before it counts as resolved.</summary>
    public static readonly TimeSpan EndsAfter = TimeSpan.FromMinutes(5);

    /// <summary>The shortest time between two notifications on one channel.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromMinutes(5);

    /// <summary>The same if the second one has a new critical problem.</summary>
    public static readonly TimeSpan CriticalInterval = TimeSpan.FromMinutes(1);

    /// <summary>How long one delivery may take. After that it has failed.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    /// <summary>The first delay after a failed delivery. It doubles each time.</summary>
    public static readonly TimeSpan RetryMin = TimeSpan.FromSeconds(30);

    /// <summary>The longest delay after a failed delivery.</summary>
    public static readonly TimeSpan RetryMax = TimeSpan.FromMinutes(30);
}
