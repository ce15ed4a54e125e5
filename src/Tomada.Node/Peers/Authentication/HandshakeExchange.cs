using System.Security.Cryptography;
using Tomada.Ledger;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Links;
using Tomada.Node.Peers.Transport;
using Tomada.Primitives;

namespace Tomada.Node.Peers.Authentication;

/// <summary>The handshake over a stream, and its end when it fails.</summary>
/// <param name="self">This company's signed record.</param>
/// <param name="keys">Its keys.</param>
/// <param name="invitation">To the network.</param>
/// <param name="links">How the ledger knows the others.</param>
/// <param name="refusals">Told of each refusal.</param>
internal sealed class HandshakeExchange(
    SignedMember self, NodeKeys keys, Invitation invitation, PeerLinks links, RejectionLog refusals)
{
    /// <summary>Who is on the other side; null when it was refused, or refuses.</summary>
    public async Task<SignedMember?> RunAsync(PeerStream stream, CancellationToken ended)
    {
        using CancellationTokenSource inTime =
            CancellationTokenSource.CreateLinkedTokenSource(ended);
        inTime.CancelAfter(PeerLimits.HandshakeTimeout);
        Hello mine = new(
            Hello.CurrentVersion,
            invitation.Tag,
            links.Network,
            self,
            new Digest(RandomNumberGenerator.GetBytes(Digest.Size)));
        Handshake handshake = new(mine, stream.IsDialer, invitation, links.KnownAs);
        await stream.WriteAsync(mine, inTime.Token).ConfigureAwait(false);
        if (await ExpectAsync<Hello>(stream, "?", inTime.Token).ConfigureAwait(false)
            is not { } theirs)
        {
            return null;
        }

        stream.Claimed = theirs.Member.Member.Company;
        string who = theirs.Member.Member.Company.Value;
        if (handshake.Judge(theirs, stream.PresentedKey) is { } refusal)
        {
            await RefuseAsync(stream, who, refusal, inTime.Token).ConfigureAwait(false);
            return null;
        }

        await stream.WriteAsync(handshake.Prove(theirs, keys.SignIdentity), inTime.Token)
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

        return theirs.Member;
    }

    /// <summary>Tells the other side why the stream ends.</summary>
    public async Task RefuseAsync(
        PeerStream stream, string who, PeerRefusal reason, CancellationToken stop)
    {
        refusals.Handshake(who, reason);
        await stream.WriteAsync(new Refused(reason), stop).ConfigureAwait(false);
    }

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
