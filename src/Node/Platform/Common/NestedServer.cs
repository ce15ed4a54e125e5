using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http.Features;

namespace Tomada.Node.Common;

/// <summary>Replaces Kestrel in an application whose requests another listener accepts.</summary>
internal sealed class NestedServer(HandlerSlot slot) : IServer, IStartupFilter
{
    private RequestDelegate? _pipeline;
    private IAsyncDisposable? _attached;

    public IFeatureCollection Features { get; } = new FeatureCollection();

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app =>
    {
        app.Use(rest => _pipeline = context =>
        {
            context.RequestServices = app.ApplicationServices;
            return rest(context);
        });
        next(app);
    };

    public Task StartAsync<TContext>(
        IHttpApplication<TContext> application, CancellationToken cancellationToken)
        where TContext : notnull
    {
        _attached = slot.Attach(_pipeline!);
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) =>
        Interlocked.Exchange(ref _attached, null)?.DisposeAsync().AsTask() ?? Task.CompletedTask;

    public void Dispose()
    {
        // It has no socket.
    }
}
