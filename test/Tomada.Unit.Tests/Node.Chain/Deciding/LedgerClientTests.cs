using System.Threading.Channels;
using Microsoft.Extensions.Time.Testing;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Links;
using Tomada.Primitives;
using Tomada.Replication;
using Tomada.Testing.Nodes.Vectors;

namespace Tomada.Node.Chain.Tests.Deciding;

public sealed class LedgerClientTests : IDisposable
{
    private static readonly CompanyId s_self = CompanyId.Parse("br-aaa");

    private readonly Ed25519Key _identity = new(Digest.Of([1]).ToArray());
    private readonly Ed25519Key _voting = new(Digest.Of([2]).ToArray());

    public void Dispose()
    {
        _identity.Dispose();
        _voting.Dispose();
    }

    [Fact]
    public async Task Who_follows_from_before_the_start_is_told_that_the_store_has_the_blocks()
    {
        AppliedBlock old = Block(Founded());
        LedgerClient desk = Desk(old.After);
        await Assert.ThrowsAsync<FollowerTooSlowException>(async () => await Next(desk, 0));
    }

    [Fact]
    public async Task Who_follows_from_the_newest_block_gets_the_next_one()
    {
        AppliedBlock old = Block(Founded());
        LedgerClient desk = Desk(old.After);
        Task<AppliedBlock> next = Next(desk, 1);
        Assert.False(next.IsCompleted);
        AppliedBlock made = Block(old.After);
        desk.Publish(made);
        Assert.Same(made.After, (await next).After);
    }

    [Fact]
    public async Task A_block_stays_in_memory_until_the_slowest_follower_has_read_it()
    {
        LedgerClient desk = Desk(Founded());
        await using IAsyncEnumerator<AppliedBlock> slow = desk
            .FollowAsync(0, TestContext.Current.CancellationToken)
            .GetAsyncEnumerator(TestContext.Current.CancellationToken);
        ValueTask<bool> first = slow.MoveNextAsync();
        desk.ExpectFollowers(1);
        for (int i = 0; i < 4; i++)
        {
            desk.Publish(Block(desk.State));
        }

        Assert.True(await first);
        Assert.Equal(1, (await Next(desk, 0)).Seal.Height);
        Assert.True(await slow.MoveNextAsync() && await slow.MoveNextAsync());
        desk.Publish(Block(desk.State));
        await Assert.ThrowsAsync<FollowerTooSlowException>(async () => await Next(desk, 1));
        Assert.Equal(3, (await Next(desk, 2)).Seal.Height);

        // And for who is expected, but does not follow just now.
        desk.ExpectFollowers(2);
        Assert.True(await slow.MoveNextAsync() && await slow.MoveNextAsync());
        desk.Publish(Block(desk.State));
        Assert.Equal(3, (await Next(desk, 2)).Seal.Height);
    }

    [Fact]
    public async Task Who_submits_to_an_idle_chain_is_told_that_nothing_was_decided()
    {
        FakeTimeProvider wall = new(DateTimeOffset.Parse("2026-11-23T12:00:00Z", null));
        LedgerClient desk = Desk(Founded(), wall);
        Task<TransactionResult> submitted = desk.SubmitAsync(
            new ClosePeriod(1), TestContext.Current.CancellationToken);
        wall.Advance(LedgerClient.Patience - TimeSpan.FromSeconds(1));
        Assert.False(submitted.IsCompleted);
        wall.Advance(TimeSpan.FromSeconds(2));
        TransactionResult result = await submitted;
        Assert.Equal(TransactionEnd.Undecided, result.End);
        Assert.False(result.IsApplied);
        Assert.Contains("timed out waiting for", result.Explain(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Who_must_be_certain_waits_longer_than_patience()
    {
        FakeTimeProvider wall = new(DateTimeOffset.Parse("2026-11-23T12:00:00Z", null));
        LedgerClient desk = Desk(Founded(), wall, out ChannelReader<OwnInput> submitted);
        Task<TransactionResult> waiting = desk.SubmitUntilCertainAsync(
            new ClosePeriod(1), TestContext.Current.CancellationToken);
        wall.Advance(LedgerClient.Patience * 10);
        Assert.False(waiting.IsCompleted);
        Assert.True(submitted.TryRead(out OwnInput? input));
        TransactionId id = Assert.IsType<OwnInput.Unsigned>(input).Transaction.Id;
        desk.Publish(new EndedTransaction(id, TransactionEnd.Expired, "too late"));
        Assert.Equal(TransactionEnd.Expired, (await waiting).End);
    }

    [Fact]
    public async Task Transactions_that_wait_one_behind_the_other_are_taken_together()
    {
        LedgerClient desk = Desk(
            Founded(), NextDay(), out ChannelReader<OwnInput> submitted);
        using CancellationTokenSource stop = new();
        Task<TransactionResult>[] waiting =
        [
            desk.SubmitAsync(new ClosePeriod(1), stop.Token),
            desk.SubmitAsync(new ClosePeriod(2), stop.Token),
        ];
        LoopInputs inputs = new(submitted, new IncomingQueues(), desk.Sign);
        Assert.True(inputs.TryTake(out ReplicatorInput? input));
        Assert.Equal(
            [1, 2],
            Assert.IsType<ReplicatorInput.Submitted>(input).Transactions
                .Select(each => ((ClosePeriod)each.Content.Body).Period));
        Assert.False(inputs.TryTake(out _));
        await stop.CancelAsync();
        await Task.WhenAll(waiting).ContinueWith(_ => { }, TestContext.Current.CancellationToken);
    }

    [Theory]
    [InlineData(true, 0, true)]
    [InlineData(true, 60, false)]
    [InlineData(false, 0, false)]
    public void Only_a_fresh_automatic_reading_may_wait(bool isAutomatic, int ageS, bool mayWait)
    {
        FakeTimeProvider wall = new(DateTimeOffset.Parse("2026-11-23T12:00:00Z", null));
        LedgerClient desk = Desk(Founded(), wall, out ChannelReader<OwnInput> submitted);
        desk.SharesBlocks = true;
        SessionId session = new(new LegId(new TripId(Digest.Zero), 1), 1);
        Timestamp at = desk.Now().Plus(TimeSpan.FromSeconds(-ageS));
        ReportMeter body = new(new MeterReading(session, 1, at, 0), new byte[64]);
        CancellationToken stop = TestContext.Current.CancellationToken;

        _ = isAutomatic
            ? HandlerLedger.Of(desk).Submit(body, stop)
            : (Task)desk.SubmitAsync(body, stop);

        LoopInputs inputs = new(submitted, new IncomingQueues(), desk.Sign);
        Assert.True(inputs.TryTake(out ReplicatorInput? input));
        Assert.Equal(mayWait, Assert.IsType<ReplicatorInput.Submitted>(input).MayWait);
    }

    [Theory]
    [InlineData(5, false)]
    [InlineData(600, true)]
    public void A_report_does_not_wait_just_before_its_deadline(int leftS, bool mayWait)
    {
        LedgerClient desk = Desk(
            Founded(), new FakeTimeProvider(DateTimeOffset.UnixEpoch.AddYears(57)),
            out ChannelReader<OwnInput> submitted);
        desk.SharesBlocks = true;
        Timestamp now = desk.Now();
        Voucher voucher = AdHoc.Report.Voucher.Voucher with
        {
            Start = new TimeWindow(now, now.Plus(TimeSpan.FromMinutes(1))),
            IssuedAt = now,
            ReportBy = now.Plus(TimeSpan.FromSeconds(leftS)),
        };

        _ = HandlerLedger.Of(desk).Submit(
            AdHoc.Report with { Voucher = new(voucher, new byte[64]) },
            TestContext.Current.CancellationToken);

        LoopInputs inputs = new(submitted, new IncomingQueues(), desk.Sign);
        Assert.True(inputs.TryTake(out ReplicatorInput? input));
        Assert.Equal(mayWait, Assert.IsType<ReplicatorInput.Submitted>(input).MayWait);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task One_too_many_is_busy_and_takes_no_number(bool isFloodOfTrips)
    {
        (Body cancel, Body close) = (new CancelTrip(new TripId(Digest.Zero)), new ClosePeriod(1));
        (Body flood, Body other) = isFloodOfTrips ? (cancel, close) : (close, cancel);
        LedgerClient desk = Desk(
            Founded(), NextDay(), out ChannelReader<OwnInput> submitted);
        using CancellationTokenSource stop = new();
        Task<TransactionResult>[] waiting =
        [
            .. Enumerable.Range(0, ReplicationLimits.PendingPerKindMax)
                .Select(_ => desk.SubmitAsync(flood, stop.Token)),
        ];
        TransactionResult busy = await desk.SubmitAsync(flood, stop.Token);
        Assert.Equal(TransactionEnd.Busy, busy.End);

        // The rest of the room is kept for the other kind.
        waiting =
        [
            .. waiting,
            .. Enumerable.Range(0, ReplicationLimits.PendingPerCompanyMax - waiting.Length)
                .Select(_ => desk.SubmitAsync(other, stop.Token)),
        ];
        busy = await desk.SubmitAsync(other, stop.Token);
        Assert.Equal(TransactionEnd.Busy, busy.End);
        Assert.Equal(waiting.Length, submitted.Count);
        await stop.CancelAsync();
        await Task.WhenAll(waiting).ContinueWith(_ => { }, TestContext.Current.CancellationToken);
        _ = desk.SubmitAsync(new ClosePeriod(1), CancellationToken.None);
        List<long> numbers = [];
        while (submitted.TryRead(out OwnInput? input))
        {
            numbers.Add(((OwnInput.Unsigned)input).Transaction.Content.Number);
        }

        Assert.Equal(
            Enumerable.Range(1, waiting.Length + 1).Select(each => (long)each), numbers.Order());
    }

    private static async Task<AppliedBlock> Next(LedgerClient desk, long after)
    {
        await foreach (AppliedBlock block in
            desk.FollowAsync(after, TestContext.Current.CancellationToken))
        {
            return block;
        }

        throw new InvalidOperationException("The stream of blocks never ends.");
    }

    private LedgerClient Desk(LedgerState state, TimeProvider? wall = null) =>
        Desk(state, wall ?? NextDay(), out _);

    private LedgerClient Desk(
        LedgerState state, TimeProvider wall, out ChannelReader<OwnInput> submitted)
    {
        Channel<OwnInput> inputs =
            Channel.CreateBounded<OwnInput>(ReplicationLimits.PendingPerCompanyMax + 1);
        submitted = inputs.Reader;
        return new LedgerClient(s_self, _identity.Sign, inputs.Writer, wall, state, lastNumber: 0);
    }

    private static AppliedBlock Block(LedgerState parent) => BlockExecution.Build(
        parent, [], parent.Time.Plus(TimeSpan.FromSeconds(1)), s_self, parent.Height == 0
            ? null
            : [1],
        Ed25519.Verify);

    private static FakeTimeProvider NextDay() =>
        new(DateTimeOffset.Parse("2026-11-24T12:00:00Z", null));

    private LedgerState Founded()
    {
        MemberRecord member = new(s_self, "One", _identity.Public, _voting.Public, Digest.Of([3]));
        SignedMember founder = new(member, _identity.Sign(member.SignedMessage()));
        GenesisDraft draft = new(
            "test", [founder], Rules.Default, Timestamp.Parse(
                "2026-11-23T12:00:00Z"), Simulated: false);
        return LedgerState.FromGenesis(new Genesis(draft, [_identity.Sign(draft.SignedMessage())]));
    }
}
