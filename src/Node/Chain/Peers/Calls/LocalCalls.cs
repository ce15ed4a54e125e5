using System.Collections.Concurrent;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Node.Peers.Calls;

/// <summary>
/// Encodes calls and runs their handlers. It reaches only its own company; a subclass adds a way to
/// the others.
/// </summary>
/// <param name="self">This node's company.</param>
/// <param name="wall">The clock for timeouts.</param>
/// <param name="log">Receives failed calls, without their content.</param>
/// <param name="stopping">Cancels the handlers.</param>
internal partial class LocalCalls(
    CompanyId self, TimeProvider wall, ILogger log, CancellationToken stopping) : IPeerCalls
{
    private readonly ConcurrentDictionary<int, Handler> _handlers = [];
    private readonly ConcurrentDictionary<int, bool> _outlastsMembership = [];
    private readonly TokenBucket _logs =
        new(CallLimits.FailureLogsMax / 60.0, CallLimits.FailureLogsMax, wall);

    private delegate Task<byte[]?> Handler(
        CompanyId from, ReadOnlyMemory<byte> request, CancellationToken ct);

    protected CompanyId Self => self;

    protected TimeProvider Wall => wall;

    public void Handle<TRequest, TReply>(
        PeerCall<TRequest, TReply> call,
        Func<CompanyId, TRequest, CancellationToken, Task<TReply>> handler)
        where TRequest : class
        where TReply : class
    {
        _outlastsMembership[call.Kind] = call.OutlastsMembership;
        _handlers[call.Kind] = async (from, bytes, ct) =>
            call.Request.TryDecode(bytes, out TRequest? request, out _)
                ? call.Reply.Encode(await handler(from, request, ct).ConfigureAwait(false))
                : Fail(call.Kind, from, "the request is malformed");
    }

    public async Task<TReply?> CallAsync<TRequest, TReply>(
        CompanyId to, PeerCall<TRequest, TReply> call, TRequest request, TimeSpan timeout,
        CancellationToken ct)
        where TRequest : class
        where TReply : class
    {
        byte[] bytes = call.Request.Encode(request);
        if (bytes.Length > CallLimits.CallBytesMax)
        {
            Fail(call.Kind, to, $"the request has more than {CallLimits.CallBytesMax} bytes");
            return null;
        }

        using CancellationTokenSource deadline = new(timeout, wall);
        using CancellationTokenSource waiting =
            CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, ct);
        byte[]? received;
        try
        {
            received = await (to == self
                    ? RunAsync(self, call.Kind, bytes)
                    : SendAsync(to, call.Kind, bytes, waiting.Token))
                .WaitAsync(waiting.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return null;
        }

        if (received is null)
        {
            return null;
        }

        if (!call.Reply.TryDecode(received, out TReply? reply, out _))
        {
            Fail(call.Kind, to, "the reply is malformed");
            return null;
        }

        return reply;
    }

    /// <summary>Runs a handler on the thread pool. Returns its reply, or null if it fails.
    /// </summary>
    public async Task<byte[]?> RunAsync(CompanyId from, int kind, ReadOnlyMemory<byte> request)
    {
        if (!_handlers.TryGetValue(kind, out Handler? handler))
        {
            return null;
        }

        using CancellationTokenSource deadline = new(CallLimits.HandlerTimeout, wall);
        using CancellationTokenSource running =
            CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, stopping);
        try
        {
            byte[]? reply = await Task.Run(() => handler(from, request, running.Token), stopping)
                .ConfigureAwait(false);
            return reply is { Length: > CallLimits.CallBytesMax }
                ? Fail(kind, from, $"the reply has more than {CallLimits.CallBytesMax} bytes")
                : reply;
        }
        catch (Exception stopped) when (
            stopped is OperationCanceledException or ObjectDisposedException)
        {
            return null;
        }
#pragma warning disable CA1031 // No request from another company may stop this node.
        catch (Exception failure)
#pragma warning restore CA1031
        {
            return Fail(kind, from, $"{failure.GetType().Name}: {failure.Message}");
        }
    }

    protected bool Handles(int kind) => _handlers.ContainsKey(kind);

    protected bool OutlastsMembership(int kind) => _outlastsMembership.GetValueOrDefault(kind);

    /// <summary>Sends a request to another company. Returns its reply, or null if that fails.
    /// </summary>
    protected virtual Task<byte[]?> SendAsync(
        CompanyId to, int kind, byte[] request, CancellationToken ct) =>
        Task.FromResult<byte[]?>(null);

    private byte[]? Fail(int kind, CompanyId company, string why)
    {
        if (_logs.TryTake())
        {
            LogFailed(log, kind, company, why);
        }

        return null;
    }

    [LoggerMessage(
        Level = LogLevel.Warning, Message = "A call of kind {Kind} with {Company} failed: {Why}")]
    private static partial void LogFailed(ILogger logger, int kind, CompanyId company, string why);
}
