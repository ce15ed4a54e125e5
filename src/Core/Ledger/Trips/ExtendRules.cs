using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// The eMSP adds time, energy or both to a leg. A rejected extension leaves the leg unchanged.
/// </summary>
/// <param name="Leg">A confirmed or charging leg of one of the sender's trips.</param>
/// <param name="Until">The new end of the window, on a multiple of gridMs. It must not be earlier
/// than the current end.</param>
/// <param name="EnergyWh">The new total energy, in Wh. It must not decrease.</param>
/// <param name="PriceCap">The new price cap for the whole leg. It must not decrease.</param>
public sealed record ExtendLeg(LegId Leg, Timestamp Until, long EnergyWh, Money PriceCap) : Body
{
    public static new Codec<ExtendLeg> Codec { get; } = RecordCodec<ExtendLeg>.Versioned(1)
        .Field(1, "leg", x => x.Leg, LegId.Codec)
        .Field(2, "until", x => x.Until, Timestamp.Codec)
        .Field(3, "energyWh", x => x.EnergyWh, Codecs.Long(1, LedgerLimits.EnergyWhMax))
        .Field(4, "priceCap", x => x.PriceCap, Money.Codec);
}

/// <summary>
/// ExtendLeg: the time behind a leg is given as it is to a new trip, to whoever asks first. Its
/// owner is not asked: he offers the EVSE on the ledger, and its car is there or is awaited.
/// </summary>
internal static class ExtendRules
{
    public static Outcome Apply(Working state, TransactionContext context, ExtendLeg body)
    {
        if (TripRules.FindLeg(state, body.Leg) is not { } leg)
        {
            return Outcome.Refused(ReasonCode.LegUnknown);
        }

        Trip trip = state.Trips.Get(body.Leg.Trip);
        LegRequest longer = leg.Request with
        {
            Window = leg.Request.Window with { Until = body.Until },
            EnergyWh = body.EnergyWh,
            PriceCap = body.PriceCap,
        };
        Outcome? refusal = trip.Home != context.Sender
            ? Outcome.Refused(ReasonCode.TripOfOther, trip.Home)
            : RefuseState(state, leg)
            ?? RefuseLess(leg, longer)
            ?? RefuseWindow(state, trip, leg.Number, longer.Window)
            ?? TripProposals.RefuseOffer(state, longer, leg.Number)
            ?? CreditRules.Refuse(state, trip.Home, [MoreOf(leg.Request, longer)])
            ?? (CalendarRules.TryExtend(state, longer.Evse, new Booking(longer.Window, body.Leg))
                ? null
                : Outcome.Refused(
                    ReasonCode.WindowTaken, leg.Number, longer.Evse, longer.Window));
        if (refusal is null)
        {
            // The CPO is not asked, so an extension does not raise its penalty.
            Leg priced = TripProposals.WithPrice(state, trip, leg);
            Extend(state, trip, priced with { Request = longer });
        }

        return refusal ?? Outcome.Applied;
    }

    private static void Extend(Working state, Trip trip, Leg leg)
    {
        LegId id = TripRules.IdOf(trip, leg);
        LegRequest before = trip.Legs[leg.Number - 1].Request;
        HoldRules.Remove(state, id);
        TripRules.Replace(state, id, leg);
        HoldRules.Put(state, new Hold(id, trip.Home, leg.Request.PriceCap));
        CreditRules.TellIfNear(state, trip with
        {
            Legs = [leg with { Request = MoreOf(before, leg.Request) }],
        });
        Timestamp graceEnd =
            new(leg.Request.Window.Until.UnixMs + state.Rules.SessionGraceMs);
        if (leg.State == LegState.Charging)
        {
            Deadlines.Set(
                state, DeadlineKind.SessionSilence,
                new SessionId(id, leg.Attempt).ToString(), graceEnd);
        }
        else
        {
            Deadlines.Set(state, DeadlineKind.LegUnused, id.ToString(), graceEnd);
        }

        state.Emit(new LegExtended(id, leg.Request.Window));
    }

    /// <summary>After the window a station has taken the power off, and signed that.</summary>
    private static Outcome? RefuseState(Working state, Leg leg) =>
        leg.State is not (LegState.Confirmed or LegState.Charging)
            ? Outcome.Refused(ReasonCode.LegNotExtendable, leg.Number, leg.State.ToString())
            : leg is { State: LegState.Confirmed, GivenUpAt: not null }
            ? Outcome.Refused(ReasonCode.LegNotExtendable, leg.Number, nameof(LegGivenUp))
            : leg.Request.Window.Until <= state.Time
            ? Outcome.Refused(ReasonCode.ExtendedTooLate, leg.Number, leg.Request.Window.Until)
            : null;

    private static Outcome? RefuseLess(Leg leg, LegRequest longer)
    {
        LegRequest before = leg.Request;
        bool isLess = longer.Window.Until < before.Window.Until
            || longer.EnergyWh < before.EnergyWh
            || longer.PriceCap.Currency != before.PriceCap.Currency
            || longer.PriceCap.Amount < before.PriceCap.Amount;
        bool isMore = longer.Window.Until > before.Window.Until
            || longer.EnergyWh > before.EnergyWh;
        return isLess || !isMore ? Outcome.Refused(ReasonCode.NothingMore, leg.Number) : null;
    }

    private static Outcome? RefuseWindow(Working state, Trip trip, int leg, TimeWindow window)
    {
        long gridMs = state.Rules.GridMs;
        return window.Until.UnixMs % gridMs != 0
            ? Outcome.Refused(ReasonCode.WindowOffGrid, leg, window, gridMs / 60_000)
            : window.Until.UnixMs
                > Math.Min(state.Time.UnixMs, window.From.UnixMs) + state.Rules.HorizonMs
            ? Outcome.Refused(
                ReasonCode.WindowTooFar, leg, window, state.Rules.HorizonMs / 86_400_000)
            : trip.Legs.FirstOrDefault(each => each.Number > leg
                && !TripRules.HasEnded(each.State)
                && each.Request.Window.From < window.Until) is { } next
            ? Outcome.Refused(ReasonCode.LegsOverlap, next.Number, next.Request.Window, leg)
            : null;
    }

    /// <summary>What is asked beside the leg's hold, which stands already.</summary>
    private static LegRequest MoreOf(LegRequest before, LegRequest longer) => longer with
    {
        PriceCap = longer.PriceCap with
        {
            Amount = longer.PriceCap.Amount - before.PriceCap.Amount,
        },
    };
}
