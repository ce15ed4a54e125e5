using System.Collections.Concurrent;
using System.Net.Sockets;
using Tomada.Node.Common;

namespace Tomada.Node.Peers.Transport;

/// <summary>
/// Threads that block until a peer's socket is ready. The thread that wakes reads the frames, and
/// then runs the replication loop if that is idle. Another thread keeps reading meanwhile.
/// </summary>
internal sealed class ReaderThreads : IDisposable
{
    private readonly Lock _gate = new();
    private readonly Epoll _epoll = new();
    private readonly ConcurrentDictionary<uint, PeerSocket> _sockets = [];
    private uint _lastId;
    private int _threads;
    private int _busy;
    private bool _isStopped;

    private ReaderThreads()
    {
    }

    /// <summary>The number of running threads.</summary>
    public int Count => Volatile.Read(ref _threads);

    /// <summary>Starts the first thread. Returns null on systems other than Linux.</summary>
    public static ReaderThreads? TryStart()
    {
        ReaderThreads? threads = Epoll.IsSupported ? new ReaderThreads() : null;
        threads?.KeepOneFree();
        return threads;
    }

    /// <summary>Wakes a socket's waiters until it is removed, and returns its ID.</summary>
    public uint Add(PeerSocket owner, Socket socket)
    {
        uint id;
        do
        {
            id = Interlocked.Increment(ref _lastId);
        }
        while (id == 0 || !_sockets.TryAdd(id, owner));

        try
        {
            _epoll.Add(socket, id);
            return id;
        }
        catch
        {
            Remove(id);
            throw;
        }
    }

    public void Remove(uint id) => _sockets.TryRemove(id, out _);

    /// <summary>Ends the threads. It does not wait, because it may run on one of them.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            if (!_isStopped)
            {
                _isStopped = true;
                _epoll.Stop();
            }
        }
    }

    private void Run()
    {
        while (_epoll.Wait() is var id and not 0)
        {
            if (_sockets.TryGetValue(id, out PeerSocket? socket))
            {
                Serve(socket);
            }
        }

        lock (_gate)
        {
            if (--_threads == 0)
            {
                _epoll.Dispose();
            }
        }
    }

    private void Serve(PeerSocket socket)
    {
        if (!socket.IsAuthenticated)
        {
            socket.WakeOnPool();
            return;
        }

        Interlocked.Increment(ref _busy);
        KeepOneFree();
        WakeSignal.LendThread(static socket => socket.WakeHere(), socket);
        Interlocked.Decrement(ref _busy);
    }

    /// <summary>Starts a thread if all are busy, so that no frame waits behind a step.</summary>
    private void KeepOneFree()
    {
        if (Volatile.Read(ref _busy) < Count)
        {
            return;
        }

        lock (_gate)
        {
            if (_busy >= _threads && _threads < PeerLimits.ReaderThreadsMax && !_isStopped)
            {
                _threads++;
                new Thread(Run) { IsBackground = true, Name = "peer reader" }.UnsafeStart();
            }
        }
    }
}
