namespace Tomada.Node.PublicApi.Http;

/// <summary>
/// Lets a decision go before a crowd of readers, for the same processors serve both. When one
/// begins, a few requests pass and further ones wait a moment. That happens once for each height,
/// so a network that decides nothing holds nobody up.
/// </summary>
/// <param name="isDeciding">Whether transactions wait for their block.</param>
/// <param name="height">Of the newest block.</param>
/// <param name="wall">The wall clock.</param>
internal sealed class ConsensusPriority(Func<bool> isDeciding, Func<long> height, TimeProvider wall)
{
    // Two requests at once may both begin one; then a few more pass.
    private volatile Moment _newest = new(-1, Task.CompletedTask);

    /// <summary>Completes when a request may be answered.</summary>
    public Task WaitAsync()
    {
        Moment moment = _newest;
        if (moment.Over.IsCompleted)
        {
            if (!isDeciding() || height() == moment.Height)
            {
                return Task.CompletedTask;
            }

            // Not until the block is here: its answers have to leave, and its head to be signed.
            _newest = moment = new Moment(height(), Task.Delay(PublicApiLimits.GiveWay, wall));
        }

        return Interlocked.Increment(ref moment.Requests) > PublicApiLimits.BesideDecisionMax
            ? moment.Over
            : Task.CompletedTask;
    }

    /// <summary>Hands a request on when it may be answered.</summary>
    public async Task PassAsync(HttpContext context, RequestDelegate next)
    {
        await WaitAsync();
        await next(context);
    }

    private sealed class Moment(long height, Task over)
    {
        public int Requests;

        public long Height => height;

        public Task Over => over;
    }
}
