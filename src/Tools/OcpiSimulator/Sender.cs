using System.Globalization;
using System.Text.Json.Nodes;

namespace Tomada.OcpiSimulator;

/// <summary>Serves the backend's own objects to a partner that pulls.</summary>
internal sealed class Sender(BackendContext context, Wire wire)
{
    /// <summary>Serves a page, an object, or a part of an object.</summary>
    public OcpiReply Serve(ReceivedRequest request, ObjectStore store, string[] ids)
    {
        if (request.Method != "GET")
        {
            return OcpiReply.NotAllowed();
        }

        if (ids.Length == 0)
        {
            return ServePage(request, store);
        }

        JsonObject? found = store.Find(ids[0]) is { } own ? wire.Encode(store.Kind, own) : null;
        return Receiver.Descend(found, store.Kind, ids[1..]) is { } part
            ? OcpiReply.Ok(part)
            : OcpiReply.NotFound(store.Kind == "Location" ? 2003 : 2000);
    }

    private static int? ReadCount(ReceivedRequest request, string name, int absent)
    {
        if (!request.Query.TryGetValue(name, out string? text))
        {
            return absent;
        }

        return int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int count)
            ? count
            : null;
    }

    private OcpiReply ServePage(ReceivedRequest request, ObjectStore store)
    {
        int pageSize = context.Options.PageSize;
        string? fromText = request.Query.GetValueOrDefault("date_from");
        string? toText = request.Query.GetValueOrDefault("date_to");
        DateTimeOffset? from = OcpiJson.ParseTime(fromText);
        DateTimeOffset? until = OcpiJson.ParseTime(toText);
        if (ReadCount(request, "offset", 0) is not { } offset
            || ReadCount(request, "limit", pageSize) is not ({ } limit and > 0)
            || (fromText is not null && from is null) || (toText is not null && until is null))
        {
            return context.Reject(request, "offset, limit, date_from or date_to is invalid");
        }

        if (store.Kind == "Session" && from is null)
        {
            return context.Reject(request, "date_from is required");
        }

        limit = Math.Min(limit, pageSize);
        (List<JsonObject> items, int total) = store.Page(from, until, offset, limit);
        if (context.Has(Quirks.ChangingLastUpdated))
        {
            items.SelectMany(item => item.Items("evses").Append(item)).ToList()
                .ForEach(item => context.Touch(item));
        }

        Dictionary<string, string> headers = new()
        {
            ["X-Total-Count"] = $"{total}",
            ["X-Limit"] = $"{pageSize}",
        };
        if (offset + items.Count < total && !context.Has(Quirks.NoLink))
        {
            headers["Link"] = LinkTo(request, offset + items.Count);
        }

        return OcpiReply.Ok(items.Select(item => wire.Encode(store.Kind, item)).ToJsonArray()) with
        {
            Headers = headers,
        };
    }

    private string LinkTo(ReceivedRequest request, int offset)
    {
        string role = context.Has(Quirks.BrokenLink) ? "internal" : request.Role;
        string url = context.UrlOf(Partner.PathOf([role, request.Module, .. request.Path]));
        string slash = context.Has(Quirks.TrailingSlash) ? "/" : "";
        IEnumerable<string> filters =
            from pair in request.Query
            where pair.Key != "offset"
            select $"&{Uri.EscapeDataString(pair.Key)}={Uri.EscapeDataString(pair.Value)}";
        return $"<{url}{slash}?offset={offset}{string.Concat(filters)}>; rel=\"next\"";
    }
}
