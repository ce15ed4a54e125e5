using System.Diagnostics.CodeAnalysis;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Control.Http;
using static System.Diagnostics.CodeAnalysis.DynamicallyAccessedMemberTypes;

namespace Tomada.Node.Hosting.Features;

/// <summary>
/// Registers features, and starts them in that order. The container disposes them and their
/// services in the reverse order.
/// </summary>
internal static class FeatureList
{
    private delegate Task Step(IServiceProvider services, CancellationToken stop);

    /// <summary>Creates a list with the services that every feature can ask for.</summary>
    public static IServiceCollection Create(
        Supervisor tasks, ILoggerFactory logs) => new ServiceCollection()
        .AddSingleton(tasks)
        .AddSingleton(tasks.Clock)
        .AddSingleton(logs)
        .AddSingleton(typeof(ILogger<>), typeof(Logger<>));

    public static IServiceCollection AddFeature<
        [DynamicallyAccessedMembers(PublicConstructors)] TFeature>(this IServiceCollection services)
        where TFeature : NodeFeature => services
        .AddSingleton<TFeature>()
        .AddSingleton<Step>((all, stop) => all.GetRequiredService<TFeature>().StartAsync(stop));

    /// <summary>Adds a feature, and the service that it provides once it has started.</summary>
    public static IServiceCollection AddFeature<
        [DynamicallyAccessedMembers(PublicConstructors)] TFeature, T>(
        this IServiceCollection services)
        where TFeature : NodeFeature<T>
        where T : class? => services
        .AddSingleton<TFeature>()
        .AddStep((all, stop) => all.GetRequiredService<TFeature>().StartAsync(stop));

    /// <summary>Adds a service that has no work of its own, at this point of the start.</summary>
    public static IServiceCollection AddStarted<T>(
        this IServiceCollection services, Func<IServiceProvider, T> create)
        where T : class => services.AddStep((all, _) => Task.FromResult(create(all)));

    /// <summary>Provides one of the business services from this point of the start.</summary>
    public static IServiceCollection AddBusiness<T>(
        this IServiceCollection services, Func<BusinessServices, T> select)
        where T : class =>
        services.AddStarted(all => select(all.GetRequiredService<BusinessServices>()));

    /// <summary>Adds a feature that registers its own services, tables and routes.</summary>
    public static IServiceCollection Add(
        this IServiceCollection services, Func<IServiceCollection, IServiceCollection> register) =>
        register(services);

    /// <summary>Adds routes of the control API.</summary>
    public static IServiceCollection AddRoutes(this IServiceCollection services, RouteGroup map) =>
        services.AddSingleton(map);

    /// <summary>Adds routes that return 503 until a <typeparamref name="T"/> exists.</summary>
    public static IServiceCollection AddRoutes<[DynamicallyAccessedMembers(PublicConstructors)] T>(
        this IServiceCollection services, Action<ControlRoutes, Func<T>> map)
        where T : class => services.AddRoutes((routes, _) => routes.Add(map));

    public static async Task StartFeaturesAsync(
        this IServiceProvider services, CancellationToken stop)
    {
        foreach (Step start in services.GetServices<Step>())
        {
            stop.ThrowIfCancellationRequested();
            await start(services, stop);
        }
    }

    private static IServiceCollection AddStep<T>(
        this IServiceCollection services, Func<IServiceProvider, CancellationToken, Task<T>> start)
        where T : class?
    {
        Started<T> started = new();
        return services
            .AddSingleton(started)
            .AddSingleton(typeof(T), _ => started.Require())
            .AddSingleton<Step>(async (all, stop) =>
            {
                started.Set(await start(all, stop));
                if (started.Current is not null)
                {
                    // The container disposes only what it has resolved, in the reverse order.
                    all.GetRequiredService(typeof(T));
                }
            });
    }
}
