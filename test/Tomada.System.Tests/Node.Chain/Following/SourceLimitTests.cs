using System.IO.Pipelines;
using System.Net;
using Microsoft.AspNetCore.Http;
using Tomada.Node.Chain.Tests.Recovery;
using Tomada.Node.Following;
using Tomada.Node.PublicApi.Following;
using Tomada.Node.PublicApi.Http;
using Tomada.Replication;

namespace Tomada.Node.Chain.Tests.Following;

/// <summary>Clients that read slowly cannot fill a source's memory.</summary>
public sealed class SourceLimitTests
{
    [Fact]
    public async Task An_address_has_only_a_few_unread_snapshot_responses()
    {
        using TempDirectory directory = new();
        await using LoneNode member = new(directory.Path);
        member.Start(long.MaxValue);
        using LongReads reads = new();
        FollowEndpoints source = new(
            member.Desk, member.Published, member.Store, reads, new(), TimeProvider.System,
            Members.Stop);
        Pipe[] unread =
        [
            .. Enumerable.Range(0, FollowLimits.SnapshotResponsesPerAddressMax)
                .Select(_ => new Pipe(new(pauseWriterThreshold: 1, resumeWriterThreshold: 1))),
        ];
        Task[] sending = [.. unread.Select(x => GetAsync(x.Writer.AsStream(), IPAddress.Loopback))];

        await Assert.ThrowsAsync<ApiProblemException>(
            () => GetAsync(Stream.Null, IPAddress.Loopback));
        await GetAsync(Stream.Null, IPAddress.IPv6Loopback);
        Array.ForEach(unread, each => each.Reader.Complete());
        await Task.WhenAll(sending);
        await GetAsync(Stream.Null, IPAddress.Loopback);

        Task GetAsync(Stream body, IPAddress client) => source.SyncAsync(
            new DefaultHttpContext
            {
                Connection = { RemoteIpAddress = client },
                Response = { Body = body },
            },
            new SyncMessage.SnapshotAsked());
    }
}
