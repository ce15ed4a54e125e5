namespace Tomada.Scenario.Tests.Outside;

/// <summary>
/// Everything of a node that follows from its blocks and its log of local truth, deleted and made
/// again: what the node tells afterwards is what it told before, to the last byte.
/// </summary>
internal static class Remade
{
    /// <summary>Files that an operator may delete whenever the node does not run.</summary>
    private static readonly string[] s_caches = ["snapshots.db*", "log.db*", "history.db*"];

    /// <summary>Stops the node, rebuilds it, starts it, and compares what it says.</summary>
    public static async Task IsIdenticalAsync(Company company, string trip, CancellationToken stop)
    {
        string[] before = await ToldAsync(company, trip, stop);
        await company.KillAsync();
        Ended ended = await OutsideProcess.RunAsync(stop, "rebuild", "--data", company.Data);
        Assert.True(ended.ExitCode == 0, ended.ToString());
        foreach (string part in (string[])["state", "index", "devices"])
        {
            Assert.Contains($"{part}: identical", ended.Output, StringComparison.Ordinal);
        }

        foreach (string file in s_caches.SelectMany(
            each => Directory.GetFiles(company.Data, each)))
        {
            File.Delete(file);
        }

        Directory.Delete(Path.Combine(company.Data, "states"), recursive: true);
        await company.StartAsync(stop);
        Assert.Equal(before, await ToldAsync(company, trip, stop));
    }

    private static async Task<string[]> ToldAsync(
        Company company, string trip, CancellationToken stop)
    {
        JsonNode told = (await company.GetAsync($"/v1/trips/{trip}", stop)).Json;
        string[] sessions =
            [.. told["legs"]!.AsArray().Select(each => each!["cdr"]!["id"]!.GetValue<string>())];
        string[] pages =
        [
            $"/v1/trips/{trip}", $"/v1/transactions/{trip}",
            .. sessions.Select(each => $"/v1/sessions/{each}"),
            .. sessions.Select(each => $"/v1/cdrs/{each}"),
            .. Enumerable.Range(1, 20).Select(height => $"/v1/blocks/{height}"),
        ];
        List<string> texts = [];
        foreach (string page in pages)
        {
            Answer answer = await company.GetAsync(page, stop);
            Assert.True(answer.Status == System.Net.HttpStatusCode.OK, $"{page}: {answer}");
            texts.Add(answer.Text);
        }

        // What devices said and were told, and the reservation, as the company's own log has them.
        string file = Path.Combine(company.Folder, "timeline.json");
        Ended ended = await OutsideProcess.RunAsync(
            stop, "trip", "timeline", trip, "--data", company.Data, "--json", file);
        Assert.True(ended.ExitCode == 0, ended.ToString());
        return [.. texts, JsonNode.Parse(await File.ReadAllTextAsync(file, stop))!["timeline"]!
            .ToJsonString()];
    }
}
