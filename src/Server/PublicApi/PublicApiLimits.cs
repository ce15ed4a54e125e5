namespace Tomada.Node.PublicApi;

/// <summary>Limits of the public HTTP API.</summary>
public static class PublicApiLimits
{
    /// <summary>How long the live status of stations is cached for public requests.</summary>
    public static TimeSpan StationsSeenFor { get; } = TimeSpan.FromSeconds(1);

    /// <summary>Maximum number of items per page. A larger limit gets status 400.</summary>
    public const int PageMax = 100;

    /// <summary>Items per page if the request has no limit.</summary>
    public const int PageDefault = 50;

    /// <summary>
    /// Index entries that are scanned for one page of transactions. The page then ends with a
    /// cursor, even if it is empty.
    /// </summary>
    public const int ScanMarksMax = 1_048_576;

    /// <summary>
    /// Log entries that are read for one page. The page then ends with a cursor. Entries that do
    /// not match are read only while the history index is incomplete.
    /// </summary>
    public const int ScanEntriesMax = 5_000;

    /// <summary>
    /// Trips and ad hoc sessions that are read for one page of CDRs. The page then ends with a
    /// cursor, even if it is empty.
    /// </summary>
    public const int CdrScanMax = 1_000;

    /// <summary>Block summaries in the cache. A full cache is cleared.</summary>
    public const int SummariesMax = 4_096;

    /// <summary>
    /// Other companies' web addresses that this node's web apps can connect to. The longest names
    /// make a 3.5 KB header, and many reverse proxies allow only 4 KB.
    /// </summary>
    public const int OtherPagesMax = 32;

    /// <summary>Open event streams. A further one gets status 503.</summary>
    public const int StreamsMax = 1_024;

    /// <summary>Open event streams per client address. A further one gets status 503.</summary>
    public const int StreamsPerAddressMax = 128;

    /// <summary>Concurrent exports. A further one gets status 503.</summary>
    public const int ExportsMax = 4;

    /// <summary>Concurrent exports per client address. A further one gets status 503.</summary>
    public const int ExportsPerAddressMax = 2;

    /// <summary>Concurrent requests for filtered lists. A further one gets status 503.</summary>
    public const int NarrowedMax = 64;

    /// <summary>
    /// Concurrent requests for filtered lists per client address. A further one gets status 503.
    /// </summary>
    public const int NarrowedPerAddressMax = 8;

    /// <summary>Export data that is buffered before it is sent.</summary>
    public const int ExportFlushBytes = 64 * 1_024;

    /// <summary>
    /// Characters that are buffered for one Parquet row group. Readers prefer large groups, and
    /// each running export holds one in memory.
    /// </summary>
    public const int ExportGroupChars = 4 * 1_024 * 1_024;

    /// <summary>
    /// Longest wait for a transaction that a request can ask for. A longer one gets status 400.
    /// </summary>
    public const int WaitSecondsMax = 10;

    /// <summary>
    /// How long a request waits for the history index to reach the newest block. It then gets
    /// status 503.
    /// </summary>
    public static readonly TimeSpan HistoryWait = TimeSpan.FromSeconds(2);

    /// <summary>
    /// How long a request waits for a proof of the newest state. It then gets status 503, or an
    /// older state if it named no height.
    /// </summary>
    public static readonly TimeSpan StateWait = TimeSpan.FromSeconds(2);

    /// <summary>The Retry-After header of a response with status 429 or 503.</summary>
    public const int RetryAfterSeconds = 1;

    /// <summary>Maximum size of a request line. A longer one gets status 414.</summary>
    public const int RequestLineBytesMax = 4_096;

    /// <summary>Maximum total size of the request headers. Larger headers get status 431.</summary>
    public const int HeaderBytesMax = 16_384;

    /// <summary>
    /// Maximum size of the body of a read request. A request with a body gets status 413.
    /// </summary>
    public const int BodyBytesMax = 0;

    /// <summary>Size of a plan request. A larger one gets 413.</summary>
    public const int PlanBytesMax = 16_384;

    /// <summary>Plans that are computed at once. Further ones wait.</summary>
    public const int PlansAtOnceMax = 2;

    /// <summary>Plan requests that run or wait. Further ones get 503.</summary>
    public const int PlansWaitingMax = 8;

    /// <summary>Plan requests that run or wait per client address. Further ones get 503.</summary>
    public const int PlansWaitingPerAddressMax = 4;

    /// <summary>
    /// Maximum range of daily statistics in one response, enough for a year and a month.
    /// </summary>
    public const int DaysMax = 400;

    /// <summary>Range of daily statistics if the request names none.</summary>
    public const int DaysDefault = 30;

    /// <summary>
    /// Size of the response cache, which lasts until the next block. Further responses are not
    /// cached.
    /// </summary>
    public const long AnswersKeptBytesMax = 16L * 1024 * 1024;

    /// <summary>Open connections. Further ones are closed immediately.</summary>
    public const int ConnectionsMax = 2_048;

    /// <summary>
    /// Further connections from a trusted proxy, which readers cannot take. They keep peers,
    /// charging stations and OCPI backends able to connect at the public URL.
    /// </summary>
    public const int ReservedConnections = 2_048;

    /// <summary>Open connections per client address. Further ones are closed immediately.</summary>
    public const int ConnectionsPerAddressMax = 256;

    /// <summary>Requests that one client address can send in a burst.</summary>
    public const int RateBurst = 400;

    /// <summary>
    /// Average requests per second from one client address. Further ones get status 429.
    /// </summary>
    public const int RatePerSecond = 100;

    /// <summary>
    /// Requests that are served while a block is being decided. Further ones wait for up to
    /// <see cref="GiveWay"/>.
    /// </summary>
    public const int BesideDecisionMax = 8;

    // Under 5,000 requests/s, this wait cuts the slowdown of decisions from 1.26 to 1.15 times at
    // p50, and from 1.6 to 1.3 times at p95.
    /// <summary>
    /// Longest time that a request waits for a block decision, about what a decision takes on a
    /// small machine.
    /// </summary>
    public static readonly TimeSpan GiveWay = TimeSpan.FromMilliseconds(12);

    /// <summary>Maximum `limit` of a page of locations or tariffs. A larger one gets status 400.
    /// </summary>
    public const int LocationPageMax = 500;

    /// <summary>A page of locations with a `limit` ends once it has this many EVSEs.</summary>
    public const int LocationPageEvsesMax = 2_000;

    /// <summary>Maximum number of IDs in one request for locations or tariffs. More get status
    /// 400.</summary>
    public const int LocationIdsMax = 50;

    /// <summary>
    /// Maximum length of a search text for locations, in characters. A longer one gets status 400.
    /// </summary>
    public const int LocationTextMax = 200;

    /// <summary>Grid cells that fit along the longer side of a rectangle of clusters.</summary>
    public const int ClusterCellsMax = 48;

    /// <summary>Maximum number of results of a place search.</summary>
    public const int PlacesFoundMax = 10;

    /// <summary>Maximum number of place IDs in one request. More get status 400.</summary>
    public const int PlaceIdsMax = 100;

    /// <summary>
    /// Maximum length of the name in a place search, in characters. A longer one gets status 400.
    /// </summary>
    public const int PlaceNameMax = 80;

    /// <summary>
    /// Longest time that an event stream collects blocks between two writes. A thousand viewers of
    /// a busy network would otherwise cost more than consensus.
    /// </summary>
    public static readonly TimeSpan EventsRest = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// Blocks in one write to an event stream. Further blocks go into the next write.
    /// </summary>
    public const int EventsTogetherMax = 16;

    /// <summary>Interval between heartbeats on an event stream.</summary>
    public static readonly TimeSpan AlivePeriod = TimeSpan.FromSeconds(10);
}

/// <summary>How many requests one address may make.</summary>
/// <param name="Burst">In a row; the size of its bucket.</param>
/// <param name="PerPeriod">Put back into the bucket at each period.</param>
/// <param name="Period">Wall time.</param>
public sealed record AddressRate(int Burst, int PerPeriod, TimeSpan Period)
{
    public static AddressRate Default { get; } = new(
        PublicApiLimits.RateBurst, PublicApiLimits.RatePerSecond, TimeSpan.FromSeconds(1));
}
