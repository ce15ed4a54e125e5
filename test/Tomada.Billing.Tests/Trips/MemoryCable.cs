using System.Threading.Channels;
using Tomada.Devices;

namespace Tomada.Billing.Tests.Trips;

/// <summary>One end of a charging cable without a socket.</summary>
internal sealed class MemoryCable(
    Traffic traffic, string link, ChannelReader<CableLine> input, ChannelWriter<CableLine> output)
    : IPlug
{
    public bool IsPast => false;

    /// <summary>Plugs a cable into an EVSE, and returns the car's end.</summary>
    public static MemoryCable PlugInto(MemoryPlugs evse, Traffic traffic)
    {
        Channel<CableLine> toCar = Channel.CreateUnbounded<CableLine>();
        Channel<CableLine> toStation = Channel.CreateUnbounded<CableLine>();
        evse.PutIn(new MemoryCable(traffic, "cable to a car", toStation, toCar));
        return new MemoryCable(traffic, "cable from a car", toCar, toStation);
    }

    public Task SendAsync(CableLine line, CancellationToken ct)
    {
        ct.ThrowIfCancellationRequested();
        _ = DeliverAsync(() => output.TryWrite(line));
        return Task.CompletedTask;
    }

    public async Task<CableLine?> ReadAsync(CancellationToken ct) =>
        await input.WaitToReadAsync(ct) ? await input.ReadAsync(ct) : null;

    public ValueTask DisposeAsync()
    {
        _ = DeliverAsync(() => output.TryComplete());
        return ValueTask.CompletedTask;
    }

    private async Task DeliverAsync(Action arrive)
    {
        await traffic.CarryAsync(link);
        arrive();
    }
}
