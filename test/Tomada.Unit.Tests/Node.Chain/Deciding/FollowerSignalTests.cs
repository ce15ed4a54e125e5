using System.Threading.Channels;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Tomada.Ledger;
using Tomada.Node.Chain.Log;
using Tomada.Node.Common;
using Tomada.Node.Keys;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain.Tests.Deciding;

public sealed class FollowerSignalTests : IDisposable
{
    private static readonly CompanyId s_self = CompanyId.Parse("br-aaa");
    private static readonly PutLocation s_location = new(
        new LocationId(s_self, "pier"), "Pier", "Pier 1", "Salvador", -12_971_400, -38_501_400,
        "America/Bahia");

    private readonly Ed25519Key _identity = new(Digest.Of([1]).ToArray());
    private readonly Ed25519Key _voting = new(Digest.Of([2]).ToArray());
    private readonly FakeTimeProvider _time = new();
    private readonly LedgerClient _ledger;

    public FollowerSignalTests()
    {
        MemberRecord member = new(s_self, "One", _identity.Public, _voting.Public, Digest.Of([3]));
        GenesisDraft draft = new(
            "test", [new SignedMember(member, _identity.Sign(member.SignedMessage()))],
            Rules.Default, Timestamp.Parse("2026-11-23T12:00:00Z"), Simulated: false);
        _ledger = new LedgerClient(
            s_self, _identity.Sign, Channel.CreateBounded<OwnInput>(1).Writer, _time,
            LedgerState.FromGenesis(new Genesis(draft, [_identity.Sign(draft.SignedMessage())])),
            lastNumber: 0);
    }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _identity.Dispose();
        _voting.Dispose();
    }

    [Fact]
    public async Task Catalog_updates_that_follow_closely_come_in_one_batch()
    {
        Assert.True(Wakes(s_location));
        Task batch = _ledger.Followers.Next;
        Task moved = _ledger.Moved;
        Assert.False(Wakes(s_location));
        Assert.False(Wakes(s_location));
        Assert.True(moved.IsCompleted);

        _time.Advance(NodeLimits.BlockBatchPeriod);
        await batch.WaitAsync(Stop);
        _time.Advance(NodeLimits.BlockBatchPeriod);
        Assert.True(Wakes(s_location));
    }

    [Fact]
    public async Task A_follower_gets_a_block_only_when_its_state_can_be_read()
    {
        await using IAsyncEnumerator<AppliedBlock> blocks =
            _ledger.FollowAsync(0, Stop).GetAsyncEnumerator(Stop);
        (Task<bool>? next, bool wasEarly) = (null, false);
        _ledger.Publishing += _ =>
        {
            next = blocks.MoveNextAsync().AsTask();
            wasEarly = next.IsCompleted;
        };

        Assert.True(Wakes(s_location));

        Assert.Equal((true, false), (await next!, wasEarly));
    }

    [Fact]
    public void Every_other_block_wakes_the_followers_immediately()
    {
        Assert.True(Wakes(s_location));
        Assert.True(Wakes(new ClosePeriod(7)));
        Assert.True(Wakes(null));
        Assert.True(Wakes(s_location, afterMs: CosigningLimits.PeriodMs));
        Assert.False(Wakes(s_location));
    }

    [Fact]
    public async Task A_reader_of_the_log_does_not_wait_for_the_batch()
    {
        using TempDirectory directory = new();
        using NodeStore store = NodeStore.Open(directory.Path);
        LogKeeper keeper = new(_ledger, store, NullLogger.Instance);
        using CancellationTokenSource ending =
            CancellationTokenSource.CreateLinkedTokenSource(Stop);
        Task running = keeper.RunAsync((_, _) => ValueTask.CompletedTask, ending.Token);
        for (int i = 0; i < 3; i++)
        {
            Wakes(s_location);
            long size = _ledger.State.Size;
            LogView view = await keeper.ReachAsync(size, Timeout.InfiniteTimeSpan, Stop);
            Assert.Equal(size, view.Size);
        }

        Assert.Same(
            keeper.View, await keeper.ReachAsync(long.MaxValue, Timeout.InfiniteTimeSpan, Stop));
        await ending.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
    }

    /// <summary>Publishes a block, and returns whether that woke the followers.</summary>
    private bool Wakes(Body? body, long afterMs = 1)
    {
        LedgerState state = _ledger.State;
        SignedTransaction[] transactions = body is null ? [] :
        [
            SignedTransaction.Sign(
                new Transaction(
                    state.Network, s_self, 0, state.Height + 1,
                    state.Time.Plus(TimeSpan.FromMinutes(1)), body),
                _identity.Sign),
        ];
        Task next = _ledger.Followers.Next;
        _ledger.Publish(BlockExecution.Build(
            state, transactions, new Timestamp(state.Time.UnixMs + afterMs), s_self,
            state.Height == 0 ? null : [1], Ed25519.Verify));
        return next.IsCompleted;
    }
}
