using Tomada.Node.Chain;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Ocpi;

/// <summary>The services that all OCPI modules share.</summary>
internal sealed class OcpiContext : IDisposable
{
    /// <summary>Takes ownership of the database.</summary>
    public OcpiContext(OcpiParts parts, Database database)
    {
        (Parts, Database) = (parts, database);
        Submitter = new LedgerSubmitter(Ledger);
        Work = new OcpiWork(parts.Tasks);
        Partners = new OcpiPartners(database, Work, Clock, Logger, parts.Http);
        Problems = new OcpiProblems(database, Clock);
        Outbox = new OcpiOutbox(database, Problems, Work, Clock, Logger);
        Pulls = new OcpiPulls(database, Problems, Work, Clock, Logger);
        Handshake = new OcpiHandshake(Partners, Routes, () => Ledger.State().Members.Values);
    }

    public OcpiParts Parts { get; }

    public HandlerLedger Ledger => Parts.Ledger;

    /// <summary>The wall clock. The ledger's clock can run faster.</summary>
    public TimeProvider Clock => Parts.Clock;

    public OcpiWork Work { get; }

    public LedgerSubmitter Submitter { get; }

    public ILogger Logger => Parts.Logger;

    public Database Database { get; }

    public OcpiPartners Partners { get; }

    public OcpiRoutes Routes { get; } = new();

    public OcpiHandshake Handshake { get; }

    public OcpiProblems Problems { get; }

    public OcpiOutbox Outbox { get; }

    public OcpiPulls Pulls { get; }

    public void Dispose()
    {
        Partners.Dispose();
        Database.Dispose();
    }
}
