using System.Runtime.CompilerServices;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Testing.Driver;

namespace Tomada.Testing.Nodes;

/// <summary>
/// Holds every message of a simulation for a delay that depends only on a seed. It delivers the
/// next one when all tasks are waiting, so it needs a thread pool with one thread.
/// </summary>
/// <param name="clock">Moves to the time of each delivery.</param>
/// <param name="seed">Determines the delays.</param>
/// <param name="unit">Most delays are a few of these.</param>
internal sealed class Traffic(TestClock clock, long seed, TimeSpan unit)
{
    private const int UsualUnitsMax = 3;
    private const int SlowUnitsMax = 25;
    private const int SlowOneIn = 8;
    private const int DeliveriesInARowMax = 100_000;

    private readonly PriorityQueue<Message, (DateTimeOffset Due, long Number)> _inFlight = new();
    private readonly Dictionary<string, (Dice Dice, DateTimeOffset LastDue)> _links = [];
    private readonly Dictionary<string, List<Message>> _held = [];
    private Task _delivering = Task.CompletedTask;
    private long _sent;

    /// <summary>Set it to record each delivery.</summary>
    public List<(DateTimeOffset At, string Link)>? Trace { get; set; }

    /// <summary>Completes when a message that is sent now arrives.</summary>
    /// <param name="link">Names one direction of a connection.</param>
    /// <param name="keepsOrder">Whether it must not overtake earlier messages on that link.</param>
    public Task CarryAsync(string link, bool keepsOrder = true)
    {
        if (_delivering.IsFaulted)
        {
            return _delivering;
        }

        Message message =
            new(link, keepsOrder, new(TaskCreationOptions.RunContinuationsAsynchronously));
        Send(message);
        return message.Arrived.Task;
    }

    /// <summary>Keeps back new messages on links with this prefix, to force one order.</summary>
    public void Hold(string prefix) => _held.Add(prefix, []);

    /// <summary>Ends a hold, and waits for the consequences of its messages.</summary>
    public Task ReleaseAsync(string prefix)
    {
        _held.Remove(prefix, out List<Message>? kept);
        Assert.NotEmpty(kept!);
        kept!.ForEach(Send);
        return SettleAsync();
    }

    /// <summary>Returns a ledger whose transactions, results and blocks are messages.</summary>
    public HandlerLedger Delay(HandlerLedger ledger) => ledger with
    {
        // A transaction that is on its way arrives even if its sender stops.
        Submit = (body, ct) =>
            SubmitAsync(ledger, () => ledger.Submit(body, CancellationToken.None)).WaitAsync(ct),
        SubmitPrepared = (each, ct) =>
            SubmitAsync(ledger, () => ledger.SubmitPrepared(each, CancellationToken.None))
                .WaitAsync(ct),
        Follow = (after, ct) => FollowAsync(ledger, after, ct),
    };

    /// <summary>Completes when no message is in flight and no task can run.</summary>
    public Task SettleAsync() =>
        _delivering.IsCompletedSuccessfully ? _delivering = DeliverAllAsync() : _delivering;

    private void Send(Message message)
    {
        foreach ((string prefix, List<Message> kept) in _held)
        {
            if (message.Link.StartsWith(prefix, StringComparison.Ordinal))
            {
                kept.Add(message);
                return;
            }
        }

        // Each link has its own dice, so a new message elsewhere does not change its delays.
        if (!_links.TryGetValue(message.Link, out (Dice Dice, DateTimeOffset LastDue) known))
        {
            known.Dice = new Dice((long)(Dice.Hash(seed, message.Link) >> 1));
        }

        int units = known.Dice.Int(0, known.Dice.OneIn(SlowOneIn) ? SlowUnitsMax : UsualUnitsMax);
        DateTimeOffset due = clock.GetUtcNow() + (units * unit);
        due = message.KeepsOrder && due < known.LastDue ? known.LastDue : due;
        _links[message.Link] = (known.Dice, due);
        _inFlight.Enqueue(message, (due, ++_sent));
        _ = SettleAsync();
    }

    private async Task DeliverAllAsync()
    {
        try
        {
            await Eventually.PoolIsEmptyAsync();
            for (int count = 0; _inFlight.TryPeek(out _, out var next); count++)
            {
                Assert.True(count < DeliveriesInARowMax, "The messages never end.");
                Message message = _inFlight.Dequeue();
                if (next.Due > clock.GetUtcNow())
                {
                    clock.SetUtcNow(next.Due);
                }

                Trace?.Add((clock.GetUtcNow(), message.Link));
                message.Arrived.SetResult();
                await Eventually.PoolIsEmptyAsync();
            }
        }
        catch (Exception failure)
        {
            // A test that awaits one of them would otherwise hang.
            while (_inFlight.TryDequeue(out Message? lost, out _))
            {
                lost.Arrived.SetException(failure);
            }

            throw;
        }
    }

    private async Task<Submission> SubmitAsync(HandlerLedger ledger, Func<Task<Submission>> submit)
    {
        await CarryAsync($"transaction of {ledger.Self}");
        Submission result = await submit();
        await CarryAsync($"result for {ledger.Self}");
        return result;
    }

    private async IAsyncEnumerable<AppliedBlock> FollowAsync(
        HandlerLedger ledger, long after, [EnumeratorCancellation] CancellationToken ct)
    {
        await foreach (AppliedBlock block in ledger.Follow(after, ct))
        {
            // Each follower gets its blocks in order, but one follower can be ahead of another.
            await CarryAsync($"block for {ledger.Self}", keepsOrder: false).WaitAsync(ct);
            yield return block;
        }
    }

    private sealed record Message(string Link, bool KeepsOrder, TaskCompletionSource Arrived);
}
