namespace Tomada.Node.Ocpi.Emsp;

/// <summary>The limits of the cards, commands and CDRs of an eMSP backend.</summary>
internal static class EmspModuleLimits
{
    /// <summary>Pulled tokens that are stored with one sync.</summary>
    public const int TokensPerWriteMax = 20_000;

    /// <summary>Tokens that may be missing from a complete pull before staff are asked, if they are
    /// also more than a tenth of all tokens.</summary>
    public const int MissingTokensMax = 10;

    /// <summary>Commands of all backends that are in progress, or that started a session in the
    /// last minute. Further ones are rejected.</summary>
    public const int OpenCommandsMax = 10_000;

    /// <summary>Failed authorization requests in a row after which a problem is listed.</summary>
    public const int AuthorizeFailuresMax = 3;

    /// <summary>Attempts to post the result of a command.</summary>
    public const int ResultAttemptsMax = 3;

    /// <summary>Sessions that are compared with the ledger for one write.</summary>
    public const int SessionsPerWriteMax = 256;

    /// <summary>Sessions or CDRs in a page that the node serves.</summary>
    public const int PageSizeMax = 200;

    /// <summary>Authorization requests to one connection that are running, or whose response waits
    /// for its card. Further cards get no decision.</summary>
    public const int AuthorizeRequestsMax = 4_096;

    /// <summary>How long a station's request waits for the decision about a card. Then your own
    /// backend's whitelisted card is accepted, and any other is undecided.</summary>
    public static readonly TimeSpan AuthorizeTimeout = TimeSpan.FromSeconds(1.5);

    /// <summary>How long a partner or a backend has to decide about an undecided card. A station's
    /// repeated request joins the running one.</summary>
    public static readonly TimeSpan AuthorizeDeadline = TimeSpan.FromSeconds(10);

    /// <summary>How long after a request its response is kept for the card's next tap.</summary>
    public static readonly TimeSpan AuthorizeKeptFor = TimeSpan.FromSeconds(30);

    /// <summary>The least time between two requests to a roaming partner about a card that got no
    /// decision.</summary>
    public static readonly TimeSpan AuthorizeRetryPause = TimeSpan.FromSeconds(5);

    /// <summary>The time after which the result of a command is TIMEOUT.</summary>
    public static readonly TimeSpan CommandTimeout = TimeSpan.FromSeconds(30);

    /// <summary>A token's last_updated that is further in the future counts as the present time.
    /// </summary>
    public static readonly TimeSpan ClockAheadMax = TimeSpan.FromHours(1);

    /// <summary>The least time between two updates of a session with the same status.</summary>
    public static readonly TimeSpan SessionUpdateEvery = TimeSpan.FromMinutes(1);

    /// <summary>The shortest pause while a CDR waits for its signed meter values.</summary>
    public static readonly TimeSpan SignedValuesPause = TimeSpan.FromMilliseconds(250);

    /// <summary>How often a session whose charges can still change is compared with the ledger,
    /// in case the node skipped blocks.</summary>
    public static readonly TimeSpan RecheckEvery = TimeSpan.FromDays(3);

    /// <summary>How long the backend can pull a session and its CDRs.</summary>
    public static readonly TimeSpan Retention = TimeSpan.FromDays(400);

    /// <summary>The length of a payment provider's URL template. A longer one is rejected.
    /// </summary>
    public const int GuestUrlCharsMax = 256;
}
