using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Api.Control;
using Tomada.Api.Tests.Contract;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Node.Control;
using Tomada.Node.Control.Http;
using Tomada.Node.Statements;
using Tomada.Node.Storage.History;

namespace Tomada.Api.Tests.Control;

/// <summary>
/// The control API's document and manual page match the code. REWRITE=1 regenerates them.
/// </summary>
[Collection(nameof(SharedCompany))]
public sealed class ControlOpenApiTests(OneCompany company)
{
    private static readonly string s_document =
        Path.Combine(Release.Root, "src", "Server", "Control", "openapi.json");

    private static readonly string s_manual =
        Path.Combine(Release.Root, "docs", "reference", "control-api.md");

    [Fact]
    public async Task The_document_is_current() =>
        AssertCurrent(s_document, await ControlDocument.MakeAsync(await RoutesAsync()));

    [Fact]
    public async Task The_tables_in_the_manual_are_current()
    {
        string page = await File.ReadAllTextAsync(s_manual, TestContext.Current.CancellationToken);
        page = ReplaceTable(page, ControlDocument.RouteTable(await RoutesAsync()));
        AssertCurrent(s_manual, ReplaceTable(page, ControlDocument.TransactionTable()));
    }

    [Fact]
    public async Task The_document_lists_exactly_the_mapped_routes() => Assert.Equal(
        (await RoutesAsync()).Select(each => $"{ControlDocument.MethodOf(each)} "
            + each.RoutePattern.RawText!.Replace(":int", "", StringComparison.Ordinal)).Order(),
        (from path in Document().GetProperty("paths").EnumerateObject()
         from method in path.Value.EnumerateObject()
         select $"{method.Name.ToUpperInvariant()} {path.Name}").Order());

    /// <summary>These chains contain sessions, disputes, contested payments and limits.</summary>
    [Theory]
    [InlineData("network")]
    [InlineData("disputes")]
    [InlineData("loopholes")]
    public void Money_and_sessions_match_their_schemas_after_every_block(string chain)
    {
        JsonElement document = Document();
        foreach (LedgerState state in Release.Of("80d72838").Chain(chain).Select(x => x.After))
        {
            AssertMatches(document, "/money", MoneyOverview.Of(state, state.Time));
            AssertMatches(
                document, "/sessions",
                TripEndpoints.ActiveSessions(state, state.Members.Keys.First()));
        }
    }

    [Fact]
    public async Task A_statement_with_claims_matches_its_schema()
    {
        LedgerState state = company.Desk.State;
        await company.Store.History.ReachAsync(state.Height, TestContext.Current.CancellationToken);
        StatementPageAnswer page = StatementPages.Page(
            new HistoryView(state, company.Store.History),
            new MoneyProofs(company.Log, company.Store.Chain), OneCompany.Company, 1,
            long.MaxValue);
        Assert.NotEmpty(page.Items);
        AssertMatches(Document(), "/statements/1", page);
    }

    /// <summary>Also checks that a client reads the response without losing anything.</summary>
    private static void AssertMatches<T>(JsonElement document, string path, T response)
    {
        JsonSerializerOptions options = ControlJson.Default.Options;
        JsonElement json = JsonSerializer.SerializeToElement(response, options);
        Assert.Null(new SchemaCheck(document).FaultOf(ControlRoutes.Prefix + path, json));
        Assert.Equal(
            json.GetRawText(), JsonSerializer.Serialize(json.Deserialize<T>(options), options));
    }

    private static JsonElement Document() => JsonElement.Parse(File.ReadAllText(s_document));

    private static async Task<RouteEndpoint[]> RoutesAsync()
    {
        using Unpacked directory = new();
        NodeConfig config = ControlListener.ConfigOf(OneCompany.Company);
        await using ControlListener listener =
            new(directory.Path, config, TimeProvider.System, NullLogger.Instance);
        WebApplication server = listener.Server;
        return
        [
            .. ((IEndpointRouteBuilder)server).DataSources.SelectMany(each => each.Endpoints)
                .OfType<RouteEndpoint>(),
        ];
    }

    /// <summary>Replaces the table that has the same header row.</summary>
    private static string ReplaceTable(string page, IEnumerable<string> table)
    {
        string[] rows = [.. table];
        int start = page.IndexOf(rows[0], StringComparison.Ordinal);
        int end = page.IndexOf("\n\n", start, StringComparison.Ordinal);
        return page[..start] + string.Join('\n', rows) + page[end..];
    }

    private static void AssertCurrent(string path, string generated)
    {
        if (Environment.GetEnvironmentVariable("REWRITE") == "1")
        {
            File.WriteAllText(path, generated);
        }

        Assert.Equal(File.ReadAllText(path), generated);
    }
}
