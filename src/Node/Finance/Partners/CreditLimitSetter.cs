using Tomada.Charging;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;

namespace Tomada.Node.Partners;

/// <summary>
/// Sets each limit of <see cref="CreditDefaults"/> once. Staff can then change or remove it.
/// </summary>
/// <param name="ledger">The ledger.</param>
/// <param name="store">Remembers the limits that have existed.</param>
/// <param name="isBehind">Whether the node lacks blocks, in which staff may have set one.</param>
internal sealed class CreditLimitSetter(
    HandlerLedger ledger, PartnerStore store, Func<bool> isBehind)
{
    private static readonly Backoff s_retry = new(PartnerLimits.RetryMin, PartnerLimits.Interval);

    private readonly LedgerSubmitter _submitter = new(ledger);
    private readonly Wakeup _wakeup = new();
    private readonly List<SetCreditLimit> _overtaken = [];
    private (object, object, object) _seen;

    public Worker CreateWorker() =>
        new("default credit limits", SetAsync) { Wakeup = _wakeup, Retry = s_retry };

    public async Task<Due> SetAsync(CancellationToken ct)
    {
        TimeSpan? retryIn = null;
        foreach (SetCreditLimit limit in CreditDefaults.List(ledger.State(), ledger.Self)
            .Where(each => !store.HadLimit(each.Debtor, each.Currency)))
        {
            retryIn = new[] { retryIn, await SetAsync(limit, ct) }.Min();
        }

        foreach (SetCreditLimit staff in _overtaken.ToArray())
        {
            SubmitResult result =
                await _submitter.SubmitAsync($"{staff.Debtor}/{staff.Currency}", staff, ct);
            if (result.Outcome is null)
            {
                return Due.In(result.RetryIn);
            }

            _overtaken.Remove(staff);
        }

        return retryIn is { } delay ? Due.In(delay) : Due.WhenWoken;
    }

    /// <summary>Wakes the worker if the tariffs, the members or the limits have changed.</summary>
    public void Note(LedgerState state)
    {
        (object, object, object) tables =
            (state.TariffHashes, state.Members, state.Of(Tables.CreditLimits));
        if (tables != _seen)
        {
            _seen = tables;
            _wakeup.Set();
        }
    }

    /// <summary>Returns the time until the next attempt, or null if none is needed.</summary>
    private async Task<TimeSpan?> SetAsync(SetCreditLimit limit, CancellationToken ct)
    {
        LedgerState state = ledger.State();
        CreditLimits? existing =
            state.Of(Tables.CreditLimits).GetValueOrDefault(new(ledger.Self, limit.Debtor));
        if (existing?.In(limit.Currency) is { } set)
        {
            store.NoteLimit(limit.Debtor, set);
            return null;
        }

        if (existing?.Limits.Length >= LedgerLimits.LimitCurrenciesMax)
        {
            return null;
        }

        // Staff who have limited a debtor in one currency do not want it raised in another.
        long usual = state.Rules.CreditLimit;
        bool hasOwn = existing?.Limits
            .Any(each => each.Amount != CreditDefaults.FindOwnLimit(usual, each.Currency)) == true;
        if (hasOwn && limit.Limit > usual)
        {
            return null;
        }

        if (isBehind())
        {
            return PartnerLimits.RetryMin;
        }

        string key = $"{limit.Debtor}/{limit.Currency}";
        SubmitResult result = await _submitter.SubmitAsync(key, limit, ct);
        if (result.Outcome is not { IsApplied: true })
        {
            return result.RetryIn;
        }

        store.NoteLimit(limit.Debtor, new(limit.Limit!.Value, limit.Currency));
        if (await FindOvertakenAsync(limit, state.Height, ct) is { } staff)
        {
            _overtaken.Add(staff);
        }

        return null;
    }

    /// <summary>Finds a limit that staff set while the default was waiting for its block.</summary>
    private async Task<SetCreditLimit?> FindOvertakenAsync(
        SetCreditLimit limit, long after, CancellationToken ct)
    {
        long last = ledger.State().Height;
        List<SetCreditLimit> found = [];
        await foreach (AppliedBlock block in ledger.Follow(after, ct))
        {
            found.AddRange(block.Transactions.Where(each => each?.Content.Company == ledger.Self)
                .Select(each => each!.Content.Body).OfType<SetCreditLimit>()
                .Where(each => each.Debtor == limit.Debtor && each.Currency == limit.Currency));
            if (block.Seal.Height >= last)
            {
                break;
            }
        }

        return found is [.., var staff, var newest] && newest == limit ? staff : null;
    }
}
