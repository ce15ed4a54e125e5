using System.Collections.Concurrent;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// Credits the no-show fees that are not due. A fee stays stored until nothing of it is owed, and
/// staff are notified if that takes long. Thread-safe.
/// </summary>
internal sealed class FeeCredits
{
    private readonly HandlerLedger _ledger;
    private readonly CpoStore _store;
    private readonly HolderIndex _holders;
    private readonly TimeProvider _wall;
    private readonly Func<LegId, Money?> _findBalance;
    private readonly LedgerSubmitter _submitter;
    private readonly ConcurrentDictionary<LegId, Waiting> _fees = [];
    private readonly ConcurrentDictionary<LegId, (LegId Leg, IReadOnlyList<CpoSession> Sessions)>
        _awaited = [];
    private readonly Wakeup _wakeup = new();

    public FeeCredits(
        HandlerLedger ledger, CpoStore store, HolderIndex holders, TimeProvider wall,
        Func<LegId, Money?> findBalance)
    {
        (_ledger, _store, _holders, _wall) = (ledger, store, holders, wall);
        _findBalance = findBalance;
        _submitter = new(ledger);
        Gaps = new(ledger, wall);
        store.ListFees().ForEach(Keep);
    }

    public FeeGaps Gaps { get; }

    /// <summary>Adds a fee that the state has. It is on disk when the task completes.</summary>
    public async Task AddAsync(LedgerState state, LegId leg)
    {
        if (_fees.ContainsKey(leg))
        {
            return;
        }

        BrokenLeg fee = state.Of(Tables.BrokenLegs)[leg];
        await _store.SaveAsync(fee);
        Keep(fee);
        _wakeup.Set();
    }

    /// <summary>Adds an ended leg's fee if it is not due. Returns whether its watch may be deleted.
    /// </summary>
    public bool TrySettle(LegId leg, LegWatch watch)
    {
        // While a replacement is ahead, only a change of it or of its sessions needs a new look.
        if (_awaited.TryGetValue(leg, out var awaited)
            && _ledger.State().FindLeg(awaited.Leg)?.State == LegState.Confirmed
            && _holders.Of(awaited.Leg).SequenceEqual(awaited.Sessions))
        {
            return false;
        }

        _awaited.TryRemove(leg, out _);

        // An EVSE that was never usable leaves no time in the watch.
        Timestamp now = _ledger.Now();
        Timestamp from = new[] { watch.UsableAt, now.Plus(-CpoLimits.FeeChecksRepeatedFor) }.Max();
        string check = $"reservation {leg}";
        if (_ledger.Archive.TryInclude(_ledger.State(), leg.Trip) is not { } state)
        {
            Gaps.Wait(check, from);
            return false;
        }

        // After a long outage the fee can have left the ledger. LostFees covers only the outage.
        if (state.FindLeg(leg) is null && watch is not { Denied: null, Excuse: LegExcuse.None })
        {
            // The device handlers call this several times a second.
            bool mustRepeat = Gaps.IsResting(check) || Gaps.Search(
                check, state, from, since: now,
                () => state = _ledger.Archive.IncludePastFees(state, leg.Trip));
            if (mustRepeat && state.FindLeg(leg) is null)
            {
                return false;
            }
        }

        Gaps.End(check);
        if (state.FindLeg(leg) is null)
        {
            // After a restore, the ledger can be behind the watches.
            return state.Time >= watch.UsableAt;
        }

        IEnumerable<CpoSession> sessions = _holders.ListPossible(_ledger, leg);
        return NoShowPolicy.FindCredit(state, leg, watch, sessions) is null
            ? TrySettleReplaced(state, leg)
            : AddAsync(state, leg).IsCompletedSuccessfully;
    }

    public Worker CreateWorker() => new("fee credits", StepAsync)
    {
        Wakeup = _wakeup,
        Retry = new(CpoLimits.RetryMin, CpoLimits.RetryMax),
    };

    public IEnumerable<HealthFinding> CheckHealth() => _fees.Values
        .Where(each => _wall.GetElapsedTime(each.Since) >= CpoLimits.FeeCreditDelayMax)
        .OrderBy(each => (each.Fee.At, each.Fee.Leg))
        .Take(CpoLimits.FeesReportedMax)
        .Select(Describe)
        .Concat(Gaps.CheckHealth());

    private static HealthFinding Describe(Waiting waiting)
    {
        BrokenLeg fee = waiting.Fee;
        return new(
            HealthCodes.RebateOpen, $"{fee.Leg}",
            $"{fee.Home} does not owe a no-show fee of {waiting.Owed}, but the node cannot credit "
            + $"it: {waiting.Why.TrimEnd('.')}. Run 'tomada company credit-cdr {fee.Leg} --to 0'.")
        {
            Duty = new("creditFee", $"sessions/{fee.Leg}", fee.Home, waiting.Owed),
        };
    }

    /// <summary>Returns whether the driver came for the leg's replacement, or no longer can.
    /// </summary>
    private bool TrySettleReplaced(LedgerState state, LegId leg)
    {
        if (!state.Edition.CorrectsCharges || NoShowPolicy.CreateCredit(state, leg) is null)
        {
            return true;
        }

        LegId last = leg;
        while (state.FindLeg(last)!.ReplacedBy is { } by)
        {
            if (_ledger.Archive.TryInclude(state, by) is not { } view)
            {
                return false;
            }

            state = view;
            LegId next = NoShowPolicy.ListReplacements(state, leg).LastOrDefault(leg);
            if (next == last)
            {
                break;
            }

            last = next;
        }

        bool isOpen = state.FindLeg(last)!.State == LegState.Confirmed;
        if (NoShowPolicy.FindMovedCredit(state, leg, id => _holders.ListPossible(_ledger, id))
            is not null)
        {
            return AddAsync(state, leg).IsCompletedSuccessfully;
        }

        if (isOpen)
        {
            _awaited[leg] = (last, _holders.Of(last));
        }

        return !isOpen;
    }

    private void Keep(BrokenLeg fee) =>
        _fees.TryAdd(fee.Leg, new(fee, fee.Penalty, _wall.GetTimestamp()));

    private async Task<Due> StepAsync(CancellationToken ct)
    {
        foreach (Waiting[] batch in
            _fees.Values.OrderBy(each => each.Fee.Leg).Chunk(CpoLimits.FeeCreditsMax))
        {
            await Task.WhenAll(batch.Select(each => SettleAsync(each, ct)));
        }

        return _fees.IsEmpty ? Due.WhenWoken : Due.In(CpoLimits.RetryMax);
    }

    private async Task SettleAsync(Waiting waiting, CancellationToken ct)
    {
        BrokenLeg fee = waiting.Fee;
        if (await CreditAsync(fee, ct) is { } why && FindOwed(fee) is { Amount: > 0 } owed)
        {
            _fees[fee.Leg] = waiting with { Owed = owed, Why = why };
            return;
        }

        await _store.RemoveFeeAsync(fee.Leg);
        _fees.TryRemove(fee.Leg, out _);
    }

    /// <summary>Returns why the ledger has not credited a fee, or null if it has.</summary>
    private async Task<string?> CreditAsync(BrokenLeg fee, CancellationToken ct)
    {
        if (_ledger.Archive.TryInclude(_ledger.State(), fee.Leg.Trip) is not { } state)
        {
            return "it is in a part of the archive that this node has not fetched";
        }

        if (!state.Of(Tables.BrokenLegs).ContainsKey(fee.Leg))
        {
            // After a restore, the ledger can be behind the stored fees.
            return state.Time <= fee.At ? "this node is behind" : "it has left the ledger";
        }

        if (NoShowPolicy.CreateCredit(state, fee.Leg) is not { } credit)
        {
            return null;
        }

        Submission end = (await _submitter.SubmitAsync($"credit {fee.Leg}", credit, ct)).End;
        return end.Outcome?.IsApplied == true ? null : end.Why ?? "the ledger rejects the credit";
    }

    /// <summary>Nobody can lower a fee that the history lacks, so its notice ends by itself.
    /// </summary>
    private Money? FindOwed(BrokenLeg fee) => _findBalance(fee.Leg)
        ?? (_ledger.State().Time.Since(fee.At) < CpoLimits.Retention ? fee.Penalty : null);

    /// <param name="Fee">The fee.</param>
    /// <param name="Owed">What is left of it.</param>
    /// <param name="Since">When this process learned of it, as a timestamp of the clock.</param>
    /// <param name="Why">Why the last attempt did not credit it.</param>
    private sealed record Waiting(
        BrokenLeg Fee, Money Owed, long Since, string Why = "its credit has not reached a block");
}
