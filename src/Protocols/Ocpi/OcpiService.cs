using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Emsp;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi;

/// <summary>
/// Starts the OCPI bridge when the node has a connection or location details, or must still prune
/// card IDs. Until then it opens no file and no port, and runs no timer. Thread-safe.
/// </summary>
internal sealed class OcpiService : IAsyncDisposable
{
    private readonly string _dataDirectory;
    private readonly Supervisor _tasks;
    private readonly Func<Database, OcpiBridge> _createBridge;
    private readonly Lock _opening = new();
    private readonly TaskCompletionSource<OcpiBridge> _opened =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <exception cref="DataDirectoryException">The database is damaged or too new.</exception>
    public OcpiService(
        string dataDirectory, bool isAlwaysOn, Supervisor tasks,
        Func<Database, OcpiBridge> createBridge)
    {
        (_dataDirectory, _tasks, _createBridge) = (dataDirectory, tasks, createBridge);
        if (isAlwaysOn || HasWork(dataDirectory))
        {
            Open();
        }
    }

    /// <summary>Null while OCPI is off.</summary>
    public OcpiBridge? Bridge => _opened.Task.IsCompletedSuccessfully ? _opened.Task.Result : null;

    /// <summary>Reads the connections of a data directory whose bridge is not running.</summary>
    public static List<OcpiConnection> ReadConnections(string dataDirectory)
    {
        if (!File.Exists(Path.Combine(dataDirectory, OcpiDatabase.FileName)))
        {
            return [];
        }

        using Database database = OcpiDatabase.Open(dataDirectory, OcpiModules.Tables);
        return OcpiPartners.Read(database);
    }

    /// <summary>Returns the bridge, and starts it if necessary.</summary>
    public OcpiBridge Open()
    {
        lock (_opening)
        {
            if (Bridge is null)
            {
                ObjectDisposedException.ThrowIf(_opened.Task.IsCanceled, this);
                OcpiBridge bridge =
                    _createBridge(OcpiDatabase.Open(_dataDirectory, OcpiModules.Tables));
                _opened.SetResult(bridge);
                _tasks.Add(Worker.Loop("OCPI bridge", bridge.RunAsync, () => bridge.IsIdle));
            }

            return Bridge!;
        }
    }

    /// <summary>Returns the page on which a guest pays at an EVSE, or null.</summary>
    public string? FindGuestUrl(EvseId evse) => Bridge is { } bridge
        ? GuestLinks.Find(bridge.Context, bridge.Module<FeedModule>().Directory, evse)
        : null;

    /// <inheritdoc cref="SessionTables.Search"/>
    public List<LegId> FindSessions(string text, int limit, bool byCard = false) =>
        Bridge?.Context.Database.Read(db => SessionTables.Search(db, text.Trim(), byCard, limit))
        ?? [];

    public IEnumerable<HealthFinding> CheckHealth()
    {
        if (Bridge is not { } bridge)
        {
            yield break;
        }

        if (bridge.Listener.Failure is { } why)
        {
            yield return new(HealthCodes.OcpiBackendOffline, "", why);
        }

        foreach (OcpiPartner partner in bridge.Context.Partners.All)
        {
            // A connection that has never been registered is still being set up.
            if (partner is { IsReachable: false, LastFailure: { } failure }
                && !partner.Connection.Roles.IsEmpty
                && partner.Connection.State != ConnectionState.Removing)
            {
                yield return new(
                    HealthCodes.OcpiBackendOffline, partner.Name,
                    $"The OCPI backend {partner.Name} is offline. {failure}");
            }

            if (partner.Backlog.MoneyProblems is > 0 and var count)
            {
                yield return new(
                    HealthCodes.OcpiReviewNeeded, partner.Name,
                    $"The OCPI connection {partner.Name} has {count} problem(s) about money. See "
                    + "'tomada ocpi problems'.");
            }
        }
    }

    public ValueTask DisposeAsync()
    {
        lock (_opening)
        {
            _opened.TrySetCanceled();
        }

        return Bridge?.DisposeAsync() ?? ValueTask.CompletedTask;
    }

    private static bool HasWork(string dataDirectory)
    {
        if (!File.Exists(Path.Combine(dataDirectory, OcpiDatabase.FileName)))
        {
            return false;
        }

        using Database database = OcpiDatabase.Open(dataDirectory, OcpiModules.Tables);
        return OcpiPartners.Read(database).Count > 0
            || database.Read(OwnSiteDetails.HasAny)
            || database.Read(Cpo.ChargingModule.HasCardIds);
    }
}
