using Microsoft.Data.Sqlite;
using Tomada.Node.Chain;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Evses;

/// <summary>Provides the live status of this company's EVSEs, and records its changes.</summary>
internal sealed partial class EvseMonitor(
    CompanyId company,
    LedgerClient ledger,
    NodeStore store,
    Func<CancellationToken, Task<IReadOnlyList<StationShown>>> stationsAsync,
    TimeProvider wall,
    ILogger logger) : IAsyncDisposable
{
    public StatusHistory History { get; } = new(store.DataDirectory);

    /// <summary>The database with the messages of devices.</summary>
    public NodeStore Store => store;

    public async Task<EvseSnapshot> ReadAsync(CancellationToken stop)
    {
        IReadOnlyList<StationShown> stations = await stationsAsync(stop);
        return new EvseSnapshot(company, ledger.State, ledger.Now(), stations);
    }

    public async Task RunAsync(CancellationToken stop)
    {
        using PeriodicTimer timer = new(EvseLimits.RecordInterval, wall);
        bool isFailing = false;
        while (await timer.WaitForNextTickAsync(stop))
        {
            EvseSnapshot seen = await ReadAsync(stop);
            try
            {
                History.Record(
                    seen.Evses.ToDictionary(each => each.Published.Evse.Name, seen.StatusOf),
                    seen.Now);
                isFailing = false;
            }
            catch (Exception failure) when (failure is SqliteException or IOException)
            {
                if (!isFailing)
                {
                    LogNotRecorded(logger, Databases.EvseStatus.FileName, failure.Message);
                }

                isFailing = true;
            }
        }
    }

    public ValueTask DisposeAsync()
    {
        History.Dispose();
        return ValueTask.CompletedTask;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cannot write the status history of EVSEs to {File}: {Error} Check the disk.")]
    private static partial void LogNotRecorded(ILogger logger, string file, string error);
}
