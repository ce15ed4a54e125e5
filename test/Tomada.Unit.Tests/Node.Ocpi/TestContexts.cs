using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Ocpi.Tests;

/// <summary>Creates the bridge's context outside a node.</summary>
internal static class TestContexts
{
    public static OcpiContext Create(
        Database database, HandlerLedger ledger, HttpMessageHandler? http = null,
        ILogger? logger = null, RetailPlans? plans = null)
    {
        logger ??= NullLogger.Instance;
        Supervisor tasks = new(ledger.Wall, logger, CancellationToken.None);
        return new OcpiContext(database, ledger, tasks, logger, http) { Plans = plans };
    }
}
