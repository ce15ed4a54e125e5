using Tomada.Cli.Import;
using Tomada.Common;
using Tomada.Import.Ocpi;

namespace Tomada.Import.Tests.Ocpi;

/// <summary><c>tomada import ocpi</c> and the folder that it writes.</summary>
public sealed class OcpiCommandTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("tomada-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task A_feed_of_which_nothing_can_be_taken_leaves_the_folder_as_it_was()
    {
        Assert.Equal(ExitCodes.Passed, await ImportAsync($"[{OcpiRuleTests.Sound}]"));
        string[] files = Directory.GetFiles(_folder, "*.json");
        Assert.Equal(3 + 1, files.Length);
        string good = await ReadAsync("locations.json");
        string report = await ReadAsync("report.json");
        foreach (string feed in (string[])
            ["[]", "[{\"id\":\"one\"}]", $"[{OcpiRuleTests.Tariff}]"])
        {
            Assert.Equal(ExitCodes.Failed, await ImportAsync(feed));
            Assert.Equal(good, await ReadAsync("locations.json"));
            Assert.Equal(report, await ReadAsync("report.json"));
        }
    }

    [Fact]
    public void A_file_past_the_limit_is_refused_before_it_is_read()
    {
        string file = Path.Combine(_folder, "large.json");
        using (FileStream large = File.Create(file))
        {
            large.SetLength((2L * OcpiFeed.BytesMax) + 1);
        }

        Assert.Contains(
            "larger than 512 MiB",
            Assert.Throws<UserException>(() => OcpiFeed.ReadFile(file)).Message,
            StringComparison.Ordinal);
    }

    private async Task<int> ImportAsync(string feed)
    {
        string file = Path.Combine(_folder, "feed.json");
        await File.WriteAllTextAsync(file, feed, TestContext.Current.CancellationToken);
        return await OcpiCommand.Create().Parse([file, "--out", _folder])
            .InvokeAsync(cancellationToken: TestContext.Current.CancellationToken);
    }

    private Task<string> ReadAsync(string name) => File.ReadAllTextAsync(
        Path.Combine(_folder, name), TestContext.Current.CancellationToken);
}
