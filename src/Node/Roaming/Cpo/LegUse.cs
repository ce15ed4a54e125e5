using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// Lets a reservation pay for a session at a backend's EVSE. The ledger lets a leg be used only
/// once, so the node waits until energy flows. A driver can then retry after a failed start.
/// </summary>
internal sealed class LegUse(
    HandlerLedger ledger, SessionBook book, SessionPricing pricing, LedgerSubmitter submitter)
{
    /// <summary>Returns the session with the reservation as its payer.</summary>
    public CpoSession Claim(CpoSession session, LegSecret key, Grant? fallback)
    {
        LedgerState state = ledger.StateWith(key.Leg);
        if (state.FindLeg(key.Leg) is not { } leg || session.Offer is not { } offer
            || !pricing.TryPin(state, leg.Request.Tariff))
        {
            return WithoutLeg(session, fallback, "its reservation is no longer on the ledger");
        }

        Timestamp earliest = LegReports.StartWindow(state.Rules, leg).From;
        Timestamp start = session.Report.StartedAt > earliest ? session.Report.StartedAt : earliest;
        return pricing.Priced(session with
        {
            Backend = session.Backend! with { Claim = new LegClaim(key, start, fallback) },
            Offer = offer with { Tariff = leg.Request.Tariff },
            Home = state.Trips[key.Leg.Trip].Home,
            Stop = null,
        });
    }

    /// <summary>Takes the next step to record on the ledger that the car came.</summary>
    /// <returns>False if the step must be retried.</returns>
    public async Task<bool> UseAsync(CpoSession session, CancellationToken ct)
    {
        LegClaim claim = session.Backend!.Claim!;
        LedgerState state = ledger.StateWith(claim.Key.Leg);
        Leg? before = state.FindLeg(claim.Key.Leg);

        // Attempts may have failed at a charging station before the leg came to the backend.
        SessionId newest = new(claim.Key.Leg, Math.Max(1, before?.Attempt ?? 0));
        if (state.Sessions.GetValueOrDefault(newest) is { Backend: not null } used
            && used.Start.At == claim.At && used.Evse == session.Report.Evse
            && !IsUsedByAnother(session, newest))
        {
            await book.UpdateAsync(session.Id, now => now! with { Reservation = newest });
            return true;
        }

        Timestamp at = ledger.Now();
        UseLeg use = new(claim.Key.Leg, claim.Key.Secret, claim.At);
        Outcome? outcome = LegReports.Check(state, use, at);

        // The driver may have taken another EVSE of the location.
        Body? body = before?.Request.Evse == session.Report.Evse || !session.HasCharged
            ? use
            : LegMoves.Find(state, use.Leg, [session.Report.Evse], at);
        if (outcome is null && body is not null)
        {
            outcome = (await submitter.SubmitAsync($"{session.Id}", body, ct)).Outcome;
            return outcome?.IsApplied == true;
        }

        if (outcome is not null && BillingPolicy.IsTemporary(outcome))
        {
            return false;
        }

        HoldCause why = outcome is null
            ? new(HoldCode.ReservedElsewhere, Id: $"{before!.Request.Evse}")
            : new(HoldCode.ReservationUnusable, Detail: ReasonMessages.Of(outcome));
        await book.UpdateAsync(session.Id, now =>
            WithoutLeg(now!.Apply(new CpoEvent.LegLost(why)), claim.Fallback, $"{why}"));
        return true;
    }

    /// <summary>Two sessions with one start must not share a CDR, which either could revoke.
    /// </summary>
    private bool IsUsedByAnother(CpoSession session, SessionId attempt) =>
        book.ListAt(session.Report.Evse, session.Period.Until).Any(each =>
            each.Id != session.Id && each.Reservation == attempt
            && each.State != CpoState.WrittenOff);

    /// <summary>Makes the session an ad hoc one, whose voucher is requested afterwards.</summary>
    private CpoSession WithoutLeg(CpoSession session, Grant? fallback, string why)
    {
        session = session with { Backend = session.Backend! with { Claim = null } };
        if (fallback is null || session.State == CpoState.Recorded
            || book.FindByGrant(fallback.Id) is not null)
        {
            return session with { Stop = OrderResult.Brief(why) };
        }

        return pricing.Priced(session with
        {
            Grant = fallback,
            Home = fallback.Home,
            Offer = Offer.Pick(fallback.Offers, session.Report.Evse, session.Report.Connector),
        });
    }
}
