using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>Checks the price rules of a request, with errors that name the field.</summary>
internal static class PriceRuleInput
{
    /// <param name="rules">The rules.</param>
    /// <param name="state">The ledger.</param>
    /// <param name="cpo">The CPO of an agreement; null for a retail plan.</param>
    /// <exception cref="ControlProblemException">A rule is invalid.</exception>
    public static ImmutableArray<PriceRule> Check(
        PriceRule?[] rules, LedgerState state, CompanyId? cpo)
    {
        const int max = PriceLimits.RulesMax;
        if (rules.Length is 0 or > max || rules.Contains(null))
        {
            throw ControlProblem.BadRequest(
                $"The field 'rules' needs 1 to {max} price rules.",
                $"Informe de 1 a {max} regras de preço.");
        }

        ILookup<Currency?, CompanyId> sellers = state.TariffHashes
            .ToLookup(each => TariffBook.CurrencyOf(state, each.Value), each => each.Key.Company);
        foreach ((int at, PriceRule? rule) in rules.Index())
        {
            if (rule!.FindFault(isRetail: cpo is null) is var (field, fault))
            {
                throw Invalid(at, field, TextOf(fault));
            }

            CompanyId? seller = cpo ?? rule.Cpo;
            if (!sellers[rule.Currency].Any(each => (seller ?? each) == each))
            {
                throw Invalid(at, "currency", (
                    $"{seller?.Value ?? "The network"} has no tariff in {rule.Currency}.",
                    $"{seller?.Value ?? "A rede"} não tem tarifa em {rule.Currency}."));
            }
        }

        return [.. rules.OfType<PriceRule>()];
    }

    private static ControlProblemException Invalid(
        int at, string field, (string English, string Portuguese) text) =>
        ControlProblem.BadRequest(
            $"Invalid rules[{at}].{field}. {text.English}", $"Regra {at + 1}: {text.Portuguese}");

    private static (string, string) TextOf(RuleFault fault) => fault switch
    {
        RuleFault.NeedsOneEnergyPrice => (
            "Give either energyBasisPoints or energyPriceMicros.",
            "informe uma porcentagem ou um preço fixo para a energia."),
        RuleFault.NeedsListMax => (
            "A fixed price needs the highest price per kWh that you accept.",
            "um preço fixo exige o maior preço de tabela que você aceita."),
        RuleFault.AboveList => (
            "An agreed price cannot be above the list price, which is 10000.",
            "o preço acordado não pode passar de 100% do preço de tabela."),
        _ => ("Only a retail plan can have this field.", "esse campo só vale para planos."),
    };
}
