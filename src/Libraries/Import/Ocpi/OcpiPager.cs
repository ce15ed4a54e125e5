using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Web;

namespace Tomada.Import.Ocpi;

/// <summary>
/// Decides which page of an OCPI list to request next. The caller sends the requests.
/// </summary>
/// <remarks>
/// A deletion moves later objects to offsets that were already read, and an insertion can hide that
/// from X-Total-Count. So each request by offset overlaps the last page by one object. If the page
/// does not begin with a known object, the pager steps back. A server that cannot overlap is
/// checked only by its total, and a link that is not an offset is trusted.
/// </remarks>
/// <param name="start">The offset of the first page.</param>
public sealed partial class OcpiPager(long start = 0)
{
    // Fewer equal pages in a row can also be the result of changes to the list.
    private const int RepeatsAsProof = 4;

    // Hashes keep a list of a million cards small.
    private readonly HashSet<long> _seen = [];
    private readonly long _start = start;
    private Overlap _overlap;
    private bool _isOverlapping;
    private bool _ignoresLinks;
    private Uri? _offeredLink;
    private long? _firstPageEnd;
    private int _pageSize;
    private long? _lastKey;
    private long _furthest = start;
    private long _stepBack;
    private int _stalls;
    private (long Offset, long[] Keys) _previous = (start, []);
    private int _repeats;

    private enum Overlap
    {
        Untried,
        Works,
        Unsupported,
    }

    /// <summary>The link to request next; null to request <see cref="Offset"/>.</summary>
    public Uri? Link { get; private set; }

    public long Offset { get; private set; } = start;

    /// <summary>The offset after the last page that was accepted.</summary>
    public long Position { get; private set; } = start;

    /// <summary>The latest X-Total-Count; null if the server has sent none.</summary>
    public long? Total { get; private set; }

    public bool IsDone { get; private set; }

    /// <summary>Why the pager gave up, as the end of a sentence about the list.</summary>
    public string? Failure { get; private set; }

    /// <summary>Whether the list ended before its total.</summary>
    public bool IsShort => Position < Total;

    /// <summary>Whether the list ended with a page of objects that were already read.</summary>
    public bool EndedWithRepeat { get; private set; }

    public static long? OffsetOf(Uri address) => long.TryParse(
        HttpUtility.ParseQueryString(address.Query)["offset"], NumberStyles.None,
        CultureInfo.InvariantCulture, out long offset) ? offset : null;

    public static long? CountOf(HttpResponseMessage response, string header) =>
        response.Headers.TryGetValues(header, out IEnumerable<string>? values)
        && long.TryParse(
            values.First(), NumberStyles.None, CultureInfo.InvariantCulture, out long count)
            ? count
            : null;

    public static string? NextLinkOf(HttpResponseMessage response) =>
        response.Headers.TryGetValues("Link", out IEnumerable<string>? links)
        && NextLink().Match(string.Join(", ", links)) is { Success: true } link
            ? link.Groups[1].Value
            : null;

    /// <summary>Takes the response to the current request, and chooses the next request.</summary>
    /// <param name="page">Its objects.</param>
    /// <param name="next">Its link to the next page.</param>
    /// <param name="total">Its X-Total-Count.</param>
    /// <param name="mayHaveMore">Whether to continue if there is no link and no total.</param>
    /// <returns>The objects to deliver.</returns>
    public List<JsonNode?> Accept(
        IReadOnlyList<JsonNode?> page, Uri? next, long? total, bool mayHaveMore)
    {
        long[] keys = [.. page.Select(KeyOf)];
        bool hasNew = !keys.All(_seen.Contains);
        long removed = Total - total ?? 0;

        // Some servers ignore the offset, or round it down to a multiple of the page size.
        bool ignoresOffset = keys.Length == 0 ? Total - total == 0 : keys.Length > 1 && !hasNew;
        NoteRepeats(keys, hasNew);
        if (_isOverlapping && ignoresOffset && TryOtherRequest())
        {
            return [];
        }

        _overlap = _isOverlapping ? Overlap.Works : _overlap;
        bool hasGap = MayHaveSkipped(keys, removed);
        Total = total ?? Total;
        List<JsonNode?> objects = [];
        if (hasGap)
        {
            StepBack(removed);
        }
        else if (hasNew || (keys.Length > 0 && Offset < _furthest))
        {
            objects = Take(page, keys);
            Advance(keys.Length, next, mayHaveMore);
        }
        else if (keys.Length == 0 && next is not null && !(Position >= Total))
        {
            // A server that filters after paging can send empty pages.
            Failure = next == Link ? $"has pages that do not end: {next} links to itself" : null;
            (Link, Offset, _isOverlapping, IsDone) = (next, Position, false, Failure is not null);
            return [];
        }
        else
        {
            bool expectsMore = Total is null ? mayHaveMore : IsShort;
            IsDone = !(expectsMore && TryOtherRequest());
            EndedWithRepeat = IsDone && keys.Length > 0;
        }

        _stalls = hasNew && !hasGap ? 0 : _stalls + 1;
        CheckLimits();
        return objects;
    }

    /// <summary>
    /// Replaces a request that failed: a link by an offset, or the first overlap by the next page.
    /// </summary>
    /// <returns>False if there is no other way to request the page.</returns>
    public bool TryOtherRequest()
    {
        if (Link is not null)
        {
            (Link, Offset, _ignoresLinks) = (null, Position, true);
            return true;
        }

        if (_isOverlapping && _overlap == Overlap.Untried)
        {
            (_overlap, _isOverlapping) = (Overlap.Unsupported, false);
            (Link, Offset) = (_offeredLink, Position);
            return true;
        }

        return false;
    }

    /// <summary>Reads a copy, because reading a malformed object damages it.</summary>
    private static long KeyOf(JsonNode? original)
    {
        string key;
        try
        {
            JsonNode? copy = original?.DeepClone();

            // A hub's ClientInfo has no ID besides its party and role.
            key = copy is JsonObject item && (item["id"] ?? item["uid"] ?? item["role"]) is { } id
                ? $"{item["country_code"]} {item["party_id"]} {item["type"]} {id}"
                : copy?.ToJsonString() ?? "";
        }
        catch (Exception malformed)
            when (malformed is ArgumentException or InvalidOperationException)
        {
            key = "";
        }

        return ((long)key.GetHashCode(StringComparison.Ordinal) << 32)
            ^ (key + "#").GetHashCode(StringComparison.Ordinal);
    }

    /// <summary>
    /// A change to the list can make an overlap seem to work. It does not if different offsets keep
    /// returning the same page.
    /// </summary>
    private void NoteRepeats(long[] keys, bool hasNew)
    {
        bool isRepeat = !hasNew && Offset != _previous.Offset && keys.SequenceEqual(_previous.Keys);
        (_repeats, _previous) = (isRepeat ? _repeats + 1 : 0, (Offset, keys));
        if (_isOverlapping && _repeats >= RepeatsAsProof)
        {
            _overlap = Overlap.Untried;
        }
    }

    private bool MayHaveSkipped(long[] keys, long removed)
    {
        if (Offset == _start || (Link is not null && OffsetOf(Link) != Offset))
        {
            return false;
        }

        if (!_isOverlapping)
        {
            return removed > 0 && IsShort;
        }

        // Another object of the first page proves nothing, because the server may round offsets.
        return keys.Length == 0
            || (_firstPageEnd is { } end ? keys[0] != end : !_seen.Contains(keys[0]));
    }

    private void StepBack(long removed)
    {
        long size = Math.Max(1, _pageSize);
        _stepBack = (_isOverlapping, _firstPageEnd) switch
        {
            // Whole pages, because the server may round offsets.
            (false, _) => (removed + size - 1) / size * size,
            (true, not null) => Offset - _start,
            _ => Math.Max(Math.Max(1, removed), 2 * _stepBack),
        };
        (Link, Offset) = (null, Math.Max(_start, Offset - _stepBack));
    }

    /// <summary>Leaves out only what the pager requested twice, and keeps true duplicates.
    /// </summary>
    private List<JsonNode?> Take(IReadOnlyList<JsonNode?> page, long[] keys)
    {
        int last = _lastKey is { } known ? Array.IndexOf(keys, known) : -1;
        int repeated = Offset >= _furthest ? 0 : last < 0 ? keys.Length : last + 1;
        List<JsonNode?> objects =
            [.. page.Where((_, i) => i >= repeated || !_seen.Contains(keys[i]))];
        _lastKey = repeated < keys.Length || !_seen.Contains(keys[^1]) ? keys[^1] : _lastKey;
        if (Offset == _start || _isOverlapping)
        {
            _firstPageEnd = Offset == _start ? keys[^1] : null;
        }

        _pageSize = Math.Max(_pageSize, keys.Length);
        _seen.UnionWith(keys);
        return objects;
    }

    private void Advance(int count, Uri? next, bool mayHaveMore)
    {
        (Position, _stepBack) = (Offset + count, 0);
        _furthest = Math.Max(_furthest, Position);
        _offeredLink = _ignoresLinks ? null : next;
        IsDone = next is null && !(Total is null ? mayHaveMore : IsShort);
        _isOverlapping = _overlap != Overlap.Unsupported && count > 1
            && (_offeredLink is null || OffsetOf(_offeredLink) == Position);
        (Link, Offset) = _isOverlapping ? (null, Position - 1) : (_offeredLink, Position);
    }

    private void CheckLimits()
    {
        if (IsDone)
        {
            return;
        }

        if (_stalls > PagingLimits.StallsMax)
        {
            Failure = $"changes too fast: more than {PagingLimits.StallsMax} pages in a row had "
                + "nothing new";
        }
        else if (Position - _start > PagingLimits.ObjectsMax)
        {
            Failure = $"has more than {PagingLimits.ObjectsMax} objects";
        }

        IsDone = Failure is not null;
    }

    /// <summary>Matches rel="next" among other links (RFC 8288).</summary>
    [GeneratedRegex("""(?i)<([^<>]*)>[^<]*;\s*rel\s*=\s*"?next\b""", RegexOptions.NonBacktracking)]
    private static partial Regex NextLink();
}
