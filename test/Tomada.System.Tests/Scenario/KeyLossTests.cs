using System.Diagnostics;
using System.Net;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>
/// br-bbb keeps its id and its business after its keys are stolen or lost, by the steps in
/// docs/how-to/keys.md.
/// </summary>
public sealed class KeyLossTests : IAsyncLifetime
{
    private readonly OutsideNetwork _network = new();
    private readonly Company _second;

    public KeyLossTests() => _second = new Company("br-bbb", _network.NewFolder());

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private Company A => _network.A;

    private Company B => _network.B;

    private Company C => _network.C;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await _second.DisposeAsync();
        await _network.DisposeAsync();
    }

    [Fact(Timeout = Waiting.TestMs, Explicit = true)]
    public async Task A_copy_cannot_take_the_company_unnoticed_and_a_vote_gives_it_back()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await _network.UpAsync();
        Submitter trips = new(_network, A, charger: 1);
        await trips.ConfirmAsync(stop);
        string original = await IdentityAsync();

        // The copy announces its key. Every member reports it, and the owner cancels it.
        await B.KillAsync();
        Company copy = CopyOf(B);
        await StartAsync(copy);
        Assert.Contains("takes effect in 1d", await RunAsync(copy, "keys", "rotate", "identity"));
        await LoggedAsync("key-change-pending failed: br-bbb announced the new identity key", A, C);
        await copy.KillAsync();
        await StartAsync(B);
        await LoggedAsync("If you did not request this, run 'tomada keys cancel'", B);
        await RunAsync(B, "keys", "cancel");
        await LoggedAsync("key-change-pending passes again", A, C);
        Assert.Equal(original, await IdentityAsync());

        // The second time, the copy fences the owner off, and nobody reacts within the delay.
        await KeyDelay.ShortenAsync([A, C], stop);
        await StartAsync(copy);
        Assert.Equal(3, (await B.Node.EndAsync(stop)).ExitCode);
        await RunAsync(copy, "keys", "rotate", "identity");
        await LoggedAsync("The keys of br-bbb changed in block", A, C);

        (string request, string key) = await ReplaceAsync(B);
        await RejectedAsync("Anyone could have created", A, "network", "approve-keys", request);
        await RejectedAsync(
            "is not the key in this request",
            A, "network", "approve-keys", request, "--identity-key", original);
        await A.OrderAsync(stop, "approve-keys", request, "--identity-key", key);
        Assert.Contains(
            "ReplaceKeys br-bbb: 1 of 2 votes", await RunAsync(A, "network", "proposals"));
        await C.OrderAsync(stop, "approve-keys", request, "--identity-key", key);
        Assert.Contains(key, await RunAsync(B, "keys", "switch"));

        // The copy is still running, and loses its place to the owner.
        B.Launch();
        await ConnectedAsync(B);
        Assert.Equal(key, await IdentityAsync());
        Answer earlier = await B.GetAsync($"/v1/trips/{trips.Answers[0].Id}", stop);
        Assert.Equal("CONFIRMED", earlier.Json["state"]!.GetValue<string>());
        await _network.UpAsync();
        await C.KillAsync();
        await trips.ConfirmAsync(stop);
        await AuditAsync();
    }

    [Fact(Timeout = Waiting.TestMs, Explicit = true)]
    public async Task A_node_restored_with_replaced_keys_is_reported_and_the_printed_steps_fix_it()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        RecoverySteps steps = new(_network, stop);
        await _network.UpAsync();
        string backup = await steps.BackUpAsync(B);
        await B.KillAsync();
        (string request, string key) = await ReplaceAsync(B);
        await A.OrderAsync(stop, "approve-keys", request, "--identity-key", key);
        await C.OrderAsync(stop, "approve-keys", request, "--identity-key", key);
        await RunAsync(B, "keys", "switch");

        Ended restored = await B.RunAsync(stop, "restore", backup, "--replace");
        RecoverySteps.Expect(restored, 0, "the restored identity key differs");
        B.Launch();
        await B.RunningAsync(stop);
        await B.FailsAsync("keys-outdated", "", stop, "copy the newer keys");
        await B.AssertNotReadyAsync("keys-outdated", stop);
        await A.FailsAsync("member-not-voting", B.Id, stop, "outdated identity key");
        await C.KillAsync();
        await A.FailsAsync("no-quorum", "", stop, "br-bbb uses an outdated identity key");

        await B.KillAsync();
        C.Launch();
        IEnumerable<string> commands = restored.Errors.Split('\n')
            .SkipWhile(line => !line.StartsWith("Warning:", StringComparison.Ordinal))
            .Where(line => line.StartsWith(' '));
        using Process shell = Process.Start("bash", ["-ec", string.Join('\n', commands)]);
        await shell.WaitForExitAsync(stop);
        Assert.Equal(0, shell.ExitCode);
        B.Launch();
        await ConnectedAsync(B);
        await LoggedAsync("Requested a new voting key: applied", B);
        await A.HealthyAsync(stop);
        await C.KillAsync();
        await steps.DecideAsync(B);
    }

    [Fact(Timeout = Waiting.TestMs, Explicit = true)]
    public async Task The_recovery_key_replaces_the_keys_of_a_running_node_and_of_a_lost_one()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await _network.UpAsync();
        await KeyDelay.ShortenAsync([A, C], stop);
        string first = Path.Combine(_network.NewFolder(), "first.recovery");
        string safe = Path.Combine(_network.NewFolder(), "second.recovery");
        string[] create = ["keys", "create-recovery-key", "--out"];
        await RejectedAsync("inside the data directory", B, [.. create, $"{B.Data}/recovery"]);
        await RunAsync(B, [.. create, first]);
        await LoggedAsync("the recovery key is now", A, B);
        await RejectedAsync("never overwritten", B, [.. create, first]);
        await RejectedAsync("not signed with the current recovery key", B, [.. create, safe]);
        await RunAsync(B, [.. create, safe, "--recovery-key", first]);
        await RejectedAsync("br-bbb, not of br-aaa", A, "keys", "replace", "--recovery-key", safe);

        (string outdated, _) = await ReplaceAsync(B, "--recovery-key", first);
        await RejectedAsync("current recovery key", A, "network", "approve-keys", outdated);
        await RejectedAsync("Stop the node", B, "keys", "switch");
        (string request, string key) = await ReplaceAsync(B, "--recovery-key", safe);
        await A.OrderAsync(stop, "approve-keys", request);
        await LoggedAsync("Restarting services to use it", B);
        Assert.Contains(key, await RunAsync(B, "keys", "show"));
        await ConnectedAsync(B);

        // The machine is gone, and there is no backup.
        await B.KillAsync();
        await _second.InitAsync(stop, _network.InitOptions(founders: 3));
        (request, key) = await ReplaceAsync(_second, "--recovery-key", safe);
        await C.OrderAsync(stop, "approve-keys", request);
        await RunAsync(_second, "keys", "switch");
        _second.Launch();
        string invitation = (await RunAsync(A, "network", "invite")).Trim();
        await Eventually.UntilAsync(
            () => _second.Endpoints?["control"] is not null, "the new node to start");
        await _second.OrderAsync(stop, "join", invitation);
        await ConnectedAsync(_second);
        Assert.Equal(key, await IdentityAsync());

        await C.KillAsync();
        await _second.PublishAsync(
            "SetEvseAvailability", OutsideNetwork.SiteOf(1).OfferOf(_second, 2), stop);
        await AuditAsync();
    }

    [Fact(Timeout = Waiting.TestMs, Explicit = true)]
    public async Task A_suspended_company_that_lost_its_keys_gets_new_ones_and_returns()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await _network.UpAsync();
        await B.KillAsync();
        File.Delete(Path.Combine(B.Data, "keys", "identity.seed"));
        await RejectedAsync("tomada keys replace", B, "node");
        (string request, string key) = await ReplaceAsync(B);
        await A.OrderAsync(stop, "suspend", "br-bbb");
        await C.OrderAsync(stop, "suspend", "br-bbb");
        await StatusAsync("SUSPENDED");

        await A.OrderAsync(stop, "approve-keys", request, "--identity-key", key);
        await C.OrderAsync(stop, "approve-keys", request, "--identity-key", key);
        await RunAsync(B, "keys", "switch");
        await StartAsync(B);
        await A.OrderAsync(stop, "approve", "br-bbb");
        await C.OrderAsync(stop, "approve", "br-bbb");
        await StatusAsync("MEMBER");
        await _network.UpAsync();
        await new Submitter(_network, A, charger: 1).ConfirmAsync(stop);
        await AuditAsync();
    }

    private static async Task<string> RunAsync(Company company, params string[] command)
    {
        Ended ended = await company.RunAsync(Stop, command);
        Assert.True(ended.ExitCode == 0, $"{ended.Output}\n{ended.Errors}");
        return ended.Output;
    }

    private static async Task RejectedAsync(string why, Company company, params string[] command)
    {
        Ended ended = await company.RunAsync(Stop, command);
        Assert.NotEqual(0, ended.ExitCode);
        Assert.Contains(why, (ended.Output + ended.Errors).ReplaceLineEndings(" "));
    }

    private static async Task<(string Request, string Key)> ReplaceAsync(
        Company company, params string[] options)
    {
        const string Label = "Identity key: ";
        Ended ended = await company.RunAsync(Stop, ["keys", "replace", .. options]);
        Assert.True(ended.ExitCode == 0, ended.Errors);
        return (ended.Output.Trim(), ended.Errors.Split(Label)[1].Split('\n')[0].Trim());
    }

    private async Task ConnectedAsync(Company company)
    {
        long height = (await A.StatusAsync(Stop))["height"]!.GetValue<long>();
        await company.RunningAsync(Stop);
        await Eventually.UntilAsync(
            () => company.StatusAsync(Stop),
            seen => seen["reachable"]!.AsArray().Count == 2
                && seen["height"]!.GetValue<long>() >= height,
            $"{company.Id} to connect and catch up");
    }

    private static Task LoggedAsync(string text, params Company[] companies) =>
        Eventually.UntilAsync(
            () => companies.All(each => each.Node.Output.Contains(text, StringComparison.Ordinal)),
            $"the logs to contain '{text}'");

    /// <summary>Starts a node as the newest copy of its company.</summary>
    private async Task StartAsync(Company company)
    {
        File.Delete(Path.Combine(company.Data, "instance.json"));
        company.Launch();
        await ConnectedAsync(company);
    }

    private Company CopyOf(Company stopped)
    {
        foreach (string file in Directory.GetFiles(stopped.Data, "*", SearchOption.AllDirectories))
        {
            string copy = Path.Combine(_second.Data, Path.GetRelativePath(stopped.Data, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }

        _second.ChangePorts();
        return _second;
    }

    private async Task<string> IdentityAsync() =>
        (await A.GetAsync("/v1/companies/br-bbb", Stop)).Json["identityKey"]!.GetValue<string>();

    private Task<Answer> StatusAsync(string status) => Eventually.UntilAsync(
        () => A.GetAsync("/v1/companies/br-bbb", Stop),
        seen => seen.Json["status"]!.GetValue<string>() == status,
        $"br-bbb to be {status}");

    /// <summary>Replays the public log, which is signed with old and new keys.</summary>
    private async Task AuditAsync()
    {
        long size = (await A.GetAsync("/v1/network", Stop)).Json["treeSize"]!.GetValue<long>();
        await Eventually.UntilAsync(
            () => A.GetAsync("/checkpoint", Stop),
            seen => seen.Status == HttpStatusCode.OK && seen.Text.Split('\n') is [_, var signed, ..]
                && long.TryParse(signed, out long covered) && covered >= size,
            "the newest block to be cosigned");
        string mirror = Path.Combine(_network.NewFolder(), "mirror");
        foreach (string[] command in (string[][])
            [await A.MirrorCommandAsync(mirror, Stop), ["replay", mirror]])
        {
            Ended ended = await OutsideProcess.RunAsync(Stop, ["audit", .. command]);
            Assert.True(ended.ExitCode == 0, $"{ended.Output}\n{ended.Errors}");
        }
    }
}
