using System.Globalization;

namespace Tomada.Node.Tests.Finance.Months;

/// <summary>Four ordinary months on whole nodes, with staff who act only on notices.</summary>
public sealed class FourMonthsTests
{
    private const int FixedSeed = 1;
    private const int LongSeeds = 6;

    public static TheoryData<int> Seeds =>
        Environment.GetEnvironmentVariable("TOMADA_MONTHS_SEEDS") is { } given
            ? [.. given.Split(',').Select(each => int.Parse(each, CultureInfo.InvariantCulture))]
            : [.. Enumerable.Range(FixedSeed, CheckLevel.IsLong ? LongSeeds : 1)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Nobody_loses_money_or_drivers_and_closed_months_stay_the_same(int seed)
    {
        await using MonthsPlayer player = new(seed);
        await player.PlayAsync();
    }
}
