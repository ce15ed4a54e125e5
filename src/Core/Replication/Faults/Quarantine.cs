using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>
/// Sets aside transactions that make a rule throw, so that they count neither as work nor for
/// complaints. A node does that only after it has seen the transaction fail alone on its own state.
/// The leader tells the others what it found, or each would have to become the leader to find out.
/// </summary>
internal sealed class Quarantine(
    PendingQueue pending, FaultLog faults, ReplicaClock clock, CompanyId self,
    VerifySignature verify)
{
    /// <summary>What a submitter is told. It may reach drivers, so it has no details.</summary>
    public const string FailedText =
        "a ledger rule failed on this transaction because of a bug; the node's status has details";

    private readonly HashSet<TransactionId> _aside = [];
    private readonly Queue<TransactionId> _order = [];
    private readonly List<SignedTransaction> _ownAside = [];
    private readonly List<byte[]> _toTell = [];
    private readonly SortedDictionary<CompanyId, PeerMessage.Failing> _early = [];
    private readonly SortedDictionary<CompanyId, long> _reportSteps = [];
    private long _reportSecond;

    /// <summary>Returns whether it is set aside. If so, a leader tells the others again.</summary>
    public bool Holds(SignedTransaction transaction, bool leads)
    {
        bool isAside = _aside.Contains(transaction.Id);
        if (isAside && leads)
        {
            _toTell.Add(transaction.Encoded);
        }

        return isAside;
    }

    /// <summary>Like <c>Admission.Refuse</c>, but a failure is a reason too.</summary>
    public static string? Refuse(
        LedgerState state, SignedTransaction transaction, Timestamp time, VerifySignature check)
    {
        try
        {
            return Admission.Refuse(state, transaction, time, check);
        }
        catch (Exception error) when (Containment.IsRuleBug(error))
        {
            return FailedText;
        }
    }

    /// <summary>
    /// Returns whether an own transaction fails before it is sent. It is tried only if a similar
    /// one failed recently, or if its admission failed.
    /// </summary>
    public bool FailsAtOnce(LedgerState state, SignedTransaction transaction, string? refusal)
    {
        bool isTried = refusal is null ? faults.IsSuspect(transaction) : refusal == FailedText;
        return isTried && Fails(state, transaction, out _);
    }

    /// <summary>
    /// Returns the batch without transactions that fail alone. Only suspects are tried, each
    /// company's within a limit of steps; the rest of them wait for the next block.
    /// </summary>
    public List<SignedTransaction> Screen(LedgerState state, List<SignedTransaction> batch)
    {
        Dictionary<CompanyId, long>? used = null;
        batch.RemoveAll(each =>
        {
            if (!faults.IsSuspect(each))
            {
                return false;
            }

            long before = (used ??= []).GetValueOrDefault(each.Content.Company);
            if (before >= ReplicationLimits.ScreeningStepsMax)
            {
                return true;
            }

            bool fails = Isolate(state, each, out long steps);
            used[each.Content.Company] = before + steps;
            return fails;
        });
        return batch;
    }

    /// <summary>Sets the transaction aside and tells the others, if it fails alone.</summary>
    public bool Isolate(LedgerState state, SignedTransaction transaction, out long steps)
    {
        if (!Fails(state, transaction, out steps))
        {
            return false;
        }

        SetAside(transaction);
        _toTell.Add(transaction.Encoded);
        return true;
    }

    /// <summary>Tries what a peer reports as failing, within a limit of steps per second.</summary>
    public void Hear(CompanyId from, PeerMessage.Failing report, LedgerState state)
    {
        if (report.Height > state.Height)
        {
            _early[from] = report;
            return;
        }

        if (clock.NowMs / ReplicationLimits.SecondMs != _reportSecond)
        {
            _reportSecond = clock.NowMs / ReplicationLimits.SecondMs;
            _reportSteps.Clear();
        }

        foreach (byte[] bytes in report.Transactions)
        {
            long used = _reportSteps.GetValueOrDefault(from);
            if (used >= ReplicationLimits.ReportStepsPerSecondMax)
            {
                return;
            }

            _reportSteps[from] = used + TryReported(bytes, state);
        }
    }

    /// <summary>Tries the reports that were ahead of this node.</summary>
    public void OnBlock(LedgerState state)
    {
        if (_early.Count == 0)
        {
            return;
        }

        foreach ((CompanyId from, PeerMessage.Failing report) in _early.ToArray())
        {
            _early.Remove(from);
            Hear(from, report, state);
        }
    }

    public void SetAside(SignedTransaction transaction)
    {
        if (pending.Remove(transaction.Id) && transaction.Content.Company == self)
        {
            _ownAside.Add(transaction);
        }

        if (_aside.Add(transaction.Id))
        {
            _order.Enqueue(transaction.Id);
        }

        if (_order.Count > ReplicationLimits.SetAsideMax)
        {
            _aside.Remove(_order.Dequeue());
        }
    }

    /// <summary>Answers the own submitters, and sends the reports.</summary>
    public void MoveTo(OutputBuilder output, long height)
    {
        foreach (SignedTransaction own in _ownAside)
        {
            // Peers may hold it, and a corrected program could still put it into a block.
            output.PendingRemoved.Add(own.Id);
            output.Ended.Add(new EndedTransaction(
                own.Id,
                TransactionEnd.Undecided,
                $"{FailedText}. It is in no block, and expires at {own.Content.ValidUntil}")
            {
                HasFailed = true,
            });
        }

        _ownAside.Clear();
        if (_toTell.Count > 0)
        {
            output.Send.AddRange(_toTell.Chunk(ReplicationLimits.GossipTransactionsMax).Select(
                chunk => new OutgoingMessage(null, new PeerMessage.Failing(height, [.. chunk]))));
            _toTell.Clear();
        }
    }

    /// <summary>Returns the steps that it took.</summary>
    private long TryReported(byte[] bytes, LedgerState state)
    {
        long reading = ReplicationLimits.TrialSteps + (bytes.Length / ReplicationLimits.TrialSteps);
        if (!SignedTransaction.TryDecode(bytes, out SignedTransaction? reported, out _)
            || _aside.Contains(reported!.Id))
        {
            return reading;
        }

        // A forged copy must not get the real transaction set aside.
        if (Refuse(state, reported, clock.NextBlock(state), verify) is not null)
        {
            return reading;
        }

        if (Fails(state, reported, out long steps))
        {
            SetAside(reported);
        }

        return reading + steps;
    }

    private bool Fails(LedgerState state, SignedTransaction transaction, out long steps)
    {
        Exception? error =
            Containment.TryAlone(state, transaction, clock.NextBlock(state), verify, out steps);
        steps += ReplicationLimits.TrialSteps;
        if (error is not null)
        {
            faults.Failed(transaction, error);
        }

        return error is not null;
    }
}
