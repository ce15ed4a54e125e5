using Tomada.Scenario.Tests.Outside;
using static Tomada.Scenario.Tests.Outside.RecoverySteps;

namespace Tomada.Scenario.Tests;

/// <summary>Real nodes lose their quorum, and their operators follow the manual.</summary>
public sealed class LostQuorumTests : IAsyncLifetime
{
    private const int Rollback = 20;
    private const int Break = 24;

    private readonly OutsideNetwork _network = new();
    private readonly List<Company> _others = [];

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private RecoverySteps Steps => field ??= new(_network, Stop);

    private Company A => _network.A;

    private Company B => _network.B;

    private Company C => _network.C;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        foreach (Company company in _others)
        {
            await company.DisposeAsync();
        }

        await _network.DisposeAsync();
    }

    [Fact(Timeout = Waiting.TestMs, Explicit = true)]
    public async Task A_network_survives_two_restores_two_lost_members_and_the_last_ones_restore()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await _network.UpAsync();
        Submitter trips = new(_network, A, charger: 1);
        await trips.ConfirmAsync(stop);
        string trip = $"/v1/trips/{trips.Answers[0].Id}";
        string mirror = _network.NewFolder();

        await ResumeAfterTwoRestoresAsync(mirror);
        Assert.Equal("CONFIRMED", $"{(await B.GetAsync(trip, stop)).Json["state"]}");

        string digest = await ContinueAloneAsync(mirror);
        Assert.Equal("CONFIRMED", $"{(await A.GetAsync(trip, stop)).Json["state"]}");

        await RestoreFromMirrorAsync(A, mirror);
        Expect(
            await Steps.AuditAsync("replay", mirror, "--accept-break", digest), 0,
            "ACCEPTED BREAK block", "br-aaa resumed voting");
    }

    [Fact(Timeout = Waiting.TestMs, Explicit = true)]
    public async Task After_a_break_a_removed_member_must_accept_it_and_a_new_one_can_join()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await _network.UpAsync();
        await _network.SettledAsync(stop);
        Expect(
            await Steps.RecoverAsync(A, "--without", "br-bbb,br-ccc", "--yes"), 1,
            "are connected to this node", "br-bbb, br-ccc");
        Expect(
            await Steps.RecoverAsync(A, "--yes", "--timeout", "1"), 1,
            "did not finish within 1 seconds", "Waiting for br-bbb, br-ccc");
        await RejectUnrequestedBreakAsync();
        await Steps.DecideAsync(B);
        string digest = await ContinueAloneAsync(_network.NewFolder());

        await Steps.StartAsync(C);
        JsonNode stopped = await Steps.RecoveryAsync(
            C, "to see the break", seen => seen["conflict"] is not null);
        Assert.Equal(digest, $"{stopped["conflict"]!["digest"]}");
        await Steps.StatusAsync(
            C, "to report it", seen => Has(seen["health"], "recovery-conflict"));
        Expect(await Steps.RecoverAsync(C, "--accept-break", digest), 0);
        await Steps.StatusAsync(C, "to follow", seen => seen["members"]!.AsArray().Count == 1);

        Company d = Other("br-ddd");
        await Newcomer.ComeAsync(d, _network, [A], stop, digest);
        await A.OrderAsync(stop, "approve", d.Id);
        await Steps.StatusAsync(d, "to join", seen => Has(seen["members"], d.Id));
        await Steps.DecideAsync(d);
        Expect(await d.RunAsync(stop, "doctor", "--chain"), 0, "The chain is valid");
    }

    [Fact(Timeout = Waiting.TestMs, Explicit = true)]
    public async Task A_restored_sole_member_loses_blocks_only_if_its_operator_accepts_that()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        Company sole = Other("br-aaa");
        await sole.InitAsync(stop, _network.InitOptions(founders: 1));
        await Steps.StartAsync(sole);
        (string old, string whole) = (_network.NewFolder(), _network.NewFolder());
        await Steps.DecideAsync(sole);
        Expect(await Steps.MirrorAsync(sole, old), 0);
        await Steps.DecideAsync(sole);
        string backup = await Steps.BackUpAsync(sole);
        await Steps.DecideAsync(sole);
        Expect(await Steps.MirrorAsync(sole, whole), 0);
        await Steps.RestoreAsync(sole, backup);
        await Steps.StartAsync(sole);

        Expect(await Steps.RecoverAsync(sole, "--mirror", old, "--yes"), 1, "--accept-loss");
        Expect(await Steps.RecoverAsync(sole, "--mirror", _network.NewFolder()), 3, "is missing");
        await sole.KillAsync();
        await Steps.StartAsync(sole);
        Assert.Contains("Busy", (await Steps.SubmitAsync(sole)).Text, StringComparison.Ordinal);
        Expect(await Steps.RecoverAsync(sole, "--accept-loss", "--yes"), 0, "BREAK");
        await sole.KillAsync();
        await Steps.StartAsync(sole);
        await Steps.DecideAsync(sole);

        string after = _network.NewFolder();
        Expect(await Steps.MirrorAsync(sole, whole), Rollback);
        Expect(await Steps.MirrorAsync(sole, after), 0, "BREAK block");
        Expect(await Steps.AuditAsync("fsck", after), Break);
        Expect(await Steps.AuditAsync("compare", whole, after), 21, "A recovery replaced");
    }

    [Fact(Timeout = Waiting.TestMs, Explicit = true)]
    public async Task A_restored_sole_member_continues_its_log_from_shipped_blocks()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        Company sole = Other("br-aaa");
        (string events, string mirror) = (_network.NewFolder(), _network.NewFolder());
        await sole.InitAsync(stop, _network.InitOptions(founders: 1));
        JsonNode settings = JsonNode.Parse(await File.ReadAllTextAsync(sole.Configuration, stop))!;
        settings["backup"] = new JsonObject { ["shipTo"] = events };
        await File.WriteAllTextAsync(sole.Configuration, settings.ToJsonString(), stop);
        await Steps.StartAsync(sole);
        await Steps.DecideAsync(sole);
        string backup = await Steps.BackUpAsync(sole);
        long last = await Steps.DecideAsync(sole);
        Expect(await Steps.MirrorAsync(sole, mirror), 0);
        DateTimeOffset decided = TimeProvider.System.GetUtcNow();
        await Eventually.UntilAsync(
            async () => (await sole.ControlAsync("/control/v1/shipping", null, stop)).Json,
            seen => (DateTimeOffset?)seen["shippedUntil"] > decided,
            "the last block to be shipped");
        await sole.KillAsync();
        Expect(await sole.RunAsync(stop, "restore", backup, "--replace", "--events", events), 0);
        await Steps.StartAsync(sole);

        Expect(
            await Steps.RecoverAsync(sole, "--yes"), 0,
            "resume voting", $"Recovered at block {last + 1}.");
        Expect(await Steps.MirrorAsync(sole, mirror), 0, "RECOVERY block");
    }

    private static bool Has(JsonNode? list, string text) =>
        $"{list}".Contains(text, StringComparison.Ordinal);

    private Company Other(string id)
    {
        _others.Add(new Company(id, _network.NewFolder()));
        return _others[^1];
    }

    /// <summary>Two of three members restore backups that lack their newest votes.</summary>
    private async Task ResumeAfterTwoRestoresAsync(string mirror)
    {
        string[] backups = await Task.WhenAll(Steps.BackUpAsync(A), Steps.BackUpAsync(B));
        long last = await Steps.DecideAsync(C);
        string block = $"{(await C.GetAsync($"/v1/blocks/{last}", Stop)).Json["digest"]}";
        await Task.WhenAll(Steps.RestoreAsync(A, backups[0]), Steps.RestoreAsync(B, backups[1]));
        await Task.WhenAll(Steps.StartAsync(A), Steps.StartAsync(B));

        // If one command fails, the others must end too, or the test would not show why.
        Ended[] all = await Task.WhenAll(
            _network.All.Select(x => Steps.RecoverAsync(x, "--yes", "--timeout", "150")));
        Assert.All(all, each => Expect(each, 0, "resume voting", "removed nobody", "Recovered"));
        Assert.Single(all.Select(DigestIn).Distinct());

        // Without the third member, a block needs the votes of both restored ones.
        await C.KillAsync();
        await Steps.DecideAsync(B);
        Assert.Equal(block, $"{(await A.GetAsync($"/v1/blocks/{last}", Stop)).Json["digest"]}");
        Expect(await Steps.MirrorAsync(A, mirror), 0, "br-aaa, br-bbb, br-ccc resumed voting");
    }

    /// <summary>One operator scripts a resume, while the other asks for a break.</summary>
    private async Task RejectUnrequestedBreakAsync()
    {
        await using OutsideProcess asking = OutsideProcess.Tomada(
            "network", "recover", "--data", A.Data, "--without", C.Id, "--accept-loss", "--force");
        Expect(
            await Steps.RecoverAsync(B, "--without", C.Id, "--yes", "--timeout", "60"), 1,
            "a break, which you did not ask for");
        await asking.WriteAsync("n\n", Stop);
        Expect(await asking.EndAsync(Stop), 1, "The plan was not signed");
    }

    /// <summary>Two of three members are gone for good. Returns the digest of the break.</summary>
    private async Task<string> ContinueAloneAsync(string mirror)
    {
        await Task.WhenAll(
            _network.All.Skip(1).Where(x => !x.Node.HasExited).Select(x => x.KillAsync()));
        await Steps.StatusAsync(A, "to be alone", seen => seen["reachable"]!.AsArray().Count == 0);
        string[] without = ["--without", "br-bbb", "--without", "br-ccc"];
        Expect(await Steps.RecoverAsync(A, without), 1, "BREAK", "The plan was not signed");

        await using OutsideProcess asking =
            OutsideProcess.Tomada(["network", "recover", "--data", A.Data, .. without]);
        await asking.WriteAsync("y\ny\n", Stop);
        Ended recovered = await asking.EndAsync(Stop);
        Expect(recovered, 0, "removed br-bbb, br-ccc", "Recovered");
        string digest = DigestIn(recovered);
        Expect(await Steps.MirrorAsync(A, mirror), 0, "BREAK block", digest);
        Expect(await Steps.AuditAsync("fsck", mirror), Break, "without br-bbb, br-ccc", digest);

        JsonNode shown = (await A.GetAsync("/v1/network", Stop)).Json["recoveries"]!.AsArray()[^1]!;
        Assert.Equal("BREAK", $"{shown["kind"]}");
        Assert.Equal("""["br-bbb","br-ccc"]""", shown["removed"]!.ToJsonString());
        JsonNode block = (await A.GetAsync($"/v1/blocks/{shown["height"]}", Stop)).Json;
        Assert.Equal((digest, "BREAK"), ($"{block["digest"]}", $"{block["recovery"]}"));
        await Steps.DecideAsync(A);
        return digest;
    }

    /// <summary>A sole member restores a backup that is older than an auditor's mirror.</summary>
    private async Task RestoreFromMirrorAsync(Company sole, string mirror)
    {
        string backup = await Steps.BackUpAsync(sole);
        await Steps.DecideAsync(sole);
        long last = await Steps.DecideAsync(sole);
        Expect(await Steps.MirrorAsync(sole, mirror), 0);
        string partial = _network.NewFolder();
        Expect(
            await Steps.AuditAsync("mirror", $"http://{sole.Endpoints!["http"]}", "--out", partial),
            0, "withheld");
        await Steps.RestoreAsync(sole, backup);
        await Steps.StartAsync(sole);

        Answer paused = await Steps.SubmitAsync(sole);
        Assert.Contains("tomada network recover", paused.Text, StringComparison.Ordinal);
        Expect(await Steps.RecoverAsync(sole, "--yes"), 1, "--mirror", "--accept-loss");
        Expect(await Steps.RecoverAsync(sole, "--mirror", partial, "--yes"), 1, "without a token");
        Expect(
            await Steps.RecoverAsync(sole, "--mirror", mirror, "--yes"), 0,
            "Imported blocks", "resume voting");
        Assert.True(await Steps.DecideAsync(sole) > last + 1);
        Expect(await Steps.MirrorAsync(sole, mirror), 0);
    }
}
