namespace Tomada.Node.DriverApp;

/// <summary>Limits of drivers' accounts, fault reports and push notifications.</summary>
internal static class DriverAppLimits
{
    /// <summary>Size of a request body, in bytes. A larger one gets status 413.</summary>
    public const int BodyBytesMax = 8_192;

    /// <summary>
    /// Changes that one driver can request in a burst. After that, one per second is allowed, and
    /// the others get status 429.
    /// </summary>
    public const int ChangesBurst = 30;

    /// <summary>Pairing codes that are valid at once. A further request gets status 429.</summary>
    public const int PairingsMax = 10_000;

    /// <summary>Receipts of one month in the app. Beyond that, it shows a warning.</summary>
    public const int ReceiptsMax = 2_000;

    /// <summary>Cards or fault reports in one response.</summary>
    public const int ListedMax = 100;

    /// <summary>Characters in a fault report's comment. A longer one is rejected.</summary>
    public const int CommentMax = 500;

    /// <summary>Fault reports of one driver per day. A further one is rejected.</summary>
    public const int ReportsPerDriverMax = 10;

    /// <summary>
    /// Fault reports that are accepted from one other company per day. It retries further ones.
    /// </summary>
    public const int ReportsPerCompanyMax = 200;

    /// <summary>Characters in a support contact or in the address of a push service.</summary>
    public const int SettingMax = 200;

    /// <summary>Push services that you can list in place of the browser vendors'.</summary>
    public const int PushServicesMax = 16;

    /// <summary>Push subscriptions of one driver. A further one replaces the oldest.</summary>
    public const int SubscriptionsMax = 8;

    /// <summary>Characters in a push subscription's URL. A longer one is rejected.</summary>
    public const int EndpointMax = 2_048;

    /// <summary>Notifications that wait to be sent. Further ones are dropped.</summary>
    public const int NoticesMax = 10_000;

    /// <summary>Notifications that are sent at the same time.</summary>
    public const int SendersMax = 32;

    /// <summary>Attempts to deliver a notification before it is dropped.</summary>
    public const int PushAttemptsMax = 8;

    /// <summary>How long a pairing code can be used.</summary>
    public static TimeSpan PairingValid { get; } = TimeSpan.FromMinutes(10);

    /// <summary>How long the sign-in cookie lasts after the app was last opened.</summary>
    public static TimeSpan CookieKept { get; } = TimeSpan.FromDays(400);

    /// <summary>Timeout of a request to a push service or to another company.</summary>
    public static TimeSpan Timeout { get; } = TimeSpan.FromSeconds(10);

    /// <summary>The first delay before a notification is sent again. Later ones double.</summary>
    public static TimeSpan PushRetry { get; } = TimeSpan.FromSeconds(5);

    /// <summary>The longest such delay. If a push service asks for more, the notification is
    /// dropped.</summary>
    public static TimeSpan PushRetryMax { get; } = TimeSpan.FromMinutes(10);

    /// <summary>How long one VAPID token is used. Apple allows a new one only every hour.</summary>
    public static TimeSpan VapidTokenUse { get; } = TimeSpan.FromHours(6);

    /// <summary>How long a push service keeps a notification for an offline phone.</summary>
    public static TimeSpan NoticeKept { get; } = TimeSpan.FromHours(6);

    /// <summary>Interval between attempts to deliver a fault report to its CPO.</summary>
    public static TimeSpan ReportRetry { get; } = TimeSpan.FromSeconds(30);

    /// <summary>How long the node tries to deliver a fault report to its CPO.</summary>
    public static TimeSpan ReportTried { get; } = TimeSpan.FromDays(7);

    /// <summary>How long a fault report is kept.</summary>
    public static TimeSpan ReportKept { get; } = TimeSpan.FromDays(180);
}
