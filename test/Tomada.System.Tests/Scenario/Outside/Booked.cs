namespace Tomada.Scenario.Tests.Outside;

/// <summary>What is owed, every charge, and where a car was: a command each.</summary>
internal static class Booked
{
    public static async Task ByCommandsAsync(
        Company home, Company owner, string trip, CancellationToken stop)
    {
        await Eventually.UntilAsync(
            async () => (await home.RunAsync(
                stop, "company", "cdrs", "--state", "accepted", "--csv", "-")).Output,
            csv => csv.Trim().Split('\n').Length == 4,
            "every charge to be accepted");
        Ended one = await home.RunAsync(
            stop, "company", "cdrs", "--with", owner.Id, "--until", "2000-01-01", "--csv", "-");
        Assert.Single(one.Output.Trim().Split('\n'));
        Ended money = await home.RunAsync(stop, "company", "money");
        Assert.Contains($"({home.Id}) owes", money.Output, StringComparison.Ordinal);
        Assert.Contains($"({home.Id}) would pay", money.Output, StringComparison.Ordinal);
        Ended journey = await home.RunAsync(stop, "trip", "journey", "scripted");
        Assert.Contains($"Trip {trip}: COMPLETED", journey.Output, StringComparison.Ordinal);
        Assert.Contains("Billed: ", journey.Output, StringComparison.Ordinal);
        Ended unknown = await home.RunAsync(stop, "trip", "journey", "nobody");
        Assert.Equal(1, unknown.ExitCode);
    }
}
