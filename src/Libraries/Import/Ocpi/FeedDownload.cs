using System.Text.Json.Nodes;
using Tomada.Common;

namespace Tomada.Import.Ocpi;

/// <summary>Downloads every page of a feed, and fails if the result is incomplete.</summary>
internal static class FeedDownload
{
    /// <exception cref="UserException">A page failed, or records are missing.</exception>
    public static async Task<OcpiFeed> ReadAsync(
        Uri feed, OcpiClientOptions options, CancellationToken stop)
    {
        using OcpiClient client = new(feed, options);
        OcpiPager pager = new(OcpiPager.OffsetOf(feed) ?? 0);
        List<JsonNode?> records = [];
        List<FeedWarning> warnings = [];
        string? time = null;
        Uri list = feed;
        for (int pages = 0; !pager.IsDone; pages++)
        {
            if (pages == PagingLimits.ImportPagesMax)
            {
                throw UserException.Failed(
                    $"the pages of {feed} do not end after {pages} requests. "
                    + "Request larger pages with ?limit=, or contact the feed's operator.");
            }

            OcpiPage page;
            try
            {
                page = await client.GetAsync(
                    pages == 0 ? feed : pager.Link ?? WithOffset(list, pager.Offset), stop);
            }
            // Without a total, nothing would show that an offset fails to replace a broken link.
            catch (UserException) when (pager.Link is null || pager.Total is not null)
            {
                if (!pager.TryOtherRequest())
                {
                    throw;
                }

                continue;
            }

            list = pages == 0 && client.IsFeedOrigin(page.Address) ? page.Address : list;
            OcpiFeed content = page.Content;
            time ??= content.Time;
            warnings.AddRange(content.Warnings);
            records.AddRange(pager.Accept(
                content.Records, page.Next, page.Total, content.Records.Count == page.Limit));
        }

        warnings.AddRange(CheckEnd(pager, feed, options.AllowsPartial));
        return new OcpiFeed(records, time) { Warnings = [.. warnings.Distinct()] };
    }

    private static IEnumerable<FeedWarning> CheckEnd(OcpiPager pager, Uri feed, bool allowsPartial)
    {
        if (pager.Failure is { } why)
        {
            throw UserException.Failed($"{feed} {why}. Try again, or contact the feed's operator.");
        }

        if (pager.IsShort && !allowsPartial)
        {
            throw UserException.Failed(
                $"{feed} announced {pager.Total} records in X-Total-Count but stopped after "
                + $"{pager.Position}. Nothing was imported. Try again, or accept the missing "
                + "records with --allow-partial.");
        }

        string end = $"{feed.Host}: stopped after {pager.Position}";
        if (pager.EndedWithRepeat)
        {
            yield return new(
                "feed: the server repeats a page, so records may be missing", $"{end} records");
        }

        if (pager.IsShort)
        {
            yield return new(
                "feed: incomplete, accepted with --allow-partial",
                $"{end} of {pager.Total} records");
        }
    }

    /// <summary>Replaces the offset and leaves the other parameters exactly as they are.</summary>
    private static Uri WithOffset(Uri list, long offset)
    {
        IEnumerable<string> parameters = list.Query.TrimStart('?')
            .Split('&', StringSplitOptions.RemoveEmptyEntries)
            .Where(each => !each.StartsWith("offset=", StringComparison.OrdinalIgnoreCase))
            .Append(FormattableString.Invariant($"offset={offset}"));
        return new UriBuilder(list) { Query = string.Join('&', parameters) }.Uri;
    }
}
