using System.Net;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Control.Http;
using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Api.Tests.Control;

/// <summary>Staff edit accounts.json, and a changed account leaves a trace.</summary>
public class CompanyDetailsTests
{
    private const string Old = "DE89370400440532013000";
    private const string New = "DE79000000000000000002";

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_changed_account_is_stamped_and_logged_and_a_bad_change_alters_nothing()
    {
        await using ControlNode node = await ControlNode.StartAsync(data => File.WriteAllText(
            Path.Combine(data, PaymentAccounts.FileName),
            $$"""{"accounts": [{"company": "br-bbb", "name": "Baobá", "iban": "{{Old}}"}]}"""));
        using ControlClient control = ControlClient.Open(node.DataDirectory);
        CompanyDetailsClient client = new(control);
        CompanyDetailsAnswer first = await client.ReadAsync(Stop);
        CompanyRecord moved = first.Records[0] with { Town = "Recife" };
        CompanyDetailsAnswer second = await client.SaveAsync(new(first.Version, moved, 0), Stop);
        Assert.Equal(moved, Assert.Single(second.Records));

        CompanyRecord redirected = moved with { Iban = New, ChangedBy = "staff:bia" };
        CompanyDetailsAnswer third =
            await client.SaveAsync(new(second.Version, redirected, 0), Stop);
        Assert.Equal(ControlToken.FileName, third.Records[0].ChangedBy);
        Assert.Equal(
            "br-bbb: bank account changed from …3000 to …0002",
            (await node.CallAsync("GET /audit-log")).GetProperty("items")[0]
                .GetProperty("subject").GetString());

        // Saving the record again without its stamp does not remove the stamp.
        CompanyRecord unstamped = moved with { Iban = New };
        CompanyDetailsAnswer fourth =
            await client.SaveAsync(new(third.Version, unstamped, 0), Stop);
        Assert.Equal(third.Records, fourth.Records);

        (SaveCompanyRecordRequest Request, string Cause)[] bad =
        [
            (new(second.Version, moved, 0), "have changed since you read them"),
            (new(fourth.Version, moved), "already has an account"),
            (new(fourth.Version, moved, 1), "There is no record 1"),
            (new(fourth.Version, moved with { Iban = New[..^1] + "3" }, 0), "check its digits"),
            (new(fourth.Version, moved with { Number = "1" }, 0), "either an iban or a number"),
        ];
        foreach ((SaveCompanyRecordRequest request, string cause) in bad)
        {
            UserException error =
                await Assert.ThrowsAsync<UserException>(() => client.SaveAsync(request, Stop));
            Assert.Contains(cause, error.Message, StringComparison.Ordinal);
        }

        PaymentAccounts stored = PaymentAccounts.LoadFrom(node.DataDirectory);
        Assert.Equal(New, stored.Of(CompanyId.Parse("br-bbb"), Currency.Eur).Iban);
        Assert.Empty((await client.RemoveAsync(new(fourth.Version, 0), Stop)).Records);
    }

    [Fact]
    public async Task Staff_cannot_pay_to_accounts_that_the_node_has_not_recorded()
    {
        await using ControlNode node = await ControlNode.StartAsync();
        JsonElement token =
            await node.CallAsync("POST /tokens", """{"name":"erp","roles":["money"]}""");
        using HttpClient http = new();
        http.DefaultRequestHeaders.Authorization = new("Bearer", $"{token.GetProperty("secret")}");
        Uri files = new(
            $"http://{NodeEndpoints.TryLoad(node.DataDirectory)!.Control}{ControlRoutes.Prefix}"
            + "/bank/payment-files");
        const string withAccounts = """{"accounts":"{\"accounts\":[]}"}""";
        Assert.Equal(HttpStatusCode.OK, await PostAsync("{}"));
        Assert.Equal(HttpStatusCode.Forbidden, await PostAsync(withAccounts));
        await node.CallAsync("POST /bank/payment-files", withAccounts);

        async Task<HttpStatusCode> PostAsync(string json)
        {
            using StringContent body = new(json);
            using HttpResponseMessage response = await http.PostAsync(files, body, Stop);
            return response.StatusCode;
        }
    }

    /// <summary>Calls each route, and leaves the records as they were.</summary>
    internal static async Task EditAsync(ControlNode node)
    {
        JsonElement read = await node.CallAsync("GET /company-details");
        JsonElement saved = await node.CallAsync(
            "POST /company-details",
            $$$"""
            {"version":"{{{read.GetProperty("version")}}}",
             "record":{"company":"br-zzz","name":"Z","pixKey":"z@example.com"}}
            """);
        await node.CallAsync(
            "POST /company-details/decided", """{"version":"","id":"0","confirm":true}""", 404);
        int index = read.GetProperty("records").GetArrayLength();
        await node.CallAsync(
            "POST /company-details/removed",
            $$"""{"version":"{{saved.GetProperty("version")}}","index":{{index}}}""");
    }
}
