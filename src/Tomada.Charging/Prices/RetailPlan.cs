using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Charging;

/// <summary>The prices at which an eMSP sells to some of its drivers. Only its own node has it.
/// </summary>
/// <param name="Name">Identifies the plan. Drivers see it.</param>
/// <param name="Rules">The first rule that matches applies.</param>
public sealed record RetailPlan(string Name, ImmutableArray<PriceRule> Rules)
{
    public static Codec<RetailPlan> Codec { get; } = RecordCodec<RetailPlan>.Versioned(1)
        .Field(1, "name", x => x.Name, Codecs.Text(1, PriceLimits.PlanNameBytesMax))
        .Field(2, "rules", x => x.Rules, Codecs.List(PriceRule.Codec, 1, PriceLimits.RulesMax));

    /// <summary>Returns its version. Unlike a counter, a hash is not reused after a restore.
    /// </summary>
    public Digest Hash() => Digest.Of(Codec.Encode(this));

    /// <summary>Applies the plan to a tariff of an EVSE. The tariff must be in the state.</summary>
    public RetailTariff At(LedgerState state, EvseId evse, Digest tariff)
    {
        TariffContent list = TariffContent.Find(state, tariff)!;
        return new(RuleAt(state, evse, list.Currency), list);
    }

    /// <summary>Fixes the rules for the EVSEs of an authorization or a trip.</summary>
    public PinnedPlan Pin(
        LedgerState state, IEnumerable<(EvseId Evse, Currency Currency)> places) => new(
        Name, Hash(),
        [.. places.Distinct().Select(each =>
            new PinnedRule(each.Evse, each.Currency, RuleAt(state, each.Evse, each.Currency)))]);

    private PriceRule? RuleAt(LedgerState state, EvseId id, Currency currency) => PriceRule.Find(
        Rules, id.Company, currency,
        state.Evses.TryGetValue(id, out Evse? evse) ? PriceRule.CurrentOf(evse.Published) : null);
}
