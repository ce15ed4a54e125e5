using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// Replaces a CDR in one transaction. The refund of the old CDR and the new one are netted by the
/// same period, so a correction changes a debt only by the difference.
/// </summary>
internal static class Replacements
{
    /// <summary>
    /// Returns what is still owed for the CDR that a report replaces, or null if it replaces none.
    /// Call it before <see cref="RevokePrevious"/>, which credits that amount.
    /// </summary>
    public static Money? FindOwed(Working state, SessionId id, bool? replaces)
    {
        if (replaces != true || id.Attempt == 1
            || !state.Cdrs.TryGet(id with { Attempt = id.Attempt - 1 }, out Cdr? old))
        {
            return null;
        }

        state.Of(Tables.Disputes).TryGet(old.Session, out Dispute? dispute);
        return dispute?.Remaining ?? old.Total;
    }

    /// <summary>Revokes the attempt before a report that replaces it.</summary>
    public static Outcome? RevokePrevious(
        Working state, TransactionContext context, SessionId id, bool? replaces)
    {
        if (replaces != true)
        {
            return null;
        }

        Outcome outcome = id.Attempt == 1
            ? Outcome.Refused(ReasonCode.NoReport)
            : ReportRules.Revoke(
                state, context, id with { Attempt = id.Attempt - 1 }, isReplaced: true);
        return outcome.IsApplied ? null : outcome;
    }

    /// <summary>
    /// Rejects a replacement above what was owed while the CPO has not paid an earlier refund. It
    /// could otherwise lower and raise the CDR in turns, and collect each increase.
    /// </summary>
    public static Outcome? RefuseIncrease(Working state, Cdr cdr, Money? owed)
    {
        if (owed is not { } before)
        {
            return null;
        }

        return cdr.Total.Currency == before.Currency && cdr.Total.Amount <= before.Amount
            ? null
            : Corrections.RefuseUnpaidRefund(state, cdr.Session, replaces: null);
    }

    /// <summary>Accepts a new CDR that asks no more than the eMSP had accepted.</summary>
    public static void AcceptIfCovered(Working state, SessionId id)
    {
        if (Inherited(state, id) is { } accepted
            && state.Cdrs.Get(id) is { State: CdrState.Issued } cdr
            && accepted == cdr.Total)
        {
            CdrRules.Accept(state, id);
        }
    }

    /// <summary>Returns how much of a CDR its eMSP has accepted, also of one that it replaced.
    /// </summary>
    public static Money Accepted(Working state, SessionId id)
    {
        Cdr cdr = state.Cdrs.Get(id);
        state.Of(Tables.Disputes).TryGet(id, out Dispute? dispute);
        if (dispute is { IsOpen: true } or { State: DisputeState.Credited })
        {
            return cdr.Total with { Amount = dispute.Level };
        }

        return cdr.State is CdrState.Accepted or CdrState.Settled
            ? cdr.Total
            : Inherited(state, id) ?? cdr.Total with { Amount = 0 };
    }

    /// <summary>
    /// Returns whether the CDR that follows a revoked one is in a period or an earlier one. It
    /// skips CDRs that were revoked in turn before anything of them was netted.
    /// </summary>
    public static bool IsNettedBy(Working state, SessionId replaced, Period period)
    {
        SessionId id = replaced with { Attempt = replaced.Attempt + 1 };
        state.Of(Tables.Disputes).TryGet(id, out Dispute? dispute);
        Cdr cdr = state.Cdrs.Get(id);
        (int number, Timestamp until) = (period.Number, period.Until!.Value);
        bool isNetted =
            cdr.NettedBy <= number || dispute?.Parts().Any(x => x.SettledIn <= number) == true;
        if (IsReportedAgain(state, id) && !(isNetted && Books.Moves(cdr)))
        {
            return IsNettedBy(state, id, period);
        }

        if (isNetted)
        {
            return true;
        }

        return !IsHeld(state, id) && cdr.State switch
        {
            CdrState.Issued or CdrState.Acknowledged or CdrState.Accepted => false,
            _ => (dispute?.EndedAt ?? dispute?.At) <= until,
        };
    }

    /// <summary>
    /// Returns whether a CDR waits with the refunds of the attempts before it. Together they must
    /// not pay out money that the eMSP has not paid, or that it owes again if its dispute fails.
    /// </summary>
    public static bool IsHeld(Working state, SessionId id) =>
        IsHeld(state, id, DueCredits.AwaitsPayment);

    /// <summary>Such a CDR must not name its period before the cut-off.</summary>
    public static bool MayBeHeld(Working state, SessionId id) =>
        IsHeld(state, id, DueCredits.MayAwaitPayment);

    /// <summary>Lists the revocations of a session's earlier attempts, newest first.</summary>
    public static IEnumerable<Dispute> RevokedBefore(Working state, ChargeId id)
    {
        for (int attempt = id.Attempt - 1; attempt > 0; attempt--)
        {
            if (state.Of(Tables.Disputes).TryGet(id with { Attempt = attempt }, out Dispute? old)
                && old.Revoked == true)
            {
                yield return old;
            }
        }
    }

    /// <summary>Returns whether the next attempt of a session has a CDR.</summary>
    public static bool IsReportedAgain(Working state, SessionId id) =>
        id.Attempt < SessionId.AttemptMax
        && state.Cdrs.Contains(id with { Attempt = id.Attempt + 1 });

    private static bool IsHeld(Working state, SessionId id, Func<Working, Dispute, bool> awaits)
    {
        // A later report does not wait, so the debtor would be billed for both.
        if (id.Attempt == 1 || !state.Edition.CorrectsCharges || IsReportedAgain(state, id))
        {
            return false;
        }

        Dispute[] refunds = [.. RevokedBefore(state, id).Where(each => each.AwaitsNetting)];
        state.Of(Tables.Disputes).TryGet(id, out Dispute? dispute);
        long total = state.Cdrs.Get(id).Total.Amount;
        long level = dispute is { IsOpen: true } or { State: DisputeState.Credited }
            ? dispute.Level
            : total;
        if (level >= refunds.Sum(each => each.NettedBefore))
        {
            return false;
        }

        return (dispute?.Suspends == true && level < total)
            || refunds.Any(each => awaits(state, each));
    }

    /// <summary>Returns the part of a CDR that was accepted of the one that it replaced.</summary>
    private static Money? Inherited(Working state, SessionId id)
    {
        if (id.Attempt == 1
            || !state.Of(Tables.Disputes).TryGet(id with { Attempt = id.Attempt - 1 }, out var old)
            || old.Replaced is not { } accepted)
        {
            return null;
        }

        Money total = state.Cdrs.Get(id).Total;
        return total.Currency == accepted.Currency
            ? total with { Amount = Math.Min(total.Amount, accepted.Amount) }
            : null;
    }
}
