using System.Collections.Immutable;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>The rule of a plan at one EVSE. Without a rule, the list price applies.</summary>
public sealed record PinnedRule(EvseId Evse, Currency Currency, PriceRule? Rule)
{
    public static Codec<PinnedRule> Codec { get; } = RecordCodec<PinnedRule>.Part()
        .Field(1, "evse", x => x.Evse, EvseId.Codec)
        .Field(2, "currency", x => x.Currency, Currency.Codec)
        .Optional(3, "rule", x => x.Rule, PriceRule.Codec);
}

/// <summary>
/// The part of a plan that applies to one authorization or trip. It is a copy, so that no later
/// change of the plan or of an EVSE changes the price.
/// </summary>
/// <param name="Name">The plan's name.</param>
/// <param name="Version">The plan's hash.</param>
/// <param name="Rules">The rule at each EVSE.</param>
/// <param name="Maximum">The most that the driver pays for the session, if one was shown.</param>
public sealed record PinnedPlan(
    string Name, Digest Version, ImmutableArray<PinnedRule> Rules, Money? Maximum = null)
{
    public static Codec<PinnedPlan> Codec { get; } = RecordCodec<PinnedPlan>.Versioned(1)
        .Field(1, "name", x => x.Name, Codecs.Text(1, PriceLimits.PlanNameBytesMax))
        .Field(2, "version", x => x.Version, Digest.Codec)
        .Field(3, "rules", x => x.Rules, Codecs.List(PinnedRule.Codec, 1, ushort.MaxValue))
        .OptionalValue(4, "maximum", x => x.Maximum, Money.Codec);

    /// <summary>Returns the rule at an EVSE, or else that of the first one.</summary>
    public PriceRule? RuleAt(EvseId evse, Currency currency) => FindAt(evse, currency).Rule;

    /// <summary>Applies the plan to a leg. A moved leg keeps its rule.</summary>
    public RetailTariff At(Leg leg, TariffContent tariff) =>
        new(RuleAt(leg.MovedFrom ?? leg.Request.Evse, tariff.Currency), tariff);

    /// <summary>Does the same with the tariff in a state; null if it has left the state.</summary>
    public RetailTariff? At(LedgerState state, Leg leg) =>
        TariffContent.Find(state, leg.Request.Tariff) is { } tariff ? At(leg, tariff) : null;

    /// <summary>Narrows a trip's plan to one leg, with the maximum that the leg has now.</summary>
    public PinnedPlan For(Leg leg, TariffContent? tariff) => tariff is null ? this : this with
    {
        Rules = [FindAt(leg.MovedFrom ?? leg.Request.Evse, tariff.Currency)],
        Maximum = At(leg, tariff).Maximum(leg.Request),
    };

    /// <summary>Turns the terms at the list price into those that the driver sees.</summary>
    public Quote Show(Quote list) =>
        list with { Maximum = Maximum ?? list.Maximum, Plan = Version };

    /// <summary>Prices a CDR.</summary>
    /// <param name="cdr">The CDR.</param>
    /// <param name="price">Its breakdown under an OCPI tariff.</param>
    /// <param name="tariff">Its tariff.</param>
    /// <param name="most">The most that the CPO asked in its report.</param>
    /// <param name="remaining">What remains of its total with tax, if it was credited.</param>
    public RetailPrice Price(
        Cdr cdr, CdrPrice? price, TariffContent? tariff, Money? most, Money? remaining = null)
    {
        CdrPrice? lines = price is null
            ? null
            : price with { Lines = RetailTariff.ClearUnusedRates(price.Lines, tariff) };
        Money full = price?.AfterTaxes ?? TaxSplit.Sum(cdr.Lines, cdr.Total.Currency);
        return RetailPrice.Of(
            RuleAt(cdr.Evse, cdr.Total.Currency), Split(cdr.DriverTotal), Maximum, remaining,
            most is { } asked ? (Split(full), asked) : null);

        ImmutableArray<TaxPart> Split(Money total) =>
            TaxSplit.Of(cdr with { Total = total, ReverseChargedTax = null }, lines);
    }

    /// <summary>Prices a CDR with its report and its breakdown in a state.</summary>
    public RetailPrice Price(
        LedgerState state, Cdr cdr, TariffContent? tariff, Money? remaining = null)
    {
        state.Of(Tables.Reports).TryGetValue(cdr.Session, out ReportedSession? reported);
        state.Sessions.TryGetValue(cdr.Session, out Session? session);
        state.Of(Tables.CdrPrices).TryGetValue(cdr.Session, out CdrPrice? price);
        Money? most = reported?.Report.Most ?? session?.Backend?.Most;
        return Price(cdr, price, tariff, most, remaining);
    }

    /// <summary>Prices a session that has no CDR. Returns null without a tariff.</summary>
    /// <param name="evse">The EVSE.</param>
    /// <param name="tariffs">The accepted tariffs. The one nearest to the total is used.</param>
    /// <param name="timeZone">The location's time zone.</param>
    /// <param name="periods">What is known of the session's course.</param>
    /// <param name="total">The list total that the CPO reports.</param>
    /// <param name="remaining">What remains of it, if it was written off.</param>
    public RetailPrice? Price(
        EvseId evse, IEnumerable<TariffContent> tariffs, string timeZone, ReportedPeriods periods,
        Money total, Money? remaining = null)
    {
        PriceRule? rule = RuleAt(evse, total.Currency);
        TariffContent? tariff = tariffs.Where(each => each.Currency == total.Currency).MinBy(
            each => Math.Abs(ReportPricing.Price(each, timeZone, periods).Amount - total.Amount));
        if (tariff is null)
        {
            return null;
        }

        // A CPO that writes a session off reports a total of zero.
        RetailTariff retail = new(rule, tariff);
        return RetailPrice.Of(
            rule, retail.Split(timeZone, periods, total), Maximum, remaining,
            total.Amount == 0 ? (retail.Split(timeZone, periods), total) : null);
    }

    private PinnedRule FindAt(EvseId evse, Currency currency) =>
        Rules.FirstOrDefault(each => each.Evse == evse && each.Currency == currency, Rules[0]);
}
