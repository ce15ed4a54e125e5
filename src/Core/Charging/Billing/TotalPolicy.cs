using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>Returns the offer that a session's connector had at another start.</summary>
public delegate Offer? FindOfferAt(Timestamp start);

/// <summary>
/// Limits a backend's session to its certain price: no more than the backend's own total, and no
/// more than it would cost if its station's clock was wrong. Without a total, time that the backend
/// has summed counts in its cheapest order.
/// </summary>
public static class TotalPolicy
{
    /// <summary>Returns the session with its limit and its cost.</summary>
    /// <param name="session">A backend's session.</param>
    /// <param name="costs">Its prices.</param>
    /// <param name="findOffer">The connector's offers at other times, if they are known.</param>
    public static CpoSession Apply(
        CpoSession session, SessionCosts costs, FindOfferAt? findOffer = null)
    {
        BackendFacts backend = session.Backend! with { Most = null };
        session = costs.Priced(session with { Backend = backend });
        if (session is not { Backend.Terms: { } terms, Cost: { } price })
        {
            return session;
        }

        CpoSession reported = session with { Decided = null };
        List<Money?> limits = [FindCheapestOrder(session, costs, terms)];
        if (terms.IsBinding || !BillsMoreThan(session, reported))
        {
            Money? asked = FindAsked(reported, costs);
            Money? moved = session.Corrected?.Start is null
                ? FindClockPrice(reported, costs, asked, findOffer)
                : null;
            limits.AddRange(asked, moved, FindWithLaterTax(reported, costs, asked, findOffer));
        }

        Money? most = limits
            .Where(each => each?.Currency == price.Currency)
            .Where(each => each?.Amount >= 0 && each?.Amount < price.Amount)
            .MinBy(each => each?.Amount);
        return most is null
            ? session
            : costs.Priced(session with { Backend = backend with { Most = most } });
    }

    /// <summary>Returns a session's cost under another offer, in its cheapest order.</summary>
    public static Money? PriceUnder(Offer? offer, CpoSession session, SessionCosts costs) =>
        PriceInCheapestOrder(session with { Offer = offer }, costs, session.Backend?.Terms);

    /// <summary>Returns why a session could still be overcharged, or null.</summary>
    public static HoldCause? WhyHeld(
        CpoSession session, SessionCosts costs, FindOfferAt? findOffer = null)
    {
        if (session is not { Backend.Terms: { } terms, Decided: null, CappedCost: { } billed })
        {
            return null;
        }

        if (terms.Doubt is not null)
        {
            return terms.Doubt;
        }

        Money? asked = FindAsked(session, costs);
        if (asked is { } limit && Exceeds(billed, limit, ChargingLimits.TotalDifferenceMax))
        {
            return asked == terms.Total
                ? new(HoldCode.AboveBackendTotal, Cost: billed, Limit: limit)
                : new(
                    HoldCode.AboveBackendNetTotal, Cost: billed, Limit: limit, Total: terms.Total);
        }

        if (FindCheapestOrder(session, costs, terms) is { } cheapest
            && Exceeds(billed, cheapest, ChargingLimits.TotalDifferenceMax))
        {
            return new(HoldCode.OrderChangesPrice, Cost: billed, Limit: cheapest);
        }

        return FindClockPrice(session, costs, asked, findOffer) is { } other
            && Exceeds(billed, other)
                ? new(HoldCode.ClockChangesPrice, Cost: billed, Limit: other)
                : null;
    }

    /// <summary>Prices periods before and after taxes.</summary>
    public static SessionPrice Price(OcpiTariff tariff, string timeZone, ReportedPeriods session) =>
        OcpiPricing.Price(tariff, session.Priced(timeZone));

    private static bool Exceeds(Money billed, Money limit, int by = 0) =>
        billed.Currency != limit.Currency || billed.Amount - limit.Amount > by;

    /// <summary>A total does not cover energy or time that staff have added.</summary>
    private static bool BillsMoreThan(CpoSession session, CpoSession reported) =>
        session.Total.EnergyWh > reported.Total.EnergyWh
        || session.Total.At.Since(session.Start)
            > reported.Total.At.Since(reported.Start) + ChargingLimits.ClockSlack;

    /// <summary>
    /// Returns a total before taxes with the taxes of a later tariff, which may be the true one if
    /// the clock was behind. For an offline start, only a better fit of the total shows that.
    /// </summary>
    private static Money? FindWithLaterTax(
        CpoSession session, SessionCosts costs, Money? asked, FindOfferAt? findOffer)
    {
        if (session.Backend!.Terms is not { IsBeforeTaxes: true } terms || asked is not { } total)
        {
            return null;
        }

        long doubtMs = terms.ClockDoubtMs;
        if (doubtMs == 0 && session.Grant is not ({ IsLate: true } or { Voucher: null }))
        {
            return null;
        }

        Timestamp start = doubtMs == 0 ? session.HeardAt : new(session.Start.UnixMs + doubtMs);
        if (findOffer?.Invoke(start) is not { } offer || offer.Tariff == session.Offer!.Tariff)
        {
            return null;
        }

        CpoSession later = session with { Offer = offer };
        Money other = FindAsked(later, costs)!.Value;
        bool fitsBetter = Math.Abs(PriceAt(later, costs, 0).Amount - other.Amount)
            < Math.Abs(PriceAt(session, costs, 0).Amount - total.Amount);
        return doubtMs != 0 || fitsBetter ? other : null;
    }

    private static Money? PriceInCheapestOrder(
        CpoSession session, SessionCosts costs, CdrTerms? terms, long shiftMs = 0)
    {
        Money? cost = costs.Priced(session).Cost;
        Money? cheapest = FindCheapestOrder(session, costs, terms, shiftMs);
        return cheapest?.Amount < cost?.Amount ? cheapest : cost;
    }

    /// <summary>Returns null if the order is known, or a total shows what it costs.</summary>
    private static Money? FindCheapestOrder(
        CpoSession session, SessionCosts costs, CdrTerms? terms, long shiftMs = 0)
    {
        if (terms is not { Total: null, Unordered: { } unordered })
        {
            return null;
        }

        // A limit would freeze the cost of a running session.
        if (session is { Report.Reason: null, Decided: null })
        {
            return null;
        }

        // The order does not change the price under a simple tariff.
        if (session.Offer is null || costs.TariffOf(session.Offer).Ocpi is not { } tariff)
        {
            return null;
        }

        shiftMs += session.ShiftMs;
        return CheapestOrder.Price(
            tariff, SessionCosts.PeriodsOf(session).Priced(session.TimeZone),
            [.. unordered.Select(each => new TimeWindow(Move(each.From), Move(each.Until)))]);

        Timestamp Move(Timestamp time) => new(time.UnixMs + shiftMs);
    }

    /// <summary>Returns the price at the time of the authorization, if that may be lower.</summary>
    private static Money? FindClockPrice(
        CpoSession session, SessionCosts costs, Money? asked, FindOfferAt? findOffer)
    {
        long doubtMs = session.Backend!.Terms!.ClockDoubtMs;
        if (doubtMs == 0)
        {
            return null;
        }

        Money price = PriceAt(session, costs, 0);
        Offer? offer = findOffer?.Invoke(new Timestamp(session.Start.UnixMs + doubtMs));
        Money other = PriceAt(session with { Offer = offer ?? session.Offer }, costs, doubtMs);
        if (asked is not { } total || IsNearerToLower(total, other, price))
        {
            return Exceeds(price, other) ? other : null;
        }

        // The backend's total confirms the tariff, but not the time of day.
        other = PriceAt(session, costs, doubtMs);
        return Exceeds(price, other, ChargingLimits.TotalDifferenceMax) ? other : null;
    }

    /// <summary>Two tariffs can give prices that differ by no more than a backend's rounding.
    /// </summary>
    private static bool IsNearerToLower(Money total, Money lower, Money billed) =>
        lower.Currency == billed.Currency && lower.Amount < billed.Amount
        && total.Amount - lower.Amount <= billed.Amount - total.Amount;

    /// <summary>A total before taxes gets the share of taxes that the ledger's price has.</summary>
    private static Money? FindAsked(CpoSession session, SessionCosts costs)
    {
        CdrTerms terms = session.Backend!.Terms!;
        if (terms is not { IsBeforeTaxes: true, Total: { Amount: > 0 } total }
            || session.Offer is null || costs.TariffOf(session.Offer).Ocpi is not { } tariff)
        {
            return terms.Total;
        }

        SessionPrice price = Price(tariff, session.TimeZone, SessionCosts.PeriodsOf(session));
        (long before, long after) = (price.BeforeTaxes.Amount, price.AfterTaxes.Amount);
        return before == 0 ? total : total with
        {
            Amount = (long)Int128.Clamp(
                (((Int128)total.Amount * after) + (before / 2)) / before,
                -Money.AmountMax, Money.AmountMax),
        };
    }

    private static Money PriceAt(CpoSession session, SessionCosts costs, long shiftMs)
    {
        IEnumerable<EnergyReading> moved =
            session.Readings().Select(each => each with { At = new(each.At.UnixMs + shiftMs) });
        CpoSession other = session with
        {
            Grant = null,
            Backend = null,
            Report = session.Report with
            {
                StartedAt = new(session.Start.UnixMs + shiftMs),
                Readings = [.. moved],
            },
        };
        return PriceInCheapestOrder(other, costs, session.Backend!.Terms, shiftMs)!.Value;
    }
}
