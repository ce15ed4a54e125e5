using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>Types the commands of docs/how-to/publish.md into a shell.</summary>
public sealed class ManualTests(OutsideNetwork network)
    : IClassFixture<OutsideNetwork>
{
    [Fact(Timeout = Waiting.TestMs)]
    public async Task A_first_charger_comes_and_goes_by_the_commands_of_the_page()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        string folder = network.NewFolder();
        await using Company company = new("br-zzz", folder);
        await using OutsideNetwork alone = new();
        await company.InitAsync(stop, alone.InitOptions(founders: 1));
        company.RunInProcess();
        await company.StartAsync(stop);
        Directory.CreateSymbolicLink(Path.Combine(folder, "aratu"), company.Data);

        await using ReaderShell shell = new(folder, isInstalled: true);
        string output = await TypeAsync(shell, "first charger", stop);
        Assert.Contains("R$ 2.09 / kWh, from 22:00 R$ 1.20", output, StringComparison.Ordinal);
        Assert.Contains("offered until", output, StringComparison.Ordinal);

        Ended again = await shell.TypeAsync(
            "tomada company show tariff dc --data aratu | tomada company put-tariff - --data aratu",
            stop);
        Assert.Contains("Published tariff", again.Output, StringComparison.Ordinal);

        await shell.TypeAsync("tomada station --config stations.json > station.log &", stop);
        await Eventually.UntilAsync(
            async () => (await company.ControlAsync("/control/v1/stations", null, stop)).Json,
            seen => seen.AsArray() is [{ } only] && only["online"]!.GetValue<bool>(),
            "the charging station to be online");
        await shell.TypeAsync("kill $!; wait", stop);

        string changed = await TypeAsync(shell, "change and retire", stop);
        Assert.Contains("R$ 2.29 / kWh", changed, StringComparison.Ordinal);
        JsonNode left = (await company.ControlAsync("/control/v1/published", null, stop)).Json;
        Assert.Empty(left.AsArray());
    }

    /// <summary>Runs all blocks that are marked with this name, and returns their output.</summary>
    private static async Task<string> TypeAsync(
        ReaderShell shell, string name, CancellationToken stop)
    {
        List<string> output = [];
        foreach (ShownCommand command in ManualPage.Read("how-to/publish.md")
            .Where(block => block.Mark == $"tested: {name}")
            .SelectMany(block => block.Commands))
        {
            Ended ended = await shell.TypeAsync(command.Text, stop);
            Assert.True(ended.ExitCode == 0, $"{command.Text}: {ended}");
            output.Add(ended.Output);
        }

        return string.Join('\n', output);
    }
}
