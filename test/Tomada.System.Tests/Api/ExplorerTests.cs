using System.Net;
using System.Text.RegularExpressions;
using Tomada.Node.PublicApi;

namespace Tomada.Api.Tests;

/// <summary>The page that the node serves.</summary>
[Collection(nameof(SharedCompany))]
public sealed partial class ExplorerTests(OneCompany company)
{
    /// <summary>Compressed; what only some views need is loaded with them.</summary>
    private const long FirstScriptBytesMax = 150_000;

    [Fact]
    public async Task The_page_is_asked_for_each_time_and_its_parts_are_kept()
    {
        Assert.SkipUnless(PublicApiHost.HasPages, "The explorer is not built.");
        using HttpRequestMessage request = new(HttpMethod.Get, "/");
        using HttpResponseMessage page = await company.Client.SendAsync(request);
        Assert.Equal(HttpStatusCode.OK, page.StatusCode);
        Assert.True(page.Headers.CacheControl!.NoCache);
        string html = await page.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
        using HttpRequestMessage script = new(HttpMethod.Get, Script().Match(html).Groups[1].Value);
        using HttpResponseMessage part = await company.Client.SendAsync(script);
        Assert.Equal(HttpStatusCode.OK, part.StatusCode);
        Assert.Contains(
            "immutable", part.Headers.CacheControl!.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_a_phone_must_load_before_it_shows_the_page_is_small()
    {
        Assert.SkipUnless(PublicApiHost.HasPages, "The explorer is not built.");
        string html = await company.Client.TextAsync("/");
        long bytes = 0;
        foreach (Match script in FirstScripts().Matches(html))
        {
            using HttpRequestMessage request = new(HttpMethod.Get, script.Groups[1].Value);
            request.Headers.AcceptEncoding.ParseAdd("gzip");
            using HttpResponseMessage part = await company.Client.SendAsync(request);
            Assert.Equal(["gzip"], part.Content.Headers.ContentEncoding);
            bytes += (await part.Content.ReadAsByteArrayAsync(
                TestContext.Current.CancellationToken)).Length;
        }

        Assert.InRange(bytes, 1, FirstScriptBytesMax);
    }

    [GeneratedRegex("src=\"(/assets/[^\"]+)\"")]
    private static partial Regex Script();

    [GeneratedRegex("(?:src|href)=\"(/assets/[^\"]+\\.js)\"")]
    private static partial Regex FirstScripts();
}
