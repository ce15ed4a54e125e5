using System.Collections.Concurrent;
using System.Threading.Channels;
using Tomada.Common;

namespace Tomada.Node.Devices.Broker;

/// <summary>
/// Passes on what devices said over a foreign broker, and no more of one device than it may say.
/// The device cannot be slowed from here, since its broker has acknowledged the message: it waits,
/// up to a bound, and other devices do not.
/// </summary>
internal sealed class PacedArrivals(ChannelWriter<Received> arrivals, TimeProvider wall)
    : ChannelWriter<Received>
{
    private readonly ConcurrentDictionary<string, Line> _lines = new(StringComparer.Ordinal);

    public override ValueTask<bool> WaitToWriteAsync(
        CancellationToken cancellationToken = default) =>
        arrivals.WaitToWriteAsync(cancellationToken);

    /// <summary>False when the desks are behind; what exceeds the bound is dropped and counted.
    /// </summary>
    public override bool TryWrite(Received item)
    {
        Line line =
            _lines.GetOrAdd(item.From.User, _ => new Line(BrokerLimits.DeviceRate(wall)));
        lock (line.Waiting)
        {
            if (line.Waiting.Count == 0 && line.Rate.TryTake())
            {
                bool isTaken = arrivals.TryWrite(item);
                if (!isTaken)
                {
                    // The device is not too fast because the desks are behind.
                    line.Rate.Return();
                }

                return isTaken;
            }

            if (line.Waiting.Count >= BrokerLimits.EarlyMax)
            {
                BrokerMetrics.Refused("rate");
                return true;
            }

            line.Waiting.Enqueue(item);
            if (line.Waiting.Count == 1)
            {
                BrokerMetrics.Held();
                _ = ReleaseAsync(line, item);
            }

            return true;
        }
    }

    /// <summary>Ends when nothing waits any more. The first stays in line until it has gone on, so
    /// that none overtakes it.</summary>
    private async Task ReleaseAsync(Line line, Received first)
    {
        Received? next = first;
        while (next is not null)
        {
            await Task.Delay(line.Rate.Take(), wall).ConfigureAwait(false);
            try
            {
                await arrivals.WriteAsync(next).ConfigureAwait(false);
            }
            catch (ChannelClosedException)
            {
                // The node ends. What had to be kept is on disk.
                return;
            }

            lock (line.Waiting)
            {
                line.Waiting.Dequeue();
                line.Waiting.TryPeek(out next);
            }
        }
    }

    private sealed record Line(TokenBucket Rate)
    {
        public Queue<Received> Waiting { get; } = [];
    }
}
