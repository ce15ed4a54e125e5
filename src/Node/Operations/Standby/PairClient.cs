using System.Net;
using System.Net.Http.Headers;
using System.Security.Authentication;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Tomada.Api.Control;
using Tomada.Common;

namespace Tomada.Node.Standby;

/// <summary>Calls <see cref="PairServer"/>, for the other node or for a command.</summary>
internal sealed class PairClient : IDisposable
{
    private readonly PairKey _key;
    private readonly HttpClient _http;
    private readonly TimeSpan _silenceMax;

    /// <param name="key">The link's key.</param>
    /// <param name="address">The listener, as host and port.</param>
    /// <param name="silenceMax">How long to wait for a sign of life.</param>
    public PairClient(PairKey key, string address, TimeSpan silenceMax)
    {
        (_key, Address, _silenceMax) = (key, new Uri($"https://{address}/"), silenceMax);
        _http = new HttpClient(new SocketErrorHandler(CreateHandler()))
        {
            BaseAddress = Address,
            Timeout = Timeout.InfiniteTimeSpan,
        };
    }

    public Uri Address { get; }

    /// <summary>Returns whether an exception means that the other side did not respond.</summary>
    public static bool IsSilence(Exception failure) =>
        failure is HttpRequestException or HttpIOException or TimeoutException or JsonException;

    /// <summary>Describes such a failure in one sentence. A connection that only ends during the
    /// handshake is no reason to replace a standby.</summary>
    public static string Explain(Exception failure) =>
        failure is HttpRequestException { InnerException: AuthenticationException }
            ? $"The TLS handshake failed. {PairKey.MismatchText}"
            : $"{failure.GetBaseException().Message.TrimEnd('.')}.";

    /// <summary>Creates a handler that authenticates both ends of its connections.</summary>
    public SocketsHttpHandler CreateHandler() => new()
    {
        UseProxy = false,
        AllowAutoRedirect = false,
        ConnectTimeout = _silenceMax,
        KeepAlivePingDelay = StandbyLimits.WatchPeriod,
        KeepAlivePingTimeout = _silenceMax,
        SslOptions =
        {
            EnabledSslProtocols = SslProtocols.Tls13,
            ClientCertificates = [_key.Certificate],
            LocalCertificateSelectionCallback = (_, _, _, _, _) => _key.Certificate,
            RemoteCertificateValidationCallback = (_, shown, _, _) => _key.IsOwn(shown),
        },
    };

    public Task<PairStatus> StatusAsync(CancellationToken stop) => CallAsync(
        PairServer.StatusPath, null, _silenceMax,
        (response, ct) => ReadAsync(response, PairJson.Default.PairStatus, ct), stop);

    public Task<HealthAnswer> HealthAsync(CancellationToken stop) => CallAsync(
        PairServer.HealthPath, null, _silenceMax,
        (response, ct) => ReadAsync(response, ControlJson.Default.HealthAnswer, ct), stop);

    public Task<Promoted> PromoteAsync(PromoteRequest request, CancellationToken stop) => CallAsync(
        PairServer.PromotePath,
        JsonSerializer.SerializeToUtf8Bytes(request, PairJson.Default.PromoteRequest),
        Timeout.InfiniteTimeSpan,
        (response, ct) => ReadAsync(response, PairJson.Default.Promoted, ct), stop);

    /// <summary>Downloads the next segment. The file is complete and on disk, or unchanged.
    /// </summary>
    public Task<Download> EventsAsync(EventsRequest request, string path, CancellationToken stop) =>
        CallAsync(
            PairServer.EventsPath,
            JsonSerializer.SerializeToUtf8Bytes(request, PairJson.Default.EventsRequest),
            StandbyLimits.TransferMax,
            (response, ct) => SaveAsync(response, path, ct), stop);

    public void Dispose() => _http.Dispose();

    private static async Task<T> ReadAsync<T>(
        HttpResponseMessage response, JsonTypeInfo<T> type, CancellationToken ct)
    {
        // Unlike a direct read, buffering reports a broken connection as a failed request.
        await response.Content.LoadIntoBufferAsync(ct);
        return await response.Content.ReadFromJsonAsync(type, ct)
            ?? throw new JsonException("No body.");
    }

    private static async Task<Download> SaveAsync(
        HttpResponseMessage response, string path, CancellationToken ct)
    {
        HttpResponseHeaders headers = response.Headers;
        Download download = new(
            response.StatusCode == HttpStatusCode.OK,
            DateTimeOffset.FromUnixTimeMilliseconds(JsonSerializer.Deserialize(
                headers.GetValues(PairServer.UntilHeader).Single(), PairJson.Default.Int64)),
            headers.TryGetValues(PairServer.TermsHeader, out IEnumerable<string>? terms)
                ? JsonSerializer.Deserialize(terms.Single(), PairJson.Default.HandoverTerms)
                : null);
        if (download.HasSegment)
        {
            await using Stream body = await response.Content.ReadAsStreamAsync(ct);
            await Task.Factory.StartNew(
                () => AtomicFile.Replace(path, file => Copy(body, file, ct)), ct,
                TaskCreationOptions.LongRunning, TaskScheduler.Default);
        }

        return download;
    }

    /// <summary>Reports a broken connection differently from a failed disk.</summary>
    private static void Copy(Stream body, FileStream file, CancellationToken ct)
    {
        byte[] buffer = new byte[1 << 16];
        while (Read() is > 0 and var count)
        {
            file.Write(buffer, 0, count);
        }

        int Read()
        {
            try
            {
                return body.ReadAsync(buffer, ct).AsTask().GetAwaiter().GetResult();
            }
            catch (IOException broken)
            {
                throw new HttpRequestException(broken.Message, broken);
            }
        }
    }

    private async Task<T> CallAsync<T>(
        string path, byte[]? json, TimeSpan timeout,
        Func<HttpResponseMessage, CancellationToken, Task<T>> read, CancellationToken stop)
    {
        using CancellationTokenSource limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(timeout);

        // The pings of HTTP/2 tell a dead machine from one that prepares a large response.
        using HttpRequestMessage request =
            new(json is null ? HttpMethod.Get : HttpMethod.Post, path)
            {
                Version = HttpVersion.Version20,
                VersionPolicy = HttpVersionPolicy.RequestVersionExact,
                Content = json is null ? null : new ByteArrayContent(json),
            };
        try
        {
            using HttpResponseMessage response = await _http.SendAsync(
                request, HttpCompletionOption.ResponseHeadersRead, limit.Token);
            return response.StatusCode == HttpStatusCode.Conflict
                ? throw new PairRejectedException(
                    await response.Content.ReadAsStringAsync(limit.Token))
                : await read(response.EnsureSuccessStatusCode(), limit.Token);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            throw new TimeoutException("The request timed out.");
        }
    }
}

/// <summary>The result of a request for local events.</summary>
/// <param name="HasSegment">False if nothing has changed.</param>
/// <param name="Until">With the segment, the standby has every change before this time.</param>
/// <param name="Terms">Set for the last segment of a handover.</param>
internal sealed record Download(bool HasSegment, DateTimeOffset Until, HandoverTerms? Terms);
