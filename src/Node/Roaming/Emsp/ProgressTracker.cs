using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Roaming.Cards;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>
/// Stores the progress that CPOs report, raises caps, and decides when a session must stop. It runs
/// inside the store's writes.
/// </summary>
internal sealed class ProgressTracker(
    HandlerLedger ledger, ICards cards, Func<LegId, DriverLeg?> findLeg, SpendingGuard guard,
    VoucherIssuer issuer, RetailPlans plans)
{
    /// <summary>Returns the reply for the CPO, and the session if its state changed.</summary>
    public (ProgressResult Result, DriverSession? Changed) Take(
        SessionRows rows, CompanyId owner, ProgressCall call)
    {
        Timestamp now = ledger.Now();
        if (Find(rows, owner, call, now) is not { } before)
        {
            // A reservation is paid through the ledger, whatever this node knows of it.
            string? why = call.Authorization is null ? null : "the authorization is unknown";
            return (new ProgressResult(null, why), null);
        }

        if (WhyForeign(before, call) is { } foreign)
        {
            return (new ProgressResult(before.Voucher, foreign), null);
        }

        // Calls can arrive out of order. Only a final report corrects a final report.
        bool isStale = !call.IsEnded
            && (before.Progress is { IsEnded: true } || call.At < before.Progress?.At);
        DriverSession after = isStale ? before : before with { Progress = call };
        after = after with { Stop = after.Stop ?? WhyCardStops(after, now) };
        string? waitsFor = null;
        if (!isStale
            && after is { PowerW: > 0, AcceptedRequest: null, Voucher.Voucher: var voucher })
        {
            (after, waitsFor) = Fund(rows, after, voucher, call, now);
        }

        // At an own EVSE, a decision of staff can change the bill and leave the progress as it was.
        if (after != before || (call.IsEnded && owner == ledger.Self))
        {
            after = plans.Reprice(rows, after);
            rows.PutProgress(before, after, now);
        }

        return (
            new ProgressResult(after.Voucher, after.HasEnded ? waitsFor : after.Stop),
            after.Progress == before.Progress ? null : after);
    }

    private static string? WhyForeign(DriverSession session, ProgressCall call)
    {
        if (call.Evse.Company != session.Owner)
        {
            return $"the authorization is not valid at EVSE {call.Evse}";
        }

        return session.Voucher is { Voucher.Cap: var cap } && cap.Currency != call.Cost.Currency
            ? $"the authorization is for {cap.Currency}, not {call.Cost.Currency}"
            : null;
    }

    private DriverSession? Find(
        SessionRows rows, CompanyId owner, ProgressCall call, Timestamp now)
    {
        if (call.Authorization is { } id)
        {
            return rows.Find(Voucher.LegOf(ledger.Self, owner, id));
        }

        if (call.Leg is not { } leg
            || ledger.State().FindLeg(leg)?.Request.Evse != call.Evse
            || call.Evse.Company != owner
            || findLeg(leg) is not { } own)
        {
            return null;
        }

        DriverSession session = rows.Find(leg)
            ?? new DriverSession(leg, [call.Evse], 0, now, Backend: own.Backend)
            {
                Driver = own.Driver,
            };

        // After a failed attempt, the reservation has another session.
        return call.StartedAt > session.Progress?.StartedAt
            ? session with { Progress = null, Cdr = null }
            : session;
    }

    private string? WhyCardStops(DriverSession session, Timestamp now) =>
        session.Card is { } card
        && (cards.Resolve(session.Owner, card.Alias) is not OwnCard own
            || issuer.HasPassed(own.InvalidFrom, now))
            ? VoucherIssuer.CardInvalid
            : null;

    /// <summary>Applies the company's limits to an ad hoc session, and raises its cap.</summary>
    /// <returns>The session, and the limit for which its cost waits for staff, if any.</returns>
    private (DriverSession Session, string? WaitsFor) Fund(
        SessionRows rows, DriverSession session, Voucher voucher, ProgressCall call, Timestamp now)
    {
        LedgerState state = ledger.State();
        int factor = state.Clock.Factor;
        Currency currency = voucher.Cap.Currency;
        Timestamp start = voucher.Start.From.Plus(ChargingLimits.ClockSlack * factor);
        CapPolicy policy = new(
            [.. voucher.Tariffs.Select(rows.ReadTariff)], session.PowerW,
            guard.LimitsAt(start, currency), factor, session.Quote)
        {
            SignedToday = guard.SignedToday(rows, session.Owner, currency),
            NoCredit = guard.CheckCredit(session.Owner, currency),
        };
        string? stop = session.Stop ?? policy.WhyStop(call);

        // The energy until the station has stopped is still paid for.
        Timestamp? paidUntil =
            session.EnergyPaidUntil ?? (stop is null ? null : now.Plus(policy.Ahead));
        bool isValid = state.DecidedTime(now) < Vouchers.DeadlineOf(state, voucher);
        (Money cap, LimitBreach? breach) =
            isValid ? policy.Next(voucher, call, now, paidUntil) : new CapResult(voucher.Cap);
        session = session with { Stop = stop, EnergyPaidUntil = paidUntil };
        if (cap != voucher.Cap)
        {
            Voucher raised = Vouchers.Raise(voucher, cap, now);
            guard.Count(rows, raised, voucher.Cap);
            session = session with { Voucher = issuer.SignVoucher(raised) };
        }

        if (breach is null || session.IsCapped == true)
        {
            return (session, null);
        }

        if (breach.Setting is LimitBreach.Budget or LimitBreach.Credit && !call.IsEnded)
        {
            // The cap alone would not show the CPO why it has stopped rising.
            session = session with { Stop = stop ?? breach.Why };
        }

        bool isInTime = call.Cost.Amount <= cap.Amount;
        guard.Report(session.Owner, breach, isInTime ? "a session is stopped" : "a session waits");
        return isInTime ? (session with { IsCapped = true }, null) : (session, breach.Why);
    }
}
