using System.Text;
using Tomada.Node.PublicApi.Http;

namespace Tomada.Api.Tests;

/// <summary>Who asks the same before the next block gets what the first one got.</summary>
[Collection(nameof(SharedCompany))]
public sealed class KeptAnswerTests(OneCompany company)
{
    private long _height = 1;
    private int _made;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/v1/transactions?limit=37")]
    [InlineData("/v1/blocks?limit=37")]
    [InlineData("/v1/companies")]
    public async Task A_list_has_the_block_that_came_after_it_was_asked_for(string path)
    {
        long before = await SizeAsync(path);
        await company.AddBlockAsync();
        Assert.True(await SizeAsync(path) > before);
    }

    [Fact]
    public async Task An_answer_is_made_once_for_a_block()
    {
        ResponseCache kept = new(() => _height);
        Assert.Equal(["a1", "a1", "b2"], await AskAsync(kept, "a", "a", "b"));
        _height++;
        Assert.Equal(["a3", "a3"], await AskAsync(kept, "a", "a"));
    }

    [Fact]
    public async Task Only_a_whole_answer_of_the_newest_block_is_there_at_once()
    {
        ResponseCache kept = new(() => _height);
        TaskCompletionSource<byte[]> making = new();
        Task<byte[]> first = kept.GetAsync("a", () => making.Task, Stop);
        Assert.Null(kept.Find("a"));
        making.SetResult([7]);
        Assert.Equal(await first, kept.Find("a"));
        Assert.Null(kept.Find("b"));
        _height++;
        Assert.Null(kept.Find("a"));
    }

    [Fact]
    public async Task A_block_that_was_kept_may_be_kept_by_its_readers_too()
    {
        for (int i = 0; i < 2; i++)
        {
            Assert.Equal(
                ApiJson.Immutable,
                (await company.Client.GetAsync("/v1/blocks/1")).Header("Cache-Control"));
        }
    }

    [Fact]
    public async Task Who_asks_while_it_is_made_gets_the_same()
    {
        ResponseCache kept = new(() => _height);
        TaskCompletionSource<byte[]> making = new();
        Task<byte[]> first = kept.GetAsync("a", () => making.Task, Stop);
        Task<string[]> second = AskAsync(kept, "a");
        Assert.False(second.IsCompleted);
        making.SetResult("whole"u8.ToArray());
        Assert.Equal("whole", Encoding.ASCII.GetString(await first));
        Assert.Equal(["whole"], await second);
    }

    [Fact]
    public async Task What_a_reader_left_unfinished_is_made_once_for_all_others()
    {
        ResponseCache kept = new(() => _height);
        using CancellationTokenSource leaving = new();
        TaskCompletionSource<byte[]> making = new();
        Task<byte[]> gone = kept.GetAsync("a", () => making.Task, leaving.Token);
        Task<string[]>[] waiting = [.. Enumerable.Range(0, 20).Select(_ => AskAsync(kept, "a"))];
        await leaving.CancelAsync();
        making.SetCanceled(leaving.Token);
        await Assert.ThrowsAsync<TaskCanceledException>(() => gone);
        Assert.All(await Task.WhenAll(waiting), answers => Assert.Equal(["a1"], answers));
    }

    [Fact]
    public async Task Who_waited_for_a_refusal_asks_for_himself()
    {
        ResponseCache kept = new(() => _height);
        TaskCompletionSource<byte[]> making = new();
        Task<byte[]> refused = kept.GetAsync("a", () => making.Task, Stop);
        Task<string[]> waiting = AskAsync(kept, "a");
        making.SetException(new TimeoutException());
        await Assert.ThrowsAsync<TimeoutException>(() => refused);
        Assert.Equal(["a1"], await waiting);
    }

    [Fact]
    public async Task What_has_no_room_is_made_each_time()
    {
        ResponseCache kept = new(() => _height, bytesMax: 5);
        Assert.Equal(["a1", "b2", "b3", "a1"], await AskAsync(kept, "a", "b", "b", "a"));
    }

    private async Task<string[]> AskAsync(ResponseCache kept, params string[] requests)
    {
        List<string> answers = [];
        foreach (string each in requests)
        {
            answers.Add(Encoding.ASCII.GetString(await kept.GetAsync(
                each, () => Task.FromResult(Encoding.ASCII.GetBytes($"{each}{++_made}")), Stop)));
        }

        return [.. answers];
    }

    private async Task<long> SizeAsync(string path) =>
        (await company.Client.ReadAsync(path)).GetProperty("treeSize").GetInt64();
}
