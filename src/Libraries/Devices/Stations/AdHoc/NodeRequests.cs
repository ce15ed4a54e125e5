using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>Whether an EVSE is free for ad hoc charging.</summary>
/// <param name="Why">Why it is not; null if it is.</param>
/// <param name="LeaveBy">When it must be free again; null while nothing is reserved.</param>
public sealed record WalkInAnswer(string? Why, Timestamp? LeaveBy);

/// <summary>The node's response to a card.</summary>
/// <param name="Accepted">Present if the card may charge.</param>
/// <param name="Why">Why it may not.</param>
/// <param name="IsFinal">False if asking again can give another result.</param>
/// <param name="IsAnswered">False if the node did not respond, or could not decide.</param>
internal sealed record CardDecision(
    AuthorizeReply? Accepted, string? Why = null, bool IsFinal = true, bool IsAnswered = true);

/// <summary>The requests that a station sends for ad hoc charging, each with a timeout.</summary>
internal sealed class NodeRequests(DeviceLink link, string? reader = null)
{
    // The latest accepted cards, in memory only. The newest is last.
    private readonly List<(string Card, bool IsOnlineOnly)> _accepted = [];

    public LedgerClock Clock => link.Clock;

    /// <inheritdoc cref="Station.IsOnlineOnly"/>
    public bool? IsOnlineOnly(string card)
    {
        lock (_accepted)
        {
            int at = _accepted.FindLastIndex(
                each => each.Card.Equals(card, StringComparison.OrdinalIgnoreCase));
            return at < 0 ? null : _accepted[at].IsOnlineOnly;
        }
    }

    public Task WaitForConnectionAsync(CancellationToken ct) => link.WaitForConnectionAsync(ct);

    /// <summary>Returns null if there is no reply in time.</summary>
    public Task<Reply?> ReportAsync(ReportRequest report, CancellationToken ct) =>
        SendAsync(RequestOp.Report, report, ClientLimits.ReportTimeout, IsBeforeBoot, ct);

    public async Task<CardDecision> AuthorizeAsync(AuthorizeRequest request, CancellationToken ct)
    {
        request = request with { Reader = reader };
        if (AuthorizeRequest.Rules.WhyNot(request) is { } invalid)
        {
            return new CardDecision(null, invalid);
        }

        Reply? reply = await SendAsync(
            RequestOp.Authorize, request, ClientLimits.AuthorizeTimeout, IsBeforeBoot, ct)
            .ConfigureAwait(false);
        if (reply is null)
        {
            return new CardDecision(
                null, "the node did not respond", IsFinal: false, IsAnswered: false);
        }

        if (reply.Ok && reply.TryRead(out AuthorizeReply? accepted, out _)
            && accepted is { Authorization: not null } or { Secret: not null })
        {
            lock (_accepted)
            {
                _accepted.Add((request.Card, accepted.OnlineOnly == true));
                _accepted.RemoveRange(
                    0, Math.Max(0, _accepted.Count - ClientLimits.AcceptedCardsMax));
            }

            return new CardDecision(accepted);
        }

        return new CardDecision(
            null,
            reply.Why ?? $"the node returned {reply.Code}",
            IsFinal: reply.Code is ReplyCode.Unauthorized or ReplyCode.Invalid,
            IsAnswered: !IsUndecided(reply.Code));
    }

    /// <summary>Asks whether an EVSE is free. Without a reply, the station's own state decides.
    /// </summary>
    public async Task<WalkInAnswer> AskAsync(
        StartRequest request, TimeSpan timeout, CancellationToken ct)
    {
        // The station's latest status, or its boot request, may still be on its way to the node.
        Reply? reply = link.IsConnected && timeout > TimeSpan.Zero
            ? await SendAsync(
                RequestOp.Start, request, timeout,
                code => code is ReplyCode.NotFound or ReplyCode.Occupied or ReplyCode.Unavailable,
                ct).ConfigureAwait(false)
            : null;
        return reply switch
        {
            null or { Code: ReplyCode.Busy or ReplyCode.Internal } => new(null, null),
            { Ok: false } => new(reply.Why ?? reply.Code.ToString(), null),
            _ => new(null, reply.TryRead(out StartReply? start, out _) ? start.LeaveBy : null),
        };
    }

    private static bool IsUndecided(ReplyCode code) =>
        code is ReplyCode.Busy or ReplyCode.Unavailable or ReplyCode.Internal;

    // A request can overtake the boot request that names the station's EVSEs.
    private static bool IsBeforeBoot(ReplyCode code) => code == ReplyCode.NotFound;

    private async Task<Reply?> SendAsync<T>(
        RequestOp op, T body, TimeSpan timeout, Func<ReplyCode, bool> mayPass, CancellationToken ct)
        where T : class, IDeviceBody<T>
    {
        using CancellationTokenSource timer = new(timeout, Clock.Wall);
        using CancellationTokenSource limited =
            CancellationTokenSource.CreateLinkedTokenSource(ct, timer.Token);
        Reply? reply = null;
        try
        {
            reply = await RequestAsync(op, body, limited.Token).ConfigureAwait(false);
            for (int i = 0; i < ClientLimits.UnknownRetriesMax && mayPass(reply.Code); i++)
            {
                await Task.Delay(ClientLimits.UnknownRetry, Clock.Wall, limited.Token)
                    .ConfigureAwait(false);
                reply = await RequestAsync(op, body, limited.Token).ConfigureAwait(false);
            }
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            // The last reply stands, if there was one.
        }

        return reply;
    }

    /// <summary>An unknown EVSE is no decision until the node has taken the boot request, however
    /// long that takes.</summary>
    private async Task<Reply> RequestAsync<T>(RequestOp op, T body, CancellationToken ct)
        where T : class, IDeviceBody<T>
    {
        while (true)
        {
            bool hadBooted = link.HasBooted;
            Reply reply = await link.RequestAsync(op, body, ct).ConfigureAwait(false);
            if (!IsBeforeBoot(reply.Code) || (hadBooted && link.HasBooted))
            {
                return reply;
            }

            await Task.Delay(ClientLimits.UnknownRetry, Clock.Wall, ct).ConfigureAwait(false);
        }
    }
}
