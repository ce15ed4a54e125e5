using System.Net.WebSockets;
using System.Text;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>
/// An operator lets a charger in that speaks OCPP, with what one command prints, at a node that
/// serves chargers itself.
/// </summary>
public sealed class OcppTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("tomada-scenario-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact(Timeout = Waiting.TestMs)]
    public async Task A_charger_joins_with_the_address_and_the_password_that_were_printed()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await using OutsideNetwork options = new();
        await using Company company = new("br-aaa", _folder);
        await company.InitAsync(stop, options.InitOptions(founders: 1));
        JsonNode configuration =
            JsonNode.Parse(await File.ReadAllTextAsync(company.Configuration, stop))!;
        configuration["ocpp"] = new JsonObject { ["listen"] = $"127.0.0.1:{Ports.Reserve()}" };
        await File.WriteAllTextAsync(company.Configuration, configuration.ToJsonString(), stop);
        await company.StartAsync(stop);
        Site site = OutsideNetwork.SiteOf(0);
        await using (await site.OpenAsync(company, Path.Combine(_folder, "cables"), stop))
        {
        }

        Ended unknown = await AddAsync(company, stop, "br-aaa/nobody");
        Assert.Equal(1, unknown.ExitCode);
        Assert.Contains("is not on the ledger", unknown.Errors, StringComparison.Ordinal);
        Ended added = await AddAsync(
            company, stop, site.Evse(company, 1), site.Evse(company, 2));
        Assert.True(added.ExitCode == 0, added.Errors);
        string[] printed = [.. added.Output.Split('\n').Select(each => each.Split(' ')[^1])];

        string answer = await Eventually.UntilAsync(
            () => BootAsync(new Uri(printed[0]), printed[2], stop),
            said => said.Contains("Accepted", StringComparison.Ordinal),
            "the charger to be let in");
        Assert.StartsWith("[3,\"1\",", answer, StringComparison.Ordinal);
        Assert.Equal("refused", await BootAsync(new Uri(printed[0]), "wrong", stop));
        Ended list = await OutsideProcess.RunAsync(stop, "ocpp", "list", "--data", company.Data);
        Assert.Contains("Vendor Model", list.Output, StringComparison.Ordinal);
        await ControlAsync(company, site, new Uri(printed[0]), printed[2], stop);
    }

    /// <summary>What the commands do, other programs of the company can do too.</summary>
    private static async Task ControlAsync(
        Company company, Site site, Uri address, string password, CancellationToken stop)
    {
        const string Chargers = "/control/v1/ocpp/chargers";
        JsonArray evses = [site.Evse(company, 1), site.Evse(company, 2)];
        foreach ((string charger, string field, int status) in (ValueTuple<string, string, int>[])
            [
                ("CP 1", "password", 400), ("?", "meterKwh", 400), ("CP 2", "meterKwh", 409),
                ("CP-1", "meterKwh", 409),
            ])
        {
            JsonObject wrong = new()
            {
                ["charger"] = charger,
                ["evses"] = evses.DeepClone(),
                [field] = false,
            };
            Answer refused = await company.ControlAsync(Chargers, wrong.ToJsonString(), stop);
            Assert.True((int)refused.Status == status, refused.Text);
        }

        Assert.Contains("Accepted", await BootAsync(address, password, stop));
        Answer added = await company.ControlAsync(
            Chargers,
            new JsonObject { ["charger"] = "CP 1", ["evses"] = evses }.ToJsonString(),
            stop);
        Assert.Equal(address.AbsoluteUri, added.Json["address"]!.GetValue<string>());
        await Eventually.UntilAsync(
            () => BootAsync(address, added.Json["password"]!.GetValue<string>(), stop),
            said => said.Contains("Accepted", StringComparison.Ordinal),
            "the new password to count");
        Assert.Equal("refused", await BootAsync(address, password, stop));
        JsonNode known = (await company.ControlAsync(Chargers, null, stop)).Json;
        Assert.Equal("Vendor Model", known[0]!["model"]!.GetValue<string>());
        await company.ControlAsync("/control/v1/ocpp/removed", """{"charger":"cp 1"}""", stop);
        Assert.Empty((await company.ControlAsync(Chargers, null, stop)).Json.AsArray());
    }

    private static Task<Ended> AddAsync(
        Company company, CancellationToken stop, params string[] evses) => OutsideProcess.RunAsync(
        stop,
        ["ocpp", "add", "CP 1", "--data", company.Data, .. evses.SelectMany(
            each => (string[])["--evse", each])]);

    /// <summary>The answer to what a charger says first; "refused" when it is not let in.</summary>
    private static async Task<string> BootAsync(
        Uri address, string password, CancellationToken stop)
    {
        using ClientWebSocket charger = new();
        charger.Options.AddSubProtocol("ocpp1.6");
        charger.Options.SetRequestHeader(
            "Authorization",
            "Basic " + Convert.ToBase64String(Encoding.ASCII.GetBytes($"CP 1:{password}")));
        try
        {
            await charger.ConnectAsync(address, stop);
        }
        catch (WebSocketException)
        {
            return "refused";
        }

        await charger.SendAsync(
            """
            [2,"1","BootNotification",{"chargePointVendor":"Vendor","chargePointModel":"Model"}]
            """u8.ToArray(),
            WebSocketMessageType.Text, true, stop);
        byte[] buffer = new byte[4_096];
        string message;
        do
        {
            // The gateway may send a known charger its own request before the response.
            WebSocketReceiveResult read = await charger.ReceiveAsync(buffer, stop);
            message = Encoding.UTF8.GetString(buffer, 0, read.Count);
        }
        while (message.StartsWith("[2,", StringComparison.Ordinal));
        return message;
    }
}
