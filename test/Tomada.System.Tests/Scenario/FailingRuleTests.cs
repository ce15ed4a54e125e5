using System.Net;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>
/// Three nodes run a copy of the program in which SetCreditLimit and the expiry of a trip throw.
/// </summary>
public sealed class FailingRuleTests : IAsyncDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("tomada-faulty-").FullName;
    private readonly string _faulty;
    private readonly OutsideNetwork _network;

    public FailingRuleTests()
    {
        foreach (string file in Directory.GetFiles(
            AppContext.BaseDirectory, "*", SearchOption.AllDirectories))
        {
            string copy =
                Path.Combine(_folder, Path.GetRelativePath(AppContext.BaseDirectory, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }

        File.WriteAllBytes(
            Path.Combine(_folder, $"{FaultyLedger.Project}.dll"),
            FaultyLedger.Throwing("CreditRules.Apply", "TripRules.Expire"));
        _faulty = Path.Combine(_folder, "tomada.dll");
        _network = new OutsideNetwork { Nodes = _faulty };
    }

    private Company A => _network.A;

    private Company B => _network.B;

    private Company C => _network.C;

    [Fact(Timeout = Waiting.TestMs, Explicit = true)]
    public async Task The_network_outlives_a_failing_rule_and_a_failing_deadline()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await _network.UpAsync();

        Answer failed = await B.SubmitAsync("SetCreditLimit", CreditLimit(), stop);
        Assert.Contains("a ledger rule failed", failed.Text, StringComparison.Ordinal);
        await ProblemAsync(B, "SetCreditLimit", stop);
        await B.FailsAsync("rule-failed", "", stop, "SetCreditLimit");
        Assert.True(await B.CountAsync("tomada.rule_faults kind=Transaction", stop) > 0);

        string trip = await ProposeUnansweredTripAsync(stop);
        foreach (Company company in _network.All)
        {
            await ProblemAsync(company, $"deadline TripDecision {trip}", stop);
            await company.LogsAsync("Health check rule-parked failed: Parked since block");
            Assert.Equal(HttpStatusCode.OK, (await company.GetAsync("/readyz", stop)).Status);
        }

        await C.PublishAsync("PutLocation", OutsideNetwork.SiteOf(0).LocationOf(C), stop);
        await _network.UpAsync();
        await ShowsAsync(B, "Parked since block", stop);
        await AuditAsync(stop);

        // Two members install the correction and release the work. The third is left behind.
        await A.UpdateAsync(OutsideProcess.Today, stop);
        await B.UpdateAsync(OutsideProcess.Today, stop);
        await ProblemAsync(A, "Parked since block", stop);
        await VoteForNextRulesAsync(stop);
        await Eventually.UntilAsync(
            () => A.GetAsync($"/v1/trips/{trip}", stop),
            seen => seen.Json["state"]?.GetValue<string>() == "EXPIRED",
            "the released deadline to end the trip");
        await StandsStillAsync(stop);
        Assert.DoesNotContain("Parked", await ProblemsAsync(A, stop), StringComparison.Ordinal);

        await C.UpdateAsync(OutsideProcess.Today, stop);
        await _network.OneRootAsync(stop);
        await AuditAsync(stop);

        // With the old program again, it cannot repeat its own stored blocks.
        await C.StopAsync();
        C.Program = _faulty;
        C.Launch();
        await C.RunningAsync(stop);
        await StandsStillAsync(stop);
    }

    public async ValueTask DisposeAsync()
    {
        await _network.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    private JsonObject CreditLimit() => new()
    {
        ["debtor"] = A.Id,
        ["currency"] = "BRL",
    };

    /// <summary>The trip's CPO is down until the deadline has been parked.</summary>
    private async Task<string> ProposeUnansweredTripAsync(CancellationToken stop)
    {
        await B.KillAsync();
        JsonNode tariff = (await A.ListAsync("/v1/tariffs", stop))
            .Single(each => each["id"]!.GetValue<string>() == $"{B.Id}/dc");
        JsonObject leg = new()
        {
            ["evse"] = OutsideNetwork.SiteOf(1).Evse(B, 1),
            ["window"] = Moment.Window(minutesFromNow: 120, minutes: 15),
            ["energyWh"] = 1_000,
            ["tariff"] = tariff["hash"]!.GetValue<string>(),
            ["priceCap"] = new JsonObject { ["amount"] = 1_000, ["currency"] = "BRL" },
            ["secretHash"] = new string('1', 64),
        };
        JsonObject trip = new()
        {
            ["driver"] = new string('2', 64),
            ["priority"] = "NORMAL",
            ["decideWithinMs"] = 1_000,
            ["legs"] = new JsonArray(leg),
        };
        Answer held = await A.SubmitAsync("ProposeTrip", trip, stop);
        Assert.True(held.Status == HttpStatusCode.OK, held.Text);
        await ProblemAsync(A, "Parked since block", stop);
        B.Launch();
        await B.RunningAsync(stop);
        return held.Json["id"]!.GetValue<string>();
    }

    private async Task VoteForNextRulesAsync(CancellationToken stop)
    {
        JsonNode rules = (await A.ControlAsync("/control/v1/rules", null, stop)).Json["rules"]!;
        rules["version"] = rules["version"]!.GetValue<int>() + 1;
        foreach (Company voter in (Company[])[A, B])
        {
            await voter.PublishAsync(
                "SetRules", new JsonObject { ["rules"] = rules.DeepClone() }, stop);
        }
    }

    private async Task StandsStillAsync(CancellationToken stop)
    {
        await ProblemAsync(C, "cannot repeat the decided block", stop);
        await ShowsAsync(C, "This node stopped at block", stop);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, (await C.GetAsync("/readyz", stop)).Status);
        Assert.Equal(HttpStatusCode.OK, (await C.GetAsync("/v1/network", stop)).Status);
        Answer busy = await C.SubmitAsync("SetCreditLimit", CreditLimit(), stop);
        Assert.Equal("Busy", busy.Json["end"]!.GetValue<string>());
        await Eventually.UntilAsync(
            () => C.Node.Output.Contains("This node stopped at block", StringComparison.Ordinal),
            "the standstill to be logged");
        await _network.StationsOnlineAsync(stop);
    }

    /// <summary>The program without the bugs replays the whole log.</summary>
    private async Task AuditAsync(CancellationToken stop)
    {
        long size = (await A.GetAsync("/v1/network", stop)).Json["treeSize"]!.GetValue<long>();
        await Eventually.UntilAsync(
            () => A.GetAsync("/checkpoint", stop),
            seen => seen.Text.Split('\n') is [_, var signed, ..]
                && long.TryParse(signed, out long covered) && covered >= size,
            "the newest block to be cosigned");
        string mirror = Path.Combine(_network.NewFolder(), "mirror");
        foreach (string[] command in (string[][])
            [await A.MirrorCommandAsync(mirror, stop), ["replay", mirror]])
        {
            Ended ended = await OutsideProcess.RunAsync(stop, ["audit", .. command]);
            Assert.True(ended.ExitCode == 0, $"{ended.Output}\n{ended.Errors}");
        }
    }

    private static async Task ShowsAsync(Company company, string text, CancellationToken stop)
    {
        Ended status = await company.RunAsync(stop, "network", "status");
        TestContext.Current.TestOutputHelper?.WriteLine(status.Output);
        Assert.Contains(text, status.Output, StringComparison.Ordinal);
    }

    private static async Task<string> ProblemsAsync(Company company, CancellationToken stop) =>
        (await company.StatusAsync(stop))["problems"]!.ToJsonString();

    private static Task<string> ProblemAsync(
        Company company, string text, CancellationToken stop) => Eventually.UntilAsync(
            () => ProblemsAsync(company, stop),
            seen => seen.Contains(text, StringComparison.Ordinal),
            $"{company.Id} to report '{text}'");
}
