using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Storage;

namespace Tomada.Node.Following;

/// <summary>
/// Closes a follower's entries while its sources reject its token. The blocks that it cannot fetch
/// may have restricted the audit or removed a reader. Thread-safe.
/// </summary>
internal sealed partial class Lockout
{
    public const string Key = "locked-out";

    private readonly Lock _gate = new();
    private readonly LedgerClient _ledger;
    private readonly NodeStore _store;
    private readonly TimeProvider _wall;
    private readonly ILogger _logger;
    private long _deniedAtMs;

    public Lockout(LedgerClient ledger, NodeStore store, TimeProvider wall, ILogger logger)
    {
        (_ledger, _store, _wall, _logger) = (ledger, store, wall, logger);
        _deniedAtMs = wall.MonotonicMs();
        if (store.ReadMeta(Key) is [1])
        {
            ledger.IsLockedOut = true;
            LogClosed(logger);
        }
    }

    /// <summary>Records that a source has demanded a valid token.</summary>
    public void Close()
    {
        lock (_gate)
        {
            if (!_ledger.IsLockedOut)
            {
                _deniedAtMs = _wall.MonotonicMs();
                Save(true);
                LogClosed(_logger);
            }
        }
    }

    /// <summary>Ends the lockout if the follower has been current since it began.</summary>
    public void Open(long currentAtMs)
    {
        lock (_gate)
        {
            if (_ledger.IsLockedOut && currentAtMs >= _deniedAtMs)
            {
                Save(false);
                LogOpened(_logger);
            }
        }
    }

    private void Save(bool isLockedOut)
    {
        _ledger.IsLockedOut = isLockedOut;
        _store.Write(new StoreBatch { Meta = [new(Key, [isLockedOut ? (byte)1 : (byte)0])] });
    }

    [LoggerMessage(
        LogLevel.Warning,
        "A source requires a token that this follower lacks, so the follower serves its entries to "
            + "nobody until it is current again. Pass a valid token with --token-file.")]
    private static partial void LogClosed(ILogger logger);

    [LoggerMessage(LogLevel.Information, "This follower is current, and serves its entries again.")]
    private static partial void LogOpened(ILogger logger);
}
