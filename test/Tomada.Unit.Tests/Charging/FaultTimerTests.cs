using CsCheck;
using Tomada.DeviceApi;

namespace Tomada.Charging.Tests;

public class FaultTimerTests
{
    /// <summary>
    /// A scene lists statuses with their seconds: Available, Fault, Inoperative or Unknown. The
    /// results are the seconds at which a change is published.
    /// </summary>
    [Theory]
    [InlineData("F600", "10", "120")]
    [InlineData("F9 A1 F9 A600", "", "")]
    [InlineData("F130 A600", "10 310", "120 420")]
    [InlineData("F600 A600", "10 660", "120 660")]
    [InlineData("F130 U600", "10", "120")]
    [InlineData("I600", "", "120")]
    [InlineData("F5 U100 F600", "105", "225")]
    public void A_change_is_published_when_it_has_lasted(
        string scene, string station, string backend)
    {
        (char, int)[] steps =
            [.. scene.Split(' ').Select(each => (each[0], int.Parse(each[1..], null)))];

        Assert.Equal(station, string.Join(' ', Run(steps, Capabilities.Station)));
        Assert.Equal(backend, string.Join(' ', Run(steps, Capabilities.Backend)));
    }

    [Fact]
    public void A_loose_contact_causes_at_most_one_change_in_five_minutes() => Gen
        .Select(Gen.Select(Gen.Char["AFIU"], Gen.Int[1, 200]).Array[1, 40], Gen.Bool)
        .Sample((steps, isBackend) =>
        {
            List<int> changes = Run(steps, Site.Of(isBackend));
            return changes.Zip(changes.Skip(1)).All(pair => pair.Second - pair.First >= 300);
        });

    private static List<int> Run((char Status, int Seconds)[] steps, Capabilities can)
    {
        FaultTimer timer = default;
        List<int> changes = [];
        foreach ((int second, char letter) in
            steps.SelectMany(each => Enumerable.Repeat(each.Status, each.Seconds)).Index())
        {
            EvseStatus status = letter switch
            {
                'A' => EvseStatus.Available,
                'F' => EvseStatus.OUTOFORDER,
                'I' => EvseStatus.Inoperative,
                _ => EvseStatus.Unknown,
            };
            TimeSpan now = TimeSpan.FromSeconds(second);
            bool? isFault = FaultTimer.Classify(status, can);
            timer = timer.See(isFault, can, now);
            if (isFault is not null && timer.FindDueTime(changes.Count % 2 == 1, can) <= now)
            {
                timer = timer with { PublishedAt = now };
                changes.Add(second);
            }
        }

        return changes;
    }
}
