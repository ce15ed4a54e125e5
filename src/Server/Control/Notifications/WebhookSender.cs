using System.Buffers.Text;
using System.Globalization;
using System.Net.Mime;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Common;

namespace Tomada.Node.Control.Notifications;

/// <summary>Sends webhooks, signed as Standard Webhooks 1.0.0 specifies.</summary>
internal sealed class WebhookSender(TimeProvider clock)
{
    private const string SecretPrefix = "whsec_";

    /// <summary>Checks the settings, and adds the stored secret if they have none. An error never
    /// repeats them, because both are secret.</summary>
    public static WebhookRequest Require(WebhookRequest settings, WebhookRequest? stored = null)
    {
        if (settings.Url.Length > NotificationLimits.TextMax
            || !Uri.TryCreate(settings.Url, UriKind.Absolute, out Uri? url)
            || url is not ({ Scheme: "https" } or { Scheme: "http", IsLoopback: true })
            || url.UserInfo.Length > 0)
        {
            throw ControlProblem.BadRequest(
                $"Invalid url. Use an https:// URL of at most {NotificationLimits.TextMax} "
                + "characters, without a login. http:// is allowed only on loopback.",
                "A URL é inválida. Use um endereço https:// sem usuário e senha. O http:// só é "
                + "aceito na própria máquina do nó.");
        }

        string secret = settings.Secret ?? stored?.Secret ?? "";
        return secret.StartsWith(SecretPrefix, StringComparison.Ordinal)
            && Base64.IsValid(secret.AsSpan(SecretPrefix.Length), out int bytes)
            && bytes is >= 24 and <= 64
            ? settings with { Secret = secret }
            : throw ControlProblem.BadRequest(
                $"Invalid secret. Use {SecretPrefix} and 24 to 64 random bytes in base64.",
                $"O segredo é inválido. Use {SecretPrefix} e de 24 a 64 bytes em base64.");
    }

    public static string Sign(string secret, string id, string timestamp, string body) =>
        "v1," + Convert.ToBase64String(HMACSHA256.HashData(
            Convert.FromBase64String(secret[SecretPrefix.Length..]),
            Encoding.UTF8.GetBytes($"{id}.{timestamp}.{body}")));

    public async Task<Delivery> SendAsync(
        WebhookRequest to, string id, Notification notification, CancellationToken ct)
    {
        string body = JsonSerializer.Serialize(notification, ControlJson.Default.Notification);
        string now = clock.GetUtcNow().ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture);
        Uri url = new(to.Url);
        using HttpRequestMessage request = new(HttpMethod.Post, url);
        request.Content = new StringContent(body, Encoding.UTF8, MediaTypeNames.Application.Json);
        request.Headers.Add("webhook-id", id);
        request.Headers.Add("webhook-timestamp", now);
        request.Headers.Add("webhook-signature", Sign(to.Secret!, id, now, body));
        using SocketErrorHandler guarded = HttpHandlers.External(acceptsGzip: true);
        using HttpMessageInvoker http = new(guarded, disposeHandler: false);
        try
        {
            using HttpResponseMessage response = await http.SendAsync(request, ct);
            return response.IsSuccessStatusCode
                ? Delivery.Done
                : new(
                    $"The server responded with status {(int)response.StatusCode}.",
                    await ReadReplyAsync(response, url, ct));
        }
        catch (HttpRequestException failed)
        {
            return new($"The connection failed ({failed.HttpRequestError}).");
        }
    }

    /// <summary>An error page often repeats the URL, whose longer parts may be secret.</summary>
    private static async Task<string> ReadReplyAsync(
        HttpResponseMessage response, Uri url, CancellationToken ct)
    {
        const int TokenLengthMin = 8;
        using StreamReader reader = new(await response.Content.ReadAsStreamAsync(ct));
        char[] text = new char[NotificationLimits.ReplyMax + NotificationLimits.TextMax];
        int length = await reader.ReadBlockAsync(text, ct);
        return Delivery.Quote(
            new string(text, 0, length),
            url.PathAndQuery.Split('/', '?', '&', '=').Where(each => each.Length >= TokenLengthMin)
                .SelectMany(each => new[] { each, Uri.UnescapeDataString(each) }));
    }
}
