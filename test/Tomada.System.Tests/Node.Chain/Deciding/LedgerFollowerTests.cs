using CsCheck;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Chain.Tests.Deciding;

public sealed class LedgerFollowerTests : IDisposable
{
    private readonly LocalLedger _ledger = new(CompanyId.Parse("br-aaa"), Rules.Default);

    public void Dispose() => _ledger.Dispose();

    [Fact]
    public void Each_block_follows_the_block_or_state_before_it_wherever_blocks_are_skipped()
    {
        Array.ForEach([.. Enumerable.Range(0, 12)], _ => _ledger.Submit(new ClosePeriod(9)));
        IReadOnlyList<AppliedBlock> blocks = _ledger.Blocks;
        Gen.Int[0, 3].Array[blocks.Count].Sample(skips =>
        {
            using CancellationTokenSource stop = new();
            int height = 1;
            long known = 0;
            HandlerLedger ledger = _ledger.Desk with
            {
                State = () => blocks[height - 1].After,
                Follow = (after, _) => Read((int)after).ToAsyncEnumerable(),
            };
            LedgerFollower follower = new(
                ledger, state => known = state.Height,
                block => Assert.Equal(++known, block.Seal.Height));

            Assert.True(follower.RunAsync(stop.Token).IsCanceled);
            Assert.Equal(blocks.Count, known);

            IEnumerable<AppliedBlock> Read(int after)
            {
                for (int next = after; next < blocks.Count; next++)
                {
                    height = Math.Min(next + 1 + skips[next], blocks.Count);
                    yield return skips[next] > 1
                        ? throw new FollowerTooSlowException(next + 1)
                        : blocks[next];
                }

                stop.Cancel();
            }
        });
    }

    [Fact]
    public async Task Nobody_waits_for_a_follower_that_is_not_running()
    {
        using CancellationTokenSource stop = new();
        CancellationToken test = TestContext.Current.CancellationToken;
        LedgerFollower follower = new(_ledger.Desk, _ => { }, _ => { });
        Assert.False(await follower.CatchUpAsync(test));

        Task running = follower.RunAsync(stop.Token);
        Assert.True(await follower.CatchUpAsync(test));

        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        _ledger.Submit(new ClosePeriod(9));
        Assert.False(await follower.CatchUpAsync(test));
    }

    [Fact]
    public async Task It_has_caught_up_only_when_the_newest_block_has_been_handled()
    {
        using CancellationTokenSource stop = new();
        TaskCompletionSource handled = new();
        int wakes = 0;
        LedgerFollower follower = new(
            _ledger.Desk with { WakeFollowers = () => wakes++ },
            (_, _) => Task.CompletedTask, (_, _) => handled.Task);
        Assert.False(follower.CheckCaughtUp());
        Task running = follower.RunAsync(stop.Token);
        Assert.True(follower.CheckCaughtUp());

        _ledger.Submit(new ClosePeriod(9));
        Assert.False(follower.CheckCaughtUp());
        Assert.Equal(2, wakes);

        handled.SetResult();
        await Eventually.UntilAsync(follower.CheckCaughtUp);
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
    }
}
