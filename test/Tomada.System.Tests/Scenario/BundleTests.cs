using System.IO.Compression;
using System.Text;
using Tomada.Node.Common;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary><c>tomada doctor --bundle</c> on a real node whose secrets the test knows.</summary>
public sealed class BundleTests : IAsyncDisposable
{
    private const string CardId = "04A1B2C3D4E5F6";

    private readonly OutsideNetwork _network = new();

    private Company A => _network.A;

    public ValueTask DisposeAsync() => _network.DisposeAsync();

    [Fact(Timeout = Waiting.TestMs)]
    public async Task A_bundle_has_no_secret_and_is_also_written_when_the_node_is_down()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await A.InitAsync(stop, _network.InitOptions(founders: 1));
        await A.StartAsync(stop);
        List<string> secrets = await CreateSecretsAsync(stop);
        string log = $"{A.Node.Output}\nleaked {_network.Code} and {A.Token}\n";

        Dictionary<string, string> parts = await BundleAsync(log, secrets, [0, 1], stop);
        Assert.Equal(
            [
                "endpoints.json", "files.txt", "health.json", "network.json", "node.log",
                "ocpi.json", "rules.json", "settings.json", "status.json", "system.json",
                "tomada.json",
            ],
            parts.Keys);
        Assert.Equal("RUNNING", (string?)JsonNode.Parse(parts["status.json"])!["phase"]);
        Assert.Equal(A.Id, (string?)JsonNode.Parse(parts["tomada.json"])!["company"]);
        Assert.Contains(" keys/identity.seed\n", parts["files.txt"], StringComparison.Ordinal);
        Assert.EndsWith(
            "leaked [redacted] and [redacted]\n", parts["node.log"], StringComparison.Ordinal);

        // The node is down because of invalid settings, and its log is too long.
        await A.KillAsync();
        JsonNode settings = JsonNode.Parse(await File.ReadAllTextAsync(A.Configuration, stop))!;
        settings["unknown"] = new JsonArray("future-secret");
        settings["mqtt"]!["external"] = new JsonObject { ["group"] = "secret-group" };
        settings["staff"] = JsonNode.Parse("""{"oidc": {"clientSecret": "secret-client"}}""");
        await File.WriteAllTextAsync(A.Configuration, settings.ToJsonString(), stop);
        log = $"{new string('x', HealthLimits.BundleLogBytesMax)}\nsecret-group secret-client\n";
        secrets.AddRange(["future-secret", "secret-group", "secret-client"]);

        parts = await BundleAsync(log, secrets, [4], stop);
        Assert.Equal("[redacted] [redacted]\n", parts["node.log"]);
        Assert.Contains("settings.json: ", parts["errors.txt"], StringComparison.Ordinal);
        Assert.Contains("status.json: ", parts["errors.txt"], StringComparison.Ordinal);
    }

    private async Task<List<string>> CreateSecretsAsync(CancellationToken stop)
    {
        Ended card = await A.RunAsync(stop, "card", "add", CardId, "--driver", "ana");
        Assert.True(card.ExitCode == 0, card.ToString());
        List<string> secrets =
            [_network.Code, A.Token, CardId, await A.EnrolAsync("car", "ana", stop)];
        foreach (string file in Directory.GetFiles(Path.Combine(A.Data, "keys")))
        {
            byte[] key = await File.ReadAllBytesAsync(file, stop);
            secrets.AddRange([Convert.ToHexString(key), Convert.ToBase64String(key)]);
            secrets.Add(Encoding.UTF8.GetString(key));
        }

        return secrets;
    }

    private async Task<Dictionary<string, string>> BundleAsync(
        string log, List<string> secrets, int[] exitCodes, CancellationToken stop)
    {
        string folder = _network.NewFolder();
        string file = Path.Combine(folder, "bundle.zip");
        string logFile = Path.Combine(folder, "log");
        await File.WriteAllTextAsync(logFile, log, stop);
        Ended doctor = await A.RunAsync(stop, "doctor", "--bundle", file, "--log", logFile);
        Assert.True(exitCodes.Contains(doctor.ExitCode), doctor.ToString());
        await using ZipArchive zip = await ZipFile.OpenReadAsync(file, stop);
        Dictionary<string, string> parts = [];
        foreach (ZipArchiveEntry entry in zip.Entries)
        {
            using StreamReader reader = new(await entry.OpenAsync(stop));
            string text = parts[entry.FullName] = await reader.ReadToEndAsync(stop);
            Assert.All(
                secrets,
                each => Assert.DoesNotContain(each, text, StringComparison.OrdinalIgnoreCase));
        }

        return parts;
    }
}
