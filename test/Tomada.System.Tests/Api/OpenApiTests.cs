using System.Text.Json;
using Tomada.Api.Tests.Contract;

namespace Tomada.Api.Tests;

/// <summary>
/// The document that clients are made from says what is really served. REWRITE=1 writes it anew.
/// </summary>
[Collection(nameof(SharedCompany))]
public sealed class OpenApiTests(OneCompany company)
{
    [Fact]
    public async Task The_document_is_what_the_code_makes()
    {
        string path = Path.Combine(
            Release.Root, "src", "Server", "PublicApi", "openapi.json");
        string made = await ApiDocument.MakeAsync(company.Host.Routes);
        if (Environment.GetEnvironmentVariable("REWRITE") == "1")
        {
            await File.WriteAllTextAsync(path, made, TestContext.Current.CancellationToken);
        }

        Assert.Equal(
            await File.ReadAllTextAsync(path, TestContext.Current.CancellationToken), made);
    }

    [Fact]
    public async Task Every_reference_in_the_document_leads_somewhere()
    {
        JsonElement document = await company.Client.ReadAsync("/openapi/v1.json");
        foreach (string reference in References(document).Distinct())
        {
            JsonElement at = document;
            foreach (string step in reference.Split('/').Skip(1))
            {
                Assert.True(at.TryGetProperty(step, out at), reference);
            }
        }
    }

    [Theory]
    [InlineData("/v1/network")]
    [InlineData("/v1/consensus")]
    [InlineData("/v1/companies")]
    [InlineData("/v1/companies/br-abc")]
    [InlineData("/v1/governance/proposals")]
    [InlineData("/v1/locations")]
    [InlineData("/v1/locations?limit=1&clusters=-90,-180,90,180")]
    [InlineData("/v1/statuses")]
    [InlineData("/v1/tariffs")]
    [InlineData("/v1/map")]
    [InlineData("/v1/map/search?text=salvador")]
    [InlineData("/v1/blocks")]
    [InlineData("/v1/blocks/1")]
    [InlineData("/v1/blocks/1/certificate")]
    [InlineData("/v1/transactions")]
    [InlineData("/v1/trips")]
    [InlineData("/v1/waiting")]
    [InlineData("/v1/cdrs")]
    [InlineData("/v1/settlements")]
    [InlineData("/v1/settlements/1")]
    [InlineData("/v1/settlements/1/items")]
    [InlineData("/v1/evidence")]
    [InlineData("/v1/export/transactions/manifest")]
    [InlineData("/v1/network/genesis")]
    [InlineData("/v1/proofs/consistency?from=3")]
    [InlineData("/v1/state?table=period&key=1")]
    [InlineData("/healthz")]
    public async Task An_answer_has_what_its_schema_requires_and_nothing_unnamed(string path)
    {
        SchemaCheck check = new(await company.Client.ReadAsync("/openapi/v1.json"));
        Assert.Null(check.FaultOf(path, await company.Client.ReadAsync(path)));
    }

    private static IEnumerable<string> References(JsonElement element) => element.ValueKind switch
    {
        JsonValueKind.Object => element.EnumerateObject().SelectMany(each =>
            each.Name == "$ref" ? [each.Value.GetString()!] : References(each.Value)),
        JsonValueKind.Array => element.EnumerateArray().SelectMany(References),
        _ => [],
    };
}
