using System.Net;
using System.Text;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Tomada.Api.Control;
using Tomada.Api.Tests.Control;
using Tomada.Node.Common;
using Tomada.Node.Sqlite;
using Tomada.OcpiSimulator;
using Tomada.Primitives;

namespace Tomada.Golden.Tests;

/// <summary>
/// Reading changes nothing. The operations come from the OpenAPI documents, so a new route is
/// covered at once. If it needs a new kind of argument, the test fails until it has one.
/// </summary>
public sealed class ReadingTests : IDisposable
{
    private const string Control = "/control/v1/";

    /// <summary>The only public operation that is not a query.</summary>
    private const string Cosigning = "/witness/add-checkpoint";

    /// <summary>It has no arguments, and can return 503 after a jump of the clock.</summary>
    private const string Readiness = "GET /readyz";

    /// <summary>It records that the viewer signs out.</summary>
    private const string AuditLog = "staff.db audit_log";

    /// <summary>These need records that the stored companies lack, so they may return 404.
    /// </summary>
    private static readonly string[] s_withoutRecords =
    [
        $"GET {Control}signed-values", $"GET {Control}signed-values/export",
        $"GET {Control}bank/payment-files/{{id}}", "GET /v1/governance/proposals/{id}",
        "GET /v1/blocks/{height}/votes", "GET /v1/archive/{id}", "GET /v1/evidence/{id}",
        "GET /v1/map/basemap.pmtiles",
    ];

    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose() => _http.Dispose();

    [Fact]
    public async Task No_get_and_nothing_that_a_viewer_may_call_changes_stored_data_or_tasks()
    {
        // The last month with sales has ended by then, and nobody has closed it.
        await using StoredCompanies stored =
            new("1e013219", "money.tar.br", minutesLater: 28 * 24 * 60);
        stored.MoveToOwnHost(stored.Cpo, stored.Emsp);
        TestClock clock = new(stored.Clock.GetUtcNow());
        await using TestNetwork network = new(founders: 2, clock);
        InProcessNode[] nodes =
        [
            network.Own(new InProcessNode(stored.Cpo.Data, clock)),
            network.Own(new InProcessNode(stored.Emsp.Data, clock)),
        ];
        await network.StartAsync(Stop);
        Reader[] readers = await Task.WhenAll(nodes.Select(x => PrepareAsync(x, stored.Facts)));

        // The nodes first do what the calendar has made due. The clock then stands still.
        await network.AdvanceAsync(HealthLimits.InvoicesPeriod);
        await network.AdvanceAsync(HealthLimits.InvoicesPeriod);
        string[] before = [.. nodes.SelectMany(Describe)];
        List<(string Operation, HttpStatusCode Status)> calls = [];
        foreach (Reader reader in readers)
        {
            calls.AddRange(await ReadEverythingAsync(reader));
        }

        await network.SettleAsync();
        string[] after = [.. nodes.SelectMany(Describe)];
        string[] faults =
        [
            .. before.Except(after).Select(each => $"before: {each}"),
            .. after.Except(before).Select(each => $"after: {each}"),
            .. from call in calls
               group call.Status by call.Operation into statuses
               where statuses.Key != Readiness && !statuses.Any(each => (int)each < 300
                   || (each == HttpStatusCode.NotFound && s_withoutRecords.Contains(statuses.Key)))
               select $"no arguments for {statuses.Key}: {string.Join(' ', statuses.Distinct())}",
        ];
        Assert.True(faults is [], string.Join('\n', faults));
        Assert.Contains(before, each => each.Contains(" task ", StringComparison.Ordinal));
    }

    /// <summary>Lists a node's tasks, and a hash of each of its tables and other files.</summary>
    private static IEnumerable<string> Describe(InProcessNode node)
    {
        HealthMonitor health = node.Services.GetRequiredService<HealthMonitor>();
        health.Evaluate();
        return
        [
            .. from each in health.Problems
               where each.Severity == HealthSeverity.Notice || each.Duty is not null
                   || each.Code is HealthCodes.RestoreUnconfirmed or HealthCodes.DataLost
               select $"{node.Ledger.Self} task {each.Code} {each.Subject} {each.Duty}",
            .. from path in Directory.GetFiles(node.Data, "*", SearchOption.AllDirectories)
               let name = Path.GetRelativePath(node.Data, path)
               where !name.EndsWith("lock", StringComparison.Ordinal)
                   && !name.Contains(".db-", StringComparison.Ordinal)
                   && !name.StartsWith(Revision.FolderName, StringComparison.Ordinal)
               from part in Path.GetExtension(name) == ".db" ? HashTables(path) : [HashFile(path)]
               where $"{name} {part.Name}" != AuditLog
               select $"{node.Ledger.Self} {name} {part.Name} {part.Hash}",
        ];
    }

    private static (string Name, Digest Hash) HashFile(string path)
    {
        using FileStream file = new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        using MemoryStream bytes = new();
        file.CopyTo(bytes);
        return ("", Digest.Of(bytes.ToArray()));
    }

    private static List<(string Name, Digest Hash)> HashTables(string path)
    {
        using SqliteConnection db = SqliteFiles.Connect(path, SqliteOpenMode.ReadOnly);
        return db.Select("SELECT name FROM sqlite_schema WHERE type = 'table'", x => x.GetString(0))
            .ConvertAll(table => (table, Digest.Of(Encoding.UTF8.GetBytes(string.Join(
                '\n',
                db.Select($"SELECT * FROM \"{table}\"", Format).Order(StringComparer.Ordinal))))));

        static string Format(SqliteDataReader row) => string.Join(
            '|',
            Enumerable.Range(0, row.FieldCount).Select(row.GetValue)
                .Select(each => each is byte[] bytes ? Convert.ToHexString(bytes) : each));
    }

    /// <summary>Returns each combination of the required arguments. Each comes alone, with each
    /// optional one, and with all flags.</summary>
    private static IEnumerable<string> ListTargets(string path, JsonNode operation, Reader reader)
    {
        JsonNode[] parameters = [.. (operation["parameters"]?.AsArray() ?? []).OfType<JsonNode>()
            .Where(each => each.Text("in") is "path" or "query")];
        JsonNode[] optional = Array.FindAll(parameters, each => (bool?)each["required"] != true);
        string[] targets = parameters.Except(optional).Aggregate(
            (string[])[path + "?"], (all, next) => [.. all.SelectMany(x => With(x, next))]);
        string flags = string.Concat(optional.Where(IsFlag).Select(x => $"{x["name"]}=true&"));
        return targets.SelectMany(target => (string[])
        [
            target, target + flags,
            .. optional.SelectMany(each => With(target, each)),
        ]).Distinct();

        static bool IsFlag(JsonNode parameter) => $"{parameter["schema"]?["type"]}" == "boolean";

        IEnumerable<string> With(string target, JsonNode parameter)
        {
            string name = parameter.Text("name")!;
            bool isInPath = parameter.Text("in") == "path";
            string[] values = IsFlag(parameter) ? ["true"] : reader.Arguments.GetValueOrDefault(
                name, (bool?)parameter["required"] == true ? ["1"] : []);
            return values.Select(value => isInPath
                ? target.Replace($"{{{name}}}", value, StringComparison.Ordinal)
                : $"{target}{name}={Uri.EscapeDataString(value)}&");
        }
    }

    private async Task<List<(string, HttpStatusCode)>> ReadEverythingAsync(Reader reader)
    {
        List<(string, HttpStatusCode)> calls = [];
        foreach (string document in (string[])[$"{Control}openapi.json", "/openapi/v1.json"])
        {
            bool isPublic = !document.StartsWith(Control, StringComparison.Ordinal);
            foreach ((string path, string method, JsonNode operation) in
                from each in (await CallAsync(reader.Node, document))["paths"]!.AsObject()
                from verb in each.Value!.AsObject()
                select (each.Key, verb.Key.ToUpperInvariant(), verb.Value!))
            {
                bool isOfViewer =
                    operation["x-roles"]?.AsArray().GetValues<string>().Contains("look") == true;
                if (path == Cosigning || !(isPublic || isOfViewer || method == "GET"))
                {
                    continue;
                }

                string token = isPublic ? reader.ReaderToken
                    : isOfViewer ? reader.ViewerToken : ControlToken.LoadOrCreate(reader.Node.Data);
                string? body =
                    method == "POST" ? reader.Bodies.GetValueOrDefault(path, "{}") : null;
                foreach (string target in ListTargets(path, operation, reader))
                {
                    using HttpResponseMessage response =
                        await SendAsync(reader.Node, new(method), target, body, token);
                    calls.Add(($"{method} {path}", response.StatusCode));
                    if (response.Content.Headers.ContentType?.MediaType != "text/event-stream")
                    {
                        await response.Content.LoadIntoBufferAsync(Stop);
                    }
                }
            }
        }

        return calls;
    }

    /// <summary>Creates the tokens, and finds real values for the parameters.</summary>
    private async Task<Reader> PrepareAsync(InProcessNode node, JsonNode facts)
    {
        JsonNode viewer = await CallAsync(node, $"{Control}tokens", """{"name":"viewer"}""");
        JsonNode auditor = await CallAsync(
            node, $"{Control}reader-tokens", """{"validMs":86400000}""");
        JsonNode statement = await CallAsync(
            node, $"{Control}dispute-statements", """{"text":"No energy."}""");
        JsonNode cdr = (await CallAsync(node, $"{Control}cdrs")).Items("items").First();
        string fee = facts["fees"].Text("open")!;
        string[] months = [.. facts["months"]!.AsArray().GetValues<string>()];
        return new(
            node, viewer.Text("secret")!, auditor.Text("token")!,
            new()
            {
                ["month"] = months,
                ["period"] = ["1", "2", months[^1].Replace("-", "", StringComparison.Ordinal)],
                ["id"] =
                [
                    "ana", "br-aaa", facts.Text("heldSale")!, fee, fee.Split('/')[0],
                    Uri.EscapeDataString(cdr.Text("session")!), cdr.Text("session")!,
                ],
                ["name"] =
                [
                    "evse-1",
                    .. (await CallAsync(node, $"{Control}ocpi")).Items("connections")
                        .Select(each => each.Text("name")!),
                ],
                ["session"] = [cdr.Text("session")!],
                ["hash"] = [statement.Text("hash")!],
                ["company"] = ["br-aaa", "br-bbb"],
                ["location"] = ["br-aaa/site"],
                ["from"] = ["1", "2020-01-01T00:00:00Z"],
                ["format"] = ["csv", "xlsx"],
                ["report"] = ["advice"],
                ["reference"] =
                [
                    .. (await CallAsync(node, $"{Control}agreements")).Items("rebates")
                        .Select(each => each.Text("reference")!),
                ],
                ["path"] = ["0/000.p/1", $"{Digest.Zero}"],
                ["table"] = ["page"],
                ["key"] = ["br-aaa"],
                ["text"] = ["posto"],
            },
            new()
            {
                [$"{Control}search"] = """{"text":"ana"}""",
                [$"{Control}prices/estimate"] =
                    ControlRouteTests.Json(ControlRouteTests.Tariff(1_950_000)),
                [$"{Control}prices/samples"] =
                    """{"rule":{"currency":"BRL","energyBasisPoints":9000,"otherBasisPoints":0}}""",
                [$"{Control}cpo-sessions/{{id}}/preview"] = """{"energyWh":1000}""",
                ["/v1/plans"] = """
                    {"from":"maceio","to":"recife","startSocPermille":900,"vehicle":"mg4-64"}
                    """,
            });
    }

    private async Task<JsonNode> CallAsync(InProcessNode node, string target, string? body = null)
    {
        using HttpResponseMessage response = await SendAsync(
            node, body is null ? HttpMethod.Get : HttpMethod.Post, target, body,
            target.StartsWith(Control, StringComparison.Ordinal)
                ? ControlToken.LoadOrCreate(node.Data)
                : null);
        string text = await response.Content.ReadAsStringAsync(Stop);
        Assert.True(response.IsSuccessStatusCode, $"{target}: {text}");
        return JsonNode.Parse(text)!;
    }

    private async Task<HttpResponseMessage> SendAsync(
        InProcessNode node, HttpMethod method, string target, string? body, string? token)
    {
        string? host = target.StartsWith(Control, StringComparison.Ordinal)
            ? node.Addresses!.Control
            : node.Addresses!.Http;
        using HttpRequestMessage request = new(method, $"http://{host}{target}");
        request.Headers.Authorization = token is null ? null : new("Bearer", token);
        request.Content = body is null ? null : new StringContent(body, null, "application/json");
        return await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, Stop);
    }

    private sealed record Reader(
        InProcessNode Node, string ViewerToken, string ReaderToken,
        Dictionary<string, string[]> Arguments, Dictionary<string, string> Bodies);
}
