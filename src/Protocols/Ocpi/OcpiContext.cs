using Tomada.Charging;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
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

    /// <summary>Returns the plan of a provider or a partner; null for the list price.</summary>
    public Func<OcpiConnection, RetailPlan?> PlanOf { get; set; } = _ => null;

    /// <summary>Returns the present plans of a hub's parties that have or had their own.</summary>
    public Func<OcpiConnection, Dictionary<OcpiParty, RetailPlan?>> PartyPlansOf { get; set; } =
        _ => [];

    /// <summary>Returns the plan that one of a hub's parties has of its own, or null.</summary>
    public Func<OcpiConnection, OcpiParty, RetailPlan?> OwnPlanOf { get; set; } = (_, _) => null;

    /// <summary>The wall time of the last restore in Unix ms; null if there was none.</summary>
    public long? RestoredAtMs { get; init; }

    /// <summary>Returns the plan that applies to one party of a connection.</summary>
    public RetailPlan? FindPlan(OcpiConnection connection, OcpiParty party) =>
        OwnPlanOf(connection, party) ?? PlanOf(connection);

    public void Dispose()
    {
        Partners.Dispose();
        Database.Dispose();
    }
}
