using System.Security.Cryptography;
using System.Text.RegularExpressions;

namespace Tomada.Scenario.Tests.Outside;

/// <summary>
/// All that follows from a stop which C cannot keep for a driver of A: another stop in its place,
/// one story of both, a dispute about the penalty, and a driver who wants to be forgotten.
/// </summary>
internal static class BrokenStop
{
    private const string Car = "stranded";
    private const int MinutesAhead = 3 * 24 * 60;

    public static async Task ToItsEndAsync(OutsideNetwork network, CancellationToken stop)
    {
        (string broken, string instead) = await ReplacedAsync(network, stop);
        await ToldAsync(network, broken, instead, stop);
        await DisputedAsync(network, $"{broken}/1", stop);
        await ErasedAsync(network.A, stop);
    }

    private static async Task<(string Broken, string Instead)> ReplacedAsync(
        OutsideNetwork network, CancellationToken stop)
    {
        DriverCar car = await DriverCar.EnrolAsync(network, network.A, Car, stop);
        string evse = OutsideNetwork.SiteOf(2).Evse(network.C, 1);
        JsonObject window = Moment.Window(MinutesAhead, 60);
        ScriptEnded ended = await car.ScriptAsync(
            [
                $"reserve --leg {evse},{window["from"]},{window["until"]},20000",
                "wait instead = yes",
                "take",
                "expect state = CONFIRMED",
                "expect instead = no",
                "cancel",
            ],
            _ => BreakAsync(network.C, evse, (string)window["from"]!, stop),
            stop);
        ended.Passed();
        return (
            (string)ended.Results[0]!["body"]!["trip"]!,
            (string)ended.Results[2]!["body"]!["trip"]!);
    }

    private static async Task BreakAsync(
        Company owner, string evse, string from, CancellationToken stop)
    {
        JsonNode trip = (await Eventually.UntilAsync(
            async () => (await owner.ListAsync("/v1/trips", stop)).Find(each =>
                (string?)each["legs"]![0]!["window"]!["from"] == from),
            each => (string?)each?["state"] == "CONFIRMED",
            $"the stop at {evse} to be confirmed"))!;
        JsonObject said = new()
        {
            ["leg"] = $"{trip["id"]}/1",
            ["evse"] = evse,
            ["reason"] = "FAULTED",
            ["at"] = (string?)trip["proposedAt"],
        };
        await owner.PublishAsync("BreakLeg", new JsonObject { ["break"] = said }, stop);
    }

    /// <summary>Whichever of the two trips one knows, a company that is no party tells both.
    /// </summary>
    private static async Task ToldAsync(
        OutsideNetwork network, string broken, string instead, CancellationToken stop)
    {
        await network.SettledAsync(stop);
        string story = await PassedAsync(network.B, ["trip", "explain", broken], stop);
        Assert.Equal(story, await PassedAsync(network.B, ["trip", "explain", instead], stop));
        Assert.Matches(
            "br-ccc could not honor it because the station had a fault, and owes 8.36 BRL as a "
            + @"penalty\. A later trip replaced it\..*one stop to replace an earlier trip.*"
            + @"canceled in time.*In total, Company br-aaa gets 8\.36 BRL in penalties",
            Regex.Replace(story, @"\s+", " "));
    }

    private static async Task DisputedAsync(
        OutsideNetwork network, string leg, CancellationToken stop)
    {
        string folder = network.NewFolder();
        (string file, string box, string read) = (
            Path.Combine(folder, "log.txt"), Path.Combine(folder, "log.sealed"),
            Path.Combine(folder, "read.txt"));
        byte[] shown = "the driver's own cable burnt the plug"u8.ToArray();
        string hash = Convert.ToHexStringLower(SHA256.HashData(shown));
        string[] seal = ["company", "seal-evidence", file, "--to", network.A.Id, "--out", box];
        string[] open = ["company", "open-evidence", box, "--session", leg, "--out", read];
        await File.WriteAllBytesAsync(file, shown, stop);
        Assert.Contains(hash, await PassedAsync(network.C, seal, stop), StringComparison.Ordinal);
        await FailedAsync(network.A, open, "no dispute", stop);

        JsonObject dispute = new()
        {
            ["session"] = leg,
            ["reason"] = "OTHER_SIDE",
            ["evidence"] = hash,
            ["admitted"] = new JsonObject { ["amount"] = 0, ["currency"] = "BRL" },
        };
        await network.C.PublishAsync("DisputeCdr", dispute, stop);
        await network.SettledAsync(stop);
        await FailedAsync(network.B, open, "not sealed for your current", stop);
        Assert.Contains(
            $"that {network.C.Id} recorded", await PassedAsync(network.A, open, stop),
            StringComparison.Ordinal);
        Assert.Equal(shown, await File.ReadAllBytesAsync(read, stop));

        File.Delete(read);
        await File.AppendAllTextAsync(file, ", twice", stop);
        await PassedAsync(network.C, seal, stop);
        await FailedAsync(network.A, open, "neither", stop);
        Assert.False(File.Exists(read));
    }

    private static async Task ErasedAsync(Company home, CancellationToken stop)
    {
        string trips = $"/control/v1/cars/{Car}/trips";
        string[] erase = ["device", "erase", $"car/{Car}"];
        await FailedAsync(home, erase, "revoke it first", stop);
        await PassedAsync(home, ["device", "revoke", $"car/{Car}"], stop);
        Assert.Equal(2, (await home.ControlAsync(trips, null, stop)).Json.AsArray().Count);
        await PassedAsync(home, erase, stop);
        Assert.Empty((await home.ControlAsync(trips, null, stop)).Json.AsArray());
    }

    private static async Task<string> PassedAsync(
        Company company, string[] command, CancellationToken stop)
    {
        Ended ended = await company.RunAsync(stop, command);
        Assert.True(ended.ExitCode == 0, ended.ToString());
        return ended.Output;
    }

    private static async Task FailedAsync(
        Company company, string[] command, string why, CancellationToken stop)
    {
        Ended ended = await company.RunAsync(stop, command);
        Assert.True(ended.ExitCode == 1, ended.ToString());
        Assert.Contains(why, ended.Errors, StringComparison.Ordinal);
    }
}
