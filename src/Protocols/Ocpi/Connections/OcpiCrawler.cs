using System.Globalization;
using System.Text.Json.Nodes;
using Tomada.Import.Ocpi;
using Tomada.Node.Ocpi.Protocol;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>Reads a backend's list, with the requests that the pager chooses.</summary>
internal sealed class OcpiCrawler(
    OcpiPartner partner, string module, ObjectKind kind, DateTimeOffset? from, OcpiParty party,
    string[] path)
{
    private readonly OcpiPager _pager = new();
    private int _limit =
        kind == ObjectKind.Location ? OcpiLimits.PulledLocationsMax : OcpiLimits.PageSizeMax;

    /// <summary>Why a pull fails that has reached its limit of pages or time.</summary>
    public static string Endless { get; } = FormattableString.Invariant(
        $"The list did not end within {OcpiLimits.PullPagesMax} pages or ")
        + FormattableString.Invariant($"{OcpiLimits.PullTimeMax.TotalHours} hours.");

    public static async Task<string?> CrawlAsync(
        OcpiPartner partner, string module, ObjectKind kind, DateTimeOffset? from,
        Func<IReadOnlyList<JsonObject>, Task> takePage, CancellationToken ct, params string[] path)
    {
        (long started, int pages) = (partner.Clock.GetTimestamp(), 0);
        if (!partner.Offers(module, OcpiSide.Sender))
        {
            return $"The backend does not offer the Sender interface of {module}.";
        }

        OcpiConnection connection = partner.Connection;
        if (connection.IsGireve && module == ModuleIds.Tokens)
        {
            // An empty list lets the tokens that the node has learned from taps expire.
            return null;
        }

        // Some backends return only the objects of the party in the routing headers.
        OcpiRole? role = ModuleIds.RoleOf(module, OcpiSide.Sender);
        OcpiParty[] parties = [.. connection.PartiesAs(role)];
        HashSet<OcpiParty> covered = [];
        foreach (OcpiParty party in parties.Where(each => !covered.Contains(each)))
        {
            string? why = await new OcpiCrawler(partner, module, kind, from, party, path).ReadAsync(
                page =>
                {
                    List<JsonObject> own = [.. page.Where(x => IsOwn(x, connection, role, party))];
                    covered.UnionWith(own.Select(each => new OcpiFields(each).Party()));
                    return own.Count > 0 ? takePage(own) : Task.CompletedTask;
                },
                () => ++pages <= OcpiLimits.PullPagesMax
                    && partner.Clock.GetElapsedTime(started) < OcpiLimits.PullTimeMax,
                ct);
            if (why is not null)
            {
                return why;
            }
        }

        return null;
    }

    /// <summary>An object without a party gets the one that was asked.</summary>
    private static bool IsOwn(
        JsonObject item, OcpiConnection connection, OcpiRole? role, OcpiParty asked)
    {
        asked = connection.HubParty is null ? asked : RequestParties.OfToken(item) ?? asked;
        item["country_code"] ??= asked.CountryCode;
        item["party_id"] ??= asked.PartyId;
        return OcpiParty.From(item["country_code"]!.ToString(), item["party_id"]!.ToString())
            is { } party && connection.ActsFor(party, role);
    }

    private async Task<string?> ReadAsync(
        Func<List<JsonObject>, Task> takePage, Func<bool> mayRequest, CancellationToken ct)
    {
        while (!_pager.IsDone)
        {
            if (!mayRequest())
            {
                return Endless;
            }

            OcpiResponse response = await FetchAsync(ct);
            if (response.IsSuccess)
            {
                await takePage(Accept(response));
            }
            else if (!TryOtherRequest(response))
            {
                return response.Why;
            }
        }

        if (_pager.Failure is { } why)
        {
            return $"The list {why}.";
        }

        return _pager.IsShort
            ? $"The backend announced {_pager.Total} objects, but returned only {_pager.Position}."
            : null;
    }

    private List<JsonObject> Accept(OcpiResponse response)
    {
        List<JsonNode?> page = response.Data is JsonArray items
            ? [.. items]
            : response.Object is { Count: > 0 } single ? [single] : [];
        (response.Data as JsonArray)?.Clear();

        // Some backends send a link with every page, also after the end of the list.
        Uri? next = page.Count > 0 && response.Next is { } link ? new Uri(link) : null;
        page = _pager.Accept(page, next, response.Total, mayHaveMore: true);
        return [.. page.OfType<JsonObject>()];
    }

    private bool TryOtherRequest(OcpiResponse failed)
    {
        if (failed.IsTooLarge && _pager.Link is null && _limit > 1)
        {
            _limit = Math.Max(1, _limit / 10);
            return true;
        }

        if (failed.Outcome == OcpiOutcome.Rejected && _pager.Position == 0 && _limit > 100)
        {
            // Some backends reject a limit above their own, instead of lowering it.
            _limit = 100;
            return true;
        }

        return failed.Outcome != OcpiOutcome.Unavailable && _pager.TryOtherRequest();
    }

    private Task<OcpiResponse> FetchAsync(CancellationToken ct)
    {
        OcpiCall call = new(HttpMethod.Get, module, OcpiSide.Sender, [.. path])
        {
            DataKind = kind,
            To = party,
            Timeout = OcpiLimits.PageTimeout,
        };
        if (_pager.Link is { } link)
        {
            return partner.SendAsync(link.AbsoluteUri, call, ct);
        }

        return partner.SendAsync(
            call with
            {
                Query =
                [
                    .. from is { } time ? [("date_from", OcpiJson.Time(time))] : call.Query,
                    ("offset", _pager.Offset.ToString(CultureInfo.InvariantCulture)),
                    ("limit", _limit.ToString(CultureInfo.InvariantCulture)),
                ],
            },
            ct);
    }
}
