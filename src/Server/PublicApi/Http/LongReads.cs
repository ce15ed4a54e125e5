namespace Tomada.Node.PublicApi.Http;

/// <summary>
/// Strangers' reads that go through much of the log. However many there are, one piece of them runs
/// at a time: the same processors decide blocks.
/// </summary>
internal sealed class LongReads : IDisposable
{
    private readonly SemaphoreSlim _turn = new(1);

    /// <summary>
    /// Runs one piece, of a block at most, when it is its turn: the oldest asked first.
    /// </summary>
    public async Task<T> RunAsync<T>(Func<T> piece, CancellationToken stop)
    {
        await _turn.WaitAsync(stop);
        try
        {
            // Whatever waits for this thread runs before the next piece.
            await Task.Yield();
            return piece();
        }
        finally
        {
            _turn.Release();
        }
    }

    public void Dispose() => _turn.Dispose();
}
