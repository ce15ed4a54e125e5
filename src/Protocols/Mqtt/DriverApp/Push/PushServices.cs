using Tomada.Api.Control;

namespace Tomada.Node.DriverApp.Push;

/// <summary>
/// Decides which URLs the node may send notifications to. A driver supplies the URL, so without
/// this list any driver could make the node send requests to any host.
/// </summary>
internal static class PushServices
{
    /// <summary>The hosts of Chrome, Safari, Firefox and Edge, and their subdomains.</summary>
    private static readonly string[] s_vendors =
    [
        "fcm.googleapis.com", "jmt17.google.com", "push.apple.com", "push.services.mozilla.com",
        "notify.windows.com",
    ];

    public static bool Allows(this PushSettings settings, string endpoint)
    {
        if (!settings.Enabled || Parse(endpoint, DriverAppLimits.EndpointMax) is not { } url)
        {
            return false;
        }

        if (settings.Services is { } listed)
        {
            return listed.Contains(url.GetLeftPart(UriPartial.Authority));
        }

        return url is { Scheme: "https", IsDefaultPort: true } && s_vendors.Any(host =>
            url.IdnHost == host || url.IdnHost.EndsWith($".{host}", StringComparison.Ordinal));
    }

    /// <summary>Returns the canonical origin of a service, or null if the text is none.</summary>
    public static string? OriginOf(string? text) =>
        Parse(text, DriverAppLimits.SettingMax) is { PathAndQuery: "/" } url
            ? url.GetLeftPart(UriPartial.Authority)
            : null;

    private static Uri? Parse(string? text, int lengthMax) =>
        text?.Length <= lengthMax
        && Uri.TryCreate(text, UriKind.Absolute, out Uri? url)
        && url is { UserInfo: "" } and ({ Scheme: "https" } or { Scheme: "http", IsLoopback: true })
            ? url
            : null;
}
