using System.Collections.Concurrent;
using Tomada.Common;
using Tomada.Node.Peers.Links;
using Tomada.Primitives;

namespace Tomada.Node.Peers.Calls;

/// <summary>Carries calls over the links to other members.</summary>
internal sealed class PeerCalls(
    CompanyId self, PeerLinks links, TimeProvider wall, ILogger log, CancellationToken stopping)
    : LocalCalls(self, wall, log, stopping)
{
    // By company and not by link, so that reconnecting gains nothing. By kind too, so that a burst
    // of one kind leaves room for the others.
    private readonly ConcurrentDictionary<(CompanyId From, int Kind), Allowance> _allowances = [];

    /// <summary>Takes a received frame. It never waits, because consensus shares the link.
    /// </summary>
    public void Receive(PeerLink link, ReadOnlyMemory<byte> bytes)
    {
        CallFrame frame = CallFrame.Read(bytes);
        if (frame.Part != CallPart.Request)
        {
            link.Awaited.Complete(
                frame.Id, frame.Part == CallPart.Reply ? frame.Content.ToArray() : null);
            return;
        }

        if (!links.MayCall(link, OutlastsMembership(frame.Kind)) || !Handles(frame.Kind))
        {
            PeerMetrics.FrameRefused("call");
            Reply(link, frame, null);
            return;
        }

        Allowance allowance =
            _allowances.GetOrAdd((link.Company, frame.Kind), _ => new Allowance(Wall));
        if (!allowance.TryTake(frame.Content.Length))
        {
            PeerMetrics.FrameRefused("call-rate");
            Reply(link, frame, null);
            return;
        }

        _ = ServeAsync(link, frame, allowance);
    }

    protected override async Task<byte[]?> SendAsync(
        CompanyId to, int kind, byte[] request, CancellationToken ct)
    {
        if (links.LinkOf(to) is not { } link || !links.MayCall(link, OutlastsMembership(kind)))
        {
            return null;
        }

        if (link.Awaited.TryAdd(out long id) is not { } reply)
        {
            return null;
        }

        try
        {
            byte[] frame = new CallFrame(CallPart.Request, id, kind, request).ToBytes();
            return link.Queue.TryEnqueueCall(frame)
                ? await reply.WaitAsync(ct).ConfigureAwait(false)
                : null;
        }
        finally
        {
            link.Awaited.Complete(id, null);
        }
    }

    private static void Reply(PeerLink link, CallFrame request, byte[]? reply) =>
        link.Queue.TryEnqueueCall(
            new CallFrame(
                reply is null ? CallPart.Failure : CallPart.Reply, request.Id, request.Kind, reply)
            .ToBytes());

    private async Task ServeAsync(PeerLink link, CallFrame request, Allowance allowance)
    {
        byte[]? reply =
            await RunAsync(link.Company, request.Kind, request.Content).ConfigureAwait(false);
        allowance.Return(request.Content.Length);
        Reply(link, request, reply);
    }

    /// <summary>Limits the calls of one kind from one company.</summary>
    private sealed class Allowance(TimeProvider wall)
    {
        private readonly Lock _gate = new();
        private readonly TokenBucket _rate =
            new(CallLimits.CallsPerSecondMax, CallLimits.CallsPerSecondMax, wall);

        private int _running;
        private int _bytes;

        public bool TryTake(int bytes)
        {
            lock (_gate)
            {
                if (_running >= CallLimits.RunningMax
                    || _bytes + bytes > CallLimits.RunningBytesMax
                    || !_rate.TryTake())
                {
                    return false;
                }

                _running++;
                _bytes += bytes;
                return true;
            }
        }

        public void Return(int bytes)
        {
            lock (_gate)
            {
                _running--;
                _bytes -= bytes;
            }
        }
    }
}
