using System.Text.RegularExpressions;
using Tomada.Node.Hosting;

namespace Tomada.Tidy.Tests;

/// <summary>Keeps tests and simulations on the wiring that production uses.</summary>
public class WiringTests
{
    [Fact]
    public void A_node_has_every_table_of_the_simulation() =>
        Assert.Empty(BusinessServices.Tables.Except(NodeHost.Extensions));

    [Theory]
    [InlineData("EmspService|CpoService|DeviceHandlersOptions|ChargingModule|EmspModule")]
    // The listed files call one service directly, and connect it to no other.
    [InlineData("CardService", "CardWorld", "ShippingNode")]
    public void Only_one_class_constructs_the_business_services(
        string types, params string[] exceptions)
    {
        Regex construction = new($@"\bnew ({types})\b|\b({types}) \w+(\([^)]*\))? =>?\s+new\(");
        Faults.AssertNone(
            from folder in (string[])["src", "test", "bench"]
            from file in Repository.Files(folder, ".cs")
            let name = Path.GetFileNameWithoutExtension(file)
            where name != "BusinessServices" && !exceptions.Contains(name)
            let found = construction.Match(string.Join('\n', Repository.Lines(file)))
            where found.Success
            select $"{file} should use BusinessServices: {found.Value}");
    }
}
