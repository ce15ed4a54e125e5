using Tomada.Node.Common.Work;

namespace Tomada.Node.Hosting.Features;

/// <summary>
/// One part of a node. It is created when all earlier features have started, so its constructor can
/// ask for their services. It gives its background work to <see cref="Supervisor"/>.
/// </summary>
internal abstract class NodeFeature : ResourceOwner
{
    public abstract Task StartAsync(CancellationToken cancellationToken);
}

/// <summary>A feature that provides a service to later features and to routes.</summary>
internal abstract class NodeFeature<T> : ResourceOwner
    where T : class?
{
    /// <summary>Returns the service, which the container disposes.</summary>
    public abstract Task<T> StartAsync(CancellationToken cancellationToken);
}

/// <summary>Holds the one resource that is disposed with a feature.</summary>
internal abstract class ResourceOwner : IAsyncDisposable
{
    private IAsyncDisposable? _resource;

    public virtual ValueTask DisposeAsync() => _resource?.DisposeAsync() ?? ValueTask.CompletedTask;

    protected TResource Own<TResource>(TResource resource)
        where TResource : IAsyncDisposable
    {
        _resource = resource;
        return resource;
    }
}
