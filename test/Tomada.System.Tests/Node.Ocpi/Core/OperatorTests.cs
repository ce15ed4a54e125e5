using System.Net;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Ocpi.Connections;
using Tomada.OcpiSimulator;
using static Tomada.Node.Ocpi.Tests.OcpiWorld;

namespace Tomada.Node.Ocpi.Tests.Core;

/// <summary>The life of a connection on a whole node, through the control API.</summary>
public sealed class OperatorTests
{
    [Fact]
    public async Task A_connection_is_added_renewed_restarted_and_removed()
    {
        await using OcpiWorld world = await StartAsync(companies: 1);
        WorldNode node = world.A;
        string database = Path.Combine(node.DataDirectory, OcpiDatabase.FileName);
        Assert.Empty((await node.Control.OcpiAsync(Stop)).Connections);
        Assert.False(File.Exists(database));

        SimulatedBackend other = await world.StartBackendAsync(new() { Party = "BR-AAA" });
        UserException wrong = await Assert.ThrowsAsync<UserException>(
            () => ConnectAsync(node, other, request => request with { Token = "not-its-token" }));
        Assert.Contains("HTTP 401", wrong.Message, StringComparison.Ordinal);
        Assert.Empty(node.Context.Partners.All);

        SimulatedBackend backend = await world.ConnectAsync(node, BackendRoles.Both);
        OcpiConnectionAnswer listed = (await node.Control.OcpiAsync(Stop)).Connections.Single();
        Assert.Equal(("ONLINE", "2.2.1"), (listed.State, listed.Version));
        Assert.Equal(["CPO BR-AAA", "EMSP BR-AAA"], listed.Roles);
        Assert.Contains("BR-TOM", backend.PartnerParties);

        UserException twice =
            await Assert.ThrowsAsync<UserException>(() => ConnectAsync(node, backend));
        Assert.Contains("'backend' exists", twice.Message, StringComparison.Ordinal);

        await node.Control.RenewOcpiAsync(Connection, new(), Stop);
        await node.RestartAsync();
        await Eventually.UntilAsync(() => node.Partner().IsReachable);
        await backend.RenewAsync();

        await node.Context.Problems.RaiseAsync(
            new(Connection, "test", "1", "A CDR is in doubt.") { IsAboutMoney = true });
        UserException kept = await Assert.ThrowsAsync<UserException>(
            () => node.Control.RemoveOcpiAsync(Connection, force: false, Stop));
        Assert.Contains("1 problem(s) about money", kept.Message, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.Forbidden, await ForceRemovalAsOperatorAsync(node));
        long number = (await node.Control.OcpiProblemsAsync(null, "test", 0, Stop)).Single().Number;
        await node.Control.ResolveOcpiProblemAsync(number, "dismiss", Stop);

        await node.Control.RemoveOcpiAsync(Connection, force: false, Stop);
        await Eventually.UntilAsync(() => node.Context.Partners.All.IsEmpty);
        Assert.False(backend.IsRegistered);
        Assert.Empty(backend.Violations);

        await node.RestartAsync();
        Assert.Null(node.Ocpi.Bridge);
    }

    private static async Task<HttpStatusCode> ForceRemovalAsOperatorAsync(WorldNode node)
    {
        using HttpClient http = new();
        using HttpResponseMessage created = await PostAsync(
            ControlToken.LoadOrCreate(node.DataDirectory), "tokens",
            """{"name":"ops","roles":["operate"]}""");
        JsonNode token = JsonNode.Parse(await created.Content.ReadAsStringAsync(Stop))!;
        using HttpResponseMessage removal = await PostAsync(
            (string)token["secret"]!, $"ocpi/connections/{Connection}/removal",
            """{"force":true}""");
        return removal.StatusCode;

        async Task<HttpResponseMessage> PostAsync(string secret, string path, string json)
        {
            http.DefaultRequestHeaders.Authorization = new("Bearer", secret);
            using StringContent body = new(json, null, "application/json");
            return await http.PostAsync(
                new Uri($"http://{node.Endpoints.Control}/control/v1/{path}"), body, Stop);
        }
    }
}
