using Tomada.Node.Agreements;
using Tomada.Node.Bank;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Control;
using Tomada.Node.Control.Http;
using Tomada.Node.Ocpi;
using Tomada.Node.Ocpi.Emsp;
using Tomada.Node.Outside;
using Tomada.Node.Partners;
using Tomada.Node.Peers;
using Tomada.Node.Roaming.Disputes;
using Tomada.Node.Statements;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Serves statements, invoices, bank files, agreements and dispute statements.</summary>
internal static class FinanceFeature
{
    public static IServiceCollection Register(IServiceCollection services) => services
        .AddStarted(all => ActivatorUtilities.CreateInstance<DisputeStatements>(
            all, all.GetRequiredService<PeerNetwork>().Calls))
        .AddSingleton(DisputeStatements.Extension)
        .AddStarted(StartStatements)
        .AddSingleton(all => new MoneyProofs(
            all.GetRequiredService<ReplicationLoop>().Log,
            all.GetRequiredService<NodeStore>().Chain))
        .AddSingleton(AgreementStore.Extension)
        .AddBusiness(all => all.Agreements)
        .AddSingleton<RebateCalculator>()
        .AddSingleton<AdjustmentAccounts>()
        .AddSingleton<AgreementDuties>()
        .AddStarted(all => ActivatorUtilities.CreateInstance<RebateComparison>(
            all, all.GetRequiredService<PeerNetwork>().Calls))
        .AddStarted(StartAgreements)
        .AddBusiness(all => all.Credits)
        .AddSingleton<BankService>()
        .AddSingleton<InvoiceEndpoints>()
        .AddStarted(StartPayerDuties)
        .AddRoutes<AdjustmentEndpoints>(AdjustmentEndpoints.Map)
        .AddRoutes<AgreementEndpoints>(AgreementEndpoints.Map)
        .AddRoutes<MoneyEndpoints>(MoneyEndpoints.Map)
        .AddRoutes(MapCompanyDetails)
        .AddRoutes<BankService>(BankEndpoints.Map)
        .AddRoutes<DisputeStatementEndpoints>(DisputeStatementEndpoints.Map)
        .AddRoutes<StatementEndpoints>(StatementEndpoints.Map)
        .AddRoutes<StatementFileEndpoint>(StatementFileEndpoint.Map)
        .AddRoutes<StatementFileEndpoint>(ReconciliationEndpoint.Map)
        .AddRoutes<InvoiceEndpoints>(InvoiceEndpoints.Map);

    /// <summary>Registers the part that needs the company's own bills, and so starts later.
    /// </summary>
    public static IServiceCollection RegisterOutside(IServiceCollection services) => services
        .AddStarted(StartOutside)
        .AddStarted<IOutsidePayments>(all => all.GetRequiredService<OutsideAccounts>())
        .AddRoutes<OutsideEndpoints>(OutsideEndpoints.Map)
        .AddStarted(StartInvoiceWatch);

    private static OutsideAccounts StartOutside(IServiceProvider node)
    {
        OcpiService ocpi = node.GetRequiredService<OcpiService>();
        LedgerClient ledger = node.GetRequiredService<LedgerClient>();
        FindPartnerIds ids = (line, closedAt) => (
            SessionJson.IdOf(ledger.Self, line.Sale.Leg),
            ocpi.Bridge?.Context.Database.Read(db => SessionTables.FindCdrId(
                db, line.Sale.Leg, line.Sale.Sum.Total, closedAt.UnixMs,
                line.Corrects is not null)));
        OutsideAccounts accounts = ActivatorUtilities.CreateInstance<OutsideAccounts>(node, ids);
        TimeSpan period = HealthLimits.InvoicesPeriod;
        Supervisor tasks = node.GetRequiredService<DailyWork>().Tasks;
        Worker debts =
            Worker.Every("partner debts", period, accounts.RefreshAsync, new(period, period));

        // The list of things to do must be complete right after a start.
        debts.Wakeup.Set();
        tasks.Add(debts);
        node.GetRequiredService<DailyWork>().Health.Add(accounts.CheckHealth);
        return accounts;
    }

    private static InvoiceWatch StartInvoiceWatch(IServiceProvider node)
    {
        InvoiceWatch watch = node.GetRequiredService<InvoiceEndpoints>().Watch;
        LedgerClient ledger = node.GetRequiredService<LedgerClient>();
        node.GetRequiredService<AgreementStore>().Changed += (_, _) => watch.Wakeup.Set();
        node.GetRequiredService<DailyWork>().Tasks.Add(watch.CreateWorker());
        int netted = 0;
        node.GetRequiredService<DailyWork>().Health.Add(() =>
        {
            int newest = RebateCalculator.LastClosed(ledger.State);
            if (Interlocked.Exchange(ref netted, newest) != newest)
            {
                watch.Wakeup.Set();
            }

            return watch.CheckHealth();
        });
        return watch;
    }

    private static StatementPages StartStatements(IServiceProvider node)
    {
        StatementPages pages = ActivatorUtilities.CreateInstance<StatementPages>(node);
        node.GetRequiredService<DailyWork>().Tasks.Add(pages.CreateWorker());
        return pages;
    }

    private static AgreementExchange StartAgreements(IServiceProvider node)
    {
        Supervisor tasks = node.GetRequiredService<DailyWork>().Tasks;
        tasks.Add(node.GetRequiredService<RebateCalculator>().CreateWorker());
        node.GetRequiredService<DailyWork>().Health
            .Add(node.GetRequiredService<AgreementDuties>().Check);
        return node.GetRequiredService<BusinessServices>().Exchange;
    }

    private static PayerDuties StartPayerDuties(IServiceProvider node)
    {
        PayerDuties duties = ActivatorUtilities.CreateInstance<PayerDuties>(node);
        node.GetRequiredService<DailyWork>().Tasks.Add(duties.CreateWorker());
        node.GetRequiredService<DailyWork>().Health.Add(duties.Check);
        return duties;
    }

    private static void MapCompanyDetails(ControlRoutes routes, IServiceProvider node)
    {
        NodeSettings settings = node.GetRequiredService<NodeSettings>();
        new CompanyDetailsEndpoints(
            settings.DataDirectory, settings.Config.Company, settings.Clock,
            node.GetRequiredService<Started<DetailsExchange>>(),
            node.GetRequiredService<Started<OutsideAccounts>>()).Map(routes);
    }
}
