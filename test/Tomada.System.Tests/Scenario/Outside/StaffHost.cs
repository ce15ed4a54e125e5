using System.Net;

namespace Tomada.Scenario.Tests.Outside;

/// <summary>Uses the staff app's host of a reverse proxy.</summary>
internal static class StaffHost
{
    private const string Url = "https://staff.aratu.example";

    /// <summary>Sets staff.url. The node must not be running.</summary>
    public static void Configure(Company company)
    {
        JsonNode config = JsonNode.Parse(File.ReadAllText(company.Configuration))!;
        config["staff"] = new JsonObject { ["url"] = Url };
        File.WriteAllText(company.Configuration, config.ToJsonString());
    }

    /// <summary>Signs in, enrolls a car, and expects the visitor's address in the audit log.
    /// </summary>
    public static async Task CheckAsync(
        Company company, ReverseProxy proxy, string address, CancellationToken stop)
    {
        using HttpClient browser = proxy.Visitor(address);
        browser.DefaultRequestHeaders.Add("Origin", Url);
        Answer link = await company.ControlAsync(
            "/control/v1/links", """{"roles":["operate"]}""", stop);
        string code = ((string)link.Json["address"]!).Split('=')[1];
        await PostAsync("sign-in", $$"""{"code":"{{code}}"}""", HttpStatusCode.NoContent);
        await PostAsync("sign-in/passkey/start", "{}", HttpStatusCode.OK);
        await PostAsync("devices", """{"kind":"car","id":"bia"}""", HttpStatusCode.OK);

        Ended log = await company.RunAsync(stop, "staff", "log", "--json", "--limit", "1");
        JsonNode entry = Assert.Single(JsonNode.Parse(log.Output)!.AsArray())!;
        Assert.Equal(
            $"{address} enrollDevice car/bia",
            $"{entry["address"]} {entry["action"]} {entry["subject"]}");

        async Task PostAsync(string path, string json, HttpStatusCode expected)
        {
            using StringContent body = new(json);
            using HttpResponseMessage response =
                await browser.PostAsync(new Uri($"{Url}/control/v1/{path}"), body, stop);
            Assert.Equal(expected, response.StatusCode);
        }
    }
}
