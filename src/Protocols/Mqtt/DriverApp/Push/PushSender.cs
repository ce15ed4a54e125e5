using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text.Json;
using System.Threading.Channels;
using Lib.Net.Http.WebPush;
using Lib.Net.Http.WebPush.Authentication;
using Tomada.Common;
using Tomada.Node.Common.Work;
using Tomada.Primitives;

namespace Tomada.Node.DriverApp.Push;

/// <summary>
/// Sends Web Push messages, encrypted by RFC 8291 and signed by RFC 8292. Delivery is best effort:
/// the queue is in memory, and the app shows the same facts when it is opened.
/// </summary>
internal sealed partial class PushSender(
    AppSettings settings, Subscriptions subscriptions, Supervisor tasks, ILogger logger)
{
    private readonly Channel<Notice> _queue =
        Channel.CreateBounded<Notice>(DriverAppLimits.NoticesMax);

    private readonly Lazy<string[]> _keys =
        new(() => settings.GetOrCreate("vapid", CreateKeys).Split(' '));

    private readonly TokenBuckets<string> _logs = new(1 / 60.0, 1, tasks.Clock);
    private readonly ConcurrentDictionary<string, (string Value, long MadeAt)> _tokens = [];
    private readonly Lock _gate = new();
    private readonly HashSet<string> _tags = new(StringComparer.Ordinal);
    private readonly Queue<string> _tagOrder = [];
    private int _queued;

    /// <summary>The VAPID public key, which a browser needs in order to subscribe.</summary>
    public string PublicKey => _keys.Value[0];

    /// <summary>Whether no notice is queued. Each delivery is a worker of its own.</summary>
    public bool IsIdle => Volatile.Read(ref _queued) == 0;

    /// <summary>Queues a notice, unless a recent one was about the same event.</summary>
    public void Enqueue(Notice notice)
    {
        if (settings.Current.Push.Enabled && IsNew(notice.Tag)
            && _queue.Writer.TryWrite(notice))
        {
            Interlocked.Increment(ref _queued);
        }
    }

    public async Task RunAsync(CancellationToken ct)
    {
        using SocketErrorHandler handler = HttpHandlers.External(acceptsGzip: false);
        // A delivery that waits for its retry must not hold up the others.
        using SemaphoreSlim senders = new(DriverAppLimits.SendersMax);
        Client client = new(handler, senders);
        ParallelOptions options = new()
        {
            MaxDegreeOfParallelism = DriverAppLimits.NoticesMax,
            CancellationToken = ct,
        };
        await Parallel.ForEachAsync(
            _queue.Reader.ReadAllAsync(ct), options,
            async (notice, stop) =>
            {
                Task delivered = Task.WhenAll(subscriptions.Of(notice.Driver)
                    .Select(each => tasks.RunAsync(CreateDelivery(client, notice, each), stop)));
                Interlocked.Decrement(ref _queued);
                await delivered;
            });
    }

    /// <summary>Returns the pause after a failed attempt, or null to give up.</summary>
    /// <param name="attempt">Its number, from 1.</param>
    /// <param name="asked">The push service's Retry-After.</param>
    internal static TimeSpan? PauseAfter(int attempt, TimeSpan? asked)
    {
        if (attempt >= DriverAppLimits.PushAttemptsMax || asked > DriverAppLimits.PushRetryMax)
        {
            return null;
        }

        TimeSpan own =
            new Backoff(DriverAppLimits.PushRetry, DriverAppLimits.PushRetryMax).After(attempt);
        return asked > own ? asked : own;
    }

    private static string CreateKeys()
    {
        using ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        ECParameters parts = key.ExportParameters(includePrivateParameters: true);
        byte[] point = [4, .. parts.Q.X!, .. parts.Q.Y!];
        return $"{Base64Url.EncodeToString(point)} {Base64Url.EncodeToString(parts.D)}";
    }

    private bool IsNew(string tag)
    {
        lock (_gate)
        {
            if (!_tags.Add(tag))
            {
                return false;
            }

            _tagOrder.Enqueue(tag);
            if (_tagOrder.Count > DriverAppLimits.NoticesMax)
            {
                _tags.Remove(_tagOrder.Dequeue());
            }

            return true;
        }
    }

    private Worker CreateDelivery(Client client, Notice notice, AppSubscription to)
    {
        int attempt = 0;
        return new Worker("push delivery", ct => DeliverAsync(client, notice, to, ++attempt, ct));
    }

    private async Task<Due> DeliverAsync(
        Client client, Notice notice, AppSubscription to, int attempt, CancellationToken ct)
    {
        if (!settings.Current.Push.Allows(to.Endpoint))
        {
            return Due.Done;
        }

        AppNotification text = notice.In(Language.Find(to.Language) ?? Language.Portuguese);
        await client.Senders.WaitAsync(ct);
        HttpStatusCode? status;
        TimeSpan? asked;
        try
        {
            (status, asked) = await SendAsync(client.Handler, text, to, ct);
        }
        finally
        {
            client.Senders.Release();
        }

        if (status is HttpStatusCode.Created)
        {
            return Due.Done;
        }

        if (status is HttpStatusCode.NotFound or HttpStatusCode.Gone)
        {
            subscriptions.Remove(notice.Driver, to.Endpoint);
            return Due.Done;
        }

        bool isTemporary = status
            is null or HttpStatusCode.TooManyRequests or >= HttpStatusCode.InternalServerError;
        if (isTemporary && PauseAfter(attempt, asked) is { } pause)
        {
            return Due.In(pause);
        }

        // The rest of the URL identifies the phone, so only the host is logged.
        string host = new Uri(to.Endpoint).Host;
        if (_logs.TryTake(host))
        {
            LogDropped(logger, host, status is { } code ? $"{(int)code}" : "none");
        }

        return Due.Done;
    }

    /// <summary>Stores a subscription, and logs the host if its push service is not allowed.
    /// </summary>
    public AppRejection? Subscribe(string driver, AppSubscription wanted)
    {
        AppRejection? rejection = subscriptions.Add(driver, wanted);

        // All hosts share one bucket, because a driver can choose any.
        if (settings.Current.Push.Enabled && !settings.Current.Push.Allows(wanted.Endpoint)
            && Uri.TryCreate(wanted.Endpoint, UriKind.Absolute, out Uri? url)
            && _logs.TryTake(nameof(Subscribe)))
        {
            LogRejected(logger, url.IdnHost);
        }

        return rejection;
    }

    /// <summary>Returns the service's status if it responded, and its Retry-After.</summary>
    private async Task<(HttpStatusCode? Status, TimeSpan? RetryAfter)> SendAsync(
        HttpMessageHandler handler, AppNotification text, AppSubscription to, CancellationToken ct)
    {
        PushSubscription subscription = new() { Endpoint = to.Endpoint };
        subscription.SetKey(PushEncryptionKeyName.P256DH, to.Key);
        subscription.SetKey(PushEncryptionKeyName.Auth, to.Auth);
        PushMessage message = new(JsonSerializer.Serialize(text, AppJson.Default.AppNotification))
        {
            TimeToLive = (int)DriverAppLimits.NoticeKept.TotalSeconds,
            Urgency = PushMessageUrgency.High,
        };
        using CancellationTokenSource timeout = CancellationTokenSource.CreateLinkedTokenSource(ct);
        timeout.CancelAfter(DriverAppLimits.Timeout);
        try
        {
            using VapidAuthentication vapid = new(PublicKey, _keys.Value[1])
            {
                Subject = settings.Current.Support is { Email: { } email }
                    ? $"mailto:{email}"
                    : settings.Current.Support.Url,
            };
            using HttpClient http =
                new(new Signer(handler, origin => TokenFor(vapid, origin)), disposeHandler: false);
            await new PushServiceClient(http) { AutoRetryAfter = false }
                .RequestPushMessageDeliveryAsync(subscription, message, vapid, timeout.Token);
            return (HttpStatusCode.Created, null);
        }
        catch (PushServiceClientException rejected)
        {
            RetryConditionHeaderValue? retry = rejected.Headers?.RetryAfter;
            return (rejected.StatusCode, retry?.Delta ?? retry?.Date - tasks.Clock.GetUtcNow());
        }
        catch (Exception) when (!ct.IsCancellationRequested)
        {
            // No subscription and no response of a push service may stop the node.
            return default;
        }
    }

    private string TokenFor(VapidAuthentication vapid, string origin)
    {
        string key = $"{origin} {vapid.Subject}";
        if (_tokens.TryGetValue(key, out (string Value, long MadeAt) known)
            && tasks.Clock.GetElapsedTime(known.MadeAt) < DriverAppLimits.VapidTokenUse)
        {
            return known.Value;
        }

        // Drivers choose the subdomains of the push services.
        if (_tokens.Count >= DriverAppLimits.NoticesMax)
        {
            _tokens.Clear();
        }

        string token = vapid.GetVapidSchemeAuthenticationHeaderValueParameter(origin);
        _tokens[key] = (token, tasks.Clock.GetTimestamp());
        return token;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Dropped a notification that {Host} did not accept (HTTP status: {Status}). "
            + "Check this node's internet access and its support contact.")]
    private static partial void LogDropped(ILogger logger, string host, string status);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Rejected a subscription at the push service {Host}, which is not allowed. If "
            + "drivers' browsers use it, list it in POST /control/v1/driver-app/push-services.")]
    private static partial void LogRejected(ILogger logger, string host);

    private sealed record Client(HttpMessageHandler Handler, SemaphoreSlim Senders);

    /// <summary>
    /// Signs a request for its whole origin, as RFC 8292 requires. The library leaves out the port.
    /// </summary>
    private sealed class Signer(HttpMessageHandler inner, Func<string, string> tokenFor)
        : DelegatingHandler(inner)
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            string origin = request.RequestUri!.GetLeftPart(UriPartial.Authority);
            request.Headers.Authorization = new("vapid", tokenFor(origin));
            return base.SendAsync(request, cancellationToken);
        }
    }
}
