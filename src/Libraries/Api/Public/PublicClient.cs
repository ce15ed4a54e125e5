using System.Net;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using static System.FormattableString;

namespace Tomada.Api.Public;

/// <summary>
/// Reads a node's public HTTP API. Every failure is a <see cref="UserException"/>, and methods
/// named Find return null for something that does not exist.
/// </summary>
/// <remarks>
/// The node may run another version. Fields that only a newer node sends are ignored, and fields
/// that an older node lacks are null or zero. See also <see cref="OpenEnumConverter{T}"/> and
/// <see cref="LedgerRecord"/>.
/// </remarks>
/// <param name="address">The node, such as http://127.0.0.1:8080.</param>
/// <param name="timeout">For each request; default 30 seconds.</param>
public sealed class PublicClient(Uri address, TimeSpan? timeout = null) : IDisposable
{
    private const int PageSize = 100;
    private const int ResponseBytesMax = 256 << 20;
    private const long OwnTokenMs = 600_000;

    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(30);

    /// <summary>Simulations overload the machine that their nodes run on.</summary>
    private static readonly TimeSpan s_simulationTimeout = TimeSpan.FromSeconds(100);

    /// <summary>All programs on a machine share its rate limit. A 503 has a cause to show.
    /// </summary>
    private static readonly BusyRetry s_retry =
        new(TimeProvider.System, HttpStatusCode.TooManyRequests);

    private readonly HttpClient _http =
        new(new SocketErrorHandler()) { BaseAddress = address, Timeout = timeout ?? s_timeout };

    private string? _token;

    public Uri Address => address;

    /// <summary>
    /// Returns a reader token. It is called when a response asks for one, so a client keeps seeing
    /// everything when its token expires.
    /// </summary>
    public Func<CancellationToken, Task<string>>? GetToken { get; init; }

    private static ApiAnswers Json => ApiAnswers.Default;

    /// <summary>Creates a client for the demo, a fleet or a benchmark.</summary>
    /// <param name="node">The node's addresses.</param>
    /// <param name="dataDirectory">Its directory, if a token may be needed.</param>
    public static PublicClient ForSimulation(NodeEndpoints node, string? dataDirectory = null) =>
        new(new Uri($"http://{node.Http}"), s_simulationTimeout)
        {
            GetToken = dataDirectory is null
                ? null
                : stop => RequestTokenAsync(dataDirectory, stop),
        };

    /// <summary>Creates a client for the node that runs in a data directory.</summary>
    public static PublicClient Open(string dataDirectory) =>
        NodeEndpoints.TryLoad(dataDirectory)?.Http is { } http
            ? new PublicClient(new Uri($"http://{http}"))
            {
                GetToken = stop => RequestTokenAsync(dataDirectory, stop),
            }
            : throw UserException.Unreachable(
                $"The node in {dataDirectory} is not running, or has not joined a network yet. "
                + $"Check it with 'tomada network status --data {ShellWord.Of(dataDirectory)}'.");

    public Task<CompanyAnswer> CompanyAsync(CompanyId id, CancellationToken stop) =>
        GetAsync($"/v1/companies/{id}", Json.CompanyAnswer, stop);

    public Task<CompanyAnswer?> FindCompanyAsync(CompanyId id, CancellationToken stop) =>
        FindAsync($"/v1/companies/{id}", Json.CompanyAnswer, stop);

    public Task<TripAnswer> TripAsync(TripId id, CancellationToken stop) =>
        GetAsync($"/v1/trips/{id}", Json.TripAnswer, stop);

    public Task<TripAnswer?> FindTripAsync(TripId id, CancellationToken stop) =>
        FindAsync($"/v1/trips/{id}", Json.TripAnswer, stop);

    public Task<TransactionAnswer> TransactionAsync(TransactionId id, CancellationToken stop) =>
        GetAsync($"/v1/transactions/{id}", Json.TransactionAnswer, stop);

    public Task<TransactionAnswer?> FindTransactionAsync(
        TransactionId id, CancellationToken stop) =>
        FindAsync($"/v1/transactions/{id}", Json.TransactionAnswer, stop);

    public Task<CdrAnswer> CdrAsync(SessionId id, CancellationToken stop) =>
        GetAsync($"/v1/cdrs/{id}", Json.CdrAnswer, stop);

    public Task<SettlementAnswer> SettlementAsync(int period, CancellationToken stop) =>
        GetAsync(Invariant($"/v1/settlements/{period}"), Json.SettlementAnswer, stop);

    /// <summary>Lists up to <paramref name="max"/> blocks, newest first.</summary>
    public IAsyncEnumerable<BlockSummaryAnswer> Blocks(int max = int.MaxValue) =>
        ListAsync("/v1/blocks?", Json.BlockPage, max);

    /// <summary>Returns the first page of the current statuses of a company's EVSEs.</summary>
    public Task<PageAnswer<EvseStatusAnswer>> StatusesAsync(
        CompanyId cpo, CancellationToken stop) =>
        GetAsync($"/v1/statuses?company={cpo}", Json.EvseStatusPage, stop);

    /// <summary>Lists up to <paramref name="max"/> trips, newest first.</summary>
    public IAsyncEnumerable<TripAnswer> Trips(int max = int.MaxValue) =>
        ListAsync("/v1/trips?", Json.TripPage, max);

    /// <summary>Lists up to <paramref name="max"/> settlement periods, newest first.</summary>
    public IAsyncEnumerable<SettlementAnswer> Settlements(int max = int.MaxValue) =>
        ListAsync("/v1/settlements?", Json.SettlementPage, max);

    /// <summary>Lists up to <paramref name="max"/> matching transactions, newest first.</summary>
    public IAsyncEnumerable<TransactionAnswer> Transactions(
        string? kind = null,
        CompanyId? company = null,
        bool isAppliedOnly = false,
        int max = int.MaxValue) => ListAsync(
        "/v1/transactions?"
        + (kind is null ? "" : $"kind={Uri.EscapeDataString(kind)}&")
        + (company is null ? "" : $"company={company}&")
        + (isAppliedOnly ? "outcome=APPLIED&" : ""),
        Json.TransactionPage,
        max);

    /// <summary>
    /// Reads a state record, also an archived one, now or after an earlier block. Returns null if
    /// there is none, or if the node does not have that table or that block's state.
    /// </summary>
    public async Task<T?> FindStateAsync<T>(
        string table, string key, Codec<T> codec, long? height, CancellationToken stop)
        where T : class
    {
        string at = height is null ? "" : Invariant($"&height={height}");
        Response response = await SendAsync(
            $"/v1/state?table={table}&key={Uri.EscapeDataString(key)}{at}", stop);
        bool isPastUnavailable =
            height is not null && response.Status == HttpStatusCode.ServiceUnavailable;
        if (isPastUnavailable || response.Status
            is HttpStatusCode.BadRequest or HttpStatusCode.NotFound or HttpStatusCode.Gone)
        {
            return null;
        }

        StateRowAnswer answer = response.Read(Json.StateRowAnswer);
        return (answer.Row ?? answer.Archived?.Row) is { } row
            ? LedgerRecord.Decode(codec, row)
            : null;
    }

    /// <summary>Downloads a resource that is not JSON: a checkpoint, a tile or a policy.</summary>
    public async Task<byte[]> DownloadAsync(string path, int bytesMax, CancellationToken stop) =>
        (await SendAsync(path, stop, bytesMax)).RequireOk();

    public void Dispose() => _http.Dispose();

    private static async Task<string> RequestTokenAsync(string directory, CancellationToken stop)
    {
        using ControlClient control = ControlClient.Open(directory);
        return (await control.CreateReaderTokenAsync(OwnTokenMs, stop)).Token;
    }

    private async Task<T> GetAsync<T>(string path, JsonTypeInfo<T> type, CancellationToken stop) =>
        (await SendAsync(path, stop)).Read(type);

    private async Task<T?> FindAsync<T>(string path, JsonTypeInfo<T> type, CancellationToken stop)
        where T : class
    {
        Response response = await SendAsync(path, stop);
        return response is { Status: HttpStatusCode.NotFound, Problem: not null }
            ? null
            : response.Read(type);
    }

    private async IAsyncEnumerable<T> ListAsync<T>(
        string query,
        JsonTypeInfo<PageAnswer<T>> type,
        int max,
        [EnumeratorCancellation] CancellationToken stop = default)
    {
        for (string? before = ""; before is not null && max > 0;)
        {
            PageAnswer<T> page = await GetAsync(
                Invariant($"{query}limit={Math.Min(max, PageSize)}{before}"), type, stop);
            foreach (T item in page.Items)
            {
                max--;
                yield return item;
            }

            before = page.Next is null ? null : $"&before={Uri.EscapeDataString(page.Next)}";
        }
    }

    private async Task<Response> SendAsync(
        string path, CancellationToken stop, int bytesMax = ResponseBytesMax)
    {
        Response response = await SendOnceAsync(path, bytesMax, stop);
        if (!response.AsksForToken || GetToken is null)
        {
            return response;
        }

        _token = await GetToken(stop);
        return await SendOnceAsync(path, bytesMax, stop);
    }

    private async Task<Response> SendOnceAsync(string path, int bytesMax, CancellationToken stop)
    {
        // HttpClient's own timeout ends with the headers when the body is read separately.
        using CancellationTokenSource late = CancellationTokenSource.CreateLinkedTokenSource(stop);
        try
        {
            using HttpResponseMessage response =
                await s_retry.SendAsync(() => RequestAsync(path, late), late.Token);
            await response.Content.LoadIntoBufferAsync(bytesMax, late.Token);
            byte[] body = await response.Content.ReadAsByteArrayAsync(stop);
            return new Response(
                new Uri(address, path), response.StatusCode, body,
                response.Headers.WwwAuthenticate.Count > 0);
        }
        catch (Exception failure) when (failure is HttpRequestException or IOException)
        {
            throw Unreachable(failure.Message.TrimEnd('.'));
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            throw Unreachable(Invariant($"no response within {_http.Timeout.TotalSeconds} s"));
        }
    }

    private async Task<HttpResponseMessage> RequestAsync(string path, CancellationTokenSource late)
    {
        late.CancelAfter(_http.Timeout);
        using HttpRequestMessage request = new(HttpMethod.Get, path);
        request.Headers.Authorization = _token is { } token ? new("Bearer", token) : null;
        return await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, late.Token);
    }

    private UserException Unreachable(string why) => UserException.Unreachable(
        $"Cannot read from the node at {address}: {why}. Check the address, and that the node is "
        + "running.");

    private sealed record Response(Uri Url, HttpStatusCode Status, byte[] Body, bool AsksForToken)
    {
        /// <summary>The node's explanation of an error. Other servers send none.</summary>
        public string? Problem => ProblemText.DetailOf(Body);

        public byte[] RequireOk() => Status == HttpStatusCode.OK ? Body : throw Error();

        public T Read<T>(JsonTypeInfo<T> type)
        {
            try
            {
                return JsonSerializer.Deserialize(RequireOk(), type) ?? throw NotANode("null");
            }
            catch (JsonException invalid)
            {
                throw NotANode($"unexpected content at {invalid.Path}");
            }
        }

        private UserException Error()
        {
            if (Status == HttpStatusCode.Accepted)
            {
                return UserException.Failed(
                    $"The transaction at {Url} is waiting for its block. Try again in a moment.");
            }

            string status = Invariant($"HTTP {(int)Status}");
            if (Problem is not { } problem)
            {
                return NotANode(status);
            }

            string advice = Status switch
            {
                HttpStatusCode.NotFound => "Check the id.",
                HttpStatusCode.Unauthorized => "Pass it with --token-file.",
                HttpStatusCode.Gone => "Use a node that has all blocks.",
                HttpStatusCode.BadRequest => "Use the same version of Tomada as the node.",
                _ => "Try again later, or use another node.",
            };
            return UserException.Failed($"{Url} returned {status}: {problem} {advice}");
        }

        private UserException NotANode(string what) => UserException.Unreachable(
            $"{Url} returned {what}. Check that this is the address and port of a running node's "
            + "public API.");
    }
}
