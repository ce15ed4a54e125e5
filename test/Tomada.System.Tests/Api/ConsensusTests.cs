using System.Text.Json;
using Tomada.Api.Public;
using Tomada.Node.Chain;
using Tomada.Node.PublicApi.Network;

namespace Tomada.Api.Tests;

/// <summary>Who takes part in deciding, and how long that takes.</summary>
[Collection(nameof(SharedCompany))]
public sealed class ConsensusTests(OneCompany company)
{
    [Fact]
    public async Task The_company_that_answers_is_here_and_its_transactions_are_counted()
    {
        await company.AddBlockAsync();
        JsonElement answer = await company.Client.ReadAsync("/v1/consensus");
        Assert.True(answer.GetProperty("height").GetInt64() > 0);
        JsonElement member = Assert.Single(
            answer.GetProperty("members").EnumerateArray().ToArray());
        Assert.Equal("br-abc", member.GetProperty("company").GetString());
        Assert.True(member.GetProperty("here").GetBoolean());
        Assert.False(member.TryGetProperty("since", out _));
        JsonElement decisions = answer.GetProperty("decisions");
        Assert.True(decisions.GetProperty("count").GetInt32() > 0);
        Assert.Equal(
            decisions.GetProperty("count").GetInt32(),
            decisions.GetProperty("took").EnumerateArray()
                .Sum(each => each.GetProperty("count").GetInt32()));
        Assert.True(decisions.GetProperty("p50Ms").GetInt32()
            <= decisions.GetProperty("p99Ms").GetInt32());
    }

    [Fact]
    public void A_share_is_told_by_the_length_that_it_kept_within()
    {
        int[] counts = new int[DecisionTimes.LongestMs.Length];
        DecisionsAnswer none = ConsensusEndpoints.DecisionsOf(counts);
        Assert.Equal((0, null, null), (none.Count, none.P50Ms, none.P99Ms));
        Assert.Empty(none.Took);

        counts[At(20)] = 96;
        counts[At(250)] = 3;
        counts[At(3_000)] = 1;
        DecisionsAnswer some = ConsensusEndpoints.DecisionsOf(counts);
        Assert.Equal((100, 20, 20, 250), (some.Count, some.P50Ms, some.P95Ms, some.P99Ms));
        Assert.Equal(
            [new(15, 20, 96), new(200, 250, 3), new(2_500, 3_000, 1)], some.Took);
    }

    private static int At(int longestMs) => DecisionTimes.LongestMs.IndexOf(longestMs);
}
