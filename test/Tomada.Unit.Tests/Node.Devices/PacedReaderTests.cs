using System.Buffers;
using System.IO.Pipelines;
using Microsoft.Extensions.Time.Testing;
using Tomada.DeviceApi;
using Tomada.Node.Devices.Broker;

namespace Tomada.Node.Devices.Tests;

/// <summary>What is read of a device that never stops sending.</summary>
public class PacedReaderTests
{
    private static readonly byte[] s_publish = [0x30, 98, .. new byte[98]];

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Of_a_device_that_floods_no_more_is_read_than_the_bound()
    {
        FakeTimeProvider wall = new();
        Flood flood = new();
        await using PacedReader reader = new(flood, wall);
        reader.Pace(BrokerLimits.DeviceRate(wall));
        for (int i = 0; i < DeviceLimits.RateBurst; i++)
        {
            Take(reader, await reader.ReadAsync(Stop));
        }

        Assert.Equal(DeviceLimits.RateBurst, flood.Given);
        Task<ReadResult> next = reader.ReadAsync(Stop).AsTask();
        Assert.False(next.IsCompleted);
        int ahead = (BrokerLimits.ReadAheadMax / s_publish.Length) + 1;
        Assert.Equal(DeviceLimits.RateBurst + ahead, flood.Given);

        // One more may go on: one more is read.
        wall.Advance(TimeSpan.FromSeconds(1) / DeviceLimits.RatePerSecond);
        Take(reader, await next);
        next = reader.ReadAsync(Stop).AsTask();
        Assert.Equal(DeviceLimits.RateBurst + ahead + 1, flood.Given);
        wall.Advance(TimeSpan.FromSeconds(1));
        Take(reader, await next);
    }

    [Fact]
    public async Task What_was_sent_before_a_connection_ended_is_read_to_its_end()
    {
        FakeTimeProvider wall = new();
        Pipe pipe = new();
        await using PacedReader reader = new(pipe.Reader, wall);
        reader.Pace(BrokerLimits.DeviceRate(wall));
        const int Sent = DeviceLimits.RateBurst + 3;
        for (int i = 0; i < Sent; i++)
        {
            await pipe.Writer.WriteAsync(s_publish, Stop);
        }

        await pipe.Writer.CompleteAsync();
        for (int i = 0; i < Sent; i++)
        {
            Task<ReadResult> next = reader.ReadAsync(Stop).AsTask();
            Assert.Equal(i < DeviceLimits.RateBurst, next.IsCompleted);
            if (!next.IsCompleted)
            {
                wall.Advance(TimeSpan.FromSeconds(1) / DeviceLimits.RatePerSecond);
            }

            Take(reader, await next);
        }

        ReadResult end = await reader.ReadAsync(Stop);
        Assert.True(end.IsCompleted);
        Assert.True(end.Buffer.IsEmpty);
    }

    /// <summary>As the library does: one whole packet at a time.</summary>
    private static void Take(PacedReader reader, ReadResult result)
    {
        ReadOnlySequence<byte> packet = result.Buffer.Slice(0, s_publish.Length);
        Assert.Equal(s_publish, packet.ToArray());
        reader.AdvanceTo(packet.End);
    }

    /// <summary>There is always one more message.</summary>
    private sealed class Flood : PipeReader
    {
        public int Given { get; private set; }

        public override ValueTask<ReadResult> ReadAsync(
            CancellationToken cancellationToken = default)
        {
            Given++;
            return ValueTask.FromResult(new ReadResult(
                new ReadOnlySequence<byte>(s_publish), isCanceled: false, isCompleted: false));
        }

        public override bool TryRead(out ReadResult result) => throw new NotSupportedException();

        public override void AdvanceTo(SequencePosition consumed) => AdvanceTo(consumed, consumed);

        public override void AdvanceTo(SequencePosition consumed, SequencePosition examined) =>
            Assert.Equal(s_publish.Length, consumed.GetInteger());

        public override void CancelPendingRead()
        {
            // Nothing is ever pending.
        }

        public override void Complete(Exception? exception = null)
        {
            // Nothing is held.
        }
    }
}
