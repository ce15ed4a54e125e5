namespace Tomada.Ocpp.Tests;

/// <summary>
/// What real chargers do against the specification. However odd, each keeps its connection and has
/// its answers: many repeat for ever what was answered with an error.
/// </summary>
public class QuirkTests(QuirkWorld shared) : IClassFixture<QuirkWorld>
{
    public static TheoryData<int, string> Rows()
    {
        TheoryData<int, string> rows = [];
        foreach ((int row, Quirk quirk) in Quirks.All)
        {
            rows.Add(row, quirk.Name);
        }

        return rows;
    }

    [Theory]
    [MemberData(nameof(Rows))]
    public async Task A_charger_that_is_odd_in_this_way_is_served(int row, string name)
    {
        Assert.Equal(Quirks.All[row].Name, name);
        await using QuirkCharger charger = new(shared.World, row);
        await Quirks.All[row].TryAsync(charger);
        string time = (await charger.Line.CallAsync("Heartbeat", "{}"))["currentTime"]!
            .GetValue<string>();
        Assert.Matches(@"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$", time);
    }
}
