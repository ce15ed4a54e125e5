using Tomada.Common;

namespace Tomada.Node.Devices.Broker;

/// <summary>
/// Counts the messages that a broker is accepting, and admits no more once it is closed. A node
/// closes it before a handover, to finish the messages that it has acknowledged. Thread-safe.
/// </summary>
internal sealed class IntakeGate
{
    private readonly TaskCompletionSource _ended = Signal.New();

    private volatile bool _isClosed;
    private int _inside;

    public bool IsEmpty => Volatile.Read(ref _inside) == 0;

    /// <summary>Completes when the broker stops.</summary>
    public Task Ended => _ended.Task;

    /// <summary>Returns false if the gate is closed. Otherwise, call <see cref="Leave"/>.</summary>
    public bool TryEnter()
    {
        Interlocked.Increment(ref _inside);
        if (!_isClosed)
        {
            return true;
        }

        Leave();
        return false;
    }

    public void Leave() => Interlocked.Decrement(ref _inside);

    public void Close() => _isClosed = true;

    public void End() => _ended.TrySetResult();
}
