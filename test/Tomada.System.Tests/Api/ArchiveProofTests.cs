using System.Net;
using System.Text;
using System.Text.Json;
using Tomada.Api.Public;
using Tomada.Api.Tests.Contract;
using Tomada.Audit;
using Tomada.Ledger;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Api.Tests;

/// <summary>An archived record is served with a proof that needs only a policy.</summary>
public sealed class ArchiveProofTests : IAsyncLifetime
{
    private readonly OneCompany _node =
        new() { Rules = Rules.Default with { ArchiveThreshold = 0 } };

    private TlogPolicy? _policy;

    private string Route => $"/v1/archive/{_node.Session}?wait=10s";

    private Digest CdrPath => Tables.Cdrs.PathOf(_node.Session);

    public async ValueTask InitializeAsync()
    {
        await _node.InitializeAsync();
        Assert.Equal(HttpStatusCode.NotFound, (await _node.Client.GetAsync(Route)).Status);
        await _node.PassAsync(TimeSpan.FromHours(2));
        Assert.Empty(_node.Desk.State.Cdrs);
        Assert.True(TlogPolicy.TryParse(
            await _node.Client.BytesAsync("/v1/network/policy"), out _policy, out _));
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact]
    public async Task Both_routes_prove_an_archived_cdr_until_it_is_restored()
    {
        string stateRoute = $"/v1/state?table=cdr&key={_node.Session}&wait=10s";
        JsonNode archived = await ReadAsync(Route);
        JsonNode state = await ReadAsync(stateRoute);
        using PublicClient client = new(_node.Client.Address);
        Cdr? cdr = await client.FindStateAsync(
            "cdr", $"{_node.Session}", Cdr.Codec, null, TestContext.Current.CancellationToken);
        SchemaCheck schemas = new(await _node.Client.ReadAsync("/openapi/v1.json"));

        Assert.Equal(20_000, cdr!.EnergyWh);
        Assert.False((bool)state["present"]!);
        Assert.Null(schemas.FaultOf(stateRoute, JsonElement.Parse(state.ToJsonString())));
        Assert.All((JsonNode[])[archived, state], each => Assert.Equal(
            Cdr.Codec.Encode(cdr), ArchivedRows.Find(Verify(each).Archived!.Decode(), CdrPath)));
        Assert.Null(
            (await ReadAsync($"/v1/state?table=dispute&key=%22{_node.Session}%22"))["archived"]);
        ApiAnswer shortened = await _node.Client.GetAsync("/v1/archive/45db12762f6c/1/1");
        Assert.Equal(HttpStatusCode.BadRequest, shortened.Status);
        Assert.Contains("the full ID", $"{shortened.Body}", StringComparison.Ordinal);
        await RejectsChangesAsync(archived);

        (int batch, int position) = ((int)archived["batch"]!, (int)archived["position"]!);
        await _node.ApplyAsync(
            new ArchiveReader(_node.Store.History).ReadBatch(batch)!.Prove(position));
        Assert.Equal(HttpStatusCode.NotFound, (await _node.Client.GetAsync(Route)).Status);
        Assert.Null(Verify(await ReadAsync(stateRoute)).Archived);
        Rejects("outdated", archived, "receipt", await ReceiptAsync("archive", batch));

        // It is archived again, and the earlier height still gets the earlier version.
        await _node.PassAsync(TimeSpan.FromHours(2));
        Assert.True(Verify(await ReadAsync(Route)).Archived!.Batch > batch);
        Assert.Equal(
            batch, Verify(await ReadAsync($"{Route}&height={archived["height"]}")).Archived!.Batch);
    }

    [Fact]
    public void Archived_trips_are_found_by_the_time_of_their_proposal()
    {
        HistoryView history = new(_node.Desk.State, _node.Store.History);
        long atMs = history.Trip(_node.Driven)!.Trip.ProposedAt.UnixMs;

        Assert.Equal([_node.Driven], Find(atMs - 1, atMs + 1));
        Assert.Equal([_node.NotAccepted], Find(atMs, history.State.Time.UnixMs));
        Assert.Empty(Find(0, atMs));

        IEnumerable<TripId> Find(long afterMs, long beforeMs) => ArchivedTrips
            .ProposedBetween(history, _node.Store.Chain, new(afterMs), new(beforeMs))
            .Select(each => each.Id);
    }

    private async Task RejectsChangesAsync(JsonNode archived)
    {
        Rejects("not at position", archived, "bytes", $"{archived["bytes"]}00");
        Rejects("not at position", archived, "position", (int)archived["position"]! + 1);
        Rejects("not at position", archived, "position", -1);
        Rejects("does not prove archive batch", archived, "batch", 0);
        Rejects("does not prove archive", archived, "receipt", await ReceiptAsync("period", 1));
        Rejects("state: ", archived, "merklePath", 7);
        Assert.False(Check(archived, Tables.Disputes.PathOf(_node.Session), out _).Passed);
    }

    private async Task<string> ReceiptAsync(string table, int key) =>
        (string)(await ReadAsync($"/v1/state?table={table}&key={key}&wait=10s"))["receipt"]!;

    private async Task<JsonNode> ReadAsync(string path) =>
        JsonNode.Parse((await _node.Client.ReadAsync(path)).GetRawText())!;

    private AuditReport Check(JsonNode response, Digest path, out ProvenAnswer? proven) =>
        StateCheck.Run(Encoding.UTF8.GetBytes(response.ToJsonString()), _policy!, out proven, path);

    private ProvenAnswer Verify(JsonNode response)
    {
        Assert.Empty(Check(response, CdrPath, out ProvenAnswer? proven).Findings);
        return proven!;
    }

    private void Rejects(string cause, JsonNode response, string field, JsonNode value)
    {
        JsonNode changed = response.DeepClone();
        changed[field] = value;
        Finding found = Assert.Single(Check(changed, CdrPath, out _).Findings);
        Assert.Contains(cause, found.ToString(), StringComparison.Ordinal);
    }
}
