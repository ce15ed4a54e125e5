namespace Tomada.Node.Common;

/// <summary>
/// The place of a handler that starts later, and stops earlier, than its listener. Thread-safe.
/// </summary>
/// <param name="absent">Responds while there is no handler.</param>
/// <param name="grace">How long requests may run after their handler is removed.</param>
internal sealed class HandlerSlot(RequestDelegate absent, TimeSpan grace)
{
    private readonly Lock _gate = new();
    private readonly HashSet<HttpContext> _running = [];
    private RequestDelegate? _handler;
    private TaskCompletionSource? _drained;

    /// <summary>Uses a handler until the result is disposed, which ends its requests.</summary>
    public IAsyncDisposable Attach(RequestDelegate handler)
    {
        lock (_gate)
        {
            _handler = handler;
        }

        return new Attachment(this);
    }

    public async Task ServeAsync(HttpContext context)
    {
        RequestDelegate serve;
        lock (_gate)
        {
            serve = _handler is not null && _running.Add(context) ? _handler : absent;
        }

        try
        {
            await serve(context);
        }
        finally
        {
            lock (_gate)
            {
                if (_running.Remove(context) && _running.Count == 0)
                {
                    _drained?.TrySetResult();
                }
            }
        }
    }

    private async Task DetachAsync()
    {
        Task drained;
        lock (_gate)
        {
            _handler = null;
            _drained = new(TaskCreationOptions.RunContinuationsAsynchronously);
            drained = _running.Count == 0 ? Task.CompletedTask : _drained.Task;
        }

        await drained.WaitAsync(grace).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        lock (_gate)
        {
            // Under the lock, because the server reuses the context of a finished request.
            foreach (HttpContext each in _running.ToArray().Where(_running.Contains))
            {
                each.Abort();
            }
        }

        await drained.WaitAsync(HttpServer.ShutdownTimeout)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private sealed class Attachment(HandlerSlot slot) : IAsyncDisposable
    {
        public ValueTask DisposeAsync() => new(slot.DetachAsync());
    }
}
