using System.Net;
using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Ledger;
using Tomada.Node.Chain.Tests.Recovery;
using Tomada.Node.Configuration;

namespace Tomada.Node.Chain.Tests.Membership;

public sealed class PagePublisherTests : IDisposable
{
    private static readonly PageOrigin s_page = PageOrigin.Parse("https://aratu.example");

    private readonly TempDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [Fact]
    public async Task The_ledger_says_where_the_page_is_and_that_it_is_nowhere_any_more()
    {
        await using LoneNode node = new(_directory.Path);
        node.Start(snapshotEntriesMin: 1_000);
        await PublishAsync(node, s_page);
        long height = node.Desk.State.Height;
        await PublishAsync(node, null);
        Assert.True(node.Desk.State.Height > height);
    }

    [Theory]
    [InlineData("192.0.2.7:8080", "192.0.2.7:1", "http://192.0.2.7:8080")]
    [InlineData("192.0.2.7:80", "0.0.0.0:1", "http://192.0.2.7")]
    [InlineData("127.0.0.1:8080", "127.0.0.1:1", "http://127.0.0.1:8080")]
    [InlineData("127.0.0.1:8080", "192.0.2.7:1", null)]
    [InlineData("0.0.0.0:8080", "192.0.2.7:1", null)]
    [InlineData("[::1]:8080", "127.0.0.1:1", null)]
    public void Without_a_word_it_is_where_the_node_listens_if_others_can_come_there(
        string http, string peer, string? page)
    {
        NodeConfig config = SampleConfig.Example with { Advertise = null };
        (IPEndPoint listens, IPEndPoint peers) = (IPEndPoint.Parse(http), IPEndPoint.Parse(peer));
        Assert.Equal(page, PageAddress.Published(config, listens, peers)?.ToString());
        Assert.Equal(
            s_page, PageAddress.Published(config with { Page = s_page }, listens, peers));
    }

    /// <summary>Until the ledger says it.</summary>
    private static async Task PublishAsync(LoneNode node, PageOrigin? page)
    {
        using CancellationTokenSource stop = CancellationTokenSource.CreateLinkedTokenSource(
            TestContext.Current.CancellationToken);
        Task running = new PagePublisher(node.Desk, page, () => 0, NullLogger.Instance)
            .CreateWorker().RunAsync(TimeProvider.System, NullLogger.Instance, stop.Token);
        while (true)
        {
            Task moved = node.Desk.Moved;
            if (node.Desk.State.Of(Tables.Pages).GetValueOrDefault(LoneNode.Self) == page)
            {
                break;
            }

            await (await Task.WhenAny(moved, running));
        }

        await stop.CancelAsync();
        await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
