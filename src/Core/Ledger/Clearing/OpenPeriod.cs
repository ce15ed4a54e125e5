using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>What the open period would come to if it were closed now.</summary>
/// <param name="Period">The open one.</param>
/// <param name="Positions">What each company owes or is owed by what was accepted.</param>
/// <param name="Payments">How that would be paid, without set-offs and refunds that wait.</param>
/// <param name="Unaccepted">The same of CDRs that their home companies have not accepted yet: the
/// next closing leaves them out.</param>
/// <param name="Disputed">The same of CDRs and penalties that are disputed.</param>
public sealed record OpenPeriod(
    Period Period,
    ImmutableArray<Position> Positions,
    ImmutableArray<Payment> Payments,
    ImmutableArray<Position> Unaccepted,
    ImmutableArray<Position> Disputed)
{
    public static OpenPeriod Of(LedgerState state)
    {
        ImmutableArray<Position> positions = PositionsOf(state);
        return new OpenPeriod(
            state.Periods[state.OpenPeriodNumber],
            positions,
            PaymentsOfClosing(state) ?? Netting.Payments(positions),
            Netting.Positions(state.Of(Tables.UnacceptedDebts).Select(each => new Claim(
                each.Key.Between.Debtor, each.Key.Between.Creditor,
                new Money(each.Value, each.Key.Currency)))),
            Netting.Positions(state.Of(Tables.DisputedCharges).Keys
                .Select(id => DisputedClaim(state, id)).OfType<Claim>()));
    }

    /// <summary>Computes only <see cref="Positions"/>.</summary>
    public static ImmutableArray<Position> PositionsOf(LedgerState state)
    {
        // As the closing takes them: what has no room waits for the next period.
        int most = state.Edition.NetsInSteps ? int.MaxValue : LedgerLimits.PeriodCdrsMax;
        ImmutableArray<Position> due = Netting.Positions(
            Netting.WithPosition(state.Edition, DueCdrs.Claims(state.Of(Tables.DueDebts))));
        PeriodContent rest = PeriodContent.Take(
            new PeriodRoom(state.Edition, most, due),
            state.Of(Tables.AcceptedCdrs).Keys.Select(id => state.Cdrs[id]),
            state.Of(Tables.OpenPenalties).Keys.Select(id => state.Of(Tables.BrokenLegs)[id]),
            state.Of(Tables.OpenCredits).Keys.Select(id => state.Of(Tables.Disputes)[id]));
        return Netting.Positions(Netting.WithPosition(state.Edition, rest.Claims), due);
    }

    /// <summary>Returns the claim of a charge that a dispute keeps out of netting.</summary>
    private static Claim? DisputedClaim(LedgerState state, ChargeId id)
    {
        if (id.Session is { } session)
        {
            Cdr cdr = state.Cdrs[session];
            bool isHeld = cdr.State == CdrState.Disputed && Books.Moves(cdr);
            return isHeld ? PeriodRules.ClaimOf(cdr) : null;
        }

        BrokenLeg broken = state.Of(Tables.BrokenLegs)[id.Leg];
        return broken.State == PenaltyState.Disputed ? broken.Claim : null;
    }

    /// <summary>
    /// Closes the period on a copy of the state, if a debt or a refund can change the result.
    /// Returns null otherwise, and if that takes more than one block.
    /// </summary>
    private static ImmutableArray<Payment>? PaymentsOfClosing(LedgerState state)
    {
        Working copy = new(state, state.Time);
        int number = state.OpenPeriodNumber;
        bool isPlain = state.Parties.IsEmpty && state.Of(Tables.OpenCredits).IsEmpty
            && state.Of(Tables.UnpaidPeriods).IsEmpty && state.Of(Tables.WrittenOffDebts).IsEmpty;
        if (isPlain || !state.Edition.SettlesDefaultsDirectly || number == LedgerLimits.PeriodMax
            || PeriodClosing.RefuseWhileNetted(copy, number - 1) is not null)
        {
            return null;
        }

        PeriodClosing.Begin(copy, state.Periods[number]);
        Period closed = copy.Periods.Get(number);
        return closed.State == PeriodState.CutOff
            ? null
            : closed.Payments.RemoveAll(each => !each.IsOpen);
    }
}
