using System.Threading.Channels;

namespace Tomada.Node.Storage;

/// <summary>
/// Writes on a thread of its own what can be made again from the chain, so that no vote waits for
/// it. What is too much is dropped; after a failure nothing more is written.
/// </summary>
/// <param name="name">The thread's.</param>
/// <param name="itemsMax">Writes that wait; a further one is dropped.</param>
/// <param name="bytesMax">Bytes that wait; likewise.</param>
/// <param name="rest">The pause between two batches. A reader or a full batch ends it.</param>
/// <param name="flush">Writes what writes have gathered: before a rest, and for who waits.</param>
internal sealed class WriterBehind(
    string name, int itemsMax, long bytesMax, TimeSpan rest, Action? flush = null) : IDisposable
{
    /// <summary>
    /// Waiting bytes that end the rest. A larger batch saves little more, and its blocks would
    /// survive garbage collections.
    /// </summary>
    internal const long BatchBytes = 128 * 1024;

    private readonly Channel<Item> _items = Channel.CreateBounded<Item>(
        new BoundedChannelOptions(itemsMax)
        {
            SingleReader = true,
            AllowSynchronousContinuations = true,
        });

    // The thread wakes without the thread pool, whose only thread may be waiting for it. The
    // channel's own wait uses the pool if an item arrives just as that wait begins.
    private readonly object _arrival = new();
    private readonly object _resting = new();
    private readonly Lock _starting = new();
    private Thread? _thread;
    private long _waitingBytes;
    private string? _failure;
    private bool _isHurried;
    private bool _disposed;
    private bool _isComplete;

    /// <summary>Why nothing is written any more; null while all is well.</summary>
    public string? Failure => Volatile.Read(ref _failure);

    /// <summary>
    /// For a long write: whether more have come meanwhile, far from the bounds, and nobody waits.
    /// </summary>
    public bool MayTakeItsTime => !Volatile.Read(ref _isHurried)
        && _items.Reader.Count is > 0 and var count && count < itemsMax / 4
        && Volatile.Read(ref _waitingBytes) < bytesMax / 4;

    /// <summary>Gives a write to the thread, and returns at once.</summary>
    /// <returns>False when it was dropped.</returns>
    public bool Offer(long bytes, Action write) =>
        Failure is null
        && Volatile.Read(ref _waitingBytes) + bytes <= bytesMax
        && Add(new Item(bytes, write, null));

    /// <summary>The same, but waits while too much waits: for a node that starts.</summary>
    /// <returns>False when it was dropped.</returns>
    public bool OfferPatiently(long bytes, Action write)
    {
        if (Offer(bytes, write))
        {
            return true;
        }

        if (Failure is null)
        {
            Finish(() => { });
        }

        return Offer(bytes, write);
    }

    /// <summary>
    /// Returns when everything given before was written, and this after it, or cannot be.
    /// </summary>
    public void Finish(Action last)
    {
        TaskCompletionSource done = new(TaskCreationOptions.RunContinuationsAsynchronously);
        if (Add(new Item(0, last, done)))
        {
            done.Task.GetAwaiter().GetResult();
        }
    }

    /// <summary>Somebody waits for what was given: the thread's rest is over.</summary>
    public void Hurry()
    {
        lock (_resting)
        {
            _isHurried = true;
            Monitor.Pulse(_resting);
        }
    }

    /// <summary>Returns when all is written, and this last.</summary>
    public void Stop(Action last)
    {
        if (_thread is not null)
        {
            Finish(last);
        }

        Dispose();
    }

    public void Dispose()
    {
        lock (_starting)
        {
            _disposed = true;
        }

        lock (_arrival)
        {
            _items.Writer.TryComplete();
            _isComplete = true;
            Monitor.Pulse(_arrival);
        }

        Hurry();
        _thread?.Join();
    }

    private bool Add(Item item)
    {
        lock (_starting)
        {
            if (_thread is null && !_disposed)
            {
                _thread = new Thread(WriteAll) { IsBackground = true, Name = name };
                _thread.Start();
            }
        }

        long waiting = Interlocked.Add(ref _waitingBytes, item.Bytes);
        while (!_items.Writer.TryWrite(item))
        {
            // Only who waits for the end waits for room too.
            if (item.Done is null
                || !_items.Writer.WaitToWriteAsync().AsTask().GetAwaiter().GetResult())
            {
                Interlocked.Add(ref _waitingBytes, -item.Bytes);
                return false;
            }
        }

        lock (_arrival)
        {
            Monitor.Pulse(_arrival);
        }

        if (item.Done is not null)
        {
            Hurry();
        }
        else if (waiting >= BatchBytes)
        {
            lock (_resting)
            {
                Monitor.Pulse(_resting);
            }
        }

        return true;
    }

    /// <summary>Returns false once no more items can come.</summary>
    private bool WaitForItem()
    {
        lock (_arrival)
        {
            while (_items.Reader.Count == 0 && !_isComplete)
            {
                Monitor.Wait(_arrival);
            }

            return _items.Reader.Count > 0;
        }
    }

    private void WriteAll()
    {
        while (WaitForItem())
        {
            while (_items.Reader.TryRead(out Item? item))
            {
                if (item.Done is not null)
                {
                    Write(flush);
                }

                Write(item.Write);
                Interlocked.Add(ref _waitingBytes, -item.Bytes);
                item.Done?.SetResult();
            }

            Write(flush);
            Rest();
        }
    }

    /// <summary>
    /// Blocks that come closely are written some together: to wake for each takes time from their
    /// votes.
    /// </summary>
    private void Rest()
    {
        lock (_resting)
        {
            if (!_isHurried && Volatile.Read(ref _waitingBytes) < BatchBytes)
            {
                Monitor.Wait(_resting, rest);
            }

            // Who waits, waits for what is still to be written.
            _isHurried &= _items.Reader.Count > 0;
        }
    }

    private void Write(Action? write)
    {
        if (write is null || Failure is not null)
        {
            return;
        }

        try
        {
            write();
        }
#pragma warning disable CA1031 // Whatever it is, the chain has it all, and the node goes on.
        catch (Exception failed)
#pragma warning restore CA1031
        {
            // If the disk is full, the next vote says so and stops the node.
            Volatile.Write(ref _failure, failed.Message);
        }
    }

    private sealed record Item(long Bytes, Action Write, TaskCompletionSource? Done);
}
