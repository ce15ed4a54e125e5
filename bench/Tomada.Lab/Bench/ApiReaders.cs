using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Tomada.Common;

namespace Tomada.Lab.Bench;

/// <summary>
/// Strangers who read one node: people who watch the newest blocks, and programs that ask. They
/// come from many addresses of the loopback network, for a node gives none of them much. One thread
/// plays them all: real ones have machines of their own, and a task for each would take half a
/// processor from the nodes.
/// </summary>
internal sealed class ApiReaders : IDisposable
{
    /// <summary>Programs that ask; each from an address of its own.</summary>
    private const int Askers = 200;

    /// <summary>People behind one address.</summary>
    private const int ViewersOfAddress = 50;

    /// <summary>How often each viewer takes what it was sent.</summary>
    private const int LooksPerSecond = 2;

    /// <summary>Looks between two requests for answers that have not come yet.</summary>
    private const int VainLooksMax = 8;

    /// <summary>Longest time between two looks for answers, in µs.</summary>
    private const int SleepUsMax = 1_000;

    /// <summary>Blocks come all the time: who heard nothing for so long does not watch.</summary>
    private static readonly TimeSpan s_silence = TimeSpan.FromSeconds(2);

    private static readonly string[] s_paths =
    [
        "/v1/network", "/v1/blocks?limit=20", "/v1/transactions?limit=20", "/v1/blocks/1",
        "/v1/companies",
    ];

    private readonly List<ApiReader> _all = [];
    private readonly List<ApiReader> _viewers = [];
    private readonly Queue<ApiReader> _idle = [];
    private readonly Queue<ApiReader> _asking = [];
    private readonly List<Sample> _answers = [];
    private Task _running = Task.CompletedTask;
    private volatile bool _isEnded;
    private long _answered;

    /// <summary>Requests that were answered otherwise than with 200.</summary>
    public int Failed { get; private set; }

    public string? FirstFailure { get; private set; }

    /// <summary>Requests answered so far.</summary>
    public long Answered => Volatile.Read(ref _answered);

    /// <summary>Viewers who are being sent blocks.</summary>
    public int Watching => _viewers.Count(each => Stopwatch.GetElapsedTime(each.Heard) < s_silence);

    /// <summary>One of the machine's own addresses.</summary>
    public static IPAddress Address(int number) =>
        new([127, 1, (byte)(number / 250), (byte)(1 + (number % 250))]);

    /// <param name="endPoint">The node's public API.</param>
    /// <param name="viewers">Event streams.</param>
    /// <param name="perSecond">Requests, evenly spread, whatever the answers do.</param>
    public void Start(IPEndPoint endPoint, int viewers, int perSecond)
    {
        for (int i = 0; i < viewers; i++)
        {
            _viewers.Add(Open(Address(i / ViewersOfAddress), Request("/v1/events")));
            if (_viewers[i].Refusal is { } refusal)
            {
                throw UserException.Failed($"viewer {i + 1}: {refusal}");
            }
        }

        for (int i = 0; i < Askers; i++)
        {
            _idle.Enqueue(Open(Address(1_000 + i), null));
        }

        _running = Task.Factory.StartNew(
            () => Run([.. s_paths.Select(Request)], perSecond),
            CancellationToken.None,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default);

        byte[] Request(string path) =>
            Encoding.ASCII.GetBytes($"GET {path} HTTP/1.1\r\nHost: {endPoint}\r\n\r\n");

        ApiReader Open(IPAddress from, byte[]? stream)
        {
            ApiReader reader = new();
            _all.Add(reader);
            reader.Open(endPoint, from, stream);
            return reader;
        }
    }

    /// <summary>Ends the requests; how long each took since it was due, in ms, sorted.</summary>
    public async Task<double[]> EndAsync()
    {
        _isEnded = true;
        await _running;
        return [.. _answers.Select(each => each.Ms).Order()];
    }

    public void Dispose()
    {
        _isEnded = true;
        _all.ForEach(each => each.Dispose());
    }

    private void Run(byte[][] requests, int perSecond)
    {
        byte[] events = new byte[64 * 1_024];
        long started = Stopwatch.GetTimestamp();
        (long asked, long looks, long due) = (0, 0, started);
        try
        {
            while (!_isEnded)
            {
                TakeAnswers();
                long now = Stopwatch.GetTimestamp();
                while (due <= now && _idle.TryDequeue(out ApiReader? asker))
                {
                    asker.Ask(requests[asked++ % requests.Length], due);
                    _asking.Enqueue(asker);
                    due = started + (long)((double)asked * Stopwatch.Frequency / perSecond);
                }

                double seconds = Stopwatch.GetElapsedTime(started, now).TotalSeconds;
                for (; looks < (long)(seconds * LooksPerSecond * _viewers.Count); looks++)
                {
                    _viewers[(int)(looks % _viewers.Count)].Drain(events, now);
                }

                PreciseTimer.SleepUntil(due, SleepUsMax);
            }
        }
        catch (Exception broken)
            when (broken is IOException or SocketException or ObjectDisposedException)
        {
            Fail(broken.Message);
        }
    }

    /// <summary>Looks at those in turn who wait, and at few in vain: each look costs.</summary>
    private void TakeAnswers()
    {
        for (int left = _asking.Count, vain = 0; left > 0 && vain < VainLooksMax; left--)
        {
            ApiReader asker = _asking.Dequeue();
            if (!asker.TryFinish())
            {
                vain++;
                _asking.Enqueue(asker);
                continue;
            }

            _idle.Enqueue(asker);
            if (asker.Refusal is { } refusal)
            {
                Fail(refusal);
                continue;
            }

            _answers.Add(new Sample(asker.Due, Stopwatch.GetTimestamp()));
            Interlocked.Increment(ref _answered);
        }
    }

    private void Fail(string why)
    {
        Failed++;
        FirstFailure ??= why;
    }
}
