using System.Threading.Channels;

namespace Tomada.Devices;

/// <summary>The commands and events that a device has received but not yet processed.</summary>
internal sealed class LinkInbox
{
    private readonly Channel<Incoming> _queue =
        Channel.CreateBounded<Incoming>(ClientLimits.InboxMax);

    public ChannelReader<Incoming> Reader => _queue.Reader;

    /// <summary>
    /// Waits for room, but not forever: the MQTT client can neither disconnect nor reconnect during
    /// this call, and the reader may have stopped or may be waiting for a new connection.
    /// </summary>
    public async Task AddAsync(Incoming message, TimeProvider wall)
    {
        if (_queue.Writer.TryWrite(message))
        {
            return;
        }

        using CancellationTokenSource limit = new(ClientLimits.InboxWaitMax, wall);
        await _queue.Writer.WriteAsync(message, limit.Token).AsTask()
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
