using System.Collections.Immutable;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Node.Storage.States;

/// <summary>
/// Proofs of the state after each block of the last <see cref="StateHistoryLimits.Kept"/>, and of
/// each end of a period. A thread of its own writes it, behind the chain, so no
/// vote waits for it. What is lost in a power cut is above the last <see cref="Sync"/>, which comes
/// before each snapshot of the state, so the next start executes those blocks and writes them
/// again. See docs/internals/storage.md for the design.
/// </summary>
public sealed class StateHistory : IDisposable
{
    private readonly StateHistoryFiles _files;
    private readonly WriterBehind _writer = new(
        "states",
        StateHistoryLimits.WaitingBlocksMax,
        StateHistoryLimits.WaitingBytesMax,
        StateHistoryLimits.Rest);

    private TaskCompletionSource _moved = Signal.New();

    private StateHistory(StateHistoryFiles files) => _files = files;

    /// <summary>
    /// The oldest height that can be proven and is not the end of a period; null when none can.
    /// </summary>
    public long? Oldest => _files.Oldest;

    /// <summary>The newest height that can be proven; 0 when none can.</summary>
    public long Newest => _files.Newest;

    /// <summary>Heights at which a period ended and that are kept for ever.</summary>
    public IEnumerable<long> PeriodEnds => _files.PeriodEnds;

    /// <summary>Why nothing is written any more; null while all is well.</summary>
    public string? Failure => _writer.Failure;

    /// <summary>Nodes appended to the newest part since it began, for who measures.</summary>
    internal long Appended => _files.Appended;

    /// <summary>Completes when another height can be proven; take it before looking.</summary>
    public Task Moved => Volatile.Read(ref _moved).Task;

    /// <summary>Opens the directory's history, without what was not synced.</summary>
    /// <param name="dataDirectory">Held by this process.</param>
    /// <param name="partBytesMin">For tests; as in the limits.</param>
    /// <param name="bytesMax">For tests; as in the limits.</param>
    public static StateHistory Open(
        string dataDirectory,
        long partBytesMin = StateHistoryLimits.PartBytesMin,
        long bytesMax = StateHistoryLimits.BytesMax) =>
        new(StateHistoryFiles.Open(dataDirectory, partBytesMin, bytesMax));

    /// <summary>
    /// Gives the next block to the writer. When too much waits the block is dropped, and the
    /// history goes on after a gap.
    /// </summary>
    /// <returns>False when it was dropped.</returns>
    public bool Offer(AppliedBlock block) =>
        _writer.Offer(BytesOf(block), () => Append(block.After, block.Written));

    /// <summary>The same, but waits while too much waits: for a node that starts.</summary>
    /// <returns>False when it was dropped.</returns>
    public bool OfferPatiently(AppliedBlock block) =>
        _writer.OfferPatiently(BytesOf(block), () => Append(block.After, block.Written));

    /// <summary>
    /// Gives the state that a node starts from; nothing happens if its height is known.
    /// </summary>
    public void Stand(LedgerState state)
    {
        if (state.Height > 0)
        {
            _writer.Offer(0, () => Append(state, null));
        }
    }

    /// <summary>Forgets everything, to be written again; returns when it has.</summary>
    public void Clear() => _writer.Finish(() =>
    {
        _files.Clear();
        _files.Sync();
    });

    /// <summary>
    /// Returns when everything given before survives a power cut, or cannot be written.
    /// </summary>
    public void Sync() => _writer.Finish(_files.Sync);

    /// <summary>Returns when everything given before can be proven, or cannot be written.</summary>
    public void WaitUntilWritten() => _writer.Finish(() => { });

    /// <summary>Somebody waits for a height that was given.</summary>
    public void Hurry() => _writer.Hurry();

    /// <summary>Whether the state of the height can be proven now.</summary>
    public bool Has(long height) => _files.Has(height);

    /// <summary>Proves what the state of a height has at a path.</summary>
    /// <param name="height">Of a block.</param>
    /// <param name="path">In the state tree.</param>
    /// <param name="root">The state root that the block's seal names.</param>
    /// <returns>Null when the height is not here.</returns>
    /// <exception cref="StateDamagedException">What is here does not lead to this
    /// root.</exception>
    internal ProvenState? Prove(long height, Digest path, Digest root) =>
        _files.Prove(height, path, root);

    public void Dispose()
    {
        _writer.Stop(_files.Sync);
        _files.Dispose();
    }

    private void Append(LedgerState state, ImmutableArray<StateValue>? written)
    {
        _files.Append(state, written, Pace.OfThisThread(() => _writer.MayTakeItsTime));
        Interlocked.Exchange(ref _moved, Signal.New()).SetResult();
    }

    private static long BytesOf(AppliedBlock block) =>
        block.Written.Sum(each => (long)each.Bytes.Length);
}
