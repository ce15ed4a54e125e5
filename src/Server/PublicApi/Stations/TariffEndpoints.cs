using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.PublicApi.Http;
using Tomada.Primitives;

namespace Tomada.Node.PublicApi.Stations;

/// <summary>Lists the current tariffs.</summary>
internal sealed class TariffEndpoints(LedgerClient ledger)
{
    public static ApiParameter[] Parameters { get; } =
    [
        new("id", typeof(string), "Only the tariffs with these comma-separated ids."),
        new("hash", typeof(string), "Only the first tariff with each of these comma-separated "
            + "hashes."),
        new("limit", typeof(int), "The most tariffs on a page. Default: no limit.")
        {
            Min = 1,
            Max = PublicApiLimits.LocationPageMax,
        },
        ApiParameter.Before,
    ];

    public Answer<PageAnswer<TariffAnswer>> List(HttpContext context)
    {
        ApiQuery query = new(context);
        TariffId[]? ids = LocationQuery.ReadList(query, "id", "company/name ids", TariffId.Parse);
        Digest[]? hashes = LocationQuery.ReadList(query, "hash", "hashes", Digest.Parse);
        TariffId? after = query.Parse<TariffId?>(
            "before", ApiQuery.CursorAllowed, text => TariffId.Parse(text));
        int limit = (int?)query.Number("limit", 1, PublicApiLimits.LocationPageMax) ?? int.MaxValue;
        LedgerState state = ledger.State;
        IEnumerable<KeyValuePair<TariffId, Digest>> found = ids is null
            ? state.TariffHashes
            : ids.Distinct().Order().Where(state.TariffHashes.ContainsKey)
                .Select(id => KeyValuePair.Create(id, state.TariffHashes[id]));
        if (hashes is not null)
        {
            found = found.Where(each => hashes.Contains(each.Value)).DistinctBy(each => each.Value);
        }

        found = found.SkipWhile(each => after is { } last && each.Key.CompareTo(last) <= 0);
        KeyValuePair<TariffId, Digest>[] page = [.. found.Take(limit)];
        return new PageAnswer<TariffAnswer>(
            page.Select(each => StationAnswers.Tariff(each.Key, each.Value, state)),
            page.Length == limit && found.Skip(limit).Any() ? page[^1].Key.ToString() : null,
            state.Size);
    }
}
