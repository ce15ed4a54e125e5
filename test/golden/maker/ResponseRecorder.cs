using System.Security.Cryptography;
using System.Text;
using Tomada.OcpiSimulator;

namespace Tomada.Golden;

/// <summary>Writes <c>responses.json</c>: requests that change nothing, with responses.</summary>
internal sealed class ResponseRecorder(CompanyNetwork network)
{
    private static readonly string[] s_lists =
    [
        "cpo-sessions", "driver-sessions", "session-history", "cdrs", "company-details",
        "bank/review", "bank/payment-files", "invoices/1", "statements/1/file?format=csv",
        "devices", "devices/authority", "fault-reports", "driver-app", "ocpi", "ocpp/chargers",
        "staff", "tokens",
    ];

    private readonly JsonArray _responses = [];

    /// <param name="driver">The credential of a driver of the eMSP.</param>
    public async Task StoreAsync(string driver)
    {
        await RecordControlAsync(network.Cpo);
        await RecordControlAsync(network.Emsp);
        RunningNode node = network.Emsp;
        long now = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds();
        await RecordAsync(node, "control", "/control/v1/cars/ana/trips", 200, node.Token);
        await RecordAsync(node, "http", "/drive/api/company", 200);
        await RecordAsync(node, "http", "/drive/api/account", 200, driver);
        JsonNode? receipts = await RecordAsync(
            node, "http", $"/drive/api/receipts?from=0&until={now}", 200, driver);
        await RecordAsync(
            node, "http", $"/drive/api/receipt?id={receipts.Items("items").Last()["id"]}", 200,
            driver);

        // The error format of each listener, and the driver routes that would change something.
        await RecordAsync(node, "http", "/drive/api/receipt?id=none", 404, driver);
        foreach (string path in (string[])["pairings", "secret"])
        {
            await RecordAsync(node, "http", $"/drive/api/{path}", 401, body: "{}");
        }

        foreach (string path in (string[])[
            "cards/blocked", "reports", "subscriptions", "subscriptions/removed",
            "pairings/redeemed"])
        {
            await RecordAsync(node, "http", $"/drive/api/{path}", 400, driver, "{}");
        }

        await RecordAsync(node, "http", "/v1/blocks/999999", 404);
        await RecordAsync(node, "http", "/v1/blocks?limit=many", 400);
        await RecordAsync(node, "control", "/control/v1/status", 401);
        await RecordAsync(node, "control", "/control/v1/cards", 400, node.Token, "{}");
        await RecordAsync(node, "ocpi", "/ocpi/versions", 401);
        await File.WriteAllTextAsync(network["responses.json"], $"{_responses}\n");
    }

    /// <summary>Stores only these routes of both companies' control APIs.</summary>
    public async Task StoreControlAsync(params string[] paths)
    {
        foreach (RunningNode node in network.Nodes)
        {
            foreach (string path in paths)
            {
                await RecordAsync(node, "control", $"/control/v1/{path}", 200, node.Token);
            }
        }

        await File.WriteAllTextAsync(network["responses.json"], $"{_responses}\n");
    }

    /// <summary>Stores what both companies have booked, and every document made from it.</summary>
    /// <param name="months">The months with sales, oldest first. The last one is still open.
    /// </param>
    public async Task StoreMoneyAsync(DateOnly[] months)
    {
        int[] outside = [.. months[..^1].Select(PartnerStory.PeriodOf)];
        foreach (RunningNode node in network.Nodes)
        {
            int[] periods = node == network.Cpo ? [1, 2, .. outside] : [1, 2];
            List<string> paths =
            [
                "cpo-sessions", "driver-sessions", "session-history", "session-history/totals",
                "session-history/file", "session-history?fees=true", "cdrs", "plans", "outside",
                "agreements", "bank/review", "map", "reservations",
                .. months.Select(month => $"journal?month={month:yyyy-MM}"),
                .. months.Select(month => $"journal/file?month={month:yyyy-MM}"),
                .. months.Select(month => $"driver-bills?month={month:yyyy-MM}"),
                .. months.Select(month => $"driver-bills/file?month={month:yyyy-MM}&restored=true"),
                .. from fee in (await node.ControlAsync("session-history?fees=true")).Items("items")
                   select $"session-history/detail?id={fee["id"]}",
            ];
            foreach (int period in periods)
            {
                JsonNode invoices = await node.ControlAsync($"invoices/{period}");

                // A draft has the date of its download, so only issued files are stored.
                paths.AddRange(
                [
                    $"statements/{period}/file?format=csv", $"invoices/{period}",
                    .. from invoice in invoices.Items("items")
                       where invoice["issuedOn"] is not null
                       from file in invoice["files"]!.AsObject()
                       where file.Value is not null
                       select $"invoices/{period}/file?name={file.Value}",
                ]);
            }

            foreach (string path in paths)
            {
                await RecordAsync(node, "control", $"/control/v1/{path}", 200, node.Token);
            }
        }

        await File.WriteAllTextAsync(network["responses.json"], $"{_responses}\n");
    }

    private async Task RecordControlAsync(RunningNode node)
    {
        string token = (string)(await node.ControlAsync(
            "tokens", new { name = "billing", roles = (string[])["money"] }))["secret"]!;
        JsonNode statement = await node.ControlAsync(
            "dispute-statements", new { text = $"A statement of {node.Company}." });
        JsonNode log = await node.ControlAsync("audit-log");
        string[] paths =
        [
            .. s_lists,
            $"audit-log?before={(long)log["items"]![0]!["number"]! + 1}",
            $"dispute-statements/{statement["hash"]}?company={node.Company}",
            .. from file in (await node.ControlAsync("bank/payment-files")).AsArray()
               select $"bank/payment-files/{file!["id"]}",
            .. from invoice in (await node.ControlAsync("invoices/1")).Items("items")
               from file in invoice["files"]!.AsObject()
               where file.Value is not null
               select $"invoices/1/file?name={file.Value}",
            .. from cdr in (await node.ControlAsync("cdrs")).Items("items")
               where cdr["signedData"] is not null
               select $"signed-values/export?session={cdr["session"]}",
        ];
        foreach (string path in paths)
        {
            await RecordAsync(node, "control", $"/control/v1/{path}", 200, node.Token);
        }

        await RecordAsync(
            node, "control", "/control/v1/cards/search", 200, node.Token, """{"showIds":true}""");
        await RecordAsync(node, "control", "/control/v1/drivers/search", 200, node.Token, "{}");
        await RecordAsync(node, "control", "/control/v1/bank/payment-files", 200, token);
        await RecordAsync(node, "control", "/control/v1/tokens", 403, token);
    }

    private async Task<JsonNode?> RecordAsync(
        RunningNode node, string listener, string path, int status, string? token = null,
        string? body = null)
    {
        using HttpResponseMessage response = await node.SendAsync(listener, path, token, body);
        byte[] bytes = await response.Content.ReadAsByteArrayAsync();
        if ((int)response.StatusCode != status)
        {
            throw new InvalidOperationException(
                $"{path} returned {response.StatusCode}: {Encoding.UTF8.GetString(bytes)}");
        }

        // A downloaded file must stay the same to the byte, whatever its format.
        string? type = response.Content.Headers.ContentType?.MediaType;
        JsonNode? json = type?.EndsWith("json", StringComparison.Ordinal) == true
            && response.Content.Headers.ContentDisposition is null ? JsonNode.Parse(bytes) : null;
        _responses.Add(new JsonObject
        {
            ["company"] = node.Company,
            ["listener"] = listener,
            ["path"] = path,
            ["token"] = token,
            ["body"] = body,
            ["status"] = status,
            ["type"] = type,
            ["json"] = json,
            ["sha256"] = json is null ? Convert.ToHexStringLower(SHA256.HashData(bytes)) : null,
            ["csv"] = type == "text/csv" ? Encoding.UTF8.GetString(bytes) : null,
        });
        return json;
    }
}
