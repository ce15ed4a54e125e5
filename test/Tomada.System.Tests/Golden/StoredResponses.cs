using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text;
using Tomada.OcpiSimulator;

namespace Tomada.Golden.Tests;

/// <summary>Repeats the requests of <c>responses.json</c>, and compares the responses.</summary>
internal static class StoredResponses
{
    /// <summary>The fields of a route that describe the running process.</summary>
    private static readonly Dictionary<string, string[]> s_live = new()
    {
        ["/control/v1/agreements"] = ["unreachable"],
        ["/control/v1/ocpi"] =
            ["listen", "versionsUrl", "url", "origins", "state", "failure", "lastSeen", "unsent"],
        ["/control/v1/ocpp/chargers"] = ["heardAt", "isConnected", "status"],
    };

    /// <summary>An error keeps these fields, but their text can change.</summary>
    private static readonly string[] s_text = ["detail", "title", "status_message", "timestamp"];

    /// <summary>Asserts that every released field has its value, and every file its bytes. If
    /// routes of the control API are named, it checks only those.</summary>
    public static Task AssertSameAsync(
        StoredCompanies stored, Company company, params string[] routes) =>
        AssertSameAsync(stored, company, routes, path => s_live.GetValueOrDefault(path, []));

    /// <summary>The same for a restored CPO, which holds its payments and warns about its drafts.
    /// </summary>
    public static Task AssertRestoredAsync(StoredCompanies stored) =>
        AssertSameAsync(stored, stored.Cpo, [], path => path.Split('/') switch
        {
            [.., "bank", "review"] => ["toPay", "hold"],
            [.., "invoices", _] => ["warnings"],
            _ => s_live.GetValueOrDefault(path, []),
        });

    private static async Task AssertSameAsync(
        StoredCompanies stored, Company company, string[] routes, Func<string, string[]> ignored)
    {
        JsonNode[] all =
        [
            .. JsonNode.Parse(File.ReadAllText(stored["responses.json"]))!.AsArray()
                .OfType<JsonNode>().Where(each => (string?)each["company"] == company.Id)
                .Where(each => routes is []
                    || routes.Any(route => (string?)each["path"] == $"/control/v1/{route}")),
        ];
        Assert.NotEmpty(all);
        bool hasJournal = all.Any(
            each => each.Text("path")!.StartsWith("/control/v1/journal", StringComparison.Ordinal));
        using HttpClient http = new();
        List<string> changes = [];
        foreach (JsonNode released in all)
        {
            string path = (string)released["path"]!;
            JsonNode today = await RepeatAsync(http, company, released);
            if (path == "/control/v1/agreements")
            {
                released["json"]!["rebates"]!.AsArray().OfType<JsonObject>().ToList()
                    .ForEach(ReplaceRetiredState);
            }

            if (path == "/control/v1/session-history/totals" && !hasJournal)
            {
                MovePartners(released["json"]!, all);
            }

            if (path.StartsWith("/control/v1/invoices/", StringComparison.Ordinal))
            {
                RemoveIcmsWarnings(today["json"]);
            }

            if (path.StartsWith("/control/v1/session-history", StringComparison.Ordinal))
            {
                SortSessions(released);
                SortSessions(today);
            }

            changes.AddRange(Compare(released, today, path, ignored(path)));
        }

        Assert.True(changes.Count == 0, $"{company.Id}:\n{string.Join('\n', changes)}");
    }

    /// <summary>Sessions with the same start have no defined order.</summary>
    private static void SortSessions(JsonNode response)
    {
        if (response["json"]?["items"] is JsonArray items)
        {
            response["json"]!["items"] = new JsonArray([.. items
                .GroupBy(each => each.Text("startedAt"))
                .SelectMany(same => same.OrderBy(x => x.Text("id"), StringComparer.Ordinal))
                .Select(each => each!.DeepClone())]);
        }

        if ((string?)response["csv"] is { } csv)
        {
            response.AsObject().Remove("sha256");
            response["csv"] = new JsonArray(
                [.. csv.Split("\r\n").Order(StringComparer.Ordinal).Select(x => (JsonNode)x)]);
        }
    }

    /// <summary>The stored tariffs tax the net amount in Brazil, of which a draft now warns.
    /// </summary>
    private static void RemoveIcmsWarnings(JsonNode? invoices)
    {
        foreach (JsonNode? invoice in (invoices as JsonObject)?["items"] as JsonArray ?? [])
        {
            (invoice?["warnings"] as JsonArray)?.RemoveAll(
                each => $"{each}".Contains("ICMS is a share", StringComparison.Ordinal));
        }
    }

    /// <summary>Release 1.3 counted roaming partners as the company's own drivers.</summary>
    private static void MovePartners(JsonNode totals, JsonNode[] all)
    {
        JsonNode? response = Array.Find(all, each => each.Text("path") == "/control/v1/outside");
        if (response?["json"] is not { } outside)
        {
            return;
        }

        long owed = outside.Items("parties").SelectMany(each => each.Items("unpaid"))
            .Concat(outside.Items("payments").Select(each => each["paid"]!))
            .Sum(each => (long)each["amount"]!);
        if (owed > 0)
        {
            totals["billed"]![0]!["amount"] = (long)totals["billed"]![0]!["amount"]! - owed;
            totals["receivable"]![0]!["amount"] = (long)totals["receivable"]![0]!["amount"]! + owed;
        }
    }

    /// <summary>Gives a stored rebate the values that have replaced its state.</summary>
    private static void ReplaceRetiredState(JsonObject rebate)
    {
        string state = (string)rebate["state"]!;
        if (state == "COMPARING" && rebate["partnersTotal"] is { } payers)
        {
            // A payee without a result showed zero. The stored tariff has no tax.
            (rebate["total"], rebate["net"]) = (payers.DeepClone(), payers.DeepClone());
        }

        if (state is "COMPARING" or "DIFFERS")
        {
            // It was null until both results were equal.
            rebate.Remove("due");
        }

        if (state is "COMPARING" or "DIFFERS" or "LAPSED" or "UNCLEAR")
        {
            rebate["state"] = (long)rebate["total"]!["amount"]! == 0 ? "PAID" : "WAITING";
        }
    }

    private static async Task<JsonNode> RepeatAsync(
        HttpClient http, Company company, JsonNode released)
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        string listener = (string)released["listener"]!;
        JsonNode? address = listener == "ocpi"
            ? (await StoredCompanies.ControlAsync(company, "ocpi"))["listen"]
            : company.Endpoints![listener];
        using HttpRequestMessage request =
            new(HttpMethod.Get, $"http://{address}{released["path"]}");
        if ((string?)released["token"] is { } token)
        {
            request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token);
        }

        if ((string?)released["body"] is { } body)
        {
            request.Method = HttpMethod.Post;
            request.Content = new StringContent(body, null, "application/json");
        }

        using HttpResponseMessage response = await http.SendAsync(request, stop);
        byte[] bytes = await response.Content.ReadAsByteArrayAsync(stop);
        JsonNode today = released.DeepClone();
        today["status"] = (int)response.StatusCode;
        today["type"] = response.Content.Headers.ContentType?.MediaType;
        if (released["json"] is null)
        {
            today["sha256"] = Convert.ToHexStringLower(SHA256.HashData(bytes));
            today["csv"] = released["csv"] is null ? null : Encoding.UTF8.GetString(bytes);
        }
        else
        {
            today["json"] = bytes.Length == 0 ? null : JsonNode.Parse(bytes);
        }

        return today;
    }

    private static IEnumerable<string> Compare(
        JsonNode? released, JsonNode? today, string path, string[] live) => (released, today) switch
        {
            (JsonObject was, JsonObject now) => was
                .Where(field => !live.Contains(field.Key)
                    && !(s_text.Contains(field.Key) && now[field.Key] is not null))
                .SelectMany(x => Compare(x.Value, now[x.Key], $"{path}.{x.Key}", live)),
            // A later release may add settings, which programs find by name.
            (JsonArray was, JsonArray now)
                when path.EndsWith(".settings", StringComparison.Ordinal) =>
                was.SelectMany((item, i) => Compare(
                    item, now.SingleOrDefault(x => JsonNode.DeepEquals(x!["name"], item!["name"])),
                    $"{path}[{i}]", live)),
            (JsonArray was, JsonArray now) when was.Count == now.Count =>
                was.SelectMany((item, i) => Compare(item, now[i], $"{path}[{i}]", live)),
            _ when JsonNode.DeepEquals(released, today) => [],
            _ => [$"{path} was {released?.ToJsonString()} and is {today?.ToJsonString()}"],
        };
}
