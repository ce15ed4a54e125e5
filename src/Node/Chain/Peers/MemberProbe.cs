using System.Net;
using System.Security.Cryptography;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Authentication;
using Tomada.Node.Peers.Discovery;
using Tomada.Node.Peers.Fencing;
using Tomada.Node.Peers.Links;
using Tomada.Node.Peers.Transport;
using Tomada.Primitives;

namespace Tomada.Node.Peers;

/// <summary>What the other members know about a company's node.</summary>
/// <param name="Members">The members that responded.</param>
/// <param name="Original">Whether that node is running.</param>
/// <param name="HasNewer">Whether a copy has run after the one that asked.</param>
internal sealed record MemberReport(CompanyId[] Members, Original Original, bool HasNewer);

/// <summary>How a node identified itself, and why it cannot be a peer; null if it can.</summary>
internal sealed record Greeting(Hello Hello, PeerRefusal? Refusal);

/// <summary>
/// Asks the members for the newest mark of a company's node, which rises while that node runs. It
/// leaves each handshake before its own proof, so it neither displaces nor alarms anyone.
/// </summary>
internal static class MemberProbe
{
    /// <summary>Lists the seeds, the remembered members and the node's own address.</summary>
    public static HostPort[] ListAddresses(NodeConfig config, Func<string, byte[]?> readMeta) =>
    [
        .. config.Seeds ?? [],
        config.Advertised ?? HostPort.Of(HttpServer.LocalOf(config.Peer.Listen)),
        .. KnownEndPoint.Read(readMeta).Select(each => each.Address),
    ];

    /// <param name="directory">Has the company's keys.</param>
    /// <param name="config">Its settings.</param>
    /// <param name="addresses">Where to ask.</param>
    /// <param name="own">The mark of a stopped directory, if it may be the newest copy.</param>
    /// <param name="wall">The wall clock.</param>
    /// <param name="stop">Cancels the requests.</param>
    public static async Task<MemberReport> AskAsync(
        string directory, NodeConfig config, HostPort[] addresses, InstanceMark? own,
        TimeProvider wall, CancellationToken stop)
    {
        using NodeKeys keys = NodeKeys.LoadFolder(Path.Combine(directory, "keys"));
        Reply?[] first = await AskAllAsync();
        Reply[] replies = [.. first.OfType<Reply>()];
        CompanyId[] members =
            [.. replies.Select(x => x.Company).Except([config.Company]).OrderBy(x => x.Value)];
        bool hasNewer = replies.Any(x => x.Mark is { } mark && own?.IsOlderThan(mark) == true);
        if (replies.Any(each => each.Company == config.Company))
        {
            return new(members, Original.Running, hasNewer);
        }

        if (replies.All(each => each.Mark is null))
        {
            return new(members, Original.Unknown, hasNewer);
        }

        if (own is not null && !hasNewer)
        {
            return new(members, Original.Gone, hasNewer);
        }

        await Task.Delay(PeerLimits.InstancePeriod + (2 * PeerLimits.AlivePeriod), wall, stop);
        bool?[] hasRisen =
        [
            .. first.Zip(
                await AskAllAsync(),
                (one, next) => next?.Mark is { } mark ? one?.Mark?.IsOlderThan(mark) : null),
        ];
        Original otherwise = hasRisen.Contains(false) ? Original.Gone : Original.Unknown;
        return new(members, hasRisen.Contains(true) ? Original.Running : otherwise, hasNewer);

        Task<Reply?[]> AskAllAsync() =>
            Task.WhenAll(addresses.Select(each => DialAsync(
                each, keys, (stream, ended) => ReadAsync(stream, config, keys, ended), wall,
                stop)));
    }

    /// <summary>Returns the greeting of each node that responds.</summary>
    public static async Task<Greeting[]> GreetAsync(
        HostPort[] addresses, NodeConfig config, NodeKeys keys, TimeProvider wall,
        CancellationToken stop)
    {
        Invitation invitation = new(config.Network);
        SignedMember self = keys.SignedMember(config.Company, config.Name);
        Greeting?[] greetings = await Task.WhenAll(addresses.Select(each => DialAsync(
            each, keys, (stream, ended) => GreetAsync(stream, self, invitation, ended), wall,
            stop)));
        return [.. greetings.OfType<Greeting>()];
    }

    private static async Task<T?> DialAsync<T>(
        HostPort address, NodeKeys keys, Func<PeerStream, CancellationToken, Task<T?>> read,
        TimeProvider wall, CancellationToken stop)
        where T : class
    {
        T? reply = null;
        using CancellationTokenSource limit = new(2 * PeerLimits.HandshakeTimeout, wall);
        using CancellationTokenRegistration linked = stop.Register(limit.Cancel);
        IPEndPoint[] resolved = [];
        if (address.Port > 0)
        {
            await TryAsync(async () =>
                resolved = await address.ResolveAsync(PeerLimits.ResolveTimeout, stop));
        }

        foreach (IPEndPoint at in resolved.Take(PeerLimits.AddressesPerNameMax))
        {
            await TryAsync(() => PeerDialer.DialAsync(
                at, keys, async (stream, ended) => reply = await read(stream, ended), limit.Token,
                url: address.Url));
            if (reply is not null)
            {
                break;
            }
        }

        return reply;

        async Task TryAsync(Func<Task> step)
        {
            try
            {
                await step();
            }
            catch (Exception broken) when (LinkRunner.IsBrokenStream(broken))
            {
                stop.ThrowIfCancellationRequested();
            }
        }
    }

    private static async Task<Reply?> ReadAsync(
        PeerStream stream, NodeConfig config, NodeKeys keys, CancellationToken stop)
    {
        if (stream.PresentedKey == keys.TlsKeyHash)
        {
            return new(config.Company, null);
        }

        Invitation invitation = new(config.Network);
        SignedMember self = keys.SignedMember(config.Company, config.Name);
        if (await GreetAsync(stream, self, invitation, stop) is not { Refusal: null } greeting)
        {
            return null;
        }

        return new(
            greeting.Hello.Member.Member.Company,
            InstanceClaim.Read(stream.OwnClaim, keys.IdentityKey, invitation.Tag)?.Mark);
    }

    private static async Task<Greeting?> GreetAsync(
        PeerStream stream, SignedMember self, Invitation invitation, CancellationToken stop)
    {
        Hello mine = new(
            Hello.CurrentVersion, invitation.Tag, null, self,
            new Digest(RandomNumberGenerator.GetBytes(Digest.Size)));
        Handshake handshake = new(mine, isDialer: true, invitation, _ => Acquaintance.Stranger);
        await stream.WriteAsync(mine, stop);
        if (await stream.ReadHandshakeAsync(stop) is not Hello theirs)
        {
            return null;
        }

        if (handshake.Judge(theirs, stream.PresentedKey) is { } refusal)
        {
            return new(theirs, refusal);
        }

        if (await stream.ReadHandshakeAsync(stop) is not Proof proof
            || handshake.JudgeProof(theirs, proof) is not null)
        {
            return new(theirs, PeerRefusal.Proof);
        }

        // This is the only way to end a handshake that the peer does not log as a fault.
        await stream.WriteAsync(new Refused(PeerRefusal.Duplicate), stop);
        return new(theirs, null);
    }

    private sealed record Reply(CompanyId Company, InstanceMark? Mark);
}
