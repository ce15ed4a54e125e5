using System.Collections.Immutable;
using System.Threading.Channels;
using Tomada.Primitives;

namespace Tomada.Node.Peers;

/// <summary>
/// The way to other companies and back: the network, or nobody in a network of one.
/// </summary>
public interface IPeerChannel
{
    /// <summary>
    /// What members send, each in turn, and changes of who is reachable; one reader.
    /// </summary>
    ChannelReader<PeerEvent> Incoming { get; }

    /// <summary>Milliseconds to reachable members and back, where they are known.</summary>
    ImmutableSortedDictionary<CompanyId, int> RoundTripsMs =>
        ImmutableSortedDictionary<CompanyId, int>.Empty;

    /// <summary>Members that do not answer.</summary>
    ImmutableSortedSet<CompanyId> Silent => [];

    /// <summary>The last blocks that the connected nodes report.</summary>
    PeerHeights Heights => new(ImmutableSortedDictionary<CompanyId, long>.Empty, TimeSpan.MaxValue);

    /// <summary>Returns whether a connected member reports that it keeps all blocks.</summary>
    bool KeepsAllBlocks(CompanyId member) => false;

    /// <summary>
    /// Queues a message and returns at once; it may be lost, and is then sent again by its sender.
    /// </summary>
    /// <param name="to">A company, or all when null.</param>
    /// <param name="message">At most the transport's frame limit.</param>
    void Send(CompanyId? to, ReadOnlyMemory<byte> message);

    /// <summary>
    /// The same for messages that belong together: who receives them may step them together.
    /// </summary>
    void Send(CompanyId? to, IReadOnlyList<ReadOnlyMemory<byte>> messages)
    {
        foreach (ReadOnlyMemory<byte> message in messages)
        {
            Send(to, message);
        }
    }
}
