using System.Security.Cryptography;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Fencing;
using Tomada.Node.Peers.Links;
using Tomada.Node.Peers.Transport;
using Tomada.Primitives;

namespace Tomada.Node.Peers.Authentication;

/// <summary>Runs the handshake over a stream and reports failures.</summary>
/// <param name="self">This company's signed record.</param>
/// <param name="keys">Its keys.</param>
/// <param name="invitation">The network's invitation secret.</param>
/// <param name="links">How the ledger knows the others.</param>
/// <param name="refusals">Counts and logs each rejection.</param>
/// <param name="fence">Rejects stale copies.</param>
/// <param name="keepsAllBlocks">Returns whether this node never prunes.</param>
internal sealed class HandshakeExchange(
    SignedMember self,
    NodeKeys keys,
    Invitation invitation,
    PeerLinks links,
    RejectionLog refusals,
    Fence fence,
    Func<bool> keepsAllBlocks)
{
    /// <summary>Returns the peer, or null if either side rejected the handshake.</summary>
    public async Task<SignedMember?> RunAsync(PeerStream stream, CancellationToken ended)
    {
        if (stream.FirstReleaseCompany is { } old)
        {
            refusals.TooOld(old, stream.Remote);
            return null;
        }

        using CancellationTokenSource inTime =
            CancellationTokenSource.CreateLinkedTokenSource(ended);
        inTime.CancelAfter(PeerLimits.HandshakeTimeout);
        Hello mine = new(
            Hello.CurrentVersion,
            invitation.Tag,
            links.Network,
            self,
            NewNonce());
        Handshake handshake = new(mine, stream.IsDialer, invitation, links.KnownAs);
        stream.OwnProgram = NodeProgram.Own with { KeepsAllBlocks = keepsAllBlocks() };
        byte[] claim = fence.OwnClaim;
        await stream.WriteAsync(mine, claim, inTime.Token).ConfigureAwait(false);
        if (await ExpectAsync<Hello>(stream, "?", inTime.Token).ConfigureAwait(false)
            is not { } theirs)
        {
            return null;
        }

        stream.Claimed = theirs.Member.Member.Company;
        string who = theirs.Member.Member.Company.Value;
        if (!await AcceptsAsync(handshake, theirs, stream, inTime.Token).ConfigureAwait(false))
        {
            return null;
        }

        Proof own = handshake.Prove(theirs, keys.SignIdentity);
        await stream.WriteAsync(own, fence.NewestClaimOf(theirs.Member.Member), inTime.Token)
            .ConfigureAwait(false);
        if (await ExpectAsync<Proof>(stream, who, inTime.Token).ConfigureAwait(false)
            is not { } proof)
        {
            return null;
        }

        if (handshake.JudgeProof(theirs, proof) is { } unproven)
        {
            await RefuseAsync(stream, who, unproven, inTime.Token).ConfigureAwait(false);
            return null;
        }

        return await AdmitsAsync(theirs.Member.Member, stream, claim, inTime.Token)
            .ConfigureAwait(false) ? theirs.Member : null;
    }

    /// <summary>Sends the peer the reason for closing the stream.</summary>
    public async Task RefuseAsync(
        PeerStream stream, string who, PeerRefusal reason, CancellationToken stop)
    {
        refusals.Handshake(who, reason);
        await stream.WriteAsync(new Refused(reason), stop).ConfigureAwait(false);
    }

    /// <summary>Checks the peer's hello, and reports why it is rejected.</summary>
    private async Task<bool> AcceptsAsync(
        Handshake handshake, Hello theirs, PeerStream stream, CancellationToken stop)
    {
        MemberRecord peer = theirs.Member.Member;
        if (handshake.Judge(theirs, stream.PresentedKey) is { } refusal)
        {
            // A shared seed list includes this node, so dialing itself is normal. A second node
            // with a copy of the keys has other nonces, and is reported.
            bool isSelf = refusal == PeerRefusal.Self;
            if (isSelf && stream.Run == Fence.RunOf(fence.Instance))
            {
                return false;
            }

            if (isSelf && peer.IdentityKey == self.Member.IdentityKey)
            {
                fence.MeetCopy(stream);
            }

            await RefuseAsync(stream, peer.Company.Value, refusal, stop).ConfigureAwait(false);
            return false;
        }

        if (stream.Program is not { Version: var version }
            || NodeProgram.IsNewer(NodeProgram.OldestVersion, version))
        {
            refusals.TooOld(peer.Company, stream.Remote);
            await stream.WriteAsync(new Refused(PeerRefusal.Version), stop).ConfigureAwait(false);
            return false;
        }

        return true;
    }

    /// <summary>Without a claim, this node only learns whether the peer accepts it.</summary>
    private async Task<bool> AdmitsAsync(
        MemberRecord peer, PeerStream stream, byte[] claim, CancellationToken stop)
    {
        if (claim.Length > 0)
        {
            return fence.Admits(peer, stream);
        }

        // A peer without a claim may be a restored copy too, which sends nothing.
        bool isAccepted = stream.Claim.IsEmpty;
        try
        {
            stream.Proven();
            isAccepted = isAccepted
                || await stream.ReadAsync(stop).ConfigureAwait(false) is not null;
        }
        catch (Exception broken) when (LinkRunner.IsBrokenStream(broken))
        {
            // A peer rejects a copy by ending the stream.
        }

        fence.Observe(peer.Company, stream, isAccepted);
        return false;
    }

    private Digest NewNonce() => new(
    [
        .. fence.Instance, .. RandomNumberGenerator.GetBytes(Digest.Size - fence.Instance.Length),
    ]);

    private async Task<T?> ExpectAsync<T>(PeerStream stream, string who, CancellationToken stop)
        where T : HandshakeMessage
    {
        HandshakeMessage? message = await stream.ReadHandshakeAsync(stop).ConfigureAwait(false);
        if (message is Refused refused)
        {
            refusals.ByPeer(who, refused.Reason);
        }
        else if (message is not T)
        {
            await RefuseAsync(stream, who, PeerRefusal.Malformed, stop).ConfigureAwait(false);
        }

        return message as T;
    }
}
