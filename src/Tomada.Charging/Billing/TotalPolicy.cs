using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>The offers that a session would have if its station's clock was wrong.</summary>
/// <param name="FindAt">Returns the offer of another start.</param>
/// <param name="ListLater">Lists every offer since the reported start.</param>
public sealed record OtherOffers(
    Func<Timestamp, Offer?> FindAt, Func<IEnumerable<Offer>> ListLater);

/// <summary>Keeps the ledger from billing more than a backend's own CDR asks for.</summary>
public static class TotalPolicy
{
    /// <summary>Returns why staff must decide before a session is reported, or null.</summary>
    /// <param name="session">The session.</param>
    /// <param name="costs">Its prices.</param>
    /// <param name="others">The connector's offers at other times, if they are known.</param>
    public static HoldCause? WhyHeld(
        CpoSession session, SessionCosts costs, OtherOffers? others = null)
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
        if (asked is { } limit && Exceeds(billed, limit))
        {
            return asked == terms.Total
                ? new(HoldCode.AboveBackendTotal, Cost: billed, Limit: limit)
                : new(
                    HoldCode.AboveBackendNetTotal, Cost: billed, Limit: limit, Total: terms.Total);
        }

        if (asked is { } lower && FitsLaterTariff(session, costs, lower, others))
        {
            return new(HoldCode.FitsLaterTariff, Cost: billed, Limit: lower, Total: terms.Total);
        }

        if (terms.ClockDoubtMs == 0)
        {
            return null;
        }

        Offer? offer = others?.FindAt(new Timestamp(session.Start.UnixMs + terms.ClockDoubtMs));
        Money other =
            PriceAt(session with { Offer = offer ?? session.Offer }, costs, terms.ClockDoubtMs);
        bool isLower = billed.Currency != other.Currency || billed.Amount > other.Amount;
        if (asked is { } total && !IsNearerToLower(total, other, billed))
        {
            // The backend's total confirms the tariff, but not the time of day.
            other = PriceAt(session, costs, terms.ClockDoubtMs);
            isLower = Exceeds(billed, other);
        }

        return isLower ? new(HoldCode.ClockChangesPrice, Cost: billed, Limit: other) : null;
    }

    /// <summary>Returns the session with its cost, which a binding total limits.</summary>
    public static CpoSession Apply(CpoSession session, SessionCosts costs)
    {
        CpoSession full = costs.Priced(session with
        {
            Backend = session.Backend! with { Most = null },
        });
        return full.Backend!.Terms is { IsBinding: true }
            && FindAsked(full, costs) is { Amount: > 0 } asked
            && asked.Currency == full.Cost?.Currency && asked.Amount < full.Cost?.Amount
                ? costs.Priced(full with { Backend = full.Backend with { Most = asked } })
                : full;
    }

    /// <summary>Prices periods before and after taxes.</summary>
    public static SessionPrice Price(OcpiTariff tariff, string timeZone, ReportedPeriods session)
    {
        IEnumerable<ChargingPeriod> periods = session.Periods.Zip(
            session.Periods.Skip(1).Select(each => each.From).Append(session.End),
            (each, until) => new ChargingPeriod(
                new TimeWindow(each.From, until), each.Activity, each.EnergyWh));
        return OcpiPricing.Price(tariff, new PricedSession([.. periods], false, timeZone));
    }

    private static bool Exceeds(Money billed, Money limit) => billed.Currency != limit.Currency
        || billed.Amount - limit.Amount > ChargingLimits.TotalDifferenceMax;

    /// <summary>Only the total shows that the clock of an offline session was behind.</summary>
    private static bool FitsLaterTariff(
        CpoSession session, SessionCosts costs, Money total, OtherOffers? others) =>
        session is { Grant.IsLate: true, CappedCost: { } billed }
        && total.Amount < billed.Amount
        && others is not null
        && others.ListLater().Any(later =>
            IsNearerToLower(total, PriceAt(session with { Offer = later }, costs, 0), billed));

    /// <summary>Two tariffs can give prices that differ by no more than a backend's rounding.
    /// </summary>
    private static bool IsNearerToLower(Money total, Money lower, Money billed) =>
        lower.Currency == billed.Currency && lower.Amount < billed.Amount
        && total.Amount - lower.Amount <= billed.Amount - total.Amount;

    /// <summary>A total before taxes gets the share of taxes that the ledger's price has.</summary>
    private static Money? FindAsked(CpoSession session, SessionCosts costs)
    {
        CdrTerms terms = session.Backend!.Terms!;
        if (terms is not { IsBeforeTaxes: true, Total: { } total } || session.Offer is null
            || costs.TariffOf(session.Offer).Ocpi is not { } tariff)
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
        return costs.Priced(session with
        {
            Grant = null,
            Backend = null,
            Report = session.Report with
            {
                StartedAt = new(session.Start.UnixMs + shiftMs),
                Readings = [.. moved],
            },
        }).Cost!.Value;
    }
}
