using System.Buffers.Text;
using System.Net;
using System.Security.Cryptography;
using System.Text.Json;
using System.Threading.Channels;
using Lib.Net.Http.WebPush;
using Lib.Net.Http.WebPush.Authentication;
using Tomada.Common;
using Tomada.Node.Common.Work;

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
        if (settings.Current.Push.Enabled && IsNew(notice.English.Tag)
            && _queue.Writer.TryWrite(notice))
        {
            Interlocked.Increment(ref _queued);
        }
    }

    public async Task RunAsync(CancellationToken ct)
    {
        // A redirect could lead to a host that is not allowed.
        using SocketsHttpHandler handler = new()
        {
            AllowAutoRedirect = false,
            UseCookies = false,
            PooledConnectionLifetime = TimeSpan.FromMinutes(5),
        };
        ParallelOptions options = new()
        {
            MaxDegreeOfParallelism = DriverAppLimits.SendersMax,
            CancellationToken = ct,
        };
        await Parallel.ForEachAsync(
            _queue.Reader.ReadAllAsync(ct), options,
            async (notice, stop) =>
            {
                Task delivered = Task.WhenAll(subscriptions.Of(notice.Driver)
                    .Select(each => tasks.RunAsync(CreateDelivery(handler, notice, each), stop)));
                Interlocked.Decrement(ref _queued);
                await delivered;
            });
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

    private Worker CreateDelivery(HttpMessageHandler handler, Notice notice, AppSubscription to)
    {
        int attempt = 0;
        return new Worker("push delivery", ct => DeliverAsync(handler, notice, to, ++attempt, ct));
    }

    private async Task<Due> DeliverAsync(
        HttpMessageHandler handler, Notice notice, AppSubscription to, int attempt,
        CancellationToken ct)
    {
        if (!settings.Current.Push.Allows(to.Endpoint))
        {
            return Due.Done;
        }

        AppNotification text = to.Language == "en" ? notice.English : notice.Portuguese;
        HttpStatusCode? status = await SendAsync(handler, text, to, ct);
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
        if (isTemporary && attempt < DriverAppLimits.PushAttemptsMax)
        {
            return Due.In(DriverAppLimits.PushRetry);
        }

        // The rest of the URL identifies the phone, so only the host is logged.
        string host = new Uri(to.Endpoint).Host;
        if (_logs.TryTake(host))
        {
            LogDropped(logger, host, status is { } code ? $"{(int)code}" : "none");
        }

        return Due.Done;
    }

    /// <summary>Returns the push service's status, or null if it did not respond.</summary>
    private async Task<HttpStatusCode?> SendAsync(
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
            using HttpClient http = new(new Signer(handler, vapid), disposeHandler: false);
            await new PushServiceClient(http) { AutoRetryAfter = false }
                .RequestPushMessageDeliveryAsync(subscription, message, vapid, timeout.Token);
            return HttpStatusCode.Created;
        }
        catch (PushServiceClientException rejected)
        {
            return rejected.StatusCode;
        }
        catch (Exception) when (!ct.IsCancellationRequested)
        {
            // No subscription and no response of a push service may stop the node.
            return null;
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Dropped a notification that {Host} did not accept (HTTP status: {Status}). "
            + "Check this node's internet access and its support contact.")]
    private static partial void LogDropped(ILogger logger, string host, string status);

    /// <summary>
    /// Signs a request for its whole origin, as RFC 8292 requires. The library leaves out the port.
    /// </summary>
    private sealed class Signer(HttpMessageHandler inner, VapidAuthentication vapid)
        : DelegatingHandler(inner)
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            string origin = request.RequestUri!.GetLeftPart(UriPartial.Authority);
            request.Headers.Authorization =
                new("vapid", vapid.GetVapidSchemeAuthenticationHeaderValueParameter(origin));
            return base.SendAsync(request, cancellationToken);
        }
    }
}
