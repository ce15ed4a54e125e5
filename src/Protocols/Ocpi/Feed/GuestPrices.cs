using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Feed;

/// <summary>Reports the tariffs to which a payment provider's plan cannot be applied.</summary>
internal static class GuestPrices
{
    /// <summary>The problem of a tariff that a provider does not get.</summary>
    public const string Problem = "guest-tariff";

    /// <summary>Returns why a plan gives no exact tariff, and what to change; or null.</summary>
    public static (string English, string Portuguese)? WhyNot(
        LedgerState state, RetailPlan? plan, TariffId id, TariffContent tariff)
    {
        if (VoucherTariffs.ForGuests(state, plan, id, tariff).FindFault() is not { } fault)
        {
            return null;
        }

        (string english, string portuguese) = Explain(fault);
        return (
            $"The plan '{plan!.Name}' cannot be the guest price of tariff {id}. {english}",
            $"O plano '{plan.Name}' não pode ser o preço sem conta da tarifa {id}. {portuguese}");
    }

    /// <summary>Lists or clears the problem of one of the company's tariffs.</summary>
    public static void Review(
        OcpiContext context, SqliteConnection db, OcpiConnection provider, TariffId id)
    {
        if (FeedRows.FindTariff(db, id) is { IsFromBackend: false } row
            && context.PartyPlansOf(provider).Values.Prepend(context.PlanOf(provider))
                .Select(plan => WhyNot(context.Ledger.State(), plan, id, row.Content))
                .FirstOrDefault(each => each is not null) is var (why, _))
        {
            string who = provider.IsOutside ? "its drivers" : "guests";
            string text = $"{why} Until then, {who} cannot start where that tariff applies.";
            context.Problems.Raise(
                db, new(provider.Name, Problem, id.ToString(), text) { IsAboutMoney = true });
            return;
        }

        OcpiProblems.Clear(db, provider.Name, Problem, id.ToString());
    }

    private static (string, string) Explain(GuestFault fault) => fault switch
    {
        GuestFault.ByCurrent => (
            "AC and DC EVSEs share it. Give each kind its own tariff, or use one rule for both AC "
                + "and DC.",
            "Ela vale para EVSEs AC e DC. Use uma tarifa para cada tipo ou uma só regra."),
        GuestFault.PriceLimit => (
            "It has a minimum or maximum price. Use one percentage for everything, without fees.",
            "Ela tem preço mínimo ou máximo. Use um só percentual para tudo, sem taxas."),
        GuestFault.TaxRates => (
            "It has no single tax rate that always applies. Use percentages, without fees.",
            "Ela não tem uma alíquota única que sempre se aplique. Use percentuais, sem taxas."),
        GuestFault.EnergyStep => (
            "It bills energy in steps. Use a fixed price per kWh, or remove the fee per kWh.",
            "Ela cobra a energia em blocos. Use um preço fixo por kWh ou remova a taxa por kWh."),
        _ => (
            "Its session fee has conditions. Remove the plan's fee per session.",
            "A taxa por sessão dela tem condições. Remova a taxa por sessão do plano."),
    };
}
