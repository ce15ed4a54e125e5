using System.Text.Json;
using System.Text.RegularExpressions;
using Tomada.Cli.Commands;

namespace Tomada.Import.Tests;

/// <summary>Programs count by the rules in JSON files, so rewording must not reach them.</summary>
public sealed class RuleKeysTests
{
    [Fact]
    public void Every_released_key_remains()
    {
        string file = Path.Combine(
            SmallData.Root, "test", "Tomada.Unit.Tests", "Import", "released-rule-keys.txt");
        Assert.Empty(File.ReadLines(file).Except(RuleKeys.All.Select(each => each.Key)));
    }

    [Fact]
    public void No_message_was_reworded_without_its_entry()
    {
        string folder = Path.Combine(SmallData.Root, "src", "Libraries", "Import");
        string code = string.Concat(Directory.GetFiles(folder, "*.cs", SearchOption.AllDirectories)
            .Where(file => Path.GetFileName(file) != "RuleKeys.cs")
            .Select(file => Regex.Replace(File.ReadAllText(file), @"""\s*\+\s*\$?""", "")));
        Assert.Empty(
            from each in RuleKeys.All
            from piece in Regex.Split(each.Message, @"\*|: |MOTORCYCLES|DISABLED")
            where !code.Contains(piece, StringComparison.Ordinal)
            select each.Message);
    }

    [Fact]
    public void A_report_has_the_released_key_and_the_message()
    {
        ImportReport report = new("records");
        report.Correct("connector: OCPI 2.1.1 'voltage' renamed to 'max_voltage'", "record 1");
        report.Refuse("tariff: cannot be priced exactly", "record 2");
        report.Refuse("tariff: no id", "record 3");
        JsonElement json = JsonElement.Parse(report.ToJson());

        JsonElement corrected = json.GetProperty("corrections")[0];
        Assert.Equal(
            "connector: 'voltage' of OCPI 2.1.1 became 'max_voltage'",
            corrected.GetProperty("rule").GetString());
        Assert.Equal(report.Corrections[0].Rule, corrected.GetProperty("message").GetString());
        JsonElement refused = Assert.Single(json.GetProperty("refusals").EnumerateArray());
        Assert.Equal(
            "tariff: it cannot be priced exactly", refused.GetProperty("rule").GetString());
        Assert.Equal(2, refused.GetProperty("count").GetInt32());
    }

    [Fact]
    public void A_plan_counts_by_the_released_keys()
    {
        FileInfo file = new(Path.GetTempFileName());
        Dictionary<string, int> skipped = new() { ["EVSE: no supported connector"] = 2 };
        PlanOutput.Write(file, [], null, skipped);
        JsonElement leftOut =
            JsonElement.Parse(File.ReadAllBytes(file.FullName)).GetProperty("leftOut");
        file.Delete();
        Assert.Equal(2, leftOut.GetProperty("EVSE: no plug that a car here has").GetInt32());
    }
}
