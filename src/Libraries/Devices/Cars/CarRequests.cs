using Tomada.DeviceApi;

namespace Tomada.Devices;

/// <summary>What a car asks of its company.</summary>
internal sealed class CarRequests(DeviceLink link, string name, IProgress<CarEvent> progress)
{
    public Task<Reply> AskAsync(
        OpenRequest open, CancellationToken ct, Action? pending = null) =>
        open switch
        {
            { Charge: { } charge } => AskAsync(RequestOp.Charge, charge, ct, pending, open.Id),
            { Replaces: { } replaced } => AskAsync(
                RequestOp.Replace,
                new ReplaceRequest(
                    replaced, open.Request.Legs, open.Request.DecideWithinMs,
                    open.Request.Journey, open.Request.Wait, open.Request.Priority,
                    open.ReplacedLeg, open.Request.UntilFull),
                ct, pending, open.Id),
            _ => AskAsync(RequestOp.Reserve, open.Request, ct, pending, open.Id),
        };

    /// <summary>Told BUSY and when to come back, it comes back: with the same id.</summary>
    public async Task<Reply> AskAsync<T>(
        RequestOp op,
        T body,
        CancellationToken ct,
        Action? pending = null,
        MessageId? asked = null)
        where T : class, IDeviceBody<T>
    {
        MessageId id = asked ?? link.NewId();
        for (int retries = 0; ; retries++)
        {
            Reply reply =
                await link.RequestAsync(op, body, ct, pending, id).ConfigureAwait(false);
            if (reply is not { Code: ReplyCode.Busy, RetryAfterMs: { } afterMs }
                || retries == ClientLimits.BusyRetriesMax)
            {
                return reply;
            }

            progress.Report(new CarEvent.Waiting(name, reply.Why ?? "busy", afterMs));
            await Task.Delay(TimeSpan.FromMilliseconds(afterMs, 0), link.Clock.Wall, ct)
                .ConfigureAwait(false);
        }
    }
}
