using System.Collections.Concurrent;
using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Tomada.Ledger;
using Tomada.Node.Following;
using Tomada.Node.Hosting;
using Tomada.Node.Hosting.Follower;
using Tomada.Node.Storage;
using Tomada.Replication;

namespace Tomada.Node.Chain.Tests.Following;

/// <summary>A whole follower in the test process, with its log.</summary>
internal sealed class TestFollower : IAsyncDisposable, ILoggerFactory, ILogger
{
    private readonly CancellationTokenSource _stop = new();
    private readonly ConcurrentQueue<string> _lines = [];
    private Task<StartPoint?> _running = null!;
    private IServiceProvider _services = null!;

    public FollowFeature Feature => _services.GetRequiredService<FollowFeature>();

    public SourceList Sources => _services.GetRequiredService<SourceList>();

    public NodeStore Store => _services.GetRequiredService<NodeStore>();

    public LedgerState State => Feature.Client.State;

    public Uri Url =>
        new($"http://{_services.GetRequiredService<FollowerApiFeature>().Endpoints.Http}");

    public static Task<TestFollower> StartAsync(FollowerOptions options) =>
        Stalls.RepeatIfStalledAsync(
            () => StartOnceAsync(options),
            failure => failure.Message.Contains("respond in time", StringComparison.Ordinal));

    /// <summary>Waits for a block, and for a checkpoint that includes it.</summary>
    public Task ReachAsync(long height) => WatchAsync(
        () => State.Height >= height && Feature.Chain.Log.Newest?.Height >= height);

    public Task LogsAsync(string text) => WatchAsync(() => Logged(text));

    public bool Logged(string text) =>
        _lines.Any(line => line.Contains(text, StringComparison.Ordinal));

    public async Task<StartPoint?> StopAsync()
    {
        await _stop.CancelAsync();
        return await _running;
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _stop.Dispose();
    }

    void IDisposable.Dispose()
    {
    }

    void ILoggerFactory.AddProvider(ILoggerProvider provider) => throw new NotSupportedException();

    ILogger ILoggerFactory.CreateLogger(string categoryName) => this;

    IDisposable? ILogger.BeginScope<TState>(TState state) => null;

    bool ILogger.IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Information;

    void ILogger.Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        _lines.Enqueue(formatter(state, exception));
    }

    private static async Task<TestFollower> StartOnceAsync(FollowerOptions options)
    {
        TestFollower follower = new();
        TaskCompletionSource<IServiceProvider> started =
            new(TaskCreationOptions.RunContinuationsAsynchronously);
        follower._running = Task.Run(() => FollowerHost.RunAsync(
            options with { Listen = new IPEndPoint(IPAddress.Loopback, 0) }, new StallProofClock(),
            follower, started.SetResult, follower._stop.Token));
        await await Task.WhenAny(started.Task, follower._running);
        follower._services = await started.Task;
        return follower;
    }

    private async Task WatchAsync(Func<bool> condition)
    {
        try
        {
            await Eventually.UntilAsync(() => _running.IsCompleted || condition());
            await (_running.IsCompleted ? _running : Task.CompletedTask);
        }
        catch
        {
            TestContext.Current.TestOutputHelper?.WriteLine(string.Join('\n', _lines));
            throw;
        }
    }
}

/// <summary>Passes a follower's requests to a real node, and can change the responses.</summary>
internal sealed class FaultyLink() : DelegatingHandler(new SocketsHttpHandler())
{
    /// <summary>Replaces every response; null for none.</summary>
    public Func<CancellationToken, Task<HttpResponseMessage>>? Instead { get; set; }

    public Func<BlockBatch, BlockBatch> Blocks { get; set; } = batch => batch;

    /// <summary>Changes the body of a response to a path.</summary>
    public Func<string, byte[], byte[]> Body { get; set; } = (_, body) => body;

    /// <summary>Holds back each response.</summary>
    public Func<Task> Hold { get; set; } = () => Task.CompletedTask;

    /// <summary>Puts this link before the first source, and optionally one before the next.
    /// </summary>
    public FollowerOptions Before(FollowerOptions options, FaultyLink? next = null) => options with
    {
        Connect = url => (url == options.Sources[0] ? this : next) is { } link
            ? new Borrowed(link)
            : new FaultyLink(),
    };

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        HttpResponseMessage response = await base.SendAsync(request, cancellationToken);
        await Hold();
        if (Instead is { } instead)
        {
            response.Dispose();
            return await instead(cancellationToken);
        }

        string path = request.RequestUri!.AbsolutePath;
        byte[] body = await response.Content.ReadAsByteArrayAsync(cancellationToken);
        response.Content = new ByteArrayContent(
            path == "/v1/follow/blocks" && response.IsSuccessStatusCode
                ? BlockBatch.Codec.Encode(Blocks(BlockBatch.Codec.Decode(body)))
                : Body(path, body));
        return response;
    }

    /// <summary>A follower disposes its handler, but a repeated start needs the link.</summary>
    private sealed class Borrowed(FaultyLink link) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken) =>
            link.SendAsync(request, cancellationToken);
    }
}
