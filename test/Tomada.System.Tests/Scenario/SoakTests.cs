using System.Globalization;
using System.Text.RegularExpressions;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>
/// Very many devices that meet every trouble, at a node that dies again and again. It ends by what
/// was done, not by time: a slow machine takes longer.
/// </summary>
public sealed partial class SoakTests
{
    private const int Stations = 1_000;
    private const int Cars = 200;
    private const int Kills = 2;
    private const int SoakMs = 45 * 60_000;
    private const int Charges = 12_000;

    [Fact(Timeout = SoakMs)]
    public async Task What_stations_signed_is_on_the_ledger_once_whatever_dies_and_whenever()
    {
        CheckLevel.RequireLong();
        CancellationToken stop = TestContext.Current.CancellationToken;
        await using OutsideNetwork options = new() { IsSimulated = true };
        string folder = options.NewFolder();
        await using Company company = new("br-aaa", folder);
        await company.InitAsync(stop, options.InitOptions(founders: 1));
        await company.StartAsync(stop);
        string results = Path.Combine(folder, "fleet.json");
        await using OutsideProcess fleet = OutsideProcess.Tomada(
            "fleet", "--data", company.Data, "--stations", $"{Stations}", "--cars", $"{Cars}",
            "--charges", $"{Charges}", "--clock-factor", "240", "--seed", "20",
            "--folder", Path.Combine(folder, "devices"), "--json", results,
            "--trouble", "power-cut=20:2", "--trouble", "reboot=20:1", "--trouble", "offline=30:5",
            "--trouble", "fault=10:5", "--trouble", "suspend=10:5");
        for (int kill = 1; kill <= Kills; kill++)
        {
            // Early, for a line that says so comes late, and many more have ended by then.
            int ended = 1 + (Charges * (kill - 1) / Kills);
            await Eventually.WithinAsync(
                TimeSpan.FromMilliseconds(SoakMs),
                () => Task.FromResult(SessionsEnded(fleet.Output)),
                count => fleet.HasExited || count >= ended,
                $"{ended} sessions to end",
                stop);
            await Eventually.UntilAsync(
                () => company.CountAsync("tomada.mqtt.connections", stop),
                connected => fleet.HasExited || connected > Stations / 2,
                "most stations to be connected");
            Assert.False(fleet.HasExited, fleet.Output + fleet.Errors);
            await company.KillAsync();
            await company.StartAsync(stop);
        }

        Ended end = await fleet.EndAsync(stop);
        Assert.True(end.ExitCode == 0, end.Output + end.Errors);
        JsonObject[] all = [.. JsonNode.Parse(await File.ReadAllTextAsync(results, stop))!
            ["results"]!.AsArray().Select(each => each!.AsObject())];
        Assert.Equal(0, Value(all, "session-steps-lost"));
        Assert.Equal(0, Value(all, "session-steps-doubled"));
        Assert.Equal(0, Value(all, "session-steps-altered"));
        Assert.Equal(0, Value(all, "reservations-open"));
        Assert.Equal(0, Value(all, "cars-without-an-answer"));
        Assert.True(Value(all, "cars-charged") >= Charges, end.Output);
        Assert.True(Value(all, "troubles") > 0, end.Output);
        Assert.True(Value(all, "connections") >= (Kills + 2) * Stations / 2, end.Output);
    }

    private static double Value(JsonObject[] criteria, string id) =>
        Assert.Single(criteria, each => each["id"]!.GetValue<string>() == id)["measured"]!
            .GetValue<double>();

    /// <summary>As the newest line says.</summary>
    private static int SessionsEnded(string output) =>
        Progress().Matches(output) is [.., { } newest]
            ? int.Parse(newest.Groups[1].Value, NumberStyles.Number, CultureInfo.InvariantCulture)
            : 0;

    [GeneratedRegex("sessions ended ([0-9,]+) of", RegexOptions.CultureInvariant)]
    private static partial Regex Progress();
}
