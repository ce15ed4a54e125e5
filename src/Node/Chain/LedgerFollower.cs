using Tomada.Common;
using Tomada.Ledger;

namespace Tomada.Node.Chain;

/// <summary>
/// Passes on the ledger's state, and then each later block. If blocks have left memory before it
/// read them, as after an outage, it passes on the newest state instead.
/// </summary>
/// <param name="ledger">The ledger.</param>
/// <param name="reset">Takes a state whose blocks it has not seen.</param>
/// <param name="apply">Takes the block that follows the previous block or state.</param>
internal sealed class LedgerFollower(
    HandlerLedger ledger, Func<LedgerState, CancellationToken, Task> reset,
    Func<AppliedBlock, CancellationToken, Task> apply)
{
    private long _height = -1;
    private TaskCompletionSource _advanced = Signal.New();

    /// <summary>Creates a follower whose callbacks are synchronous.</summary>
    public LedgerFollower(
        HandlerLedger ledger, Action<LedgerState> reset, Action<AppliedBlock> apply)
        : this(ledger, ToAsync(reset), ToAsync(apply))
    {
    }

    /// <summary>
    /// Returns whether it has passed on the newest block. If not, it ends the delay with which
    /// some blocks are delivered, so that it catches up on a stopped clock too. Thread-safe.
    /// </summary>
    public bool CheckCaughtUp()
    {
        bool isCaughtUp = Volatile.Read(ref _height) >= ledger.State().Height;
        if (!isCaughtUp)
        {
            ledger.WakeFollowers();
        }

        return isCaughtUp;
    }

    /// <summary>Waits until it has passed on the block that is now the newest. Returns false if it
    /// is not following, as before its start. Thread-safe.</summary>
    public async Task<bool> CatchUpAsync(CancellationToken ct)
    {
        long newest = ledger.State().Height;
        while (true)
        {
            Task next = Volatile.Read(ref _advanced).Task;
            long height = Volatile.Read(ref _height);
            if (height < 0 || height >= newest)
            {
                return height >= 0;
            }

            ledger.WakeFollowers();
            await next.WaitAsync(ct);
        }
    }

    /// <summary>Runs until it is canceled or a callback throws. It can then be run again.</summary>
    public async Task RunAsync(CancellationToken ct)
    {
        while (true)
        {
            ct.ThrowIfCancellationRequested();
            LedgerState state = ledger.State();
            await reset(state, ct);
            Advance(state.Height);
            try
            {
                await foreach (AppliedBlock block in ledger.Follow(state.Height, ct))
                {
                    await apply(block, ct);
                    Advance(block.Seal.Height);
                }
            }
            catch (FollowerTooSlowException)
            {
                // The next state has the results of the skipped blocks.
            }
            finally
            {
                Advance(-1);
            }
        }
    }

    private static Func<T, CancellationToken, Task> ToAsync<T>(Action<T> take) => (value, _) =>
    {
        take(value);
        return Task.CompletedTask;
    };

    private void Advance(long height)
    {
        Volatile.Write(ref _height, height);
        Interlocked.Exchange(ref _advanced, Signal.New()).SetResult();
    }
}
