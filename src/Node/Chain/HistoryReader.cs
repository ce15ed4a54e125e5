using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Storage;
using Tomada.Node.Storage.History;

namespace Tomada.Node.Chain;

/// <summary>Reads the ledger together with its past.</summary>
internal sealed class HistoryReader(LedgerClient ledger, NodeStore store)
{
    private static readonly TimeSpan s_indexTimeout = TimeSpan.FromSeconds(5);

    /// <summary>The newest state. The index may still be behind it.</summary>
    public HistoryView Current => new(ledger.State, store.History);

    /// <summary>Reads from the history index once it has caught up with the ledger.</summary>
    public async Task<T> ReadAsync<T>(Func<HistoryView, T> read, CancellationToken stop)
    {
        HistoryView history = Current;
        using TimeLimit limit = new(s_indexTimeout, ledger.Wall, stop);
        try
        {
            await history.Index.ReachAsync(history.State.Height, limit.Token);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            throw ControlProblem.NotReady(
                $"The node has not indexed its blocks up to {history.State.Height} yet. Try again "
                + "in a moment.");
        }

        return await Task.Run(() => read(history), stop);
    }
}
