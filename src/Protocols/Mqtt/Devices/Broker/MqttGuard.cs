using System.IO.Pipelines;
using Microsoft.AspNetCore.Connections;
using Tomada.Common;

namespace Tomada.Node.Devices.Broker;

/// <summary>
/// Sits between the socket and the MQTT library. The library loops forever when a client closes in
/// the middle of a packet, accepts any announced length up to 256 MiB, and drops its own last
/// packets when it closes a connection.
/// </summary>
internal static class MqttGuard
{
    /// <summary>
    /// The library does not pass the connection to its handlers, but calls them in that
    /// connection's async flow.
    /// </summary>
    private static readonly AsyncLocal<PacedReader?> s_connection = new();

    /// <summary>Guards the connections of a listener; call it before UseMqtt.</summary>
    public static void UseMqttGuard(this IConnectionBuilder builder, TimeProvider wall) =>
        builder.Use(next => context => GuardAsync(next, context, wall));

    /// <summary>Closes a new connection if the process is short of open files.</summary>
    public static void UseFileBudget(this IConnectionBuilder builder) =>
        builder.Use(next => async context =>
        {
            if (!await ConnectionBudget.OfProcess.TryServeAsync(files: 1, () => next(context))
                .ConfigureAwait(false))
            {
                BrokerMetrics.Refused("open-files");
            }
        });

    /// <summary>
    /// Sets the rate at which the current connection is read. Call it from the login handler.
    /// </summary>
    public static void Pace(TokenBucket rate) => s_connection.Value!.Pace(rate);

    private static async Task GuardAsync(
        ConnectionDelegate next, ConnectionContext context, TimeProvider wall)
    {
        IDuplexPipe inner = context.Transport;
        PacedReader reader = new(new GuardedReader(inner.Input), wall);
        s_connection.Value = reader;
        context.Transport = new GuardedTransport(reader, new GuardedWriter(inner.Output));
        BrokerMetrics.Opened();
        try
        {
            await next(context).ConfigureAwait(false);
        }
        finally
        {
            await reader.DisposeAsync().ConfigureAwait(false);
            context.Transport = inner;
            BrokerMetrics.Closed();
        }
    }

    private sealed record GuardedTransport(PipeReader Input, PipeWriter Output) : IDuplexPipe;

    /// <summary>Keeps what has been written but not yet sent, such as a DISCONNECT.</summary>
    private sealed class GuardedWriter(PipeWriter inner) : PipeWriter
    {
        public override Memory<byte> GetMemory(int sizeHint = 0) => inner.GetMemory(sizeHint);

        public override Span<byte> GetSpan(int sizeHint = 0) => inner.GetSpan(sizeHint);

        public override void Advance(int bytes) => inner.Advance(bytes);

        public override ValueTask<FlushResult> WriteAsync(
            ReadOnlyMemory<byte> source, CancellationToken cancellationToken = default) =>
            inner.WriteAsync(source, cancellationToken);

        public override ValueTask<FlushResult> FlushAsync(
            CancellationToken cancellationToken = default) => inner.FlushAsync(cancellationToken);

        public override void CancelPendingFlush() => inner.CancelPendingFlush();

        public override void Complete(Exception? exception = null)
        {
            // The library passes the exception that ended its reading, and a pipe would then
            // discard its content. The listener completes the pipe when the library returns.
        }
    }

    /// <summary>Ends the connection where the library would not.</summary>
    private sealed class GuardedReader(PipeReader inner) : PipeReader
    {
        private int _limit = BrokerLimits.FirstPacketMax;
        private SequencePosition _start;
        private bool _ended;
        private bool _consumed = true;

        public override async ValueTask<ReadResult> ReadAsync(
            CancellationToken cancellationToken = default)
        {
            RequireProgress();
            return Check(await inner.ReadAsync(cancellationToken).ConfigureAwait(false));
        }

        public override bool TryRead(out ReadResult result)
        {
            RequireProgress();
            bool any = inner.TryRead(out result);
            if (any)
            {
                Check(result);
            }

            return any;
        }

        public override void AdvanceTo(SequencePosition consumed) => AdvanceTo(consumed, consumed);

        public override void AdvanceTo(SequencePosition consumed, SequencePosition examined)
        {
            _consumed = !consumed.Equals(_start);
            if (_consumed)
            {
                _limit = BrokerLimits.PacketMax;
            }

            inner.AdvanceTo(consumed, examined);
        }

        public override void CancelPendingRead() => inner.CancelPendingRead();

        public override void Complete(Exception? exception = null) => inner.Complete(exception);

        /// <summary>
        /// After the stream ends, a reader that consumed nothing would get the same bytes forever.
        /// </summary>
        private void RequireProgress()
        {
            if (_ended && !_consumed)
            {
                BrokerMetrics.Refused("half-packet");
                throw new ConnectionResetException("The client disconnected in the middle of a "
                    + "packet.");
            }
        }

        private ReadResult Check(ReadResult result)
        {
            _start = result.Buffer.Start;
            _ended = result.IsCompleted && !result.Buffer.IsEmpty;
            _consumed = false;
            if (PacketHeader.LengthOf(result.Buffer) > _limit)
            {
                BrokerMetrics.Refused("packet-too-large");
                throw new ConnectionAbortedException(
                    $"The packet exceeds the limit of {_limit} bytes.");
            }

            return result;
        }
    }
}
