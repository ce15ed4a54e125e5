using Tomada.DeviceApi;
using Tomada.Devices;
using Tomada.Primitives;

namespace Tomada.Node.Devices.Tests;

public class RemoteStartsTests
{
    [Theory]
    [InlineData(RemoteResult.Accepted, RemoteResult.Accepted)]
    [InlineData(RemoteResult.Unknown, RemoteResult.Unknown)]
    [InlineData(RemoteResult.NotConnected, RemoteResult.Rejected)]
    public async Task A_duplicate_start_is_sent_only_after_a_failure(
        RemoteResult first, RemoteResult repeated)
    {
        TaskCompletionSource<RemoteResult> response = new();
        Task<RemoteResult> rejection = Task.FromResult(RemoteResult.Rejected);
        int sent = 0;
        RemoteControl remote = new(_ => sent++ == 0 ? response.Task : rejection, _ => rejection);
        StartCommand start = new(EvseId.Parse("br-bbb/dc-1"), Authorization: Digest.Of([1]));
        RemoteStarts starts = new();

        Task<RemoteResult[]> both =
            Task.WhenAll(starts.SendOnceAsync(remote, start), starts.SendOnceAsync(remote, start));
        response.SetResult(first);

        Assert.Equal([first, first], await both);
        Assert.Equal(repeated, await starts.SendOnceAsync(remote, start));
        Assert.Equal(
            RemoteResult.Rejected,
            await starts.SendOnceAsync(remote, start with { Authorization = Digest.Of([2]) }));
    }
}
