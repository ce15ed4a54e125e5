namespace Tomada.Node.Control.Staff;

/// <summary>Limits of staff accounts, sign-ins, API tokens and the audit log.</summary>
public static class StaffLimits
{
    /// <summary>Open connections to the control listener. Further ones are closed.</summary>
    public const int ConnectionsMax = 2_048;

    /// <summary>Staff accounts. A further invitation is rejected.</summary>
    public const int AccountsMax = 1_000;

    /// <summary>API tokens. A further one is rejected.</summary>
    public const int TokensMax = 200;

    /// <summary>Characters in the name of an account or API token.</summary>
    public const int NameLengthMax = 100;

    /// <summary>The longest validity that you can give an API token.</summary>
    public const int TokenDaysMax = 3_650;

    /// <summary>The validity of an API token for which you choose none.</summary>
    public const int TokenDaysDefault = 365;

    /// <summary>How long before and after its expiry an API token is a task for staff, but at most
    /// a tenth of its validity.</summary>
    public static readonly TimeSpan TokenNotice = TimeSpan.FromDays(30);

    /// <summary>Passkeys of one account. A further one is rejected.</summary>
    public const int PasskeysMax = 10;

    /// <summary>How long an invitation is valid.</summary>
    public static readonly TimeSpan InvitationLife = TimeSpan.FromDays(3);

    /// <summary>How long a link from <c>tomada company open</c> is valid.</summary>
    public static readonly TimeSpan LinkLife = TimeSpan.FromMinutes(5);

    /// <summary>Unused links. At the limit, the oldest expires early.</summary>
    public const int LinksMax = 64;

    /// <summary>How long a sign-in lasts.</summary>
    public static readonly TimeSpan SignInLife = TimeSpan.FromHours(12);

    /// <summary>Sign-ins of one account, and of all links together. At the limit, the oldest ends.
    /// </summary>
    public const int SignInsMax = 64;

    /// <summary>Time to complete a sign-in with a passkey or at the provider.</summary>
    public static readonly TimeSpan ChallengeLife = TimeSpan.FromMinutes(10);

    /// <summary>Sign-ins in progress, for each method. At the limit, the oldest expires early.
    /// </summary>
    public const int ChallengesMax = 10_000;

    /// <summary>
    /// Sign-in requests per second from one IP address. The same rate applies to one actor's
    /// sign-outs, and to changes that it requests without the role. Further ones get HTTP 429.
    /// </summary>
    public const int AttemptsPerSecond = 1;

    /// <summary>Such requests that may arrive at once.</summary>
    public const int AttemptBurst = 120;

    /// <summary>Timeout of a request to the OpenID Connect provider.</summary>
    public static readonly TimeSpan ProviderTimeout = TimeSpan.FromSeconds(15);

    /// <summary>The largest response of the OpenID Connect provider.</summary>
    public const int ProviderBytesMax = 1_024 * 1_024;

    /// <summary>How long entries of the audit log are kept.</summary>
    public static readonly TimeSpan AuditRetention = TimeSpan.FromDays(730);

    /// <summary>Entries of the audit log. At the limit, the oldest are deleted early.</summary>
    public const int AuditEntriesMax = 5_000_000;

    /// <summary>
    /// Audit entries of transactions that share one sync of staff.db. Until then, the vote log or
    /// node.db keeps a copy.
    /// </summary>
    public const int AuditEntriesPerSync = 256;

    /// <summary>Such copies. At the limit, each further entry is synced by itself.</summary>
    public const int AuditNotesMax = 4_096;

    /// <summary>How long a request runs before its entry is written to staff.db too.</summary>
    public static readonly TimeSpan AuditNoteAgeMax = TimeSpan.FromMilliseconds(250);

    /// <summary>Sign-in cookies of one request that are checked. Others are ignored.</summary>
    public const int CookiesTriedMax = 16;

    /// <summary>Unexpired explorer tokens of one caller. A further one gets HTTP 429.</summary>
    public const int ExplorerTokensPerCallerMax = 60;

    /// <summary>Unexpired explorer tokens of all staff. A further one gets HTTP 429.</summary>
    public const int ExplorerTokensMax = 600;

    /// <summary>Entries in one page of the audit log.</summary>
    public const int AuditPageMax = 200;

    /// <summary>Characters in the subject of an audit entry. Longer ones are truncated.</summary>
    public const int SubjectLengthMax = 300;

    /// <summary>Writes that wait for the disk. A further change gets HTTP 503.</summary>
    public const int WritesWaitingMax = 10_000;
}
