using Tomada.Node.Peers;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Node.Chain;

/// <summary>
/// Transactions that were taken in together travel together: a frame for each would cost a peer
/// more than the transaction does.
/// </summary>
internal static class GossipBundle
{
    /// <summary>
    /// Sends them together: a peer that got a vote without the next would write, and answer, twice.
    /// </summary>
    public static void Send(List<ReplicatorOutput> outputs, IPeerChannel peers)
    {
        List<OutgoingMessage> messages = [];
        foreach (ReplicatorOutput output in outputs)
        {
            messages.AddRange(output.Send.AsSpan());
        }

        if (messages.Exists(each => each.Message is PeerMessage.Gossip))
        {
            messages = [.. Of(messages)];
        }

        while (messages.Count > 0)
        {
            CompanyId? to = messages[0].To;
            List<ReadOnlyMemory<byte>> together = [];
            foreach (OutgoingMessage each in messages)
            {
                if (each.To == to)
                {
                    together.Add(PeerMessage.Codec.Encode(each.Message));
                }
            }

            messages.RemoveAll(each => each.To == to);
            peers.Send(to, together);
        }
    }

    /// <summary>
    /// The same messages, with what is gossiped to all in as few of them as may be, at the end.
    /// </summary>
    public static IEnumerable<OutgoingMessage> Of(IEnumerable<OutgoingMessage> messages)
    {
        List<byte[]> gossiped = [];
        foreach (OutgoingMessage message in messages)
        {
            if (message is { To: null, Message: PeerMessage.Gossip gossip })
            {
                gossiped.AddRange(gossip.Transactions);
            }
            else
            {
                yield return message;
            }
        }

        foreach (byte[][] chunk in gossiped.Chunk(ReplicationLimits.GossipTransactionsMax))
        {
            yield return new OutgoingMessage(null, new PeerMessage.Gossip([.. chunk]));
        }
    }
}
