using System.Diagnostics.CodeAnalysis;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>An executed block, as consensus carries it from the check to the decision.</summary>
internal sealed record LedgerValue(AppliedBlock Applied, byte[] Encoded) : ValueCheck.CheckedValue(
    Applied.Digest,
    Applied.Seal.Height,
    Applied.Seal.Previous,
    Applied.Seal.Time,
    Applied.Seal.Proposer,
    Applied.IsEmpty,
    Encoded)
{
    /// <summary>Whether all work that it parks fails here too; null until that is known.</summary>
    public bool? ParksOnlyFailures { get; set; }
}

/// <summary>
/// What a value is for consensus: a block, executed on the ledger's newest state.
/// </summary>
internal sealed class LedgerValues(
    PendingQueue pending, CompanyId self, VerifySignature verify, FaultLog faults,
    Quarantine quarantine) : IValueRules
{
    // Executed on the present tip: a leader checks its own value, and a re-proposed one comes
    // again. So many as consensus keeps; an older one is executed again.
    private readonly OrderedDictionary<Digest, LedgerValue> _executed = [];
    private readonly BatchSize _batchSize = new();
    private VoteVerifier? _votes;

    // Consensus asks about one and the same bytes several times in a row.
    private (ReadOnlyMemory<byte> Bytes, Block Block, Seal Seal)? _lastRead;
    private MemberSet? _parentMembers;
    private LedgerState? _tip;
    private Timestamp _blockedUntil;

    /// <summary>Moves to another tip.</summary>
    /// <param name="tip">The newest state.</param>
    /// <param name="parentMembers">The members who decided its block; null before block 1.</param>
    public void MoveTo(LedgerState tip, MemberSet? parentMembers)
    {
        _tip = tip;
        _parentMembers = parentMembers;
        _votes ??= new VoteVerifier(tip.Network, verify);
        _executed.Clear();
        _blockedUntil = default;
    }

    /// <summary>What a rule threw in the last <see cref="Check"/>; null if nothing.</summary>
    public Exception? Thrown { get; private set; }

    private LedgerState Tip => _tip!;

    /// <inheritdoc/>
    public Digest? DigestOf(ReadOnlyMemory<byte> value) =>
        TryRead(value, out Block? block, out _) ? block.Digest : null;

    /// <summary>
    /// The certificate of the block before, inside a value for the next height that follows another
    /// block than the tip; null when it follows the tip, or is not for the next height.
    /// </summary>
    public Certificate? ForeignParentOf(ReadOnlyMemory<byte> value) =>
        TryRead(value, out _, out Seal? seal)
        && seal.Height == Tip.Height + 1 && seal.Previous != Tip.Tip
        && seal.Certificate is { } bytes
        && Certificate.Codec.TryDecode(bytes, out Certificate? certificate, out _)
            ? certificate
            : null;

    /// <inheritdoc/>
    public ValueCheck Check(ReadOnlyMemory<byte> value, Timestamp ledgerNow, bool fresh)
    {
        Thrown = null;
        if (!TryRead(value, out Block? block, out Seal? seal))
        {
            return new ValueCheck.Refused("block.malformed");
        }

        if (seal.Certificate is null && RecoveryBlocks.PlanOf(block) is not null)
        {
            return new ValueCheck.Refused("block.recovery");
        }

        // The clock before the work: a leader may send any number of blocks of wrong times, and
        // what was executed is remembered until the height is decided.
        if (fresh && IsTooFar(seal.Time, ledgerNow))
        {
            return new ValueCheck.Refused("block.time");
        }

        if (!_executed.TryGetValue(block.Digest, out LedgerValue? executed))
        {
            if (!IsParentProven(seal))
            {
                return new ValueCheck.Refused("block.parent-certificate");
            }

            if (Execute(block, seal, fresh, out AppliedBlock? applied) is { } why)
            {
                return new ValueCheck.Refused($"block.execution: {why}");
            }

            executed = Remember(applied!, value.ToArray());
        }

        if (fresh && executed.IsEmpty)
        {
            return new ValueCheck.Refused("block.empty");
        }

        if (fresh && !(executed.ParksOnlyFailures ??= ParksOnlyFailures(executed.Applied)))
        {
            return new ValueCheck.Refused("block.parks-healthy-work");
        }

        return executed;
    }

    /// <summary>
    /// Executes a block whose certificate has been checked. Unlike a value of consensus, it can be
    /// a recovery block.
    /// </summary>
    public ValueCheck CheckCertified(ConsensusMessage.Decided decided)
    {
        if (decided.Certificate.Recovery is null
            || !TryRead(decided.Value, out Block? block, out Seal? seal)
            || RecoveryBlocks.PlanOf(block) is not { } plan)
        {
            return Check(decided.Value, Tip.Time, fresh: false);
        }

        Thrown = null;
        if (!RecoveryProof.Fits(decided.Certificate, plan))
        {
            return new ValueCheck.Refused("block.recovery");
        }

        return Execute(block, seal, fresh: false, out AppliedBlock? applied) is { } why
            ? new ValueCheck.Refused($"block.execution: {why}")
            : new LedgerValue(applied!, decided.Value);
    }

    /// <summary>
    /// Executes a block that this node has verified before. It checks neither signatures nor
    /// invariants.
    /// </summary>
    /// <returns>Null if it needs <see cref="CheckCertified"/>, as a block with a rejected voucher
    /// does.</returns>
    public LedgerValue? RepeatUnverified(ConsensusMessage.Decided decided)
    {
        if (!TryRead(decided.Value, out Block? block, out _)
            || RecoveryBlocks.PlanOf(block) is not null)
        {
            return null;
        }

        try
        {
            return BlockExecution.TryRepeat(
                Tip, block, VerifiedSignatures.Before, pending.Find, out AppliedBlock? applied,
                out _, isReplay: true)
                ? new LedgerValue(applied!, decided.Value)
                : null;
        }
        catch (Exception error) when (Containment.IsRuleBug(error))
        {
            return null;
        }
    }

    /// <inheritdoc/>
    public byte[]? Make(MakeRequest request)
    {
        Timestamp time = new(Math.Max(Tip.Time.UnixMs + 1, request.LedgerNow.UnixMs));
        if (time < _blockedUntil)
        {
            return null;
        }

        List<SignedTransaction> batch = TakeBatch(request, time);
        List<SignedTransaction> culprits = [];
        bool isTrimmed = false;
        while (true)
        {
            BlockAttempt attempt =
                Containment.Build(Tip, batch, time, self, request.ParentCertificate, verify);
            if (attempt.Failure is { Part.Transaction: { } culprit } failure)
            {
                LeaveOut(batch, culprit, failure.Error);
                culprits.Add(culprit);
                continue;
            }

            if (attempt.Block is not { } made)
            {
                faults.Blocked(Tip, attempt.Failure!);
                _blockedUntil = new(time.UnixMs + (ReplicationLimits.SecondMs * Tip.Clock.Factor));
                return null;
            }

            if (made.IsFull && !isTrimmed)
            {
                (batch, isTrimmed) = (OldestThatFit(batch, made), true);
                continue;
            }

            byte[] bytes = Block.Codec.Encode(made.Block);
            if (bytes.Length > Limits.ValueBytesMax && batch.Count > 0)
            {
                // Outcomes and effects took more room than the transactions: fewer of them.
                batch = batch[..(batch.Count / 2)];
                continue;
            }

            if (made.IsEmpty)
            {
                // Without a block the state stays the same, so they would fail again.
                culprits.ForEach(quarantine.SetAside);
                return null;
            }

            Report(attempt);
            _batchSize.Record(batch, bytes.Length, request.BytesWanted);
            Remember(made, bytes).ParksOnlyFailures = true;
            return bytes;
        }
    }

    private List<SignedTransaction> TakeBatch(MakeRequest request, Timestamp time)
    {
        // Never less than one: a height where much failed must still be able to decide something.
        int halvings = Math.Min(request.FailedAttempts, 30);
        return quarantine.Screen(Tip, pending.Take(
            Math.Max(1, LedgerLimits.BlockTransactionsMax >> halvings),
            Math.Max(1, _batchSize.For(request.BytesWanted) >> halvings),
            each => Quarantine.Refuse(Tip, each, time, VerifiedSignatures.Before) is null));
    }

    /// <summary>
    /// Takes a failing transaction out of the batch, with those of its company that would run after
    /// it. They wait for the next block, so a company costs one more run however many of its
    /// transactions fail. One that fails only together with others waits too.
    /// </summary>
    private void LeaveOut(List<SignedTransaction> batch, SignedTransaction culprit, Exception error)
    {
        if (!quarantine.Isolate(Tip, culprit, out _))
        {
            faults.Failed(culprit, error);
        }

        batch.RemoveAll(each => each.Content.Company == culprit.Content.Company
            && !BlockOrder.RunsBefore(each, culprit));
    }

    /// <summary>Returns why the block is not valid here; null if it is.</summary>
    private string? Execute(Block block, Seal seal, bool fresh, out AppliedBlock? applied)
    {
        try
        {
            BlockExecution.TryRepeat(
                Tip, block, verify, pending.Find, out applied, out string? why);
            return why;
        }
        catch (Exception error) when (Containment.IsRuleBug(error))
        {
            (applied, Thrown) = (null, error);
            if (fresh)
            {
                faults.Rejected(seal, error);
            }

            return Containment.Describe(error);
        }
    }

    /// <summary>
    /// Returns whether this node would have parked the same work. Without this check a leader could
    /// park a healthy deadline, such as the acceptance of its own debts.
    /// </summary>
    private bool ParksOnlyFailures(AppliedBlock block)
    {
        if (!block.Entries.SelectMany(BlockExecution.ParkedBy).Any())
        {
            return true;
        }

        Seal seal = block.Seal;
        BlockAttempt own = Containment.Build(
            Tip, [.. block.Transactions.OfType<SignedTransaction>()], seal.Time, seal.Proposer,
            seal.Certificate, verify);
        Report(own);
        return own.Block?.Digest == block.Digest;
    }

    private void Report(BlockAttempt attempt)
    {
        foreach (RuleFailure each in attempt.Parked)
        {
            faults.Parked(each.Part.Work!.Value, each.Error);
        }
    }

    /// <summary>
    /// Keeps of each company about as many transactions as fitted, but its oldest. A full block
    /// leaves out the highest IDs, and those would wait for as long as the load lasts.
    /// </summary>
    private static List<SignedTransaction> OldestThatFit(
        List<SignedTransaction> batch, AppliedBlock full)
    {
        Dictionary<CompanyId, int> fitted = full.Transactions.OfType<SignedTransaction>()
            .CountBy(each => each.Content.Company).ToDictionary();
        return
        [
            .. batch.GroupBy(each => each.Content.Company).SelectMany(own =>
            {
                int count = fitted.GetValueOrDefault(own.Key);
                return count == own.Count() ? own : own.Take(Math.Max(1, count - (count / 8)));
            }),
        ];
    }

    private LedgerValue Remember(AppliedBlock applied, byte[] bytes)
    {
        LedgerValue executed = new(applied, bytes);
        _executed[applied.Digest] = executed;
        if (_executed.Count > Limits.KnownValuesMax)
        {
            _executed.RemoveAt(0);
        }

        return executed;
    }

    /// <summary>Whether the certificate inside the seal proves the block before.</summary>
    private bool IsParentProven(Seal seal)
    {
        if (Tip.Height == 0)
        {
            return seal.Certificate is null;
        }

        return seal.Certificate is { } bytes
            && Certificate.Codec.TryDecode(bytes, out Certificate? certificate, out _)
            && certificate.Height == Tip.Height && certificate.Digest == Tip.Tip
            && (certificate.Recovery is null
                ? certificate.IsValid(_parentMembers!, _votes!, VoteType.Accept)
                : FitsTip(certificate) && certificate.IsValidRecovery(_parentMembers!, _votes!));
    }

    /// <summary>
    /// Returns whether a recovery certificate suits the tip. This must not depend on what an
    /// operator has accepted, so a break's certificate counts only for its recovery block.
    /// </summary>
    private bool FitsTip(Certificate certificate) =>
        Tip.MemberHistory.GetValueOrDefault(Tip.Height)?.Change is MemberChange.Recover recover
            ? RecoveryProof.Fits(certificate, recover.Plan)
            : certificate.Recovery == RecoveryKind.Resume;

    /// <summary>
    /// A fresh time is near the own clock; where the clock is behind the parent only parent + 1 ms
    /// is left, which the first condition admits as soon as the clock is not far behind.
    /// </summary>
    private bool IsTooFar(Timestamp time, Timestamp ledgerNow)
    {
        long tolerance = ReplicationLimits.ClockToleranceMs * Tip.Clock.Factor;
        bool near = Math.Abs(time.UnixMs - ledgerNow.UnixMs) <= tolerance;
        bool clockBehind = ledgerNow <= Tip.Time && time.UnixMs == Tip.Time.UnixMs + 1;
        return !near && !clockBehind;
    }

    /// <summary>
    /// Reads a block whose entries are bound by its seal, so that its digest names all of it.
    /// </summary>
    private bool TryRead(
        ReadOnlyMemory<byte> bytes,
        [NotNullWhen(true)] out Block? block,
        [NotNullWhen(true)] out Seal? seal)
    {
        if (_lastRead is { } known && known.Bytes.Equals(bytes))
        {
            (_, block, seal) = known;
            return true;
        }

        if (!SealedBlock.TryRead(bytes, out SealedBlock? read))
        {
            (block, seal) = (null, null);
            return false;
        }

        (block, seal) = (read.Block, read.Seal);
        _lastRead = (bytes, block, seal);
        return true;
    }
}
