using Tomada.Node.Hosting;

namespace Tomada.Golden.Tests;

/// <summary>Package managers and handovers tell releases apart by their version.</summary>
public class VersionTests
{
    private static readonly Dictionary<string, Version> s_frozen =
        File.ReadLines(Path.Combine(Release.Root, "test", "golden", "versions.txt"))
            .Select(line => line.Split(' '))
            .ToDictionary(words => words[0], words => Version.Parse(words[1]));

    [Fact]
    public void Every_frozen_release_has_a_recorded_version() => Assert.Equal(
        Release.All.Select(each => each.Name), s_frozen.Keys.Order(StringComparer.Ordinal));

    [Fact]
    public void The_version_is_above_that_of_every_frozen_release()
    {
        // With its fourth part, 1.1.0.0 would count as later than 1.1.0.
        Version current = Version.Parse(typeof(NodeHost).Assembly.GetName().Version!.ToString(3));
        Assert.All(s_frozen, frozen => Assert.True(
            current > frozen.Value,
            $"Release {frozen.Key} has version {frozen.Value}, and this build has {current}. "
            + "Raise <Version> in Directory.Build.props."));
    }
}
