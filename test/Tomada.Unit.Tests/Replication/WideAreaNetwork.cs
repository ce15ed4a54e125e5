using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Simulation.Cluster;
using Tomada.Simulation.Consensus;

namespace Tomada.Replication.Tests;

/// <summary>
/// Replicators in virtual time, on links with a delay. Each member has one uplink, which its peers
/// share in turns. Links keep the order and lose nothing, like TCP. Work takes no time.
/// </summary>
internal sealed class WideAreaNetwork
{
    private const int TickMs = 50;
    private const int PacketBytes = 1_500;

    private readonly PriorityQueue<Action, (long Us, long Order)> _events = new();
    private readonly Node[] _nodes;
    private readonly Func<int, int, int> _roundTripMs;
    private long _nowUs = 1_000_000;
    private long _order;

    public WideAreaNetwork(int members, int roundTripMs, int uplinkMbits)
        : this(members, (_, _) => roundTripMs, uplinkMbits)
    {
    }

    public WideAreaNetwork(int members, Func<int, int, int> roundTripMs, int uplinkMbits)
    {
        (_roundTripMs, UplinkMbits) = (roundTripMs, uplinkMbits);
        Genesis genesis = ClusterCompanies.Found(members, simulated: false);
        _nodes = [.. Enumerable.Range(0, members).Select(i => new Node(i, genesis))];
        foreach (Node node in _nodes)
        {
            CarryOut(node, node.Replicator.Start([], [], NowMs, Now));
        }

        Connect();
        Tick();
        Pass(2_000);
    }

    public int UplinkMbits { get; set; }

    public long NowMs => _nowUs / 1_000;

    public Timestamp Now => new(ClusterCompanies.Epoch.UnixMs + NowMs);

    /// <summary>Everything that was sent, once per broadcast.</summary>
    public List<PeerMessage> Sent { get; } = [];

    /// <summary>Called with the member that has appended a block.</summary>
    public Action<int, AppendedBlock> Appended { get; set; } = (_, _) => { };

    public LedgerState StateOf(int member) => _nodes[member].Replicator.State;

    public List<AppendedBlock> BlocksOf(int member) => _nodes[member].Blocks;

    /// <summary>Submits a member's transactions together, as the next event.</summary>
    public TransactionId Submit(int member, params IEnumerable<Body> bodies)
    {
        Node node = _nodes[member];
        ImmutableArray<SignedTransaction> signed = SignedTransaction.SignTogether(
            [
                .. bodies.Select(body => new UnsignedTransaction(new Transaction(
                    node.Replicator.State.Network, node.Company, 0, ++node.Number,
                    Now.Plus(TimeSpan.FromMinutes(1)), body))),
            ],
            ClusterCompanies.IdentityOf(node.Company));
        After(0, () => Step(node, new ReplicatorInput.Submitted(signed)));
        return signed[^1].Id;
    }

    /// <summary>Submits, and returns the time until the member has appended the block.</summary>
    public long Decide(int member, Body body)
    {
        TransactionId id = Submit(member, body);
        return Until(() => _nodes[member].Decided.Contains(id));
    }

    /// <summary>Stops members. The others notice at once, as after a killed process.</summary>
    public void Kill(params int[] members)
    {
        Array.ForEach(members, member => _nodes[member].IsUp = false);
        Connect();
    }

    public void Pass(long ms)
    {
        bool isOver = false;
        After(ms * 1_000, () => isOver = true);
        Until(() => isOver);
    }

    /// <summary>Runs until the condition holds, and returns the milliseconds that passed.</summary>
    public long Until(Func<bool> isDone)
    {
        long startMs = NowMs;
        while (!isDone() && _events.TryDequeue(out Action? happen, out (long Us, long) at))
        {
            _nowUs = at.Us;
            Xunit.Assert.True(NowMs - startMs <= 70_000, "The network is stuck.");
            happen();
        }

        return NowMs - startMs;
    }

    private void After(long us, Action happen) => _events.Enqueue(happen, (_nowUs + us, _order++));

    private void Connect()
    {
        Node[] up = [.. _nodes.Where(each => each.IsUp)];
        foreach (Node node in up)
        {
            ImmutableSortedDictionary<CompanyId, int> trips = up.Where(each => each != node)
                .ToImmutableSortedDictionary(
                    each => each.Company, each => _roundTripMs(node.Index, each.Index));
            Step(node, new ReplicatorInput.PeersReachable([.. trips.Keys]));
            Step(node, new ReplicatorInput.RoundTrips(trips));
        }
    }

    private void Tick()
    {
        Array.ForEach(_nodes, node => Step(node, null));
        After(TickMs * 1_000, Tick);
    }

    /// <summary>Steps as the node's loop does: a tick, and then the input.</summary>
    private void Step(Node node, ReplicatorInput? input)
    {
        if (!node.IsUp)
        {
            return;
        }

        CarryOut(node, node.Replicator.Step(new ReplicatorInput.Tick(NowMs, Now)));
        if (input is not null)
        {
            CarryOut(node, node.Replicator.Step(input));
        }
    }

    private void CarryOut(Node node, ReplicatorOutput output)
    {
        foreach (OutgoingMessage message in output.Send)
        {
            Send(node, message.To, message.Message);
        }

        foreach (AppendedBlock block in output.Append)
        {
            node.Blocks.Add(block);
            node.Decided.UnionWith(block.Applied.Transactions.Select(each => each!.Id));
            Appended(node.Index, block);
        }

        foreach (BlockService asked in output.Serve)
        {
            ConsensusMessage.Decided block = node.Blocks[(int)asked.FromHeight - 1].Proof;
            Send(node, asked.To, new PeerMessage.BlockAnswer([block]));
        }
    }

    private void Send(Node from, CompanyId? to, PeerMessage message)
    {
        Sent.Add(message);
        byte[] bytes = PeerMessage.Codec.Encode(message);
        foreach (Node peer in _nodes.Where(
            each => each != from && each.IsUp && (to is null || to == each.Company)))
        {
            Link? link = from.Busy.FirstOrDefault(each => each.To == peer);
            if (link is null)
            {
                from.Busy.Enqueue(link = new Link(peer));
            }

            link.Messages.Enqueue(bytes);
        }

        SendPacket(from);
    }

    private void SendPacket(Node from)
    {
        if (from.IsSending || !from.IsUp || !from.Busy.TryPeek(out Link? link))
        {
            return;
        }

        byte[] message = link.Messages.Peek();
        int bytes = Math.Min(PacketBytes, message.Length - link.SentBytes);
        from.IsSending = true;
        After(bytes * 8L / UplinkMbits, () =>
        {
            from.IsSending = false;
            from.Busy.Dequeue();
            link.SentBytes += bytes;
            if (link.SentBytes == message.Length)
            {
                link.SentBytes = 0;
                link.Messages.Dequeue();
                After(
                    _roundTripMs(from.Index, link.To.Index) * 500L,
                    () => Step(link.To, new ReplicatorInput.Received(from.Company, message)));
            }

            if (link.Messages.Count > 0)
            {
                from.Busy.Enqueue(link);
            }

            SendPacket(from);
        });
    }

    private sealed class Link(Node to)
    {
        public Node To => to;

        public Queue<byte[]> Messages { get; } = [];

        public int SentBytes { get; set; }
    }

    private sealed class Node(int index, Genesis genesis)
    {
        public int Index => index;

        public CompanyId Company { get; } = ClusterCompanies.Company(index);

        public Replicator Replicator => field ??= new(
            new ReplicatorOptions(
                Company, ClusterCompanies.VoterOf(Company), StandInSignatures.Verify),
            genesis);

        public List<AppendedBlock> Blocks { get; } = [];

        public HashSet<TransactionId> Decided { get; } = [];

        /// <summary>The links that have something to send, in the order of their turns.</summary>
        public Queue<Link> Busy { get; } = [];

        public bool IsSending { get; set; }

        public bool IsUp { get; set; } = true;

        public long Number { get; set; }
    }
}
