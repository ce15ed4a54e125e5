using System.Collections.Concurrent;

namespace Tomada.Node.PublicApi.Http;

/// <summary>
/// Answers that follow from the newest block alone: who asks the same before the next one gets what
/// the first one got, also while it is made. Only whole answers are handed on. ASP.NET's output
/// cache would also hand on what is left of one whose reader went away (dotnet/aspnetcore#66877,
/// mended in .NET 11).
/// </summary>
/// <param name="height">Of the newest block.</param>
/// <param name="bytesMax">Of all answers; further ones are made each time.</param>
internal sealed class ResponseCache(
    Func<long> height, long bytesMax = PublicApiLimits.AnswersKeptBytesMax)
{
    private Block _newest = new(-1);

    /// <summary>The answer to a request, if it is there at once.</summary>
    public byte[]? Find(string request) =>
        Newest().Answers.TryGetValue(request, out Task<Made>? made) && made.IsCompletedSuccessfully
            ? made.Result.Answer
            : null;

    /// <summary>The answer to a request.</summary>
    /// <param name="request">All that the answer depends on beside the block.</param>
    /// <param name="make">Makes it, when nobody has asked before.</param>
    /// <param name="stop">The reader went away.</param>
    public async Task<byte[]> GetAsync(
        string request, Func<Task<byte[]>> make, CancellationToken stop)
    {
        // Taken first: what is made for it may be of a newer block, but never of an older one.
        Block block = Newest();
        TaskCompletionSource<Made> own = new(TaskCreationOptions.RunContinuationsAsynchronously);
        while (block.Answers.GetOrAdd(request, own.Task) is var first && first != own.Task)
        {
            Made end = await first.WaitAsync(stop);
            if (end.Answer is { } whole)
            {
                return whole;
            }

            if (!end.IsLeft)
            {
                // Refused, perhaps after a long wait: nobody waits for others as well.
                return await make();
            }
        }

        byte[]? made = null;
        try
        {
            made = await make();
            return made;
        }
        finally
        {
            if (made is null
                || Interlocked.Add(ref block.Bytes, request.Length + made.Length) > bytesMax)
            {
                block.Answers.TryRemove(request, out _);
            }

            own.SetResult(new Made(made, stop.IsCancellationRequested));
        }
    }

    private Block Newest()
    {
        Block newest = Volatile.Read(ref _newest);
        if (height() is var now && newest.Height != now)
        {
            newest = new Block(now);
            Volatile.Write(ref _newest, newest);
        }

        return newest;
    }

    /// <summary>What became of an answer.</summary>
    /// <param name="Answer">Whole; null when there came none.</param>
    /// <param name="IsLeft">Whether its reader went away, so that the next one makes it.</param>
    private readonly record struct Made(byte[]? Answer, bool IsLeft);

    private sealed class Block(long height)
    {
        public long Bytes;

        public long Height => height;

        /// <summary>By request.</summary>
        public ConcurrentDictionary<string, Task<Made>> Answers { get; } =
            new(StringComparer.Ordinal);
    }
}
