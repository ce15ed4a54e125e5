namespace Tomada.Node.Peers.Calls;

/// <summary>The calls that wait for a reply on one link. Thread-safe.</summary>
internal sealed class AwaitedCalls
{
    private readonly Lock _gate = new();
    private readonly Dictionary<long, TaskCompletionSource<byte[]?>> _replies = [];
    private long _lastId;
    private bool _isEnded;

    /// <summary>Returns the future reply; null if the link has ended or too many calls wait.
    /// </summary>
    public Task<byte[]?>? TryAdd(out long id)
    {
        lock (_gate)
        {
            id = ++_lastId;
            if (_isEnded || _replies.Count >= CallLimits.AwaitedMax)
            {
                return null;
            }

            _replies[id] = new(TaskCreationOptions.RunContinuationsAsynchronously);
            return _replies[id].Task;
        }
    }

    /// <summary>Ends a call with its reply, or with null. An unknown id is ignored.</summary>
    public void Complete(long id, byte[]? reply)
    {
        lock (_gate)
        {
            if (_replies.Remove(id, out TaskCompletionSource<byte[]?>? waiting))
            {
                waiting.SetResult(reply);
            }
        }
    }

    /// <summary>Fails every call, because the link has ended.</summary>
    public void End()
    {
        lock (_gate)
        {
            _isEnded = true;
            foreach (TaskCompletionSource<byte[]?> waiting in _replies.Values)
            {
                waiting.SetResult(null);
            }

            _replies.Clear();
        }
    }
}
