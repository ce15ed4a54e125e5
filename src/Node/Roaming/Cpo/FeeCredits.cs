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
    private readonly TimeProvider _wall;
    private readonly Func<LegId, Money?> _findBalance;
    private readonly LedgerSubmitter _submitter;
    private readonly ConcurrentDictionary<LegId, Waiting> _fees = [];
    private readonly Wakeup _wakeup = new();

    public FeeCredits(
        HandlerLedger ledger, CpoStore store, TimeProvider wall, Func<LegId, Money?> findBalance)
    {
        (_ledger, _store, _wall, _findBalance) = (ledger, store, wall, findBalance);
        _submitter = new(ledger);
        store.ListFees().ForEach(Keep);
    }

    /// <summary>Adds a fee. It is on disk when the task completes.</summary>
    public async Task AddAsync(BrokenLeg fee)
    {
        await _store.SaveAsync(fee);
        Keep(fee);
        _wakeup.Set();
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
        .Select(Describe);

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

    private void Keep(BrokenLeg fee) =>
        _fees.TryAdd(fee.Leg, new(fee, fee.Penalty, _wall.GetTimestamp()));

    private async Task<Due> StepAsync(CancellationToken ct)
    {
        TimeSpan retryIn = CpoLimits.RetryMax;
        foreach (Waiting[] batch in
            _fees.Values.OrderBy(each => each.Fee.Leg).Chunk(CpoLimits.FeeCreditsMax))
        {
            TimeSpan[] delays = await Task.WhenAll(batch.Select(each => SettleAsync(each, ct)));
            retryIn = delays.Append(retryIn).Min();
        }

        return _fees.IsEmpty ? Due.WhenWoken : Due.In(retryIn);
    }

    /// <summary>Returns when to look at the fee again, if it is still owed.</summary>
    private async Task<TimeSpan> SettleAsync(Waiting waiting, CancellationToken ct)
    {
        BrokenLeg fee = waiting.Fee;
        (string? why, TimeSpan? retryIn) = await CreditAsync(fee, ct);
        if (why is not null && FindOwed(fee) is { Amount: > 0 } owed)
        {
            _fees[fee.Leg] = waiting with { Owed = owed, Why = why };
            return retryIn ?? CpoLimits.RetryMax;
        }

        await _store.RemoveFeeAsync(fee.Leg);
        _fees.TryRemove(fee.Leg, out _);
        return CpoLimits.RetryMax;
    }

    /// <summary>Returns why the ledger has not credited a fee, or null if it has.</summary>
    private async Task<(string? Why, TimeSpan? RetryIn)> CreditAsync(
        BrokenLeg fee, CancellationToken ct)
    {
        if (_ledger.Archive.TryInclude(_ledger.State(), fee.Leg.Trip) is not { } state)
        {
            return ("it is in a part of the archive that this node has not fetched", null);
        }

        if (!state.Of(Tables.BrokenLegs).ContainsKey(fee.Leg))
        {
            // After a restore, the ledger can be behind the stored fees.
            return (state.Time <= fee.At ? "this node is behind" : "it has left the ledger", null);
        }

        if (NoShowPolicy.CreateCredit(state, fee.Leg) is not { } credit)
        {
            return default;
        }

        (Submission end, TimeSpan retryIn, _) =
            await _submitter.SubmitAsync($"credit {fee.Leg}", credit, ct);
        return end.Outcome?.IsApplied == true
            ? default
            : (end.Why ?? "the ledger rejects the credit", retryIn);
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
