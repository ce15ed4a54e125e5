using Microsoft.AspNetCore.Http.Features;

namespace Tomada.Node.PublicApi.Http;

/// <summary>A connection's place among those that read.</summary>
internal sealed record ReaderPlace(IDisposable Place)
{
    /// <summary>
    /// A trusted proxy's connections carry the requests of many visitors. Each request therefore
    /// takes a place of its visitor, as a direct connection would.
    /// </summary>
    public static Task TakeForVisitorAsync(HttpContext context, RequestDelegate next)
    {
        return context.Features.Get<AddressShares>() is { } shares ? TakeAsync() : next(context);

        async Task TakeAsync()
        {
            using IDisposable? place = shares.TryTake(context.Connection.RemoteIpAddress);
            if (place is null)
            {
                context.Response.StatusCode = StatusCodes.Status429TooManyRequests;
                return;
            }

            context.Features.Set(new ReaderPlace(place));
            await next(context);
        }
    }

    /// <summary>
    /// A connection that becomes a WebSocket stays for hours, and gives its place back: the broker
    /// has limits of its own. One that only asks to become one ends with the answer.
    /// </summary>
    public static void GiveBackOf(HttpContext context)
    {
        if (context.Features.Get<IHttpUpgradeFeature>() is not { IsUpgradableRequest: true })
        {
            return;
        }

        context.Features.Get<ReaderPlace>()?.Place.Dispose();
        context.Response.OnStarting(() =>
        {
            if (context.Response.StatusCode != StatusCodes.Status101SwitchingProtocols)
            {
                context.Response.Headers.Connection = "close";
            }

            return Task.CompletedTask;
        });
    }
}
