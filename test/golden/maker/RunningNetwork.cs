using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Golden.World;

namespace Tomada.Golden;

/// <summary>
/// The program's own processes take up the three data directories, decide some blocks more, also
/// without one of them, and give out what anybody may keep of a network.
/// </summary>
internal sealed class RunningNetwork(Chain chain, string folder) : IDisposable
{
    private readonly SortedDictionary<CompanyId, RunningNode> _nodes = [];

    /// <summary>Runs it until there is something of everything.</summary>
    /// <param name="trip">A trip whose receipts are kept.</param>
    public async Task GoOnAsync(TripId trip)
    {
        foreach (CompanyId company in Founders)
        {
            _nodes[company] = Start(company);
        }

        await TogetherAsync();
        await ActAsync();
        await EnrolAsync();
        foreach (CompanyId company in Founders)
        {
            await WithoutAsync(company);
        }

        string tip;
        do
        {
            tip = await SettledAsync();
            await PublicFiles.KeepAsync(_nodes[A], trip, folder);
        }
        while (tip != await SettledAsync());

        foreach (RunningNode node in _nodes.Values)
        {
            await node.StopAsync();
        }
    }

    public void Dispose()
    {
        foreach (RunningNode node in _nodes.Values)
        {
            node.Dispose();
        }
    }

    private RunningNode Start(CompanyId company) => new(Path.Combine(folder, company.Value));

    /// <summary>Offers, a trip that its owner's node answers, and something that is
    /// refused.</summary>
    private async Task ActAsync()
    {
        foreach (CompanyId company in Founders)
        {
            await OfferAsync(company, 30);
        }

        TimeWindow window = new(
            Today.Plus(TimeSpan.FromDays(2)),
            Today.Plus(TimeSpan.FromDays(2)).Plus(TimeSpan.FromMinutes(30)));
        Require(
            await _nodes[A].SubmitAsync(Trip(Leg(chain, Evse(B, 2), window))), "Applied");
        Require(await _nodes[C].SubmitAsync(new ClosePeriod(2)), "WrongState");
    }

    private static Timestamp Today
    {
        get
        {
            long now = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
            return new Timestamp(now - (now % 86_400_000));
        }
    }

    private async Task OfferAsync(CompanyId company, int days) => Require(
        await _nodes[company].SubmitAsync(new SetEvseAvailability(
            Evse(company, 2), Availability.Available, Today.Plus(TimeSpan.FromDays(days)))),
        "Applied");

    /// <summary>A car and a station of each company, with their secrets.</summary>
    private async Task EnrolAsync()
    {
        JsonArray devices = [];
        foreach ((CompanyId company, RunningNode node) in _nodes)
        {
            foreach (string kind in (string[])["car", "station"])
            {
                devices.Add(new JsonObject
                {
                    ["company"] = company.Value,
                    ["kind"] = kind,
                    ["id"] = $"{kind}-1",
                    ["secret"] = await node.EnrolAsync(kind, $"{kind}-1"),
                });
            }
        }

        File.WriteAllText(Path.Combine(folder, "devices.json"), devices.ToJsonString());
    }

    /// <summary>
    /// The others decide without it: when it was the leader's turn, above ballot 0.
    /// </summary>
    private async Task WithoutAsync(CompanyId company)
    {
        await SettledAsync();
        await _nodes[company].StopAsync();
        _nodes[company].Dispose();
        await OfferAsync(Founders.First(each => each != company), 29);
        _nodes[company] = Start(company);
        await TogetherAsync();
    }

    private static void Require(JsonNode answer, string outcome)
    {
        if (answer["outcome"]?.ToString() != outcome)
        {
            throw new InvalidOperationException($"Not {outcome}: {answer}");
        }
    }

    private Task<JsonNode?[]> TogetherAsync() => UntilAsync(all => all.All(
        each => each?["reachable"]!.AsArray().Count == Founders.Length - 1));

    /// <summary>All at one block, and nothing waits: that block.</summary>
    private async Task<string> SettledAsync()
    {
        JsonNode?[] all = await UntilAsync(all =>
            all.Select(each => each!["tip"]!.ToString()).Distinct().Count() == 1
            && all.All(each => each!["pending"]!.GetValue<int>() == 0));
        return all[0]!["tip"]!.ToString();
    }

    private Task<JsonNode?[]> UntilAsync(Func<JsonNode?[], bool> isSo) => Eventually.UntilAsync(
        () => Task.WhenAll(_nodes.Values.Select(each => each.StatusAsync())), isSo);
}
