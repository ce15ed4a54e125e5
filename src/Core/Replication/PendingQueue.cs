using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>
/// Transactions that wait to be decided, by priority class. Each company's reservations go first,
/// and then its others in the order of arrival. Bounded; a batch takes companies in turn, so that
/// none can crowd out another.
/// </summary>
internal sealed class PendingQueue
{
    private readonly SortedList<PriorityClass, ByCompany> _classes = new()
    {
        [PriorityClass.Emergency] = [],
        [PriorityClass.Normal] = [],
        [PriorityClass.Flexible] = [],
    };

    private readonly Dictionary<TransactionId, LinkedListNode<Waiting>> _byId = [];
    private readonly SortedList<CompanyId, int> _counts = [];
    private readonly Dictionary<Digest, SignedTransaction> _byBytes = [];
    private readonly Dictionary<TransactionId, long> _routineSinceMs = [];

    // Arrivals and removals so far. It orders them without a clock.
    private long _events;

    public int Count => _byId.Count;

    /// <summary>How many of them may wait to share a block.</summary>
    public int RoutineCount => _routineSinceMs.Count;

    /// <summary>When the oldest of those arrived; monotonic milliseconds.</summary>
    public long OldestRoutineMs => _routineSinceMs.Values.Min();

    public bool IsRoutine(SignedTransaction transaction) =>
        _routineSinceMs.ContainsKey(transaction.Id);

    public bool Contains(TransactionId id) => _byId.ContainsKey(id);

    public bool IsFullFor(CompanyId company) =>
        Count >= ReplicationLimits.PendingMax
        || _counts.GetValueOrDefault(company) >= ReplicationLimits.PendingPerCompanyMax;

    /// <summary>Lets a pending transaction wait to share a block.</summary>
    public void MarkRoutine(TransactionId id, long nowMs) => _routineSinceMs.Add(id, nowMs);

    public void Add(SignedTransaction transaction)
    {
        CompanyId company = transaction.Content.Company;
        ByCompany lists = _classes[ClassOf(transaction)];
        if (!lists.TryGetValue(company, out Line? own))
        {
            lists[company] = own = new Line();
        }

        Digest bytes = Digest.Of(transaction.Bytes.Span);
        _byId.Add(transaction.Id, own.AddLast(new Waiting(transaction, bytes, ++_events)));
        _counts[company] = _counts.GetValueOrDefault(company) + 1;
        _byBytes.TryAdd(bytes, transaction);
    }

    /// <summary>
    /// The waiting transaction of exactly these bytes, so that a block that holds it need not
    /// decode it again; null when none has them.
    /// </summary>
    public SignedTransaction? Find(ReadOnlyMemory<byte> bytes) =>
        _byBytes.GetValueOrDefault(Digest.Of(bytes.Span));

    public bool Remove(TransactionId id)
    {
        if (!_byId.Remove(id, out LinkedListNode<Waiting>? node))
        {
            return false;
        }

        SignedTransaction removed = node.Value.Transaction;
        _counts[removed.Content.Company]--;
        Line line = (Line)node.List!;
        line.Remove(node);
        line.ServedAt = ++_events;
        _byBytes.Remove(node.Value.Bytes);
        _routineSinceMs.Remove(id);
        return true;
    }

    /// <summary>All, in no order that matters to anyone.</summary>
    public IEnumerable<SignedTransaction> All
    {
        get
        {
            foreach ((_, ByCompany lists) in _classes)
            {
                foreach ((_, Line own) in lists)
                {
                    foreach (Waiting each in own)
                    {
                        yield return each.Transaction;
                    }
                }
            }
        }
    }

    /// <summary>The company's own, by class, its reservations first, and then oldest first.
    /// </summary>
    public IEnumerable<SignedTransaction> Of(CompanyId company) => _classes.Values.SelectMany(
        lists => lists.TryGetValue(company, out Line? own)
            ? ReservationsFirst(own).Select(each => each.Transaction)
            : []);

    /// <summary>
    /// Returns the next batch: class by class, one transaction of each company in turn.
    /// The company that has waited longest begins, so even batches of one serve them all.
    /// Any company can claim an emergency, so only a share of the batch goes to those first.
    /// </summary>
    /// <param name="countMax">1 or more.</param>
    /// <param name="bytesMax">The first transaction fits whatever its size, and so does the first
    /// after the emergencies' share.</param>
    /// <param name="admits">What is not admitted is passed over and counts for nothing.</param>
    public List<SignedTransaction> Take(
        int countMax, int bytesMax, Func<SignedTransaction, bool> admits)
    {
        const int Share = ReplicationLimits.EmergencyShare;
        HashSet<long> ready = FindReady(admits);
        Batch batch = new();
        Queue<IEnumerator<Waiting>> urgent = batch.Fill(
            InTurn(PriorityClass.Emergency, ready), Math.Max(1, countMax / Share),
            bytesMax / Share, anySizeAt: 0);
        int afterShare = batch.Taken.Count;
        batch.Fill(InTurn(PriorityClass.Normal, ready), countMax, bytesMax, afterShare);
        batch.Fill(InTurn(PriorityClass.Flexible, ready), countMax, bytesMax, afterShare);
        batch.Fill(urgent, countMax, bytesMax, anySizeAt: 0);
        return batch.Taken;
    }

    private static PriorityClass ClassOf(SignedTransaction transaction) =>
        transaction.Content.Body is ProposeTrip trip ? trip.Priority : PriorityClass.Normal;

    private static IEnumerable<Waiting> ReservationsFirst(ICollection<Waiting> own) => own
        .Where(each => each.IsReservation).Concat(own.Where(each => !each.IsReservation));

    /// <summary>
    /// Returns the arrivals of the admitted transactions, without those that would push an earlier
    /// one out of its lane's window of numbers. That bounds how many can overtake one transaction.
    /// </summary>
    private HashSet<long> FindReady(Func<SignedTransaction, bool> admits)
    {
        List<Waiting> admitted =
        [
            .. _classes.Values.SelectMany(lists => lists.Values).SelectMany(line => line)
                .Where(each => admits(each.Transaction)),
        ];
        Dictionary<LaneId, long> lowest = [];
        foreach (Waiting each in admitted)
        {
            lowest[each.Lane] =
                Math.Min(each.Number, lowest.GetValueOrDefault(each.Lane, long.MaxValue));
        }

        return
        [
            .. admitted.Where(each => each.Number - lowest[each.Lane] <= LedgerLimits.LaneWindow)
                .Select(each => each.Arrival),
        ];
    }

    /// <summary>Returns each company's transactions, positioned on the first.</summary>
    private Queue<IEnumerator<Waiting>> InTurn(PriorityClass priority, HashSet<long> ready)
    {
        List<(long Since, IEnumerator<Waiting> Own)> turns = [];
        foreach (Line line in _classes[priority].Values)
        {
            List<Waiting> byAge = [.. line.Where(each => ready.Contains(each.Arrival))];
            IEnumerator<Waiting> own = ReservationsFirst(byAge).GetEnumerator();
            if (own.MoveNext())
            {
                turns.Add((Math.Max(byAge[0].Arrival, line.ServedAt), own));
            }
        }

        return new(turns.OrderBy(each => each.Since).Select(each => each.Own));
    }

    /// <summary>A transaction, the hash of its bytes, and the event of its arrival.</summary>
    private sealed record Waiting(SignedTransaction Transaction, Digest Bytes, long Arrival)
    {
        public bool IsReservation { get; } =
            ReservationTransactions.Includes(Transaction.Content.Body);

        public LaneId Lane => new(Transaction.Content.Company, Transaction.Content.Lane);

        public long Number => Transaction.Content.Number;
    }

    /// <summary>One company's transactions of one class.</summary>
    private sealed class Line : LinkedList<Waiting>
    {
        /// <summary>The event at which one last left. The company has waited since then.</summary>
        public long ServedAt { get; set; }
    }

    private sealed class ByCompany : SortedList<CompanyId, Line>;

    private sealed class Batch
    {
        private long _bytes;

        public List<SignedTransaction> Taken { get; } = [];

        /// <summary>Takes turns up to the limits, and returns the turns that are left.</summary>
        /// <param name="turns">The companies, in order.</param>
        /// <param name="countMax">For the whole batch.</param>
        /// <param name="bytesMax">For the whole batch.</param>
        /// <param name="anySizeAt">The position at which a transaction of any size fits.</param>
        public Queue<IEnumerator<Waiting>> Fill(
            Queue<IEnumerator<Waiting>> turns, int countMax, int bytesMax, int anySizeAt)
        {
            List<IEnumerator<Waiting>> tooLarge = [];
            while (Taken.Count < countMax && turns.TryDequeue(out IEnumerator<Waiting>? own))
            {
                SignedTransaction next = own.Current.Transaction;
                if (_bytes + next.Bytes.Length > bytesMax && Taken.Count != anySizeAt)
                {
                    // Only this company's turns end, or one large transaction would stop them all.
                    tooLarge.Add(own);
                    continue;
                }

                _bytes += next.Bytes.Length;
                Taken.Add(next);
                if (own.MoveNext())
                {
                    turns.Enqueue(own);
                }
            }

            return new(tooLarge.Concat(turns));
        }
    }
}
