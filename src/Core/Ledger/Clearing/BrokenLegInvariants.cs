using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>What must hold of a leg that was not kept: I5, I7 and I10.</summary>
internal static class BrokenLegInvariants
{
    public static void Check(ClearingRows rows, BrokenLeg broken, BrokenLeg? before)
    {
        LegId id = broken.Leg;
        Invariant.Require(
            rows.Trips.TryGetValue(id.Trip, out Trip? trip) && id.Number <= trip.Legs.Length,
            $"I10 broken leg {id} is a leg");
        Leg leg = trip!.Legs[id.Number - 1];
        bool isUnused = broken.Reason == BreakReason.NotUsed;
        Invariant.Require(
            leg.State == (isUnused ? LegState.Unused : LegState.Broken)
                && (leg.Attempt == 0 || !rows.Sessions.ContainsKey(new SessionId(id, leg.Attempt))),
            $"I10 leg {id} is {leg.State}, and broken before a session");
        // Pricing is costly, so a penalty that only moved to another state is not priced again.
        bool isKnown = before is not null && broken == before with
        {
            SettledIn = broken.SettledIn,
            State = broken.State,
            StoodAt = broken.StoodAt,
        };
        (Money, Money?) stored = (broken.Penalty, broken.ReverseChargedTax);
        (Money, Money?) priced = isKnown ? stored : isUnused
            ? NoShowRules.FeeOf(
                rows.OcpiTariffs.GetValueOrDefault(leg.Request.Tariff),
                leg,
                broken.TimeZone!,
                broken.IsPricedByOcpi == true,
                broken.ReverseChargedTax is not null)
            : (BrokenLeg.PenaltyOf(leg, trip.Home, broken.Permille), null);
        Invariant.Require(
            broken.Owner == leg.Owner && broken.Home == trip.Home && stored == priced,
            $"I7 the penalty of leg {id} recomputes");
        Invariant.Require(
            broken.SettledIn is not { } number
                || (broken.Penalty.Amount > 0
                    && rows.Periods.TryGetValue(number, out Period? period)
                    && period.State != PeriodState.Open),
            $"I5 the penalty of leg {id} is settled in a closed period");
        Invariant.Require(
            broken.State is null || (broken.SettledIn is null && rows.Disputes.ContainsKey(id)),
            $"I8 the penalty of leg {id} is credited after a dispute alone");
        Invariant.Require(
            rows.OpenPenalties.ContainsKey(id) == broken.IsOpen,
            $"I5 the penalty of leg {id} waits for netting until it is settled");
    }
}
