using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Tomada.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Protocol.Versions;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>What waits for a backend or for staff.</summary>
internal sealed record OcpiBacklog(long Unsent, long Problems, long MoneyProblems);

/// <summary>
/// One backend: its connection, whether it responds, and requests to it. A failed request returns
/// a response, and only cancellation throws. Thread-safe.
/// </summary>
internal sealed class OcpiPartner
{
    private readonly OcpiPartners _partners;
    private readonly ConcurrentDictionary<string, long> _pushedAt = [];
    private readonly Wakeup _ping = new();
    private readonly Wakeup _left = new();
    private readonly TokenBucket _rate;
    private volatile OcpiConnection _connection;
    private volatile bool _isResponding;
    private volatile bool _isReachable;
    private int _openRequests;
    private long _recoveries;
    private long _respondedAt;

    public OcpiPartner(OcpiPartners partners, OcpiConnection connection)
    {
        (_partners, _connection) = (partners, connection);
        _rate = new TokenBucket(
            OcpiLimits.RequestsPerSecondMax, OcpiLimits.RequestsPerSecondMax, partners.Clock);
        Trace = new OcpiTrace(partners.Clock);
        Client = new OcpiClient(partners, this);
    }

    /// <summary>Raised after each successful ping.</summary>
    public event Action? Recovered;

    public string Name => _connection.Name;

    /// <summary>The newest stored state. Only <see cref="OcpiPartners"/> sets it.</summary>
    public OcpiConnection Connection
    {
        get => _connection;
        set => _connection = value;
    }

    public bool IsRegistered => _connection.State == ConnectionState.Registered;

    public bool IsCpo => _connection.Roles.Any(each => each.Role == OcpiRole.Cpo);

    public bool IsEmsp => _connection.Roles.Any(each => each.Role == OcpiRole.Emsp);

    /// <summary>Whether it responded within <see cref="OcpiLimits.OfflineAfter"/>.</summary>
    public bool IsReachable => _isReachable && IsRegistered;

    /// <summary>Whether the last ping succeeded, and no request has failed since.</summary>
    public bool IsResponding => _isResponding;

    /// <summary>How often a ping has succeeded after a start, a handshake or an outage.</summary>
    public long Recoveries => Interlocked.Read(ref _recoveries);

    /// <summary>The wall time of the last successful ping since the node started.</summary>
    public DateTimeOffset? LastSeen { get; private set; }

    /// <summary>Why the last ping or handshake failed; null after a success.</summary>
    public string? LastFailure { get; set; }

    /// <summary>The counts of at most a minute ago.</summary>
    public OcpiBacklog Backlog { get; set; } = new(0, 0, 0);

    public TimeProvider Clock => _partners.Clock;

    public OcpiTrace Trace { get; }

    public OcpiClient Client { get; }

    /// <summary>Restarts the work for this backend after its state has changed.</summary>
    public Wakeup Restart { get; } = new();

    /// <summary>Held during a handshake.</summary>
    public SemaphoreSlim Handshake { get; } = new(1);

    /// <summary>Completes when the connection has been deleted.</summary>
    public TaskCompletionSource Removed { get; } =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Returns whether the backend has an interface to use, and its role.</summary>
    public bool Offers(string module, OcpiSide side) =>
        _connection.UrlOf(module, side) is not null
        && !_connection.SkipsPush(module, side)
        && _connection.PartiesAs(ModuleIds.RoleOf(module, side)).Any();

    /// <summary>Returns the URL of one of the node's routes, such as a response URL.</summary>
    public string NodeUrl(string module, OcpiSide side, params string[] path) => string.Join(
        '/',
        [
            _partners.PublicUrl, _connection.Version.Number(),
            side == OcpiSide.Sender ? "sender" : "receiver", module,
            .. path.Select(Uri.EscapeDataString),
        ]);

    /// <summary>Returns why the node may not call a URL, such as "must use HTTPS".</summary>
    public string? WhyNotCallable(string url) => OcpiOrigins.WhyNotCallable(_connection, url);

    /// <summary>Sends one request, without a retry.</summary>
    public Task<OcpiResponse> SendAsync(OcpiCall call, CancellationToken ct)
    {
        OcpiConnection connection = _connection;
        call = OcpiTranslator.For(connection.Version).WriteCall(call);
        return Offers(call.Module, call.Side)
            ? SendAsync(connection.UrlOf(call.Module, call.Side)!, call, ct)
            : Task.FromResult(OcpiResponse.NotSent(
                $"The backend does not offer the {call.Side} interface of {call.Module}."));
    }

    /// <summary>Sends one request below a URL that the backend gave, if it is allowed.</summary>
    public async Task<OcpiResponse> SendAsync(string url, OcpiCall call, CancellationToken ct)
    {
        if (!IsRegistered)
        {
            return OcpiResponse.NotSent("The backend is not registered.");
        }

        OcpiResponse response = await Client.SendAsync(_connection, url, call, ct);
        // A caller's short timeout says little about the backend.
        if (response.Outcome == OcpiOutcome.Unavailable
            && call.Timeout >= OcpiLimits.RequestTimeout && _isResponding)
        {
            _isResponding = false;
            _ping.Set();
        }

        return response;
    }

    /// <summary>Posts a command's result to its <c>response_url</c>.</summary>
    public Task<OcpiResponse> PostResultAsync(
        string responseUrl, JsonObject result, OcpiParty? from, OcpiParty? to,
        CancellationToken ct) =>
        SendAsync(
            responseUrl,
            new OcpiCall(HttpMethod.Post, ModuleIds.Commands, OcpiSide.Sender)
            {
                Body = result,
                BodyKind = ObjectKind.CommandResult,
                From = from,
                To = to,
            },
            ct);

    /// <summary>
    /// Reads a list page by page, without the objects of parties that are not registered.
    /// </summary>
    /// <returns>Null if the list was read to its end; otherwise why not.</returns>
    public Task<string?> CrawlAsync(
        string module, ObjectKind kind, DateTimeOffset? from,
        Func<IReadOnlyList<JsonObject>, Task> takePage, CancellationToken ct) =>
        OcpiCrawler.CrawlAsync(this, module, kind, from, takePage, ct);

    /// <summary>Admits a request within the limits. Call <see cref="Leave"/> after it.</summary>
    public bool TryEnter()
    {
        if (Interlocked.Increment(ref _openRequests) <= OcpiLimits.OpenRequestsMax
            && _rate.TryTake())
        {
            return true;
        }

        Leave();
        return false;
    }

    public void Leave()
    {
        Interlocked.Decrement(ref _openRequests);
        _left.Set();
    }

    /// <summary>Waits until no request of the backend is in progress.</summary>
    public async Task WaitForRequestsAsync(CancellationToken ct)
    {
        while (Volatile.Read(ref _openRequests) > 0)
        {
            await _left.WaitAsync(Due.WhenWoken, _partners.Clock, ct);
        }
    }

    /// <summary>Waits between two tries of a removal, whose worker is idle meanwhile.</summary>
    public Task PauseRemovalAsync(TimeSpan delay, CancellationToken ct) =>
        Restart.WaitAsync(Due.In(delay), _partners.Clock, ct);

    public async Task WaitForHandshakeAsync(CancellationToken ct)
    {
        await Handshake.WaitAsync(ct);
        Handshake.Release();
    }

    /// <summary>Notes an authenticated request. It shows that an outage may be over.</summary>
    public void NoteRequest(string? pushedModule)
    {
        if (pushedModule is not null)
        {
            _pushedAt[pushedModule] = _partners.Clock.GetTimestamp();
        }

        if (!_isResponding)
        {
            _ping.Set();
        }
    }

    public bool HasPushed(string module, TimeSpan within) =>
        _pushedAt.TryGetValue(module, out long at) && _partners.Clock.GetElapsedTime(at) < within;

    /// <summary>Checks that the backend responds, until it is canceled.</summary>
    public async Task WatchAsync(CancellationToken ct)
    {
        TimeProvider clock = _partners.Clock;
        using ITimer offline = clock.CreateTimer(
            _ => NoteOffline(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        int failures = 0;
        bool wasUp = false;
        long? startedAt = null;
        _isResponding = false;
        await _partners.Work.RunAsync($"ping of {Name}", PingAsync, _ping, ct);

        async Task<Due> PingAsync(CancellationToken stop)
        {
            // Requests that fail while pings succeed must not cause a busy loop.
            if (startedAt is { } last
                && OcpiLimits.RetryMin - clock.GetElapsedTime(last) is { Ticks: > 0 } rest)
            {
                return Due.In(rest);
            }

            startedAt = clock.GetTimestamp();
            OcpiResponse response = await Client.PingAsync(stop);
            failures = response.IsSuccess ? 0 : failures + 1;
            if (response.IsSuccess)
            {
                offline.Change(OcpiLimits.OfflineAfter, Timeout.InfiniteTimeSpan);
                NoteOnline(wasUp);
            }
            else
            {
                (_isResponding, LastFailure) = (false, response.Why);
            }

            wasUp = response.IsSuccess;
            return Due.In(failures == 0
                ? OcpiLimits.PingEvery
                : (OcpiWork.Retry with { Max = OcpiLimits.PingEvery }).After(failures));
        }
    }

    /// <summary>One failed request between two successful pings is not an outage.</summary>
    private void NoteOnline(bool wasUp)
    {
        (LastSeen, LastFailure) = (_partners.Clock.GetUtcNow(), null);
        Interlocked.Exchange(ref _respondedAt, _partners.Clock.GetTimestamp());
        if (!_isReachable)
        {
            _partners.Logger.ConnectionChanged(Name, "The backend is online.");
        }

        bool isRecovery = !wasUp || !_isReachable;
        Interlocked.Add(ref _recoveries, isRecovery ? 1 : 0);
        (_isReachable, _isResponding) = (true, true);
        Recovered?.Invoke();
        if (isRecovery)
        {
            _partners.Announce(this, PartnerChange.Online);
        }
    }

    private void NoteOffline()
    {
        // The timer can fire while a successful ping is resetting it.
        if (_partners.Clock.GetElapsedTime(Interlocked.Read(ref _respondedAt))
            > OcpiLimits.PingEvery)
        {
            _isReachable = false;
            _partners.Logger.ConnectionFailed(Name, $"The backend is offline. {LastFailure}");
            _partners.Announce(this, PartnerChange.Offline);
        }
    }
}
