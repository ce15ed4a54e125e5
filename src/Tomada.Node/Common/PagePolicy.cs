using Tomada.Ledger;

namespace Tomada.Node.Common;

/// <summary>What a browser may do with a page of this node, on every listener.</summary>
internal static class PagePolicy
{
    private static readonly string s_own = Reading([]);

    /// <summary>Runs, styles and reads what comes from the same address, and nothing else.
    /// </summary>
    public static void Write(IHeaderDictionary headers)
    {
        headers.ContentSecurityPolicy = s_own;
        headers.XContentTypeOptions = "nosniff";
        headers["Referrer-Policy"] = "no-referrer";
        headers["Cross-Origin-Opener-Policy"] = "same-origin";
    }

    /// <summary>The same, for a page that reads there too.</summary>
    public static string Reading(IEnumerable<PageOrigin> others) =>
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
        + $"connect-src {string.Join(' ', others.Select(each => $"{each}").Prepend("'self'"))}; "
        + "font-src 'self'; manifest-src 'self'; worker-src 'self'; "
        + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
}
