using System.Globalization;
using System.Text.Json.Nodes;
using System.Web;
using Tomada.Common;

namespace Tomada.Import.Ocpi;

/// <summary>
/// Reads every page of a feed. It follows Link headers, falls back to the offset parameter, and
/// fails if the result is incomplete.
/// </summary>
internal sealed class OcpiPager
{
    public const int PagesMax = 10_000;

    /// <summary>How often X-Total-Count may fall during one download.</summary>
    public const int RewindsMax = 20;

    private readonly Uri _feed;
    private readonly OcpiClientOptions _options;
    private readonly long _start;
    private readonly List<JsonNode?> _records = [];
    private readonly List<FeedWarning> _warnings = [];
    private readonly HashSet<Uri> _visited = [];

    /// <summary>The address to which an offset is added when there is no Link header.</summary>
    private Uri _list;

    /// <summary>The offset of the first record that is not read yet.</summary>
    private long _position;

    private long? _total;
    private int _rewinds;
    private OcpiPage? _previous;

    private OcpiPager(Uri feed, OcpiClientOptions options)
    {
        (_feed, _list, _options) = (feed, feed, options);
        _start = _position = OffsetOf(feed) ?? 0;
    }

    /// <exception cref="UserException">A page failed, or records are missing.</exception>
    public static async Task<OcpiFeed> ReadAsync(
        Uri feed, OcpiClientOptions options, CancellationToken stop)
    {
        using OcpiClient client = new(feed, options);
        OcpiPager pager = new(feed, options);
        string? time = null;
        Uri? next = feed;
        for (int pages = 0; next is not null; pages++)
        {
            if (pages == PagesMax || !pager._visited.Add(next))
            {
                throw UserException.Failed(
                    $"the pages of {feed} do not end: page {pages + 1} is {next}. "
                    + "Request larger pages with ?limit=, or contact the feed's operator.");
            }

            OcpiPage page = await client.GetAsync(next, stop);
            if (pages == 0 && client.IsFeedOrigin(page.Address))
            {
                pager._list = page.Address;
            }

            time ??= page.Content.Time;
            next = pager.Rewind(next, page) ?? pager.Add(page);
        }

        pager.RequireAll();
        return new OcpiFeed(pager._records, time) { Warnings = [.. pager._warnings.Distinct()] };
    }

    /// <summary>
    /// Returns an earlier offset if the total fell. Later records have then moved to pages that
    /// were already read, and OCPI advises the client to step back.
    /// </summary>
    private Uri? Rewind(Uri requested, OcpiPage page)
    {
        long removed = _total - page.Total ?? 0;
        if (removed <= 0 || _position >= _total || OffsetOf(requested) != _position)
        {
            return null;
        }

        if (++_rewinds > RewindsMax)
        {
            throw UserException.Failed(
                $"X-Total-Count of {_feed} fell more than {RewindsMax} times during the download. "
                + "Try again when the feed changes less.");
        }

        (_total, _previous) = (page.Total, null);
        _position = Math.Max(_start, _position - removed);
        _visited.Clear();
        return WithOffset(_position);
    }

    /// <summary>Stores a page's records and returns the next page; null after the last.</summary>
    private Uri? Add(OcpiPage page)
    {
        IReadOnlyList<JsonNode?> records = page.Content.Records;
        _total = page.Total ?? _total;
        if (RepeatsPrevious(records))
        {
            // The server ignores the offset. Without a total, it may well have no more records.
            Warn("feed: the server repeats a page, so records may be missing", $"{_position}");
            return null;
        }

        _previous = page;
        _records.AddRange(records);
        _warnings.AddRange(page.Content.Warnings);
        _position += records.Count;
        if (page.Next is not null)
        {
            return page.Next;
        }

        bool hasMore = _total is null ? records.Count == page.Limit : _position < _total;
        return hasMore && records.Count > 0 ? WithOffset(_position) : null;
    }

    /// <summary>Compares text, because a malformed record cannot be compared field by field.
    /// </summary>
    private bool RepeatsPrevious(IReadOnlyList<JsonNode?> records) =>
        records.Count > 0 && _previous is not null
        && records.Select(TextOf).SequenceEqual(_previous.Content.Records.Select(TextOf));

    private static string? TextOf(JsonNode? record) =>
        JsonFields.IsWellFormed(record?.DeepClone()) ? record?.ToJsonString() : null;

    private void RequireAll()
    {
        if (_total is not { } total || _position >= total)
        {
            return;
        }

        if (!_options.AllowsPartial)
        {
            throw UserException.Failed(
                $"{_feed} announced {total} records in X-Total-Count but stopped after "
                + $"{_position}. Nothing was imported. Try again, or accept the missing records "
                + "with --allow-partial.");
        }

        Warn("feed: incomplete, accepted with --allow-partial", $"{_position} of {total}");
    }

    private void Warn(string rule, string count) =>
        _warnings.Add(new FeedWarning(rule, $"{_feed.Host}: stopped after {count} records"));

    private static long? OffsetOf(Uri address) => long.TryParse(
        HttpUtility.ParseQueryString(address.Query)["offset"], NumberStyles.None,
        CultureInfo.InvariantCulture, out long offset) ? offset : null;

    /// <summary>Replaces the offset and leaves the other parameters exactly as they are.</summary>
    private Uri WithOffset(long offset)
    {
        IEnumerable<string> parameters = _list.Query.TrimStart('?')
            .Split('&', StringSplitOptions.RemoveEmptyEntries)
            .Where(each => !each.StartsWith("offset=", StringComparison.OrdinalIgnoreCase))
            .Append(FormattableString.Invariant($"offset={offset}"));
        return new UriBuilder(_list) { Query = string.Join('&', parameters) }.Uri;
    }
}
