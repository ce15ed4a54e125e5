using System.Buffers;
using System.IO.Pipelines;
using MQTTnet.Exceptions;
using MQTTnet.Protocol;
using Tomada.Common;

namespace Tomada.Node.Devices.Broker;

/// <summary>
/// Passes packets to the MQTT library one at a time, no faster than the device's rate limit. Early
/// packets are buffered up to a limit, and then the socket is no longer read. Pings and
/// acknowledgements overtake buffered packets, so that a throttled client does not time out and
/// replies keep flowing.
/// </summary>
/// <remarks>The library has no rate limits, and waiting in one of its handlers would delay pings
/// too.</remarks>
internal sealed class PacedReader(PipeReader inner, TimeProvider wall)
    : PipeReader, IAsyncDisposable
{
    private readonly Queue<byte[]> _urgent = [];
    private readonly Queue<byte[]> _early = [];
    private TokenBucket? _rate;
    private int _earlyBytes;
    private Task? _due;
    private Task<ReadResult>? _reading;
    private bool _hasEnded;
    private bool _isLent;

    /// <summary>From now on messages are counted against this rate.</summary>
    public void Pace(TokenBucket rate) => _rate = rate;

    public override async ValueTask<ReadResult> ReadAsync(
        CancellationToken cancellationToken = default)
    {
        while (true)
        {
            if (_urgent.TryDequeue(out byte[]? urgent))
            {
                return Lend(urgent);
            }

            if (_early.Count == 0)
            {
                ReadResult result = await NextAsync(cancellationToken).ConfigureAwait(false);
                if (_rate is null && ConnectPacket.StartingAfresh(result.Buffer) is { } connect)
                {
                    inner.AdvanceTo(result.Buffer.GetPosition(connect.Length));
                    return Lend(connect);
                }

                _due = DueOf(result.Buffer);
                if (_due.IsCompleted)
                {
                    RequireQuietEnd(result.Buffer);
                    return result;
                }

                BrokerMetrics.Held();
                TakeIn(result);
                continue;
            }

            _due ??= DueOf(new ReadOnlySequence<byte>(_early.Peek()));
            if (_due.IsCompleted)
            {
                _due = null;
                byte[] next = _early.Dequeue();
                _earlyBytes -= next.Length;
                return Lend(next);
            }

            await WaitAsync(_due, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Always returns false, because releasing a packet may require waiting.</summary>
    public override bool TryRead(out ReadResult result)
    {
        result = default;
        return false;
    }

    public override void AdvanceTo(SequencePosition consumed) => AdvanceTo(consumed, consumed);

    public override void AdvanceTo(SequencePosition consumed, SequencePosition examined)
    {
        // Our packets are complete, and the library consumes complete packets at once.
        if (!_isLent)
        {
            inner.AdvanceTo(consumed, examined);
        }

        _isLent = false;
    }

    public override void CancelPendingRead() => inner.CancelPendingRead();

    /// <summary>A pipe must not release its memory while a read into it is pending.</summary>
    public override void Complete(Exception? exception = null)
    {
        if (_reading is null)
        {
            inner.Complete(exception);
        }
    }

    /// <summary>Cancels the pending read when the connection has ended.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_reading is { } reading)
        {
            inner.CancelPendingRead();
            await ((Task)reading).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await inner.CompleteAsync().ConfigureAwait(false);
        }
    }

    private async ValueTask<ReadResult> NextAsync(CancellationToken ct)
    {
        if (_reading is not { } reading)
        {
            return await inner.ReadAsync(ct).ConfigureAwait(false);
        }

        ReadResult result = await reading.WaitAsync(ct).ConfigureAwait(false);
        _reading = null;
        return result;
    }

    /// <summary>Completes when the device's rate limit allows the first packet.</summary>
    private Task DueOf(ReadOnlySequence<byte> buffer)
    {
        long length = PacketHeader.LengthOf(buffer);
        bool isCounted = _rate is not null && length > 0 && length <= buffer.Length
            && PacketHeader.TypeOf(buffer.FirstSpan[0]) == MqttControlPacketType.Publish;
        TimeSpan wait = isCounted ? _rate!.Take() : TimeSpan.Zero;
        return wait == TimeSpan.Zero ? Task.CompletedTask : Task.Delay(wait, wall);
    }

    /// <summary>Keeps reading for pings, up to a limit, until the next packet is due.</summary>
    private async Task WaitAsync(Task due, CancellationToken ct)
    {
        if (_hasEnded || _earlyBytes >= BrokerLimits.ReadAheadMax)
        {
            await due.WaitAsync(ct).ConfigureAwait(false);
            return;
        }

        _reading ??= inner.ReadAsync(CancellationToken.None).AsTask();
        await Task.WhenAny(due, _reading).WaitAsync(ct).ConfigureAwait(false);
        if (_reading.IsCompleted)
        {
            ReadResult result = await _reading.ConfigureAwait(false);
            _reading = null;
            TakeIn(result);
        }
    }

    /// <summary>Copies whole packets out of the connection's buffer, as far as there is room.
    /// </summary>
    private void TakeIn(ReadResult result)
    {
        ReadOnlySequence<byte> rest = result.Buffer;
        bool isWhole = true;
        while (isWhole && _earlyBytes < BrokerLimits.ReadAheadMax)
        {
            long length = PacketHeader.LengthOf(rest);
            isWhole = length > 0 && length <= Math.Min(rest.Length, BrokerLimits.PacketMax);
            if (isWhole)
            {
                Keep(rest.Slice(0, length).ToArray());
                rest = rest.Slice(length);
            }
        }

        _hasEnded = result.IsCompleted;
        inner.AdvanceTo(rest.Start, isWhole ? rest.Start : result.Buffer.End);
    }

    private void Keep(byte[] packet)
    {
        if (PacketHeader.TypeOf(packet[0])
            is MqttControlPacketType.PingReq or MqttControlPacketType.PubAck
            or MqttControlPacketType.PubRel)
        {
            _urgent.Enqueue(packet);
            return;
        }

        _early.Enqueue(packet);
        _earlyBytes += packet.Length;
    }

    private ReadResult Lend(byte[] packet)
    {
        ReadOnlySequence<byte> whole = new(packet);
        RequireQuietEnd(whole);
        _isLent = true;
        return new ReadResult(whole, isCanceled: false, isCompleted: false);
    }

    private static void RequireQuietEnd(ReadOnlySequence<byte> next)
    {
        if (DisconnectPacket.WantsWill(next))
        {
            throw new MqttCommunicationException("The device disconnected and requested its will "
                + "message.");
        }
    }
}
