using System.Globalization;
using System.Text.Json.Nodes;
using Tomada.Node.Ocpi.Protocol;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>
/// Reads a backend's paged list. It follows <c>Link</c> headers, and continues by offset when a
/// link is missing, broken or not allowed.
/// </summary>
internal sealed class OcpiCrawler(
    OcpiPartner partner, string module, ObjectKind kind, DateTimeOffset? from, OcpiParty party,
    string[] path)
{
    // Hashes keep a list of a million cards small, and a collision only ends a repeated page.
    private readonly HashSet<long> _seen = [];
    private int _limit =
        kind == ObjectKind.Location ? OcpiLimits.PulledLocationsMax : OcpiLimits.PageSizeMax;

    private int _offset;
    private string? _link;
    private bool _ignoresLinks;

    public static async Task<string?> CrawlAsync(
        OcpiPartner partner, string module, ObjectKind kind, DateTimeOffset? from,
        Func<IReadOnlyList<JsonObject>, Task> takePage, CancellationToken ct, params string[] path)
    {
        if (!partner.Offers(module, OcpiSide.Sender))
        {
            return $"The backend does not offer the Sender interface of {module}.";
        }

        // Some backends return only the objects of the party in the routing headers.
        OcpiParty[] parties =
            [.. partner.Connection.PartiesAs(ModuleIds.RoleOf(module, OcpiSide.Sender))];
        HashSet<OcpiParty> covered = [];
        foreach (OcpiParty party in parties.Where(each => !covered.Contains(each)))
        {
            string? why = await new OcpiCrawler(partner, module, kind, from, party, path).ReadAsync(
                page =>
                {
                    List<JsonObject> own = [.. page.Where(each => IsOwn(each, parties, party))];
                    covered.UnionWith(own.Select(each => new OcpiFields(each).Party()));
                    return own.Count > 0 ? takePage(own) : Task.CompletedTask;
                },
                ct);
            if (why is not null)
            {
                return why;
            }
        }

        return null;
    }

    /// <summary>An object without a party gets the one that was asked.</summary>
    private static bool IsOwn(JsonObject item, OcpiParty[] parties, OcpiParty asked)
    {
        item["country_code"] ??= asked.CountryCode;
        item["party_id"] ??= asked.PartyId;
        return OcpiParty.From(item["country_code"]!.ToString(), item["party_id"]!.ToString())
            is { } party && parties.Contains(party);
    }

    private static long HashOf(JsonObject item)
    {
        string key = (item["id"] ?? item["uid"]) is { } id
            ? $"{item["country_code"]} {item["party_id"]} {item["type"]} {id}"
            : item.ToJsonString();
        return ((long)key.GetHashCode(StringComparison.Ordinal) << 32)
            ^ (key + "#").GetHashCode(StringComparison.Ordinal);
    }

    private async Task<string?> ReadAsync(
        Func<List<JsonObject>, Task> takePage, CancellationToken ct)
    {
        while (_offset <= OcpiLimits.PulledObjectsMax)
        {
            OcpiResponse response = await FetchAsync(ct);
            List<JsonObject> page = response.Data is JsonArray items
                ? [.. items.OfType<JsonObject>()]
                : response.Object is { Count: > 0 } single ? [single] : [];
            int added = response.IsSuccess ? page.Count(each => _seen.Add(HashOf(each))) : 0;
            if (added > 0)
            {
                (response.Data as JsonArray)?.Clear();
                _offset += page.Count;
                _link = _ignoresLinks ? null : response.Next;
                await takePage(page);
                if (response.Next is null && _offset >= response.Total)
                {
                    return null;
                }
            }
            else if (_link is not null && response.Outcome != OcpiOutcome.Unavailable)
            {
                (_link, _ignoresLinks) = (null, true);
            }
            else if (response.IsTooLarge && _limit > 1)
            {
                _limit = Math.Max(1, _limit / 10);
            }
            else if (response.Outcome == OcpiOutcome.Rejected && _offset == 0 && _limit > 100)
            {
                // Some backends reject a limit above their own, instead of lowering it.
                _limit = 100;
            }
            else
            {
                return WhyIncomplete(response, page.Count);
            }
        }

        return $"The list has more than {OcpiLimits.PulledObjectsMax} objects.";
    }

    private string? WhyIncomplete(OcpiResponse last, int repeated)
    {
        if (!last.IsSuccess)
        {
            return last.Why;
        }

        return _offset + repeated < last.Total || (repeated > 0 && _offset < last.Total)
            ? $"The backend announced {last.Total} objects, but returned only {_offset}."
            : null;
    }

    private Task<OcpiResponse> FetchAsync(CancellationToken ct)
    {
        OcpiCall call = new(HttpMethod.Get, module, OcpiSide.Sender, [.. path])
        {
            DataKind = kind,
            To = party,
            Timeout = OcpiLimits.PageTimeout,
        };
        return _link is not null ? partner.SendAsync(_link, call, ct) : partner.SendAsync(
            call with
            {
                Query =
                [
                    .. from is { } time ? [("date_from", OcpiJson.Time(time))] : call.Query,
                    ("offset", _offset.ToString(CultureInfo.InvariantCulture)),
                    ("limit", _limit.ToString(CultureInfo.InvariantCulture)),
                ],
            },
            ct);
    }
}
