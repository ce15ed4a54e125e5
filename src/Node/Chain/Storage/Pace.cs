namespace Tomada.Node.Storage;

/// <summary>
/// Spreads out a copy of the whole state while blocks are decided: at full speed it takes a core
/// from them for seconds, and at every member at once. A lower priority would not do, for a thread
/// that collects garbage holds up all others.
/// </summary>
/// <param name="mayRest">Whether blocks are being decided, and nobody waits for the copy.</param>
/// <param name="time">Measures the work.</param>
/// <param name="rest">Returns when so much time has passed.</param>
internal sealed class Pace(Func<bool> mayRest, TimeProvider time, Action<TimeSpan> rest)
{
    /// <summary>How many times as long as it has worked it rests.</summary>
    public const int RestPerWork = 7;

    /// <summary>Shorter work is not worth a rest.</summary>
    public static readonly TimeSpan WorkMin = TimeSpan.FromMilliseconds(4);

    /// <summary>Who begins to wait for the copy is noticed after this at the latest.</summary>
    public static readonly TimeSpan RestMax = TimeSpan.FromMilliseconds(100);

    private long _begun = time.GetTimestamp();

    /// <summary>For a thread that has nothing else to do.</summary>
    public static Pace OfThisThread(Func<bool> mayRest) =>
        new(mayRest, TimeProvider.System, Thread.Sleep);

    /// <summary>
    /// Returns a step that rests while blocks are being decided, and throws once it is canceled.
    /// </summary>
    public static Action BesideBlocks(ChainStore chain, CancellationToken stop)
    {
        long seen = chain.TipHeight;
        Pace pace = OfThisThread(() => seen != (seen = chain.TipHeight));
        return () =>
        {
            stop.ThrowIfCancellationRequested();
            pace.Step();
        };
    }

    /// <summary>A piece of the work is done; it may be as small as a row.</summary>
    public void Step()
    {
        TimeSpan worked = time.GetElapsedTime(_begun);
        if (worked < WorkMin)
        {
            return;
        }

        if (mayRest())
        {
            TimeSpan due = worked * RestPerWork;
            rest(due < RestMax ? due : RestMax);
        }

        _begun = time.GetTimestamp();
    }
}
