using Tomada.Node.Bank;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Control;
using Tomada.Node.Control.Http;
using Tomada.Node.Peers;
using Tomada.Node.Roaming.Disputes;
using Tomada.Node.Statements;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Features;

/// <summary>Serves statements, invoices, bank files and the statements in disputes.</summary>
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
        .AddRoutes<MoneyEndpoints>(MoneyEndpoints.Map)
        .AddRoutes(MapCompanyDetails)
        .AddRoutes<BankService>(BankEndpoints.Map)
        .AddRoutes<DisputeStatementEndpoints>(DisputeStatementEndpoints.Map)
        .AddRoutes<StatementEndpoints>(StatementEndpoints.Map)
        .AddRoutes<StatementFileEndpoint>(StatementFileEndpoint.Map)
        .AddRoutes<StatementFileEndpoint>(ReconciliationEndpoint.Map)
        .AddRoutes<InvoiceEndpoints>(InvoiceEndpoints.Map);

    private static StatementPages StartStatements(IServiceProvider node)
    {
        StatementPages pages = ActivatorUtilities.CreateInstance<StatementPages>(node);
        node.GetRequiredService<Supervisor>().Add(pages.CreateWorker());
        return pages;
    }

    private static void MapCompanyDetails(ControlRoutes routes, IServiceProvider node)
    {
        NodeSettings settings = node.GetRequiredService<NodeSettings>();
        new CompanyDetailsEndpoints(settings.DataDirectory, settings.Config.Company, settings.Clock)
            .Map(routes);
    }
}
