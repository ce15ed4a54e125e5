using System.Text;
using System.Text.Json.Nodes;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Ocpi.Tests.Core;

public sealed class PatchTests
{
    [Theory]
    [InlineData("{'a':1,'b':[1,2]}", "{'b':[3],'a':null}", "{'a':1,'b':[3]}")]
    [InlineData(
        "{'evses':[{'uid':'x','a':1},{'uid':'y'}]}", "{'evses':[{'uid':'X','b':2},{'uid':'z'}]}",
        "{'evses':[{'uid':'X','a':1,'b':2},{'uid':'y'},{'uid':'z'}]}")]
    [InlineData(
        "{'a':1,'last_updated':'2027-01-01T10:00:00Z'}",
        "{'a':2,'last_updated':'2027-01-01T10:59:59+01:00'}",
        "{'a':1,'last_updated':'2027-01-01T10:00:00Z'}")]
    [InlineData(
        "{'a':1,'last_updated':'2027-01-01T10:00:00Z'}",
        "{'a':2,'last_updated':'2027-01-01T10:00:00'}",
        "{'a':2,'last_updated':'2027-01-01T10:00:00'}")]
    public void A_patch_replaces_fields_and_merges_evses(string stored, string patch, string result)
    {
        JsonObject merged = Parse(stored);
        OcpiPatch.Apply(merged, Parse(patch));
        Assert.Equal(Parse(result).ToJsonString(), merged.ToJsonString());
    }

    [Fact]
    public void Charging_periods_are_merged_by_their_start()
    {
        JsonObject session = Periods((10, 1), (12, 2));
        OcpiPatch.Apply(session, Periods((12, 3), (11, 4)));
        Assert.Equal(Periods((10, 1), (11, 4), (12, 3)).ToJsonString(), session.ToJsonString());
    }

    [Fact]
    public void Numbers_are_read_from_strings_and_checked()
    {
        OcpiFields fields = new(Parse("{'a':'1.5','b':1e400,'c':7}"), "cdr");
        Assert.Equal((1.5m, "7"), (fields.Number("a"), fields.Id("c")));
        Assert.Equal(
            "cdr.a", Assert.Throws<OcpiFieldException>(() => fields.OptionalInteger("a")).Field);
        Assert.Equal("cdr.b", Assert.Throws<OcpiFieldException>(() => fields.Number("b")).Field);
    }

    private static JsonObject Periods(params (int Hour, int Mark)[] periods) => new()
    {
        ["charging_periods"] = new JsonArray([.. periods.Select(each => new JsonObject
        {
            ["start_date_time"] = $"2027-01-01T{each.Hour}:00:00Z",
            ["mark"] = each.Mark,
        })]),
    };

    private static JsonObject Parse(string json) =>
        OcpiJson.Parse(Encoding.UTF8.GetBytes(json.Replace('\'', '"')))!.AsObject();
}
