namespace Tomada.Node.Ocpi.Protocol;

/// <summary>The limits of OCPI connections.</summary>
internal static class OcpiLimits
{
    /// <summary>Connections of one node.</summary>
    public const int ConnectionsMax = 64;

    /// <summary>Parties, and extra origins, that the operator can allow for a connection.</summary>
    public const int PartiesMax = 32;

    /// <summary>Endpoints that are read from a backend's version details.</summary>
    public const int EndpointsMax = 64;

    /// <summary>Characters of a URL. OCPI allows 255, but paging links are often longer.</summary>
    public const int UrlLengthMax = 2_048;

    /// <summary>Characters of a backend's token. OCPI allows 64.</summary>
    public const int TokenLengthMax = 512;

    /// <summary>Bytes of a request body from a backend.</summary>
    public const int BodyBytesMax = 2 * 1024 * 1024;

    /// <summary>Bytes of a response from a backend. A larger page is fetched in parts.</summary>
    public const int ResponseBytesMax = 16 * 1024 * 1024;

    /// <summary>Levels of nesting in a body.</summary>
    public const int DepthMax = 32;

    /// <summary>Objects in a page that the node serves or requests.</summary>
    public const int PageSizeMax = 1_000;

    /// <summary>
    /// Locations in a page that the node requests. It is lower because each has all its EVSEs.
    /// </summary>
    public const int PulledLocationsMax = 50;

    /// <summary>Requests a second from one backend. More get HTTP 429.</summary>
    public const int RequestsPerSecondMax = 3_000;

    /// <summary>Requests of one backend that are in progress. More get HTTP 429.</summary>
    public const int OpenRequestsMax = 256;

    /// <summary>Requests a second from one address with a wrong token. More get HTTP 429.</summary>
    public const int WrongTokensPerSecond = 1;

    /// <summary>Such requests in a burst.</summary>
    public const int WrongTokensBurst = 100;

    /// <summary>Requests in one pull. A longer pull fails.</summary>
    public const int PullPagesMax = 50_000;

    /// <summary>Open TCP connections to the OCPI listener.</summary>
    public const int SocketsMax = 2_048;

    /// <summary>Redirects that one request follows.</summary>
    public const int RedirectsMax = 3;

    /// <summary>Objects that are being sent to one backend at the same time.</summary>
    public const int ParallelSendsMax = 16;

    /// <summary>Rejections of one object before it is listed as a problem.</summary>
    public const int RejectionsUntilListed = 3;

    /// <summary>Failed attempts of any kind to send one object before it is listed.</summary>
    public const int FailuresUntilListed = 10;

    /// <summary>Characters of a problem's text.</summary>
    public const int ProblemTextMax = 1_000;

    /// <summary>Problems of one kind for a connection. Those about money have no limit.</summary>
    public const int ProblemsPerKindMax = 10_000;

    /// <summary>Requests that the trace of a connection keeps in memory.</summary>
    public const int TraceEntriesMax = 500;

    /// <summary>Characters of a body in the trace.</summary>
    public const int TraceBodyMax = 4_096;

    /// <summary>How long the node waits for a backend's response.</summary>
    public static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(15);

    /// <summary>How long the node waits for one page of a pull.</summary>
    public static readonly TimeSpan PageTimeout = TimeSpan.FromSeconds(120);

    /// <summary>How long one pull may take. A longer one fails.</summary>
    public static readonly TimeSpan PullTimeMax = TimeSpan.FromHours(4);

    /// <summary>How long a pull delays those of later modules. Then they run beside it.</summary>
    public static readonly TimeSpan PullTurn = TimeSpan.FromSeconds(20);

    /// <summary>How often a hub connection checks whether the members have changed.</summary>
    public static readonly TimeSpan HubMembersEvery = TimeSpan.FromSeconds(5);

    /// <summary>The most characters in a backend's location ID or EVSE uid, as in OCPI 2.1.1.
    /// </summary>
    public const int SiteIdLengthMax = 39;

    /// <summary>How often the node checks that a backend responds.</summary>
    public static readonly TimeSpan PingEvery = TimeSpan.FromSeconds(30);

    /// <summary>A backend is offline after this long without a response.</summary>
    public static readonly TimeSpan OfflineAfter = TimeSpan.FromSeconds(90);

    /// <summary>The delay before the first retry. It doubles with each failure.</summary>
    public static readonly TimeSpan RetryMin = TimeSpan.FromSeconds(1);

    /// <summary>The longest delay between retries.</summary>
    public static readonly TimeSpan RetryMax = TimeSpan.FromMinutes(5);

    /// <summary>How often changes are pulled from a backend that pushes them.</summary>
    public static readonly TimeSpan PullEvery = TimeSpan.FromMinutes(15);

    /// <summary>How often changes are pulled from a backend that does not push them.</summary>
    public static readonly TimeSpan PollEvery = TimeSpan.FromSeconds(30);

    /// <summary>How far a pull of changes reaches back before the previous pull.</summary>
    public static readonly TimeSpan PullOverlap = TimeSpan.FromMinutes(10);

    /// <summary>How often all objects are pulled.</summary>
    public static readonly TimeSpan FullPullEvery = TimeSpan.FromDays(1);

    /// <summary>How long the trace records bodies after it was last read with them.</summary>
    public static readonly TimeSpan TraceBodiesFor = TimeSpan.FromMinutes(15);
}
