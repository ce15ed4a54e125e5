using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Ocpi;

/// <summary>The services that all OCPI modules share.</summary>
internal sealed class OcpiContext : IDisposable
{
    /// <summary>Takes ownership of the database. Tests replace the network with a handler.
    /// </summary>
    public OcpiContext(
        Database database, HandlerLedger ledger, Supervisor tasks, ILogger logger,
        HttpMessageHandler? http = null)
    {
        (Database, Ledger, Clock, Logger) = (database, ledger, tasks.Clock, logger);
        Submitter = new LedgerSubmitter(Ledger);
        Work = new OcpiWork(tasks);
        Partners = new OcpiPartners(database, Work, Clock, Logger, http);
        Problems = new OcpiProblems(database, Clock);
        Outbox = new OcpiOutbox(database, Problems, Work, Clock, Logger);
        Pulls = new OcpiPulls(database, Problems, Work, Clock, Logger);
        Handshake = new OcpiHandshake(Partners, Routes, () => Ledger.State().Members.Values);
    }

    public HandlerLedger Ledger { get; }

    /// <summary>The wall clock. The ledger's clock can run faster.</summary>
    public TimeProvider Clock { get; }

    public OcpiWork Work { get; }

    public LedgerSubmitter Submitter { get; }

    public ILogger Logger { get; }

    public Database Database { get; }

    public OcpiPartners Partners { get; }

    public OcpiRoutes Routes { get; } = new();

    public OcpiHandshake Handshake { get; }

    public OcpiProblems Problems { get; }

    public OcpiOutbox Outbox { get; }

    public OcpiPulls Pulls { get; }

    /// <summary>The company's retail plans. Without them, every backend gets list prices.</summary>
    public RetailPlans? Plans { get; init; }

    /// <summary>The last restore, if there was one.</summary>
    public DataLoss Loss { get; init; }

    /// <summary>Returns the plan of a provider or a partner; null for the list price.</summary>
    public RetailPlan? PlanOf(OcpiConnection connection) =>
        connection.IsOwnBackend ? null : Plans?.Of(BackendUse.LabelOf(connection.Name));

    /// <summary>Returns the present plans of a hub's parties that have or had their own.</summary>
    public Dictionary<OcpiParty, RetailPlan?> PartyPlansOf(OcpiConnection connection) =>
        connection.Outside == OutsideKind.Hub && Plans is not null
            ? Plans.Read(rows => rows.ListOutside(connection.Name)
                .ToDictionary(OcpiParty.Of, id => rows.FindOutside(connection.Name, id)))
            : [];

    /// <summary>Returns the plan that applies to one party of a connection.</summary>
    public RetailPlan? FindPlan(OcpiConnection connection, OcpiParty party) =>
        connection.Outside == OutsideKind.Hub
            ? Plans?.Of(BackendUse.LabelOf(connection.Name, party.Company)) ?? PlanOf(connection)
            : PlanOf(connection);

    public void Dispose()
    {
        Partners.Dispose();
        Database.Dispose();
    }
}
