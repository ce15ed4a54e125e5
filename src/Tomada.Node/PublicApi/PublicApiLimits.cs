namespace Tomada.Node.PublicApi;

/// <summary>Every bound of the public API, and what happens there.</summary>
public static class PublicApiLimits
{
    /// <summary>How old what stations show may be when strangers ask, in wall time.</summary>
    public static TimeSpan StationsSeenFor { get; } = TimeSpan.FromSeconds(1);

    /// <summary>Most items of one page; a larger limit is refused with 400.</summary>
    public const int PageMax = 100;

    /// <summary>Items of a page when none is asked for.</summary>
    public const int PageDefault = 50;

    /// <summary>
    /// Log entries whose marks one page of transactions looks at; then the page ends, perhaps
    /// empty, with a cursor to go on from.
    /// </summary>
    public const int ScanMarksMax = 1_048_576;

    /// <summary>
    /// Log entries that one page reads; as above. More than match are read only while the index of
    /// the history does not have them yet.
    /// </summary>
    public const int ScanEntriesMax = 5_000;

    /// <summary>
    /// Summaries of blocks kept in memory; when full the memory starts again from empty.
    /// </summary>
    public const int SummariesMax = 4_096;

    /// <summary>
    /// Other companies' pages that readers of this one may read too. With the longest names they
    /// make a header of 3.5 KB: many web proxies take no more than 4.
    /// </summary>
    public const int OtherPagesMax = 32;

    /// <summary>Open event streams; a further one is answered with 503.</summary>
    public const int StreamsMax = 1_024;

    /// <summary>Those of one address; a further one is answered with 503.</summary>
    public const int StreamsPerAddressMax = 128;

    /// <summary>Exports at the same time; a further one is answered with 503.</summary>
    public const int ExportsMax = 4;

    /// <summary>Those of one address; a further one is answered with 503.</summary>
    public const int ExportsPerAddressMax = 2;

    /// <summary>
    /// Pages of narrowed lists read at the same time; a further one is answered with 503.
    /// </summary>
    public const int NarrowedMax = 64;

    /// <summary>Those of one address; a further one is answered with 503.</summary>
    public const int NarrowedPerAddressMax = 8;

    /// <summary>Bytes of an export that are gathered before they are sent.</summary>
    public const int ExportFlushBytes = 64 * 1_024;

    /// <summary>
    /// Characters of rows that are gathered before they are packed as a group of Parquet: readers
    /// want large groups, and each of <see cref="ExportsMax"/> holds one.
    /// </summary>
    public const int ExportGroupChars = 4 * 1_024 * 1_024;

    /// <summary>Longest wait for a transaction, in s; a longer one is refused with 400.</summary>
    public const int WaitSecondsMax = 10;

    /// <summary>
    /// Longest wait until the history reaches the newest block, in wall time; then 503.
    /// </summary>
    public static readonly TimeSpan HistoryWait = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Longest wait until the newest state can be proven, in wall time; then 503, or an older one
    /// when no height was asked for.
    /// </summary>
    public static readonly TimeSpan StateWait = TimeSpan.FromSeconds(2);

    /// <summary>What clients are told to wait before they ask again, in s.</summary>
    public const int RetryAfterSeconds = 1;

    /// <summary>Longest request line, in bytes; a longer one is answered with 414.</summary>
    public const int RequestLineBytesMax = 4_096;

    /// <summary>
    /// Largest headers of a request, in bytes; larger ones are answered with 431.
    /// </summary>
    public const int HeaderBytesMax = 16_384;

    /// <summary>Largest body: reads have none; any is answered with 413.</summary>
    public const int BodyBytesMax = 0;

    /// <summary>Days of statistics in one answer: a year and a month to compare with.</summary>
    public const int DaysMax = 400;

    /// <summary>Of them, how many when a request does not say.</summary>
    public const int DaysDefault = 30;

    /// <summary>
    /// Bytes of answers that are kept for who asks the same before the next block; further ones
    /// are made each time.
    /// </summary>
    public const long AnswersKeptBytesMax = 16L * 1024 * 1024;

    /// <summary>Open connections; further ones are closed at once.</summary>
    public const int ConnectionsMax = 2_048;

    /// <summary>Those of one address; further ones are closed at once.</summary>
    public const int ConnectionsPerAddressMax = 256;

    /// <summary>Requests of one address in a row, before the rate counts.</summary>
    public const int RateBurst = 400;

    /// <summary>Requests of one address in a second; further ones are answered with 429.</summary>
    public const int RatePerSecond = 100;

    /// <summary>
    /// Requests that pass when a decision begins; further ones wait until <see cref="GiveWay"/> is
    /// over.
    /// </summary>
    public const int BesideDecisionMax = 8;

    // Under 5,000 requests/s, this wait cuts the slowdown of decisions from 1.26 to 1.15 times at
    // p50, and from 1.6 to 1.3 times at p95.
    /// <summary>
    /// Longest wait of a request for a decision, in wall time: what one takes on a small machine.
    /// </summary>
    public static readonly TimeSpan GiveWay = TimeSpan.FromMilliseconds(12);

    /// <summary>Places that match a name; further ones are not told.</summary>
    public const int PlacesFoundMax = 10;

    /// <summary>Places asked for by id at once; more are refused with 400.</summary>
    public const int PlaceIdsMax = 100;

    /// <summary>Longest name that is looked for, in characters; then 400.</summary>
    public const int PlaceNameMax = 80;

    /// <summary>Words that begin alike and are compared; the later ones are not.</summary>
    public const int PlaceWordsMax = 500;

    /// <summary>
    /// How long an event stream gathers blocks at most after it has sent one: a thousand viewers of
    /// a busy network would else cost more than its decisions.
    /// </summary>
    public static readonly TimeSpan EventsRest = TimeSpan.FromMilliseconds(500);

    /// <summary>Blocks that are sent in one write; more take the next.</summary>
    public const int EventsTogetherMax = 16;

    /// <summary>Between two signs of life of an event stream, in wall time.</summary>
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
