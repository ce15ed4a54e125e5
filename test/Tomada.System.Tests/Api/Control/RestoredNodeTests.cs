using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Tomada.Api.Control;
using Tomada.Node.Storage;

namespace Tomada.Api.Tests.Control;

/// <summary>What the command line prints on a node that has lost the data of a day.</summary>
public sealed class RestoredNodeTests : IAsyncLifetime
{
    private ControlNode _node = null!;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _node = await ControlNode.StartAsync();
        long atMs = DateTimeOffset.UtcNow.AddDays(-10).ToUnixTimeMilliseconds();
        _node.Services.GetRequiredService<NodeStore>().Gaps
            .Add(new(atMs - TimeSpan.MillisecondsPerDay, atMs, IsBrief: false));
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact]
    public async Task The_session_list_warns_if_its_time_overlaps_the_gap()
    {
        string[][] forms = [[], ["--review"], ["--json"], ["--csv", "-"]];
        foreach (string[] form in forms)
        {
            Ended all = await RunAsync(["session", "list", .. form]);
            Assert.StartsWith("Sales may be missing", all.Errors);
            Assert.DoesNotContain("may be missing", all.Output);
        }

        Ended json = await RunAsync("session", "list", "--json");
        Assert.Contains("\"complete\": false", json.Output);
        string tomorrow = $"{DateTimeOffset.UtcNow.AddDays(1):O}"[..10];
        Assert.Empty((await RunAsync("session", "list", "--from", tomorrow)).Errors);
        Assert.Empty((await RunAsync("session", "list", "--until", "2020-01-01")).Errors);
    }

    [Fact]
    public async Task The_doctor_links_to_the_address_at_which_a_link_signs_in()
    {
        using ControlClient control = ControlClient.Open(_node.DataDirectory);
        string page = (await control.LinkAsync([], Stop)).Address.Split('#')[0];

        JsonElement problems = await Eventually.UntilAsync(
            async () => (await _node.CallAsync("GET /health")).GetProperty("problems"),
            all => all.GetArrayLength() > 0);

        Assert.StartsWith($"{page}#/", problems[0].GetProperty("link").GetString());
    }

    private Task<Ended> RunAsync(params string[] words) =>
        InProcessCommand.RunAsync([.. words, "--data", _node.DataDirectory], Stop);
}
