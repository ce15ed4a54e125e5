using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>
/// A reserved car did not come: its home owes what the price list that the leg pinned asks for a
/// reservation that expires (OCPI RESERVATION and RESERVATION_EXPIRES). Most ask for nothing.
/// </summary>
public static class NoShowRules
{
    /// <summary>Returns the fee with tax for a leg that nobody uses.</summary>
    /// <param name="state">The ledger.</param>
    /// <param name="trip">Confirmed.</param>
    /// <param name="leg">One of its legs.</param>
    /// <param name="givenUpAt">When its home would say so; null: never.</param>
    public static Money CostOf(LedgerState state, Trip trip, Leg leg, Timestamp? givenUpAt) =>
        FeeOf(
            state.Edition.ChargesNoShows && leg.Owner != trip.Home
                ? state.OcpiTariffs.GetValueOrDefault(leg.Request.Tariff)
                : null,
            leg with { GivenUpAt = leg.GivenUpAt ?? givenUpAt },
            state.Locations[state.Evses[leg.Request.Evse].Published.Location].TimeZone,
            state.Edition.PricesNoShowsByOcpi,
            isReversed: false).Owed;

    /// <summary>
    /// Returns the time from which the CPO may free a leg whose driver has not arrived. A window
    /// can begin before its trip is decided, and the driver cannot start until then.
    /// </summary>
    public static Timestamp FreeFrom(Trip trip, Leg leg) => new(
        Math.Max(leg.Request.Window.From.UnixMs, trip.DecideBy.UnixMs) + LedgerLimits.NoShowMs);

    /// <summary>The leg ends without a session.</summary>
    internal static void End(Working state, LegId id)
    {
        // The driver could not cancel a window that began in an outage.
        if (TripRules.FindLeg(state, id) is { } unused
            && Outages.Contains(state, unused.Request.Window.From))
        {
            TripRules.Replace(state, id, unused with { Faulted = true });
        }

        TripRules.EndLeg(state, id, LegState.Unused);
        Trip trip = state.Trips.Get(id.Trip);
        Leg leg = trip.Legs[id.Number - 1];
        if (!state.Edition.ChargesNoShows || leg.Owner == trip.Home
            || !state.OcpiTariffs.TryGet(leg.Request.Tariff, out OcpiTariff? tariff))
        {
            return;
        }

        string zone = state.Locations.Get(state.Evses.Get(leg.Request.Evse).Published.Location)
            .TimeZone;

        // The invariants price it a second time.
        state.Work.Add(2 * OcpiPricing.StepsOf(tariff, leg.Request.Window));
        bool byOcpi = state.Edition.PricesNoShowsByOcpi;
        (Money fee, Money? tax) = FeeOf(
            tariff, leg, zone, byOcpi, ReverseCharging.Applies(state.Rules, trip.Home, leg.Owner));
        BrokenLeg missed = new(
            id, leg.Owner, trip.Home, BreakReason.NotUsed, IsSigned: false, state.Time, 0,
            fee, SettledIn: null, zone,
            IsPricedByOcpi: byOcpi ? true : null, ReverseChargedTax: tax);
        if (missed.IsOpen)
        {
            state.Of(Tables.BrokenLegs).Put(id, missed);
            state.Emit(new LegBroken(missed));
            BreakRules.Charge(state, missed);
        }
    }

    /// <summary>
    /// What the window costs that was kept for nobody, until it was given up, within the leg's cap;
    /// pure, so that anybody recomputes it (I7).
    /// </summary>
    internal static (Money Owed, Money? ReverseChargedTax) FeeOf(
        OcpiTariff? tariff, Leg leg, string timeZone, bool byOcpi, bool isReversed)
    {
        Money cap = leg.Request.PriceCap;
        if (PriceOf(tariff, leg, timeZone, byOcpi) is not { } price)
        {
            return (cap with { Amount = 0 }, null);
        }

        Money fee = price.AfterTaxes with
        {
            Amount = Math.Min(price.AfterTaxes.Amount, cap.Amount),
        };
        if (!isReversed)
        {
            return (fee, null);
        }

        Money net = ReverseCharging.Scale(fee, price.BeforeTaxes, price.AfterTaxes);
        return (net, fee - net);
    }

    /// <summary>
    /// Returns the breakdown of a no-show fee before its price cap, or null for a CPO's penalty.
    /// </summary>
    public static SessionPrice? PriceOf(OcpiTariff tariff, Leg leg, BrokenLeg broken) =>
        broken is { Reason: BreakReason.NotUsed, TimeZone: { } zone }
            ? PriceOf(tariff, leg, zone, broken.IsPricedByOcpi == true)
            : null;

    private static SessionPrice? PriceOf(OcpiTariff? tariff, Leg leg, string timeZone, bool byOcpi)
    {
        TimeWindow kept = leg.Request.Window;
        if (leg.GivenUpAt is { } givenUp && givenUp < kept.Until)
        {
            // Never empty, so that a fee counts that is asked once.
            Timestamp soonest = new(kept.From.UnixMs + 1);
            kept = kept with { Until = givenUp > soonest ? givenUp : soonest };
        }

        // Edition 2 would apply the minimum price even to a tariff without such elements.
        if (leg.Faulted == true
            || tariff?.Elements.Any(each => each.Restrictions?.Reservation is not null) != true)
        {
            return null;
        }

        PricedSession unused = new(
            [new ChargingPeriod(kept, Activity.Reserved, 0)], ReservationExpired: true, timeZone);
        return byOcpi
            ? OcpiPricing.Price(tariff, unused)
            : OcpiPricing.PriceAsEdition2(tariff, unused);
    }
}
