using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Membership;

public class PageTests
{
    private readonly LedgerWorld _world = LedgerWorld.WithStations();

    [Theory]
    [InlineData("https://aratu.example")]
    [InlineData("http://192.0.2.7:8080")]
    [InlineData("http://127.0.0.1:1")]
    [InlineData("http://aratu:65535")]
    [InlineData("https://xn--crecarga-9za.example.br:80")]
    public void Where_browsers_can_read_is_an_origin(string text)
    {
        Assert.Equal(text, PageOrigin.Parse(text).ToString());
        // Browsers compare origins letter by letter, and must not spell this one otherwise.
        Assert.Equal(text, new Uri(text).GetLeftPart(UriPartial.Authority));
    }

    [Theory]
    [InlineData("")]
    [InlineData("aratu.example")]
    [InlineData("ftp://aratu.example")]
    [InlineData("https://")]
    [InlineData("https://aratu.example/")]
    [InlineData("https://aratu.example/page")]
    [InlineData("https://aratu.example?x")]
    [InlineData("https://aratu.example#x")]
    [InlineData("https://user@aratu.example")]
    [InlineData("https://Aratu.example")]
    [InlineData("https://aratu.example.")]
    [InlineData("https://-aratu.example")]
    [InlineData("https://aratu..example")]
    [InlineData("https://*.example")]
    [InlineData("https://eletroposto-são.example")]
    [InlineData("https://aratu.example:443")]
    [InlineData("http://aratu.example:80")]
    [InlineData("http://aratu.example:0")]
    [InlineData("http://aratu.example:080")]
    [InlineData("http://aratu.example:65536")]
    [InlineData("http://127.1")]
    [InlineData("http://127.0.0.01")]
    [InlineData("http://1.2.3.4.5")]
    [InlineData("http://0x7f000001")]
    [InlineData("http://[::1]:8080")]
    [InlineData("https://aratu.example; script-src *")]
    [InlineData("https://aratu.example\n")]
    [InlineData("https://aratu.example https://other.example")]
    public void Nothing_else_is_one(string text) =>
        Assert.Throws<FormatException>(() => PageOrigin.Parse(text));

    [Fact]
    public void An_origin_has_a_longest_length()
    {
        string label = new('a', 45);
        string longest = $"https://{label}.{label[1..]}.";
        Assert.Equal(PageOrigin.TextMax, PageOrigin.Parse(longest + "b").ToString().Length);
        Assert.Throws<FormatException>(() => PageOrigin.Parse(longest + "bb"));
    }

    [Fact]
    public void A_member_says_where_its_page_is_and_takes_it_back()
    {
        Publish("https://bandeirante.example");
        Publish("https://bandeirante.example:8443");
        Assert.Equal("https://bandeirante.example:8443", $"{PageOf(LedgerWorld.B)}");
        Snapshots.AssertComesBack(_world);
        Publish(null);
        Assert.Null(PageOf(LedgerWorld.B));
        // Nothing is there to take back, and nothing happens.
        Publish(null);
        Snapshots.AssertComesBack(_world);
    }

    [Fact]
    public void Who_is_a_member_no_more_has_no_page()
    {
        Publish("https://bandeirante.example");
        Assert.True(_world.Submit(LedgerWorld.B, new Leave()).Outcome.IsApplied);
        Digest id = _world.State.Proposals.Keys.Single();
        foreach (CompanyId stays in (CompanyId[])[LedgerWorld.A, LedgerWorld.C])
        {
            _world.Submit(
                stays, new Ready(id, _world.State.Height, _world.State.Tip, _world.State.Time));
        }

        Assert.DoesNotContain(LedgerWorld.B, _world.State.Members.Keys);
        Assert.Null(PageOf(LedgerWorld.B));
    }

    private void Publish(string? page) => Assert.True(_world.Submit(
        LedgerWorld.B, new PublishPage(page is null ? null : PageOrigin.Parse(page)))
        .Outcome.IsApplied);

    private PageOrigin? PageOf(CompanyId company) =>
        _world.State.Of(Tables.Pages).GetValueOrDefault(company);
}
