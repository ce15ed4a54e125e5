using System.Net;
using System.Text;
using Microsoft.AspNetCore.Routing;
using Tomada.Ledger;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Api.Tests.Privacy;

/// <summary>Calls every public route with every argument that could lead to a trip.</summary>
internal sealed class PublicWalk(OneCompany company, PlantedTrips planted)
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private LedgerState State => company.Desk.State;

    /// <summary>Returns all that each route responds, by its pattern.</summary>
    public async Task<Dictionary<string, byte[]>> ReadAsync(string? token)
    {
        await company.Log.CosignedAsync(State.Size - 1, Timeout.InfiniteTimeSpan, Stop);
        Dictionary<string, byte[]> responses = [];
        foreach (RouteEndpoint route in company.Host.Routes.OfType<RouteEndpoint>())
        {
            string pattern = route.RoutePattern.RawText!;
            List<byte> all = [];
            foreach (string path in PathsOf(pattern, route.Metadata.GetMetadata<Audience>()))
            {
                all.AddRange(await GetAsync(path, token));
            }

            responses[pattern] = [.. all];
        }

        return responses;
    }

    private static IEnumerable<long> Range(long from, long until) =>
        Enumerable.Range((int)from, (int)(until - from)).Select(each => (long)each);

    private static IEnumerable<string> Fill<T>(string pattern, IEnumerable<T> values) =>
        values.Select(each => pattern[..pattern.IndexOf('{', StringComparison.Ordinal)]
            + each + pattern[(pattern.LastIndexOf('}') + 1)..]);

    private async Task<byte[]> GetAsync(string path, string? token)
    {
        HttpStatusCode status = default;
        byte[] body = [];
        await Eventually.UntilAsync(async () =>
        {
            using HttpRequestMessage request = new(HttpMethod.Get, path);
            request.Headers.Authorization = token is null ? null : new("Bearer", token);
            using HttpResponseMessage response = await company.Client.SendAsync(request, false);
            status = response.StatusCode;
            body = path.StartsWith("/v1/events", StringComparison.Ordinal)
                ? await ReadEventsAsync(response)
                : await response.Content.ReadAsByteArrayAsync(Stop);
            return status != HttpStatusCode.ServiceUnavailable || path == "/readyz";
        });
        Assert.True(status != HttpStatusCode.InternalServerError, path);
        string text = Encoding.Latin1.GetString(body);
        return text.StartsWith("c2sp.org/tlog-proof", StringComparison.Ordinal)
            ? Convert.FromBase64String(text.Split('\n')[1]["extra ".Length..])
            : body;
    }

    private async Task<byte[]> ReadEventsAsync(HttpResponseMessage response)
    {
        using StreamReader lines = new(await response.Content.ReadAsStreamAsync(Stop));
        StringBuilder text = new();
        for (long left = State.Height; left > 0;)
        {
            string line = (await lines.ReadLineAsync(Stop))!;
            text.Append(line);
            left -= line.Contains("\"stateRoot\"", StringComparison.Ordinal) ? 1 : 0;
        }

        return Encoding.UTF8.GetBytes(text.ToString());
    }

    /// <summary>A route that is not listed here fails the test.</summary>
    private IEnumerable<string> PathsOf(string pattern, Audience? audience)
    {
        IEnumerable<long> heights = Range(1, State.Height + 1);
        IEnumerable<SessionId> sessions = planted.Trips.Select(id => new SessionId(new(id, 1), 1));
        return pattern switch
        {
            "/v1/blocks" or "/v1/trips" or "/v1/cdrs" or "/v1/settlements" =>
                [$"{pattern}?limit=100"],
            "/v1/transactions" => [$"{pattern}?limit=100", $"{pattern}?outcome=REFUSED"],
            "/v1/blocks/{height}" or "/v1/blocks/{height}/certificate"
                or "/v1/blocks/{height}/votes" or "/v1/follow/pruned/{height}" =>
                Fill(pattern, heights),
            "/v1/transactions/{id}" or "/v1/transactions/{id}/receipt" => Fill(
                pattern,
                heights.SelectMany(at => BlockView.Of(company.Store.Chain.ReadBlock(at)!).Entries)
                    .Select(entry => entry.Transaction?.Id).OfType<TransactionId>()),
            "/v1/trips/{id}" or "/v1/trips/{id}/receipt" or "/v1/archive/{**id}" =>
                Fill(pattern, planted.Trips),
            "/v1/sessions/{**id}" or "/v1/cdrs/{**id}" => Fill(pattern, sessions),
            "/v1/waiting" => [pattern, .. planted.Evses.Select(evse => $"{pattern}?evse={evse}")],
            "/v1/settlements/{period}" or "/v1/settlements/{period}/items" =>
                Fill(pattern, Range(1, 4)),
            "/v1/log/{index}/receipt" => Fill(pattern, Range(0, State.Size)),
            "/tile/{**path}" => Range(1, State.Size + 1).Select(n => $"/tile/entries/000.p/{n}"),
            "/v1/state" => ListRecords().Select(each =>
                $"{pattern}?table={each.Table}&key={Uri.EscapeDataString(each.Key)}"),
            "/v1/state/{path}" => Fill(pattern, ListRecords().Select(each => each.Path)),
            "/v1/events" => [$"{pattern}?from=0"],
            "/v1/follow/blocks" => heights.Select(height => $"{pattern}?from={height}"),
            "/v1/follow/headers" => [$"{pattern}?from=1&to={State.Height}"],
            "/v1/follow/snapshot/{height}/{part}" =>
                Fill(pattern, heights.Select(height => $"{height}/0")),
            "/v1/follow/archive/{batch}/{from}" => Fill(pattern, Range(1, 9).Select(n => $"{n}/0")),
            "/v1/follow/snapshot" or "/v1/log/readable" or "/v1/consensus" or "/v1/evidence"
                or "/v1/governance/proposals" or "/v1/statistics" or "/v1/export/statistics.csv"
                or "/v1/export/transactions.csv" or "/v1/export/transactions.jsonl"
                or "/v1/export/transactions.parquet" or "/v1/export/transactions/manifest" =>
                [pattern],
            "/v1/evidence/{id}" or "/v1/governance/proposals/{id}" => Fill(pattern, planted.Trips),

            // RestrictedAuditTests lists the open routes, and searches them on a whole node.
            _ when audience == Audience.Everyone => [pattern],
            _ => throw new InvalidOperationException(
                $"Add {pattern} to {nameof(PublicWalk)}, with the arguments that can name a trip."),
        };
    }

    private IEnumerable<(string Table, string Key, Digest Path)> ListRecords()
    {
        List<string> keys = [.. planted.Evses.Select(each => $"{each}"), "0", "1"];
        foreach (TripId id in planted.Trips)
        {
            keys.AddRange(
                $"{id}", $"{id}/1", $"{id}/2", $"{id}/1/1",
                $$"""{"kind":"LEG_UNUSED","id":"{{id}}/2"}""");
        }

        foreach (Table table in Tables.All.Where(each => each.IsProven))
        {
            foreach (string key in keys)
            {
                if (table.TryPathOf(key, out Digest path))
                {
                    yield return (table.Name, key, path);
                }
            }
        }
    }
}
