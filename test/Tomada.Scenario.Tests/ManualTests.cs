using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>Types the commands of docs/how-to/publish.md into a shell.</summary>
public sealed class ManualTests(OutsideNetwork network)
{
    [Fact(Timeout = Waiting.TestMs)]
    public async Task A_first_charger_comes_and_goes_by_the_commands_of_the_page()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        string folder = network.NewFolder();
        await using Company company = new("br-zzz", folder);
        await using OutsideNetwork alone = new();
        await company.InitAsync(stop, alone.InitOptions(founders: 1));
        company.Start();
        await company.RunningAsync(stop);
        Directory.CreateSymbolicLink(Path.Combine(folder, "aratu"), company.Data);

        string output = await TypeAsync(folder, BlockOf("first charger"), stop);
        Assert.Contains("R$ 2.09 / kWh, from 22:00 R$ 1.20", output, StringComparison.Ordinal);
        Assert.Contains("offered until", output, StringComparison.Ordinal);

        await using (OutsideProcess station = Shell(folder, "exec " + Tomada + " \"$@\"", [
            "station", "--config", "stations.json"]))
        {
            await Waiting.UntilAsync(
                "the charger to be online",
                async () => (await company.ControlAsync("/control/v1/stations", null, stop)).Json,
                seen => seen.AsArray() is [{ } only] && only["online"]!.GetValue<bool>(),
                stop);
        }

        string changed = await TypeAsync(folder, BlockOf("change and retire"), stop);
        Assert.Contains("R$ 2.29 / kWh", changed, StringComparison.Ordinal);
        JsonNode left = (await company.ControlAsync("/control/v1/published", null, stop)).Json;
        Assert.Empty(left.AsArray());
    }

    private static string Tomada => $"dotnet '{OutsideProcess.Today}'";

    private static async Task<string> TypeAsync(string folder, string lines, CancellationToken stop)
    {
        await using OutsideProcess shell =
            Shell(folder, $"set -e\ntomada() {{ {Tomada} \"$@\"; }}\n{lines}", []);
        Ended ended = await shell.EndAsync(stop);
        Assert.True(ended.ExitCode == 0, ended.ToString());
        return ended.Output;
    }

    private static OutsideProcess Shell(string folder, string script, string[] arguments) =>
        OutsideProcess.Start(
            "bash", ["-c", $"cd '{folder}'\n{script}", "bash", .. arguments]);

    /// <summary>The commands of all blocks below a comment with this name.</summary>
    private static string BlockOf(string name)
    {
        string? folder = AppContext.BaseDirectory;
        while (folder is not null && !File.Exists(Path.Combine(folder, "Tomada.slnx")))
        {
            folder = Path.GetDirectoryName(folder);
        }

        string page = File.ReadAllText(Path.Combine(
            folder ?? throw new InvalidOperationException("Tomada.slnx is in no folder above."),
            "docs/how-to/publish.md"));
        return string.Join('\n',
            from after in page.Split($"<!-- tested: {name} -->\n```console\n").Skip(1)
            from line in after[..after.IndexOf("```", StringComparison.Ordinal)].Split('\n')
            where line.StartsWith("$ ", StringComparison.Ordinal)
            select line[2..]);
    }
}
