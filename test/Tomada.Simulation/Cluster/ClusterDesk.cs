using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Simulation.Cluster;

/// <summary>What one company's people and devices submit, and what of it they wait for.</summary>
internal sealed class ClusterDesk(ClusterWorld world, ClusterNode node)
{
    private readonly HashSet<Digest> _proposed = [];
    private readonly Dictionary<TransactionId, (string Key, Timestamp Until)> _waiting = [];
    private long _lastNumber;
    private UnsignedTransaction? _before;

    /// <summary>Whether each driver of its crowd has asked for a trip.</summary>
    public bool HasCrowdAsked => _proposed.Count >= world.Plan.Crowd;

    /// <summary>Takes up what waited on the disk.</summary>
    public void Begin(IReadOnlyList<SignedTransaction> pending)
    {
        _lastNumber = Math.Max(
            HighestUsed(),
            pending.Where(each => each.Content.Company == node.Company)
                .Select(each => each.Content.Number).DefaultIfEmpty().Max());
        foreach (SignedTransaction each in pending)
        {
            // A driver waits for an answer that this node still owes; all else is asked again.
            if (each.Content.Company == node.Company && each.Content.Body is ProposeTrip)
            {
                _waiting[each.Id] = ("propose", each.Content.ValidUntil);
            }
        }
    }

    /// <summary>Submits what the company owes and what is not waiting already.</summary>
    public void Work()
    {
        HandlerView view = new(
            node.State, node.Company, world.Plan, node.LedgerNow, _proposed, world.IsHealed,
            world.MembersSeenBy(node))
        {
            PausedMs = world.Story.IsLongAfter ? world.Story.PausedMs : 0,
            Booked = node.Booked,
        };
        GiveUpWaiting();
        HashSet<string> waiting = [.. _waiting.Values.Select(each => each.Key)];
        foreach (Duty duty in Duties.Of(view).Concat(EvidenceDuties.Of(view, node.Disk)).ToList())
        {
            if (!node.IsUp)
            {
                return;
            }

            if (waiting.Add(duty.Key))
            {
                Submit(duty);
            }
        }
    }

    /// <summary>Submits something that changes nothing, so that blocks go on.</summary>
    public void Load()
    {
        if (node.State.Members.ContainsKey(node.Company))
        {
            Submit(new Duty($"load {world.NowMs}", new PutTariff(
                ClusterCompanies.TariffOf(node.Company), ClusterCompanies.Price(node.Company))));
        }

        if (world.Plan.PublishesPages && node.IsUp)
        {
            Submit(new Duty($"page {world.NowMs}", new PublishPage(null)));
        }
    }

    /// <summary>Learns what a block holds of the company's own.</summary>
    public void Remember(AppliedBlock block)
    {
        foreach (Entry entry in block.Entries)
        {
            if (entry is TransactionEntry { Transaction: var bytes }
                && SignedTransaction.TryDecode(bytes, out SignedTransaction? decoded, out _)
                && decoded!.Content.Company == node.Company)
            {
                _waiting.Remove(decoded.Id);
                if (decoded.Content.Body is ProposeTrip trip)
                {
                    _proposed.Add(trip.Driver);
                }
            }
        }
    }

    /// <summary>
    /// A transaction ended in no block. If it made a rule throw, its duty rests until it expires.
    /// </summary>
    public void End(EndedTransaction ended)
    {
        if (!ended.HasFailed)
        {
            _waiting.Remove(ended.Id);
        }
    }

    /// <summary>
    /// Only a block can say that a transaction expired, and an idle network makes none. Who still
    /// owes the matter says it again once every clock has passed the first one's time.
    /// </summary>
    private void GiveUpWaiting()
    {
        long passedMs = node.LedgerNow.UnixMs
            - (2 * ReplicationLimits.ClockToleranceMs * node.State.Clock.Factor);
        foreach (TransactionId overdue in _waiting
            .Where(each => each.Value.Until.UnixMs < passedMs)
            .Select(each => each.Key).ToList())
        {
            _waiting.Remove(overdue);
        }
    }

    private void Submit(Duty duty)
    {
        LedgerState state = node.State;
        Timestamp validUntil = new(Math.Max(node.LedgerNow.UnixMs, state.Time.UnixMs)
            + ((long)world.Plan.ValidityMs * state.Clock.Factor));
        _lastNumber = Math.Max(_lastNumber, HighestUsed()) + 1;
        SignedTransaction transaction = Sign(state, new UnsignedTransaction(new Transaction(
            state.Network, node.Company, 0, _lastNumber, validUntil, duty.Body)));
        _waiting[transaction.Id] = (duty.Key, validUntil);
        world.Submitted(node, transaction, duty.Key);
        node.Submit(transaction);
    }

    /// <summary>Every other one shares its signature with the one before, where it may.</summary>
    private SignedTransaction Sign(LedgerState state, UnsignedTransaction transaction)
    {
        SignMessage sign = ClusterKeys.IdentitySigner(state, node.Company);
        UnsignedTransaction? beside =
            state.Edition.SignsTogether && _lastNumber % 2 == 0 ? _before : null;
        _before = transaction;
        return beside is null
            ? SignedTransaction.Sign(transaction, sign)
            : SignedTransaction.SignTogether([beside, transaction], sign)[1];
    }

    private long HighestUsed() =>
        node.State.Lanes.GetValueOrDefault(new LaneId(node.Company, 0), Lane.Unused).Highest;
}
