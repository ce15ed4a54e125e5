using Tomada.Common;
using Tomada.Ledger;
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
    TimeProvider wall,
    Func<CancellationToken, Task<IReadOnlyList<StationShown>>> stationsAsync) : IAsyncDisposable
{
    private readonly SemaphoreSlim _turn = new(1);
    private readonly OwnEvses _own = new(company);
    private HashSet<EvseId>? _unrecorded;

    public StatusHistory History { get; } = new(store.DataDirectory);

    public DownEvses Down { get; } = new();

    /// <summary>The database with the messages of devices.</summary>
    public NodeStore Store => store;

    /// <summary>Calls a function with the current EVSEs. It must not keep them.</summary>
    public async Task<T> ReadAsync<T>(Func<EvseSnapshot, T> read, CancellationToken stop)
    {
        await _turn.WaitAsync(stop);
        try
        {
            IReadOnlyList<StationShown> stations = await stationsAsync(stop);
            LedgerState state = ledger.State;
            HashSet<OwnEvse> changed = _own.Update(state.Evses, state.Calendar, stations);
            _unrecorded ??= [.. History.Names.Select(name => new EvseId(company, name))];
            _unrecorded.UnionWith(changed.Select(each => each.Id));
            return read(new EvseSnapshot(company, state, ledger.Now(), _own));
        }
        finally
        {
            _turn.Release();
        }
    }

    public Worker CreateWorker() => Worker.Every(
        "EVSE status history", EvseLimits.RecordInterval, RecordAsync,
        new Backoff(EvseLimits.RecordInterval, EvseLimits.RecordRetryMax));

    public ValueTask DisposeAsync()
    {
        History.Dispose();
        _turn.Dispose();
        return ValueTask.CompletedTask;
    }

    private Task RecordAsync(CancellationToken stop) => ReadAsync(
        seen =>
        {
            Down.Update(_unrecorded!.Select(id => (id, seen.FindDown(id))), wall.GetElapsedTime(0));
            History.Record(
                _unrecorded!.ToDictionary(
                    id => id.Name,
                    id => seen.Find(id) is { } evse ? EvseSnapshot.StatusOf(evse) : null),
                seen.Now,
                name => seen.ErrorOf(new EvseId(company, name)));
            return _unrecorded = [];
        },
        stop);
}
