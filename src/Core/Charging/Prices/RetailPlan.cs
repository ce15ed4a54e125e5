using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>Returns the rules of the discount that a CPO gives at a time; default: now.</summary>
public delegate ImmutableArray<PriceRule> AgreedRules(CompanyId cpo, Timestamp? at);

/// <summary>The prices at which an eMSP sells to some of its drivers. Only its own node has it.
/// </summary>
/// <param name="Name">Identifies the plan. Drivers see it.</param>
/// <param name="Rules">The first rule that matches applies.</param>
public sealed record RetailPlan(string Name, ImmutableArray<PriceRule> Rules)
{
    public static Codec<RetailPlan> Codec { get; } = RecordCodec<RetailPlan>.Versioned(1)
        .Field(1, "name", x => x.Name, Codecs.Text(1, PriceLimits.PlanNameBytesMax))
        .Field(2, "rules", x => x.Rules, Codecs.List(PriceRule.Codec, 1, PriceLimits.RulesMax));

    /// <summary>The eMSP's discounts, which count for the ceiling. They are not stored here.
    /// </summary>
    public AgreedRules? Agreed { get; init; }

    /// <summary>Returns its version. Unlike a counter, a hash is not reused after a restore.
    /// </summary>
    public Digest Hash() => Digest.Of(Codec.Encode(this));

    /// <summary>Applies the plan to a tariff of an EVSE. The tariff must be in the state.</summary>
    public RetailTariff At(LedgerState state, EvseId evse, Digest tariff, Timestamp? at = null) =>
        At(evse.Company, TariffContent.Find(state, tariff)!, CurrentOf(state, evse), at);

    /// <summary>Applies the plan to a CPO's tariff, with the discount of a time; default: now.
    /// </summary>
    public RetailTariff At(
        CompanyId cpo, TariffContent tariff, CurrentKind? current, Timestamp? at = null) => new(
        PriceRule.Find(Rules, cpo, tariff.Currency, current), tariff,
        PriceRule.Find(Agreed?.Invoke(cpo, at) ?? [], cpo, tariff.Currency, current));

    /// <summary>Fixes the rules for the EVSEs of an authorization or a trip.</summary>
    public PinnedPlan Pin(
        LedgerState state, IEnumerable<(EvseId Evse, Currency Currency)> places) => new(
        Name, Hash(),
        [.. places.Distinct().Select(each =>
            new PinnedRule(each.Evse, each.Currency, RuleAt(state, each.Evse, each.Currency)))]);

    private static CurrentKind? CurrentOf(LedgerState state, EvseId id) =>
        state.Evses.TryGetValue(id, out Evse? evse) ? PriceRule.CurrentOf(evse.Published) : null;

    private PriceRule? RuleAt(LedgerState state, EvseId id, Currency currency) =>
        PriceRule.Find(Rules, id.Company, currency, CurrentOf(state, id));
}
