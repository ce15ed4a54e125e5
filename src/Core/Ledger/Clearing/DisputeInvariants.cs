using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>What must hold of a disputed charge: I5, I8 and I9.</summary>
internal static class DisputeInvariants
{
    public static void Check(ClearingRows rows, Dispute dispute)
    {
        ChargeId id = dispute.Session;
        (Claim Claim, int? SettledIn, bool IsThere) charge = id.Session is { } session
            ? OfCdr(rows, dispute, session)
            : OfPenalty(rows, dispute);
        Invariant.Require(
            charge.Claim == new Claim(dispute.Debtor, dispute.Creditor, dispute.Total)
                && dispute.Admitted.Amount >= 0
                && dispute.Admitted.Amount < dispute.Total.Amount,
            $"I8 a credit of {id} takes back exactly what it says");
        Invariant.Require(
            dispute.Corrects is { } period ? charge.SettledIn == period : charge.IsThere,
            $"I9 {id} is not netted while it is disputed");
        Invariant.Require(
            dispute.IsOpen == (dispute.EndedAt is null)
                && dispute.IsOpen == rows.Deadlines.ContainsKey(
                    new DeadlineSubject(DeadlineKind.Dispute, id.ToString())),
            $"the dispute of {id} has a deadline until it ends");
        Invariant.Require(
            rows.OpenCredits.ContainsKey(id) == dispute.AwaitsNetting
                && (dispute.SettledIn is not { } number
                    || (dispute.Claim.MovesMoney
                        && number > (dispute.Corrects ?? 0)
                        && rows.Periods.TryGetValue(number, out Period? settled)
                        && settled.State != PeriodState.Open)),
            $"I5 the credit of {id} waits for netting until a later period settles it");
    }

    private static (Claim Claim, int? SettledIn, bool IsThere) OfCdr(
        ClearingRows rows, Dispute dispute, SessionId session)
    {
        if (!rows.Cdrs.TryGetValue(session, out Cdr? cdr))
        {
            return default;
        }

        bool isThere = dispute.Suspends
            ? cdr.State == CdrState.Disputed
            : dispute.State == DisputeState.Credited || dispute.Lowered is not null
            ? cdr.State == CdrState.Credited
            : cdr.State is CdrState.Accepted or CdrState.Settled;
        return (PeriodRules.ClaimOf(cdr), cdr.StandingIn(rows.OpenPeriod).SettledIn, isThere);
    }

    private static (Claim Claim, int? SettledIn, bool IsThere) OfPenalty(
        ClearingRows rows, Dispute dispute)
    {
        if (!rows.BrokenLegs.TryGetValue(dispute.Session.Leg, out BrokenLeg? broken))
        {
            return default;
        }

        bool isCredited = dispute.State == DisputeState.Credited || dispute.Lowered is not null;
        PenaltyState? expected = dispute.Suspends
            ? PenaltyState.Disputed
            : isCredited ? PenaltyState.Credited : null;
        return (broken.Claim, broken.SettledIn, broken.State == expected);
    }
}
