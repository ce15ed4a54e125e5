using Tomada.Ledger;

namespace Tomada.Node.Common;

/// <summary>The security headers of the web apps, on every listener.</summary>
internal static class PagePolicy
{
    private static readonly string s_own = Reading([]);

    /// <summary>Allows scripts, styles and requests only from the page's own origin.</summary>
    public static void Write(IHeaderDictionary headers)
    {
        headers.ContentSecurityPolicy = s_own;
        headers.XContentTypeOptions = "nosniff";
        headers["Referrer-Policy"] = "no-referrer";
        headers["Cross-Origin-Opener-Policy"] = "same-origin";
    }

    /// <summary>Also allows images from the map's tile server, if there is one.</summary>
    public static void UseTileServer(this WebApplication application, Func<PageOrigin?> tiles) =>
        application.Use((context, next) =>
        {
            if (tiles() is { } origin)
            {
                context.Response.Headers.ContentSecurityPolicy = Reading([], origin);
            }

            return next(context);
        });

    /// <summary>Returns the policy of a page that also reads from other origins.</summary>
    /// <param name="others">The nodes to which it may send requests.</param>
    /// <param name="tiles">The server from which it may load images.</param>
    public static string Reading(IEnumerable<PageOrigin> others, PageOrigin? tiles = null) =>
        "default-src 'none'; script-src 'self'; style-src 'self'; "
        + $"img-src 'self'{(tiles is null ? "" : $" {tiles}")}; "
        + $"connect-src {string.Join(' ', others.Select(each => $"{each}").Prepend("'self'"))}; "
        + "font-src 'self'; manifest-src 'self'; worker-src 'self'; "
        + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
}
