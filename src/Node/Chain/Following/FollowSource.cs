using System.Net;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Replication;
using static System.FormattableString;

namespace Tomada.Node.Following;

/// <summary>A source did not respond, or its response cannot be used.</summary>
/// <param name="problem">What it did, as the rest of a sentence that starts with its URL.</param>
/// <param name="isInvalid">Whether it sent data that no honest source sends.</param>
#pragma warning disable CA1032, CA1064 // It never leaves the follower.
internal sealed class SourceException(string problem, bool isInvalid = false) : Exception(problem)
#pragma warning restore CA1032, CA1064
{
    public bool IsInvalid => isInvalid;

    /// <summary>Whether it demanded a valid token.</summary>
    public bool IsDenied { get; init; }
}

/// <summary>
/// The HTTP client for one source. It checks the form of responses but not their signatures. Every
/// failure is a <see cref="SourceException"/>. Thread-safe.
/// </summary>
internal sealed class FollowSource(Uri address, FollowerOptions options) : IDisposable
{
    /// <summary>The number of later blocks that a source shows only with a token.</summary>
    public const string WithheldHeader = "Tomada-Withheld-Blocks";

    private readonly HttpClient _http = new(
        new SocketErrorHandler(options.Connect?.Invoke(address) ?? CreateHandler()))
    {
        BaseAddress = new Uri(address.AbsoluteUri.TrimEnd('/') + "/v1/follow/"),
        Timeout = Timeout.InfiniteTimeSpan,
    };

    /// <summary>The address, for messages.</summary>
    public string Name { get; } = address.AbsoluteUri.TrimEnd('/');

    /// <summary>Whether the source withheld blocks in its last response with blocks.</summary>
    public bool Withholds
    {
        get => Volatile.Read(ref field);
        private set => Volatile.Write(ref field, value);
    }

    public Task<Genesis> GenesisAsync(CancellationToken stop) =>
        GetAsync("genesis", Genesis.Codec, stop);

    /// <summary>Asks for the source's height only.</summary>
    public Task<BlockBatch> ProbeAsync(CancellationToken stop) =>
        BlocksAsync(VoteContent.HeightMax, stop);

    /// <summary>Asks for blocks without waiting for new ones.</summary>
    public Task<BlockBatch> BlocksAsync(long from, CancellationToken stop) =>
        GetAsync(Invariant($"blocks?from={from}"), BlockBatch.Codec, stop);

    /// <summary>Waits briefly for blocks, or for a checkpoint that is newer than the known one.
    /// </summary>
    public Task<BlockBatch> PollAsync(
        long from, CheckpointSignatures? known, TimeSpan wait, CancellationToken stop) => GetAsync(
        Invariant($"blocks?from={from}&wait={(int)wait.TotalSeconds}s")
            + Invariant($"&checkpoint={known?.Height ?? 0}")
            + Invariant($"&signatures={known?.Signatures.Length ?? 0}"),
        BlockBatch.Codec,
        stop);

    public Task<ForecastBatch> ForecastsAsync(long after, CancellationToken stop) =>
        GetAsync(Invariant($"forecasts?after={after}"), ForecastBatch.Codec, stop);

    public Task<BatchReply> ArchiveAsync(BatchRequest request, CancellationToken stop) =>
        GetAsync(Invariant($"archive/{request.Batch}/{request.From}"), BatchReply.Codec, stop);

    /// <summary>Sends one of the requests that download a snapshot.</summary>
    public Task<SyncMessage> AskAsync(SyncMessage request, CancellationToken stop) => GetAsync(
        request switch
        {
            SyncMessage.SealsAsked seals => Invariant($"headers?from={seals.From}&to={seals.To}"),
            SyncMessage.PartAsked part => Invariant($"snapshot/{part.Height}/{part.Number}"),
            SyncMessage.PrunedChainAsked asked => Invariant($"pruned/{asked.Height}"),
            _ => "snapshot",
        },
        SyncMessage.Codec,
        stop);

    public void Dispose() => _http.Dispose();

    private static SocketsHttpHandler CreateHandler() => new()
    {
        // A redirect could lead the follower to an address that its operator did not name.
        AllowAutoRedirect = false,
        PooledConnectionLifetime = TimeSpan.FromMinutes(1),
    };

    private async Task<T> GetAsync<T>(string path, Codec<T> codec, CancellationToken stop)
        where T : class
    {
        using CancellationTokenSource whole = CancellationTokenSource.CreateLinkedTokenSource(stop);
        using CancellationTokenSource silence =
            CancellationTokenSource.CreateLinkedTokenSource(whole.Token);
        whole.CancelAfter(FollowLimits.TransferMax);
        silence.CancelAfter(FollowLimits.SilenceMax);
        try
        {
            using HttpRequestMessage request = new(HttpMethod.Get, path);
            request.Headers.Authorization =
                options.Token() is { } bearer ? new("Bearer", bearer) : null;
            using HttpResponseMessage response = await _http.SendAsync(
                request, HttpCompletionOption.ResponseHeadersRead, silence.Token);
            byte[] body = await ReadAsync(response, silence);
            if (response.StatusCode != HttpStatusCode.OK)
            {
                throw new SourceException(Explain(response.StatusCode, body))
                {
                    IsDenied = response.StatusCode == HttpStatusCode.Unauthorized,
                };
            }

            if (codec is Codec<BlockBatch>)
            {
                Withholds = response.Headers.Contains(WithheldHeader);
            }

            return codec.TryDecode(body, out T? message, out _)
                ? message
                : throw new SourceException(
                    "sent a response that is not in Tomada's format", isInvalid: true);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            throw new SourceException("did not respond in time");
        }
        catch (Exception failed) when (failed is HttpRequestException or IOException)
        {
            stop.ThrowIfCancellationRequested();
            // The message can quote a malformed response.
            string cause = ProblemText.Sanitize(failed.GetBaseException().Message);
            throw new SourceException(failed
                is HttpRequestException { HttpRequestError: HttpRequestError.SecureConnectionError }
                ? $"failed the TLS handshake ({cause}); check its certificate, or use http:// if "
                    + "it serves plain HTTP"
                : $"is unreachable ({cause})");
        }
    }

    private static async Task<byte[]> ReadAsync(
        HttpResponseMessage response, CancellationTokenSource silence)
    {
        await using Stream stream = await response.Content.ReadAsStreamAsync(silence.Token);
        using MemoryStream body = new();
        long length = response.Content.Headers.ContentLength ?? long.MaxValue;
        byte[] buffer = new byte[Math.Clamp(length, 1, 65_536)];
        while (await stream.ReadAsync(buffer, silence.Token) is > 0 and var count)
        {
            if (body.Length + count > FollowLimits.ResponseBytesMax)
            {
                throw new SourceException(
                    Invariant($"sent more than {FollowLimits.ResponseBytesMax} bytes"),
                    isInvalid: true);
            }

            body.Write(buffer, 0, count);
            silence.CancelAfter(FollowLimits.SilenceMax);
        }

        return body.ToArray();
    }

    private static string Explain(HttpStatusCode status, byte[] body) => status switch
    {
        HttpStatusCode.NotFound => "does not serve followers (HTTP 404); it must be the public "
            + "address of an up-to-date Tomada node",
        HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden =>
            $"requires a valid token in --token-file (HTTP {(int)status}{DetailOf(body)})",
        _ => $"returned HTTP {(int)status}{DetailOf(body)}",
    };

    private static string DetailOf(byte[] body) =>
        ProblemText.DetailOf(body) is { } detail ? $": {ProblemText.Sanitize(detail)}" : "";
}
