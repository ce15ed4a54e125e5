using Microsoft.AspNetCore.Http.Features;

namespace Tomada.Node.PublicApi.Http;

/// <summary>A connection's place among those that read.</summary>
internal sealed record ReaderPlace(IDisposable Place)
{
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
