using Tomada.DeviceApi;
using Tomada.Node.Common.Work;
using Tomada.Node.Roaming;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Node.Handlers.Stations;

/// <summary>Waits for a station's result of a start or a stop. PENDING extends the wait.</summary>
internal sealed class AwaitedAck(EvseId evse, TimeProvider wall)
{
    private readonly TaskCompletionSource _received =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly TaskCompletionSource<Reply> _result =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    public void Take(Reply ack)
    {
        if (ack.Code != ReplyCode.Pending)
        {
            _result.TrySetResult(ack);
        }

        _received.TrySetResult();
    }

    public async Task<OrderResult> WaitAsync(CancellationToken ct)
    {
        using TimeLimit first = new(CpoLimits.AckTimeout, wall, ct);
        using TimeLimit last = new(CpoLimits.ResultTimeout, wall, ct);
        try
        {
            await _received.Task.WaitAsync(first.Token);
            return await _result.Task.WaitAsync(last.Token) switch
            {
                { Code: ReplyCode.Ok } => OrderResult.Done,
                { Reason: Reply.Unconfirmed } => Unanswered(),
                var ack => OrderResult.Rejected(
                    ack.Code is ReplyCode.Unknown ? ReplyCode.Internal : ack.Code,
                    $"the station rejected the command: {ack.Why}"),
            };
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return Unanswered();
        }
    }

    private OrderResult Unanswered() =>
        OrderResult.Unanswered($"the station of {evse} did not respond");
}
