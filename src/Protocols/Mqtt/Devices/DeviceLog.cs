using Tomada.Node.Devices.Broker;
using Tomada.Node.Devices.Rows;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Devices;

/// <summary>
/// Writes what devices say, many messages with one sync: a PUBACK waits for the sync that its
/// message is part of.
/// </summary>
public sealed class DeviceLog : IAsyncDisposable
{
    private readonly WriteQueue _writes;
    private readonly LogRows _rows;
    private List<LoggedMessage> _batch = [];

    public DeviceLog(DeviceStore store)
    {
        _rows = store.Rows;
        _writes = new WriteQueue(
            store.Database, BrokerLimits.InboxMax, BrokerLimits.LogBatchMax,
            everyBatch: db => _rows.Prune(db, Interlocked.Exchange(ref _batch, [])));
    }

    /// <summary>The message is on disk when this returns.</summary>
    public Task AppendAsync(LoggedMessage message, CancellationToken ct) => _writes.WriteAsync(
        db =>
        {
            _rows.Write(db, message);
            _batch.Add(message);
        },
        canReject: false,
        ct);

    public ValueTask DisposeAsync() => new(_writes.CloseAsync());
}
