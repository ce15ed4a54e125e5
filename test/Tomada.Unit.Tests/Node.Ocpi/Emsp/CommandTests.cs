using System.Text.Json.Nodes;
using Tomada.DeviceApi;
using Tomada.Node.Ocpi.Emsp;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;
using static Tomada.Node.Ocpi.Tests.Emsp.EmspNode;

namespace Tomada.Node.Ocpi.Tests.Emsp;

/// <summary>The commands of an eMSP backend.</summary>
public sealed class CommandTests
{
    private const string Start = "START_SESSION";

    [Fact]
    public async Task A_repeated_start_is_one_session_until_that_session_has_ended()
    {
        await using EmspNode node = await StartAsync();
        OcpiReply first = await SendAsync(node, Start);
        Assert.Null((await SendAsync(node, Start)).Afterwards);
        await first.Afterwards!(Stop);
        Assert.Equal("ACCEPTED", await RunAsync(node, Start));
        Assert.Single(node.Starts);
        Assert.Single(node.Requests);

        await node.ProgressAsync(node.Starts.Single().Voucher!, 10);
        node.Restart();
        Assert.Equal("ACCEPTED ACCEPTED", await RunAsync(node, Start));
        Assert.Single(node.Starts);

        // Some backends use one response_url for all commands.
        node.Wall.Advance(EmspLimits.DuplicateWithin);
        await node.ProgressAsync(node.Starts.Single().Voucher!, 20, isEnded: true);
        Assert.Equal("ACCEPTED ACCEPTED", await RunAsync(node, Start));
        Assert.Equal(2, node.Starts.DistinctBy(each => each.Voucher!.Voucher.Id).Count());
    }

    [Fact]
    public async Task Each_failure_has_its_OCPI_result()
    {
        await using EmspNode node = await StartAsync();

        // Without evse_uid, the node reads the location's EVSEs from the feed.
        Assert.Equal(2003, (await SendAsync(node, Start, ("evse_uid", null))).StatusCode);
        await node.Context.Database.WriteAsync(db =>
        {
            LocationId site = node.Ledger.State.Evses[EmspNode.Evse].Published.Location;
            long number = FeedRows.Put(db, new LocationRow(0, site, false, 0, 1, 1, "{}"));
            FeedRows.Put(db, new EvseRow(number, EmspNode.Evse, "AVAILABLE", 0, 0, 1, "{}"));
        });
        node.Order = new(ReplyCode.Occupied, "another car is charging", null, null);
        Assert.Equal("ACCEPTED EVSE_OCCUPIED", await RunAsync(node, Start, ("evse_uid", null)));
        node.Order = null;
        Assert.Equal("ACCEPTED TIMEOUT", await RunAsync(node, Start));
        Assert.Equal(2003, (await SendAsync(node, Start, ("connector_id", "2"))).StatusCode);
        Assert.Equal(2003, (await SendAsync(node, Start, ("location_id", "BRBBB-x"))).StatusCode);
        Assert.Equal(
            2001,
            (await SendAsync(node, Start, ("response_url", "https://other.example/"))).StatusCode);
        Assert.Equal("UNKNOWN_SESSION", await RunAsync(node, "STOP_SESSION", ("session_id", "1")));
        Assert.Equal("REJECTED", await RunAsync(node, "UNLOCK_CONNECTOR"));
        Assert.Equal("NOT_SUPPORTED", await RunAsync(node, "REBOOT"));
        Assert.Equal(2, node.Starts.Count);

        node.Module.Commands.Handle("RESERVE_NOW", (_, _) => Task.FromResult(
            CommandReply.Accepted(_ => new TaskCompletionSource<CommandResult>().Task)));
        Task<string> silent = RunAsync(node, "RESERVE_NOW");
        node.Wall.Advance(EmspModuleLimits.CommandTimeout);
        Assert.Equal("ACCEPTED TIMEOUT", await silent);
    }

    private static Task<OcpiReply> SendAsync(
        EmspNode node, string command, (string Name, string? Value) change = default)
    {
        JsonObject body = new()
        {
            ["response_url"] = "https://backend.example/result",
            ["token"] = Token("APP", "NEVER", type: "APP_USER"),
            ["location_id"] = Location,
            ["evse_uid"] = Uid,
            ["connector_id"] = "1",
        };
        body[change.Name ?? "unused"] = change.Value;
        return node.SendAsync(HttpMethod.Post, $"commands/{command}", body);
    }

    /// <summary>Returns the response, and the result if one is posted.</summary>
    private static async Task<string> RunAsync(
        EmspNode node, string command, (string Name, string? Value) change = default)
    {
        OcpiReply reply = await SendAsync(node, command, change);
        if (reply.Afterwards is null)
        {
            return (string)reply.Data!["result"]!;
        }

        await reply.Afterwards(Stop);
        return $"{reply.Data!["result"]} {node.Requests.Last().Body!["result"]}";
    }
}
