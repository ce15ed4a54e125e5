using System.Diagnostics;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// BreakLeg: a confirmed leg that cannot be kept ends, and the others of its trip stand. Once a
/// session runs, its end says what was delivered and no leg is broken any more; before all owners
/// have accepted, the answer is to refuse.
/// </summary>
internal static class BreakRules
{
    public static Outcome Apply(Working state, TransactionContext context, BreakLeg body)
    {
        LegBreak said = body.Break;
        if (TripRules.FindLeg(state, said.Leg) is not { } leg)
        {
            return Outcome.Refused(ReasonCode.LegUnknown);
        }

        bool isNoShow = said.Reason == BreakReason.NotUsed && leg.GivenUpAt is null;
        if (isNoShow && !state.Edition.FreesBlockedEvses)
        {
            return Outcome.Refused(ReasonCode.NotUsedByRules);
        }

        Trip trip = state.Trips.Get(said.Leg.Trip);
        Outcome? refusal = RefuseLeg(state, context, leg, said)
            ?? RefuseTime(state, trip, said)
            ?? (isNoShow ? RefuseEarly(state, trip, leg) : null)
            ?? RefuseSignature(state, context, body);
        if (refusal is not null)
        {
            return refusal;
        }

        if (said.Reason == BreakReason.NotUsed)
        {
            // The fee counts until now, because the CPO can sell the rest of the window again.
            TripRules.Replace(
                state, said.Leg, leg with { GivenUpAt = leg.GivenUpAt ?? state.Time });
            NoShowRules.End(state, said.Leg);
            return Outcome.Applied;
        }

        bool isOwnFault = said.Reason == BreakReason.Occupied && IsBlockedByEmsp(state, trip, leg);
        Break(
            state, said.Leg, said.Reason, body.StationSignature is not null,
            isOwnFault ? 0 : PermilleOf(state));
        return Outcome.Applied;
    }

    /// <summary>Returns the penalty rate for a leg that its CPO fails to honor.</summary>
    internal static int PermilleOf(Working state) => state.Rules.BreakPenaltyPermille ?? 0;

    /// <summary>Ends a confirmed leg as broken; its CPO owes that share of its price.</summary>
    internal static void Break(
        Working state, LegId id, BreakReason reason, bool isSigned, int permille)
    {
        Trip trip = state.Trips.Get(id.Trip);
        Leg leg = TripProposals.WithPrice(state, trip, trip.Legs[id.Number - 1]);
        TripRules.Replace(state, id, leg);
        BrokenLeg broken = new(
            id,
            leg.Owner,
            trip.Home,
            reason,
            isSigned,
            state.Time,
            permille,
            BrokenLeg.PenaltyOf(leg, trip.Home, permille),
            SettledIn: null);
        state.Of(Tables.BrokenLegs).Put(id, broken);
        state.Emit(new LegBroken(broken));
        TripRules.EndLeg(state, id, LegState.Broken);
        Charge(state, broken);
    }

    // Nobody need accept it: the rules make it of what stands on the ledger, so it is netted next.
    internal static void Charge(Working state, BrokenLeg broken)
    {
        if (broken.IsOpen)
        {
            state.Of(Tables.OpenPenalties).Put(broken.Leg, true);
            Debts.Add(state, broken.Claim);
            state.Post([new Posting(
                Books.Of(broken.Claim.Creditor, AccountKind.Clearing, broken.Penalty),
                Books.Of(broken.Claim.Debtor, AccountKind.Clearing, broken.Penalty),
                broken.Penalty)]);
        }
    }

    private static Outcome? RefuseLeg(
        Working state, TransactionContext context, Leg leg, LegBreak said)
    {
        if (leg.Owner != context.Sender)
        {
            return Outcome.Refused(ReasonCode.LegOfOther, leg.Number, leg.Owner);
        }

        if (leg.Request.Evse != said.Evse)
        {
            return Outcome.Refused(ReasonCode.BrokenElsewhere, leg.Number, leg.Request.Evse);
        }

        return leg.State switch
        {
            LegState.Confirmed when !TripRules.HasLapsed(state, said.Leg) => null,
            LegState.Confirmed => Outcome.Refused(ReasonCode.BrokenAfterGrace, leg.Number),
            LegState.Waiting => Outcome.Refused(
                ReasonCode.LegDecided, leg.Number, leg.State.ToString(), leg.State.ToString()),
            LegState.Held => Outcome.Refused(ReasonCode.BrokenWhileHeld, leg.Number),
            LegState.Accepted => Outcome.Refused(ReasonCode.BrokenWhileAccepted, leg.Number),
            LegState.Charging => Outcome.Refused(ReasonCode.BrokenWhileCharging, leg.Number),
            _ when leg.State == LegState.Released || TripRules.HasEnded(leg.State) =>
                Outcome.Refused(ReasonCode.BrokenAfterEnd, leg.Number, leg.State.ToString()),
            _ => throw new UnreachableException(leg.State.ToString()),
        };
    }

    /// <summary>
    /// Returns whether another car of the same eMSP stayed into the leg's window. The eMSP could
    /// arrange that in order to earn the penalty.
    /// </summary>
    private static bool IsBlockedByEmsp(Working state, Trip trip, Leg leg)
    {
        // A backend's sessions have no order, but a running one still has its booking.
        if (CalendarRules.BookingBefore(state, leg.Request) is { } before
            && TripRules.FindLeg(state, before) is { State: LegState.Charging, ReportBy: not null })
        {
            return state.Trips.Get(before.Trip).Home == trip.Home
                && state.Time > leg.Request.Window.From;
        }

        if (!state.Edition.ChecksPriceCaps
            || !state.Of(Tables.NewestSessions).TryGet(leg.Request.Evse, out SessionId newest))
        {
            return false;
        }

        Session session = state.Sessions.Get(newest);
        Timestamp until = session.State == SessionState.Active ? state.Time : session.LastAt;
        return session.Home == trip.Home && until > leg.Request.Window.From;
    }

    private static Outcome? RefuseEarly(Working state, Trip trip, Leg leg)
    {
        Timestamp from = NoShowRules.FreeFrom(trip, leg);
        return state.Time < from
            ? Outcome.Refused(ReasonCode.NoShowTooEarly, leg.Number, from)
            : null;
    }

    private static Outcome? RefuseTime(Working state, Trip trip, LegBreak said)
    {
        long latest = state.Time.UnixMs + (LedgerLimits.DeviceAheadMsMax * state.Clock.Factor);
        return said.At.UnixMs > latest
            ? Outcome.Refused(ReasonCode.TimeAhead, said.At, state.Time)
            : said.At < trip.ProposedAt
            ? Outcome.Refused(ReasonCode.BrokenBeforeTrip, said.At, trip.ProposedAt)
            : null;
    }

    private static Outcome? RefuseSignature(
        Working state, TransactionContext context, BreakLeg body)
    {
        LegBreak said = body.Break;
        if (body.StationSignature is not { } signature)
        {
            return null;
        }

        if (said.Reason == BreakReason.StationUnreachable)
        {
            return Outcome.Refused(ReasonCode.SignedUnreachable);
        }

        return SessionRules.RefuseSignature(
            state, context, said.Evse, said.SignedMessage(state.Network), signature);
    }
}
