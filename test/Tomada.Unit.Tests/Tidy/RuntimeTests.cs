using System.Xml.Linq;

namespace Tomada.Tidy.Tests;

/// <summary>The runtime passes over a setting that it does not know without a word.</summary>
public class RuntimeTests
{
    private const string Prefix = "System.GC.";

    [Fact]
    public void The_collector_knows_every_setting_that_it_is_given()
    {
        string[] given =
        [
            .. XDocument.Load(Path.Combine(Repository.Root, "eng", "Runtime.props"))
                .Descendants("RuntimeHostConfigurationOption")
                .Select(each => each.Attribute("Include")!.Value)
                .Where(name => name.StartsWith(Prefix, StringComparison.Ordinal))
                .Select(name => name[Prefix.Length..]),
        ];
        IReadOnlyDictionary<string, object> known = GC.GetConfigurationVariables();
        Assert.NotEmpty(given);
        Faults.AssertNone(
            given.Where(name => !known.ContainsKey(name) && !known.ContainsKey("GC" + name)));
    }
}
