namespace Tomada.Node.Hosting.Features;

/// <summary>
/// One part of a node. It may use the features in its constructor once it starts. It gives its
/// background work to <see cref="NodeTasks"/>, and releases its resources when it is disposed.
/// </summary>
internal abstract class NodeFeature : IHostedService, IAsyncDisposable
{
    private IAsyncDisposable? _resource;

    public abstract Task StartAsync(CancellationToken cancellationToken);

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>The container calls this twice: for the feature and for the service.</summary>
    public ValueTask DisposeAsync() =>
        Interlocked.Exchange(ref _resource, null)?.DisposeAsync() ?? ValueTask.CompletedTask;

    /// <summary>Keeps the feature's one resource, to dispose it with the feature.</summary>
    protected T Own<T>(T resource)
        where T : IAsyncDisposable
    {
        _resource = resource;
        return resource;
    }
}
