using System.Text.Json;

namespace Tomada.Api.Tests.Control;

/// <summary>Only the role money closes a month, and only a closed month has a final file.</summary>
public sealed class MonthClosingTests
{
    [Theory]
    [InlineData("driver-bills", "exported", "closeDriverBills")]
    [InlineData("journal", "closed", "closeJournal")]
    public async Task A_month_that_has_ended_is_a_draft_until_it_is_closed(
        string route, string isClosed, string action)
    {
        await using ControlNode node = await ControlNode.StartAsync();
        const string Month = """{"month":"2020-01"}""";
        string file = $"GET /{route}/file?month=2020-01";
        await node.UseRoleAsync("look");
        await node.CallAsync(file, null, 409);
        await node.CallAsync($"{file}&draft=true");
        Assert.Equal($"br-aaa-{route}-2020-01-draft.csv", node.FileName);
        await node.CallAsync($"POST /{route}/closed", Month, 403);
        await node.CallAsync(file, null, 409);

        await node.UseRoleAsync("money");
        await node.CallAsync($"POST /{route}/closed", """{"month":"2999-01"}""", 422);
        await node.CallAsync($"POST /{route}/closed", """{"month":"soon"}""", 400);
        for (int tries = 0; tries < 2; tries++)
        {
            JsonElement sums = await node.CallAsync($"POST /{route}/closed", Month);
            Assert.True(sums.GetProperty(isClosed).GetBoolean());
        }

        await node.UseRoleAsync("admin");
        await node.CallAsync(file);
        Assert.Equal($"br-aaa-{route}-2020-01.csv", node.FileName);
        await node.CallAsync($"GET /{route}/file?month=2999-01");
        Assert.Equal($"br-aaa-{route}-2999-01-draft.csv", node.FileName);
        JsonElement entry =
            (await node.CallAsync("GET /audit-log?actor=token:money")).GetProperty("items")[0];
        Assert.Equal(
            $"{action} 2020-01 200",
            $"{entry.GetProperty("action")} {entry.GetProperty("subject")} "
            + entry.GetProperty("status"));
    }
}
