using System.Net;
using System.Text;
using System.Text.Json;
using Tomada.Api.Tests.Contract;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>Uses the network of <c>tomada play --data</c> as a developer's programs do.</summary>
public sealed class SandboxTests(OutsideNetwork network) : IClassFixture<OutsideNetwork>
{
    private const string Plan =
        """{"from":"salvador","to":"recife","startSocPermille":900,"vehicle":"mg4-64"}""";

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact(Timeout = 3 * Waiting.TestMs)]
    public async Task The_example_car_and_a_backend_use_a_network_that_survives_a_restart()
    {
        CheckLevel.RequireLong();
        CancellationToken stop = TestContext.Current.CancellationToken;
        string home = network.NewFolder();
        string folder = Path.Combine(home, "sandbox");
        await using OutsideProcess first = await StartAsync(folder);
        string variables = await File.ReadAllTextAsync($"{folder}/sandbox.env", stop);
        Dictionary<string, string> values = variables.Trim().Split('\n')
            .Select(line => line.Split('=')).ToDictionary(pair => pair[0], pair => pair[1]);
        using HttpClient http = new() { BaseAddress = new($"{values["SANDBOX_CONTROL_URL"]}/") };
        http.DefaultRequestHeaders.Authorization = new("Bearer", values["SANDBOX_CONTROL_TOKEN"]);
        Ended second = await OutsideProcess.RunAsync(stop, "play", "--data", folder);
        Assert.Contains("not running there already", second.Errors, StringComparison.Ordinal);

        await RunExampleAsync(home);
        string cursor = await FollowJournalAsync(http);
        JsonNode plans = await AskAsync(http, "plan", Plan);
        string legs = $$"""{"legs":{{plans["body"]!["plans"]![0]!["stops"]!.ToJsonString()}}}""";
        using ByteArrayContent latin = new(Encoding.Latin1.GetBytes("""{"from":"maceió"}"""));
        using HttpResponseMessage invalid =
            await http.PostAsync("cars/my-car/requests/plan", latin, stop);
        Assert.Contains(
            "not UTF-8", await invalid.Content.ReadAsStringAsync(stop), StringComparison.Ordinal);
        await AskAsync(http, "reserve", legs, null, HttpStatusCode.BadRequest);
        JsonNode reserved = await AskAsync(http, "reserve", legs, "order 1");
        Assert.Equal("CONFIRMED", (string?)reserved["body"]?["state"]);

        string details = $"{folder}/br-aaa/node/accounts.json";
        string edited = (await File.ReadAllTextAsync(details, stop))
            .Replace("Cidade Exemplo", "Salvador", StringComparison.Ordinal);
        await File.WriteAllTextAsync(details, edited, stop);
        await first.WriteAsync("quit\n", stop);
        Assert.Equal(0, (await first.EndAsync(stop)).ExitCode);
        await using OutsideProcess again = await StartAsync(folder);

        Assert.Equal(variables, await File.ReadAllTextAsync($"{folder}/sandbox.env", stop));
        Assert.Contains(
            "Salvador", await File.ReadAllTextAsync(details, stop), StringComparison.Ordinal);
        Assert.Equal($"{reserved}", $"{await AskAsync(http, "reserve", legs, "order 1")}");
        JsonNode other = await AskAsync(http, "reserve", $"{legs[..^1]} }}", "order 1");
        Assert.Equal("CONFLICT", (string?)other["code"]);
        Assert.Equal(2, (await AskAsync(http, "history", "{}"))["body"]!["trips"]!.AsArray().Count);
        await http.GetStringAsync($"journal/lines?after={cursor}", stop);
        await again.WriteAsync("quit\n", stop);
        Assert.Equal(0, (await again.EndAsync(stop)).ExitCode);
    }

    private static async Task<OutsideProcess> StartAsync(string folder)
    {
        OutsideProcess play = OutsideProcess.Tomada("play", "--data", folder);
        await Eventually.UntilAsync(() => play.HasExited
            || play.Output.Contains("You are driving car-1", StringComparison.Ordinal));
        Assert.False(play.HasExited, play.Output + play.Errors);
        return play;
    }

    private static async Task RunExampleAsync(string home)
    {
        string example = Path.Combine(AppContext.BaseDirectory, "../../Car/release/Car.dll");
        await using ReaderShell shell = new(home, isInstalled: true);
        Ended car = await shell.TypeAsync(
            $"set -a; . sandbox/sandbox.env; set +a; dotnet {example}", Stop);
        Assert.True(car.ExitCode == 0, car.Output);
        Assert.Matches(
            @"(?s)is CONFIRMED.*to reserve \d legs?: br-.*passed.*passed.*Charged [1-9]\d+ Wh",
            car.Output);

        Ended foreign = await shell.TypeAsync(
            $"tomada audit verify-receipt stops.tlog-proof --trip {new string('7', 64)}", Stop);
        Assert.NotEqual(0, foreign.ExitCode);
        Assert.Contains("neither requests nor confirms", foreign.Output, StringComparison.Ordinal);
    }

    /// <summary>Follows the journal until it has the car's bill, and returns the cursor.</summary>
    private static async Task<string> FollowJournalAsync(HttpClient http)
    {
        string cursor = "";
        await Eventually.UntilAsync(async () =>
        {
            JsonNode page =
                JsonNode.Parse(await http.GetStringAsync($"journal/lines?after={cursor}", Stop))!;
            cursor = (string)page["after"]!;
            return page["lines"]!.AsArray().Any(line => (string?)line!["driver"] == "my-car");
        });
        return cursor;
    }

    private static async Task<JsonNode> AskAsync(
        HttpClient http, string op, string body, string? key = null,
        HttpStatusCode expected = HttpStatusCode.OK)
    {
        using HttpRequestMessage request = new(HttpMethod.Post, $"cars/my-car/requests/{op}");
        request.Content = new StringContent(body);
        if (key is not null)
        {
            request.Headers.Add("Idempotency-Key", key);
        }

        using HttpResponseMessage response = await http.SendAsync(request, Stop);
        string text = await response.Content.ReadAsStringAsync(Stop);
        if (response.StatusCode == HttpStatusCode.Accepted)
        {
            return await AskAsync(http, op, body, key, expected);
        }

        Assert.True(response.StatusCode == expected, text);
        if (expected == HttpStatusCode.OK)
        {
            JsonElement document =
                JsonElement.Parse(await http.GetStringAsync("openapi.json", Stop));
            Assert.Null(new SchemaCheck(document).Fault(
                document.GetProperty("components").GetProperty("schemas").GetProperty("CarReply"),
                JsonElement.Parse(text), op));
        }

        return JsonNode.Parse(text)!;
    }
}
