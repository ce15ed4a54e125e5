using System.Buffers;
using System.IO.Pipelines;
using MQTTnet.Exceptions;
using MQTTnet.Protocol;

namespace Tomada.Node.Devices.Broker;

/// <summary>
/// Hands the MQTT library one packet after another, and a device's messages no faster than it may
/// send. What comes too early waits here up to a bound, then in the device's own network: the
/// connection is not read. Pings and acknowledgements overtake what waits, so that no client takes
/// a company that slows it for a dead one, and replies go on.
/// </summary>
/// <remarks>
/// The library has no rates. To wait in one of its handlers would hold back pings as well.
/// </remarks>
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

    /// <summary>Whether a packet may go on is known only by waiting.</summary>
    public override bool TryRead(out ReadResult result)
    {
        result = default;
        return false;
    }

    public override void AdvanceTo(SequencePosition consumed) => AdvanceTo(consumed, consumed);

    public override void AdvanceTo(SequencePosition consumed, SequencePosition examined)
    {
        // A packet of ours is whole, and the library takes whole ones at once.
        if (!_isLent)
        {
            inner.AdvanceTo(consumed, examined);
        }

        _isLent = false;
    }

    public override void CancelPendingRead() => inner.CancelPendingRead();

    /// <summary>While something is read into it, a pipe must not give its memory back.</summary>
    public override void Complete(Exception? exception = null)
    {
        if (_reading is null)
        {
            inner.Complete(exception);
        }
    }

    /// <summary>Ends what is still being read; the connection is over.</summary>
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

    /// <summary>Ends when the packet at the start may go on, by the rate of its device.</summary>
    private Task DueOf(ReadOnlySequence<byte> buffer)
    {
        long length = PacketHeader.LengthOf(buffer);
        bool isCounted = _rate is not null && length > 0 && length <= buffer.Length
            && PacketHeader.TypeOf(buffer.FirstSpan[0]) == MqttControlPacketType.Publish;
        TimeSpan wait = isCounted ? _rate!.Take() : TimeSpan.Zero;
        return wait == TimeSpan.Zero ? Task.CompletedTask : Task.Delay(wait, wall);
    }

    /// <summary>Until the next packet is due, reads on for pings, but not without bound.</summary>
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
