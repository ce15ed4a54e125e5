using Tomada.Common;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Evses;

/// <summary>Provides the live status of this company's EVSEs, and records its changes.</summary>
internal sealed class EvseMonitor(
    CompanyId company,
    LedgerClient ledger,
    NodeStore store,
    Func<CancellationToken, Task<IReadOnlyList<StationShown>>> stationsAsync) : IAsyncDisposable
{
    public StatusHistory History { get; } = new(store.DataDirectory);

    /// <summary>The database with the messages of devices.</summary>
    public NodeStore Store => store;

    public async Task<EvseSnapshot> ReadAsync(CancellationToken stop)
    {
        IReadOnlyList<StationShown> stations = await stationsAsync(stop);
        return new EvseSnapshot(company, ledger.State, ledger.Now(), stations);
    }

    public Worker CreateWorker() => Worker.Every(
        "EVSE status history", EvseLimits.RecordInterval, RecordAsync,
        new Backoff(EvseLimits.RecordInterval, EvseLimits.RecordRetryMax));

    public ValueTask DisposeAsync()
    {
        History.Dispose();
        return ValueTask.CompletedTask;
    }

    private async Task RecordAsync(CancellationToken stop)
    {
        EvseSnapshot seen = await ReadAsync(stop);
        History.Record(
            seen.Evses.ToDictionary(each => each.Published.Evse.Name, seen.StatusOf), seen.Now);
    }
}
