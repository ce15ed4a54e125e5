using System.Text.Json;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.PublicApi;
using Tomada.Node.PublicApi.Http;
using Tomada.Primitives;

namespace Tomada.Api.Tests;

/// <summary>Where companies' pages are, and who may read there.</summary>
[Collection(nameof(SharedCompany))]
public sealed class OtherPagesTests(OneCompany company)
{
    private static readonly SortedDictionary<CompanyId, PageOrigin> s_pages = new(
        Enumerable.Range(100, PublicApiLimits.OtherPagesMax + 2).ToDictionary(
            number => CompanyId.Parse($"br-{number}"),
            number => PageOrigin.Parse($"https://page-{number}.example")));

    [Fact]
    public async Task A_company_is_told_with_its_page_and_a_page_reads_at_home_and_nowhere_else()
    {
        PageOrigin page = PageOrigin.Parse("https://alfa.example");
        Assert.True((await company.SubmitAsync(new PublishPage(page))).IsApplied);
        JsonElement told = await company.Client.ReadAsync($"/v1/companies/{OneCompany.Company}");
        Assert.Equal(page.ToString(), told.GetProperty("page").GetString());
        foreach (string path in (string[])["/", "/index.html", "/drive", "/v1/network"])
        {
            using HttpRequestMessage request = new(HttpMethod.Get, path);
            using HttpResponseMessage answer = await company.Client.SendAsync(request);
            string policy = Assert.Single(answer.Headers.GetValues("Content-Security-Policy"));
            Assert.Contains("; connect-src 'self'; ", policy, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void A_page_may_read_those_of_others_next_after_its_own_in_a_ring()
    {
        CompanyId self = CompanyId.Parse("br-101");
        string[] others = [.. MemberOrigins.Of(s_pages, self).Select(each => each.ToString())];
        Assert.Equal(PublicApiLimits.OtherPagesMax, others.Length);
        Assert.Equal("https://page-102.example", others[0]);
        Assert.Equal("https://page-133.example", others[^1]);
        Assert.Equal(
            "https://page-100.example",
            $"{MemberOrigins.Of(s_pages, CompanyId.Parse("br-133")).First()}");
        Assert.Contains(
            $"; connect-src 'self' {string.Join(' ', others)}; ",
            PagePolicy.Reading(MemberOrigins.Of(s_pages, self)),
            StringComparison.Ordinal);
    }

    [Fact]
    public void The_longest_policy_still_passes_web_proxies()
    {
        string longest = $"https://{new string('a', 60)}.{new string('b', 31)}";
        PageOrigin[] pages =
            [.. Enumerable.Repeat(PageOrigin.Parse(longest), PublicApiLimits.OtherPagesMax)];
        Assert.Equal(PageOrigin.TextMax, longest.Length);
        Assert.InRange(PagePolicy.Reading(pages).Length, 1, 3_600);
    }
}
