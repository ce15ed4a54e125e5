using System.Text.RegularExpressions;

namespace Tomada.Scenario.Tests.Outside;

/// <summary>The steps of the manual's page on a lost quorum, and checks of their results.</summary>
internal sealed partial class RecoverySteps(OutsideNetwork network, CancellationToken stop)
{
    private const string Route = "/control/v1/network/recovery";

    private int _tariffs;

    /// <summary>Checks the exit code and the output, wherever its lines are wrapped.</summary>
    public static void Expect(Ended ended, int exitCode, params string[] texts)
    {
        string printed = Spaces().Replace($"{ended.Output} {ended.Errors}", " ");
        Assert.True(ended.ExitCode == exitCode, $"exit code {ended.ExitCode}: {printed}");
        Assert.True(texts.All(printed.Contains), $"{string.Join(" | ", texts)} in: {printed}");
    }

    /// <summary>Returns the digest of the recovery block from the command's output.</summary>
    public static string DigestIn(Ended recovered) =>
        NewBlock().Matches(recovered.Output)[^1].Groups[1].Value;

    public Task<Ended> RecoverAsync(Company company, params string[] options) =>
        company.RunAsync(stop, ["network", "recover", .. options]);

    public Task<Ended> AuditAsync(params string[] command) =>
        OutsideProcess.RunAsync(stop, ["audit", .. command]);

    public Task<Answer> SubmitAsync(Company company) =>
        company.SubmitAsync("PutTariff", Site.TariffOf($"{company.Id}/t{++_tariffs}"), stop);

    /// <summary>Has a transaction decided, and returns the height of its block.</summary>
    public async Task<long> DecideAsync(Company company)
    {
        Answer answer = await SubmitAsync(company);
        Assert.True(answer.Status == System.Net.HttpStatusCode.OK, answer.Text);
        return answer.Json["height"]!.GetValue<long>();
    }

    public async Task<string> BackUpAsync(Company company)
    {
        string file = Path.Combine(network.NewFolder(), "backup");
        Expect(await company.RunAsync(stop, "backup", "--out", file), 0);
        return file;
    }

    public async Task RestoreAsync(Company company, string file)
    {
        await company.KillAsync();
        Expect(await company.RunAsync(stop, "restore", file, "--replace"), 0);
    }

    /// <summary>Starts a node, and waits until it can take part in a recovery.</summary>
    public async Task StartAsync(Company company)
    {
        company.Launch();
        await company.RunningAsync(stop);
        await RecoveryAsync(company, "to start", seen => seen["participants"] is not null);
    }

    public Task<JsonNode> RecoveryAsync(Company company, string what, Func<JsonNode, bool> isSo) =>
        Eventually.UntilAsync(
            async () => (await company.ControlAsync(Route, null, stop)).Json,
            isSo,
            $"{company.Id} {what}");

    public Task<JsonNode> StatusAsync(Company company, string what, Func<JsonNode, bool> isSo) =>
        Eventually.UntilAsync(() => company.StatusAsync(stop), isSo, $"{company.Id} {what}");

    /// <summary>Updates a mirror when a checkpoint covers the node's whole log.</summary>
    public async Task<Ended> MirrorAsync(Company company, string folder)
    {
        await Eventually.UntilAsync(
            async () => (await company.GetAsync("/v1/network", stop)).Json,
            seen => $"{seen["checkpoint"]}".Split('\n') is [_, var size, ..]
                && size == $"{seen["treeSize"]}",
            $"a checkpoint of the whole log at {company.Id}");
        return await AuditAsync(await company.MirrorCommandAsync(folder, stop));
    }

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces();

    [GeneratedRegex(@"new block +\d+ ([0-9a-f]{64})")]
    private static partial Regex NewBlock();
}
