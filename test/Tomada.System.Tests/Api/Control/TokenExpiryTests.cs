using System.Text.Json;
using Microsoft.Extensions.Time.Testing;
using Tomada.Node.Control.Staff;
using Tomada.Node.Sqlite;

namespace Tomada.Api.Tests.Control;

/// <summary>Staff learn in time that an API token expires.</summary>
public sealed class TokenExpiryTests
{
    [Theory]
    [InlineData(365, 334, null)]
    [InlineData(365, 335, "replaceToken")]
    [InlineData(365, 365, "replaceExpiredToken")]
    [InlineData(365, 396, null)]
    [InlineData(10, 8, null)]
    [InlineData(10, 9, "replaceToken")]
    public async Task A_token_is_a_task_around_its_expiry_until_it_is_revoked(
        int days, int daysLater, string? action)
    {
        using Unpacked folder = new();
        await using StaffDatabase database = new(folder.Path);
        FakeTimeProvider clock = new();
        ApiTokens tokens = new(database, clock);
        await tokens.CreateAsync("billing", StaffRole.Look, days, "staff:ana");

        clock.Advance(TimeSpan.FromDays(daysLater));
        Assert.Equal(action, tokens.CheckHealth().SingleOrDefault()?.Duty!.Action);
        await tokens.RevokeAsync("billing");
        Assert.Empty(tokens.CheckHealth());
    }

    [Fact]
    public async Task A_node_lists_the_task_of_a_stored_token_and_none_for_one_without_expiry()
    {
        await using ControlNode node = await ControlNode.StartAsync(data =>
        {
            DateTimeOffset until = TimeProvider.System.GetUtcNow().AddDays(7);
            using Database staff = Database.Open(data, StaffTables.Spec);
            staff.Write(db => db.Execute(
                """
                INSERT INTO tokens VALUES
                    ('old', x'01', 1, 'staff:ana', 0, NULL, 1),
                    ('billing', x'02', 1, 'staff:ana', 0, ?1, 1)
                """,
                until.ToUnixTimeMilliseconds()));
        });

        JsonElement task = Assert.Single(await Eventually.UntilAsync(
            async () => (await node.CallAsync("GET /health")).GetProperty("problems")
                .EnumerateArray()
                .Where(each => each.GetProperty("code").GetString() == "task-open").ToArray(),
            found => found.Length > 0));
        Assert.Equal("replaceToken", task.GetProperty("action").GetString());
        Assert.DoesNotContain("billing", task.GetRawText(), StringComparison.Ordinal);
    }
}
